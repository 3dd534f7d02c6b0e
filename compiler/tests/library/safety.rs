//! Queries, deletion, the writing of files and ssh each have one place in the library. These tests read every function, so they find new ones.

use std::collections::BTreeSet;

use replank::render::library::{Function, functions};

use crate::house::{assert_none, root};

/// Programs whose result depends on something that can be down.
const OUTSIDE: &str =
    "kubectl systemctl journalctl ssh ip ss ping getent pgrep curl docker crictl swapon findmnt nproc getenforce getsebool df du";

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|next: char| !next.is_ascii_alphanumeric() && !"_.-/".contains(next))
}

/// The outside programs, and the functions that reach one.
fn queries() -> BTreeSet<&'static str> {
    let mut found: BTreeSet<&str> = OUTSIDE.split(' ').chain(["etcd_ctl", "etcd2_ctl"]).collect();
    let calls = |function: &Function, found: &BTreeSet<&str>| {
        let position = |command: &[String]| match command.first().map(String::as_str) {
            Some("coalesce") => 1,
            Some("remembered" | "in_turn") => 3,
            _ => 0,
        };
        function.simple_commands().iter().filter_map(|command| command.get(position(command))).any(|name| found.contains(name.as_str()))
    };
    while let Some((name, _)) = functions().iter().find(|(name, function)| !found.contains(*name) && calls(function, &found)) {
        found.insert(name);
    }
    found
}

/// `FUNCTION: LINE` for each line of code outside of these functions and files for which the predicate holds.
fn lines_with(allowed: &[&str], predicate: impl Fn(&str) -> bool) -> Vec<String> {
    let checked = functions().iter().filter(|(name, function)| !allowed.contains(name) && !allowed.contains(&function.file));
    let lines = checked.flat_map(|(name, function)| function.definition.lines().map(move |line| (name, line.trim())));
    lines.filter(|(_, line)| !line.starts_with('#') && predicate(line)).map(|(name, line)| format!("{name}: {line}")).collect()
}

/// Whether the line substitutes the output of a query where its status is lost. In a message, that does no harm.
fn loses_a_status(line: &str, queries: &BTreeSet<&str>) -> bool {
    let starts = line.match_indices("$(").chain(line.match_indices("<("));
    starts.filter(|(at, _)| words(line[at + 2..].trim_start_matches(['{', ' '])).next().is_some_and(|name| queries.contains(name))).any(
        |(at, _)| {
            let before = &line[..at];
            let is_assigned = before.ends_with('=') && !before.rsplit(';').next().unwrap().contains("local ");
            !is_assigned && !["fail ", "echo ", "expected "].iter().any(|message| before.contains(message))
        },
    )
}

#[test]
fn the_status_of_every_query_is_tested_before_its_output_is_read() {
    let queries = queries();
    assert!(loses_a_status("[ -z \"$(node_names)\" ]", &queries) && loses_a_status("local a=$(ip addr)", &queries));
    assert!(!loses_a_status("a=$(node_names)", &queries) && !loses_a_status("b \"$(record_file a)\"", &queries));
    // These treat an empty output as a failure, or only describe a machine.
    let allowed = [
        "collect-machine.sh",
        "collect_one",
        "control_plane_assert_mounts",
        "os_login_problem",
        "k3s_server_is_ready",
        "kubespray_api_is_ready",
        "k3s_assert_not_member",
        "etcd2_has_value",
        "etcd2_leader",
        "skydns_is_ready",
        "skydns_pods_run",
        "control_plane_uses",
        "keepalived_assert_interface",
        "keepalived_assert_settings",
        "network_check_vrrp",
        "workstation_assert_api",
        "pod_reload",
        "pod_assert_mounts",
    ];
    let findings = lines_with(&allowed, |line| loses_a_status(line, &queries));
    assert_none(&findings, "a query that fails would look like an empty result", "assign the output to a variable first");
}

#[test]
fn programs_with_one_status_for_no_and_error_are_called_through_query_sh() {
    let is_raw = |line: &str| {
        let code = line.split("fail ").next().unwrap();
        ["systemctl is-active", "systemctl is-enabled", "ping -c", "getent ", "pgrep ", "getenforce"].iter().any(|call| code.contains(call))
    };
    // These fail on both results, or only describe a machine.
    let allowed = [
        "query.sh",
        "collect-machine.sh",
        "pod_pid",
        "control_plane_flags",
        "network_check_packet_size",
        "ocboot_back_up_host",
        "kubespray_print_host_settings",
    ];
    assert_none(&lines_with(&allowed, is_raw), "an error would count as no", "call the function for it in query.sh");
}

