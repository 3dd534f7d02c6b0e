//! Plans for clusters that kubeadm set up, read as data: what stands in which step, and what each file says.

pub mod clusters;
pub mod compiled;
mod field;
mod flags;
mod growing;
mod handed_out;
mod join;
pub mod machine;
mod mistakes;
mod ready;
mod rejoining;
pub mod replication_controller;
mod reset;
mod run_scoped;
pub mod schemas;
pub mod stacked;
mod static_pods;
mod unmanaged;
pub mod workers;
