//! A small reader of bash: text becomes statements, loops and conditions, with their here-documents.
//!
//! It knows what the commands of plans use, and no more. What a command means is not known here.

pub use super::syntax::{Command, Joined, List, Redirect, Statement};

/// # Panics
/// At a construct that this reader does not know: a command that nobody reads must not pass for a harmless one.
pub fn parse(text: &str) -> List {
    let mut parser = Parser { text, ..Parser::default() };
    let list = parser.list(&[]);
    parser.blank(true);
    assert!(parser.at >= text.len(), "the reader stops at `{}` in\n{text}", &text[parser.at..]);
    list
}

/// The elements of an array, as they are written between its parentheses.
pub fn elements(text: &str) -> Vec<String> {
    let words = |statement: Statement| if let Command::Simple(words) = statement.command { words } else { Vec::new() };
    parse(text).into_iter().flat_map(words).collect()
}

/// The commands in the brackets at the start of `text`, and their length with the brackets.
pub fn substitution(text: &str) -> (List, usize) {
    let mut parser = Parser { text, ..Parser::default() };
    (parser.substitution(), parser.at)
}

/// The length of the `${…}` at the start of `text`.
pub fn expansion_length(text: &str) -> usize {
    let mut parser = Parser { text, ..Parser::default() };
    parser.dollar();
    parser.at
}

/// The length of the `((…))` at the start of `text`.
pub fn arithmetic_length(text: &str) -> usize {
    let mut depth = 0;
    let end = text.find(|character| {
        depth += i32::from(character == '(') - i32::from(character == ')');
        depth == 0
    });
    end.expect("the end of an arithmetic expansion") + 1
}

#[derive(Default)]
struct Parser<'a> {
    text: &'a str,
    at: usize,
    /// The end of the line that names here-documents, and the end of the last of them.
    documents: Option<(usize, usize)>,
    /// Whether the current statement redirects its standard output.
    is_diverted: bool,
}

const ENDS: &[char] = &[' ', '\t', '\n', ';', '&', '|', '<', '>', '(', ')'];

