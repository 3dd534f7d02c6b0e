//! A machine that is a folder: a plan's commands run there as they are, but for the paths and addresses that would be the host's own.

use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Child, Command, Output, Stdio};
use std::time::{Duration, Instant};

use crate::confined::Confined;
use crate::kubeadm::compiled::{Compiled, changed, of};

/// One of three members is replaced: `a` and `b` stay, `c` leaves, `d` joins.
const SPEC: &str = "apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: swap, title: Replace c by d}
spec:
  cluster:
    name: edge
    distribution: {k3s: {version: v1.30.6+k3s1, datastore: external, token: {file: /etc/rancher/k3s/join-token}}}
    etcd: {tls: none, binaryDirectory: /opt/etcd}
  machines:
    a: {address: 192.0.2.11}
    b: {address: 192.0.2.12}
    c: {address: 192.0.2.13}
    d: {address: 192.0.2.14}
  source: {controlPlane: [a, b, c], etcd: [a, b, c]}
  target: {controlPlane: [a, b, c], etcd: [a, b, d]}
";

/// The members of the end, as etcd is told of them.
pub const MEMBERS: &str = "a=http://192.0.2.11:2380,b=http://192.0.2.12:2380,d=http://192.0.2.14:2380";

pub fn plan(edits: &[(&str, &str)]) -> Compiled {
    of(&text(edits))
}

pub fn text(edits: &[(&str, &str)]) -> String {
    changed(SPEC, edits)
}

/// systemd, as far as it is asked: what `show` says lies in `state/`, a line a file, and `etcd.service` runs while `MainPID` is not 0.
const SYSTEMCTL: &str = r#"#!/bin/bash
echo "$*" >> "$ROOT/state/asked"
pid=$(cat "$ROOT/state/MainPID" 2>/dev/null || echo 0)
unit=$ROOT/etc/systemd/system/etcd.service
case $1 in
  show) for word; do
      case $word in
        MainPID) echo "MainPID=$pid" ;;
        FragmentPath) echo "FragmentPath=$unit" ;;
        DropInPaths) echo "DropInPaths=$(ls "$unit.d"/*.conf 2>/dev/null | tr '\n' ' ')" ;;
        EnvironmentFiles) sed -n 's/^EnvironmentFile=-\{0,1\}\(.*\)/EnvironmentFiles=\1 (ignore_errors=no)/p' "$unit" ;;
      esac
    done ;;
  cat) cat "$unit" ;;
  is-active) if [ "$2" = --quiet ]; then exec > /dev/null; fi
    if [ "$pid" = 0 ]; then echo inactive; exit 3; fi; echo active ;;
  disable | stop) if [ "$pid" != 0 ]; then kill "$pid"; echo 0 > "$ROOT/state/MainPID"; fi ;;
esac
"#;

/// Whoever is called by ssh is this machine as well.
const SSH: &str = "#!/bin/bash\nfor last; do :; done\nexec bash -c \"$last\"\n";

pub struct Machine {
    folder: tempfile::TempDir,
    children: Vec<Child>,
}

impl Machine {
    pub fn new() -> Self {
        let machine = Self { folder: tempfile::tempdir().unwrap(), children: Vec::new() };
        for (name, text) in [
            ("systemctl", SYSTEMCTL),
            ("ssh", SSH),
            ("chown", "#!/bin/sh\n"),
            ("ip", "#!/bin/sh\necho here\n"),
            ("ss", "#!/bin/sh\necho State\n"),
        ] {
            let path = machine.write(&format!("bin/{name}"), text);
            fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
        }
        machine.write("state/asked", "");
        machine.write("var/backups/replank/swap/run", "");
        machine
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn write(&self, name: &str, text: &str) -> PathBuf {
        let path = self.path(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        path
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// The same text with the paths of this machine: whatever begins with one of the host's folders, wherever a word begins.
    pub fn placed(&self, text: &str) -> String {
        let folders = ["/etc", "/run", "/var", "/opt", "/usr/local", "/usr/lib", "/lib"];
        let mut placed = String::new();
        for (at, letter) in text.char_indices() {
            let begins = !placed.ends_with(|before: char| before.is_alphanumeric() || "._-/*$])".contains(before));
            let ends = |rest: &str| rest.is_empty() || rest.starts_with(['/', ' ', ',', '}', ';', '\'', '"', '\n']);
            if letter == '/' && begins && folders.iter().any(|folder| text[at..].strip_prefix(folder).is_some_and(ends)) {
                placed.push_str(self.folder.path().to_str().unwrap());
            }
            placed.push(letter);
        }
        placed
    }

    /// Runs commands of a step, one after the other, until one fails.
    pub fn run(&self, commands: &[String]) -> Output {
        let commands: Vec<String> =
            commands.iter().map(|command| format!("(\n{}\n)\n[ $? = 0 ] || exit 1", self.placed(command))).collect();
        let path = format!("{}:{}", self.path("bin").display(), std::env::var("PATH").unwrap());
        Command::new("bash").arg("-c").arg(commands.join("\n")).env("PATH", path).env("ROOT", self.folder.path()).confined_output()
    }

    /// Starts a program that ends with this machine.
    pub fn start(&mut self, command: &mut Command) -> u32 {
        let child = command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null()).confined(Command::spawn);
        self.children.push(child);
        self.children.last().unwrap().id()
    }

    /// Starts a real etcd on loopback, with its data in a folder of the machine, and waits until it has written there.
    pub fn start_etcd(&mut self, program: &str, data: &str, flags: &[&str], variables: &[(&str, &str)]) -> u32 {
        let [client, peer] =
            [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").unwrap()).map(|port| format!("http://{}", port.local_addr().unwrap()));
        let folder = self.path(data);
        self.write("state/client", &client);
        let mut command = Command::new(program);
        command.args(["--data-dir", folder.to_str().unwrap(), "--listen-client-urls", &client, "--advertise-client-urls", &client]);
        command.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer, "--initial-cluster", &format!("a={peer}")]);
        command.args(["--name", "a"]).args(flags).envs(variables.iter().copied());
        let pid = self.start(&mut command);
        let deadline = Instant::now() + Duration::from_secs(30);
        while !folder.join("member/snap/db").exists() {
            assert!(Instant::now() < deadline, "etcd does not start");
            std::thread::sleep(Duration::from_millis(50));
        }
        pid
    }

    /// Lets a process be that of `etcd.service`.
    pub fn is_service(&self, pid: u32) {
        self.write("state/MainPID", &pid.to_string());
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        for child in &mut self.children {
            let _ = child.kill();
            let _ = child.wait();
        }
    }
}

/// The commands of one part of a step whose note holds `note`, as they are.
#[track_caller]
pub fn commands(plan: &Compiled, step: &str, part: &str, note: &str) -> Vec<String> {
    let found: Vec<String> = plan.step(step)[part]
        .as_array()
        .unwrap()
        .iter()
        .filter(|command| command["note"]["en"].as_str().unwrap_or_default().contains(note))
        .map(|command| command["shell"].as_str().unwrap().to_owned())
        .collect();
    assert!(!found.is_empty(), "{step} has no `{note}` under {part}");
    found
}

#[track_caller]
pub fn done(output: &Output) -> String {
    assert!(output.status.success(), "{}\n{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[track_caller]
pub fn refused(output: &Output, because: &str) {
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(
        !output.status.success() && said.contains(because),
        "expected `{because}`:\n{}\n{said}",
        String::from_utf8_lossy(&output.stdout)
    );
}
