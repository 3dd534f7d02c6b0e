//! Machines that ssh reaches elsewhere than the cluster does: every login goes there, and nothing else.

use replank::diag::Code;
use replank::pipeline::{Compiled, Refusal, compile};
use replank::render::Language;
use replank::source::SourceFile;

const K3S: &str = include_str!("../../examples/k3s-external-etcd/migration.yaml");
const KUBEAN: &str = include_str!("kubean/both.yaml");

fn of(text: &str) -> Compiled {
    compile(&SourceFile::new("migration.yaml", text), &[Language::English]).unwrap_or_else(|refusal| panic!("{refusal:?}\n{text}"))
}

/// The machine with an address for ssh alone.
fn with_login(text: &str, machine: &str, login: &str) -> String {
    let begin = format!("    {machine}: {{address: ");
    let line = text.lines().find(|line| line.starts_with(&begin)).unwrap();
    let address = line[begin.len()..].split([',', '}']).next().unwrap();
    text.replacen(line, &format!("{begin}{address}, ssh: {{{login}}}}}"), 1)
}

#[test]
fn logins_go_to_the_address_of_ssh_and_the_cluster_keeps_its_own() {
    let text = with_login(KUBEAN, "x", "address: x.mgmt.example.org");
    let compiled = of(&text);
    let commands: String = compiled.tree.document().unwrap().steps.iter().flat_map(|step| &step.run).map(|run| run.shell.clone()).collect();
    assert!(!commands.contains("@192.0.2.18"), "a login to the cluster's address");
    let files = compiled.tree.files.iter().filter(|(name, _)| name.starts_with("steps/"));
    let inventory = files.map(|(_, text)| text).find(|text| text.contains("ansible_host: x.mgmt.example.org")).unwrap();
    assert!(inventory.contains("ip: 192.0.2.18") && inventory.contains("access_ip: 192.0.2.18"), "{inventory}");
    assert!(inventory.contains("ansible_host: 192.0.2.11"), "{inventory}");
}

#[test]
fn an_address_of_the_other_family_is_a_login_as_well() {
    let machine = "phy-1";
    let compiled = of(&with_login(K3S, machine, "address: \"2001:db8::1\", port: 2222"));
    let plan = compiled.tree.document().unwrap();
    assert_eq!(plan.machines[machine].ssh.address.as_deref(), Some("2001:db8::1"));
    let step = plan.steps.iter().find(|step| step.id == "30-grow-etcd/phy-1").unwrap();
    let workstation = crate::kubeadm::machine::Machine::new();
    workstation.write("/steps/30-grow-etcd/phy-1/etcd.service", "");
    workstation.program("ssh", "echo \"$*\"");
    let login = workstation.done(crate::calls::script(&step.run, "workstation", "install_file"));
    assert!(login.contains("-p 2222 root@2001:db8::1 "), "{login}");
    assert!(compiled.tree.files["settings.sh"].contains("[phy-1]='10.20.0.21 root@2001:db8::1 2222'"));
}

#[test]
fn two_machines_are_never_reached_by_one_login() {
    let forwarded =
        with_login(&with_login(K3S, "phy-1", "address: jump.example.org, port: 2201"), "phy-2", "address: jump.example.org, port: 2202");
    of(&forwarded);
    for (one, other) in [("address: jump.example.org", "address: jump.example.org"), ("address: 10.20.0.22", "port: 22")] {
        let text = with_login(&with_login(K3S, "phy-1", one), "phy-2", other);
        let Err(Refusal::Spec(findings)) = compile(&SourceFile::new("migration.yaml", &text), &[Language::English]) else {
            panic!("{text}")
        };
        assert!(findings.iter().any(|finding| finding.code == Code::M106), "{one}: {findings:?}");
    }
}
