//! The lines of a host that has got another address.

use std::collections::BTreeMap;
use std::net::IpAddr;

use super::InventoryFile;
use crate::model::{Machine, Migration};

/// By the index of each line of a host that contains its old address: the host, and the line with the new address.
pub fn lines<'a>(file: &InventoryFile, migration: &'a Migration) -> BTreeMap<usize, (&'a str, String)> {
    let moving = migration.machines.values().filter(|machine| machine.new_address.is_some());
    let moving: BTreeMap<&str, &Machine> = moving.map(|machine| (machine.name.as_str(), machine)).collect();
    let mut lines = BTreeMap::new();
    for entry in &file.entries {
        let [name] = entry.names.as_slice() else { continue };
        let Some(machine) = moving.get(name.as_str()) else { continue };
        for (index, old) in entry.lines.clone().filter_map(|index| Some((index, std::str::from_utf8(file.line(index)).ok()?))) {
            let new = replaced(old, machine);
            lines.extend((new != old).then_some((index, (machine.name.as_str(), new))));
        }
    }
    lines
}

/// The text with the new address of the machine wherever the old one is a whole word.
pub fn replaced(text: &str, machine: &Machine) -> String {
    let is_separator =
        |letter: char| !(letter.is_ascii_alphanumeric() || ".-_".contains(letter) || letter == ':' && machine.address.is_ipv6());
    let piece = |piece: &str| {
        let word = piece.trim_end_matches(is_separator);
        let is_old = word.parse::<IpAddr>() == Ok(machine.address);
        if is_old { piece.replacen(word, &machine.target_address().to_string(), 1) } else { piece.to_owned() }
    };
    text.split_inclusive(is_separator).map(piece).collect()
}
