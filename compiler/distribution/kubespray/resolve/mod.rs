//! The part of kubespray in resolving a spec.

mod arguments;
mod releases;

use indexmap::IndexMap;

use super::inventory::InventoryFile;
use super::model::Kubespray;
use crate::diag::{Code, Diagnostic};
use crate::distribution::playbooks::installation::Installation;
use crate::distribution::playbooks::resolve::{self as shared, Section, checks};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::{Profile, Resolved, Rules};
use crate::model::{Architecture, EtcdJoin, EtcdSettings, Release};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;

const SECTION: Section = Section {
    key: "kubespray",
    max_pods: "/spec/cluster/distribution/kubespray/kubeletMaxPods",
    container: "a checkout",
    kube_vip_help: "remove it; set the address of the API under `loadBalancer`, and `kubeVip: true` if kube-vip has it",
    takes_pods: None,
};

impl Rules for Kubespray {
    type Written = spec::Kubespray;

    fn profile(context: &Context<'_>, written: &spec::Kubespray) -> Profile {
        Profile { allows_dots_in_names: true, ..SECTION.profile(context, written.kubelet_max_pods, written.load_balancer.is_some()) }
    }

    fn resolve(context: &mut Context<'_>, written: &spec::Kubespray, machines: &Machines) -> Option<Self> {
        shared::refuse_own_settings(context, SECTION);
        let release = context.parse(&SECTION.at("version"), &written.version.0, Release::parse);
        let kubernetes = context.parse(&SECTION.at("kubernetes"), &written.kubernetes.0, Release::parse);
        let load_balancer = written.load_balancer.as_ref().map(|written| shared::load_balancer(context, SECTION, written, machines));
        check_kube_vip(context, written);
        let inventory_path = Located::new(written.inventory.0.clone(), context.place(&SECTION.at("inventory")));
        let inventory = inventory(context, &inventory_path);
        let (release, kubernetes) = (Located::new(release?, context.place(&SECTION.at("version"))), kubernetes?);
        releases::check(context, &release, kubernetes);
        let (arguments, inventory) = (arguments::resolve(context, &written.arguments, release.value), inventory?);
        let installation = Installation {
            unknown_release: releases::unknown(&release),
            counts_members: releases::counts_members(release.value),
            kube_version: releases::kube_version(release.value, kubernetes),
            release,
            etcd_deployment: written.etcd_deployment.into(),
            variables: IndexMap::new(),
            kubelet_max_pods: written.kubelet_max_pods,
            control_plane_takes_pods: inventory.control_planes_are_nodes(),
            load_balancer: load_balancer.map_or(Some(None), |resolved| resolved.map(Some))?,
            has_kube_vip: written.kube_vip,
            skip_tags: written.skip_tags.iter().map(|tag| tag.0.clone()).collect(),
        };
        let virtual_env = written.virtual_env.as_ref().map(|path| path.0.clone());
        Some(Self { installation, checkout: written.checkout.0.clone(), virtual_env, inventory_path, inventory, arguments })
    }

    fn etcd(context: &mut Context<'_>, resolved: Option<&Self>, _machines: &Machines) -> Option<EtcdSettings> {
        shared::etcd(context, SECTION, &resolved?.installation)
    }

    fn architecture(&self) -> Architecture {
        self.installation.architecture(Vec::new())
    }

    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>) {
        let subject = checks::Subject::new(&self.installation, SECTION, resolved);
        checks::check(context, &subject);
        releases::check_machines(context, &subject);
    }

    fn ports(&self, is_control_plane: bool) -> Vec<(u16, &'static str)> {
        shared::ports(&self.installation, is_control_plane)
    }

    fn etcd_join(&self) -> Option<(EtcdJoin, &'static str)> {
        Some(shared::etcd_join(&self.installation))
    }
}

fn check_kube_vip(context: &mut Context<'_>, written: &spec::Kubespray) {
    if written.kube_vip && written.load_balancer.is_none() {
        let diagnostic =
            Diagnostic::at(Code::M617, &context.key(&SECTION.at("kubeVip")), "expected `loadBalancer` with `kubeVip`, found none")
                .why("workers would use kube-vip's address, but without `loadBalancer` the plan expects a local proxy on each worker.");
        context.find(diagnostic.help_copy("declare the address", "loadBalancer: {address: 10.6.0.100}"));
    }
}

fn inventory(context: &mut Context<'_>, path: &Located<String>) -> Option<InventoryFile> {
    let read = context.document.neighbors.read(&path.value).and_then(|bytes| InventoryFile::read(&path.value, &bytes));
    let refusal = |problem| {
        Diagnostic::at(Code::M632, &path.place, problem)
            .why("the steps of the plan add and remove the lines of hosts in this file.")
            .help("name the file with the groups `kube_control_plane`, `kube_node` and `etcd`, by its path from the directory of the spec")
    };
    read.map_err(|problem| context.find(refusal(problem))).ok()
}
