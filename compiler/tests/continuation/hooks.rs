//! Hooks whose step or machine the rest of a plan does not have.

use replank::continuation::{Impossible, Interrupted, NotResumed, Resumption};
use replank::diag::Code;
use replank::import::Edit;
use replank::pipeline::{Refusal, judge};
use replank::source::SourceFile;

use super::Example;
use super::record::Record;

/// agent-3 takes over the address of agent-1.
const SPEC: &str = "\
apiVersion: replank/v1
kind: Migration
metadata: {name: hooks}
spec:
  planFormat: compact
  cluster:
    name: edge
    distribution:
      k3s: {version: v1.31.4+k3s1, datastore: embedded, token: {file: /etc/rancher/k3s/join-token}}
  machines:
    server-1: {address: 10.30.0.11}
    agent-1: {address: 10.30.0.21}
    agent-2: {address: 10.30.0.22}
    agent-3: {address: 10.30.0.21, replaces: agent-1}
    agent-4: {address: 10.30.0.24}
  source: {controlPlane: [server-1], workers: [agent-1, agent-2]}
  target: {controlPlane: [server-1], workers: [agent-2, agent-3, agent-4]}
  hooks:
";
const BEFORE_JOIN: &str = "before: 60-add-workers/agent-4";
const AFTER_JOIN: &str = "after: 60-add-workers/agent-4";
const REMOVAL: &str = "62-rebuild-workers/agent-1/remove";
const TAKE_OVER: &str = "62-rebuild-workers/agent-3/address";

fn hook(id: &str, at: &str, on: &str) -> String {
    format!(
        "    - id: {id} # of the team
      title: Hook
      at: {{{at}}}
      on: {on}
      run: [{{shell: date}}]
      verify:
        - shell: |
            date
            # the end of {id}
"
    )
}

/// All steps before `next` are done.
fn resume(hooks: &str, next: &str, edits: &[Edit]) -> Result<Resumption, NotResumed> {
    let example = Example::compiled("hooks", &format!("{SPEC}{hooks}"));
    let (plan, next) = (&example.plan, example.step(next));
    Interrupted::read(&example.spec, plan, next).ok().unwrap().resume(&Record::before(plan, next).progress(plan), edits)
}

fn hooks_of(rest: &Resumption) -> Option<&str> {
    rest.continuation.spec.text().split_once("  hooks:\n").map(|(_, hooks)| hooks)
}

#[test]
fn the_hooks_of_a_step_that_is_done_are_removed_and_the_others_keep_their_text() {
    let (save, restore) = (hook("save", BEFORE_JOIN, "workstation"), hook("restore", AFTER_JOIN, "agent-4"));
    let kept =
        hook("silence", "after: prepare", "workstation") + "    # Later.\n" + &hook("dump", &format!("before: {TAKE_OVER}"), "agent-1");
    let rest = resume(&format!("{save}{kept}{restore}"), REMOVAL, &[]).unwrap();
    assert_eq!(hooks_of(&rest), Some(kept.as_str()));
    assert_eq!(rest.removed_hooks, ["save", "restore"]);
    assert_eq!(rest.continuation.hooks, ["silence"]);
    assert_eq!(hooks_of(&resume(&(save + &restore), REMOVAL, &[]).unwrap()), None);
}

#[test]
fn a_dash_on_a_line_of_its_own_is_removed_with_its_hook() {
    let [save, kept] =
        [("save", BEFORE_JOIN), ("kept", "before: clean-up")].map(|(id, at)| hook(id, at, "workstation").replace("- id:", "-\n      id:"));
    assert_eq!(hooks_of(&resume(&(save + &kept), REMOVAL, &[]).unwrap()), Some(kept.as_str()));
}

#[test]
fn an_anchor_in_a_removed_hook_is_reported_at_the_hooks() {
    let save = hook("save", BEFORE_JOIN, "&here workstation");
    let result = resume(&(save + &hook("kept", "before: clean-up", "*here")), REMOVAL, &[]);
    let Err(NotResumed::Impossible(Impossible::NotEditable(refusal))) = result else { panic!("{result:?}") };
    assert_eq!((Some(refusal.place.start), refusal.is_shared), (SPEC.rfind("hooks:"), true));
}

#[test]
fn a_hook_that_has_run_is_removed_with_its_machine() {
    let hooks = hook("one", "after: prepare", "agent-1") + &hook("two", "after: prepare", "agent-2");
    assert_eq!(resume(&hooks, "62-rebuild-workers/agent-3/prepare", &[]).unwrap().removed_hooks, ["one"]);
    assert_eq!(resume(&hooks, REMOVAL, &[Edit::Fail("agent-2".into())]).unwrap().removed_hooks, ["two"]);
}

#[test]
fn a_hook_that_has_not_run_stays_although_its_step_is_done() {
    let restore = hook("restore", AFTER_JOIN, "agent-4");
    let hooks = hook("save", BEFORE_JOIN, "workstation") + &restore;
    let result = resume(&hooks, "60-add-workers/hook.restore", &[Edit::Fail("agent-2".into())]);
    let Err(NotResumed::Draft(draft, findings)) = result else { panic!("{result:?}") };
    assert_eq!(hooks_of(&draft), Some(restore.as_str()));
    assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::P101]);
}

#[test]
fn a_hook_is_refused_while_another_machine_has_the_address_of_its_own() {
    let judged = |moment: &str, on: &str| {
        judge(&SourceFile::new("migration.yaml", SPEC.to_owned() + &hook("own", &format!("{moment}: {TAKE_OVER}"), on))).err()
    };
    for (on, wrong, right) in [("agent-1", "after", "before"), ("agent-3", "before", "after")] {
        let Some(Refusal::Unsafe { findings, .. }) = judged(wrong, on) else { panic!("the hook on {on} is not refused") };
        assert_eq!(findings.iter().map(|finding| finding.code).collect::<Vec<_>>(), [Code::V404]);
        assert!(format!("{findings:?}").contains(&format!("at: {{{right}: {TAKE_OVER}}}")), "{findings:?}");
        assert!(judged(right, on).is_none());
    }
}
