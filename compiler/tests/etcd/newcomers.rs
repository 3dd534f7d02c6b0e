//! What all members must be told alike is compared before the first change: by value, with an etcd that runs, whichever way it is told.

use super::machine::{Machine, commands, done, plan, refused};

const STEP: &str = "20-back-up/etcd";

/// The comparison on `a`, of a spec with these flags.
fn comparison(flags: &str) -> Vec<String> {
    let edit = format!("etcd: {{flags: {{{flags}}}, tls: none");
    commands(&plan(&[("etcd: {tls: none", &edit)]), STEP, "preconditions", "a runs with the flags")
}

#[test]
fn a_member_agrees_with_the_spec_by_value_and_both_ways() {
    let mut machine = Machine::new();
    let flags = ["--quota-backend-bytes=4294967296", "--enable-v2", "--metrics", "basic", "--logger=zap"];
    let pid = machine.start_etcd("etcd", "var/lib/etcd", &flags, &[("ETCD_HEARTBEAT_INTERVAL", "150"), ("ETCD_ROOT_PASSWORD", "hidden")]);
    machine.is_service(pid);
    let run = |flags: &str| machine.run(&comparison(flags));
    let all = "quota-backend-bytes: 4294967296, enable-v2: true, heartbeat-interval: 150";
    done(&run(all));
    // flannel and whoever else asks the v2 API gets no answer from a newcomer without it.
    refused(
        &run("quota-backend-bytes: 4294967296, heartbeat-interval: 150"),
        "not in the spec: enable-v2=true\nexpected etcd on a to run with the settings of the spec",
    );
    refused(&run(&all.replace("4294967296", "8589934592")), "quota-backend-bytes=4294967296");
    refused(&run(&format!("{all}, snapshot-count: 5000")), "only in the spec: snapshot-count=5000\n");
}

#[test]
fn where_etcd_reads_a_configuration_its_flags_are_those_of_that_file() {
    let mut machine = Machine::new();
    let text = "name: a # of its own\nquota-backend-bytes: 4294967296\nauto-compaction-retention: \"1\"\ncors:\nclient-transport-security:\n  client-cert-auth: true\n";
    let file = machine.write("etc/etcd/etcd.yml", text);
    let pid = machine.start(
        std::process::Command::new("bash")
            .args(["-c", "while sleep 1; do :; done", "etcd", "--config-file"])
            .arg(file)
            .env("ETCD_SNAPSHOT_COUNT", "1"),
    );
    machine.is_service(pid);
    done(&machine.run(&comparison("quota-backend-bytes: 4294967296, auto-compaction-retention: 1")));
    refused(&machine.run(&comparison("quota-backend-bytes: 4294967296")), "etc/etcd/etcd.yml line 3\n");
}

#[test]
fn newcomers_tell_of_themselves_where_the_others_do() {
    let plan = plan(&[("etcd: {tls: none", "etcd: {flags: {listen-metrics-urls: \"http://192.0.2.11:2381\"}, tls: none")]);
    assert!(plan.file("steps/30-grow-etcd/d/etcd.service").contains("--listen-metrics-urls http://192.0.2.14:2381 "));
    let before = plan.calls(STEP, "preconditions");
    assert!(before.contains("b: etcd_assert_flags listen-metrics-urls=http://192.0.2.12:2381\n"), "{before}");
}

#[test]
fn a_processor_that_etcd_does_not_support_is_told_by_its_variable() {
    let plan = plan(&[("etcd: {tls: none", "etcd: {flags: {unsupported-arch: arm64}, tls: none")]);
    let unit = plan.file("steps/30-grow-etcd/d/etcd.service");
    assert!(unit.contains("\nEnvironment=ETCD_UNSUPPORTED_ARCH=arm64\n") && !unit.contains("--unsupported-arch"), "{unit}");
}

#[test]
fn data_that_will_be_deleted_is_that_of_the_member() {
    let mut machine = Machine::new();
    let look = |machine: &Machine| machine.run(&commands(&plan(&[]), STEP, "preconditions", "The data of c is in the directory"));
    let pid = machine.start_etcd("etcd", "mnt/etcd", &[], &[]);
    machine.is_service(pid);
    machine.write("var/lib/etcd/member/snap/db", "of another etcd");
    refused(&look(&machine), "set cluster.etcd.dataDir");
    let pid = machine.start_etcd("etcd", "var/lib/etcd-a", &[], &[]);
    machine.is_service(pid);
    std::fs::remove_dir_all(machine.path("var/lib/etcd")).unwrap();
    std::os::unix::fs::symlink(machine.path("var/lib/etcd-a"), machine.path("var/lib/etcd")).unwrap();
    done(&look(&machine));
}
