//! One cluster in the layouts that teams give their inventories. Ansible itself reads the result of each plan.

use std::process::Command;

use replank::pipeline::{self, Refusal};
use serde_json::{Value, json};

use super::site::Site;
use super::{INVENTORY, outcome, source, spec};

pub const YAML: &str = "\
# Production
all:
    hosts:
        m1:
            ansible_host: 10.0.1.1  # rack 1
        m2:
            ansible_host: 10.0.1.2
        m3:
            ansible_host: 10.0.1.3
        # Workers
        w1:
            ansible_host: 10.0.2.1

            node_labels:
                # For the database.
                disk: ssd
        \"w2\": {ansible_host: 10.0.2.2}
        bastion:
            ansible_host: 192.0.2.1
    children:
        kube_control_plane:
            hosts:
                m1:
                m2:
                m3:
        kube_node:
            hosts:
                w1:
                w2:
                # w9:
        etcd:
            hosts:
                m1:
                m2:
                m3:
        storage:
            hosts:
                w1:
";

pub const RANGES: &str = "\
[all]
m[1:3] ansible_user=ops
w[1:2]:2222 ansible_user=ops

[kube_control_plane]
m[1:3]

[etcd]
m[1:3]

[kube_node]
w[1:2]
";

const UNGROUPED: &str = "\
m1 ip=10.0.1.1\nm2 ip=10.0.1.2\nm3 ip=10.0.1.3\nw1 ip=10.0.2.1\nw2 ip=10.0.2.2
[kube_control_plane]\nm1\nm2\nm3\n[etcd]\nm1\nm2\nm3\n[kube_node]\nw1 # the first\nw2\n";

const NESTED: &str = "\
kube_control_plane:\n  children:\n    masters:\netcd:\n  children:\n    masters:
kube_node:\n  children:\n    workers:
masters:\n  hosts:\n    m1: {ip: 10.0.1.1}\n    m2: {ip: 10.0.1.2}\n    m3: {ip: 10.0.1.3}
workers:\n  hosts:\n    w[1:2]:\n      zone: a\n";

fn layouts() -> [String; 5] {
    [INVENTORY, YAML, RANGES, UNGROUPED, NESTED].map(str::to_owned)
}

fn groups(site: &Site) -> Value {
    let output =
        Command::new("ansible-inventory").arg("-i").arg(site.path("hosts")).arg("--list").env("LC_ALL", "C.UTF-8").output().unwrap();
    assert!(output.status.success() && output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
    let listed: Value = serde_json::from_slice(&output.stdout).unwrap();
    fn hosts(listed: &Value, group: &str) -> Vec<String> {
        let names = |key: &str| listed[group][key].as_array().into_iter().flatten().map(|name| name.as_str().unwrap().to_owned());
        names("hosts").chain(names("children").flat_map(|child| hosts(listed, &child))).collect()
    }
    json!(["kube_control_plane", "etcd", "kube_node"].map(|group| hosts(&listed, group).join(" ")))
}

#[test]
fn ansible_finds_the_target_in_every_layout_after_the_edits_of_a_plan() {
    for layout in layouts() {
        let site = Site::new(&spec("m2 m3 m4", "w2 w3"), layout.as_bytes());
        site.edited();
        assert_eq!(groups(&site), json!(["m2 m3 m4", "m2 m3 m4", "w2 w3"]), "{}", site.read("hosts"));
    }
}

#[test]
fn a_file_is_as_before_when_all_machines_have_been_reinstalled() {
    for layout in layouts() {
        let site = Site::new(&spec("m1* m2* m3*", "w1* w2*"), layout.as_bytes());
        assert!(site.steps_that_edit().len() > 2, "the first control plane changes its place twice");
        assert_eq!(String::from_utf8(site.edited()).unwrap(), layout);
    }
}

/// The compiler reads each edited file again, and refuses the plan if it is not as intended.
#[test]
fn no_move_is_refused_for_a_usual_layout() {
    for layout in layouts() {
        for (control_planes, workers) in
            [("m4 m5 m6", "w3"), ("m1 m2 m3 m4 m5", "w1 w2"), ("m3 m1 m2", "w2*"), ("m2 m3 w1*", "w2 m1*"), ("m2", "w1")]
        {
            let refusal = outcome(&spec(control_planes, workers), layout.as_bytes()).err().unwrap_or_default();
            assert!(refusal.is_empty() || refusal.contains("error[V") && !refusal.contains("L113"), "{layout}{control_planes}: {refusal}");
        }
    }
}

/// Lines are dropped, repeated, exchanged and indented. A plan that results must be one whose edits the library can make.
#[test]
#[ignore = "half a minute: ./test release"]
fn a_damaged_layout_is_refused_or_edited() {
    let (spec, mut state, mut plans) = (spec("m2 m3 m4", "w2 w3"), 1_u64, 0);
    let mut below = |limit: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % limit
    };
    for layout in layouts().iter().cycle().take(200) {
        let mut lines: Vec<String> = layout.lines().map(str::to_owned).collect();
        let (one, other) = (below(lines.len()), below(lines.len()));
        match below(4) {
            0 => drop(lines.remove(one)),
            1 => lines.insert(one, lines[other].clone()),
            2 => lines.swap(one, other),
            _ => lines[one].insert_str(0, ["  ", "\t", "# ", "- ", "é"][below(5)]),
        }
        let inventory = lines.join("\n");
        match pipeline::judge(&source(&spec, inventory.as_bytes())) {
            Ok(_) => {
                plans += 1;
                if plans % 5 == 0 {
                    Site::new(&spec, inventory.as_bytes()).edited();
                }
            }
            Err(refusal) => assert!(!matches!(refusal, Refusal::Bug(_)), "{inventory}"),
        }
    }
    assert!((20..180).contains(&plans), "{plans}");
}
