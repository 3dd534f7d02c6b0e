//! Plans for clusters of kubean's: the commands of their steps are run, on machines that are a folder.

mod asked;
mod balancer;
mod beside;
mod bootstrap;
mod clean_up;
mod comes_back;
mod grows;
mod join_again;
mod labels;
mod operation;
mod own_api_server;
mod rewritten;
mod site;

/// A worker that becomes a member of etcd with the same operation.
const BOTH: &str = include_str!("both.yaml");
/// Every machine gets another system, and etcd's members are pods.
const IN_PLACE: &str = include_str!("in_place.yaml");
/// Nothing changes; tests change it.
const THREE: &str = include_str!("three.yaml");
