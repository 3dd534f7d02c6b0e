//! The part of kubean in resolving a spec.

use super::{SECTION, machines};
use crate::distribution::kubean::model::Kubean;
use crate::distribution::playbooks::resolve::{self as shared, checks};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::rules::{Profile, Resolved, Rules};
use crate::model::{Architecture, EtcdJoin, EtcdSettings};
use crate::spec::v1alpha1 as spec;

impl Rules for Kubean {
    type Written = spec::Kubean;

    fn profile(context: &Context<'_>, written: &spec::Kubean) -> Profile {
        SECTION.profile(context, written.kubelet_max_pods, written.load_balancer.is_some())
    }

    fn resolve(context: &mut Context<'_>, written: &spec::Kubean, machines: &Machines) -> Option<Self> {
        shared::refuse_own_settings(context, SECTION);
        super::resolve(context, written, &context.document.migration.spec.cluster.name.0, machines)
    }

    fn etcd(context: &mut Context<'_>, resolved: Option<&Self>, _machines: &Machines) -> Option<EtcdSettings> {
        shared::etcd(context, SECTION, &resolved?.installation)
    }

    fn architecture(&self) -> Architecture {
        Self::architecture(self)
    }

    fn check(&self, context: &mut Context<'_>, resolved: &Resolved<'_>) {
        let subject = checks::Subject::new(&self.installation, SECTION, resolved);
        checks::check(context, &subject);
        machines::check(context, self, &subject);
    }

    fn ports(&self, is_control_plane: bool) -> Vec<(u16, &'static str)> {
        shared::ports(&self.installation, is_control_plane)
    }

    fn etcd_join(&self) -> Option<(EtcdJoin, &'static str)> {
        Some(shared::etcd_join(&self.installation))
    }
}
