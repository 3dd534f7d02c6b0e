//! Reads bash with `brush-parser`, and reduces its syntax tree to the statements of `syntax`. What a command means is not known here.

use brush_parser::ast::{self, CommandPrefixOrSuffixItem as Item, CompoundCommand as Compound, IoFileRedirectKind as Kind, IoRedirect};
use brush_parser::word::{self, WordPiece, WordPieceWithSource};
use brush_parser::{Parser, ParserOptions, SourceSpan};

pub use super::syntax::{Command, Joined, List, Redirect, Statement};

/// # Panics
/// At a syntax error, and at a construct that `syntax` does not have: a command that is not read must not count as harmless.
pub fn parse(text: &str) -> List {
    let program =
        Parser::new(text.as_bytes(), &ParserOptions::default()).parse_program().unwrap_or_else(|error| panic!("{error} in\n{text}"));
    let source = Source { text, offsets: text.char_indices().map(|(at, _)| at).chain([text.len()]).collect() };
    program.complete_commands.iter().flat_map(|list| source.list(list)).collect()
}

/// The elements of an array, as they are written between its parentheses.
pub fn elements(text: &str) -> Vec<String> {
    tokens(text).into_iter().filter(|token| token != "\n").collect()
}

fn tokens(text: &str) -> Vec<String> {
    let tokens = brush_parser::uncached_tokenize_str(text, &ParserOptions::default().tokenizer_options()).unwrap();
    tokens.iter().map(|token| token.to_str().to_owned()).collect()
}

/// The commands in the brackets at the start of `text`, and their length with the brackets.
pub fn substitution(text: &str) -> (List, usize) {
    let length = expansion_length(&format!("${text}")) - 1;
    (parse(&text[1..length - 1]), length)
}

/// The length of the `((…))` at the start of `text`.
pub fn arithmetic_length(text: &str) -> usize {
    expansion_length(&format!("${text}")) - 1
}

/// The length of the expansion at the start of `text`, which is the rest of a word: it may begin or end within double quotes.
pub fn expansion_length(text: &str) -> usize {
    fn first(pieces: &[WordPieceWithSource]) -> Option<usize> {
        match &pieces.first()?.piece {
            WordPiece::DoubleQuotedSequence(inner) => first(inner),
            WordPiece::Text(_) => None,
            _ => Some(pieces[0].end_index - pieces[0].start_index),
        }
    }
    let candidates = [text.to_owned(), format!("\"{text}"), format!("\"{text}\"")];
    let length = |word: &String| first(&word::parse(word, &ParserOptions::default()).ok()?);
    candidates.iter().find_map(length).unwrap_or_else(|| panic!("no expansion at the start of {text}"))
}

/// The parser counts characters.
struct Source<'a> {
    text: &'a str,
    offsets: Vec<usize>,
}

/// A statement while its parts are read.
#[derive(Default)]
struct Parts {
    words: Vec<String>,
    redirects: Vec<Redirect>,
    is_diverted: bool,
    spans: Vec<SourceSpan>,
}

