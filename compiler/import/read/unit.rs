//! Reads the systemd units and environment files of etcd and k3s (systemd.syntax(7), systemd.exec(5)).

use super::{Failure, k3s, unknown};
use crate::external::origin::{Found, Malformed, Origin};
use crate::external::text::statements;
use crate::external::words::{self, Hash};
use crate::import::evidence::{Evidence, Layer, Setting, Subject};
use crate::import::flags::flags;

pub fn matches(text: &str) -> bool {
    statements(text).any(|line| line == "[Service]")
}

/// Also reads the output of `systemctl cat`, in which a drop-in may replace `ExecStart`.
pub fn read(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Failure> {
    let (mut command, mut variables, mut user) = (Vec::new(), Vec::new(), None);
    for line in joined_lines(text, file)? {
        let Some((key, value)) = line.value.split_once('=') else { continue };
        match key.trim() {
            "ExecStart" => command = split(value, &line.origin)?,
            "Environment" => variables.extend(split(value, &line.origin)?),
            "User" => user = Some(Setting::new("@user", value.trim(), &line.origin)),
            _ => {}
        }
    }
    let has_variables = add_variables(evidence, &variables, file);
    let is_program = |word: &Found<String>| matches!(word.value.rsplit('/').next(), Some("etcd" | "k3s")) && word.value.contains('/');
    // `bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd"`, as the packages of Enterprise Linux have it.
    if let [_, option, script] = command.as_slice()
        && option.value == "-c"
    {
        command = split(&script.value, &script.origin)?;
    }
    let mut rest = command.into_iter().skip_while(|word| word.value == "exec" || word.value.contains('=')).peekable();
    let Some(program) = rest.next().filter(is_program) else {
        return if has_variables { Ok(()) } else { Err(Failure::Unknown(unknown::other("a unit that runs neither etcd nor k3s itself"))) };
    };
    let subject = match rest.peek().map(|word| word.value.as_str()) {
        _ if program.value.ends_with("etcd") => Subject::Etcd,
        Some("agent") => Subject::K3sAgent,
        Some(_) | None => Subject::K3sServer,
    };
    let mut settings = flags(rest);
    if subject == Subject::Etcd {
        // Such a flag repeats what etcd reads from the variable itself.
        settings.retain(|setting| !setting.value.value.trim_start_matches(['$', '{']).starts_with("ETCD_"));
        settings.push(Setting::new("@program", program.value.trim_start_matches(['-', '@', '+', '!']), &program.origin));
        settings.extend(user);
    }
    evidence.add(subject, Layer::Arguments, file, settings);
    Ok(())
}

fn split(value: &str, origin: &Origin) -> Result<Vec<Found<String>>, Malformed> {
    let words = words::split(value, Hash::Text)
        .ok_or_else(|| Malformed::new(origin.line, "expected a closing quote, found none; correct the unit"))?;
    Ok(words.into_iter().map(|word| origin.with(word.replace("%%", "%"))).collect())
}

/// A backslash continues a line only as its last character. Comment lines in between are skipped.
fn joined_lines(text: &str, file: &Origin) -> Result<Vec<Found<String>>, Malformed> {
    let (mut lines, mut is_continued) = (Vec::<Found<String>>::new(), false);
    for Found { value, origin } in file.lines(text).filter(|line| !line.value.trim_start().starts_with(['#', ';'])) {
        if value.rsplit_once('\\').is_some_and(|(_, rest)| rest.trim_start().starts_with('#')) {
            let message = "expected the end of the line after a backslash, found a comment; systemd ignores the flags below it, so remove the comment";
            return Err(Malformed::new(origin.line, message));
        }
        let (value, was_continued) = (value.trim_end(), is_continued);
        is_continued = value.ends_with('\\');
        let value = value.strip_suffix('\\').unwrap_or(value);
        match lines.last_mut().filter(|_| was_continued) {
            Some(line) => line.value.extend([" ", value]),
            None => lines.push(origin.with(value.to_owned())),
        }
    }
    Ok(lines)
}

fn assignment(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.trim().trim_start_matches("export ").split_once('=')?;
    let (name, value) = (name.trim(), value.trim());
    let unquoted = ['"', '\''].into_iter().find_map(|quote| value.strip_prefix(quote)?.rsplit_once(quote));
    name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_').then(|| (name, unquoted.map_or(value, |(inside, _)| inside)))
}

pub fn is_environment(text: &str) -> bool {
    let is_known = |(name, _): (&str, &str)| name.starts_with("ETCD_") || name.starts_with("K3S_");
    statements(text).next().and_then(assignment).is_some() && statements(text).filter_map(assignment).any(is_known)
}

pub fn read_environment(evidence: &mut Evidence, text: &str, file: &Origin) {
    let lines: Vec<Found<String>> = file.lines(text).map(|line| line.map(|text| (*text).to_owned())).collect();
    add_variables(evidence, &lines, file);
}

/// Returns whether one of them is a setting. A variable that contains whole flags belongs to the unit.
fn add_variables(evidence: &mut Evidence, assignments: &[Found<String>], file: &Origin) -> bool {
    let of_etcd: fn(&str) -> Option<String> = |name| Some(name.strip_prefix("ETCD_")?.to_lowercase().replace('_', "-"));
    let mut is_known = false;
    for (subject, flag) in [(Subject::Etcd, of_etcd), (Subject::K3s, k3s::flag_of_variable)] {
        let setting = |line: &Found<String>| {
            let (name, value) = assignment(&line.value).filter(|(_, value)| !value.is_empty() && !value.starts_with("--"))?;
            Some(Setting::new(&flag(name)?, value, &line.origin))
        };
        let settings: Vec<Setting> = assignments.iter().filter_map(setting).collect();
        if !settings.is_empty() {
            evidence.add(subject, Layer::Environment, file, settings);
            is_known = true;
        }
    }
    is_known
}
