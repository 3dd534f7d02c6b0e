//! Plays a compiled plan for real, on this machine alone: every host of the plan a network namespace, real etcd, keepalived and nginx,
//! the plan's own commands as they stand.
//!
//! Responsible for: a small copy of the source cluster, the play of every step, the witnesses that watch meanwhile, and the
//! comparison of each row of the ledger with what is seen. Knows the plan as a user has it, a directory with `plan.json`; does not
//! know the compiler that made it. The only module that reads the clock; apart from `repository`, which asks git, the only one that
//! runs programs. It can be left out of the build (feature `rehearse`).
#![allow(clippy::disallowed_methods, reason = "a rehearsal is processes and time")]

mod chore;
mod compare;
mod continued;
mod cut;
mod end;
mod finding;
mod gaps;
mod healed;
mod hold;
mod kubectl;
mod login;
mod needs;
mod options;
mod probe;
mod record;
mod report;
mod runnable;
mod runner;
mod running;
mod snapshot;
mod source;
mod stage;
mod stand_ins;
mod together;
mod undo;
mod walk;
mod watch;
mod witness;
mod world;

pub use continued::{EARLIER_PLAN, Earlier, rehearse_the_rest};
pub use finding::{Finding, Kind, Stop};
pub use gaps::Gap;
pub use hold::{hold, introduction};
pub use login::Login;
pub use needs::{unmet, without_ansible};
pub use options::{Event, Extent, Hooks, Options};
pub use report::{Report, page, schema};
pub use runner::Through;
pub use running::Outcome;
pub use walk::rehearse;
pub use world::{Host, Link, Network, WORKSTATION, World};
