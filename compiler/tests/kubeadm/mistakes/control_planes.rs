//! Mistakes about control planes: which keys travel, what certificates cover, how API servers are counted, who asks whom.

use crate::kubeadm::compiled::{NEW, OLD, edited, example, in_order};
use crate::kubeadm::machine::Machine;

/// A hand-written runbook copies the whole directory of certificates, the other machine's own among them.
#[test]
fn only_authorities_and_the_key_for_service_accounts_travel() {
    let plan = example();
    for name in NEW {
        let id = format!("40-add-control-plane/{name}");
        assert!(plan.calls(&id, "run").lines().any(|call| call.contains(" control_plane_copy_keys ") && call.ends_with(name)));
        let keys = plan.function(&id, "run", "control_plane_shared_keys");
        assert!(keys.ends_with("{ echo ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key; }"), "{keys}");
    }
}

/// kubeadm refuses to join a machine on which an authority lies, or what an interrupted join left (preflight `FileAvailable`).
#[test]
fn a_new_machine_joins_before_the_authorities_come_and_again_after_an_interruption() {
    let plan = edited(&[
        ("    workers: [master-1, master-2, master-3, node-1, node-2]", "    workers: [node-1, node-2]"),
        ("    workers: [oldmaster-1, oldmaster-2, oldmaster-3, node-1, node-2]", "    workers: [node-1, node-2]"),
    ]);
    for name in NEW {
        let id = format!("40-add-control-plane/{name}");
        in_order(&plan.calls(&id, "run"), &[&format!("kubeadm_join {name} "), "control_plane_copy_keys", "control_plane_start"]);
        in_order(&plan.function(&id, "run", "kubeadm_join"), &["has joined before", "kubeadm_clear_interrupted_join", "kubeadm_run_join"]);
        in_order(&plan.function(&id, "run", "kubeadm_clear_interrupted_join"), &["rm -f /etc/kubernetes/bootstrap-kubelet.conf"]);
    }
}

/// A hand-written runbook signs by hand, for the new addresses only.
#[test]
fn kubeadm_makes_each_certificate_for_its_machine_and_the_address() {
    let plan = example();
    for (name, address) in NEW.iter().zip(["10.200.20.101", "10.200.20.102", "10.200.20.103"]) {
        let id = format!("40-add-control-plane/{name}");
        let [cluster, machine] = &plan.documents(&format!("steps/{id}/kubeadm.yaml"))[..] else { panic!() };
        // kubeadm adds the machine's own name and address, the cluster's domain and the first address of its services.
        assert_eq!(cluster["apiServer"]["certSANs"], serde_json::json!(["10.200.20.241"]));
        assert_eq!(
            (&cluster["networking"]["dnsDomain"], &cluster["networking"]["serviceSubnet"]),
            (&"cluster.local".into(), &"10.96.0.0/12".into())
        );
        assert_eq!(machine["localAPIEndpoint"]["advertiseAddress"], address);
        assert!(plan.calls(&id, "run").contains("control_plane_start 10.200.20.241\n"));
        let start = plan.function(&id, "run", "control_plane_start");
        in_order(&start, &["in apiserver apiserver-kubelet-client front-proxy-client", "certificate_covers \"$1\""]);
        assert!(plan.calls(&id, "verify").contains("api_assert_certificate_covers 10.200.20.241 6443\n"));
    }
    assert!(!plan.everything().contains("certs renew"), "it would keep the names of before");
    assert!(!plan.everything().contains("openssl req"));
}

#[test]
fn a_certificate_covers_the_address_also_where_the_cluster_had_not_named_it() {
    let plan = edited(&[("            certSANs: [10.200.20.241]\n", ""), ("          controlPlaneEndpoint: 10.200.20.241:443\n", "")]);
    let cluster = &plan.documents("steps/40-add-control-plane/master-1/kubeadm.yaml")[0];
    assert_eq!(cluster["apiServer"]["certSANs"], serde_json::json!(["10.200.20.241"]));
    assert_eq!(cluster["controlPlaneEndpoint"], "10.200.20.241:443");
}

