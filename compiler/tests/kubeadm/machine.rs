//! A machine that is a folder: commands of a plan run there with nothing else in their path, and find its files below its root.

use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::confined::Confined;

/// What commands may call besides what a test lays there.
const TOOLS: &[&str] = &[
    "awk",
    "bash",
    "cat",
    "chmod",
    "comm",
    "cut",
    "diff",
    "dirname",
    "env",
    "grep",
    "gzip",
    "ls",
    "mkdir",
    "mktemp",
    "base64",
    "readlink",
    "sync",
    "head",
    "timeout",
    "mv",
    "rm",
    "rmdir",
    "sed",
    "seq",
    "sort",
    "tail",
    "tar",
    "tee",
    "tr",
    "cp",
    "install",
    "sha256sum",
    "touch",
    "wc",
];
/// What belongs to the machine.
const ROOTS: &[&str] = &["/etc/", "/var/", "/proc/"];

pub struct Machine(tempfile::TempDir);

impl Machine {
    /// Programs that do nothing but say yes, for what the tests do not ask about.
    pub fn new() -> Self {
        let machine = Self(tempfile::tempdir().unwrap());
        for tool in TOOLS {
            let place = ["/usr/bin", "/bin"].map(|folder| Path::new(folder).join(tool)).into_iter().find(|place| place.exists());
            std::fs::create_dir_all(machine.path("/bin")).unwrap();
            symlink(place.unwrap(), machine.path("/bin").join(tool)).unwrap();
        }
        machine.write("/proc/self/mountinfo", "1 1 8:1 / / rw - ext4 /dev/sda1 rw\n");
        machine.program("ip", "echo '2: eth0 inet'");
        for name in ["systemctl", "sleep", "chown", "ss"] {
            machine.program(name, "exit 0");
        }
        machine.program("pgrep", "exit 1");
        machine.write("/etc/hosts", "127.0.0.1 localhost\n");
        machine
    }

    pub fn path(&self, path: &str) -> PathBuf {
        self.0.path().join(path.trim_start_matches('/'))
    }

    pub fn program(&self, name: &str, script: &str) {
        let path = self.path("/bin").join(name);
        // Writing to a link would change the real program.
        if path.is_symlink() {
            std::fs::remove_file(&path).unwrap();
        }
        std::fs::write(&path, format!("#!/bin/bash\nroot='{}'\n{script}\n", self.0.path().display())).unwrap();
        std::fs::set_permissions(path, std::fs::Permissions::from_mode(0o755)).unwrap();
    }

    pub fn write(&self, path: &str, text: &str) {
        std::fs::create_dir_all(self.path(path).parent().unwrap()).unwrap();
        std::fs::write(self.path(path), text).unwrap();
    }

    pub fn has(&self, path: &str) -> bool {
        self.path(path).exists()
    }

    #[track_caller]
    pub fn read(&self, path: &str) -> String {
        std::fs::read_to_string(self.path(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
    }

    /// Makes a file an hour older.
    pub fn age(&self, path: &str) {
        let file = std::fs::File::options().write(true).open(self.path(path)).unwrap();
        file.set_modified(file.metadata().unwrap().modified().unwrap() - std::time::Duration::from_secs(3600)).unwrap();
    }

    /// Runs commands as the machine's own.
    pub fn run(&self, shell: &str) -> Output {
        let own = self.0.path().display();
        // The programs of this machine, such as iptables, stay out of reach.
        let shell = shell.replace(":/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin", "");
        let shell = ROOTS.iter().fold(shell, |text, root| text.replace(root, &format!("{own}{root}")));
        // The library archives absolute paths, which are below the root already. Inline shell archives relative ones.
        let shell = if shell.contains("strict_mode") { shell } else { shell.replace("tar -C / ", &format!("tar -C {own} ")) };
        self.run_as_it_is(&shell.replace("cd / ", &format!("cd {own} ")))
    }

    /// The same for commands whose paths are text, and not of this machine, but where they begin with `$ROOT`.
    pub fn run_as_it_is(&self, shell: &str) -> Output {
        let mut command = Command::new("/bin/bash");
        command
            .arg("-c")
            .arg(shell)
            .env_clear()
            .env("PATH", self.path("/bin"))
            .env("HOME", self.path("/root"))
            .env("TMPDIR", self.0.path());
        command.env("ROOT", self.0.path()).current_dir(self.0.path()).confined_output()
    }

    /// The same, where nothing may fail.
    #[track_caller]
    pub fn done(&self, shell: &str) -> String {
        let output = self.run(shell);
        assert!(output.status.success(), "{}\n{shell}", String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }
}
