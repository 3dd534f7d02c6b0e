//! The part of kubeadm in resolving a spec.

use super::{endpoint, stacked, workers};
use crate::diag::Code;
use crate::distribution::kubeadm::model::Kubeadm;
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::{BalancerPlacement, Profile, Resolved, Rules, StackedEtcd};
use crate::model::resolve::{cluster, etcd_paths, etcd_pods, stacked_etcd, virtual_ip};
use crate::model::{Architecture, EtcdJoin, EtcdSettings};
use crate::spec::v1alpha1 as spec;

impl Rules for Kubeadm {
    type Written = spec::Kubeadm;

    fn profile(context: &Context<'_>, _written: &spec::Kubeadm) -> Profile {
        let is_stacked = stacked::is_written(context);
        let help = "kubeadm cannot make stacked etcd external; to give etcd better machines, replace the control planes";
        Profile {
            stacked_etcd: is_stacked.then_some(StackedEtcd { code: Code::M705, help: Some(help) }),
            etcd_is_unused: workers::written(context).is_some(),
            allows_static_pods: true,
            load_balancer: BalancerPlacement::Anywhere,
            endpoint: endpoint::profile(context),
            source_server: endpoint::moving(context).map(str::to_owned),
            nodes_use_virtual_ip: true,
            allows_role_changes: true,
            allows_dots_in_names: true,
            reserved_names: &["cluster", "network", "service-proxies"],
            api_port_key: Some("/spec/cluster/distribution/kubeadm/apiServerPort"),
            ..Profile::default()
        }
    }

    fn resolve(context: &mut Context<'_>, written: &spec::Kubeadm, machines: &Machines) -> Option<Self> {
        super::resolve(context, written, machines)
    }

    fn etcd(context: &mut Context<'_>, resolved: Option<&Self>, machines: &Machines) -> Option<EtcdSettings> {
        match resolved {
            Some(kubeadm) if kubeadm.moves_members() => stacked::etcd(context, kubeadm),
            None if stacked::is_written(context) => None,
            Some(_) | None => cluster::etcd(context, machines),
        }
    }

    fn architecture(&self) -> Architecture {
        Self::architecture(self)
    }

    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>) {
        let Resolved { cluster, machines, source, target, temporary } = *resolved;
        virtual_ip::compare(context, cluster.virtual_ip.as_ref(), source, target, machines);
        cluster::check_member_names(context, &cluster.etcd, source, target);
        super::check(context, cluster, self, machines, source, target);
        if !self.workers_only && !self.is_stacked {
            etcd_paths::check_hidden(context, &cluster.etcd);
            etcd_pods::check(context, &cluster.etcd, machines, [source, target], temporary);
        }
    }

    fn etcd_join(&self) -> Option<(EtcdJoin, &'static str)> {
        self.moves_members().then(|| stacked_etcd::join_by_kubeadm(self.joins_as_learner()))
    }
}
