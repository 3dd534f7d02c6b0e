//! A client of release aa7f2a0: it queries the methods of `Distribution`.

use replank::lower::artifact::ArtifactKind;
use replank::model::{Distribution, OperatingSystem, RoleTravel};
use replank::pipeline::{self, Judged};

use super::{distribution, example};

#[test]
fn it_describes_a_distribution() {
    let systemd = distribution(&example("aa7f2a0", "systemd-relocate-master"));
    assert_eq!((systemd.api_scheme(), systemd.one_api_server_writes(), systemd.control_planes_are_nodes()), ("http", true, false));
    let k3s = distribution(&example("aa7f2a0", "k3s-embedded-grow"));
    assert_eq!((k3s.role_travel(), k3s.api_port().get(), k3s.api_server_uses_its_own_member()), (RoleTravel::WithTheServer, 6443, true));
    let kubean = distribution(&example("aa7f2a0", "kubean-replace-nodes"));
    assert!(kubean.has_inventory() && !k3s.has_inventory());
    let Distribution::Kubeadm(kubeadm) = distribution(&example("aa7f2a0", "kubeadm-relocate-masters")) else { panic!("expected kubeadm") };
    assert_eq!(kubeadm.drain_flag(), "--delete-emptydir-data");
}

#[test]
fn it_reads_a_plan_and_names() {
    let Judged { migration: _, plan, ledger, warnings: _ } = pipeline::judge(&example("aa7f2a0", "k3s-embedded-grow")).unwrap();
    assert_eq!((ledger.rows.len(), ledger.lowest_etcd_tolerance), (plan.steps.len() + 1, 0));
    assert_eq!(ArtifactKind::NginxConf.name(), "nginx-conf");
    assert!(OperatingSystem::parse("centos-7").unwrap().is_enterprise_linux_7());
}
