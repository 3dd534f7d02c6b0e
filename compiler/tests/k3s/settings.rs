//! Before anything changes, k3s of every node is compared with the spec by value: ordinary clusters pass, however they were set up, and a value
//! that the plan would lose stops it.

use std::sync::LazyLock;

use super::node::Node;
use crate::kubeadm::compiled::{Compiled, changed, of};

const SPEC: &str = include_str!("../../../examples/k3s-replace-one/migration.yaml");
const SETTINGS: &str = "        datastore: external
        serverConfig:
          disable: [traefik, servicelb]
          kube-apiserver-arg: [audit-log-maxage=30]
          write-kubeconfig-mode: \"0644\"
        agentConfig:
          kubelet-arg: [max-pods=200]
";

static PLAN: LazyLock<Compiled> = LazyLock::new(|| of(&changed(SPEC, &[("        datastore: external\n", SETTINGS)])));

const EACH: [&str; 4] =
    ["--disable=traefik", "--disable=servicelb", "--kube-apiserver-arg=audit-log-maxage=30", "--write-kubeconfig-mode=644"];
const CONFIG: &str = "/etc/rancher/k3s/config.yaml";
const VARIABLES: &str = "/etc/systemd/system/k3s.service.env";

fn compare(node: &Node, arguments: &str) -> Result<String, String> {
    let certificates = [("CAFILE", "ca.crt"), ("CERTFILE", "client.crt"), ("KEYFILE", "client.key")];
    let lines = certificates.map(|(name, file)| format!("K3S_DATASTORE_{name}=/etc/etcd/pki/{file}\n"));
    node.write("/etc/default/k3s", &node.here(&format!("K3S_DATASTORE_ENDPOINT=https://192.168.40.11:2379\n{}", lines.concat())));
    node.compare(&PLAN, "node-1", "192.168.40.11", arguments)
}

#[track_caller]
fn passes(what: &str, prepare: impl Fn(&Node)) {
    let node = Node::new();
    prepare(&node);
    assert_eq!(compare(&node, "k3s"), Ok(String::new()), "{what}");
}

/// Refused with exactly these settings, each on a line of its own.
#[track_caller]
fn stops(what: &str, lost: &[&str], prepare: impl Fn(&Node)) {
    let node = Node::new();
    prepare(&node);
    let said = compare(&node, "k3s").expect_err(what);
    // Where a setting stands is said behind it.
    let settings = said.lines().filter_map(|line| Some(line.split_once(" in the spec: ")?.1));
    let named: Vec<&str> = settings.map(|line| line.split_once(" in /").map_or(line, |(setting, _)| setting)).collect();
    assert_eq!(named, lost, "{what}: {said}");
}

#[test]
fn ordinary_servers_pass_however_they_were_set_up() {
    passes("flags with an equals sign", |node| node.unit("k3s", &EACH));
    passes("flags and values apart", |node| {
        node.unit("k3s", &["--disable", "traefik", "--disable", "servicelb", "--kube-apiserver-arg", "audit-log-maxage=30", EACH[3]]);
    });
    passes("several values in one flag", |node| node.unit("k3s", &["--disable", "traefik,servicelb", EACH[2], EACH[3]]));
    passes("a name that k3s had before", |node| node.unit("k3s", &["--no-deploy", "traefik", EACH[1], EACH[2], EACH[3]]));
    passes("what a server is told besides", |node| {
        let own = ["--node-name", "node-1", "--node-ip", "192.168.40.11", "--server=https://node-2:6443", "--tls-san", "192.168.40.10"];
        node.unit("k3s", &[&EACH[..], &own, &["--cluster-init", "--https-listen-port=6443", "--disable-kube-proxy=false"]].concat());
    });
    passes("variables", |node| {
        node.unit("k3s", &EACH[..3]);
        node.write(VARIABLES, "K3S_TOKEN='K10a::server:b'\nK3S_DATASTORE_ENDPOINT='https://x:2379'\nK3S_KUBECONFIG_MODE='644'\n");
    });
    passes("lists in one line", |node| {
        node.unit("k3s", &[]);
        node.write(
            CONFIG,
            "disable: [traefik, \"servicelb\"]  # off\nkube-apiserver-arg: ['audit-log-maxage=30']\nwrite-kubeconfig-mode: \"0644\"\n",
        );
    });
    passes("lists in several lines", |node| {
        node.unit("k3s", &[]);
        let text = "# ours\n---\ntoken: \"a: b # c\"\ndisable:\n  - traefik # off\n\n  - servicelb\nkube-apiserver-arg:\n- 'audit-log-maxage=30'\nwrite-kubeconfig-mode: 0644\n";
        node.write(CONFIG, text);
    });
    passes("a list over two lines, line ends of another system", |node| {
        node.unit("k3s", &EACH[2..]);
        node.write(CONFIG, "disable: [traefik, # off\r\n  servicelb]\r\nsecrets-encryption: false\r\n");
    });
    passes("further files, of which one adds and one replaces", |node| {
        node.unit("k3s", &EACH[3..]);
        node.write(CONFIG, "disable: traefik\nkube-apiserver-arg: [audit-log-maxage=7]\n");
        node.write("/etc/rancher/k3s/config.yaml.d/10.yaml", "disable+: [servicelb]\n");
        node.write("/etc/rancher/k3s/config.yaml.d/20.yml", "kube-apiserver-arg: [audit-log-maxage=30]\n");
    });
    passes("flags add to the file, and count more", |node| {
        node.unit("k3s", &EACH[1..]);
        node.write(CONFIG, "disable: traefik\nwrite-kubeconfig-mode: \"0600\"\n");
    });
    passes("a proxy where the plan leaves it alone", |node| {
        node.unit("k3s", &EACH);
        node.write("/etc/sysconfig/k3s", "HTTPS_PROXY=http://proxy:3128\n");
    });
}

