//! Expands a host pattern such as `node[01:03]:2222` (ansible, lib/ansible/plugins/inventory/__init__.py, expand_hostname_range).

use crate::external::words::is_address;

const LETTERS: &str = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

/// Longer than a DNS name with several ranges.
const LONGEST: usize = 300;

/// The names, and the port.
pub fn expand(pattern: &str, most: usize) -> Result<(Vec<String>, Option<u16>), String> {
    if pattern.len() > LONGEST {
        return Err(format!("expected a host name, found more than {LONGEST} characters; check that this is an inventory"));
    }
    let (mut rest, port) = without_port(pattern);
    let mut names = vec![String::new()];
    while let Some((head, (range, tail))) = rest.split_once('[').and_then(|(head, rest)| Some((head, rest.split_once(']')?))) {
        let parts = range_parts(range, most / names.len().max(1))?;
        names = names.iter().flat_map(|name| parts.iter().map(move |part| format!("{name}{head}{part}"))).collect();
        rest = tail;
    }
    Ok((names.into_iter().map(|name| name + rest).collect(), port))
}

fn without_port(pattern: &str) -> (&str, Option<u16>) {
    let Some((host, port)) = pattern.rsplit_once(':').and_then(|(host, port)| Some((host, port.parse().ok()?))) else {
        return (pattern, None);
    };
    match host.strip_prefix('[').and_then(|host| host.strip_suffix(']')) {
        Some(address) if is_address(address) => (address, Some(port)),
        Some(_) | None if is_address(pattern) => (pattern, None),
        Some(_) | None => (host, Some(port)),
    }
}

/// The end belongs to the range. A leading zero sets the width.
fn range_parts(range: &str, most: usize) -> Result<Vec<String>, String> {
    let wrong = || "expected a range such as [01:03], [1:9:2] or [a:c], found another; correct the host pattern".to_owned();
    let (first, last, step) = match range.split(':').collect::<Vec<_>>().as_slice() {
        [first, last] => (*first, *last, 1),
        [first, last, step] => (*first, *last, step.parse().ok().filter(|step| *step > 0).ok_or_else(wrong)?),
        _ => return Err(wrong()),
    };
    let letter = |text: &str| LETTERS.find(text).filter(|_| text.len() == 1);
    if let (Some(first), Some(last)) = (letter(first), letter(last)) {
        return Ok(LETTERS
            .get(first..=last)
            .filter(|letters| !letters.is_empty())
            .ok_or_else(wrong)?
            .chars()
            .step_by(step)
            .map(String::from)
            .collect());
    }
    let width = if first.len() > 1 && first.starts_with('0') { first.len() } else { 0 };
    let numbers = (if first.is_empty() { Ok(0) } else { first.parse::<u64>() }, last.parse::<u64>());
    let (Ok(first), Ok(end)) = numbers else { return Err(wrong()) };
    if width > 0 && width != last.len() {
        return Err(wrong());
    }
    let parts: Vec<String> = (first..=end).step_by(step).take(most + 1).map(|number| format!("{number:0width$}")).collect();
    if parts.len() > most {
        Err("expected the hosts of one cluster, found a range with too many; correct the host pattern".to_owned())
    } else {
        Ok(parts)
    }
}
