//! The functions with which the workers of a wave share the state from before it. `kube` prints files.

use std::fs;

use crate::library::Shell;

const KUBE: &str = r#"PLAN_ACCEPTED_FINDINGS=''
mkdir -p "$(record_directory)"
kube_list() { cat replicas; }
kube() {
  case "$*" in
    api-versions) echo longhorn.io/v1beta2 ;;
    'get nodes'*CORDONED*) cat nodes ;;
    'get nodes'*) cut -d ' ' -f 1 nodes ;;
    'get pods'*) echo "shop ReplicaSet $(cat "on-${4#*nodeName=}") 5d" ;;
    'get -f'*) cat > /dev/null; cat states ;;
    *) echo "$*" ;;
  esac
}"#;

fn shell(file: &str, text: &str) -> Shell {
    let shell = Shell::new(KUBE);
    fs::write(shell.path(file), text).unwrap();
    shell
}

#[test]
fn a_repeated_step_does_not_cordon_a_worker_that_has_joined_again() {
    let shell = shell("nodes", "a 1 <none>\nb 2 <none>\nc 3 <none>\n");
    assert_eq!(shell.run("wave_cordon 2 a a,b").out, "cordon a b\n");
    fs::write(shell.path("nodes"), "a 4 <none>\nb 2 <none>\nc 3 <none>\n").unwrap();
    assert_eq!(shell.run("wave_cordon 2 b a,b").out, "cordon b\n");
}

#[test]
fn the_last_rollback_of_a_wave_uncordons_what_the_wave_has_cordoned() {
    let shell = shell("nodes", "a 1 <none>\nb 2 <none>\nc 3 true\n");
    shell.run("for name in a b c; do wave_cordon 2 $name a,b,c; done").says(0, &[]);
    assert_eq!(shell.run("wave_restore_cordons 2 a").out, "cordon a\na stays cordoned until the other workers of wave 2 are rolled back\n");
    shell.run("wave_restore_cordons 2 b").says(0, &["b stays cordoned"]);
    assert_eq!(shell.run("wave_restore_cordons 2 c").out, "cordon c\nuncordon a b\n");
    assert_eq!(shell.run("wave_restore_cordons 2 c").says(0, &[]).out, "");
}

#[test]
fn a_worker_waits_for_the_pods_from_before_the_first_drain_of_its_wave() {
    let shell = shell("states", "shop ReplicaSet web 3 3\n");
    shell.run("echo web | tee on-a > on-b; PLAN_STEP=a; wave_save_workloads 2 a").says(0, &[]);
    fs::write(shell.path("states"), "shop ReplicaSet web 3 2\n").unwrap();
    assert_eq!(shell.run("wave_save_workloads 2 b; cat \"$(record_file workloads)\"").out, "shop ReplicaSet web 5d 3\n");
}

#[test]
fn the_health_is_not_checked_again_right_after_another_worker_has_begun_to_drain() {
    let shell = Shell::new(&format!("{KUBE}\nworkloads_are_no_worse() {{ false; }}"));
    let check = "if wave_is_no_worse 2 a,b file; then echo passes; else echo waits; fi";
    let script = format!("{check}; file=$(wave_file 2 workloads); touch \"$file\"; {check}; touch -d '6 minutes ago' \"$file\"; {check}");
    assert_eq!(shell.run(&script).out, "waits\npasses\nwaits\n");
}

#[test]
fn the_node_with_the_most_room_is_spared() {
    let shell = Shell::new(&format!("{KUBE}\nnode_running_pods() {{ cat pods; }}\nnode_capacities() {{ printf '%s\\n' 2 10 1; }}"));
    fs::write(shell.path("pods"), "a ReplicaSet\na DaemonSet\nb ReplicaSet\nb Job\nb ReplicaSet\nc ReplicaSet\n").unwrap();
    shell.run("wave_assert_capacity a a,b a,b 1").says(97, &["the 4 pods of a,b", "found capacity for 3"]);
    shell.run("wave_assert_capacity a a,b a,b 0").says(0, &["capacity for 13"]);
}

