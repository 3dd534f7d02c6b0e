//! What differs between the releases of kubespray before a playbook runs. The sources are its tags from v2.17.0 to v2.31.0.

use super::SECTION;
use crate::diag::{Code, Diagnostic};
use crate::distribution::playbooks::installation::{CountsMembers, KubeVersion, KubeVersionForm};
use crate::distribution::playbooks::resolve::checks::Subject;
use crate::distribution::playbooks::resolve::systems;
use crate::model::resolve::context::Context;
use crate::model::{Release, UnknownRelease};
use crate::source::Located;

/// The first release whose `remove-node.yml` takes `skip_confirmation`.
const FIRST: Release = Release::new(2, 17, 0);
const LAST: Release = Release::new(2, 31, 0);

pub fn unknown(release: &Located<Release>) -> Option<UnknownRelease> {
    let is_later = (release.value.major, release.value.minor) > (LAST.major, LAST.minor);
    is_later.then(|| UnknownRelease { found: release.clone(), last_known: LAST })
}

/// `roles/validate_inventory` is in v2.28.0, and `facts.yml` runs it from v2.29.0. A checkout may be a commit after the release before.
pub fn counts_members(release: Release) -> CountsMembers {
    if release >= Release::new(2, 28, 0) {
        CountsMembers::GatheringFacts
    } else if release >= Release::new(2, 27, 0) {
        CountsMembers::AddingAndRemoving
    } else {
        CountsMembers::Configuring
    }
}

pub fn kube_version(release: Release, kubernetes: Release) -> KubeVersion {
    KubeVersion {
        release: kubernetes,
        form: if release < Release::new(2, 28, 0) { KubeVersionForm::WithV } else { KubeVersionForm::Plain },
    }
}

pub fn check(context: &mut Context<'_>, release: &Located<Release>, kubernetes: Release) {
    let found = release.value;
    if found < FIRST {
        let diagnostic = Diagnostic::at(Code::M630, &release.place, format!("expected kubespray {FIRST} or later, found {found}"))
            .why("in earlier releases a removal asks for confirmation in another way, and the groups have other names.");
        context.find(diagnostic.help("first upgrade the cluster, one release after the other, as in kubespray's docs/upgrades.md"));
        return;
    }
    // v2.N deploys Kubernetes v1.(N+4), and `kube_version_min_required` is two releases earlier. A commit after it may have the next one.
    let (first, last) = (found.minor.saturating_add(2), found.minor.saturating_add(5));
    if unknown(release).is_none() && !(kubernetes.major == 1 && (first..=last).contains(&kubernetes.minor)) {
        let label = format!("expected v1.{first} to v1.{}, which kubespray {found} supports, found {kubernetes}", last - 1);
        let diagnostic = Diagnostic::at(Code::M604, &context.place(&SECTION.at("kubernetes")), label)
            .why("a kubespray release has the checksums and settings of a few Kubernetes releases, and stops at any other one.");
        context
            .find(diagnostic.help("check that this is the running Kubernetes release, and that the checkout is the one that deployed it"));
    }
}

pub fn check_machines(context: &mut Context<'_>, subject: &Subject<'_>) {
    let Located { value: release, place } = &subject.installation.release;
    let looks_for_node = (Release::new(2, 28, 0)..Release::new(2, 29, 1)).contains(release);
    if let Some((machine, role)) = subject.removed_etcd_host().filter(|_| looks_for_node) {
        let label = format!("expected a release that can remove machines that run only etcd, found {release}");
        let diagnostic = Diagnostic::at(Code::M627, place, label)
            .related(role.span, format!("`{}` leaves or is rebuilt, and is not a node", machine.name))
            .why("`remove-node.yml` looks for a node of this name, finds none, and stops (kubespray issue 12685; fixed in v2.29.1).");
        context.find(diagnostic.help("first upgrade the cluster with kubespray v2.29.1 or later"));
    }
    if let Some((system, sentence, linux)) = systems::with_older_python(context, subject).filter(|_| *release >= Release::new(2, 29, 0)) {
        let label = format!("expected a release that manages Enterprise Linux {linux}, found {release}");
        let diagnostic = Diagnostic::at(Code::M607, place, label)
            .related(system.span, sentence)
            .why("ansible-core 2.17 and later needs Python 3.7, and the package manager of this system requires an older one.");
        context.find(diagnostic.help("use the checkout that deployed these machines: v2.28 is the last release with an older Ansible"));
    }
    // For Enterprise Linux 8, the first step looks for the variable that ignores the kernel check.
    systems::check_kernels(context, subject, None);
}
