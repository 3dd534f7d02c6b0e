//! How the workstation reaches the machines and the API: `ssh` and `kubeconfig` of the spec.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use super::Cluster;
use super::machines::{Id, Machine};
use super::outline::{Outline, is_template};
use crate::external::origin::Found;
use crate::external::words::{self, Hash};
use crate::import::evidence::{Evidence, Subject};

/// The user and port of most machines. Machines that join get them too.
pub struct Defaults {
    pub user: String,
    pub port: u16,
    outline: Outline,
}

impl Defaults {
    pub fn new(cluster: &mut Cluster<'_>, listed: &BTreeSet<Id>) -> Self {
        let machines: Vec<&Machine> = listed.iter().map(|id| cluster.machines.get(*id)).collect();
        let claims = |key: &str, of: fn(&Machine) -> &Vec<Found<String>>| -> Vec<Found<String>> {
            cluster
                .evidence
                .values(Subject::Workstation, key)
                .into_iter()
                .chain(machines.iter().flat_map(|machine| of(machine)).cloned())
                .collect()
        };
        let user = most_common(claims("ssh-user", |machine| &machine.ssh_users));
        // A host of an inventory without a port has port 22.
        let mut with_login = machines.iter().filter(|machine| machine.is_in_inventory || !machine.ssh_addresses.is_empty());
        let has_all_ports = with_login.all(|machine| !machine.ssh_ports.is_empty());
        let port = most_common(claims("ssh-port", |machine| &machine.ssh_ports)).filter(|_| has_all_ports);
        let port = port.and_then(|port| port.filter_map(|text| text.parse::<u16>().ok()));
        let mut outline = Outline::default();
        outline.optional("user", user.as_slice(), "root");
        outline.optional("port", port.as_slice(), 22);
        let (keys, relative): (Vec<_>, Vec<_>) =
            claims("ssh-key", |machine| &machine.ssh_keys).into_iter().partition(|key| key.value.starts_with(['/', '~']));
        outline.optional("identityFile", &keys, "");
        outline.optional("proxyJump", &claims("ssh-jump", |machine| &machine.jump_hosts), "");
        let remark = |key: &Found<String>| {
            format!("{}: the ssh key has no absolute path; name it as `ssh.identityFile`, or add it to your ssh agent", key.origin)
        };
        cluster.remarks.extend(relative.first().map(remark));
        Self { user: user.map_or_else(|| "root".to_owned(), |user| user.value), port: port.map_or(22, |port| port.value), outline }
    }

    pub fn describe(&self, evidence: &Evidence, spec: &mut Outline) {
        spec.compact("ssh", self.outline.clone());
        let mut kubeconfig = Outline::default();
        kubeconfig.optional("file", &evidence.values(Subject::Workstation, "kubeconfig"), "");
        kubeconfig.optional("context", &evidence.values(Subject::Workstation, "context"), "");
        spec.compact("kubeconfig", kubeconfig);
    }
}

fn most_common(claims: Vec<Found<String>>) -> Option<Found<String>> {
    let mut counts: IndexMap<String, (usize, Found<String>)> = IndexMap::new();
    for claim in claims.into_iter().filter(|claim| !is_template(&claim.value)) {
        counts.entry(claim.value.clone()).or_insert((0, claim)).0 += 1;
    }
    counts.into_values().rev().max_by_key(|(count, _)| *count).map(|(_, claim)| claim)
}

/// The host of `-J HOST` or `-o ProxyJump=HOST`.
pub fn jump_host(options: &str) -> Option<String> {
    let words = words::split(options, Hash::Text)?;
    let after_flag = words.iter().skip_while(|word| *word != "-J").nth(1).cloned();
    after_flag.or_else(|| words.iter().find_map(|word| Some(word.split_once("ProxyJump")?.1.trim_start_matches(['=', ' ']).to_owned())))
}
