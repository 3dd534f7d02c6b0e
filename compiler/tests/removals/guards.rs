//! Conditions that make a command harmless.
//!
//! A guard names the states in which the loss would be real. The command is read again for each of them, and must then not reach the removal.
//! The form of the condition and the names of its functions do not matter. Each guard has its tests in `planted`.

use super::acts::Act;
use super::effects::{Effect, Site};
use super::needs::Role;
use super::settings::Settings;
use super::walk::Answer::{self, Disconnects, Fails, Prints, Succeeds};
use super::walk::Fact;

/// What is taken, from which role of which machine.
pub struct Taken<'a> {
    pub site: &'a Site<'a>,
    pub effect: &'a Effect,
    pub on: &'a str,
    pub role: Role,
}

pub struct Guard {
    pub sentence: &'static str,
    pub holds: fn(&Taken<'_>) -> bool,
}

pub const GUARDS: &[Guard] = &[
    Guard { sentence: "The machine is no started etcd member, or has lost its database.", holds: is_no_member },
    Guard { sentence: "The file does not exist yet.", holds: replaces_nothing },
    Guard { sentence: "No kubelet runs there with a kubeconfig, so the machine has not joined.", holds: has_not_joined },
    Guard { sentence: "Its API server was polled for a minute, and is not ready.", holds: does_not_serve },
    Guard { sentence: "This run has not recorded that the unit was enabled before.", holds: was_not_enabled },
    Guard { sentence: "The disk with the data of k3s is not mounted.", holds: is_mounted_again },
    Guard { sentence: "The machine has no mark of a successful `kubeadm join`.", holds: has_failed_to_join },
];

pub fn protects(taken: &Taken<'_>) -> bool {
    GUARDS.iter().any(|guard| (guard.holds)(taken))
}

impl Taken<'_> {
    /// A fact about a command on this machine.
    fn here(&self, command: &str, answer: Answer) -> Fact {
        Fact { command: format!("{}: {command}", self.on), answer }
    }

    fn never_if(&self, facts: &[Fact]) -> bool {
        self.site.prevents(facts, self.effect)
    }

    /// Never if the file exists, nor if the connection is lost while the command looks for it.
    fn never_with(&self, path: &str, others: &[Fact]) -> bool {
        [Succeeds, Disconnects]
            .into_iter()
            .all(|answer| self.never_if(&[&[self.here(&format!("test -e {path}"), answer)], others].concat()))
    }
}

/// An unstarted member has no data that was used. A member list that cannot be read proves nothing, and neither does the state of another member.
fn is_no_member(taken: &Taken<'_>) -> bool {
    let settings = Settings { plan: taken.site.plan };
    let row = |name: &str, state| format!("member:{0}, {state}, {name}, {0}, , false\n", settings.peer_url(name));
    let own = row(taken.on, "started");
    let others: String = taken.site.plan.machines.keys().filter(|name| *name != taken.on).map(|name| row(name, "unstarted")).collect();
    let database = format!("{}/member/snap/db", settings.cluster().etcd.data_dir);
    let holds = |answer| taken.never_with(&database, &[Fact { command: "*etcdctl *member list".into(), answer }]);
    taken.role == Role::Member && [Prints(others + &own), Prints(own), Fails].into_iter().all(holds)
}

fn replaces_nothing(taken: &Taken<'_>) -> bool {
    matches!(&taken.effect.act, Act::Replaces(path, _) if taken.never_with(path, &[]))
}

fn has_not_joined(taken: &Taken<'_>) -> bool {
    taken.role == Role::Node
        && taken.never_with("/etc/kubernetes/kubelet.conf", &[taken.here("systemctl is-active --quiet kubelet", Succeeds)])
}

/// A control plane whose API server does not serve has not joined as a node either.
fn does_not_serve(taken: &Taken<'_>) -> bool {
    let Some(machine) = taken.site.plan.machines.get(taken.on) else { return false };
    let ready = Fact { command: format!("*: kubectl *//{}:*/readyz", machine.address), answer: Prints("ok".into()) };
    let waits = Fact { command: "*: wait_until 60 *".into(), answer: Succeeds };
    matches!(taken.role, Role::Server | Role::Node) && taken.never_if(&[ready]) && taken.never_if(&[waits])
}

fn was_not_enabled(taken: &Taken<'_>) -> bool {
    let Act::Disables(unit) = &taken.effect.act else { return false };
    let record = format!("cat /var/backups/replank/{}/*.enabled", taken.site.plan.migration);
    [Prints(unit.clone()), Fails].into_iter().all(|answer| taken.never_if(&[taken.here(&record, answer)]))
}

/// k3s then finds its data on that disk, as after a boot. Any other folder could contain data of its own.
fn is_mounted_again(taken: &Taken<'_>) -> bool {
    let folder = "/var/lib/rancher/k3s";
    taken.effect.act == Act::Mounts(folder.into()) && taken.never_if(&[taken.here(&format!("mountpoint -q {folder}"), Succeeds)])
}

fn has_failed_to_join(taken: &Taken<'_>) -> bool {
    matches!(taken.role, Role::Server | Role::Node) && taken.never_with("/etc/kubernetes/replank/joined", &[])
}