/// A hand-written runbook counts two API servers where there are three, and six for a while.
#[test]
fn nobody_counts_api_servers_and_each_step_looks_where_the_api_is_published() {
    let plan = example();
    assert!(plan.files.values().all(|text| !text.contains("apiserver-count")));
    for name in OLD {
        let verify = plan.calls(&format!("72-demote-control-planes/{name}"), "verify");
        in_order(&verify, &["api_assert_endpoints 10.200.20.101 10.200.20.102 10.200.20.103"]);
    }
}

/// Calico's own controllers have the same short name as far as the kernel keeps it.
#[test]
fn nobody_takes_calicos_controllers_for_a_part_of_the_control_plane() {
    let plan = example();
    assert!(!plan.everything().contains("kube-apiserver|kube-controller|"));
    let run = plan.part("72-demote-control-planes/oldmaster-1", "run");
    assert!(run.contains("process_exists -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)'"));
}

/// A node counts as ready for a while after its kubelet has lost the API.
#[test]
fn a_kubelet_that_was_repointed_is_heard_of_anew() {
    assert_eq!(example().calls("65-repoint-clients/node-1", "verify"), "workstation: node_wait_reported node-1\n");
}

/// A hand-written runbook names one port in nginx, another in its checks, and a third for clients.
#[test]
fn every_port_comes_from_one_declaration() {
    let other = [("        controlPlaneTakesPods: source\n", "        controlPlaneTakesPods: source\n        apiServerPort: 8443\n")];
    for (plan, port) in [(example(), 6443), (edited(&other), 8443)] {
        let machine = &plan.documents("steps/40-add-control-plane/master-1/kubeadm.yaml")[1];
        assert_eq!(machine["localAPIEndpoint"]["bindPort"], port);
        let nginx = plan.file("steps/47-start-load-balancers/master-1/nginx.conf");
        assert_eq!(nginx.matches(&format!(":{port} max_fails=")).count(), 3);
        assert!(nginx.contains("listen 443 "));
        let check = plan.script("10-prepare/master-1", "preconditions", "master-1", "control_plane_assert_possible");
        in_order(&check, &[&format!("PLAN_API_PORT={port}\n"), "assert_ports_free \"$PLAN_API_PORT\" 10257 10259"]);
        assert!(
            plan.calls("85-settle-control-plane/cluster", "run").contains(&format!(r#""name":"https","port":{port},"protocol":"TCP""#))
        );
    }
}

/// A hand-written runbook copies the kubeconfigs of scheduler and controllers from an old master, at which they go on asking.
#[test]
fn scheduler_and_controllers_ask_the_api_server_of_their_own_machine() {
    let start = example().function("40-add-control-plane/master-2", "run", "control_plane_start");
    let own = r#"kubeconfig_repoint_files "https://$(machine_host "$THIS_HOST"):$PLAN_API_PORT" /etc/kubernetes/{controller-manager,scheduler}.conf"#;
    in_order(&start, &["in admin controller-manager scheduler", "init phase kubeconfig", own]);
}

/// A hand-written runbook removes load balancers and API servers in one sentence and leaves the keys of the cluster where they are.
#[test]
fn the_keys_of_the_cluster_leave_with_the_api_server() {
    let plan = example();
    for name in OLD {
        let remove = plan.script(&format!("72-demote-control-planes/{name}"), "run", name, "control_plane_remove");
        let machine = Machine::new();
        let files = ["manifests/kube-apiserver.yaml", "admin.conf", "pki/ca.key", "pki/sa.key", "pki/ca.crt"]
            .map(|file| format!("/etc/kubernetes/{file}"));
        for file in &files {
            machine.write(file, "something");
        }
        // The keys stay while a component runs. The kubelet reads the certificate of the authority.
        for (pgrep, left) in [("echo 77", [false, true, true, true, true]), ("exit 1", [false, false, false, false, true])] {
            machine.program("pgrep", pgrep);
            machine.run(&format!("sleep() {{ SECONDS=$((SECONDS + 100)); }}\n{remove}"));
            assert_eq!(files.each_ref().map(|file| machine.has(file)), left);
        }
    }
}

/// Whatever lies in that directory runs.
#[test]
fn no_copy_of_a_manifest_is_kept_among_the_manifests() {
    let everything = example().everything();
    let copies = |line: &&str| line.contains("/etc/kubernetes/manifests") && (line.contains("cp ") || line.contains("mv "));
    assert_eq!(everything.lines().filter(copies).collect::<Vec<_>>(), Vec::<&str>::new());
}
