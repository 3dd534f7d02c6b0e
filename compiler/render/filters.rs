//! Text made harmless for where it is placed: prose in Markdown, names in anchors and diagrams.
//!
//! Does not know which template asks.

pub use crate::diag::render::is_hidden;

/// Text of a stranger as one line of Markdown: no mark of Markdown, no entity, no address that becomes a link. A name is called, and a number
/// linked, also where the sign before it is escaped: something invisible follows the sign. A mark of a list or of a rule is one only where
/// it begins the line.
pub fn plain(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\\' | '`' | '*' | '_' | '~' | '[' | ']' | '|' | '!' | '$' => safe.extend(['\\', character]),
            '&' => safe.push_str("&amp;"),
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '@' | '#' => safe.extend([character, '\u{200b}']),
            '\n' | '\r' | '\t' => safe.push(' '),
            _ => safe.push(character),
        }
    }
    safe.replace("://", "\\://").replace("www.", "www\\.")
}

/// A text as code within a line: more backticks around it than it holds in a row.
pub fn code(text: &str) -> String {
    let mark = "`".repeat(longest_row_of_backticks(text) + 1);
    let blank = if text.starts_with('`') || text.ends_with('`') { " " } else { "" };
    format!("{mark}{blank}{text}{blank}{mark}")
}

/// What begins and ends a block of code that holds the text.
pub fn fence(text: &str) -> String {
    "`".repeat(longest_row_of_backticks(text).max(2) + 1)
}

fn longest_row_of_backticks(text: &str) -> usize {
    let (mut longest, mut rest) = (0, text);
    while let Some((_, row)) = rest.split_once('`') {
        rest = row.trim_start_matches('`');
        longest = longest.max(1 + row.len() - rest.len());
    }
    longest
}

/// Text in a regular expression of `expect`, such as an IPv6 address in brackets. Dots stay, which match themselves as well: an address with a backslash before
/// each is hard to read at night.
#[must_use]
pub fn pattern(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for letter in text.chars() {
        if r"\[](){}*+?|^$".contains(letter) {
            escaped.push('\\');
        }
        escaped.push(letter);
    }
    escaped
}

/// A text as one word of bash, on one line.
pub fn quoted(text: &str) -> String {
    let is_plain = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_' | b'.' | b'/' | b':' | b'@' | b',' | b'=' | b'+');
    if !text.is_empty() && text.as_bytes().iter().all(is_plain) {
        return text.to_owned();
    }
    format!("'{}'", text.replace(['\n', '\r', '\t'], " ").replace('\'', "'\\''"))
}

/// The longest line of shell that is written, without the indentation before it and the backslash after it.
const LINE: usize = 156;

/// Words that are quoted already, as one command on lines of limited length. A word that is too long continues after a space inside of its quotes.
pub fn wrapped(words: &[String]) -> String {
    let (mut text, mut column) = (String::new(), 0);
    for word in words {
        let length = word.chars().count();
        if column > 0 {
            let first = word.split_inclusive(' ').next().map_or(0, |piece| piece.chars().count());
            let is_broken = column + 1 + length > LINE && (length + 2 <= LINE || column > LINE / 2 || column + 1 + first > LINE);
            text.push_str(if is_broken { " \\\n  " } else { " " });
            column = if is_broken { 2 } else { column + 1 };
        }
        for (index, piece) in word.split_inclusive(' ').enumerate() {
            let length = piece.chars().count();
            if index > 0 && column + length > LINE {
                text.push_str("'\\\n'");
                column = 1;
            }
            text.push_str(piece);
            column += length;
        }
    }
    text
}

/// What ends a here-document that holds the text: a line that is none of its own.
pub fn delimiter(text: &str) -> String {
    let mut word = "COMMAND".to_owned();
    while text.lines().any(|line| line == word) {
        word.push('_');
    }
    word
}

/// `10,000`.
pub fn thousands(number: usize) -> String {
    if number < 1000 { number.to_string() } else { format!("{},{:03}", thousands(number / 1000), number % 1000) }
}

/// A name in at most so many letters. Most of them are of its end, where the names of machines differ.
pub fn shortened(name: &str, letters: usize) -> String {
    let (length, head) = (name.chars().count(), letters / 3);
    if length <= letters {
        return name.to_owned();
    }
    name.chars().take(head).chain(['…']).chain(name.chars().skip(length - letters + head + 1)).collect()
}