#[test]
fn a_value_that_would_be_lost_stops_the_plan() {
    let encryption = "kube-apiserver-arg=encryption-provider-config=/etc/k3s-encryption.yaml";
    stops("a second value of a list", &["disable=metrics-server", encryption], |node| {
        node.unit("k3s", &[&EACH[..], &["--disable", "metrics-server", &format!("--{encryption}")]].concat());
    });
    stops("a second value in the file", &["disable=metrics-server"], |node| {
        node.unit("k3s", &EACH);
        node.write(CONFIG, "disable:\n- metrics-server\n");
    });
    stops("a file that counts more, with the other ending", &["disable=local-storage", "disable=servicelb", "disable=traefik"], |node| {
        node.unit("k3s", &EACH[2..]);
        node.write(CONFIG, "disable: [traefik, servicelb]\n");
        node.write("/etc/rancher/k3s/config.yaml.d/site.YML", "disable: [local-storage]\n");
    });
    stops("another value", &["kube-apiserver-arg=audit-log-maxage=7", "kube-apiserver-arg=audit-log-maxage=30"], |node| {
        node.unit("k3s", &[EACH[0], EACH[1], "--kube-apiserver-arg=audit-log-maxage=7", EACH[3]]);
    });
    stops("a switch, and a name in the certificate", &["secrets-encryption=true", "tls-san=lb.example.org"], |node| {
        node.unit("k3s", &[&EACH[..], &["--secrets-encryption", "--tls-san", "lb.example.org"]].concat());
    });
    stops(
        "addresses of the machine that the spec does not know",
        &[
            "node-external-ip=203.0.113.7 (if only this machine has it: `machineConfig`, under node-1)",
            "node-ip=2001:db8::11 (if only this machine has it: `machineConfig`, under node-1)",
        ],
        |node| {
            node.unit("k3s", &[&EACH[..], &["--node-ip=192.168.40.11,2001:db8::11", "--node-external-ip=203.0.113.7"]].concat());
        },
    );
    stops("another address than the plan reaches it at", &["node-ip=192.168.41.11 (its `address` in the spec is 192.168.40.11)"], |node| {
        node.unit("k3s", &[&EACH[..], &["--node-ip=192.168.41.11"]].concat());
    });
    stops("a secret, which is not shown", &["vpn-auth=(not shown; move it into a file, and name that as vpn-auth-file)"], |node| {
        node.unit("k3s", &[&EACH[..], &["--vpn-auth", "geheim"]].concat());
    });
}

/// What nobody reads is not taken for nothing.
#[test]
fn what_is_not_understood_stops_the_plan() {
    for text in ["disable: &off [traefik]\n", "{disable: traefik}\n", "kubelet-arg: >\n  a=b\n", "disable: [traefik\n"] {
        let node = Node::new();
        node.unit("k3s", &EACH);
        node.write(CONFIG, text);
        let said = compare(&node, "k3s").expect_err(text);
        assert!(said.contains(&format!(" of {}", node.path(CONFIG).display())), "{text}: {said}");
    }
    let node = Node::new();
    node.unit("k3s", &EACH);
    node.write(
        "/etc/systemd/system/k3s.service.d/site.conf",
        "[Service]\nExecStart=\nExecStart=/usr/local/bin/k3s server --disable traefik\n",
    );
    assert!(compare(&node, "k3s").unwrap_err().contains("ExecStart in "));
    let node = Node::new();
    node.unit("k3s", &EACH);
    node.write(VARIABLES, "HTTPS_PROXY='http://user:geheim@proxy:3128'\n");
    let said = compare(&node, "k3s").unwrap_err();
    assert!(said.contains("HTTPS_PROXY in ") && !said.contains("geheim"), "{said}");
}

