//! What only kubean has: its operator, the image with kubespray, the names of the cluster's objects, how packages are found.
//!
//! What an operation may contain depends on their releases. Each difference is one method here, with its source.

use crate::distribution::playbooks::installation::Installation;
use crate::model::{AbsolutePath, Architecture, Image, Label, OperatingSystem, Release};
use crate::source::{Located, Place};

/// A cluster that kubean's operator manages with kubespray, from another cluster.
#[derive(Debug, Clone)]
pub struct Kubean {
    pub operator: Located<Release>,
    pub image: Image,
    pub installation: Installation,
    pub management_kubeconfig: AbsolutePath,
    pub namespace: Label,
    /// The `clusters.kubean.io` resource.
    pub resource: Label,
    pub hosts_conf: Label,
    pub vars_conf: Label,
    pub ssh_auth: Label,
    pub offline: Option<Offline>,
    pub hooks: Vec<PlaybookHook>,
    pub operations_limit: Located<u32>,
    pub place: Place,
}

/// Where machines without internet find their packages.
#[derive(Debug, Clone)]
pub struct Offline {
    /// `http://host:port`, without a path.
    pub repository: String,
    pub imports: Vec<(OperatingSystem, Import)>,
}

/// Packages of one operating system, as files on the workstation.
#[derive(Debug, Clone)]
pub struct Import {
    pub tool: ImportTool,
    pub os_packages: AbsolutePath,
    pub iso: AbsolutePath,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ImportTool {
    Dce5Installer,
    KubeanScripts,
}

/// A playbook of the team's own around each operation of a kind.
#[derive(Debug, Clone)]
pub struct PlaybookHook {
    pub around: Around,
    pub moment: PlaybookMoment,
    /// `disable-firewalld.yml`.
    pub playbook: Located<String>,
    /// `None`: not said, which is found.
    pub scope: Option<HookScope>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Around {
    Add,
    Remove,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PlaybookMoment {
    Before,
    After,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum HookScope {
    /// The machine of the operation.
    Machine,
    /// Every machine of the inventory.
    All,
}

impl Kubean {
    pub fn architecture(&self) -> Architecture {
        let imports = self.offline.iter().flat_map(|offline| &offline.imports);
        self.installation.architecture(imports.map(|(os, _)| os.clone()).collect())
    }

    /// The inventory's argument of `ansible-playbook`: a file up to kubean v0.28.1, where no password in it is encrypted, and a descriptor
    /// after (kubean's `pkg/util/entrypoint/entrypoint.go`).
    pub fn inventory_argument(&self) -> &'static str {
        if self.operator.value < Release::new(0, 28, 2) { "/conf/hosts.yml" } else { "/dev/fd/200" }
    }
}
