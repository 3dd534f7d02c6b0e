//! A workstation in a temporary directory: a plan, its inventory, a checkout, and an `ansible-playbook` that is a script of the test.

use std::fs;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::PathBuf;
use std::process::Command;

use replank::format::PlanDocument;
use replank::write::{Force, replace};

pub struct Site {
    home: tempfile::TempDir,
    pub plan: PlanDocument,
}

impl Site {
    pub fn new(spec: &str, inventory: &[u8]) -> Self {
        let compiled = super::compiled(spec, inventory);
        let site = Self { home: tempfile::tempdir().unwrap(), plan: compiled.tree.document().unwrap() };
        replace(&site.path("plan"), &compiled.tree, Force::No).unwrap();
        fs::write(site.path("hosts"), inventory).unwrap();
        site.write("kubespray/cluster.yml", "");
        site.write("kubespray/ansible.cfg", "");
        site.write("kubespray/galaxy.yml", "name: kubespray\nversion: 2.31.0\n");
        site.program("ansible-playbook", "true");
        site
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.home.path().join(name)
    }

    pub fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.path(name).parent().unwrap()).unwrap();
        fs::write(self.path(name), text).unwrap();
    }

    pub fn read(&self, name: &str) -> String {
        String::from_utf8_lossy(&fs::read(self.path(name)).unwrap_or_default()).into_owned()
    }

    /// A program of the virtual environment. bash is started on it: a file that another thread's child has open for writing cannot be executed.
    pub fn program(&self, name: &str, script: &str) {
        let path = self.path(&format!("venv/bin/{name}"));
        self.write(&format!("venv/{name}.sh"), script);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        let wrapper = r#"printf '#!/bin/sh\nexec bash "%s" "$@"\n' "$1" > "$2""#;
        assert!(
            Command::new("sh")
                .args(["-c", wrapper, "sh"])
                .arg(self.path(&format!("venv/{name}.sh")))
                .arg(&path)
                .status()
                .unwrap()
                .success()
        );
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }

    /// Makes the inventory a symbolic link to this file.
    pub fn link_inventory(&self, name: &str) {
        self.write(name, "");
        fs::rename(self.path("hosts"), self.path(name)).unwrap();
        symlink(self.path(name), self.path("hosts")).unwrap();
    }

    /// The command that runs the script which plan.json has for a function of a step.
    pub fn command(&self, step: &str, function: &str) -> Command {
        let step = self.plan.steps.iter().find(|one| one.id == step).unwrap_or_else(|| panic!("no step {step}"));
        let mut commands = step.preconditions.iter().chain(&step.run).chain(&step.verify).chain(&step.rollback);
        let found =
            commands.find(|command| crate::calls::is_call_of(command, function)).unwrap_or_else(|| panic!("{}: no {function}", step.id));
        let mut command = Command::new("bash");
        command.args(["-c", &found.shell]).current_dir(self.path("plan")).env_clear();
        command.env("HOME", self.home.path()).env("PATH", std::env::var_os("PATH").unwrap());
        command
    }

    /// Standard output, or both outputs of a failure.
    pub fn call(&self, step: &str, function: &str) -> Result<String, String> {
        let output = self.command(step, function).output().unwrap();
        let [out, error] = [output.stdout, output.stderr].map(|bytes| String::from_utf8_lossy(&bytes).into_owned());
        if output.status.success() { Ok(out) } else { Err(out + &error) }
    }

    pub fn steps_that_edit(&self) -> Vec<String> {
        let edits = |step: &&replank::format::StepDocument| {
            step.run.iter().any(|command| crate::calls::is_call_of(command, "kubespray_apply_inventory"))
        };
        self.plan.steps.iter().filter(edits).map(|step| step.id.clone()).collect()
    }

    /// Makes all edits of the plan, and returns the file.
    pub fn edited(&self) -> Vec<u8> {
        for step in self.steps_that_edit() {
            self.call(&step, "kubespray_apply_inventory").unwrap_or_else(|error| panic!("{step}: {error}"));
        }
        fs::read(self.path("hosts")).unwrap()
    }
}
