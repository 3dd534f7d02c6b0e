//! The simple commands in a function of the library, each as its words without quotes. A test compares the result with a full parser.

use std::iter::Peekable;
use std::str::Chars;

/// Words that may precede the name of a command.
const KEYWORDS: [&str; 11] = ["if", "then", "elif", "else", "while", "until", "do", "!", "{", "exec", "time"];

/// Also those in substitutions. Keywords, assignments and redirections are left out; variables stay as they are written.
pub fn simple_commands(definition: &str) -> Vec<Vec<String>> {
    let body = definition.split_once("() ").map_or(definition, |(_, body)| body);
    let mut lexer = Lexer { rest: body.chars().peekable(), commands: Vec::new() };
    lexer.list(false);
    lexer.commands
}

struct Lexer<'a> {
    rest: Peekable<Chars<'a>>,
    commands: Vec<Vec<String>>,
}

impl Lexer<'_> {
    /// Reads to the end of the text, or to the parenthesis that closes a nested list.
    fn list(&mut self, is_nested: bool) {
        let (mut words, mut word) = (Vec::new(), String::new());
        while let Some(next) = self.rest.next() {
            match next {
                '\\' => word.extend(self.rest.next().filter(|next| *next != '\n')),
                '\'' => word.extend(self.rest.by_ref().take_while(|next| *next != '\'')),
                '"' => self.until('"', &mut word),
                '$' if self.rest.peek() == Some(&'{') => self.expansion(&mut word),
                '(' => self.list(true),
                '#' if word.is_empty() => while self.rest.next_if(|next| *next != '\n').is_some() {},
                '&' if word.ends_with(['<', '>']) => word.push(next),
                ' ' => words.push(std::mem::take(&mut word)),
                ')' if is_nested => break,
                // The pattern of a `case`.
                ')' => (words, word) = Default::default(),
                '\n' | ';' | '&' | '|' => self.end(std::mem::take(&mut words), std::mem::take(&mut word)),
                _ => word.push(next),
            }
        }
        self.end(words, word);
    }

    /// Inside double quotes or `${…}`.
    fn until(&mut self, end: char, word: &mut String) {
        while let Some(next) = self.rest.next().filter(|next| *next != end) {
            match next {
                '\\' => word.extend(self.rest.next()),
                '$' if self.rest.peek() == Some(&'{') => self.expansion(word),
                '(' if word.ends_with('$') => self.list(true),
                _ => word.push(next),
            }
        }
    }

    fn expansion(&mut self, word: &mut String) {
        word.push('$');
        self.until('}', word);
        word.push('}');
    }

    fn end(&mut self, words: Vec<String>, last: String) {
        let (mut kept, mut is_target) = (Vec::new(), false);
        for word in words.into_iter().chain([last]).filter(|word| !word.is_empty()) {
            let operator = word.trim_start_matches(|next: char| next.is_ascii_digit());
            let is_redirection = operator.starts_with(['<', '>']);
            let is_assignment = word.split_once('=').is_some_and(|(name, _)| !name.contains(['$', '/', '-']));
            let is_prefix = KEYWORDS.contains(&word.as_str()) || is_assignment || word.starts_with("${") && word.contains(":+");
            let was_target = std::mem::replace(&mut is_target, is_redirection && operator.ends_with(['<', '>']));
            if !(was_target || is_redirection || is_prefix && kept.is_empty()) {
                kept.push(word);
            }
        }
        if !kept.is_empty() {
            self.commands.push(kept);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_are_found_in_substitutions_and_not_in_text() {
        let definition = r#"f() {
  if a=$(one "$1" 2> /dev/null | two 'x | y' >&2); then fail "no $(three "z") | four"; fi # five
  case $1 in six) LC_ALL=C seven \
    "${@:2}" <<< "$a" ;; esac
}"#;
        let commands: Vec<String> = simple_commands(definition).iter().map(|words| words.join(" ")).collect();
        assert_eq!(commands, ["one $1", "two x | y", "three z", "fail no $ | four", "fi", "seven ${@:2}", "esac", "}"]);
    }
}
