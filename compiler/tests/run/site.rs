//! A plan of a few harmless steps in a folder, a workstation with a home of its own, and an `ssh` that stays on this machine.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use replank::format::{Command as Told, PlanDocument, StepDocument, Text, Words};
use replank::pipeline::compile;
use replank::render::{Language, digest};
use replank::source::SourceFile;

use crate::compiled::document;

const SPEC: &str = include_str!("../../../examples/k3s-replace-one/migration.yaml");

pub const FIRST: &str = "10-prepare/workstation";
pub const SECOND: &str = "30-grow-etcd/node-4";
pub const LAST: &str = "70-remove-nodes/node-3";

pub struct Site(tempfile::TempDir);

/// What a run came to.
#[derive(Debug)]
pub struct Ran {
    pub status: i32,
    pub out: String,
    pub err: String,
}

impl Ran {
    #[track_caller]
    pub fn says(&self, status: i32, texts: &[&str]) -> &Self {
        assert_eq!(self.status, status, "{}{}", self.out, self.err);
        for text in texts {
            assert!(self.out.contains(text) || self.err.contains(text), "nothing says {text:?}:\n{}{}", self.out, self.err);
        }
        self
    }
}

pub fn told(on: &str, shell: &str) -> Told {
    let note = Text { en: format!("It's `{shell}`"), zh: String::new() };
    Told {
        on: on.into(),
        note: Some(note),
        call: None,
        shell: shell.into(),
        expect: None,
        timeout_seconds: 300,
        retry_every_seconds: None,
        in_advance: false,
    }
}

impl Site {
    /// Three steps of a plan: the first begins the record as every plan does, the second adds, the last takes away.
    pub fn new(name: &str, change: impl FnOnce(&mut [StepDocument])) -> Self {
        Self::of_plan(name, |plan| change(&mut plan.steps))
    }

    /// The same, with a change of the whole plan.
    pub fn of_plan(name: &str, change: impl FnOnce(&mut PlanDocument)) -> Self {
        let site = Self(tempfile::tempdir().unwrap());
        let spec = SPEC.replacen("name: replace-node-3", &format!("name: {name}"), 1);
        let compiled = compile(&SourceFile::new("migration.yaml", &spec), &[Language::English]).unwrap();
        let plan = document(&compiled);
        let mut steps: Vec<StepDocument> = [FIRST, SECOND, LAST]
            .iter()
            .map(|id| {
                let step = plan.steps.iter().find(|step| step.id == *id).unwrap_or_else(|| panic!("{id}")).clone();
                StepDocument {
                    checks: Vec::new(),
                    preconditions: vec![told("workstation", "echo ready")],
                    run: vec![told("node-4", "echo done >> \"$SITE/work\"")],
                    verify: vec![Told {
                        expect: Some("^[0-9]+ lines?$".into()),
                        ..told("workstation", "echo \"$(wc -l < \"$SITE/work\") lines\"")
                    }],
                    rollback: vec![told("node-4", "sed -i '$d' \"$SITE/work\"")],
                    words: Words { trouble: Vec::new(), ..step.words.clone() },
                    artifacts: Vec::new(),
                    ..step
                }
            })
            .collect();
        steps[0].run = vec![plan.steps[0].run[0].clone()];
        steps[0].verify = Vec::new();
        let mut plan = PlanDocument { steps, ..plan.clone() };
        change(&mut plan);
        site.write(&plan);
        fs::create_dir_all(site.path("bin")).unwrap();
        fs::write(site.path("bin/ssh"), "#!/bin/bash\necho \"$*\" >> \"$SITE/ssh\"\nexec bash -c \"${!#}\"\n").unwrap();
        fs::set_permissions(site.path("bin/ssh"), fs::Permissions::from_mode(0o755)).unwrap();
        fs::write(site.path("bin/kubectl"), "#!/bin/sh\nprintf uid-of-the-cluster\n").unwrap();
        fs::set_permissions(site.path("bin/kubectl"), fs::Permissions::from_mode(0o755)).unwrap();
        site
    }

    /// Writes what carries the plan out, as a compiled plan has it.
    pub fn write(&self, plan: &PlanDocument) {
        let files = replank::render::run_files(plan).unwrap();
        for (path, text) in &files {
            let path = self.path("plan").join(path);
            fs::create_dir_all(path.parent().unwrap()).unwrap();
            fs::write(path, text).unwrap();
        }
        fs::write(self.path("plan/SHA256SUMS"), digest::sums(&files)).unwrap();
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).unwrap_or_default()
    }

    pub fn command(&self, program: &str, words: &[&str]) -> Command {
        self.command_of("home", program, words)
    }

    /// The same from the home of another person.
    pub fn command_of(&self, home: &str, program: &str, words: &[&str]) -> Command {
        fs::create_dir_all(self.path(home)).unwrap();
        let path = format!("{}:{}", self.path("bin").display(), std::env::var("PATH").unwrap());
        // A shell starts `./test &` with SIGINT ignored, and bash cannot trap a signal that was ignored when it started.
        let mut command = Command::new("env");
        command
            .args(["--default-signal=INT", program])
            .args(words)
            .current_dir("/")
            .env("HOME", self.path(home))
            .env("PATH", path)
            .env("SITE", self.0.path());
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    pub fn run(&self, words: &[&str]) -> Ran {
        ended(self.begin(words))
    }

    pub fn begin(&self, words: &[&str]) -> Child {
        let script = self.path("plan/run.sh").display().to_string();
        let words: Vec<&str> = [script.as_str()].into_iter().chain(words.iter().copied()).collect();
        self.command("bash", &words).spawn().unwrap()
    }
}

pub fn ended(child: Child) -> Ran {
    let output = child.wait_with_output().unwrap();
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    Ran { status: output.status.code().unwrap_or(-1), out: text(&output.stdout), err: text(&output.stderr) }
}
