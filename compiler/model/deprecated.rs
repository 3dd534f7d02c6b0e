//! Names that `model` had in earlier releases (`docs/reference/library.md`). No other code uses this file, so it may import `distribution`.

use super::{Family, Migration, OperatingSystem};
use crate::diag::Findings;
use crate::distribution;
use crate::spec::Document;

#[allow(deprecated)]
pub use crate::distribution::deprecated::{Distribution, Facts, RoleTravel};

// Not aliases, although only those cause a warning: an alias is ambiguous in a program that imports both modules with `*`.
#[deprecated(note = "moved to `distribution::k3s::model`")]
pub use crate::distribution::k3s::model::{ConfigKeys, K3s, K3sLoadBalancer, K3sVersion, Runtime};
#[deprecated(note = "moved to `distribution::k3s::ocboot`")]
pub use crate::distribution::k3s::ocboot::{Database, ImageRepository, Ocboot, OcbootRelease, Runner, Stack};
#[deprecated(note = "moved to `distribution::kubeadm::model`")]
pub use crate::distribution::kubeadm::model::{Calico, Front, KubeVip, Kubeadm, Monitoring};
#[deprecated(note = "moved to `distribution::kubean::model`")]
pub use crate::distribution::kubean::model::{Around, HookScope, Import, ImportTool, Kubean, Offline, PlaybookHook, PlaybookMoment};
#[deprecated(note = "moved to `distribution::kubean::playbooks`")]
pub use crate::distribution::kubean::playbooks::PLAYBOOKS;
#[deprecated(note = "moved to `distribution::playbooks::installation`")]
pub use crate::distribution::playbooks::installation::{CountsMembers, EtcdDeployment, KubeVersion, KubeVersionForm, LoadBalancer};
#[deprecated(note = "moved to `distribution::systemd::model`")]
pub use crate::distribution::systemd::model::{Component, Dns, Flannel, Setting, SettingForm, Systemd};

#[deprecated(note = "moved to `distribution::k3s::releases`")]
pub mod k3s_releases {
    pub use crate::distribution::k3s::releases::{
        ETCD_IS_SOUND, SERVERS_ARE_ASKED, SERVERS_ARE_ASKED_WELL, SERVERS_PASS_OVER_KEYS, Since, TOKENS_HAVE_TWO_FORMS,
    };
}

#[deprecated(note = "moved to `distribution::k3s::keepalived_pod`")]
pub mod keepalived_pod {
    pub use crate::distribution::k3s::keepalived_pod::{MANIFEST, PRIORITIES, password, router_id};
    pub use crate::model::GivenPriorities;
}

/// # Errors
/// The findings, of which at least one is an error.
#[deprecated(note = "use `distribution::resolve`")]
pub fn resolve(document: &Document) -> Result<(Migration, Findings), Findings> {
    distribution::resolve(document).map(|(migration, _, warnings)| (migration, warnings))
}

impl OperatingSystem {
    #[deprecated(note = "use `enterprise_linux`")]
    pub fn is_enterprise_linux_7(&self) -> bool {
        matches!(self.family, Family::Centos | Family::Oracle | Family::Rhel) && self.major() == "7"
    }
}
