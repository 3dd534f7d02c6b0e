//! Random inventories are read as `ansible-inventory --list` reads them.

use std::fs;
use std::process::{Command, Stdio};

use indexmap::IndexSet;
use proptest::prelude::*;
use proptest::test_runner::{RngAlgorithm, TestRng};
use rayon::prelude::*;
use serde_json::{Map, Value, json};

use super::Files;

/// A group may have those after it as children.
const GROUPS: [&str; 8] = ["k8s_cluster", "etcd", "kube_node", "kube_control_plane", "zone_b", "rack_2", "rack_1", "rack_3"];

/// Patterns, with the hosts that they stand for.
const PATTERNS: [(&str, &[&str]); 7] = [
    ("m2", &["m2"]),
    ("m1:2201", &["m1"]),
    ("w[08:10]", &["w08", "w09", "w10"]),
    ("w09", &["w09"]),
    ("s[1:9:4]", &["s1", "s5", "s9"]),
    ("r[a:b]-[1:2]", &["ra-1", "ra-2", "rb-1", "rb-2"]),
    ("last", &["last"]),
];

fn variables(random: &mut TestRng) -> Map<String, Value> {
    let user = random.random_bool(0.4).then(|| ("ansible_user".to_owned(), json!(format!("user{}", random.random_range(0..100)))));
    let port = random.random_bool(0.3).then(|| ("ansible_port".to_owned(), json!(random.random_range(2000..2100))));
    user.into_iter().chain(port).collect()
}

fn ini_line(variables: &Map<String, Value>, between: &str) -> String {
    variables.iter().map(|(name, value)| format!("{between}{name}={value}")).collect()
}

fn inventory(seed: u8) -> Files {
    let mut random = TestRng::from_seed(RngAlgorithm::ChaCha, &[seed; 32]);
    let (mut files, mut yaml, mut ini) = (Files::default(), Map::new(), String::new());
    for (at, group) in ["all"].into_iter().chain(GROUPS).enumerate() {
        let patterns =
            PATTERNS.iter().filter(|(pattern, _)| random.random_bool(0.25) || (group, *pattern) == ("kube_control_plane", "last"));
        let patterns: Vec<&str> = patterns.map(|(pattern, _)| *pattern).collect();
        let hosts: Map<String, Value> = patterns.into_iter().map(|pattern| (pattern.to_owned(), variables(&mut random).into())).collect();
        let children: Vec<&str> = GROUPS[at..].iter().copied().filter(|_| random.random_bool(0.25)).collect();
        let (own, in_file) = (variables(&mut random), variables(&mut random));
        let lines: String =
            hosts.iter().map(|(pattern, own)| format!("{pattern}{}  # a=b\n", ini_line(own.as_object().unwrap(), "\t"))).collect();
        ini += &format!("[{group}]\n{lines}[{group}:children]\n{}\n[{group}:vars]{}\n", children.join("\n"), ini_line(&own, "\n"));
        let children: Map<String, Value> = children.into_iter().map(|child| (child.to_owned(), Value::Null)).collect();
        yaml.insert(group.to_owned(), json!({"hosts": hosts, "children": children, "vars": own}));
        if !in_file.is_empty() {
            let path = format!("group_vars/{group}{}", ["", ".yml", "/main.yaml"][random.random_range(0..3)]);
            files = files.with(&path, &serde_yaml::to_string(&in_file).unwrap());
        }
    }
    for (number, host) in PATTERNS.iter().flat_map(|(_, hosts)| *hosts).enumerate() {
        let mut own = if random.random_bool(0.3) { variables(&mut random) } else { Map::new() };
        own.insert("ip".to_owned(), json!(format!("10.0.0.{}", number + 1)));
        files = files.with(&format!("host_vars/{host}.yml"), &serde_yaml::to_string(&own).unwrap());
    }
    if seed.is_multiple_of(2) { files.with("hosts.ini", &ini) } else { files.with("hosts.yaml", &serde_yaml::to_string(&yaml).unwrap()) }
}

fn listed(files: &Files) -> Value {
    let directory = tempfile::tempdir().unwrap();
    for (path, text) in &files.0 {
        fs::create_dir_all(directory.path().join(path).parent().unwrap()).unwrap();
        fs::write(directory.path().join(path), text).unwrap();
    }
    let mut command = Command::new("ansible-inventory");
    command.args(["--list", "-i", &files.0.last().unwrap().0]).current_dir(&directory).stdin(Stdio::null());
    let output = command.env("LC_ALL", "C.UTF-8").env("ANSIBLE_HOME", directory.path()).env("HOME", directory.path()).output().unwrap();
    serde_json::from_slice(&output.stdout).unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)))
}

/// The hosts of a group, then those of its children, level by level.
fn hosts<'l>(list: &'l Value, group: &'l str) -> IndexSet<&'l str> {
    let names = |group: &str, key: &str| list[group][key].as_array().into_iter().flatten().map(|name| name.as_str().unwrap());
    let (mut groups, mut next) = (IndexSet::from([group]), 0);
    while let Some(group) = groups.get_index(next).copied() {
        groups.extend(names(group, "children"));
        next += 1;
    }
    groups.into_iter().flat_map(|group| names(group, "hosts")).collect()
}

fn compare(seed: u8) {
    let files = inventory(seed);
    let list = listed(&files);
    let control_planes = hosts(&list, "kube_control_plane");
    let workers: IndexSet<&str> = hosts(&list, "kube_node").difference(&control_planes).copied().collect();
    for spec in [files.spec(), Files::default().with("list.json", &list.to_string()).spec()] {
        for (role, expected) in [("controlPlane", &control_planes), ("workers", &workers), ("etcd", &hosts(&list, "etcd"))] {
            assert_eq!(
                spec["source"][role].as_array().cloned().unwrap_or_default(),
                Vec::from_iter(expected.iter().copied()),
                "seed {seed}: {role}"
            );
        }
        for (name, machine) in spec["machines"].as_object().unwrap() {
            let theirs = &list["_meta"]["hostvars"][name];
            let ours = |key: &str| machine["ssh"].get(key).or(spec["ssh"].get(key)).cloned();
            assert_eq!(machine["address"], theirs["ip"], "seed {seed}: {name}");
            assert_eq!(ours("port").unwrap_or(json!(22)), theirs.get("ansible_port").cloned().unwrap_or(json!(22)), "seed {seed}: {name}");
            // Without the variable, Ansible logs in as the local user, whom no file names.
            if let Some(user) = theirs.get("ansible_user") {
                assert_eq!(ours("user").as_ref(), Some(user), "seed {seed}: {name}");
            }
        }
    }
}

#[test]
fn random_inventories_are_read_as_ansible_reads_them() {
    // In the inventory of 14, one host has neither a port nor `ansible_host`, and all others have a port.
    (0..8).into_par_iter().chain([14]).for_each(compare);
}

#[test]
#[ignore = "two minutes: ./test release"]
fn many_random_inventories_are_read_as_ansible_reads_them() {
    (8..=255).into_par_iter().for_each(compare);
}
