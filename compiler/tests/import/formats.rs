//! What each format contributes to a draft, and what happens where two files differ.

use serde_json::json;

use super::{Files, assert_asks, assert_has_plan, refusal, replace, spec_of};

#[test]
fn a_kubeadm_cluster_behind_keepalived_and_haproxy_gets_a_plan() {
    let draft = Files::of(&["kubeadm/"]).draft(&[replace("cp-1", "cp-4", "10.1.0.14")]);
    assert_has_plan(&draft.text);
    assert_eq!(draft.remarks, [""; 0]);
    crate::cli::assert_shown("import-kubeadm", &draft.text);
}

#[test]
fn the_files_of_each_k3s_node_are_combined_as_k3s_does() {
    let draft = Files::of(&["k3s/"]).draft(&[replace("s-3", "s-4", "10.2.0.14")]);
    assert_has_plan(&draft.text);
    let spec = spec_of(&draft);
    let k3s = &spec["cluster"]["distribution"]["k3s"];
    assert_eq!(k3s["datastore"], "embedded");
    assert_eq!(k3s["serverConfig"], json!({"disable": ["servicelb", "traefik"], "write-kubeconfig-mode": "0644"}));
    assert_eq!(k3s["agentConfig"], json!({"kubelet-arg": ["max-pods=50"]}));
    assert_eq!(k3s["machineConfig"], json!({"s-1": {"node-external-ip": "192.0.2.11"}, "s-2": {"node-label": ["rack=b"]}}));
    assert_eq!(spec["source"], json!({"controlPlane": ["s-1", "s-2", "s-3"], "workers": ["a-1"], "joinAddress": "s-2"}));
    assert_eq!(spec["target"]["joinAddress"], "s-2");
}

#[test]
fn an_external_etcd_is_read_from_members_units_and_environment_files() {
    let draft = Files::of(&["external/"]).draft(&[replace("db-1", "db-4", "10.3.0.34")]);
    assert_has_plan(&draft.text);
    let spec = spec_of(&draft);
    let tls = json!({
        "ca": "/etc/etcd/ca.crt", "certificate": "/etc/etcd/member-{machine}.crt", "key": "/etc/etcd/member-{machine}.key",
        "clientCertificate": "/etc/etcd/client.crt", "clientKey": "/etc/etcd/client.key",
    });
    let flags = json!({"quota-backend-bytes": 4_294_967_296_u64});
    let etcd = json!({"dataDir": "/srv/etcd", "binaryDirectory": "/usr/bin", "clusterToken": "shop-etcd", "user": "etcd", "tls": tls, "flags": flags});
    assert_eq!(spec["cluster"]["etcd"], etcd);
    assert_eq!(spec["cluster"]["distribution"]["k3s"]["serverConfig"], json!({"disable": ["traefik"]}));
    assert_eq!(spec["target"]["etcd"], json!(["db-2", "db-3", "db-4"]));
}

#[test]
fn every_format_of_a_member_list_gives_the_same_members() {
    let rows = |row: &dyn Fn(u8) -> String, between: &str| [1, 2, 3].map(row).join(between);
    let object = |n| json!({"ID": u64::MAX, "name": format!("db-{n}"), "peerURLs": [format!("https://10.3.0.3{n}:2380")]}).to_string();
    let cells = |n| format!("| 8e9e05c52164694{n} | started | db-{n} | https://10.3.0.3{n}:2380 | https://10.3.0.3{n}:2379 | false |");
    let lists = [
        format!("{{\"header\": {{}}, \"members\": [{}]}}", rows(&object, ",")),
        format!("[{}]", rows(&object, ",")),
        format!("+--+\n| ID | STATUS | NAME | PEER ADDRS | CLIENT ADDRS | IS LEARNER |\n+--+\n{}\n+--+\n", rows(&cells, "\n")),
        rows(&|n| format!("8e9e05c52164694{n}: name=db-{n} peerURLs=https://10.3.0.3{n}:2380 clientURLs=https://10.3.0.3{n}:2379"), "\n"),
    ];
    let files = Files::of(&["external/"]);
    for list in lists {
        assert_eq!(files.clone().with("external/members.txt", &list).spec(), files.spec(), "{list}");
    }
}