/// Our own words as one line of Markdown, which may hold code between backticks: nothing can open a tag, a table cell, a heading or a link.
pub fn markdown(text: &str) -> String {
    around_code(text, own)
}

/// Text outside of code made harmless by `outside`. What stands between two backticks stays code; an odd one is none.
pub fn around_code(text: &str, outside: fn(&str) -> String) -> String {
    let pieces: Vec<&str> = text.split('`').collect();
    if pieces.len().is_multiple_of(2) {
        return plain(text);
    }
    // Nothing is escaped inside code but the mark of a table's cell.
    let inside = |piece: &str| format!("`{}`", piece.replace(['\n', '\r', '\t'], " ").replace('|', "\\|"));
    let piece = |(number, piece): (usize, &&str)| if number.is_multiple_of(2) { outside(piece) } else { inside(piece) };
    pieces.iter().enumerate().map(piece).collect()
}

fn own(text: &str) -> String {
    let mut safe = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '\n' | '\r' | '\t' => safe.push(' '),
            '<' => safe.push_str("&lt;"),
            '>' => safe.push_str("&gt;"),
            '\\' | '|' | '[' | ']' => safe.extend(['\\', character]),
            _ => safe.push(character),
        }
    }
    safe
}

/// The anchor that code hosts give to a heading that is a step's id.
pub fn anchor(id: &str) -> String {
    id.chars().filter(|character| character.is_ascii_alphanumeric() || *character == '-').collect()
}

/// A machine's name as a Mermaid identifier.
pub fn mermaid(name: &str) -> String {
    name.replace('-', "_")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_can_open_neither_a_tag_nor_a_cell() {
        assert_eq!(markdown("a <b> | [c](d)\n# e"), "a &lt;b&gt; \\| \\[c\\](d) # e");
    }

    #[test]
    fn a_stranger_s_text_calls_nobody_and_opens_nothing() {
        assert_eq!(plain("ask @team <b> `x"), "ask @\u{200b}team &lt;b&gt; \\`x");
        assert_eq!(plain("\\[a\\](b)"), "\\\\\\[a\\\\\\](b)");
        assert_eq!(plain("&#64;team #1 https://a.b $x$"), "&amp;#\u{200b}64;team #\u{200b}1 https\\://a.b \\$x\\$");
    }

    #[test]
    fn an_address_in_a_pattern_matches_itself() {
        assert_eq!(pattern("https://[fd00::1]:6443"), r"https://\[fd00::1\]:6443");
        assert_eq!(pattern("https://10.0.0.1:6443"), "https://10.0.0.1:6443");
    }

    #[test]
    fn code_holds_any_backticks() {
        assert_eq!((code("a"), code("a`b"), code("``a")), ("`a`".to_owned(), "``a`b``".to_owned(), "``` ``a ```".to_owned()));
        assert_eq!((fence("a `b`"), fence("a ```\n~~~~~~")), ("```".to_owned(), "````".to_owned()));
    }

    #[test]
    fn a_text_is_one_word_of_bash() {
        assert_eq!(
            (quoted("it's `$x`\n"), quoted("vm-1"), quoted("")),
            ("'it'\\''s `$x` '".to_owned(), "vm-1".to_owned(), "''".to_owned())
        );
    }

    #[test]
    fn a_wrapped_command_has_short_lines_and_the_same_words() {
        let words = ["title".to_owned(), "it's a long text, ".repeat(30), "a".repeat(100), "b".repeat(100)];
        let text = wrapped(&words.iter().map(|word| quoted(word)).collect::<Vec<_>>());
        assert!(text.lines().count() > 5 && text.lines().all(|line| line.len() <= 158), "{text}");
        assert_eq!(crate::render::library::call_words(&text.replace("\\\n", "")).unwrap(), words);
    }

    #[test]
    fn a_here_document_ends_after_its_text() {
        assert_eq!((delimiter("a"), delimiter("COMMAND\nCOMMAND_")), ("COMMAND".to_owned(), "COMMAND__".to_owned()));
    }

    #[test]
    fn an_anchor_is_what_code_hosts_make_of_the_heading() {
        assert_eq!(anchor("50-move-virtual-ip/vm-1.lower"), "50-move-virtual-ipvm-1lower");
    }
}
