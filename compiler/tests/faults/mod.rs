//! What a plan does when something is not as it expects. Each case is a script that runs a plan in namespaces, with a real kubectl and mocks
//! of all else (`lab/world.sh`). One can be run alone: `bash compiler/tests/faults/NAME.sh . target/debug/replank`.

use std::process::Command;

use crate::house::{files, root};

fn run_case(name: &str, only: &str) {
    let kubectl = std::env::var_os("REPLANK_KUBECTL").map_or_else(|| root().join("target/kubectl/1.34"), Into::into);
    let mut command = Command::new("bash");
    command.arg(root().join(format!("compiler/tests/faults/{name}.sh"))).arg(root()).arg(env!("CARGO_BIN_EXE_replank"));
    let output = command.env("REPLANK_KUBECTL", kubectl).env("ONLY", only).output().unwrap();
    let text = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    assert!(output.status.success() && text.lines().any(|line| line.starts_with("right: ")), "{name}: {text}");
}

macro_rules! cases {
    ($($test:ident)*) => {
        const CASES: &[&str] = &[$(stringify!($test)),*];
        $(#[test] fn $test() { run_case(&stringify!($test).trim_start_matches("as_root_").replace('_', "-"), ""); })*
    };
}

cases! {
    as_root_another_cluster_after_the_first_step
    as_root_another_machine_at_the_address
    as_root_check_with_full_tmp
    as_root_clean_up_of_reused_machine
    as_root_clones
    as_root_collect_secrets
    as_root_context_changed_before_rollback
    as_root_control
    as_root_cordons_after_interrupt
    as_root_detached_playbook_keeps_lock
    as_root_docker_does_not_respond
    as_root_every_query_fails
    as_root_failed_machine_is_named
    as_root_failed_rollback_stays_done
    as_root_failure_is_short
    as_root_fence_ready_node
    as_root_fresh_runner_takes_backups
    as_root_full_disk_lock
    as_root_hook_before_the_first_step
    as_root_join_outlives_interrupt
    as_root_killed_process_group
    as_root_lease_gate_fails_open
    as_root_longhorn_replica_stays
    as_root_member_is_not_reset
    as_root_mounts_and_links
    as_root_next_plan_of_the_same_name
    as_root_only_key_of_a_ca
    as_root_other_cluster_ends_record
    as_root_output_becomes_code
    as_root_own_disk_for_datastore
    as_root_prefixes_and_text
    as_root_progress_not_written
    as_root_record_has_other_clusters
    as_root_repeat_after_reset
    as_root_second_workstation
    as_root_share_below_data_directory
    as_root_snapshots
    as_root_sqlite_restore_cut
    as_root_stale_prompt
    as_root_storage_gate_fails_open
    as_root_swapped_addresses
    as_root_token_in_arguments
    as_root_two_copies_of_the_record
    as_root_unfinished_migration
    as_root_volume_match_fields
    as_root_worse_than_degraded
}

/// Each half takes minutes. In a module of its own, the sweep is not part of `./test rehearsals faults::as_root_`.
mod sweep {
    #[test]
    fn as_root_no_check_of_the_first_half_passes_when_a_query_fails() {
        super::run_case("sweep", "0 2");
    }

    #[test]
    fn as_root_no_check_of_the_second_half_passes_when_a_query_fails() {
        super::run_case("sweep", "1 2");
    }
}

#[test]
fn every_script_is_a_test_and_passes_shellcheck() {
    let scripts: Vec<_> = files("compiler/tests/faults").into_iter().map(|(path, _)| path).filter(|path| path.ends_with(".sh")).collect();
    let names = scripts.iter().filter_map(|path| path.strip_prefix("compiler/tests/faults/")?.strip_suffix(".sh"));
    for name in names.filter(|name| !name.contains('/') && *name != "sweep") {
        assert!(CASES.contains(&format!("as_root_{}", name.replace('-', "_")).as_str()), "add {name} to `cases!`");
    }
    let output = Command::new("shellcheck")
        .args(["--format=gcc", "compiler/tests/faults/lab/mock"])
        .args(scripts)
        .current_dir(root())
        .output()
        .unwrap();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
}
