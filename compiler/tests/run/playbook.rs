//! The playbook does what `run.sh` does, with the same record. Every machine is this one.

use std::fs;

use super::site::{FIRST, LAST, Ran, SECOND, Site, ended, told};

/// Another release of ansible-core can be named.
fn program() -> String {
    std::env::var("REPLANK_ANSIBLE_PLAYBOOK").unwrap_or_else(|_| "ansible-playbook".into())
}

impl Site {
    pub fn playbook(&self, words: &[&str]) -> Ran {
        let plan = self.path("plan");
        let [inventory, playbook] = ["ansible/inventory.yml", "ansible/plan.yml"].map(|file| plan.join(file).display().to_string());
        let known = ["-i", &inventory, &playbook, "-e", "ansible_connection=local"];
        let words: Vec<&str> = known.into_iter().chain(words.iter().copied()).collect();
        ended(self.command(&program(), &words).env("ANSIBLE_NOCOLOR", "1").spawn().unwrap())
    }
}

#[test]
fn a_playbook_and_run_sh_share_one_record() {
    let site = Site::new("playbook", |steps| {
        steps[1].run.push(told("node-4", "echo {{ x }} '{% y %}'; test -e \"$SITE/mended\""));
    });
    site.playbook(&["--check"]).says(0, &[&format!("{FIRST} preconditions.1 on workstation: It's `echo ready`")]);
    assert!(!site.path("home/replank-backups/playbook/run").exists(), "a check begins nothing");
    site.run(&["next"]).says(0, &[]);
    site.playbook(&[]).says(2, &["{{ x }} {% y %}", "expected exit status 0, found 1"]);
    site.run(&[]).says(0, &[&format!("{SECOND} was begun and is not done")]);
    fs::write(site.path("mended"), "").unwrap();
    site.playbook(&[]).says(2, &[&format!("Approve it with -e approve={LAST}")]);
    site.run(&[]).says(0, &["2 of 3 steps are done"]);
    site.playbook(&["-e", &format!("approve={LAST}")]).says(0, &[]);
    site.run(&["log"]).says(0, &[&format!("{FIRST} preconditions.1 on workstation"), &format!("{LAST} run.1 on node-4")]);
    site.playbook(&[]).says(0, &["ok="]);
}

#[test]
fn a_playbook_that_meets_somebody_at_work_leaves_their_lock() {
    let site = Site::new("locked", |_| {});
    let lock = site.path("home/replank-backups/locked.lock");
    fs::create_dir_all(lock.parent().unwrap()).unwrap();
    fs::write(&lock, "elsewhere 1 99999999999 10-prepare/workstation by a colleague\n").unwrap();
    site.playbook(&["-e", &format!("last={FIRST}")]).says(2, &["the plan is locked: 10-prepare/workstation by a colleague"]);
    assert!(lock.exists());
}

#[test]
fn a_playbook_ends_where_it_is_told_to() {
    let site = Site::new("until", |_| {});
    site.playbook(&["-e", &format!("last={SECOND}")]).says(0, &[]);
    site.run(&[]).says(0, &["2 of 3 steps are done"]);
}

#[test]
#[ignore = "half a minute: ./test release"]
fn the_playbooks_of_the_examples_are_sound() {
    let site = Site::new("sound", |_| {});
    for example in crate::examples::names().map(crate::examples::plan) {
        let [inventory, playbook] = ["ansible/inventory.yml", "ansible/plan.yml"].map(|file| example.join(file).display().to_string());
        let words = ["-i", &inventory, "--syntax-check", &playbook];
        ended(site.command(&program(), &words).spawn().unwrap()).says(0, &["playbook: "]);
    }
}