#[test]
fn nodes_are_the_same_as_json_as_yaml_and_without_kinds() {
    let files = Files::of(&["kubeadm/"]);
    let text = &Files::of(&["kubeadm/nodes.json"]).0[0].1;
    let yaml = serde_yaml::to_string(&serde_json::from_str::<serde_json::Value>(text).unwrap()).unwrap();
    for other in [yaml, text.replace("\"kind\": \"Node\", ", "").replace("\"List\"", "\"NodeList\"")] {
        assert_eq!(files.clone().with("kubeadm/nodes.json", &other).spec(), files.spec());
    }
}

#[test]
fn a_kubespray_inventory_keeps_its_order_and_gets_its_variables_from_all_places() {
    let draft = Files::of(&["kubespray/"]).draft(&[]);
    let spec = spec_of(&draft);
    assert_eq!(spec["source"], json!({"controlPlane": ["m3", "m2", "m1"], "workers": ["w01", "w02"], "etcd": ["m2", "m1", "m3"]}));
    let machines = json!({
        "m2": {"address": "10.4.0.12", "ssh": {"address": "192.0.2.12"}}, "m1": {"address": "10.4.0.11", "ssh": {"port": 2222, "address": "192.0.2.11"}},
        "m3": {"address": "10.4.0.13"}, "w01": {"address": "10.4.0.21"}, "w02": {"address": "10.4.0.22", "ssh": {"user": "admin"}},
    });
    assert_eq!((&spec["machines"], &spec["ssh"]), (&machines, &json!({"user": "ops"})));
    let kubespray = &spec["cluster"]["distribution"]["kubespray"];
    assert_eq!((&kubespray["kubernetes"], &kubespray["kubeletMaxPods"]), (&json!("v1.33.4"), &json!(200)));
}

#[test]
fn with_an_object_of_kubean_the_variables_of_an_inventory_are_copied() {
    let cluster = "apiVersion: kubean.io/v1alpha1\nkind: Cluster\nmetadata: {name: shop}\n";
    let draft = Files::of(&["kubespray/"]).with("cluster.yaml", cluster).draft(&[]);
    assert_eq!(
        spec_of(&draft)["cluster"]["distribution"]["kubean"]["variables"],
        json!({"kube_config_dir": "/etc/kubernetes", "kube_cert_dir": "{{ kube_config_dir }}/ssl", "helm_enabled": true})
    );
    assert!(draft.remarks[0].starts_with("kubespray/host_vars/w02:3: `node_labels` holds only for some hosts"), "{:?}", draft.remarks);
}

#[test]
fn the_objects_of_kubean_give_names_and_lines_and_no_secret() {
    let draft = Files::of(&["kubean/"]).draft(&[]);
    let spec = spec_of(&draft);
    let kubean = &spec["cluster"]["distribution"]["kubean"];
    assert_eq!(
        (&spec["cluster"]["name"], &kubean["hostsConf"], kubean.get("varsConf")),
        (&json!("billing"), &json!("billing-hosts"), None)
    );
    assert_eq!(kubean["controlPlaneTakesPods"], true);
    assert_asks(&kubean["variables"]["http_proxy"], &["kubean/objects.yaml:24", "secret"]);
    assert_asks(&kubean["variables"]["containerd_registry_auth"][0]["password"], &["secret"]);
    assert!(draft.text.contains("    w1: {address: 10.5.0.21}  # kubean/objects.yaml:9\n"), "{}", draft.text);
}

