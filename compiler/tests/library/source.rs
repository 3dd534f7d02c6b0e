//! The text of the library and of the scripts that call it.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use replank::render::library::{defined_name, functions};

use super::example_plans;
use crate::house::{files, root};

const LONGEST_LINE: usize = 160;

/// Words in patterns that look like functions of the library.
const OTHER_NAMES: [&str; 3] = ["kube_control_plane", "process_names", "tcp_nodelay"];

/// The complaints of shellcheck at its default level.
fn shellcheck(paths: &[PathBuf]) -> String {
    let output = Command::new("shellcheck").args(["--norc", "--format=gcc"]).args(paths).output().unwrap();
    assert!(output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8_lossy(&output.stdout).into_owned()
}

fn scripts(plan: &Path) -> Vec<(String, String)> {
    let all = files(plan.to_str().unwrap());
    all.into_iter().filter(|(path, _)| path.ends_with(".sh")).collect()
}

#[test]
fn shellcheck_accepts_the_library_and_every_script_of_the_examples() {
    let plans = example_plans().into_iter().flat_map(|(plan, _)| scripts(&plan)).filter(|(path, _)| !path.contains("/plan/lib/"));
    // run.sh differs only in its name for the migration.
    let mut has_runner = false;
    let plans = plans.filter(|(path, _)| !path.ends_with("/run.sh") || !std::mem::replace(&mut has_runner, true));
    let paths: Vec<PathBuf> = files("templates/lib").into_iter().chain(plans).map(|(path, _)| root().join(path)).collect();
    assert_eq!(shellcheck(&paths), "");
}

#[test]
fn shellcheck_finds_an_error_that_is_planted_in_a_function_or_a_command() {
    let step = "examples/kubeadm-workers/plan/steps/10-prepare/workstation/step.sh";
    let directory = tempfile::tempdir().unwrap();
    for (path, right, wrong) in
        [("templates/lib/backup.sh", "mv -f \"$1.part\"", "mv -f $1.part"), (step, "-- record_start", "-- record_start $1")]
    {
        let text = fs::read_to_string(root().join(path)).unwrap();
        fs::write(directory.path().join("planted.sh"), text.replacen(right, wrong, 1)).unwrap();
        assert!(shellcheck(&[directory.path().join("planted.sh")]).contains("SC2086"), "{path}");
    }
}

/// shellcheck takes a misspelt function for a program. No program that the library runs has an underscore in its name.
#[test]
fn every_function_that_is_named_exists_and_every_function_is_used() {
    let templates = files("templates");
    let is_in_a_name = |next: char| next.is_ascii_alphanumeric() || next == '_';
    let mut used = BTreeSet::new();
    for (path, text) in templates.iter().filter(|(path, _)| {
        path.starts_with("templates/lib/") || path.starts_with("templates/steps/") || path.ends_with("start/collect.sh")
    }) {
        for line in text.lines().filter(|line| !line.trim_start().starts_with('#')) {
            used.extend(line[defined_name(line).map_or(0, str::len)..].split(|next| !is_in_a_name(next)));
            let starts = line.split([';', '(', '|']).chain(line.split("&& ").skip(1)).chain(line.split("call: ").skip(1));
            let first_words =
                starts.filter_map(|rest| rest.split_whitespace().find(|word| !["if", "!", "then", "else", "do", "{"].contains(word)));
            let is_code =
                path.ends_with(".sh") && !path.ends_with("/step.sh") && !path.ends_with("lib/collect.sh") || line.contains("call: ");
            for word in first_words
                .filter(|word| is_code && word.contains('_') && word.chars().all(|next| is_in_a_name(next) && !next.is_uppercase()))
            {
                let is_of_awk = text.contains(&format!("function {word}(")) || text.contains(&format!("{word} ="));
                let has_known_prefix = functions().keys().any(|name| name.split('_').next() == word.split('_').next());
                assert!(functions().contains_key(word) || is_of_awk || !has_known_prefix || OTHER_NAMES.contains(&word), "{path}: {word}");
            }
        }
    }
    let runner = templates.iter().filter(|(path, _)| path.starts_with("templates/run/"));
    used.extend(runner.flat_map(|(_, text)| text.split("library ").skip(1)).filter_map(|call| call.split(' ').next()));
    // A setting selects some functions by their prefix.
    let is_used = |name: &str| used.contains(name) || name.match_indices('_').any(|(at, _)| used.contains(&name[at..]));
    assert_eq!(functions().keys().filter(|name| !is_used(name)).collect::<Vec<_>>(), [&""; 0]);
}

#[test]
fn every_function_is_documented_and_defined_once() {
    let (library, mut names) = (files("templates/lib"), BTreeSet::new());
    for name in library.iter().flat_map(|(_, text)| text.lines()).filter_map(defined_name) {
        assert!(names.insert(name), "{name} is defined twice");
    }
    for (name, function) in functions() {
        assert!(function.documentation.starts_with(&format!("# {name}")), "{}: {name} has no comment", function.file);
        assert!(function.definition.ends_with(['}', ')']), "{}: {name} contains an empty line", function.file);
    }
}

#[test]
fn the_steps_of_the_examples_are_short() {
    let lines = |example: &str| -> usize {
        let all = scripts(crate::examples::plan(example));
        all.iter().filter(|(path, _)| path.contains("/steps/") && path.ends_with("/step.sh")).map(|(_, text)| text.lines().count()).sum()
    };
    assert!(lines("kubeadm-stacked-replace") <= 900 && lines("k3s-external-etcd") <= 2_000);
}

#[test]
fn no_line_of_shell_is_too_long_except_in_hooks() {
    let plans = example_plans().into_iter().flat_map(|(plan, _)| scripts(&plan)).filter(|(path, _)| !path.contains("/hook."));
    for (path, text) in files("templates/lib").into_iter().chain(plans) {
        assert_eq!(text.lines().find(|line| line.chars().count() > LONGEST_LINE), None, "{path}");
    }
}

/// A command that only compiles the program which these words give to sed, awk or grep in single quotes.
fn compilation(words: &[String], definition: &str) -> Option<Command> {
    let (name, rest) = words.split_first().filter(|(name, _)| ["sed", "awk", "grep"].contains(&name.as_str()))?;
    let has = |letter| rest.iter().any(|word| word.starts_with('-') && !word.starts_with("--") && word.contains(letter));
    let takes_value = |option: &str| option == "-d" || name == "awk" && ["-F", "-v"].contains(&option);
    let plain = words.windows(2).filter(|pair| !pair[1].starts_with('-') && !takes_value(&pair[0])).enumerate();
    let parts: Vec<&str> = plain.filter(|(at, pair)| *at == 0 || pair[0] == "-e").map(|(_, pair)| pair[1].as_str()).collect();
    if parts.is_empty() || !parts.iter().all(|part| definition.contains(&format!("'{part}'"))) {
        return None;
    }
    let (mut command, program) = (Command::new(name), parts.join("\n"));
    if name == "awk" {
        command.arg(format!("BEGIN {{ exit }} END {{ exit }}\n{program}"));
    } else {
        command.args(has('E').then_some("-E")).args(has('F').then_some("-F")).args(["-e", &program]);
    }
    Some(command)
}

/// shellcheck does not read them, and some run only on real clusters.
#[test]
fn every_program_for_sed_awk_and_grep_compiles() {
    let mut count = 0;
    for (name, function) in functions() {
        for mut command in function.simple_commands().iter().filter_map(|words| compilation(words, function.definition)) {
            let output = command.stdin(std::process::Stdio::null()).output().unwrap();
            assert_eq!(String::from_utf8_lossy(&output.stderr), "", "{name}: {command:?}");
            count += 1;
        }
    }
    assert!(count > 200, "{count}");
}
