//! The old control plane stops and comes back: the commands are run on a machine that is a folder, with a systemd that is a few files.

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::PathBuf;
use std::process::{Command, Output};

use super::example;
use crate::confined::Confined;

const STEP: &str = "52-hand-over-control-plane/master-new";
const KEPT: &str = "var/backups/replank/relocate-master/52-hand-over-control-plane.master-new";
const UNITS: [&str; 5] = ["kube-controller", "kube-scheduler", "kube-proxy", "flanneld", "kube-apiserver"];

/// `@` is the folder. What is active and enabled are files of these names.
const SYSTEMCTL: &str = r#"#!/bin/bash
for unit; do :; done
file=$(ls @/{etc,lib,run}/systemd/system/"$unit.service" 2>/dev/null)
case $1 in
  cat) [ -n "$file" ] ;;
  show) echo "FragmentPath=$file" ;;
  is-active) [ -e "@/active/$unit" ] || exit 3 ;;
  is-enabled) if [ -e "@/enabled/$unit" ]; then echo enabled; else echo static; exit 1; fi ;;
  stop) rm -f "@/active/$unit"; echo "$unit" >> @/order ;;
  start) touch "@/active/$unit"; echo "$unit" >> @/order ;;
  enable) touch "@/enabled/$unit" ;;
  disable) rm -f "@/enabled/$unit" "@"/etc/systemd/system/*.requires/"$unit.service" ;;
esac
"#;

struct Master(tempfile::TempDir);

impl Master {
    /// Its units run; of these flannel is enabled.
    fn new() -> Self {
        let master = Self(tempfile::tempdir().unwrap());
        let root = master.root();
        for (name, text) in
            [("systemctl", SYSTEMCTL), ("ip", "#!/bin/sh\necho here\n"), ("ss", "#!/bin/sh\n"), ("curl", "#!/bin/sh\nprintf ok\n")]
        {
            let path = master.write(&format!("bin/{name}"), &text.replace('@', &root));
            fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
        }
        for unit in UNITS {
            master.write(&format!("lib/systemd/system/{unit}.service"), "[Service]\n");
            master.write(&format!("active/{unit}"), "");
        }
        master.write("enabled/flanneld", "");
        master
    }

    fn root(&self) -> String {
        self.0.path().display().to_string()
    }

    fn write(&self, path: &str, text: &str) -> PathBuf {
        let path = self.0.path().join(path);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(&path, text).unwrap();
        path
    }

    fn has(&self, path: &str) -> bool {
        self.0.path().join(path).exists()
    }

    /// The units that have their file, and those that run.
    fn units(&self) -> [Vec<&'static str>; 2] {
        let with = |path: &dyn Fn(&str) -> String| UNITS.into_iter().filter(|unit| self.has(&path(unit))).collect();
        [with(&|unit| format!("lib/systemd/system/{unit}.service")), with(&|unit| format!("active/{unit}"))]
    }

    #[track_caller]
    fn run(&self, step: &str, part: &str, function: &str) -> Output {
        let root = self.root();
        let shell = example()
            .script(step, part, "master-old", function)
            .replace("/var/backups/", &format!("{root}/var/backups/"))
            .replace("/etc | /usr/local/lib | /usr/lib | /lib)", &format!("{root}/etc | {root}/lib)"))
            .replace("{/etc,/run,/usr/local/lib,/usr/lib,/lib}", &format!("{root}/{{etc,lib}}"));
        let path = format!("{root}/bin:{}", std::env::var("PATH").unwrap());
        Command::new("bash").arg("-c").arg(shell).env("PATH", path).confined_output()
    }

    #[track_caller]
    fn does(&self, part: &str, function: &str) -> String {
        let output = self.run(STEP, part, function);
        assert!(output.status.success(), "{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        String::from_utf8(output.stdout).unwrap()
    }
}

#[test]
fn units_that_nobody_else_needs_go_to_the_copies_of_this_run_and_come_back_from_there() {
    let master = Master::new();
    master.does("run", "binaries_retire");
    assert_eq!(master.units(), [Vec::<&str>::new(), Vec::new()]);
    assert!(master.has(&format!("{KEPT}.flanneld.service")) && !master.has("enabled/flanneld"));
    // As after an interruption.
    master.does("run", "binaries_retire");
    master.does("rollback", "binaries_reinstate");
    assert_eq!(master.units(), [UNITS.to_vec(), UNITS.to_vec()]);
    let order = fs::read_to_string(master.0.path().join("order")).unwrap();
    let starts = ["kube-apiserver", "kube-proxy", "flanneld", "kube-controller", "kube-scheduler"];
    assert_eq!(order.lines().collect::<Vec<_>>(), [UNITS, starts].concat(), "the API server stops last, and starts first");
    assert!(master.has("enabled/flanneld") && !master.has("enabled/kube-proxy"));
    assert!(!master.has(&format!("{KEPT}.flanneld.service")), "a second hand-over keeps what it finds then");
}

/// Without flannel's unit docker does not start at the next boot, by its own words or by a link.
#[test]
fn flannel_stays_where_docker_requires_it() {
    for is_linked in [false, true] {
        let master = Master::new();
        let requires = if is_linked { "" } else { "Requires=network.target flanneld.service\n" };
        master.write("lib/systemd/system/docker.service", &format!("[Unit]\n{requires}[Service]\n"));
        master.write("active/docker", "");
        if is_linked {
            fs::create_dir_all(master.0.path().join("etc/systemd/system/docker.service.requires")).unwrap();
            symlink(
                master.0.path().join("lib/systemd/system/flanneld.service"),
                master.0.path().join("etc/systemd/system/docker.service.requires/flanneld.service"),
            )
            .unwrap();
        }
        let said = master.does("run", "binaries_retire");
        assert!(said.contains("flanneld keeps running: it is required by docker\n"), "{said}");
        assert_eq!(master.units(), [["flanneld"], ["flanneld"]].map(Vec::from));
        assert!(master.has("enabled/flanneld"));
    }
}

/// Two that write at once undo each other's work: the API server cannot stay, and so the plan does not begin.
#[test]
fn an_api_server_that_another_service_requires_stops_the_plan_in_its_first_phase() {
    let master = Master::new();
    master.write("lib/systemd/system/console.service", "[Unit]\nBindsTo=kube-apiserver.service\n[Service]\n");
    let asked = || master.run("10-prepare/master-new", "preconditions", "units_assert_not_required");
    assert!(asked().status.success(), "it does not run, and starts at no boot: {:?}", asked());
    master.write("active/console", "");
    let said = String::from_utf8(asked().stderr).unwrap();
    assert!(!asked().status.success() && said.contains("requires kube-apiserver, found console;"), "{said}");
}

/// Otherwise half of the control plane would stop, and the rest could not.
#[test]
fn a_unit_that_cannot_be_moved_is_refused_before_anything_stops() {
    for unit in UNITS {
        let master = Master::new();
        fs::remove_file(master.0.path().join(format!("lib/systemd/system/{unit}.service"))).unwrap();
        master.write(&format!("run/systemd/system/{unit}.service"), "[Service]\n");
        let errors = String::from_utf8(master.run(STEP, "run", "binaries_retire").stderr).unwrap();
        assert!(errors.contains(&format!("expected the file of {unit} in")) && !master.has("order"), "{errors}");
    }
}

/// `is-active` of this systemd prints no state.
#[test]
fn no_response_is_no_proof_that_a_unit_is_stopped() {
    let output = Master::new().run("90-clean-up/master-old", "preconditions", "units_assert_stopped");
    assert!(!output.status.success() && String::from_utf8_lossy(&output.stderr).contains("found no response from systemd"), "{output:?}");
}

#[test]
fn the_clean_up_deletes_the_files_that_the_hand_over_has_moved() {
    let master = Master::new();
    let kept = || UNITS.map(|unit| master.has(&format!("{KEPT}.{unit}.service")));
    master.does("run", "binaries_retire");
    assert_eq!(kept(), [true; 5]);
    assert!(master.run("90-clean-up/master-old", "run", "units_delete_retired").status.success());
    assert_eq!(kept(), [false; 5]);
}
