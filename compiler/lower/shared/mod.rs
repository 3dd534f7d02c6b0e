//! What every backend shares: etcd, the virtual IP, the load balancer, the machines, the workstation, volumes, the team's own steps.

pub mod address;
pub mod daemon;
pub mod etcd;
pub mod etcd_flags;
pub mod failed;
pub mod footprint;
pub mod hook;
pub mod load_balancer;
pub mod machine;
pub mod node_changes;
pub mod recipe;
mod static_pod;
pub mod storage;
pub mod unmanaged_balancer;
pub mod virtual_ip;
pub mod wave;
pub mod workstation;
