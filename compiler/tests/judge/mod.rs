//! The verifier, on plans written by hand: a good one is clean, and each mistake is found under its own code.

mod binaries;
mod builder;
mod drafts;
mod etcd;
mod failed;
mod flagship;
mod hand_over;
mod installer;
mod ledger;
mod machines;
pub mod order;
mod overlap;
mod reach;
mod relocation;
mod risks;
mod servers;
mod shape;
pub mod show;
mod static_pods;
mod sweep;
mod virtual_ip;
