//! What the words of a command become: quotes, variables, substitutions, braces and patterns.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use super::shell::{self, List};
use super::walk::Walk;

/// Stands where a value is known only when the command runs.
pub const UNKNOWN: &str = "\u{fffd}";

/// After a word that may be absent, or that stands for a value of the same kind. It can name a file or a member, but decides no condition.
const GUESS: char = '\u{1}';

/// Separates the elements of an array, those of `$@`, and the alternatives of a pattern.
pub const ELEMENT: &str = "\u{2}";

/// An unquoted `*`, `?` and `[` in a pattern.
const ANY: char = '\u{3}';
const ONE: char = '\u{4}';
const CLASS: char = '\u{5}';

thread_local! {
    /// By the text that starts with `(`: the commands of the substitution, and its length.
    static SUBSTITUTIONS: RefCell<BTreeMap<String, Rc<(List, usize)>>> = RefCell::default();
}

pub fn guessed(text: &str) -> String {
    let mark = |part: &str| {
        let (word, separator) = part.split_at(part.trim_end_matches([' ', '\n', '\u{2}']).len());
        if word.is_empty() || word.ends_with(GUESS) || word == UNKNOWN { part.to_owned() } else { format!("{word}{GUESS}{separator}") }
    };
    text.split_inclusive([' ', '\n', '\u{2}']).map(mark).collect()
}

/// Without the marks of guesses.
pub fn plain(text: &str) -> String {
    if text.as_bytes().contains(&1) { text.replace(GUESS, "") } else { text.to_owned() }
}

/// Globs are not expanded, so a value with a wildcard is not certain either.
pub fn is_certain(value: &str) -> bool {
    !value.contains([GUESS, '*', '?', '\u{fffd}'])
}