#[test]
fn a_wait_for_keepalived_does_not_end_because_its_log_cannot_be_read() {
    let shell = super::Shell::new("PLAN_KEEPALIVED_RUNNER=service\nkeepalived_assert_runs() { true; }\njournalctl() { return 1; }");
    shell.run("wait_until 0 1 keepalived_assert_no_fault").says(97, &["expected the log of keepalived"]);
}

#[test]
fn only_deletion_sh_deletes_directories() {
    let deletes = |line: &str| {
        let is_recursive = |option: &str| option.starts_with('-') && option.contains(['r', 'R']) && option != "--recursive";
        let runs_a_script = line.contains("-uninstall.sh") && !line.contains("rm -f") && !line.contains("existing_paths");
        line.split("rm ").skip(1).any(|rest| rest.split(' ').next().is_some_and(is_recursive)) || line.contains(" -delete") || runs_a_script
    };
    assert!(deletes("rm -fr /a") && deletes("find /a -delete") && deletes("/usr/local/bin/k3s-uninstall.sh") && !deletes("rm -f /a"));
    assert_none(&lines_with(&["deletion.sh"], deletes), "it would enter mounts, or follow links", "call delete_tree");
}

#[test]
fn only_files_sh_writes_configuration() {
    let writes = |line: &str| {
        let is_configuration =
            |word: &str| ["/etc/", "/usr/", "$PLAN_"].iter().any(|start| word.trim_start_matches('"').starts_with(start));
        let copies = line.split([';', '|', '&']).any(|command| {
            let mut words = command.split_whitespace().filter(|word| !["then", "else", "do"].contains(word));
            words.next().is_some_and(|name| name == "cp" || name == "install" && !command.contains(" -d "))
                && words.next_back().is_some_and(is_configuration)
        });
        copies || line.split("> ").skip(1).any(is_configuration)
    };
    assert!(writes("echo a >> \"/etc/a\"") && writes("if a; then cp -p b \"$PLAN_FILE\"; fi") && !writes("cp /etc/a b"));
    assert_none(&lines_with(&["files.sh"], writes), "an interruption would leave half a file", "call place_file or replace_file");
}

#[test]
fn only_the_transport_runs_commands_on_machines() {
    let connects = |line: &str| {
        line.contains("ssh_to ") || line.split([';', '(', '|']).any(|command| command.contains("ssh -") && !command.contains("printf"))
    };
    // These only read from a machine that has no identity yet, test a login, or address the local ssh.
    let allowed = [
        "ssh.sh",
        "address_wait",
        "os_login_problem",
        "os_wait_for_reinstallation",
        "os_print_instructions",
        "ocboot_assert_logins",
        "collect_ssh_setting",
        "kubespray_close_connections",
        "machine_print_if_silent",
    ];
    assert_none(&lines_with(&allowed, connects), "it would bypass the identity and the lock of the machine", "call on_machine");
}

#[test]
fn every_check_with_a_query_is_swept_or_listed() {
    let listed = |file: &str| -> Vec<String> {
        let text = std::fs::read_to_string(root().join("compiler/tests/faults").join(file)).unwrap();
        text.lines().filter(|line| !line.starts_with('#')).flat_map(words).map(str::to_owned).collect()
    };
    let (mut pending, mut swept) = (listed("sweep.txt"), BTreeSet::new());
    while let Some(word) = pending.pop() {
        if let Some(function) = functions().get(word.as_str()).filter(|_| swept.insert(word.clone())) {
            pending.extend(words(function.definition).map(str::to_owned));
        }
    }
    let is_check = |name: &str| functions().contains_key(name) && name.split('_').any(|word| word == "assert" || word == "check");
    let others: Vec<_> = queries().into_iter().filter(|name| is_check(name) && !swept.contains(*name)).collect();
    let mend = "add a call to sweep.txt; not-swept.txt lists the checks for which the mocks have no passing run";
    assert_eq!(others, listed("not-swept.txt"), "{mend}");
}
