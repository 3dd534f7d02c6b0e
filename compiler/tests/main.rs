//! One test binary. A folder for each module, `house` for the rules that hold everywhere, `proof` for what only real programs can say.

#![allow(clippy::disallowed_methods, reason = "tests prepare directories, and start the program that they test")]
#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    clippy::indexing_slicing,
    clippy::too_many_lines,
    reason = "a test that breaks says so by panicking"
)]

mod address;
mod calls;
mod check;
mod cli;
mod commands;
mod compact;
mod compiled;
mod confined;
mod continuation;
mod diff;
mod document;
mod etcd;
mod examples;
mod failed;
mod faults;
mod fleet;
mod front;
mod hand_over;
mod hostile;
mod house;
mod import;
mod injection;
mod judge;
mod k3s;
mod kubeadm;
mod kubean;
mod kubespray;
mod library;
mod login;
mod manual;
mod matrix;
mod moves;
mod needed;
mod nodes;
mod ocboot;
mod page;
mod portable;
mod proof;
mod properties;
mod readme;
mod recipes;
mod reference;
mod released;
mod removals;
mod review;
mod run;
mod run_record;
mod storage;
mod systemd;
mod verdicts;
mod waves;
mod write;
