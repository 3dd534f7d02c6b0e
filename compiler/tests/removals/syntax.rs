//! The syntax tree that `shell` produces.

/// How a statement hangs together with the one before it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Joined {
    Then,
    IfDone,
    IfFailed,
    Piped,
}

#[derive(Debug, Clone)]
pub struct Statement {
    pub joined: Joined,
    pub command: Command,
    pub redirects: Vec<Redirect>,
    /// Whether its standard output is not redirected.
    pub prints: bool,
    /// As it is written.
    pub text: String,
}

pub type List = Vec<Statement>;

#[derive(Debug, Clone)]
pub enum Command {
    /// Words as they are written, with their quotes.
    Simple(Vec<String>),
    If {
        branches: Vec<(List, List)>,
        otherwise: List,
    },
    For {
        name: String,
        words: Vec<String>,
        body: List,
    },
    While {
        condition: List,
        body: List,
    },
    Case {
        word: String,
        arms: Vec<(String, List)>,
    },
    Group(List),
    Function {
        name: String,
        body: List,
    },
}

#[derive(Debug, Clone)]
pub enum Redirect {
    /// `>`; the word as it is written.
    Write(String),
    /// `>>`, which takes nothing away.
    Append,
    Read(String),
    HereString(String),
    /// The text, and whether variables in it have been left for the reader to fill in.
    HereDocument {
        text: String,
        expands: bool,
    },
}
