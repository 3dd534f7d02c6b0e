//! A machine on which commands of a plan are run: a directory instead of `/`, real keepalived and nginx that only read, and stand-ins for whatever
//! would change something. Does not know what the commands are for.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Output};

use crate::calls::FAST_CLOCK;
use crate::confined::Confined;

/// Paths of a machine that lie below its directory.
const BELOW: &[&str] = &["/etc/", "/var/", "/run/", "/proc/", "/usr/share/nginx/"];

/// Units are files: `units/NAME` has the words of `is-active` and `is-enabled`. What would change one is written down.
const SYSTEMCTL: &str = r#"verb=$1; name=${!#}; file=$STATE/units/$name
case $verb in
  is-active) if grep -qsx active "$file"; then [ "$2" = --quiet ] || echo active; else [ "$2" = --quiet ] || echo inactive; exit 3; fi ;;
  is-enabled) if grep -qsx enabled "$file"; then [ "$2" = --quiet ] || echo enabled; else [ "$2" = --quiet ] || echo disabled; exit 1; fi ;;
  show) echo MainPID=7 ;;
  *) echo "$*" >> "$STATE/asked" ;;
esac"#;

/// nginx opens the ports that it reads of: in a network of its own.
const NGINX: &str = r#"grep -q '^pid ' "$STATE/etc/nginx/nginx.conf" || set -- -g "pid $STATE/run/nginx.pid;" "$@"
exec unshare --net /usr/sbin/nginx -e stderr -p "$STATE" -c "$STATE/etc/nginx/nginx.conf" "$@""#;

pub struct Machine(tempfile::TempDir);

impl Machine {
    /// One whose address is on `eth0`, and where keepalived runs.
    pub fn new() -> Self {
        let machine = Self(tempfile::tempdir().unwrap());
        machine.program("ip", "case $* in *' dev '*) case $* in *' dev eth0 '*) ;; *) exit 0 ;; esac ;; esac; echo '2: eth0 inet'");
        machine.program("systemctl", SYSTEMCTL);
        machine.program("nginx", NGINX);
        // Each reload starts another worker.
        machine.program("pgrep", r#"[ "$1" = -P ] || exec /usr/bin/pgrep "$@"; grep -sc reload "$STATE/asked" || true"#);
        machine.program("ss", "cat \"$STATE/listens\" 2>/dev/null || echo State");
        // Packages know their files by the paths of this machine.
        machine.program("rpm", "exit 1");
        machine.program("dpkg", r#"exec /usr/bin/dpkg -S "${2#"$STATE"}""#);
        machine.write("units/keepalived", "active\nenabled\n");
        machine.write("proc/7/cmdline", "/usr/sbin/keepalived\0--dont-fork\0");
        machine.write("proc/7/comm", "keepalived\n");
        machine.write("etc/nginx/modules-enabled/50-mod-stream.conf", "load_module /usr/lib/nginx/modules/ngx_stream_module.so;\n");
        machine.write("var/backups/replank/swap/run", "plan\n");
        ["logs", "run"].iter().for_each(|folder| fs::create_dir_all(machine.path(folder)).unwrap());
        machine
    }

    pub fn path(&self, path: &str) -> PathBuf {
        self.0.path().join(path)
    }

    /// Paths in `text` are those of the machine.
    pub fn write(&self, path: &str, text: &str) {
        let path = self.path(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, self.moved(text)).unwrap();
    }

    pub fn remove(&self, path: &str) {
        fs::remove_file(self.path(path)).unwrap();
    }

    pub fn read(&self, path: &str) -> String {
        fs::read_to_string(self.path(path)).unwrap().replace(self.0.path().to_str().unwrap(), "")
    }

    pub fn program(&self, name: &str, script: &str) {
        let path = self.path(&format!("bin/{name}"));
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, format!("#!/bin/bash\n{script}\n")).unwrap();
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).unwrap();
    }

    fn moved(&self, text: &str) -> String {
        let root = self.0.path().to_str().unwrap();
        BELOW.iter().fold(text.to_owned(), |text, path| text.replace(path, &format!("{root}{path}")))
    }

    pub fn run(&self, shell: &str) -> Output {
        let search = format!("{}:{}", self.path("bin").display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("bash");
        command
            .arg("-c")
            .arg(format!("{FAST_CLOCK}{}", self.moved(shell)))
            .env("PATH", search)
            .env("STATE", self.0.path())
            .env("HOME", self.path("home"));
        command.current_dir(self.0.path()).confined_output()
    }

    #[track_caller]
    pub fn succeeds(&self, shell: &str) -> String {
        let done = self.run(shell);
        let said = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        assert!(done.status.success(), "{}{}\n{shell}", said(&done.stdout), said(&done.stderr));
        said(&done.stdout)
    }

    /// What it says on its way out.
    #[track_caller]
    pub fn fails(&self, shell: &str) -> String {
        let done = self.run(shell);
        assert!(!done.status.success(), "{}\n{shell}", String::from_utf8_lossy(&done.stdout));
        String::from_utf8_lossy(&done.stderr).replace(self.0.path().to_str().unwrap(), "")
    }
}
