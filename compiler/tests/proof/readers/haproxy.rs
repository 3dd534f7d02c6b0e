//! haproxy.cfg, read by HAProxy itself, to which a warning is an error (`-dW`).

use std::process::Command;

use super::{Texts, with_places, write_all};

pub fn read(texts: &Texts) -> Vec<String> {
    let directory = tempfile::tempdir().unwrap();
    let files = write_all(directory.path(), texts.keys(), ".cfg");
    let read = |file| Command::new("sh").args(["-c", "PATH=$PATH:/usr/sbin exec haproxy -dW -c -f \"$0\""]).arg(file).output().unwrap();
    let refused = files.iter().map(|file| (file, read(file))).filter(|(_, output)| !output.status.success());
    refused
        .flat_map(|(file, output)| with_places(&format!("{}: {}", file.display(), String::from_utf8_lossy(&output.stderr)), &files, texts))
        .collect()
}