impl Walk<'_> {
    /// The value of one word, as one text.
    pub fn text(&mut self, word: &str) -> String {
        self.expand(word, false).concat().replace(ELEMENT, " ")
    }

    pub fn fields(&mut self, word: &str) -> Vec<String> {
        if word.bytes().all(|byte| !matches!(byte, b'$' | b'"' | b'\'' | b'\\' | b'{' | b'(')) {
            return vec![word.to_owned()];
        }
        if let Some(list) = word.strip_prefix('(').and_then(|list| list.strip_suffix(')')) {
            return shell::elements(list).iter().flat_map(|word| self.fields(word)).collect();
        }
        if let Some(commands) = word.strip_prefix('<') {
            self.text(&format!("${commands}"));
            return vec!["/dev/fd/63".to_owned()];
        }
        if word.as_bytes().contains(&b',') {
            alternatives(word).iter().flat_map(|word| self.expand(word, true)).collect()
        } else {
            self.expand(word, true)
        }
    }

    /// A pattern of `case`, `[[` or `${name%…}`, with its unquoted wildcards marked.
    pub fn pattern(&mut self, written: &str) -> String {
        let mut quote = None;
        let marked = written
            .replace(" | ", "|")
            .chars()
            .map(|character| match (quote, character) {
                (Some(mark), _) if mark == character => quote.take().unwrap_or(mark),
                (None, '\'' | '"') => *quote.insert(character),
                (None, '*') => ANY,
                (None, '?') => ONE,
                (None, '[') => CLASS,
                (None, '|') => '\u{2}',
                _ => character,
            })
            .collect::<String>();
        self.expand(&marked, false).concat()
    }

    fn expand(&mut self, word: &str, splits: bool) -> Vec<String> {
        let (mut found, mut current, mut quoted, mut is_there) = (Vec::new(), String::new(), false, false);
        let mut rest = word;
        while let Some(at) = rest.bytes().position(|byte| matches!(byte, b'$' | b'"' | b'\\') || (byte == b'\'' && !quoted)) {
            current.push_str(&rest[..at]);
            let (next, after) = (rest.as_bytes()[at], &rest[at + 1..]);
            let mut length = 0;
            if next == b'"' {
                (quoted, is_there) = (!quoted, true);
            } else if next == b'\'' {
                (length, is_there) = (after.find('\'').expect("a quote ends") + 1, true);
                current.push_str(&after[..length - 1]);
            } else if next == b'\\' {
                length = after.chars().next().map_or(0, char::len_utf8);
                current.push_str(&rest[at + usize::from(!quoted || "$`\"\\\n".contains(&after[..length]))..=at + length]);
            } else {
                let text;
                (text, length) = if quoted && after.starts_with('\'') { ("$".to_owned(), 0) } else { self.dollar(&rest[at..]) };
                let is_list = || after.starts_with('@') || after.starts_with("{@") || after[..length].contains("[@]");
                if text.is_empty() && word.len() == length + 3 && is_list() {
                    return Vec::new();
                }
                if !splits || (quoted && !text.as_bytes().contains(&2)) || after.starts_with('\'') {
                    current.push_str(&text);
                } else {
                    let parts = text.split(|character: char| character == '\u{2}' || (!quoted && character.is_whitespace()));
                    for (at, part) in parts.filter(|part| quoted || !part.is_empty()).enumerate() {
                        found.extend((at > 0).then(|| std::mem::take(&mut current)));
                        current.push_str(part);
                    }
                }
            }
            rest = &after[length..];
        }
        current.push_str(rest);
        found.extend((is_there || !current.is_empty()).then_some(current));
        found
    }

    /// What stands for the expansion at the start of `text`, and its length after the `$`.
    fn dollar(&mut self, text: &str) -> (String, usize) {
        let rest = &text[1..];
        match rest.as_bytes() {
            [b'(', b'(', ..] => (UNKNOWN.to_owned(), shell::arithmetic_length(rest)),
            [b'(', ..] => {
                let parsed = SUBSTITUTIONS
                    .with_borrow_mut(|known| known.entry(rest.to_owned()).or_insert_with(|| Rc::new(shell::substitution(rest))).clone());
                (self.subshell(|walk| walk.list(&parsed.0)).trim_end_matches('\n').to_owned(), parsed.1)
            }
            [b'{', ..] => {
                let length = shell::expansion_length(text) - 1;
                (self.braced(&rest[1..length - 1]), length)
            }
            [b'\'', ..] => {
                let end = rest[1..].find('\'').expect("a quote ends");
                (rest[1..=end].replace("\\n", "\n"), end + 2)
            }
            [b'@' | b'*' | b'#' | b'?' | b'!' | b'$' | b'-' | b'0'..=b'9', ..] => (self.value(&rest[..1]), 1),
            _ => match rest.bytes().position(|byte| !byte.is_ascii_alphanumeric() && byte != b'_').unwrap_or(rest.len()) {
                0 => ("$".to_owned(), 0),
                length => (self.value(&rest[..length]), length),
            },
        }
    }

    pub fn value(&self, name: &str) -> String {
        let arguments = &self.scope.arguments;
        match name.as_bytes() {
            b"HOME" => "~".to_owned(),
            b"@" => arguments.join(ELEMENT),
            b"*" => arguments.join(" "),
            b"#" if arguments.iter().all(|argument| is_certain(argument)) => arguments.len().to_string(),
            [digit @ b'1'..=b'9'] => {
                let unknown = arguments.last().filter(|last| *last == UNKNOWN);
                arguments.get(usize::from(digit - b'1')).or(unknown).cloned().unwrap_or_default()
            }
            _ => self.scope.variables.get(name).map_or(UNKNOWN, String::as_str).to_owned(),
        }
    }

    /// The value of `${text}`. Of a row of `PLAN_MACHINES`, only the address is known.
    fn braced(&mut self, text: &str) -> String {
        let end = text.bytes().position(|byte| !byte.is_ascii_alphanumeric() && !b"_@*".contains(&byte)).unwrap_or(text.len());
        let (name, mut rest) = text.split_at(end);
        let mut found = self.value(name);
        if let Some((index, after)) = rest.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
            rest = after;
            if index.contains('{') {
                return UNKNOWN.to_owned();
            }
            if index != "@" {
                let machine = self.site.plan.machines.get(&plain(&self.text(index))).filter(|_| name == "PLAN_MACHINES");
                found = machine.map_or(UNKNOWN, |machine| &machine.address).to_owned();
            }
        }
        let like = |found: &str, result: String| if found.contains(GUESS) { guessed(&result) } else { result };
        if rest.is_empty() || rest.starts_with(":?") {
            found
        } else if let Some(other) = rest.strip_prefix(":-") {
            if found.is_empty() { self.expand(other, false).concat() } else { found }
        } else if let Some(other) = rest.strip_prefix(":+").or_else(|| rest.strip_prefix('+')) {
            let value = if found.is_empty() { String::new() } else { self.expand(other, false).concat() };
            if is_certain(&found) { value } else { guessed(&value) }
        } else if let Some(first) = rest.strip_prefix(':').and_then(|number| number.parse::<usize>().ok()).filter(|_| "@*".contains(name)) {
            self.scope.arguments.get(first.saturating_sub(1)..).unwrap_or_default().join(if name == "@" { ELEMENT } else { " " })
        } else if rest.starts_with(":=") {
            self.set(name, UNKNOWN.to_owned());
            UNKNOWN.to_owned()
        } else if found.contains(UNKNOWN) {
            UNKNOWN.to_owned()
        } else if let Some(rest) = rest.strip_prefix("//") {
            let at = rest.match_indices('/').map(|(at, _)| at).find(|at| !rest[..*at].ends_with('\\')).unwrap_or(rest.len());
            let (from, to) = (self.text(&rest[..at]), self.text(rest.get(at + 1..).unwrap_or_default()));
            if is_certain(&from) && !from.contains('[') { like(&found, plain(&found).replace(&from, &to)) } else { UNKNOWN.to_owned() }
        } else {
            let (operator, affix) = rest.split_at(rest.len() - rest.trim_start_matches(['%', '#']).len());
            let affix = self.pattern(affix);
            found.split(ELEMENT).map(|one| like(one, trimmed(&plain(one), operator, &affix).to_owned())).collect::<Vec<_>>().join(ELEMENT)
        }
    }
}

