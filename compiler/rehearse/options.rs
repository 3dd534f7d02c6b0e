//! The options of a rehearsal, and the events that show its progress.

use super::finding::Finding;
use super::login::Login;
use super::report::StepReport;
use super::runner::Through;

/// The steps at which a failure or a rollback is tested.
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

/// Whether the hooks of the spec run. They may call programs that have no stand-in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hooks {
    Play,
    Skip,
}

/// An event for the progress display.
pub enum Event<'a> {
    Building {
        hosts: usize,
    },
    /// Ansible runs the steps, and connects to the machines with this login.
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
