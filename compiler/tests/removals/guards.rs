//! Conditions in a command that make it harmless: each is recognised by its exact form, and protects one role or one file.
//!
//! Whoever writes another form of a guard is told of a loss. Then the form belongs here, with a sentence, and with its test in `reader` or `planted`.

use super::acts::Act;
use super::needs::Role;
use super::settings::Settings;
use super::walk::Call;

/// What is taken, from whom, and by which command.
pub struct Taken<'a> {
    pub settings: &'a Settings<'a>,
    pub call: &'a Call,
    pub role: Role,
    pub act: &'a Act,
}

pub struct Guard {
    pub sentence: &'static str,
    pub holds: fn(&Taken<'_>) -> bool,
}

pub const GUARDS: &[Guard] = &[
    Guard { sentence: "The list of members was asked, and does not have this machine.", holds: is_no_member },
    Guard { sentence: "The list of members has this machine, which has never started, or has lost its data.", holds: has_no_data },
    Guard { sentence: "The file is put there only where none lies.", holds: replaces_nothing },
    Guard { sentence: "No kubelet runs there with a kubeconfig, so that the machine has not joined.", holds: has_no_kubelet },
    Guard { sentence: "Its API server was asked for a minute, and does not serve.", holds: does_not_serve },
    Guard { sentence: "The service is disabled only where this run has noted that it was not enabled before.", holds: was_not_enabled },
    Guard { sentence: "The disk of k3s's data is mounted again, where k3s' script has unmounted it.", holds: is_mounted_again },
    Guard { sentence: "The machine has no kubeconfig of a kubelet, so that it has not joined.", holds: has_not_joined },
    Guard { sentence: "The machine has no note that `kubeadm join` has succeeded there.", holds: has_failed_to_join },
];

pub fn protects(taken: &Taken<'_>) -> bool {
    GUARDS.iter().any(|guard| (guard.holds)(taken))
}

impl Taken<'_> {
    fn address(&self) -> &str {
        self.settings.plan.machines.get(&self.call.on).map_or("", |machine| machine.address.as_str())
    }

    fn data_directory(&self) -> &str {
        &self.settings.cluster().etcd.data_dir
    }

    /// The URL by which other members know the machine, without its scheme.
    fn peer(&self) -> String {
        self.settings.peer_url(&self.call.on).trim_start_matches("https:").to_owned()
    }

    /// Whether the function has returned before the call if the machine has this file.
    fn returns_if_exists(&self, path: &str) -> bool {
        self.knows(&[&format!("if [ -n \"$(on_machine \"{}\" existing_paths {path})\" ]; then ", self.call.on), "; return; fi"])
    }

    /// Whether one of the conditions has all these parts, in this order.
    fn knows(&self, parts: &[&str]) -> bool {
        let has_all = |known: &str| {
            let after = |rest: &mut &str, part: &&str| {
                let found = rest.find(part).map(|at| at + part.len());
                *rest = found.map_or("", |end| &rest[end..]);
                found
            };
            let mut rest = known;
            parts.iter().all(|part| after(&mut rest, part).is_some())
        };
        self.call.known.iter().any(|known| has_all(known))
    }
}

fn is_no_member(taken: &Taken<'_>) -> bool {
    let assertion = format!(": etcd_assert_not_member {} ", taken.call.on);
    let is_asserted = taken.call.known.iter().any(|known| known.starts_with("passed on ") && known.contains(&assertion));
    let by_url = taken.knows(&["case the list of members in *', ", &taken.peer(), ",'*)", "exit 1 ;; esac"]);
    let by_number = taken.knows(&["if [ -n \"member:", &taken.peer(), "\" ]; then ", "exit 1; fi"]);
    taken.role == Role::Member && (is_asserted || by_url || by_number)
}

/// What an unstarted member has on disk nobody has used yet. Of one that has started the machine itself must say that its database is gone.
fn has_no_data(taken: &Taken<'_>) -> bool {
    let database =
        format!("test -e {}/member/snap/db; then echo its data is there; else echo its data is gone; fi", taken.data_directory());
    let asks = ["if [ \"state:", &taken.peer(), "\" != unstarted ]; then", "=$(ssh ", taken.address(), &database];
    let ends = ["*'its data is there'*) ", "exit 0 ;;", "*'its data is gone'*) ;;", "*) ", "exit 1 ;;", "esac"];
    taken.role == Role::Member && taken.knows(&[asks.as_slice(), &ends].concat())
}

fn replaces_nothing(taken: &Taken<'_>) -> bool {
    let Act::Replaces(path, _) = taken.act else { return false };
    let forms =
        [format!("not: [ -s \"{path}\" ]"), format!("not: [ -s '{path}' ]"), format!("[ ! -e '{path}' ]"), format!("[ ! -e {path} ]")];
    taken.call.known.iter().any(|known| forms.iter().any(|form| **known == **form))
}

fn has_not_joined(taken: &Taken<'_>) -> bool {
    taken.role == Role::Node && taken.returns_if_exists("/etc/kubernetes/kubelet.conf")
}

fn has_no_kubelet(taken: &Taken<'_>) -> bool {
    taken.role == Role::Node && taken.knows(&["case ", " in *'it has joined'*) ", "exit 0 ;; esac"])
}

/// A control plane whose API server does not serve has not joined as a node either.
fn does_not_serve(taken: &Taken<'_>) -> bool {
    let asks = ["for _ in $(seq 12)", taken.address(), "/readyz", "[ \"$answer\" != ok ] || {", "exit 0; }"];
    matches!(taken.role, Role::Server | Role::Node) && taken.knows(&asks)
}

fn was_not_enabled(taken: &Taken<'_>) -> bool {
    let Act::Disables(unit) = taken.act else { return false };
    let kept = format!("[ ! -e \"/var/backups/replank/{}/", taken.settings.plan.migration);
    taken.knows(&[&kept, &format!(".{unit}.enabled\" ]")])
}

/// What needs k3s finds its data on that disk, as after a boot. Anybody else's data could lie in the folder below it.
fn is_mounted_again(taken: &Taken<'_>) -> bool {
    let Act::Mounts(folder) = taken.act else { return false };
    let asks = format!("! mountpoint -q \"{folder}\"");
    folder == "/var/lib/rancher/k3s" && taken.call.known.iter().any(|known| **known == *asks)
}

fn has_failed_to_join(taken: &Taken<'_>) -> bool {
    let state = format!("if [ \"$(on_machine \"{}\" stacked_join_state)\" != failed ]; then ", taken.call.on);
    matches!(taken.role, Role::Server | Role::Node) && taken.knows(&[&state, "; return; fi"])
}