/// Its own addresses go with a machine that leaves; what the others take over from it does not.
#[test]
fn a_machine_that_leaves_is_asked_for_what_others_take_over() {
    let node = Node::new();
    node.unit("k3s", &[&EACH[..], &["--node-external-ip=203.0.113.7", "--node-label=rack=1"]].concat());
    assert!(compare(&node, "k3s leaves").is_ok());
    node.unit("k3s", &EACH[1..]);
    assert!(compare(&node, "k3s leaves").unwrap_err().contains("disable=traefik"));
}

/// `machineConfig` has the new address, and the running server the old one.
#[test]
fn the_own_address_of_a_machine_that_moves_is_not_compared() {
    let shell = crate::library::Shell::new("THIS_ADDRESS=192.0.2.13 PLAN_K3S_COPIES_SECRETS=''");
    let canonical = |mode: &str, address: &str| {
        let settings = format!("advertise-address={address}\nnode-external-ip={address}\ndisable=traefik");
        shell.run_with("k3s_canonical \"$1\" <<< \"$2\"", &[mode, &settings]).says(0, &[]).out.clone()
    };
    assert_eq!(canonical("moves", "192.0.2.13"), canonical("moves", "198.51.100.13"));
    assert!(canonical("moves", "192.0.2.13").contains("disable=traefik"));
    assert_ne!(canonical("rejoins", "192.0.2.13"), canonical("rejoins", "198.51.100.13"));
}

#[test]
fn agents_are_compared_with_what_the_spec_says_of_agents() {
    let node = Node::new();
    node.unit("k3s-agent", &["--kubelet-arg", "--max-pods=200"]);
    node.write("/etc/systemd/system/k3s-agent.service.env", "K3S_URL='https://node-1:6443'\nK3S_TOKEN='a'\n");
    assert!(compare(&node, "k3s-agent").is_ok());
    node.unit("k3s-agent", &["--kubelet-arg=max-pods=200", "--kubelet-arg=eviction-hard=memory.available<1Gi"]);
    let said = compare(&node, "k3s-agent").unwrap_err();
    assert!(said.contains("correct agentConfig in the spec") && said.contains("kubelet-arg=eviction-hard=memory.available<1Gi"), "{said}");
}

/// Every server is asked, before the first step that changes the cluster, and the agents that are changed later.
#[test]
fn everybody_whose_settings_are_written_is_compared_first() {
    let before = PLAN.calls("20-back-up/control-plane", "preconditions");
    for arguments in ["node-1 k3s", "node-2 k3s", "node-3 k3s leaves"] {
        assert!(before.contains(&format!("workstation: k3s_assert_settings {arguments}\n")), "{arguments}: {before}");
    }
    // The call on the workstation takes the expected settings to the machine.
    let node = Node::new();
    node.unit("k3s", &EACH[1..]);
    let refusal = compare(&node, "k3s").unwrap_err();
    assert_eq!(node.run(&PLAN.script("20-back-up/control-plane", "preconditions", "workstation", "k3s_assert_settings")), Err(refusal));
    let moves = of(&changed(
        include_str!("grow.yaml"),
        &[
            ("    workers: [agent-1]\n", "    workers: [agent-1]\n    joinAddress: server-1\n"),
            ("    virtualIp: [server-1,", "    joinAddress: virtualIp\n    virtualIp: [server-1,"),
        ],
    ));
    assert!(moves.file("steps/20-back-up/control-plane/machines").lines().any(|line| line.starts_with("agent-1 ")));
    assert!(moves.calls("20-back-up/control-plane", "preconditions").contains("workstation: k3s_assert_agent_settings\n"));
}

#[test]
fn a_server_with_another_kind_of_datastore_stops_the_plan_and_its_password_is_not_shown() {
    let node = Node::new();
    node.unit("k3s", &[&EACH[..], &["--datastore-endpoint=mysql://k3s:s3cret@tcp(db:3306)/k3s"]].concat());
    assert_eq!(
        compare(&node, "k3s"),
        Err("expected etcd as the datastore of node-1, found mysql; plans support only etcd and SQLite\n".to_owned())
    );
}