impl Parser<'_> {
    fn rest(&self) -> &str {
        &self.text[self.at..]
    }

    fn next(&self) -> Option<char> {
        self.rest().chars().next()
    }

    fn eat(&mut self, token: &str) -> bool {
        let found = self.rest().starts_with(token);
        if found {
            self.at += token.len();
        }
        found
    }

    /// Past spaces and comments, and past the ends of lines where they mean nothing.
    fn blank(&mut self, lines: bool) {
        loop {
            if let Some((line_end, end)) = self.documents.filter(|(line_end, _)| lines && *line_end == self.at) {
                debug_assert!(line_end < end);
                (self.at, self.documents) = (end, None);
            }
            match self.next() {
                Some(' ' | '\t') => self.at += 1,
                Some('\\') if self.rest().starts_with("\\\n") => self.at += 2,
                Some('\n') if lines => self.at += 1,
                Some('#') => self.at += self.rest().find('\n').unwrap_or(self.rest().len()),
                _ => return,
            }
        }
    }

    fn at_keyword(&self, word: &str) -> bool {
        self.rest().strip_prefix(word).is_some_and(|rest| rest.chars().next().is_none_or(|next| ENDS.contains(&next)))
    }

    fn keyword(&mut self, word: &str) -> bool {
        let found = self.at_keyword(word);
        if found {
            self.at += word.len();
        }
        found
    }

    #[track_caller]
    fn expect(&mut self, word: &str) {
        self.blank(true);
        assert!(self.eat(word), "`{word}` expected at `{}` in\n{}", self.rest(), self.text);
    }

    /// Statements up to one of `ends`, which is left where it is.
    fn list(&mut self, ends: &[&str]) -> List {
        let mut list = List::new();
        let mut joined = Joined::Then;
        loop {
            self.blank(true);
            while self.rest().starts_with(';') && !self.rest().starts_with(";;") {
                self.at += 1;
                self.blank(true);
            }
            let start = self.at;
            let is_end = |end: &&str| if matches!(*end, ")" | ";;") { self.rest().starts_with(end) } else { self.at_keyword(end) };
            if self.rest().is_empty() || ends.iter().any(is_end) {
                return list;
            }
            let outer = std::mem::take(&mut self.is_diverted);
            let (command, redirects) = self.command();
            let prints = !std::mem::replace(&mut self.is_diverted, outer);
            list.push(Statement { joined, command, redirects, prints, text: self.text[start..self.at].trim().to_owned() });
            self.blank(false);
            joined = if self.eat("&&") {
                Joined::IfDone
            } else if self.eat("||") {
                Joined::IfFailed
            } else if self.eat("|") {
                Joined::Piped
            } else {
                self.eat("&");
                Joined::Then
            };
        }
    }

    fn command(&mut self) -> (Command, Vec<Redirect>) {
        while self.keyword("!") {
            self.blank(false);
        }
        let command = if self.keyword("if") {
            self.conditions()
        } else if self.keyword("for") {
            self.each()
        } else if self.keyword("while") || self.keyword("until") {
            let condition = self.list(&["do"]);
            Command::While { condition, body: self.body() }
        } else if self.keyword("case") {
            self.case()
        } else if self.keyword("{") {
            let body = self.list(&["}"]);
            self.expect("}");
            Command::Group(body)
        } else if self.rest().starts_with('(') {
            Command::Group(self.substitution())
        } else {
            return self.simple();
        };
        let mut redirects = Vec::new();
        while self.redirect(&mut redirects) {}
        (command, redirects)
    }

    fn conditions(&mut self) -> Command {
        let (mut branches, mut otherwise) = (Vec::new(), List::new());
        loop {
            let condition = self.list(&["then"]);
            self.expect("then");
            branches.push((condition, self.list(&["elif", "else", "fi"])));
            self.blank(true);
            if !self.keyword("elif") {
                break;
            }
        }
        if self.keyword("else") {
            otherwise = self.list(&["fi"]);
        }
        self.expect("fi");
        Command::If { branches, otherwise }
    }

    fn each(&mut self) -> Command {
        self.blank(false);
        let name = self.word();
        self.expect("in");
        let mut words = Vec::new();
        loop {
            self.blank(false);
            if self.next().is_none_or(|next| ENDS.contains(&next)) {
                return Command::For { name, words, body: self.body() };
            }
            words.push(self.word());
        }
    }

    fn body(&mut self) -> List {
        self.blank(true);
        self.eat(";");
        self.expect("do");
        let body = self.list(&["done"]);
        self.expect("done");
        body
    }

    fn case(&mut self) -> Command {
        self.blank(false);
        let word = self.word();
        self.expect("in");
        let mut arms = Vec::new();
        loop {
            self.blank(true);
            if self.keyword("esac") {
                return Command::Case { word, arms };
            }
            self.eat("(");
            let start = self.at;
            while self.next() != Some(')') {
                if self.word().is_empty() {
                    self.at += 1;
                }
            }
            let pattern = self.text[start..self.at].trim().to_owned();
            self.expect(")");
            arms.push((pattern, self.list(&[";;", "esac"])));
            self.blank(true);
            self.eat(";;");
        }
    }

    fn simple(&mut self) -> (Command, Vec<Redirect>) {
        let (mut words, mut redirects) = (Vec::new(), Vec::new());
        loop {
            self.blank(false);
            // The operators in `[[ … ]]` are neither redirections nor the end of the command.
            if words.first().is_some_and(|first| first == "[[") && words.last().is_some_and(|last| last != "]]") {
                self.blank(true);
                let operator = self.next().filter(|next| ENDS.contains(next));
                self.at += usize::from(operator.is_some());
                assert!(self.at < self.text.len(), "`]]` expected in\n{}", self.text);
                words.push(operator.map_or_else(|| self.word(), String::from));
                continue;
            }
            if self.redirect(&mut redirects) {
                continue;
            }
            if words.len() == 1 && self.eat("()") {
                self.blank(true);
                let (command, _) = self.command();
                let Command::Group(body) = command else { panic!("a function without a body in\n{}", self.text) };
                return (Command::Function { name: words.remove(0), body }, redirects);
            }
            if self.next().is_none_or(|next| ENDS.contains(&next)) && !self.rest().starts_with("<(") {
                assert!(!words.is_empty() || !redirects.is_empty(), "no command at `{}` in\n{}", self.rest(), self.text);
                return (Command::Simple(words), redirects);
            }
            words.push(self.word());
        }
    }

    fn redirect(&mut self, found: &mut Vec<Redirect>) -> bool {
        self.blank(false);
        let start = self.at;
        while self.next().is_some_and(|next| next.is_ascii_digit()) {
            self.at += 1;
        }
        let kinds = ["<<<", "<<", "<&", ">&", ">>", ">|", "<", ">"];
        let Some(kind) = kinds.into_iter().find(|kind| self.rest().starts_with(kind) && !self.rest().starts_with("<(")) else {
            self.at = start;
            return false;
        };
        self.is_diverted |= kind.starts_with('>') && matches!(&self.text[start..self.at], "" | "1");
        self.at += kind.len();
        self.blank(false);
        let word = self.word();
        match kind {
            "<<<" => found.push(Redirect::HereString(word)),
            "<<" => found.push(self.document(&word)),
            "<" => found.push(Redirect::Read(word)),
            ">" | ">|" => found.push(Redirect::Write(word)),
            ">>" => found.push(Redirect::Append),
            // Of one descriptor into another.
            _ => {}
        }
        true
    }

    /// The lines after this one, up to the word.
    fn document(&mut self, word: &str) -> Redirect {
        let name = word.trim_matches(['\'', '"']);
        let line_end = self.at + self.rest().find('\n').expect("a here-document begins on the next line");
        let start = self.documents.map_or(line_end + 1, |(_, end)| end);
        let mut end = start;
        for line in self.text[start..].split_inclusive('\n') {
            if line.trim_end_matches('\n') == name {
                let text = self.text[start..end].to_owned();
                self.documents = Some((line_end, end + name.len()));
                return Redirect::HereDocument { text, expands: name == word };
            }
            end += line.len();
        }
        panic!("the here-document {name} has no end in\n{}", self.text)
    }

    /// One word with its quotes and what is substituted in it.
    fn word(&mut self) -> String {
        let start = self.at;
        while let Some(next) = self.next() {
            match next {
                '\\' => self.at += 1 + self.rest()[1..].chars().next().map_or(0, char::len_utf8),
                '\'' => self.at += 2 + self.rest()[1..].find('\'').expect("a quote ends"),
                '"' => self.double_quoted(),
                '$' => self.dollar(),
                '<' if self.rest().starts_with("<(") => {
                    self.at += 1;
                    self.substitution();
                }
                // An array.
                '(' if self.text[start..self.at].ends_with('=') => drop(self.substitution()),
                next if ENDS.contains(&next) => break,
                next => self.at += next.len_utf8(),
            }
        }
        self.text[start..self.at].to_owned()
    }

    fn double_quoted(&mut self) {
        self.at += 1;
        while !self.eat("\"") {
            match self.next().expect("a quote ends") {
                '\\' => self.at += 1 + self.rest()[1..].chars().next().map_or(0, char::len_utf8),
                '$' => self.dollar(),
                next => self.at += next.len_utf8(),
            }
        }
    }

    fn dollar(&mut self) {
        self.at += 1;
        if self.rest().starts_with("((") {
            self.at += arithmetic_length(self.rest());
        } else if self.rest().starts_with('(') {
            self.substitution();
        } else if self.eat("{") {
            while !self.eat("}") {
                match self.next().expect("a variable ends") {
                    '$' => self.dollar(),
                    '\'' if self.rest()[1..].contains('\'') => self.at += 2 + self.rest()[1..].find('\'').unwrap_or(0),
                    '\\' => self.at += 2,
                    next => self.at += next.len_utf8(),
                }
            }
        } else if self.rest().starts_with('\'') {
            self.at += 2 + self.rest()[1..].find('\'').expect("a quote ends");
        }
    }

    fn substitution(&mut self) -> List {
        self.expect("(");
        let list = self.list(&[")"]);
        self.expect(")");
        list
    }
}
