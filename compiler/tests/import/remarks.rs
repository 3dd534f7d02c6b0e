//! What the files have beside the API is drafted, or has a remark with a remedy.

use serde_json::json;

use super::{Files, assert_asks, assert_has_plan, replace, spec_of};

#[track_caller]
fn assert_remarks(remarks: &[String], parts: &[&str]) {
    assert!(parts.iter().all(|part| remarks.iter().any(|remark| remark.contains(part))), "{remarks:?} lacks one of {parts:?}");
}

#[test]
fn other_frontends_unicast_and_different_interfaces_need_no_edit() {
    let files =
        Files::of(&["kubeadm/"]).edited("kubeadm/cp-1/keepalived.conf", "interface ens3", "unicast_peer { 10.1.0.12 }\n  interface eth7");
    let draft = files.draft(&[replace("cp-1", "cp-4", "10.1.0.14")]);
    assert_has_plan(&draft.text);
    assert_eq!(draft.remarks, Vec::<String>::new());
    let cluster = &spec_of(&draft)["cluster"];
    assert_eq!([&cluster["virtualIp"]["configuration"], &cluster["loadBalancer"]["configuration"]], ["edited", "edited"]);
}

#[test]
fn a_backend_whose_servers_leave_and_a_statement_for_one_host_have_remarks() {
    let files = Files::of(&["kubeadm/"]).edited("kubeadm/cp-1/keepalived.conf", "  priority 90", "  priority 90\n  @cp-1 state MASTER");
    let draft = files.draft(&[replace("w-1", "w-9", "10.1.0.29")]);
    assert_remarks(&draft.remarks, &["port 443 forwards to w-1", "`run.sh check` stops", "a statement for one host"]);
}

#[test]
fn a_replacement_gets_the_labels_that_users_have_set() {
    let labels = r#""kubernetes.io/hostname": "w-1", "example.org/disk": "fast""#;
    let files = Files::of(&["kubeadm/"]).edited("kubeadm/nodes.json", r#""kubernetes.io/hostname": "w-1""#, labels);
    let expected = json!({"address": "10.1.0.29", "replaces": "w-1", "node": {"labels": {"example.org/disk": "fast"}}});
    assert_eq!(spec_of(&files.draft(&[replace("w-1", "w-9", "10.1.0.29")]))["machines"]["w-9"], expected);
}

#[test]
fn the_port_of_the_api_servers_is_that_of_the_backend() {
    let files = Files::of(&["kubeadm/"]);
    let swapped = files.0.iter().map(|(path, text)| (path.clone(), text.replace(":6443", ":7443").replace(":8443", ":6443")));
    let draft = Files(swapped.collect()).draft(&[replace("cp-1", "cp-4", "10.1.0.14")]);
    assert_has_plan(&draft.text);
    assert_eq!(spec_of(&draft)["cluster"]["distribution"]["kubeadm"]["apiServerPort"], 7443);
}

#[test]
fn kube_vip_is_the_endpoint_of_k3s_and_an_address_of_an_ingress_is_not() {
    let daemon_set = "kind: DaemonSet\napiVersion: apps/v1\nmetadata: {name: kube-vip}\nspec:\n  template:\n    spec:\n      containers:
      - {image: kube-vip:v1, env: [{name: cp_enable, value: 'true'}, {name: address, value: 10.2.0.100}]}\n";
    let spec = Files::of(&["k3s/"]).with("kube-vip.yaml", daemon_set).spec();
    assert_eq!(spec["cluster"]["distribution"]["k3s"]["loadBalancer"], json!({"address": "10.2.0.100"}));
    let keepalived = "vrrp_instance WEB {\n interface eth0\n virtual_router_id 9\n virtual_ipaddress {\n 10.2.0.200/24\n }\n}\n";
    let draft = Files::of(&["k3s/"]).with("k3s/s-1/keepalived.conf", keepalived).draft(&[]);
    assert_remarks(&draft.remarks, &["the plan leaves keepalived and its address 10.2.0.200/24 alone"]);
    assert_asks(&spec_of(&draft)["cluster"]["virtualIp"], &["no `tls-san`"]);
}

#[test]
fn variables_of_kubespray_that_stop_the_first_phase_have_remarks() {
    let files = Files::of(&["kubespray/"])
        .edited("kubespray/group_vars/all/all.yml", "helm_enabled", "remove_anonymous_access")
        .edited("kubespray/host_vars/w01.yml", "ip:", "kubelet_max_pods: 9\nip:")
        .edited("kubespray/group_vars/all/all.yml", ": yes", ": true");
    let draft = files.draft(&[replace("m3", "m4", "10.4.0.14"), replace("w01", "w03", "10.4.0.23")]);
    assert_remarks(&draft.remarks, &["`remove_anonymous_access: true` the first phase stops", "copy that to host_vars/w03.yml"]);
}

#[test]
fn the_server_certificate_of_kubeadm_stands_for_that_of_peers() {
    let flags = ["cert-file=/pki/etcd/server.crt", "peer-cert-file=/pki/etcd/peer.crt", "listen-client-urls=https://10.0.0.1:2379"];
    let spec = Files::default().with("etcd.service", &format!("[Service]\nExecStart=/usr/bin/etcd --{}\n", flags.join(" --"))).spec();
    assert_eq!(spec["cluster"]["etcd"]["tls"]["certificate"], "/pki/etcd/server.crt");
}

#[test]
fn the_arguments_of_agents_are_read_from_the_variables_of_their_group() {
    let files = Files::of(&["other/k3s-ansible.yaml"]).with("other/group_vars/agent.yml", "extra_agent_args: --flannel-iface=eth1\n");
    assert_eq!(files.spec()["cluster"]["distribution"]["k3s"]["agentConfig"]["flannel-iface"], "eth1");
}

#[test]
fn a_load_balancer_that_no_step_waits_for_has_a_remark_or_a_question() {
    let haproxy =
        |network: &str| format!("frontend api\n bind *:8443\n default_backend api\nbackend api\n server one 10.{network}.0.11:6443\n");
    let draft = Files::of(&["kubespray/"]).with("haproxy.cfg", &haproxy("4")).draft(&[]);
    assert_remarks(&draft.remarks, &["no step changes this load balancer or waits for it"]);
    let spec = Files::of(&["k3s/"]).with("haproxy.cfg", &haproxy("2")).spec();
    assert_asks(&spec["cluster"]["distribution"]["k3s"]["loadBalancer"]["address"], &["Write the address that its clients use"]);
}

#[test]
fn the_priority_255_and_a_delay_for_inspection_are_ordinary() {
    let files = Files::of(&["kubeadm/"]).edited("kubeadm/cp-1/keepalived.conf", "priority 90", "priority 255").edited(
        "kubeadm/haproxy.cfg",
        "\nlisten stats",
        "\ndefaults\n  tcp-request inspect-delay 5s\nlisten stats",
    );
    assert_has_plan(&files.draft(&[replace("cp-2", "cp-4", "10.1.0.14")]).text);
}
