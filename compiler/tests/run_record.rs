//! What a run of a plan keeps for its rollbacks counts for that run alone: the first step's own commands, on a workstation and a machine that are
//! two folders.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use replank::pipeline::compile;
use replank::render::Language;
use replank::source::SourceFile;

use crate::compiled::document;
use crate::confined::Confined;

const SPEC: &str = include_str!("../../examples/k3s-replace-one/migration.yaml");
const STEP: &str = "10-prepare/workstation";

struct Site(tempfile::TempDir);

impl Site {
    fn new() -> Self {
        let site = Self(tempfile::tempdir().unwrap());
        fs::create_dir_all(site.path("bin")).unwrap();
        // The machine runs what it is told, without asking who tells it.
        for (name, text) in
            [("bin/ssh", "for last; do :; done\nexec bash -c \"$last\""), ("bin/ip", "echo '2: eth0 inet'"), ("bin/kubectl", "printf uid")]
        {
            fs::write(site.path(name), format!("#!/bin/sh\n{text}\n")).unwrap();
            fs::set_permissions(site.path(name), fs::Permissions::from_mode(0o755)).unwrap();
        }
        site
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// The first step of a migration called `name`, from the workstation `home`; `plan` tells two plans of one name apart.
    fn begin(&self, name: &str, plan: &str, home: &str) -> Output {
        let spec = SPEC.replacen("name: replace-node-3", &format!("name: {name}"), 1);
        let compiled = compile(&SourceFile::new("migration.yaml", &spec), &[Language::English]).unwrap();
        let step = document(&compiled).steps.iter().find(|step| step.id == STEP).unwrap();
        let folder = self.path("plan");
        fs::create_dir_all(folder.join("steps").join(STEP)).unwrap();
        fs::create_dir_all(self.path(home)).unwrap();
        fs::write(folder.join("steps").join(STEP).join("machines"), "# who\nnode-1 192.0.2.1 root@192.0.2.1 22\n").unwrap();
        fs::write(folder.join("SHA256SUMS"), plan).unwrap();
        let of_the_record = step.run.iter().filter(|command| !crate::calls::is_call_of(command, "services_record"));
        let commands: Vec<String> = of_the_record.map(|command| format!("(\n{}\n)\n[ $? = 0 ] || exit 1", command.shell)).collect();
        let machine = self.path("machine");
        fs::write(self.path("install-k3s.sh"), "exit 0\n").unwrap();
        let commands = commands.join("\n").replace("/var/backups/replank", machine.to_str().unwrap());
        let commands = commands.replace("/opt/k3s/vendor", self.0.path().to_str().unwrap());
        let path = format!("{}:{}", self.path("bin").display(), std::env::var("PATH").unwrap());
        Command::new("bash").arg("-c").arg(commands).current_dir(folder).env("HOME", self.path(home)).env("PATH", path).confined_output()
    }

    /// A copy for a rollback, at both places.
    fn keep(&self, name: &str, home: &str) {
        fs::write(self.path(home).join("replank-backups").join(name).join("copy"), "").unwrap();
        fs::write(self.path("machine").join(name).join("copy"), "").unwrap();
    }

    fn kept(&self, name: &str, home: &str) -> [bool; 2] {
        let has = |folder: &Path| folder.join(name).join("copy").exists();
        [has(&self.path(home).join("replank-backups")), has(&self.path("machine"))]
    }
}

#[track_caller]
fn done(output: &Output) {
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[track_caller]
fn refused(output: &Output, because: &str) {
    let said = String::from_utf8_lossy(&output.stderr);
    assert!(!output.status.success() && said.contains(because), "{said}");
}

#[test]
fn a_first_step_that_is_repeated_keeps_what_its_run_has_kept() {
    let site = Site::new();
    done(&site.begin("swap", "plan", "home"));
    site.keep("swap", "home");
    done(&site.begin("swap", "plan", "home"));
    assert_eq!(site.kept("swap", "home"), [true, true]);
}

#[test]
fn copies_of_another_plan_of_the_same_name_are_put_aside() {
    let site = Site::new();
    done(&site.begin("swap", "plan", "home"));
    site.keep("swap", "home");
    done(&site.begin("swap", "corrected", "home"));
    assert_eq!(site.kept("swap", "home"), [false, false]);
    let aside = fs::read_dir(site.path("machine")).unwrap().map(|entry| entry.unwrap().path()).find(|path| path.join("copy").exists());
    assert!(aside.unwrap().display().to_string().contains("swap.before-"));
}

#[test]
fn the_same_plan_begins_anew_after_the_cluster_was_migrated_back() {
    let site = Site::new();
    done(&site.begin("there", "there", "home"));
    site.keep("there", "home");
    done(&site.begin("back", "back", "home"));
    assert_eq!(site.kept("there", "home"), [true, true], "another migration touches no copy");
    done(&site.begin("there", "there", "home"));
    assert_eq!(site.kept("there", "home"), [false, false]);
}

#[test]
fn whoever_lacks_the_record_of_a_run_does_not_go_on_with_it() {
    let site = Site::new();
    done(&site.begin("swap", "plan", "home"));
    site.keep("swap", "home");
    refused(&site.begin("swap", "plan", "colleague"), "expected no other run of this plan, found one begun by ");
    assert_eq!(site.kept("swap", "home"), [true, true]);
}

#[test]
fn a_run_ends_where_somebody_else_has_migrated_the_machine_since() {
    let site = Site::new();
    done(&site.begin("there", "there", "home"));
    site.keep("there", "home");
    refused(&site.begin("back", "back", "colleague"), "expected no other unfinished migration of this cluster");
    fs::write(site.path("machine/there/shared/finished"), "").unwrap();
    done(&site.begin("back", "back", "colleague"));
    fs::write(site.path("machine/back/shared/finished"), "").unwrap();
    refused(&site.begin("there", "there", "home"), "expected no other migration on node-1 since this run began");
    let record = site.path("home/replank-backups/there");
    fs::rename(&record, record.with_extension("old")).unwrap();
    done(&site.begin("there", "there", "home"));
    assert_eq!(site.kept("there", "home"), [false, false]);
}
