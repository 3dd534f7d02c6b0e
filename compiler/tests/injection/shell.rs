//! What a shell makes of a command: operators, expansions, and words with their quotes taken off.
//!
//! Two commands with equal pieces but for a literal do the same with another word. `brush-parser` reads the tokens and the words. What a program does
//! with a word is not known here.

use brush_parser::word::{self, WordPiece, WordPieceWithSource};
use brush_parser::{ParserOptions, Token};

/// A piece of a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Piece {
    /// Text that stands for itself, without its quotes.
    Literal(String),
    /// What the shell replaces or acts on inside a word: an expansion, a pattern.
    Active(String),
    /// What separates and joins commands.
    Operator(String),
    /// The end of a word, with the whole word as it is written.
    End(String),
}

/// Reads a whole command. What is never closed is an error.
pub fn pieces(text: &str) -> Result<Vec<Piece>, String> {
    let options = ParserOptions::default();
    let tokens = brush_parser::uncached_tokenize_str(text, &options.tokenizer_options()).map_err(|error| error.to_string())?;
    let (mut pieces, mut tokens) = (Vec::new(), tokens.iter());
    while let Some(token) = tokens.next() {
        match token {
            Token::Operator(operator, _) if operator == "<<" || operator == "<<-" => {
                // The delimiter, the body, and the delimiter again.
                let [delimiter, body, _] = [(); 3].map(|()| tokens.next().map_or("", Token::to_str));
                let expansions = if delimiter.contains(['\'', '"', '\\']) { 0 } else { body.matches(['$', '`', '\\']).count() };
                pieces.extend([
                    Piece::Operator(format!("{operator}{delimiter} with {expansions} expansions")),
                    Piece::Literal(body.to_owned()),
                ]);
                pieces.push(Piece::Operator("end of heredoc".to_owned()));
            }
            Token::Operator(operator, _) => pieces.push(Piece::Operator(operator.clone())),
            Token::Word(text, _) => {
                add_word(text, &word::parse(text, &options).map_err(|error| error.to_string())?, false, &mut pieces)?;
                pieces.push(Piece::End(text.clone()));
            }
        }
    }
    Ok(pieces)
}

fn add_word(word: &str, parts: &[WordPieceWithSource], is_quoted: bool, found: &mut Vec<Piece>) -> Result<(), String> {
    for part in parts {
        match &part.piece {
            WordPiece::Text(text) if !is_quoted => text.chars().for_each(|character| match character {
                '*' | '?' | '[' | ']' | '{' | '}' | '!' => found.push(Piece::Active(character.into())),
                _ => add_literal(character.encode_utf8(&mut [0; 4]), found),
            }),
            WordPiece::Text(text) | WordPiece::SingleQuotedText(text) => add_literal(text, found),
            WordPiece::EscapeSequence(text) => add_literal(&text[1..], found),
            WordPiece::DoubleQuotedSequence(inner) => add_word(word, inner, true, found)?,
            WordPiece::CommandSubstitution(commands) | WordPiece::BackquotedCommandSubstitution(commands) => {
                found.extend([vec![Piece::Active("$(".into())], pieces(commands)?, vec![Piece::Active(")".into())]].concat());
            }
            // The escapes of `$'…'` are not read: no text of a spec may be in one.
            WordPiece::AnsiCQuotedText(_)
            | WordPiece::GettextDoubleQuotedSequence(_)
            | WordPiece::TildeExpansion(_)
            | WordPiece::ParameterExpansion(_)
            | WordPiece::ArithmeticExpression(_) => found.push(Piece::Active(word[part.start_index..part.end_index].to_owned())),
        }
    }
    Ok(())
}

/// The literal parts of a word that follow each other are one piece.
fn add_literal(text: &str, found: &mut Vec<Piece>) {
    match found.last_mut() {
        Some(Piece::Literal(before)) => before.push_str(text),
        _ if text.is_empty() => {}
        _ => found.push(Piece::Literal(text.to_owned())),
    }
}
