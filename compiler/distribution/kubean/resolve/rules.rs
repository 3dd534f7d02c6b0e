//! The part of kubean in resolving a spec.

use super::{KUBEAN, checks};
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubean::model::{EtcdDeployment, Kubean};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::{Profile, Resolved, Rules, WrittenEndpoint};
use crate::model::resolve::{ports, stacked_etcd};
use crate::model::{Architecture, EtcdJoin, EtcdSettings, Port};
use crate::spec::v1alpha1 as spec;

const ETCD: &str = "/spec/cluster/etcd";

impl Rules for Kubean {
    type Written = spec::Kubean;

    fn profile(context: &Context<'_>, written: &spec::Kubean) -> Profile {
        Profile {
            manages_etcd_and_endpoint: true,
            endpoint: written
                .load_balancer
                .as_ref()
                .map(|_| WrittenEndpoint::load_balancer(context.key(&format!("{KUBEAN}/loadBalancer")))),
            // `checks` compares all roles of a machine, etcd included.
            allows_role_changes: true,
            max_pods: Some((written.kubelet_max_pods, "/spec/cluster/distribution/kubean/kubeletMaxPods")),
            ..Profile::default()
        }
    }

    fn resolve(context: &mut Context<'_>, written: &spec::Kubean, machines: &Machines) -> Option<Self> {
        refuse_own_settings(context);
        super::resolve(context, written, &context.document.migration.spec.cluster.name.0, machines)
    }

    fn etcd(context: &mut Context<'_>, resolved: Option<&Self>, _machines: &Machines) -> Option<EtcdSettings> {
        super::etcd(context, resolved?)
    }

    fn architecture(&self) -> Architecture {
        Self::architecture(self)
    }

    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>) {
        checks::check(context, &checks::Subject::new(self, resolved.machines, [resolved.source, resolved.target], resolved.temporary));
    }

    fn ports(&self, is_control_plane: bool) -> Vec<(u16, &'static str)> {
        let runs_etcd_pod = is_control_plane && self.etcd_deployment == EtcdDeployment::Kubeadm;
        runs_etcd_pod.then_some((Port::ETCD_METRICS.get(), ports::METRICS)).into_iter().collect()
    }

    fn etcd_join(&self) -> Option<(EtcdJoin, &'static str)> {
        Some(match self.etcd_deployment {
            EtcdDeployment::Host => (EtcdJoin::Voter, "every kubespray release adds each member as a voter."),
            EtcdDeployment::Kubeadm => stacked_etcd::join_by_kubeadm(self.joins_as_learner()),
        })
    }
}

/// What kubespray sets up by itself, or has variables for.
fn refuse_own_settings(context: &mut Context<'_>) {
    if context.document.has(ETCD) {
        let diagnostic = Diagnostic::at(Code::M605, &context.key(ETCD), "expected no `cluster.etcd` with `kubean`, found settings")
            .why("kubespray sets up etcd with its own ports, paths and certificates, which the plan knows.");
        context.find(diagnostic.help("remove `etcd` here; set `etcdDeployment` under `kubean` to how it runs"));
    }
    for pointer in ["/spec/cluster/virtualIp", "/spec/source/virtualIp", "/spec/target/virtualIp"] {
        if context.document.has(pointer) {
            let diagnostic = Diagnostic::at(Code::M606, &context.key(pointer), "expected no `virtualIp` with `kubean`, found one")
                .why(
                    "the plan can only move a virtual IP that keepalived manages; with kubespray, kube-vip or a load balancer has the \
                      address.",
                )
                .help("remove it; set kube-vip's settings under `variables`, and the address of the API under `loadBalancer`");
            context.find(diagnostic);
        }
    }
}
