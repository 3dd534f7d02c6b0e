//! The programs, files, ports and secrets that a plan lists for each machine.

use std::collections::BTreeSet;
use std::process::Command;

use replank::format::Requirements;
use replank::render::Tree;
use replank::render::library::functions;
use replank::render::requirements::programs;

use super::example;
use crate::removals::shell::{Command as Shell, List, Redirect, parse, substitution};

/// The first word of every simple command, also in substitutions.
fn commands(list: &List, found: &mut BTreeSet<String>) {
    let in_words = |words: &[String], found: &mut BTreeSet<String>| {
        for word in words.iter().filter(|word| !word.starts_with('\'') && !word.contains("='")) {
            for (at, _) in word.match_indices("$(").chain(word.match_indices("<(")).filter(|(at, _)| !word[at + 2..].starts_with('(')) {
                commands(&substitution(&word[at + 1..]).0, found);
            }
        }
    };
    for statement in list {
        for redirect in &statement.redirects {
            if let Redirect::Read(word) | Redirect::HereString(word) = redirect {
                in_words(std::slice::from_ref(word), found);
            }
        }
        let inner: Vec<&List> = match &statement.command {
            Shell::Simple(words) => {
                found.extend(words.iter().find(|word| !word.contains('=')).cloned());
                in_words(words, found);
                Vec::new()
            }
            Shell::If { branches, otherwise } => {
                branches.iter().flat_map(|(condition, body)| [condition, body]).chain([otherwise]).collect()
            }
            Shell::For { words, body, .. } => {
                in_words(words, found);
                vec![body]
            }
            Shell::While { condition, body } => vec![condition, body],
            Shell::Case { word, arms } => {
                in_words(std::slice::from_ref(word), found);
                arms.iter().map(|(_, body)| body).collect()
            }
            Shell::Group(body) | Shell::Function { body, .. } => vec![body],
        };
        inner.into_iter().for_each(|list| commands(list, found));
    }
}

/// Programs that a function runs by name, according to the full parser of the tests.
fn programs_of(definition: &str) -> BTreeSet<String> {
    static BUILTINS: std::sync::LazyLock<String> =
        std::sync::LazyLock::new(|| String::from_utf8(Command::new("bash").args(["-c", "compgen -bk"]).output().unwrap().stdout).unwrap());
    let mut found = BTreeSet::new();
    commands(&parse(definition), &mut found);
    let is_name = |word: &str| word.chars().all(|letter| letter.is_ascii_alphanumeric() || "_-".contains(letter));
    found.retain(|word| is_name(word) && !BUILTINS.lines().any(|builtin| builtin == word) && !functions().contains_key(word.as_str()));
    found
}

#[test]
fn every_program_that_the_library_runs_is_in_the_table_and_is_found_by_the_compiler() {
    let table: BTreeSet<&str> = programs::all().map(|(name, ..)| name).collect();
    assert!(table.len() <= 128, "a set of programs has 128 bits");
    let mut faults = Vec::new();
    for (name, function) in functions() {
        for program in programs_of(function.definition) {
            if !table.contains(program.as_str()) {
                faults.push(format!("{name} runs {program}: add it to render/requirements/programs.rs"));
            } else if !function.simple_commands().iter().any(|words| words[0] == program) {
                faults.push(format!("the compiler does not find {program} in {name}"));
            }
        }
    }
    assert_eq!(faults, [""; 0]);
    assert!(programs_of("f() { if a=$(echo | jq .); then :; fi; }").contains("jq") && !table.contains("jq"));
}

fn of(tree: &Tree, machine: &str) -> Requirements {
    tree.document().unwrap().requirements.into_iter().find(|entry| entry.machines.iter().any(|name| name == machine)).unwrap()
}

fn has(tree: &Tree, machine: &str, program: &str) -> bool {
    of(tree, machine).programs.iter().any(|own| own.name == program)
}