#[test]
fn a_longhorn_volume_may_have_several_replicas_in_a_wave_only_with_two_more_outside() {
    let volumes = [("one", "a c"), ("two", "a b c"), ("four", "a b c d")];
    let replicas: String = volumes.iter().flat_map(|(name, nodes)| nodes.split(' ').map(move |node| format!("{name}|{node}|\n"))).collect();
    let ran = shell("replicas", &(replicas + "two|d|2026-01-01T00:00:00Z\n")).run("wave_assert_replicas a,b");
    ran.says(97, &["problem: wave-replicas/two: one wave drains its replicas on a b, and leaves 1"]);
    assert_eq!(ran.err.matches("problem").count(), 1, "{}", ran.err);
}

#[test]
fn the_drains_of_one_operation_run_in_parallel_and_all_end_before_a_failure_is_reported() {
    let meet = "node_drain() { touch $1; wait_until 60 1 test -e a -a -e b -a -e c; [ $1 != a ]; touch $1.drained; }";
    let shell = Shell::new(meet);
    shell.run("wave_drain a,b,c 900").says(97, &["found failures for a;"]);
    assert_eq!(["a", "b", "c"].map(|name| shell.path(&format!("{name}.drained")).exists()), [false, true, true]);
    shell.run("wave_drain b,c 900").says(0, &[]);
}

#[test]
fn one_operation_waits_for_the_workloads_of_all_its_workers() {
    let shell = shell("states", "shop ReplicaSet one 1 1\nshop ReplicaSet two 1 <none>\n");
    let saved = shell.run("echo one > on-a; echo two > on-b; wave_save_workloads 2 a,b; cat \"$(record_file workloads)\"").out;
    assert_eq!(saved, "shop ReplicaSet one 5d 1\nshop ReplicaSet two 5d 0\n");
}