#[test]
fn hosts_that_are_addresses_get_their_names_from_the_nodes() {
    let alone = Files::of(&["other/k3s-ansible.yaml"]).spec();
    assert_asks(&alone["source"]["workers"][0], &["10.2.0.21"]);
    let spec = Files::of(&["other/k3s-ansible.yaml", "k3s/nodes.txt"]).spec();
    assert_eq!(spec["source"], json!({"controlPlane": ["s-1", "s-2", "s-3"], "workers": ["a-1"], "joinAddress": "loadBalancer"}));
    assert_eq!(spec["ssh"], json!({"user": "debian", "proxyJump": "ops@bastion.example.org"}));
    let k3s = &spec["cluster"]["distribution"]["k3s"];
    assert_eq!(k3s["serverConfig"], json!({"disable": ["traefik"], "flannel-backend": "wireguard-native"}));
    assert_eq!(k3s["loadBalancer"], json!({"address": "api.example.org"}));
}

#[test]
fn the_configuration_of_ocboot_gives_roles_and_its_own_keys() {
    let spec = Files::of(&["other/ocboot.yaml", "k3s/nodes.txt"]).spec();
    let ocboot = &spec["cluster"]["distribution"]["k3s"]["ocboot"];
    assert_eq!((&ocboot["stack"], &ocboot["hostNetworks"]), (&json!("virt"), &json!({"s-1": "eth0"})));
    assert_asks(&ocboot["database"]["password"], &["reference"]);
    assert_asks(&spec["cluster"]["virtualIp"]["address"], &["10.2.0.100", "prefix length"]);
    assert_eq!(spec["source"]["virtualIp"], json!(["s-1", "s-2", "s-3"]));
    assert_eq!(spec["machines"]["s-3"], json!({"address": "10.2.0.13", "ssh": {"address": "s-3.mgmt.example"}}));
}

#[test]
fn of_several_listeners_of_nginx_the_one_of_the_endpoint_counts() {
    let draft = Files::of(&["kubeadm/n", "kubeadm/k", "kubeadm/c", "other/nginx.conf"]).draft(&[]);
    assert_eq!(spec_of(&draft)["cluster"]["loadBalancer"], json!({"program": "nginx", "port": 8443, "configuration": "edited"}));
    assert_eq!(draft.remarks, ["other/nginx.conf:5: the load balancer does not list the control plane cp-3"]);
}

#[test]
fn static_pods_of_kube_vip_and_etcd_are_read() {
    let spec = Files::of(&["kubeadm/n", "kubeadm/k", "other/kube-vip.yaml"]).spec();
    assert_eq!(spec["cluster"]["distribution"]["kubeadm"]["kubeVip"], json!({"address": "10.1.0.100"}));
    let runs = json!({"staticPod": {"image": "registry.k8s.io/etcd:3.5.16-0"}});
    let etcd = json!({"runs": runs, "clientPort": 12379, "dataDir": "/mnt/etcd", "tls": "none", "flags": {"snapshot-count": 10000}});
    assert_eq!(Files::of(&["other/etcd-pod.yaml"]).spec()["cluster"]["etcd"], etcd);
}

#[test]
fn where_two_files_differ_both_are_named_and_neither_is_taken() {
    let spec = Files::of(&["kubeadm/"]).edited("kubeadm/cp-3/keepalived.conf", "virtual_router_id 7", "virtual_router_id 8").spec();
    assert_asks(&spec["cluster"]["virtualIp"]["routerId"], &["7 in kubeadm/cp-1/keepalived.conf:5", "8 in kubeadm/cp-3/keepalived.conf:5"]);
    let members = "8e9e05c521646941, started, cp-1, https://10.1.0.11:2380, https://10.1.0.11:2379, false\n\
        8e9e05c521646949, started, old, https://10.1.0.19:2380, https://10.1.0.19:2379, false\n";
    let spec = Files::of(&["kubeadm/"]).with("members", members).spec();
    assert_asks(&spec["source"]["controlPlane"], &["Only kubeadm/nodes.json has cp-2, cp-3.", "Only members:1 has old."]);
    assert_asks(&spec["target"]["controlPlane"], &["source.controlPlane"]);
    let spec = Files::of(&["k3s/"]).edited("k3s/s-1/config.yaml", "traefik,", "").spec();
    assert_asks(&spec["cluster"]["distribution"]["k3s"]["serverConfig"]["disable"], &["k3s/s-1/config.yaml:4", "k3s/s-2/"]);
    let spec = Files::of(&["external/"]).edited("external/db-2/etcd.env", "ETCD_QUOTA", "#").spec();
    assert_asks(&spec["cluster"]["etcd"]["flags"]["quota-backend-bytes"], &["external/db-1/etcd.env:6", "db-2 does not"]);
}