#[test]
fn a_program_is_required_where_it_runs_and_nowhere_else() {
    let tree = example("kubeadm-workers", &[]);
    assert!(has(&tree, "control-1", "kubeadm") && has(&tree, "worker-3", "kubelet") && has(&tree, "workstation", "ssh"));
    assert!(!has(&tree, "worker-3", "kubectl") && !has(&tree, "worker-2", "kubeadm") && !has(&tree, "workstation", "curl"));
    assert!(tree.files["steps/programs"].lines().any(|line| line.contains(",worker-3,") && line.contains(" kubelet:kubelet")));
}

#[test]
fn programs_of_other_settings_are_not_required() {
    let tree = example("k3s-replace-one", &[]);
    let all: Vec<String> = tree.document().unwrap().requirements.into_iter().flat_map(|entry| entry.programs).map(|own| own.name).collect();
    assert!(["docker", "crictl", "unzip"].iter().all(|name| !all.iter().any(|own| own == name)), "{all:?}");
    assert_eq!(of(&tree, "workstation").variables, ["K3S_JOIN_TOKEN"]);
    assert!(has(&example("k3s-external-etcd", &[]), "phy-6", "docker"));
}

#[test]
fn servers_of_ocboot_need_no_kubectl_beside_that_of_k3s() {
    let tree = example("k3s-replace-dead-server", &[]);
    assert!(has(&tree, "workstation", "kubectl"));
    assert!(!has(&tree, "cloud-node-2", "kubectl") && !has(&tree, "cloud-node-3", "kubectl"));
}

#[test]
fn ports_files_and_sudo_are_in_the_table_of_runbook_and_review() {
    let tree = example("kubeadm-stacked-replace", &[("{address: 10.40.0.14}", "{address: 10.40.0.14, ssh: {user: ops}}")]);
    let new = of(&tree, "control-4");
    assert!(new.sudo && !of(&tree, "control-2").sudo);
    assert_eq!(new.free_ports, [2379, 2380, 6443, 8443, 10257, 10259]);
    assert_eq!(new.open_ports, ["10250/tcp", "2379/tcp", "2380/tcp", "6443/tcp", "8443/tcp", "vrrp"]);
    let row = tree.files["REVIEW.md"].lines().find(|line| line.starts_with("| control-4 |")).unwrap();
    assert!(row.contains("keepalived 2.0.10+") && row.contains("kubeadm v1.34.4") && row.contains("sudo without a password"), "{row}");
}

/// A hook may install what a later step needs.
#[test]
fn a_machine_is_not_checked_for_the_steps_after_a_hook_on_it() {
    let hook = "  hooks:\n    - {id: own, at: {before: back-up}, on: control-3, title: {en: a, zh: b}, run: [{shell: 'true'}]}\n  source:";
    let tree = example("kubeadm-stacked-replace", &[("  source:", hook)]);
    let checks = &tree.files["steps/checks"];
    assert!(checks.contains("control-2 20-back-up/control-plane ") && !checks.contains("control-3 20-back-up/control-plane "), "{checks}");
}

#[test]
fn every_machine_of_a_batch_has_its_own_checks_and_requirements() {
    let machines: String = (10..30).map(|number| format!("    new-{number}: {{address: 10.40.1.{number}}}\n")).collect();
    let names: Vec<String> = (10..30).map(|number| format!("new-{number}")).collect();
    let target = format!("control-4]\n    workers: [worker-1, {}]", names.join(", "));
    let tree = example(
        "kubeadm-stacked-replace",
        &[("  machines:\n", &format!("  machines:\n{machines}")), ("control-4]\n    workers: [worker-1]", &target)],
    );
    assert_eq!(of(&tree, "new-29").machines, names);
    let count =
        |name: &String| tree.files["steps/checks"].lines().filter(|line| line.starts_with(&format!("{name} 10-prepare/{name} "))).count();
    assert!(names.iter().all(|name| count(name) == count(&names[0]) && count(name) > 5));
}
