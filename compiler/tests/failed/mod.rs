//! A machine that died in the middle of a migration, where etcd is external: its plan never asks it anything, and everybody else forgets it.

pub mod k3s;
mod kubeadm;
mod playbooks;
mod refused;
pub mod said;
