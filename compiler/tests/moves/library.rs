//! The commands that wait for an address, and those that convert SQLite, with stand-ins that fail where real programs can.

use std::fs;

use crate::library::Shell;

#[test]
fn a_machine_is_recognized_only_by_its_mark_at_its_address() {
    // Each login gives the next of these answers.
    let shell = Shell::new("sleep() { :; }");
    let answers = [
        "exit 255",
        "exit 255",
        "echo '2: eth0 inet 127.0.0.2/24'",
        "echo test b 127.0.0.2",
        "echo test b 127.0.0.2; echo '2: eth0 inet 127.0.0.2/24'",
    ];
    fs::write(shell.path("answers"), answers.join("\n") + "\n").unwrap();
    shell.program("ssh", "answer=$(head -n 1 answers); sed -i 1d answers; eval \"$answer\"");
    let ran = shell.run("address_wait_for_change b 10.0.0.9");
    let states: Vec<&str> = ran.out.lines().filter_map(|line| line.strip_prefix("waiting for b, found ")).collect();
    assert_eq!(
        states,
        ["no response", "another machine, without the file /etc/replank-new-address", "the machine without the address 127.0.0.2"]
    );
    assert_eq!(ran.status, 0, "{}", ran.err);
}

/// A server whose k3s runs `copy` when it is started with `cluster-init`.
fn server(copy: &str) -> Shell {
    let stand_ins = format!(
        r#"PLAN_K3S_DATA_DIR=$HOME/k3s db=$HOME/k3s/server/db
k3s_unit() {{ echo k3s; }}
k3s_wait() {{ :; }}
k3s_server_is_ready() {{ false; }}
journalctl() {{ :; }}
unit_property() {{ if [ "$2" = ActiveState ]; then echo failed; fi; }}
k3s_prevent_restart() {{ touch no-restart; }}
k3s_request_conversion() {{ touch cluster-init; }}
k3s_allow_restart() {{ rm -f no-restart cluster-init; }}
systemctl() {{
  if [ "$1" != start ]; then return; fi
  if [ ! -e cluster-init ]; then ls "$db" "$db/etcd" 2> /dev/null | grep -x 'member\|state.db' | paste -s > started-with || true; return; fi
  [ -e no-restart ]
  mkdir -p "$db/etcd/member"; echo checkpointed > "$db/state.db"; rm -f "$db/state.db-wal"
  {copy}
}}"#
    );
    let shell = Shell::new(&stand_ins);
    fs::create_dir_all(shell.path("k3s/server/db")).unwrap();
    for name in ["state.db", "state.db-wal"] {
        fs::write(shell.path("k3s/server/db").join(name), "before").unwrap();
    }
    shell
}

fn assert_runs_on_sqlite(shell: &Shell) {
    let files =
        ["started-with", "k3s/server/db/state.db", "k3s/server/db/state.db-wal"].map(|name| fs::read_to_string(shell.path(name)).unwrap());
    assert_eq!(files, ["state.db\n", "before", "before"]);
}

#[test]
fn a_copy_that_fails_keeps_later_writes_and_leaves_no_etcd_data() {
    let shell = server(r#"echo later >> "$db/state.db""#);
    let ran = shell.run("k3s_convert_sqlite");
    assert!(ran.status != 0 && ran.err.contains("k3s runs on SQLite again"), "{}", ran.err);
    let files = ["started-with", "k3s/server/db/state.db"].map(|name| fs::read_to_string(shell.path(name)).unwrap());
    assert_eq!(files, ["state.db\n", "checkpointed\nlater\n"]);
}

#[test]
fn an_interrupted_copy_is_repeated_and_a_complete_one_is_not() {
    let shell = server(
        r#"if [ ! -e interrupted ]; then touch interrupted; exit 1; fi; echo copy >> copies; mv "$db/state.db" "$db/state.db.migrated""#,
    );
    assert_ne!(shell.run("k3s_convert_sqlite").status, 0);
    let ran = shell.run("k3s_convert_sqlite; k3s_convert_sqlite");
    assert_eq!((ran.status, fs::read_to_string(shell.path("copies")).unwrap().as_str()), (0, "copy\n"), "{}", ran.err);
    assert_eq!(shell.run("k3s_restore_sqlite").status, 0);
    let files = ["started-with", "k3s/server/db/state.db"].map(|name| fs::read_to_string(shell.path(name)).unwrap());
    assert_eq!(files, ["state.db\n", "checkpointed\n"]);
}

#[test]
fn nothing_is_copied_without_a_backup() {
    let shell = server("touch copied");
    shell.program("tar", "exit 2");
    assert!(shell.run("k3s_convert_sqlite").err.contains("expected a backup of the database"));
    assert!(!shell.path("copied").exists());
    assert_runs_on_sqlite(&shell);
}

#[test]
fn an_agent_with_a_running_kubelet_gets_the_time_until_its_next_status_report() {
    // The clock advances only in `sleep`. The unit becomes active after `seconds`.
    let wait = |seconds: u32, kubelet: &str| {
        let mocks = format!(
            "sleep() {{ SECONDS=$((SECONDS + ${{1/0.5/1}})); }}\nservice_runs() {{ [ $SECONDS -ge {seconds} ]; }}\ntcp_connects() {{ {kubelet}; }}\n\
             journalctl() {{ :; }}\nsystemctl() {{ echo activating; }}"
        );
        Shell::new(&mocks).run("k3s_wait_for_agent k3s-agent 180")
    };
    let late = wait(460, "true");
    assert!(late.status == 0 && late.out.contains("waits for its next status report"), "{}", late.err);
    assert!(wait(460, "false").err.contains("found the state activating, and no kubelet"));
    assert!(wait(900, "true").err.contains("expected k3s-agent to be active"));
    assert_eq!(wait(20, "false").status, 0);
}
