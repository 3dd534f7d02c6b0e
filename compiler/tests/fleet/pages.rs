//! The runbook of a fleet: every step stands in it once, in parts that code hosts show, and each machine has its own commands.

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use replank::pipeline::Compiled;
use replank::write::{Force, replace};

use super::{compiled, fleet, with_workers};

/// Writes the plan, and returns a function for what the step.sh of a step prints.
fn printer(compiled: &Compiled) -> impl Fn(&str, &str) -> String + use<> {
    let (directory, scripts) = (tempfile::tempdir().unwrap(), compiled.tree.document().unwrap().scripts);
    replace(&directory.path().join("plan"), &compiled.tree, Force::No).unwrap();
    move |id, what| {
        let script = directory.path().join("plan").join(&scripts[id]);
        let output = Command::new("bash").arg(script).args([what, id.rsplit('/').next().unwrap()]).output().unwrap();
        assert!(output.status.success(), "{id}: {output:?}");
        String::from_utf8(output.stdout).unwrap()
    }
}

#[test]
fn a_machine_in_a_batch_gets_the_commands_that_it_would_have_alone() {
    let (few, many) = (compiled(&with_workers(&fleet(9))), compiled(&with_workers(&fleet(24))));
    assert!(!few.tree.files["RUNBOOK.md"].contains("«name»"), "nine machines are told one by one");
    let (few, many) = (printer(&few), printer(&many));
    for id in ["10-prepare/w-0", "10-prepare/w-8", "60-add-workers/w-1", "60-add-workers/w-8"] {
        for what in ["show", "list"] {
            let printed = many(id, what);
            assert_eq!(printed, few(id, what), "{id}");
            assert!(!printed.contains('«'), "{printed}");
        }
    }
}

/// Servers with etcd inside, and the workers after them, change one after the other: each step names the one before.
#[test]
fn steps_that_each_need_the_one_before_are_a_batch_as_well() {
    let text = include_str!("../../../examples/k3s-embedded-grow/migration.yaml");
    let names: String = fleet(12).iter().map(|(name, _)| format!(", {name}")).collect();
    let lines: String = fleet(12).iter().map(|(name, address)| format!("    {name}: {{address: {address}}}\n")).collect();
    let text = text.replacen("agent-1, agent-2]", &format!("agent-1, agent-2{names}]"), 1).replacen(
        "  machines:\n",
        &format!("  machines:\n{lines}"),
        1,
    );
    let compiled = compiled(&text);
    let steps = compiled.tree.document().unwrap().steps;
    let step = |id: &str| steps.iter().find(|step| step.id == id).unwrap();
    assert_eq!(step("60-add-workers/w-7").needs, ["60-add-workers/w-6"]);
    let runbook = told(&compiled.tree.files, ".md") + &compiled.tree.files["RUNBOOK.md"];
    assert!(!runbook.contains("## 60-add-workers/w-7\n") && runbook.contains("| `60-add-workers/w-7` |"), "{runbook}");
}

#[test]
fn machines_with_an_address_for_ssh_alone_are_a_batch_with_a_column_more() {
    let text = fleet(12).iter().fold(with_workers(&fleet(12)), |text, (name, address)| {
        let machine = format!("    {name:?}: {{address: {address:?}}}\n");
        let login = address.replacen("10.", "172.", 1);
        text.replacen(&machine, &format!("    {name:?}: {{address: {address:?}, ssh: {{address: {login:?}}}}}\n"), 1)
    });
    let compiled = compiled(&text);
    assert!(compiled.tree.files["RUNBOOK.md"].contains("| «ssh» |"));
    let printed = printer(&compiled);
    assert!(printed("60-add-workers/w-7", "list").contains("\troot@172.100.0.8 22\t"));
    assert!(printed("60-add-workers/w-7", "show").contains("PLAN_MACHINES[w-7]='10.100.0.8 root@172.100.0.8 22'"));
}

/// The parts of a language.
fn parts<'a>(files: &'a BTreeMap<String, String>, ending: &str) -> Vec<&'a str> {
    let is_part = |path: &&str| path.starts_with("runbook/") && path.ends_with(ending) && path.ends_with(".zh.md") == (ending == ".zh.md");
    files.keys().map(String::as_str).filter(is_part).collect()
}

fn told(files: &BTreeMap<String, String>, ending: &str) -> String {
    parts(files, ending).into_iter().map(|part| files[part].as_str()).collect()
}

/// What code hosts make of a heading.
fn anchor(heading: &str) -> String {
    let kept = heading.chars().filter(|character| character.is_alphanumeric() || [' ', '-'].contains(character));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

fn links(page: &str) -> Vec<&str> {
    page.split("](").skip(1).filter_map(|rest| rest.split(')').next()).collect()
}

fn assert_leads_somewhere(files: &BTreeMap<String, String>, from: &str, link: &str) {
    let (path, wanted) = link.split_once('#').unwrap_or((link, ""));
    let folder = Path::new(from).parent().unwrap();
    let mut whole: Vec<&str> = folder.iter().filter_map(|part| part.to_str()).collect();
    for part in path.split('/').filter(|part| !part.is_empty()) {
        if part == ".." { whole.truncate(whole.len() - 1) } else { whole.push(part) }
    }
    let target = if path.is_empty() { from.to_owned() } else { whole.join("/") };
    let page = files.get(&target).unwrap_or_else(|| panic!("{from}: {link}: no such file"));
    let mut headings = page.lines().filter_map(|line| line.strip_prefix("## "));
    assert!(wanted.is_empty() || headings.any(|heading| anchor(heading) == wanted), "{from}: {link}: no such heading");
}

#[test]
#[ignore = "a minute: ./test release"]
fn a_fleet_of_thousands_has_an_index_with_every_step_and_parts_that_code_hosts_show() {
    let compiled = compiled(&with_workers(&fleet(2_600)));
    let files = &compiled.tree.files;
    for (main, ending) in [("RUNBOOK.md", ".md"), ("RUNBOOK.zh.md", ".zh.md")] {
        let parts = parts(files, ending);
        assert!(parts.len() > 1, "{parts:?}");
        assert!(files[main].len() < 40_000, "{}", files[main].len());
        let told = told(files, ending);
        let mut mentions = BTreeMap::<&str, usize>::new();
        for line in told.lines() {
            let in_row = || Some(line.strip_prefix("| ☐ | ")?.split_once(" | `")?.1.split_once("` |")?.0);
            if let Some(id) = line.strip_prefix("## ").or_else(in_row) {
                *mentions.entry(id).or_default() += 1;
            }
        }
        for step in &compiled.tree.document().unwrap().steps {
            assert_eq!(mentions.get(step.id.as_str()), Some(&1), "{} {}", main, step.id);
        }
        for page in parts.into_iter().chain([main]) {
            assert!(files[page].len() < 512 * 1024, "{page}: {}", files[page].len());
            links(&files[page]).into_iter().for_each(|link| assert_leads_somewhere(files, page, link));
        }
    }
    assert!(
        files["RUNBOOK.md"].contains("… `60-add-workers/w-499` | Add «name» as a worker (500 machines) | 2 |"),
        "{}",
        files["RUNBOOK.md"]
    );
}