impl Source<'_> {
    fn between(&self, first: &SourceSpan, last: &SourceSpan) -> String {
        self.text[self.offsets[first.start.index]..self.offsets[last.end.index]]
            .trim_start_matches([' ', '\t'])
            .trim_start_matches("\\\n")
            .trim()
            .to_owned()
    }

    fn list(&self, list: &ast::CompoundList) -> List {
        let mut statements = List::new();
        for ast::CompoundListItem(chain, _) in &list.0 {
            let others = chain.additional.iter().map(|next| match next {
                ast::AndOr::And(pipeline) => (Joined::IfDone, pipeline),
                ast::AndOr::Or(pipeline) => (Joined::IfFailed, pipeline),
            });
            for (joined, pipeline) in [(Joined::Then, &chain.first)].into_iter().chain(others) {
                for (index, command) in pipeline.seq.iter().enumerate() {
                    let (joined, negation) = if index == 0 { (joined, if pipeline.bang { "! " } else { "" }) } else { (Joined::Piped, "") };
                    statements.push(self.statement(joined, negation, command));
                }
            }
        }
        statements
    }

    fn statement(&self, joined: Joined, negation: &str, command: &ast::Command) -> Statement {
        let mut parts = Parts::default();
        let (command, redirects) = match command {
            ast::Command::Simple(simple) => (self.simple(simple, &mut parts), &None),
            ast::Command::Compound(compound, redirects) => (self.compound(compound, &mut parts), redirects),
            ast::Command::Function(function) => {
                parts.spans.extend(function.fname.loc.clone());
                let Command::Group(body) = self.compound(&function.body.0, &mut parts) else { panic!("a function without a group") };
                (Command::Function { name: function.fname.value.clone(), body }, &function.body.1)
            }
            ast::Command::ExtendedTest(test, redirects) => {
                parts.spans.push(test.loc.clone());
                (Command::Simple(elements(&self.between(&test.loc, &test.loc))), redirects)
            }
        };
        redirects.iter().flat_map(|list| &list.0).for_each(|redirect| self.redirect(redirect, &mut parts));
        let text = parts.spans.first().zip(parts.spans.last()).map(|(first, last)| self.between(first, last)).unwrap_or_default();
        Statement { joined, command, redirects: parts.redirects, prints: !parts.is_diverted, text: format!("{negation}{text}") }
    }

    fn simple(&self, simple: &ast::SimpleCommand, parts: &mut Parts) -> Command {
        let name = simple.word_or_name.clone().map(Item::Word);
        for item in simple.prefix.iter().flat_map(|prefix| &prefix.0).chain(&name).chain(simple.suffix.iter().flat_map(|suffix| &suffix.0))
        {
            let word = match item {
                Item::IoRedirect(redirect) => {
                    self.redirect(redirect, parts);
                    continue;
                }
                Item::Word(word) => self.word(word, parts),
                Item::AssignmentWord(assignment, _) => self.slice(&assignment.loc, parts),
                Item::ProcessSubstitution(_, commands) => format!("<{}", self.slice(&commands.loc, parts)),
            };
            parts.words.push(word);
        }
        Command::Simple(std::mem::take(&mut parts.words))
    }

    fn slice(&self, span: &SourceSpan, parts: &mut Parts) -> String {
        parts.spans.push(span.clone());
        self.between(span, span)
    }

    fn word(&self, word: &ast::Word, parts: &mut Parts) -> String {
        self.slice(word.loc.as_ref().expect("a word has a place"), parts)
    }

    fn compound(&self, compound: &Compound, parts: &mut Parts) -> Command {
        let text = |word: &ast::Word| self.word(word, &mut Parts::default());
        let (command, span) = match compound {
            Compound::BraceGroup(ast::BraceGroupCommand { list, loc }) | Compound::Subshell(ast::SubshellCommand { list, loc }) => {
                (Command::Group(self.list(list)), loc)
            }
            Compound::ForClause(each) => {
                let words = each.values.iter().flatten().map(text).collect();
                (Command::For { name: each.variable_name.clone(), words, body: self.list(&each.body.list) }, &each.loc)
            }
            Compound::WhileClause(ast::WhileOrUntilClauseCommand(condition, body, loc))
            | Compound::UntilClause(ast::WhileOrUntilClauseCommand(condition, body, loc)) => {
                (Command::While { condition: self.list(condition), body: self.list(&body.list) }, loc)
            }
            Compound::CaseClause(case) => {
                let pattern = |arm: &ast::CaseItem| arm.patterns.iter().map(text).collect::<Vec<_>>().join(" | ");
                let arms = case.cases.iter().map(|arm| (pattern(arm), arm.cmd.iter().flat_map(|list| self.list(list)).collect()));
                (Command::Case { word: text(&case.value), arms: arms.collect() }, &case.loc)
            }
            Compound::IfClause(choice) => {
                let (mut branches, mut otherwise) = (vec![(self.list(&choice.condition), self.list(&choice.then))], List::new());
                for ast::ElseClause { condition, body } in choice.elses.iter().flatten() {
                    match condition {
                        Some(condition) => branches.push((self.list(condition), self.list(body))),
                        None => otherwise = self.list(body),
                    }
                }
                (Command::If { branches, otherwise }, &choice.loc)
            }
            Compound::Arithmetic(_) | Compound::ArithmeticForClause(_) | Compound::Coprocess(_) => panic!("no statement for `{compound}`"),
        };
        parts.spans.push(span.clone());
        command
    }

    fn redirect(&self, redirect: &IoRedirect, parts: &mut Parts) {
        let found = match redirect {
            IoRedirect::HereString(_, word) => Some(Redirect::HereString(self.word(word, parts))),
            IoRedirect::HereDocument(_, document) => {
                self.word(&document.here_end, parts);
                Some(Redirect::HereDocument { text: document.doc.value.clone(), expands: document.requires_expansion })
            }
            IoRedirect::OutputAndError(..) => panic!("no statement for `{redirect}`"),
            IoRedirect::File(descriptor, kind, target) => {
                let word = match target {
                    ast::IoFileRedirectTarget::Filename(word) | ast::IoFileRedirectTarget::Duplicate(word) => self.word(word, parts),
                    ast::IoFileRedirectTarget::ProcessSubstitution(_, commands) => format!("<{}", self.slice(&commands.loc, parts)),
                    ast::IoFileRedirectTarget::Fd(number) => number.to_string(),
                };
                let is_output = matches!(kind, Kind::Write | Kind::Append | Kind::Clobber | Kind::DuplicateOutput);
                parts.is_diverted |= is_output && descriptor.is_none_or(|number| number == 1);
                match kind {
                    Kind::Read => Some(Redirect::Read(word)),
                    Kind::Write | Kind::Clobber | Kind::ReadAndWrite => Some(Redirect::Write(word)),
                    Kind::Append => Some(Redirect::Append),
                    Kind::DuplicateInput | Kind::DuplicateOutput => None,
                }
            }
        };
        parts.redirects.extend(found);
    }
}