#[test]
fn what_no_file_shows_is_a_question() {
    let spec = Files::of(&["kubeadm/n", "kubeadm/cp-1", "kubeadm/cp-2"]).edited("kubeadm/nodes.json", "\"True\"", "\"Unknown\"").spec();
    assert_asks(&spec["machines"]["cp-1"]["state"], &["not Ready in kubeadm/nodes.json:2"]);
    assert_asks(&spec["source"]["virtualIp"], &["whether cp-3 runs keepalived"]);
    assert_asks(&spec["cluster"]["distribution"]["kubeadm"]["clusterConfiguration"], &["get configmap kubeadm-config"]);
    let input = "kind: InitConfiguration\n---\nkind: ClusterConfiguration\nkubernetesVersion: stable\n";
    let kubeadm = Files::of(&["kubeadm/n"]).with("init.yaml", input).spec()["cluster"]["distribution"]["kubeadm"].clone();
    assert_asks(&kubeadm["clusterConfiguration"], &["init.yaml:3 is an input of `kubeadm init`"]);
    assert_eq!(kubeadm["version"], "v1.31.4");
    let spec = Files::default().with("hosts", "[kube-master]\na ansible_host=10.0.0.1\nb ip=\"{{ ansible_host }}\"\n").spec();
    assert_asks(&spec["machines"]["a"]["address"], &["INTERNAL-IP"]);
    assert_asks(&spec["machines"]["b"]["address"], &["hosts:3", "template"]);
}

#[test]
fn secrets_in_flags_and_variables_become_questions() {
    let config = "kube-apiserver-arg: [oidc-client-secret=hunter2, token-auth-file=/etc/tokens]\ndatastore-endpoint: mysql://k3s:hunter2@tcp(db)/k3s\n\
        vpn-auth: name=tailscale,joinKey=hunter2\nagent-token: hunter2\netcd-s3-secret-key: hunter2\n";
    let k3s = Files::default().with("config.yaml", config).spec()["cluster"]["distribution"]["k3s"].clone();
    assert_asks(&k3s["serverConfig"]["kube-apiserver-arg"][0], &["secret"]);
    assert_eq!(
        (&k3s["serverConfig"]["kube-apiserver-arg"][1], &k3s["datastore"]),
        (&json!("token-auth-file=/etc/tokens"), &json!("mysql"))
    );
    let files =
        Files::of(&["kubeadm/"]).edited("kubeadm/kubeadm-config.yaml", "audit-log-maxage, value: \"30\"", "VAULT_TOKEN, value: hunter2");
    let argument = &files.spec()["cluster"]["distribution"]["kubeadm"]["clusterConfiguration"]["apiServer"]["extraArgs"][0];
    assert_asks(&argument["value"], &["secret"]);
}

