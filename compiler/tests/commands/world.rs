//! The place where commands are tried: a folder with everything that they need, and a sandbox around it.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::alike::Step;
use super::branches;
use super::outcome::{Outcome, calls_kubectl};

const BEFORE: &str = include_str!("world/before.sh");

/// Runs the steps with this kubectl; of those commands that call other programs alone, none but `with_others`.
pub fn tried(steps: &[Step], kubectl: &Path, with_others: bool) -> Outcome {
    let folder = tempfile::tempdir().unwrap();
    prepare(folder.path(), steps, kubectl, with_others);
    let own = ["--mount", "--net", "--pid", "--ipc", "--uts", "--fork"];
    let output = Command::new("unshare").args(own).arg(folder.path().join("enter")).arg(folder.path()).output().unwrap();
    assert!(output.status.success(), "the commands cannot be tried: {}", String::from_utf8_lossy(&output.stderr));
    if let Some(kept) = std::env::var_os("REPLANK_KEEP") {
        let status = Command::new("cp").arg("-a").arg(folder.path()).arg(kept).status().unwrap();
        assert!(status.success());
    }
    Outcome::read(folder.path(), steps)
}

fn prepare(folder: &Path, steps: &[Step], kubectl: &Path, with_others: bool) {
    let own = crate::house::root().join("compiler/tests/commands");
    let parts = ["enter", "inside", "config", "bin"].map(|part| own.join("world").join(part));
    let servers = [own.join("server"), crate::house::root().join("compiler/rehearse/stand_ins/api_server")];
    let status = Command::new("cp").arg("-a").args(parts).args(servers).arg(kubectl).arg(folder).status().unwrap();
    assert!(status.success());
    fs::rename(folder.join(kubectl.file_name().unwrap()), folder.join("kubectl")).unwrap();
    fs::write(folder.join("addresses"), addresses(steps)).unwrap();
    for (number, step) in steps.iter().enumerate() {
        let place = folder.join(format!("steps/{number}"));
        for (path, text) in &step.files {
            let path = place.join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        fs::create_dir_all(&place).unwrap();
        for (at, command) in step.commands.iter().enumerate().filter(|(_, command)| with_others || calls_kubectl(&command.shell)) {
            fs::write(place.join(format!("{at:02}.sh")), format!("{BEFORE}{}", branches::script(&command.shell).text)).unwrap();
            if let Some(expect) = &command.expect {
                fs::write(place.join(format!("{at:02}.expect")), expect).unwrap();
            }
        }
    }
}

/// What the URL of an API server follows.
const API_URLS: [&str; 4] = ["--server=", "PLAN_API_SERVER=", "api_assert_ready ", "kubeconfig_assert_works "];

/// Where the one server listens, so that it is found at every address that a command names; the first is for the test's own kubectl.
fn addresses(steps: &[Step]) -> String {
    let mut found = BTreeSet::from(["http://0.0.0.0:8001".to_owned(), "https://0.0.0.0:6443".to_owned()]);
    for command in steps.iter().flat_map(|step| &step.commands) {
        for url in API_URLS.iter().flat_map(|before| command.shell.split(before).skip(1)) {
            let url = url.split(|next: char| next.is_whitespace() || "'\")`;".contains(next)).next().unwrap_or_default();
            let Some((scheme, host)) = url.split_once("://") else { continue };
            let port = host.rsplit_once(':').map_or(if scheme == "https" { "443" } else { "80" }, |(_, port)| port.trim_end_matches('/'));
            if port.parse::<u16>().is_ok() {
                found.insert(format!("{scheme}://0.0.0.0:{port}"));
            }
        }
    }
    found.into_iter().collect::<Vec<_>>().join("\n")
}
