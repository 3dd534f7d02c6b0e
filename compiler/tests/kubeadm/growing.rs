//! One control plane becomes three, with certificates of etcd that are called after their machines.

use super::compiled::{Compiled, in_order, of};
use super::machine::Machine;
use crate::calls::FAST_CLOCK;

const SPEC: &str = r#"
apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: grow}
spec:
  cluster:
    name: lab
    distribution:
      kubeadm:
        version: v1.29.4
        clusterConfiguration:
          apiVersion: kubeadm.k8s.io/v1beta3
          kind: ClusterConfiguration
          kubernetesVersion: v1.29.4
          controlPlaneEndpoint: api.lab.example:443
          apiServer:
            extraArgs: {encryption-provider-config: /etc/kubernetes/pki/secrets.yaml}
            extraVolumes:
              - {name: audit, hostPath: /etc/kubernetes/audit/policy.yaml, mountPath: /audit.yaml, pathType: File}
              - {name: log, hostPath: /var/log/audit, mountPath: /log, pathType: DirectoryOrCreate}
          etcd:
            external:
              endpoints: ["https://10.78.0.11:2379"]
              caFile: /etc/ssl/etcd/ssl/ca.pem
              certFile: /etc/ssl/etcd/ssl/node-m1.pem
              keyFile: /etc/ssl/etcd/ssl/node-m1-key.pem
          networking: {podSubnet: 172.21.0.0/16, serviceSubnet: 10.96.0.0/12}
    etcd:
      tls:
        ca: /etc/ssl/etcd/ssl/ca.pem
        certificate: /etc/ssl/etcd/ssl/member-{machine}.pem
        key: /etc/ssl/etcd/ssl/member-{machine}-key.pem
        clientCertificate: /etc/ssl/etcd/ssl/node-{machine}.pem
        clientKey: /etc/ssl/etcd/ssl/node-{machine}-key.pem
    loadBalancer: {port: 443}
    virtualIp: {address: 10.78.0.5/24, interface: eth0, routerId: 78}
  machines:
    m1: {address: 10.78.0.11}
    m2: {address: 10.78.0.12}
    m3: {address: 10.78.0.13}
    n1: {address: 10.78.0.21}
  source: {controlPlane: [m1], etcd: [m1], virtualIp: [m1], workers: [n1]}
  target: {controlPlane: [m1, m2, m3], etcd: [m1, m2, m3], virtualIp: [m1, m2, m3], workers: [n1]}
"#;

fn plan() -> Compiled {
    of(SPEC)
}

/// It compiles without a risk that is accepted: the judge finds no moment without the API.
#[test]
fn the_load_balancer_leads_to_the_new_servers_before_the_old_one_restarts() {
    let plan = plan();
    let told = "45-repoint-control-plane/m1.load-balancer";
    assert!(plan.place("40-add-control-plane/m3") < plan.place(told) && plan.place(told) < plan.place("45-repoint-control-plane/m1"));
    in_order(plan.file(&format!("steps/{told}/nginx.conf")), &["10.78.0.11:6443", "10.78.0.12:6443", "10.78.0.13:6443"]);
    let told_later: Vec<_> = plan.steps().filter(|step| step["id"].as_str().unwrap().starts_with("47-")).map(|step| &step["id"]).collect();
    assert_eq!(told_later, ["47-start-load-balancers/m2", "47-start-load-balancers/m3"]);
}

