//! From which place `run.sh recover` takes the data.

use std::fs;

use super::Shell;

/// `registered` is what etcd reports for a lost member.
fn choose(survey: &str, registered: &str) -> (i32, String) {
    let shell = Shell::new(&format!("on_machine() {{ {registered}; }}"));
    fs::write(shell.path("machines"), "").unwrap();
    fs::write(shell.path("survey"), survey.replace(", ", "\n") + "\n").unwrap();
    let ran = shell.run("recovery_choose machines survey");
    (ran.status, format!("{}{}", ran.out, ran.err).trim().to_owned())
}

#[test]
fn the_newest_member_comes_before_every_snapshot() {
    let snapshots = "lost a, member b, member c, snapshot b 999 /old, snapshot workstation 1000 /new";
    assert_eq!(choose(&format!("{snapshots}, data b 99, data c 100"), ":"), (0, "data c 100".to_owned()));
    assert_eq!(choose(snapshots, ":"), (0, "snapshot workstation 1000 /new".to_owned()));
    assert!(choose("lost a, member b", ":").1.contains("found neither"));
    assert!(choose("lost a, snapshot workstation 1000 /new", ":").1.contains("expected an etcd member that responds"));
}

#[test]
fn an_etcd_with_quorum_keeps_its_data() {
    let survey = "lost a, member b, quorum b, member c, data c 100";
    assert_eq!(choose(survey, "echo 1f started false").1, "intact");
    assert_eq!(choose(survey, ":").1, "restored");
    assert_eq!(choose("member b, quorum b", ":").1, "intact");
    assert_ne!(choose(survey, "exit 97").0, 0);
}
