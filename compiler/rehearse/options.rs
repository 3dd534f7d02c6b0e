//! The options of a rehearsal, and the events that show its progress.

use super::finding::Finding;
use super::login::Login;
use super::report::StepReport;
use super::runner::Through;

/// Of which steps something is tried.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Extent {
    None,
    /// Enough to try each kind of step once.
    Sampled,
    Complete,
}

#[derive(Debug, Clone, Copy)]
pub struct Options {
    /// After which steps hosts are cut off: one host where the row changed, or every host at every step.
    pub cuts: Extent,
    /// Which steps are rolled back: the first of each action, or each.
    pub rollbacks: Extent,
    /// Which steps are interrupted in the middle: the first of each action, or each.
    pub interruptions: Extent,
    pub hooks: Hooks,
    pub through: Through,
}

/// What is done with the steps of the team's own, which may call what no stand-in knows.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hooks {
    Play,
    Skip,
}

/// What a watching person may want to know.
pub enum Event<'a> {
    Building {
        hosts: usize,
    },
    /// Ansible carries the steps out, and reaches the machines so.
    Opened {
        login: Login,
    },
    Begun {
        number: usize,
        of: usize,
        step: &'a str,
    },
    Doing {
        what: &'a str,
    },
    Done(&'a StepReport),
    Found(&'a Finding),
    Ending,
}
