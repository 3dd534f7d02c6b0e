//! `replank import` and `replank init` as commands: files, directories, exit codes.

use std::fs;

use super::FILES;
use crate::cli::{Ran, assert_shown, replank_in};
use crate::house::root;

fn import(words: &[&str]) -> Ran {
    replank_in(&root().join(FILES), &[&["import"], words].concat())
}

#[test]
fn a_draft_overwrites_nothing_without_force() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("migration.yaml");
    let words = ["kubeadm", "--replace", "cp-1=cp-4:10.1.0.14", "-o", file.to_str().unwrap()];
    fs::write(&file, "mine").unwrap();
    assert_eq!((import(&words).exit, fs::read_to_string(&file).unwrap().as_str()), (1, "mine"));
    let forced = import(&[&words[..], &["--force"]].concat());
    assert!(forced.exit == 0 && forced.out.is_empty() && forced.err.contains("next: replank compile"), "{forced:?}");
    assert_eq!(fs::read_to_string(&file).unwrap(), import(&words[..3]).out);
}

#[test]
fn check_refuses_each_question_at_its_place() {
    let (directory, drafted) = (tempfile::tempdir().unwrap(), import(&["kubespray"]));
    assert!(drafted.exit == 0 && drafted.err.contains("2 questions are open"), "{drafted:?}");
    fs::write(directory.path().join("migration.yaml"), drafted.out).unwrap();
    let refused = replank_in(directory.path(), &["check", "migration.yaml"]);
    assert_eq!(refused.exit, 3);
    assert_shown("import-questions", &refused.err);
}

#[test]
fn with_its_two_answers_the_draft_of_an_inventory_has_a_plan_in_another_directory() {
    let directory = tempfile::tempdir().unwrap();
    let file = directory.path().join("migration.yaml");
    assert_eq!(import(&["kubespray", "--replace", "w01=w03:10.4.0.23", "-o", file.to_str().unwrap()]).exit, 0);
    let answered = |line: &str| match line.split_once(": \"???") {
        Some((key, _)) => format!("{key}: {}\n", if key.ends_with("checkout") { "/opt/kubespray" } else { "v2.29.1" }),
        None => format!("{line}\n"),
    };
    fs::write(&file, fs::read_to_string(&file).unwrap().lines().map(answered).collect::<String>()).unwrap();
    let compiled = replank_in(directory.path(), &["compile", "migration.yaml", "-o", "plan"]);
    assert_eq!(compiled.exit, 0, "{compiled:?}");
    assert!(fs::read_to_string(directory.path().join("plan/steps/60-add-workers/w03/inventory.diff")).unwrap().contains("\n+w03"));
}

#[test]
fn an_unknown_file_is_skipped_in_a_directory_and_refused_by_name() {
    let directory = tempfile::tempdir().unwrap();
    let write = |name: &str, text: &str| fs::write(directory.path().join(name), text).unwrap();
    write("notes.txt", "Ask about the racks.");
    assert_eq!(replank_in(directory.path(), &["import", "."]).exit, 3);
    write("config.yaml", "cluster-init: true\n");
    write("config.yaml.bak", "disable: [old]\n");
    let skipped = replank_in(directory.path(), &["import", "."]);
    assert!(skipped.exit == 0 && skipped.err.starts_with("skipped: notes.txt: expected") && !skipped.out.contains("old"), "{skipped:?}");
    assert_eq!(replank_in(directory.path(), &["import", "config.yaml", "notes.txt"]).exit, 3);
    write("keepalived.conf", "vrrp_instance VI_1 {\n");
    let broken = replank_in(directory.path(), &["import", "."]);
    assert!(broken.exit == 3 && broken.err.contains("keepalived.conf:1: expected a closing brace"), "{broken:?}");
}

#[test]
fn limits_and_wrong_options_have_their_exit_codes() {
    let directory = tempfile::tempdir().unwrap();
    fs::File::create(directory.path().join("large")).unwrap().set_len(257 << 20).unwrap();
    assert!(replank_in(directory.path(), &["import", "large"]).err.contains("at most 256 MiB"));
    std::os::unix::fs::symlink(".", directory.path().join("again")).unwrap();
    assert!(replank_in(directory.path(), &["import", "."]).err.contains("16 levels of directories"));
    assert_eq!(import(&["none"]).exit, 1);
    for wrong in [["--replace", "cp-1=cp-4"], ["--add", "boss=cp-4:10.1.0.14"], ["--add", "W:10.1.0.14"], ["--remove", "cp-9"]] {
        assert_eq!(import(&["kubeadm", wrong[0], wrong[1]]).exit, 64, "{wrong:?}");
    }
}

#[test]
fn init_writes_a_spec_with_a_plan_and_its_schema_and_keeps_what_exists() {
    for distribution in ["kubeadm", "k3s", "kubean"] {
        let directory = tempfile::tempdir().unwrap();
        assert_eq!(replank_in(directory.path(), &["init", distribution]).exit, 0);
        let checked = replank_in(directory.path(), &["check", "migration.yaml"]);
        assert_eq!((checked.exit, checked.err.as_str()), (0, ""), "{distribution}");
        let schema = directory.path().join("migration.schema.json");
        assert_eq!(fs::read_to_string(&schema).unwrap(), replank_in(directory.path(), &["schema"]).out);
        fs::write(&schema, "mine").unwrap();
        assert_eq!(replank_in(directory.path(), &["init", "-o", "other.yaml"]).exit, 1);
        assert!(!directory.path().join("other.yaml").exists());
    }
}
