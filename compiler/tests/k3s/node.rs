//! A machine that is a folder: commands of a plan run there, with the paths and the programs of the folder in place of the system's.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Output};

use crate::calls::FAST_CLOCK;
use crate::confined::Confined;
use crate::kubeadm::compiled::Compiled;

pub const EXPECTED: &str = "steps/20-back-up/control-plane/k3s-settings";

/// What the commands name, each a folder of its own below the machine's.
const PLACES: [&str; 5] = ["/etc/", "/usr/local/bin", "/var/lib/", "/var/backups/", "/proc/self/"];

pub struct Node(tempfile::TempDir);

impl Node {
    pub fn new() -> Self {
        let node = Self(tempfile::tempdir().unwrap());
        for place in PLACES.iter().chain(&["/programs/", "/home/"]) {
            fs::create_dir_all(node.path(place)).unwrap();
        }
        node.write("/etc/fstab", "");
        node.write("/proc/self/mounts", "");
        node.write("/proc/self/mountinfo", "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n");
        node.program("kubectl", "");
        // Whoever is reached by ssh is this machine, and so is whoever asks.
        node.program("ssh", "for last; do :; done\nexec bash -c \"$last\"");
        node.program("ip", "echo held");
        // Landlock protects only files: processes, mounts and packet filters of this system stay out of reach in this way.
        for name in ["chown", "ps", "umount", "iptables-save", "iptables-restore"] {
            node.program(name, "");
        }
        // Only a listener of the test responds.
        node.program("timeout", "[ \"$1\" = --foreground ] && exec \"${@:3}\"; [[ $* == */dev/tcp/*127.0.0.2* ]] && exec \"${@:2}\"");
        node.program("ping", "exit 1");
        node.program(
            "systemctl",
            "if [ \"$1\" = cat ]; then for file in ROOT/etc/systemd/system/$2.service ROOT/etc/systemd/system/$2.service.d/*.conf; do\n\
             if [ -e \"$file\" ]; then printf '# %s\\n' \"$file\"; cat \"$file\"; echo; fi; done; fi\n\
             if [ \"$1\" = is-active ]; then for last; do :; done; grep -qsx \"$last\" ROOT/active && echo active && exit; echo inactive; exit 3; fi",
        );
        node
    }

    pub fn path(&self, path: &str) -> PathBuf {
        self.0.path().join(path.trim_start_matches('/'))
    }

    pub fn write(&self, path: &str, text: &str) {
        let path = self.path(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, text).unwrap();
    }

    pub fn read(&self, path: &str) -> Option<String> {
        fs::read_to_string(self.path(path)).ok()
    }

    /// A program that the commands find first. `ROOT` is the machine's folder.
    pub fn program(&self, name: &str, text: &str) {
        self.executable(&format!("/programs/{name}"), text);
    }

    pub fn executable(&self, path: &str, text: &str) {
        self.write(path, &format!("#!/bin/bash\n{}\n", text.replace("ROOT", self.0.path().to_str().unwrap())));
        fs::set_permissions(self.path(path), fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// The unit as k3s's install script writes it: every argument in quotes, on a line of its own.
    pub fn unit(&self, name: &str, arguments: &[&str]) {
        let role = if name == "k3s" { "server" } else { "agent" };
        let quoted: String = arguments.iter().map(|argument| format!("\t'{argument}' \\\n")).collect();
        let text = format!("[Service]\nExecStartPre=-/sbin/modprobe overlay\nExecStart=/usr/local/bin/k3s \\\n    {role} \\\n{quoted}\n");
        self.write(&format!("/etc/systemd/system/{name}.service"), &text);
    }

    /// What a plan's text says, about this machine instead of the system.
    pub fn here(&self, text: &str) -> String {
        let root = self.0.path().display();
        PLACES.iter().fold(text.to_owned(), |text, place| text.replace(place, &format!("{root}{place}")))
    }

    pub fn run(&self, script: &str) -> Result<String, String> {
        let path = format!("{}:{}", self.path("programs").display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("bash");
        command.arg("-c").arg(format!("{FAST_CLOCK}{}", self.here(script)));
        outcome(&command.current_dir(self.0.path()).env("HOME", self.path("home")).env("PATH", path).confined_output())
    }

    /// Runs `k3s_compare_settings` of a plan as the machine with this name and address. With only a unit as argument, all settings count.
    pub fn compare(&self, plan: &Compiled, name: &str, address: &str, arguments: &str) -> Result<String, String> {
        let has_mode = arguments.contains(' ');
        let lines = plan.file(EXPECTED).lines().filter(|line| has_mode || !line.starts_with("mode "));
        self.write(EXPECTED, &self.here(&(lines.collect::<Vec<_>>().join("\n") + "\n")));
        let script = plan.script("20-back-up/control-plane", "preconditions", "workstation", "k3s_assert_settings");
        let (definitions, _) = script.rsplit_once('\n').unwrap();
        self.run(&format!("{definitions}\nTHIS_HOST={name} THIS_ADDRESS={address}\nk3s_compare_settings {arguments} < {EXPECTED}"))
    }
}

/// What a command said, if it succeeded, or why it did not.
fn outcome(output: &Output) -> Result<String, String> {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stderr)) }
}
