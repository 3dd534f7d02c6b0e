//! Failures and deadlines.

use super::Shell;
use crate::calls::FAST_CLOCK;

#[test]
fn a_failure_is_reported_once_and_ends_the_script() {
    let shell = Shell::new("");
    let ran = shell.run("inner() { fail 'three members' $'a\\nb' 'add one'; }; outer() { local x; x=$(inner); echo continued; }; outer");
    assert_eq!((ran.status, ran.out.as_str(), ran.err.as_str()), (97, "", "expected three members, found a, b; add one\n"));
}

#[test]
fn a_failure_without_a_message_names_the_command_and_the_function() {
    let shell = Shell::new("");
    let ran = shell.run("inner() { ls /no/such/file; echo continued; }; outer() { local x; x=$(inner); echo continued; }; outer");
    ran.says(97, &["No such file", "expected exit status 0, found 2: ls /no/such/file (in inner outer)"]);
    assert_eq!((ran.out.as_str(), ran.err.matches("expected").count()), ("", 1));
}

#[test]
fn a_wait_ends_at_its_deadline_however_long_a_try_takes() {
    let shell = Shell::new(FAST_CLOCK);
    let ran = shell.run("slow() { echo try; command sleep 2; false; }; wait_until 2 0 slow || echo late");
    assert_eq!(ran.out, "try\nlate\n");
    // A query that fails is repeated, also where its result is negated.
    let third = "third() { echo try | tee -a tries; [ $(wc -l < tries) = 3 ] || fail a b; false; }";
    assert_eq!(shell.run(&format!("{third}; wait_until 1000 1 negate third")).says(0, &[]).out, "try\ntry\ntry\n");
}

#[test]
fn lists_are_compared_in_any_order_and_both_directions() {
    let shell = Shell::new("");
    shell.run("assert_same_lines nodes $'a\\nb' $'b\\na'").says(0, &[]);
    shell.run("assert_same_lines nodes $'a\\nb' $'b\\nc'").says(97, &["Missing: a.", "Not in the plan: c."]);
    shell.run("assert_same_lines nodes a ''").says(97, &["Missing: a."]);
}

#[test]
fn versions_are_compared_by_their_numbers() {
    let ran = Shell::new("").run("for found in 3.5.9 3.5.10 3.10.0; do is_at_least $found 3.5.10 && echo yes || echo no; done");
    assert_eq!(ran.out, "no\nyes\nyes\n");
}

#[test]
fn a_list_is_repeated_for_each_kind_only_where_a_machine_has_failed() {
    let script = "kube() { echo >> tries; echo part; [ $(wc -l < tries) = 3 ] || { echo 'keepalive ping failed' >&2; false; }; }; cd \"$(mktemp -d -p ~)\"";
    let ran = Shell::new("").run(&format!("{script}; PLAN_FAILED_MACHINES=a; kube_list nodes,pods"));
    assert_eq!((ran.status, ran.out.as_str(), ran.err.as_str()), (0, "part\n", ""));
    Shell::new("").run(&format!("{script}; PLAN_FAILED_MACHINES=''; kube_list nodes,pods")).says(97, &["keepalive ping failed"]);
}
