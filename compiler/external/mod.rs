//! Readers for the files of other programs: YAML, JSON, command lines, and Ansible inventories. Each value has its file and line.

pub mod inventory;
pub mod json;
pub mod origin;
pub mod text;
pub mod tree;
pub mod words;
pub mod yaml;
