//! Reads configurations with blocks in braces: those of nginx (core/ngx_conf_file.c) and keepalived (lib/parser.c).

use crate::external::origin::{Found, Malformed, Origin};
use crate::external::tree::DEEPEST;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Syntax {
    /// `;` ends a statement, and `#` at the beginning of a word begins a comment.
    Nginx,
    /// The line ends a statement, and `#` or `!` begins a comment.
    Keepalived,
}

pub struct Statement {
    pub origin: Origin,
    pub words: Vec<String>,
    pub block: Vec<Statement>,
}

impl Statement {
    pub fn name(&self) -> &str {
        self.words.first().map_or("", String::as_str)
    }

    pub fn argument(&self) -> Option<Found<String>> {
        self.words.get(1).map(|word| self.origin.with(word.clone()))
    }

    pub fn children<'s>(&'s self, name: &'s str) -> impl Iterator<Item = &'s Statement> {
        self.block.iter().filter(move |child| child.name() == name)
    }
}

enum Token {
    Word(String),
    Open,
    Close,
    End,
}

/// The file as a statement without words.
pub fn read(text: &str, file: &Origin, syntax: Syntax) -> Result<Statement, Malformed> {
    let empty = |origin: &Origin| Statement { origin: origin.clone(), words: Vec::new(), block: Vec::new() };
    let (mut above, mut current, mut is_begun) = (Vec::new(), empty(file), false);
    for line in file.lines(text) {
        for token in tokens(line.value, syntax) {
            let was_begun = std::mem::replace(&mut is_begun, matches!(token, Token::Word(_)));
            match token {
                Token::Word(word) => {
                    current.block.extend((!was_begun).then(|| empty(&line.origin)));
                    current.block.last_mut().into_iter().for_each(|statement| statement.words.push(word.clone()));
                }
                Token::Open if above.len() >= DEEPEST => {
                    return Err(Malformed::new(line.origin.line, "expected a closing brace, found too many open ones"));
                }
                // keepalived accepts the brace on the next line.
                Token::Open => {
                    let head = current.block.pop().unwrap_or_else(|| empty(&line.origin));
                    above.push(std::mem::replace(&mut current, head));
                }
                Token::Close => {
                    let outer = above
                        .pop()
                        .ok_or_else(|| Malformed::new(line.origin.line, "expected a statement, found a brace that closes no block"))?;
                    let inner = std::mem::replace(&mut current, outer);
                    current.block.push(inner);
                }
                Token::End => {}
            }
        }
    }
    if above.is_empty() {
        return Ok(current);
    }
    Err(Malformed::new(current.origin.line, "expected a closing brace for this block, found the end of the file; copy the whole file"))
}

fn tokens(line: &str, syntax: Syntax) -> Vec<Token> {
    let (mut tokens, mut word, mut quote) = (Vec::new(), String::new(), None);
    let is_nginx = syntax == Syntax::Nginx;
    for character in line.chars() {
        let separator = match (quote, character) {
            (Some(open), _) if character == open => {
                quote = None;
                continue;
            }
            (None, '"' | '\'') if word.is_empty() && (is_nginx || character == '"') => {
                quote = Some(character);
                continue;
            }
            (None, '#') if word.is_empty() || !is_nginx => break,
            (None, '!') if !is_nginx => break,
            // `${name}` is a variable.
            (None, '{') if word.ends_with('$') => {
                quote = Some('}');
                continue;
            }
            (None, '{') => Some(Token::Open),
            (None, '}') => Some(Token::Close),
            (None, ';') if is_nginx => Some(Token::End),
            (None, ' ' | '\t' | '\u{a0}') => None,
            (Some(_) | None, _) => {
                word.push(character);
                continue;
            }
        };
        tokens.extend((!word.is_empty()).then(|| Token::Word(std::mem::take(&mut word))).into_iter().chain(separator));
    }
    tokens.extend((!word.is_empty()).then_some(Token::Word(word)).into_iter().chain((!is_nginx).then_some(Token::End)));
    tokens
}