const IN_A_WAVE: &str = "PLAN_API_SERVER=a REPLANK_SCRATCH=$PWD; mkdir -p wave results
requests() { [ \"$(find wave -name '*.request' | wc -l)\" -ge \"$1\" ]; }";

#[test]
fn workers_share_a_query_only_if_it_begins_after_they_have_asked() {
    let script = "query() { echo x >> calls; grep -c . calls; wait_until 60 0.1 test -e released; }
        coalesce query > first & wait_until 60 0.1 test -e calls
        for name in a b c; do coalesce query > $name & done
        wait_until 60 0.1 requests 4; touch released; wait; cat first a b c; ls wave";
    assert_eq!(Shell::new(IN_A_WAVE).run(script).out, "1\n2\n2\n2\n");
}

#[test]
fn a_failed_query_is_shared_with_no_worker_and_a_dead_worker_holds_none_up() {
    let shell = Shell::new(IN_A_WAVE);
    let script = "query() { if mkdir tried 2> /dev/null; then echo part; return 3; fi; echo whole; }
        true & wait; ln -s $! \"wave/$(checksum <<< 'a query').lock\"
        for name in a b; do { coalesce query || echo failed; } > $name & done; wait; sort a b";
    assert_eq!(shell.run(script).out, "failed\nwhole\n");
}

#[test]
fn a_slow_query_holds_no_other_query_up() {
    let script = "slow() { touch begun; wait_until 60 0.1 test -e released; echo slow; }
        coalesce slow > late & wait_until 60 0.1 test -e begun; coalesce echo quick; touch released; wait; cat late";
    assert_eq!(Shell::new(IN_A_WAVE).run(script).out, "quick\nslow\n");
}

#[test]
fn the_lock_of_the_next_holder_is_not_removed_for_one_that_has_ended() {
    let script = "true & wait; ln -s $! lock; kill() { ln -sf $$ lock; return 1; }; turn_pause $((SECONDS - 3)) lock; [ \"$(readlink lock)\" = $$ ] && echo kept";
    assert_eq!(Shell::new(IN_A_WAVE).run(script).out, "kept\n");
}

#[test]
fn eight_commands_have_a_turn_and_another_one_waits_for_its_time() {
    let script = "mkdir turns; hold() { touch held.$1; wait_until 60 0.1 test -e released; }; held() { set -- held.*; [ $# = 8 ]; }
        for number in {1..9}; do in_turn drains 60 hold $number & done
        wait_until 60 0.1 held; in_turn drains 1 echo late; in_turn queries 60 echo other; held && echo eight
        touch released; wait; ls held.* | grep -c .; ls turns";
    assert_eq!(Shell::new(IN_A_WAVE).run(script).out, "late\nother\neight\n9\n");
}

#[test]
fn a_drain_takes_turns_until_it_ends_or_fails_or_its_time_is_over() {
    let shell = Shell::new(&format!("{IN_A_WAVE}\nmkdir -p turns; rm -f calls; sleep() {{ SECONDS=$((SECONDS + 60)); }}"));
    let turns = |statuses: &str, seconds: u32| {
        let turn = format!("drain_for_a_turn() {{ echo x >> calls; local all=(0 {statuses}); return \"${{all[$(grep -c . calls)]}}\"; }}");
        shell.run(&format!("{turn}; (drain_in_turns a {seconds}) > /dev/null || echo failed; grep -c . calls")).out
    };
    assert_eq!([turns("75 75 0", 900), turns("75 1", 900), turns("75 75 0", 30)], ["3\n", "failed\n2\n", "failed\n2\n"]);
}

#[test]
fn a_turn_shows_why_a_pod_is_not_evicted_and_not_its_own_timeout() {
    let causes = "error when evicting pods/b (will retry after 5s): Cannot evict pod\nInternal error occurred: failed calling webhook: context deadline exceeded\n";
    let timeout = "pod/b\nThere are pending nodes to be drained:\n a\nerror when evicting pods/b: global timeout reached: 1m0s\n";
    let shell = Shell::new(&format!("{IN_A_WAVE}\ndrain_for() {{ printf %s '{causes}{timeout}' >&2; return 1; }}"));
    assert_eq!(shell.run("drain_for_a_turn a 0 2>&1 || echo $?").out, format!("{causes}75\n"));
    assert_eq!(shell.run("drain_for_a_turn a 60 2>&1 || echo $?").out, format!("{causes}{timeout}1\n"));
}

#[test]
fn the_drains_of_one_command_take_turns_from_nine_workers_on_and_later_commands_do_not() {
    let shell = Shell::new(&format!("{IN_A_WAVE}\nnode_drain() {{ if turn_is_needed; then echo turn; fi; }}"));
    assert_eq!(shell.run("wave_drain a,b,c,d,e,f,g,h 9").out, "");
    assert_eq!(shell.run("wave_drain a,b,c,d,e,f,g,h,i 9; turn_is_needed || echo none").out, "turn\n".repeat(9) + "none\n");
}

#[test]
fn a_result_is_remembered_for_its_time_and_a_failure_not_at_all() {
    let shell = Shell::new(&format!("{IN_A_WAVE}\nquery() {{ echo x >> calls; grep -c . calls; }}"));
    shell.run("remembered 60 key fail a b").says(97, &["expected a"]);
    assert_eq!(
        shell.run("remembered 60 key query; remembered 60 key query; remembered 0 other query; remembered 0 other query").out,
        "1\n1\n2\n3\n"
    );
}

#[test]
fn a_model_whose_description_breaks_off_is_neither_used_nor_remembered() {
    let model = "models_entry() { echo a; }\nmodels_add_row() { true; }\nrecord_plan() { echo plan; }\nkube() { true; }";
    let shell = Shell::new(&format!("{IN_A_WAVE}\n{model}\non_machine() {{ echo 'role worker'; cat files || return 97; }}"));
    let select = "model_select a worker b; model_fact file";
    shell.run(select).says(97, &["files"]);
    assert_eq!(shell.run(&format!("echo 'file /etc/a' > files; {select}")).out, "/etc/a\n");
}

#[test]
fn pods_are_listed_in_pages_and_a_page_that_is_missing_is_an_error() {
    let pages = r#"kube() { case $* in *continue=two) cat two ;; *) printf 'a\n\nPodList=two' ;; esac; }
        kubectl() { sed 's/^{.*"page"://; s/}$//'; }"#;
    let shell = Shell::new(pages);
    assert_eq!(shell.run("printf 'b\\n\\nPodList=' > two; pods_list 'pods?' template").out, "a\nb\n");
    shell.run(": > two; pods_list 'pods?' template").says(97, &["expected a list of pods"]);
    shell.run("rm two; pods_list 'pods?' template").says(97, &["expected the list of pods"]);
}