/// `${value%affix}`, and the same with `%%`, `#` and `##`.
fn trimmed<'a>(value: &'a str, operator: &str, affix: &str) -> &'a str {
    let mut cuts = (0..=value.len()).filter_map(|at| value.split_at_checked(at));
    let cut = match operator {
        _ if !is_certain(affix) => return UNKNOWN,
        "%%" => cuts.find(|(_, end)| matches(affix, end)).map(|(start, _)| start),
        "%" => cuts.rfind(|(_, end)| matches(affix, end)).map(|(start, _)| start),
        "#" => cuts.find(|(start, _)| matches(affix, start)).map(|(_, end)| end),
        "##" => cuts.rfind(|(start, _)| matches(affix, start)).map(|(_, end)| end),
        _ => return UNKNOWN,
    };
    cut.unwrap_or(value)
}

/// The pattern in which each `*` of the text is a wildcard.
pub fn wildcards(text: &str) -> String {
    text.replace('*', &ANY.to_string())
}

/// Whether a value matches any alternative of a pattern, if that is known.
pub fn is_match(pattern: &str, value: &str) -> Option<bool> {
    if pattern.chars().eq([ANY]) || (is_certain(value) && is_certain(pattern)) {
        return Some(pattern.split(ELEMENT).any(|one| matches(one, value)));
    }
    // A first word that is known may differ already.
    let (first, _) = value.split_once(' ').filter(|(first, _)| is_certain(first) && is_certain(pattern))?;
    (!pattern.starts_with(first) && !pattern.contains(|character: char| character.is_ascii_control())).then_some(false)
}

pub fn matches(pattern: &str, text: &str) -> bool {
    fn go(pattern: &[u8], text: &[u8]) -> bool {
        match (pattern, text) {
            ([3, rest @ ..], _) => (0..=text.len()).any(|at| go(rest, &text[at..])),
            ([5, rest @ ..], [byte, later @ ..]) => {
                let (class, rest) = rest.split_at(rest.iter().position(|end| *end == b']').expect("the end of a class"));
                let is_in = class.contains(byte) || class.windows(3).any(|range| range[1] == b'-' && (range[0]..=range[2]).contains(byte));
                is_in != class.starts_with(b"!") && go(&rest[1..], later)
            }
            ([first, rest @ ..], [byte, later @ ..]) => (*first == 4 || *first == *byte) && go(rest, later),
            _ => pattern.is_empty() && text.is_empty(),
        }
    }
    go(pattern.as_bytes(), text.as_bytes())
}

/// The words that `a{b,c}` stands for.
fn alternatives(word: &str) -> Vec<String> {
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
