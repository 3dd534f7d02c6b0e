//! The playbooks of kubean's operator: which machines they touch, and what they check first. Does not know which step uses a playbook.

use crate::distribution::playbooks::steps::playbook::{Effect, Hosts, Playbook, Scope, of_kubespray, playbook};
use crate::model::Release;

pub const CLUSTER_INFO: &str = "cluster-info.yml";
pub const DISABLE_FIREWALL: &str = "disable-firewalld.yml";
pub const ENABLE_REPOSITORY: &str = "enable-repo.yml";
pub const KUBECONFIG: &str = "kubeconfig.yml";
pub const PING: &str = "ping.yml";
pub const RESET: &str = "reset.yml";

/// What a playbook does that no step of a plan uses is not known in detail: it counts as changing every machine.
const fn of_team(name: &'static str) -> Playbook {
    playbook(name, Hosts::All, Effect::Changes, Scope::Free)
}

const PLAYBOOKS: &[Playbook] = &[
    playbook(CLUSTER_INFO, Hosts::FirstControlPlane, Effect::Asks, Scope::Free),
    playbook(DISABLE_FIREWALL, Hosts::All, Effect::Changes, Scope::Limited),
    playbook(ENABLE_REPOSITORY, Hosts::All, Effect::Changes, Scope::Limited),
    playbook(KUBECONFIG, Hosts::FirstControlPlane, Effect::Asks, Scope::Free),
    playbook(PING, Hosts::All, Effect::Asks, Scope::Free),
    playbook("precheck.yml", Hosts::All, Effect::Asks, Scope::Free),
    playbook(RESET, Hosts::All, Effect::Changes, Scope::Free),
];

/// A playbook that operators of this release bring.
pub fn known(name: &str, operator: Release) -> Option<Playbook> {
    let released =
        crate::distribution::kubean::playbooks::PLAYBOOKS.iter().find(|playbook| playbook.name == name && playbook.operator <= operator)?;
    let used = PLAYBOOKS.iter().find(|playbook| playbook.name == name).copied().or_else(|| of_kubespray(name));
    Some(used.unwrap_or(of_team(released.name)))
}

/// Whether operators of any release have a playbook of this name.
pub fn is_of_an_operator(name: &str) -> bool {
    crate::distribution::kubean::playbooks::PLAYBOOKS.iter().any(|playbook| playbook.name == name)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::distribution::playbooks::steps::playbook::{OWN, own};

    #[test]
    fn no_playbook_of_a_plan_hides_one_of_the_operator() {
        for playbook in OWN {
            assert!(!is_of_an_operator(playbook.name) && own(playbook.name).is_some(), "{}", playbook.name);
        }
    }
}