#[test]
fn each_machine_is_given_the_paths_that_are_called_after_it() {
    let plan = plan();
    let own = |name: &str, file: &str| format!("/etc/ssl/etcd/ssl/{file}-{name}");
    for (name, others) in [("m2", ["m1", "m3"]), ("m3", ["m1", "m2"])] {
        let unit = plan.file(&format!("steps/30-grow-etcd/{name}/etcd.service"));
        in_order(unit, &[&format!("--cert-file {}.pem", own(name, "member")), &format!("--peer-key-file {}-key.pem", own(name, "member"))]);
        assert!(others.iter().all(|other| !unit.contains(&own(other, "member"))), "{unit}");
        // The library replaces `{machine}` on the machine.
        let check = plan.script(&format!("10-prepare/{name}"), "verify", name, "etcd_assert_certificates");
        let machine = Machine::new();
        machine.program("openssl", "echo \"$*\" >> \"$root/asked\"; echo 'does match certificate'");
        for file in ["ca", "member-@", "member-@-key", "node-@", "node-@-key"] {
            machine.write(&format!("/etc/ssl/etcd/ssl/{}.pem", file.replace('@', name)), "something");
        }
        machine.run(&check);
        let asked = machine.read("/asked");
        assert!(asked.contains(&own(name, "member")) && others.iter().all(|other| !asked.contains(&own(other, "member"))), "{asked}");
    }
    let machine = Machine::new();
    machine.program("env", "echo \"$*\" >> \"$root/asked\"");
    machine.run_as_it_is(&plan.script("30-grow-etcd/m2", "preconditions", "m1", "etcd_assert_healthy"));
    assert!(machine.read("/asked").contains(&format!("--cert={}.pem", own("m1", "node"))));
    assert!(!plan.all_calls().contains("{machine}"));
}

/// kubeadm has one configuration for all control planes.
#[test]
fn each_api_server_reads_the_files_of_the_configuration_which_the_plan_copies() {
    let plan = plan();
    for name in ["m2", "m3"] {
        let documents = plan.documents(&format!("steps/40-add-control-plane/{name}/kubeadm.yaml"));
        assert_eq!(documents[0]["etcd"]["external"]["certFile"], "/etc/ssl/etcd/ssl/node-m1.pem");
        let looked = plan.calls(&format!("10-prepare/{name}"), "preconditions");
        in_order(&looked, &["etcd_assert_certificates_possible m1 ", &format!("recipe_assert_compatible {name} control-plane ")]);
        let copies = plan.script(&format!("40-add-control-plane/{name}"), "run", "workstation", "recipe_copy");
        let files = [
            "='file:/etc/kubernetes/pki/secrets.yaml optional:/etc/kubernetes/audit/policy.yaml ",
            "optional:/etc/ssl/etcd/ssl/node-m1.pem mount:",
        ];
        in_order(&copies, &files);
    }
}

/// Broken off after the old certificate went, the step makes the new one when it is done again.
#[test]
fn a_certificate_is_made_anew_also_where_an_earlier_attempt_was_broken_off() {
    let plan = plan();
    let machine = Machine::new();
    machine.program("kubeadm", "echo \"$@\" >> \"$root/asked\"\nif [ \"$4\" = apiserver ] && [ -e \"$root/etc/kubernetes/pki/apiserver.crt\" ]; then echo 'kept' >> \"$root/asked\"; fi");
    machine.program("openssl", "echo 'IP 10.78.0.5 does NOT match certificate'\nexit 1");
    machine.program("crictl", "exit 0");
    machine.program("curl", "echo 200");
    machine.write("/etc/kubernetes/replank/kubeadm.yaml", "nodeRegistration:\n");
    machine.write("/etc/kubernetes/pki/apiserver.crt", "of before");
    let renewal = plan.script("45-repoint-control-plane/m1", "run", "m1", "control_plane_repoint");
    let members = "--etcd-servers=https://10.78.0.11:2379,https://10.78.0.12:2379,https://10.78.0.13:2379";
    machine.program("pgrep", "echo 7");
    machine.write("/proc/7/cmdline", &format!("kube-apiserver\0{members}\0"));
    for attempt in 1..=2 {
        machine.done(&format!("{FAST_CLOCK}{renewal}"));
        let asked = machine.read("/asked");
        assert_eq!(asked.matches("phase certs apiserver").count(), attempt, "{asked}");
        assert!(!asked.contains("kept"), "kubeadm never overwrites a certificate: {asked}");
    }
}