#[test]
fn another_file_is_refused_with_what_it_looks_like() {
    let files: [(&[u8], &str); 15] = [
        (b"", "an empty file"),
        (b"\x1f\x8b\x08", "an archive"),
        (b"\x01\x00\x00\x00\x02", "binary data"),
        (b"#!/bin/sh\nK3S_TOKEN=hunter2\n", "a script"),
        (b"-----BEGIN PRIVATE KEY-----\nhunter2\n", "a certificate or a key"),
        (b"apiVersion: v1\nkind: Config\nusers: [{token: hunter2}]\n", "a kubeconfig"),
        (b"apiVersion: v1\nkind: List\nitems: [{kind: Service}]\n", "the kind Service"),
        (b"apiVersion: replank/v1\nkind: Migration\n", "a spec"),
        (b"apiVersion: k0sctl.k0sproject.io/v1beta1\nkind: Cluster\n", "k0s, which is not supported"),
        (b"plugin: aws_ec2\n", "an inventory plugin"),
        (b"The connection to the server localhost:8080 was refused\n", "its error message"),
        (b"node/a\nnode/b\n", "only names"),
        (b"{\"items\": [{\"kind\": \"Node\",\n", "file:2: expected complete JSON, found the end of the file"),
        (
            b"[Service]\nExecStart=/usr/bin/etcd \\\n --name a \\ # first\n --data-dir /x\n",
            "file:3: expected the end of the line after a backslash",
        ),
        (b"[master:children]\nb\n[b:children]\nmaster\n", "its own descendant"),
    ];
    for (bytes, kind) in files {
        assert!(refusal(bytes).contains(kind), "{} lacks {kind}", refusal(bytes));
    }
}

#[test]
fn a_file_that_expands_without_bounds_is_refused() {
    let doubled: String = (1..40).map(|level| format!("a{level}: &a{level} [*a{0}, *a{0}]\n", level - 1)).collect();
    assert!(refusal(format!("a0: &a0 x\n{doubled}")).contains("aliases that expand"));
    assert!(refusal(format!("a: {}", "[".repeat(200))).contains("levels of nesting"));
    let chain: String = (0..5000).map(|level| format!("[g{level}:children]\ng{}\n", level + 1)).collect();
    assert!(refusal(format!("{chain}[g5000:children]\nmaster\n[master]\nn[0:9999]\n")).contains("members in all"));
    assert!(refusal("[master]\nn[0:99999999999]\n").contains("a range with too many"));
    assert!(refusal("[master]\nn[0:999][0:999][0:999]\n").contains("a range with too many"));
}

#[test]
fn the_directory_that_collect_sh_saved_from_a_real_cluster_gives_the_example() {
    let draft = Files::of(&["collected/"]).draft(&[replace("control-1", "control-4", "10.40.0.14")]);
    assert_has_plan(&draft.text);
    let example = std::fs::read_to_string(crate::house::root().join("examples/kubeadm-stacked-replace/migration.yaml")).unwrap();
    let (mut example, spec) = (serde_yaml::from_str::<serde_json::Value>(&example).unwrap(), spec_of(&draft));
    example["spec"]["machines"]["control-4"]["replaces"] = json!("control-1");
    example["spec"]["cluster"]["loadBalancer"]["configuration"] = json!("edited");
    assert_eq!(spec["cluster"]["virtualIp"]["configuration"], "edited");
    for key in ["/machines", "/source", "/target", "/cluster/loadBalancer", "/cluster/virtualIp/address"] {
        assert_eq!(spec.pointer(key), example["spec"].pointer(key), "{key}");
    }
    assert!(refusal(Files::of(&["collected/machines/control-1"]).0[0].1.replace("== end", "")).contains("cut off"));
}

#[test]
fn every_k3s_server_gets_the_certificate_names_of_all() {
    let files = Files::of(&["k3s/"]).edited("k3s/s-1/config.yaml", "token:", "tls-san: [10.2.0.11, 10.2.0.12, api.example.org]\ntoken:");
    let spec = files.edited("k3s/s-2/config.yaml", "token:", "tls-san: [10.2.0.11, 10.2.0.12]\ntoken:").spec();
    assert_eq!(spec["cluster"]["distribution"]["k3s"]["serverConfig"]["tls-san"], json!(["10.2.0.11", "10.2.0.12", "api.example.org"]));
}
