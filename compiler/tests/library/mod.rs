//! The bash library in `templates/lib`: its source, its functions with the real programs, and the ways in which a plan calls them.
//!
//! `bash` is the one in `PATH`, so that the same tests can run under bash 4.2 (docs/development/testing.md).

mod adaptation;
mod balancer_servers;
mod calling;
mod etcd;
mod files;
mod images;
mod keepalived_edited;
mod linking;
mod local_copy;
mod local_volumes;
mod messages;
mod recovery;
mod safety;
mod source;

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use replank::format::PlanDocument;

use crate::house::root;
use crate::run::site::{Ran, ended};

/// A directory in which scripts run with the whole library, and with an `ssh` that stays on this machine.
pub struct Shell {
    directory: tempfile::TempDir,
    settings: String,
}

impl Shell {
    /// The machines `a`, `b` and `c` have loopback addresses.
    pub fn new(settings: &str) -> Self {
        let machines = "declare -A PLAN_MACHINES=([a]='127.0.0.1 root@a 22' [b]='127.0.0.2 root@b 22' [c]='127.0.0.3 root@c 22')";
        let own = "holds_address() { true; }\nbackup_directory() { echo \"$HOME/backups\"; }";
        let settings = format!("{machines}\n{own}\nPLAN_MIGRATION=test PLAN_STEP=phase/step THIS_HOST=a\n{settings}");
        let shell = Self { directory: tempfile::tempdir().unwrap(), settings };
        shell.program("ssh", "echo \"${*:1:$#-1}\" >> ssh.log\nexec bash -c \"${!#}\"");
        shell
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    pub fn program(&self, name: &str, script: &str) {
        fs::create_dir_all(self.path("bin")).unwrap();
        fs::write(self.path("bin").join(name), format!("#!/usr/bin/env bash\n{script}\n")).unwrap();
        fs::set_permissions(self.path("bin").join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// bash without the library.
    pub fn bash(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new("bash");
        let path = format!("{}:{}", self.path("bin").display(), std::env::var("PATH").unwrap());
        command.args(arguments).current_dir(self.path("")).env("HOME", self.path("")).env("PATH", path).env_remove("REPLANK_RECORD");
        // Tests do not take the lock in /run.
        command.env("REPLANK_ATTEMPT", "read-only");
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    /// Runs the script in strict mode, with the arguments as `"$@"`.
    pub fn run_with(&self, script: &str, arguments: &[&str]) -> Ran {
        let load = "for file in \"$0\"/*.sh; do case $file in */load.sh | */step.sh) ;; *) source \"$file\" ;; esac; done";
        let (text, library) = (format!("{load}\n{}\nstrict_mode\n{script}", self.settings), root().join("templates/lib"));
        ended(self.bash(&["-c", &text]).arg(library).args(arguments).spawn().unwrap())
    }

    pub fn run(&self, script: &str) -> Ran {
        self.run_with(script, &[])
    }
}

/// The directory and the document of the plan of every example.
fn example_plans() -> Vec<(PathBuf, PlanDocument)> {
    crate::examples::names().map(|name| (crate::examples::plan(name).to_owned(), crate::examples::document(name))).collect()
}

/// The calls with fewer arguments than the comment of their function requires.
pub fn short_calls(plan: &PlanDocument) -> Vec<String> {
    let calls = plan.steps.iter().flat_map(|step| step.commands()).filter_map(|command| command.call.as_ref());
    let short = calls.filter_map(|call| {
        let comment = replank::render::library::functions()[call[0].as_str()].documentation;
        let signature = comment.lines().find(|line| line.starts_with(&format!("# {}", call[0])))?.split(": ").next()?;
        let required = signature.split(' ').skip(2).take_while(|word| !word.starts_with('[')).count();
        (call.len() <= required).then(|| format!("{signature} with {} arguments", call.len() - 1))
    });
    short.collect()
}

#[test]
fn every_call_of_the_examples_has_the_arguments_of_its_function() {
    let mut plans: Vec<PlanDocument> = example_plans().into_iter().map(|(_, plan)| plan).collect();
    assert_eq!(plans.iter().flat_map(short_calls).collect::<Vec<_>>(), [""; 0]);
    plans[0].steps[0].run[0].call = Some(vec!["node_drain".to_owned()]);
    assert_eq!(short_calls(&plans[0]), ["# node_drain NAME [SECONDS] with 0 arguments"]);
}
