//! Parameter expansion, brace expansion and patterns.

use super::walk::Scope;
use super::words::{Substitute, UNKNOWN, fields};

/// Separates the elements of an array, and those of `$@`.
pub const ELEMENT: &str = "\u{1f}";

/// Before the name of a machine: the variable with its row of `PLAN_MACHINES`.
pub const ROW: &str = "PLAN_MACHINES[";

/// An unquoted `*` in a pattern.
const ANY: char = '\u{1e}';

pub fn value(name: &str, scope: &Scope) -> String {
    let is_complete = scope.is_linked() && scope.arguments.last().is_none_or(|last| last != UNKNOWN);
    match (name, name.parse::<usize>()) {
        ("HOME", _) => "~".to_owned(),
        ("@", _) => scope.arguments.join(ELEMENT),
        ("*", _) => scope.arguments.join(" "),
        ("#", _) if is_complete => scope.arguments.len().to_string(),
        (_, Ok(number)) => {
            scope.arguments.get(number.wrapping_sub(1)).map_or(if is_complete { "" } else { UNKNOWN }, String::as_str).into()
        }
        _ => scope.variable(name).unwrap_or(UNKNOWN).to_owned(),
    }
}

/// The value of `${text}`.
pub fn braced(text: &str, scope: &mut Scope, substitute: Substitute<'_>) -> String {
    let end = text.find(|character: char| !character.is_ascii_alphanumeric() && !"_@*".contains(character)).unwrap_or(text.len());
    let (name, mut rest) = text.split_at(end);
    let mut found = value(name, scope);
    let mut expanded = |word: &str, splits, scope: &mut Scope| fields(word, splits, scope, substitute).join(ELEMENT);
    if let Some((index, after)) = rest.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        rest = after;
        if index != "@" {
            found = value(&format!("{name}[{}", expanded(index, false, scope)), scope);
        }
    }
    if rest.is_empty() || rest.starts_with(":?") {
        found
    } else if let Some(other) = rest.strip_prefix(":-") {
        if found.is_empty() || (found == UNKNOWN && !scope.is_linked()) { expanded(other, false, scope) } else { found }
    } else if let Some(other) = rest.strip_prefix(":+").or_else(|| rest.strip_prefix('+')) {
        let suffix = if found.contains(UNKNOWN) { UNKNOWN } else { "" };
        if found.is_empty() { found } else { expanded(other, false, scope) + suffix }
    } else if let Some(first) = rest.strip_prefix(':').and_then(|number| number.parse::<usize>().ok()).filter(|_| "@*".contains(name)) {
        scope.arguments.get(first.saturating_sub(1)..).unwrap_or_default().join(if name == "@" { ELEMENT } else { " " })
    } else if found.contains(UNKNOWN) || name.is_empty() {
        UNKNOWN.to_owned()
    } else if let Some(rest) = rest.strip_prefix("//") {
        let at = rest.match_indices('/').map(|(at, _)| at).find(|at| !rest[..*at].ends_with('\\')).unwrap_or(rest.len());
        let (from, to) = (expanded(&rest[..at], false, scope), expanded(rest.get(at + 1..).unwrap_or_default(), false, scope));
        if from.contains(['*', '?', '[']) || from.contains(UNKNOWN) { UNKNOWN.to_owned() } else { found.replace(&from, &to) }
    } else {
        let (operator, affix) = rest.split_at(rest.len() - rest.trim_start_matches(['%', '#']).len());
        let affix = expanded(affix, false, scope).replace('*', &ANY.to_string());
        found.split(ELEMENT).map(|element| trimmed(element, operator, &affix)).collect::<Vec<_>>().join(ELEMENT)
    }
}

/// `${value%affix}`, and the same with `%%`, `#` and `##`.
fn trimmed<'a>(value: &'a str, operator: &str, affix: &str) -> &'a str {
    let mut cuts = (0..=value.len()).filter_map(|at| value.split_at_checked(at));
    let cut = match operator {
        _ if affix.contains(UNKNOWN) || affix.contains(['[', '?']) => return UNKNOWN,
        "%%" => cuts.find(|(_, end)| matches(affix, end)).map(|(start, _)| start),
        "%" => cuts.rfind(|(_, end)| matches(affix, end)).map(|(start, _)| start),
        "#" => cuts.find(|(start, _)| matches(affix, start)).map(|(_, end)| end),
        "##" => cuts.rfind(|(start, _)| matches(affix, start)).map(|(_, end)| end),
        _ => return UNKNOWN,
    };
    cut.unwrap_or(value)
}

/// A pattern of `case`, without its quotes.
pub fn pattern(written: &str) -> String {
    let parts = written.split(['\'', '"']).enumerate();
    parts.map(|(at, part)| if at % 2 == 0 { part.replace(['*', '?'], &ANY.to_string()) } else { part.to_owned() }).collect()
}

pub fn matches(pattern: &str, text: &str) -> bool {
    let Some((start, rest)) = pattern.split_once(ANY) else { return pattern == text };
    text.strip_prefix(start).is_some_and(|text| (0..=text.len()).filter_map(|at| text.get(at..)).any(|end| matches(rest, end)))
}

/// The words that `a{b,c}` stands for.
pub fn alternatives(word: &str) -> Vec<String> {
    let (mut quote, mut open) = (None, None);
    for (at, character) in word.char_indices() {
        match (quote, character) {
            (Some(mark), _) if mark == character => quote = None,
            (_, '(') => break,
            (Some(_), _) => {}
            (None, '\'' | '"') => quote = Some(character),
            (None, '{') => open = Some(at).filter(|_| !word[..at].ends_with(['$', '\\'])),
            (None, '}') => {
                if let Some(open) = open.take().filter(|open| word[*open..at].contains(',')) {
                    let parts = word[open + 1..at].split(',');
                    return parts.flat_map(|part| alternatives(&format!("{}{part}{}", &word[..open], &word[at + 1..]))).collect();
                }
            }
            _ => {}
        }
    }
    vec![word.to_owned()]
}
