//! The server address of k3s agents.

use replank::ir::{Action, NodeAction, Step};
use serde_json::json;

use super::{document, replaced};
use crate::moves::{Spec, assert_can_be_continued, ids};

/// The line `server` of each `config.yaml` that the agent m-q gets.
fn servers_of_an_agent(spec: &Spec) -> Vec<String> {
    let plan = spec.plan();
    let steps = document(spec).steps.into_iter().filter(|step| step.id.ends_with("/m-q"));
    let files = steps.filter_map(|step| plan.files.get(&format!("steps/{}/config.yaml", step.id)));
    files.map(|text| text.lines().find(|line| line.starts_with("server:")).unwrap().to_owned()).collect()
}

#[test]
fn agents_that_join_in_waves_are_not_restarted_for_the_same_address() {
    for target in ["bcd/pqrs", "dbc/pqrs", "deo/pqrs"] {
        let plain = Spec::k3s("embedded", "abc/fghi", target);
        let (released, in_waves) = (servers_of_an_agent(&plain), servers_of_an_agent(&replaced(plain.clone())));
        assert!(released.len() > 1, "{target}: {released:?}");
        assert_eq!(in_waves, released[released.len() - 1..], "{target}");
        assert_can_be_continued(&replaced(plain).text());
    }
}

/// The servers a, b and c are replaced, moved or succeeded. The source has the agents f, g, h and i.
fn changes_of_servers(agents: &str) -> [Spec; 10] {
    let to = |servers: &str| Spec::k3s("embedded", "abc/fghi", &format!("{servers}/{agents}"));
    [
        to("bcd"),
        to("dbc"),
        to("abd"),
        to("deo"),
        to("bcd").moving("b"),
        to("bcd").moving("c"),
        to("bca").moving("a"),
        to("bcd").succeeding('d', 'a'),
        to("dab").succeeding('d', 'c'),
        to("bcd").with("machines/m-a/state", json!("failed")),
    ]
}

/// The verifier checks the address of every agent after each step.
fn verified_steps(mut spec: Spec) -> Vec<Step> {
    crate::removals::judged(&mut spec.0).unwrap_or_else(|| panic!("{}\n{}", spec.codes(), spec.text())).plan.steps
}

#[test]
fn every_change_of_servers_has_a_plan_and_waves_omit_only_restarts() {
    let with_successor = changes_of_servers("pqrs").map(|spec| spec.succeeding('p', 'f'));
    let with_new_address = changes_of_servers("fghi").map(|spec| spec.moving("i"));
    for spec in ["pqrs", "fgpq", "fg", ""].into_iter().flat_map(changes_of_servers).chain(with_successor).chain(with_new_address) {
        let [mut plain, in_waves] = [1, 3].map(|size| verified_steps(spec.clone().with("policy/maxSurge", json!(size))));
        let is_restart = |step: &Step| matches!(step.action, Action::Node(NodeAction::RepointWorker { .. }));
        plain.retain(|step| !is_restart(step) || in_waves.iter().any(|kept| kept.id == step.id));
        let [plain, in_waves] = [plain, in_waves].map(|steps| steps.into_iter().map(|step| step.id).collect::<Vec<_>>());
        assert_eq!(in_waves, plain, "{}", spec.text());
    }
}

#[test]
fn an_agent_that_leaves_after_its_server_has_moved_is_repointed_first() {
    let spec = Spec::k3s("embedded", "abc/fg", "bca/f").moving("a").accepting();
    let plan = spec.plan();
    let aside: Vec<&str> = ids(&plan).into_iter().filter(|id| id.contains(".aside/")).collect();
    assert_eq!(aside, ["68-rebuild-control-plane/m-a.aside/m-g"]);
    assert_can_be_continued(&spec.text());
}

#[test]
fn the_help_for_a_server_that_joins_after_the_agents_leads_to_a_plan() {
    let spec = Spec::k3s("embedded", "abc/f", "dbc/p").with("policy/order", json!("removeThenAdd")).accepting();
    let refusal = replank::pipeline::judge(&replank::source::SourceFile::new("migration.yaml", spec.text())).err().unwrap();
    assert!(format!("{refusal:?}").contains("m-d becomes a control plane later in the plan. Set `target.joinAddress`"));
    let steps = verified_steps(spec.with("target/joinAddress", json!("m-b")));
    assert!(steps.iter().any(|step| step.id.as_str() == "60-add-workers/m-p"));
}
