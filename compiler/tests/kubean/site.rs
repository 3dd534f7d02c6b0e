//! A workstation and a machine that are one folder: whoever is reached by ssh is this machine, and its paths lie below the folder.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;

use crate::calls::{FAST_CLOCK, commands, is_call_of};
use crate::confined::Confined;
use crate::kubeadm::compiled::of;

const KUBECTL: &str = include_str!("kubectl.py");

/// Programs that note what they are asked, in the order in which they are asked it. `@` is the folder.
const PROGRAMS: &[(&str, &str)] = &[
    ("ssh", "for last; do :; done\nexec bash -c \"$last\""),
    ("ip", "echo here"),
    ("ss", ":"),
    (
        "systemctl",
        "echo \"systemctl $*\" >> @/asked\ncase $1 in is-active) grep -qx \"${3:-$2}\" @/active || exit 3 ;; is-enabled) exit 1 ;; esac",
    ),
    // As it does since v1.26.
    ("kubeadm", "echo \"kubeadm $*\" >> @/asked\nrm -rf @/var/lib/etcd/member"),
    (
        "etcdctl",
        "case $* in *'member list') exec cat @/members ;; *'member remove '*) sed -i \"/^${*: -1},/d\" @/members ;; esac\n\
         echo \"etcdctl $*\" | sed 's/ --[^ ]*//g' >> @/asked",
    ),
    ("docker", "case $* in *name=.) cat @/containers ;; *) grep k8s_ @/containers ;; esac\nexit 0"),
];

pub struct Site(tempfile::TempDir);

impl Site {
    pub fn new() -> Self {
        let site = Self(tempfile::tempdir().unwrap());
        for (name, text) in PROGRAMS {
            site.program(name, &format!("#!/bin/bash\n{}\n", text.replace('@', &site.root())));
        }
        site.program("kubectl", &KUBECTL.replace("@PLACE@", &site.root()));
        for empty in ["asked", "active", "members", "containers"] {
            site.write(empty, "");
        }
        site
    }

    fn root(&self) -> String {
        self.0.path().display().to_string()
    }

    fn program(&self, name: &str, text: &str) {
        let path = self.write(&format!("bin/{name}"), text);
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }

    pub fn write(&self, path: &str, text: &str) -> PathBuf {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        path
    }

    pub fn has(&self, path: &str) -> bool {
        self.0.path().join(path).exists()
    }

    pub fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.path().join(path)).unwrap()
    }

    /// Runs the only call of a function in a part of a step. Returns whether it succeeded, and its output.
    pub fn run(&self, spec: &str, step: &str, part: &str, function: &str) -> (bool, String) {
        let plan = of(spec);
        for (path, text) in plan.files.iter().filter(|(path, _)| path.starts_with(&format!("steps/{step}/"))) {
            self.write(path, text);
        }
        let mut found = commands(&plan.step(step)[part]);
        found.retain(|command| is_call_of(command, function));
        assert_eq!(found.len(), 1, "{step} must call {function} once");
        let root = self.root();
        let shell = ["/var/lib/", "/etc/", "/proc/[", "/var/backups/"]
            .iter()
            .fold(format!("{FAST_CLOCK}{}", found[0].shell), |text, path| text.replace(path, &format!("{root}{path}")))
            .replace("PLAN_ETCD_BIN=/usr/local/bin", &format!("PLAN_ETCD_BIN={root}/bin"));
        let path = format!("{root}/bin:{}", std::env::var("PATH").unwrap());
        let output = Command::new("bash").arg("-c").arg(shell).current_dir(&root).env("HOME", &root).env("PATH", path).confined_output();
        let said = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap()).concat();
        (output.status.success(), said)
    }
}
