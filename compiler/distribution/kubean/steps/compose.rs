//! Which operation a step makes.
//!
//! Responsible for: the playbooks, their order, and for each the machines that it is kept to. Does not know how an operation looks as an
//! object, nor whether it is right: `examine` reads it again without trusting this file.

use indexmap::IndexMap;

use super::api::{Call, SourceReference};
use super::name::operation_name;
use super::operation::{Operation, Origin, OwnPlaybook, Part};
use super::packages;
use super::playbook::{self, CLUSTER_INFO, DISABLE_FIREWALL, ENABLE_REPOSITORY, KUBECONFIG, PING};
use crate::distribution::kubean::model::{Around, HookScope, Kubean, PlaybookHook, PlaybookMoment};
use crate::distribution::playbooks::steps::calls::{Calls, host_pattern};
use crate::distribution::playbooks::steps::own_playbook;
use crate::distribution::playbooks::steps::playbook::{FACTS, Scope};
use crate::ir::{Action, MachineRole, NodeAction, Step};
use crate::lower::sheet::LineMoment;
use crate::model::{MachineName, Migration, Release};

/// The step, and everything that its operation depends on.
#[derive(Clone, Copy)]
pub struct Site<'a> {
    pub migration: &'a Migration,
    pub kubean: &'a Kubean,
    pub step: &'a Step,
}

impl Site<'_> {
    /// The operation of the step, if it makes one.
    pub fn operation(self) -> Option<Operation> {
        let mut composer = Composer::new(self, Calls::of(self.migration, &self.kubean.installation, self.step)?);
        if let Action::Node(NodeAction::Join { machine, roles, .. }) = &self.step.action {
            join(&mut composer, machine, roles);
        } else if let Action::Node(NodeAction::Leave { machine, .. }) = &self.step.action {
            leave(&mut composer, machine);
        } else {
            apply(&mut composer);
        }
        Some(composer.operation)
    }

    fn hosts(self) -> String {
        host_pattern(&self.step.operated_machines())
    }

    /// Lines of package repositories for a machine that joins without internet.
    pub fn repository_lines(self, machine: &MachineName) -> Vec<String> {
        let os = self.migration.machines.get(machine).and_then(|machine| machine.os.target.as_ref());
        match (&self.kubean.offline, os) {
            (Some(offline), Some(os)) => packages::lines(&offline.repository, os),
            (Some(_), None) | (None, _) => Vec::new(),
        }
    }
}

fn join(composer: &mut Composer<'_>, machine: &MachineName, roles: &[MachineRole]) {
    let limit = format!("--limit={}", composer.site.hosts());
    composer.call(LineMoment::Before, PING, &limit);
    let mut repositories = IndexMap::<_, Vec<_>>::new();
    for machine in composer.site.step.operated_machines() {
        repositories.entry(composer.site.repository_lines(machine)).or_default().push(machine);
    }
    for (lines, machines) in repositories.into_iter().filter(|(lines, _)| !lines.is_empty()) {
        let limit = format!("--limit={}", host_pattern(&machines));
        composer.call(LineMoment::Before, ENABLE_REPOSITORY, &format!("{limit} {}", packages::repository_argument(&lines)));
    }
    composer.call(LineMoment::Before, DISABLE_FIREWALL, &limit);
    composer.gather_facts();
    composer.team(Around::Add, PlaybookMoment::Before, machine);
    composer.main();
    composer.team(Around::Add, PlaybookMoment::After, machine);
    composer.upgrade();
    if roles != [MachineRole::Worker] {
        composer.call(LineMoment::After, CLUSTER_INFO, "");
    }
}

fn leave(composer: &mut Composer<'_>, machine: &MachineName) {
    let site = composer.site;
    let is_control_plane = composer.operation.inventory.control_plane.contains(machine);
    composer.team(Around::Remove, PlaybookMoment::Before, machine);
    let node = format!("-e node={}", site.hosts());
    let leaves_static_pods = !site.migration.is_failed(machine) && site.kubean.installation.leaves_static_pods();
    if leaves_static_pods {
        composer.own(LineMoment::Before, own_playbook::gather_services(), "services", &node);
    }
    composer.main();
    composer.team(Around::Remove, PlaybookMoment::After, machine);
    if is_control_plane && leaves_static_pods {
        composer.own(LineMoment::After, own_playbook::clean_api_server(), "clean", &node);
    }
    if is_control_plane {
        composer.call(LineMoment::After, CLUSTER_INFO, "");
    }
}

fn apply(composer: &mut Composer<'_>) {
    composer.main();
    composer.upgrade();
    // It writes the first control plane's own address into the kubeconfig; a load balancer's stays, unless the plan replaces it.
    if composer.site.kubean.installation.load_balancer.is_none() || composer.site.migration.architecture().former_endpoint().is_some() {
        composer.call(LineMoment::After, KUBECONFIG, "");
    }
    composer.call(LineMoment::After, CLUSTER_INFO, "");
}

/// Whether the operator starts `facts.yml` by name, and the image's file of that name works: its imports lead nowhere before the image
/// of kubean v0.28.3. Where the tag does not tell, kubespray v2.29.0 is later than that.
fn brings_facts(kubean: &Kubean) -> bool {
    let knows = playbook::known(FACTS, kubean.operator.value).is_some();
    let tag = kubean.image.tag().filter(|tag| tag.starts_with('v'));
    let release = tag.and_then(|tag| Release::parse(tag.strip_suffix("-ansible10next").unwrap_or(tag)).ok());
    let works = release.map_or(kubean.installation.release.value >= Release::new(2, 29, 0), |release| release >= Release::new(0, 28, 3));
    knows && works
}

/// An operation while it is being written.
struct Composer<'a> {
    site: Site<'a>,
    calls: Calls<'a>,
    operation: Operation,
}

impl<'a> Composer<'a> {
    fn new(site: Site<'a>, calls: Calls<'a>) -> Self {
        let name = operation_name(site.migration, site.step);
        Self { site, operation: Operation { name, parts: Vec::new(), own: Vec::new(), inventory: calls.inventory.clone() }, calls }
    }

    fn add(&mut self, moment: LineMoment, call: Call, origin: Origin) {
        self.operation.parts.push(Part { moment, call, origin });
    }

    /// A playbook of the operator.
    fn call(&mut self, moment: LineMoment, playbook: &str, arguments: &str) {
        let arguments = self.calls.arguments(playbook, arguments);
        self.add(moment, Call::builtin(playbook, &arguments), Origin::Plan);
    }

    fn main(&mut self) {
        let (playbook, arguments) = self.calls.main();
        self.add(LineMoment::Main, Call::builtin(playbook, &arguments), Origin::Plan);
    }

    fn upgrade(&mut self) {
        if let Some((playbook, arguments)) = self.calls.upgrade() {
            self.add(LineMoment::After, Call::builtin(playbook, &arguments), Origin::Plan);
        }
    }

    /// A playbook in a ConfigMap of this operation.
    fn own(&mut self, moment: LineMoment, (file, playbook, content): own_playbook::Playbook, purpose: &str, arguments: &str) {
        let config_map = format!("{}-{purpose}", self.operation.name);
        let reference = SourceReference { name: config_map.clone(), namespace: self.site.kubean.namespace.to_string() };
        let arguments = self.calls.arguments(playbook, arguments);
        self.add(moment, Call::own(playbook, reference, &arguments), Origin::Plan);
        self.operation.own.push(OwnPlaybook { file, config_map, playbook, content });
    }

    /// A run that is kept to some machines must know the facts of the others, and forgets them with its pod.
    fn gather_facts(&mut self) {
        if brings_facts(self.site.kubean) {
            self.call(LineMoment::Before, FACTS, "");
        } else {
            self.own(LineMoment::Before, own_playbook::gather_facts(self.site.kubean.installation.release.value), "facts", "");
        }
    }

    fn team(&mut self, around: Around, moment: PlaybookMoment, machine: &MachineName) {
        let site = self.site;
        for hook in site.kubean.hooks.iter().filter(|hook| hook.around == around && hook.moment == moment) {
            let Some(arguments) = team_arguments(site, hook, machine) else { continue };
            let moment = match moment {
                PlaybookMoment::Before => LineMoment::Before,
                PlaybookMoment::After => LineMoment::After,
            };
            let origin = Origin::Team { place: hook.playbook.place.clone(), scope: hook.scope };
            self.add(moment, Call::builtin(&hook.playbook.value, &arguments), origin);
        }
    }
}

/// `None` where the only machine that is meant has failed and would not answer.
fn team_arguments(site: Site<'_>, hook: &PlaybookHook, machine: &MachineName) -> Option<String> {
    let takes_node =
        playbook::known(&hook.playbook.value, site.kubean.operator.value).is_some_and(|playbook| playbook.scope == Scope::Node);
    match (hook.scope, site.migration.is_failed(machine)) {
        (Some(HookScope::Machine), true) => None,
        (Some(HookScope::Machine), false) if takes_node => Some(format!("-e node={}", site.hosts())),
        (Some(HookScope::Machine), false) => Some(format!("--limit={}", site.hosts())),
        (Some(HookScope::All), true) => Some(format!("--limit='all:!{machine}'")),
        (Some(HookScope::All), false) | (None, _) => Some(String::new()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::distribution::kubean::steps::fixture::{IN_PLACE, REPLACED, plan, resolved, step};

    /// What an operation runs, in order: when, what, and with which arguments.
    fn calls(text: &str, id: &str) -> Vec<String> {
        let (migration, section) = resolved(text);
        let plan = plan(&migration);
        let site = Site { migration: &migration, kubean: &section, step: step(&plan, id) };
        let operation = site.operation().unwrap();
        let line = |part: &Part| format!("{:?} {} {}", part.moment, part.call.action, part.call.arguments()).trim_end().to_owned();
        operation.parts.iter().map(line).collect()
    }

    const REPOSITORIES: &str = "repo_list: ['deb [trusted=yes] http://10.6.0.5:9000/kubean/ubuntu jammy main', \
                                'deb [trusted=yes] http://10.6.0.5:9000/kubean/ubuntu-iso jammy main restricted']";

    #[test]
    fn a_worker_is_added_by_a_run_that_is_kept_to_it() {
        assert_eq!(
            calls(IN_PLACE, "62-rebuild-workers/worker/add"),
            [
                "Before ping.yml --limit=worker".to_owned(),
                format!("Before enable-repo.yml --limit=worker -e \"{{{REPOSITORIES}}}\""),
                "Before disable-firewalld.yml --limit=worker".to_owned(),
                "Before gather-facts.yml".to_owned(),
                "Main scale.yml --limit=worker --skip-tags=multus".to_owned(),
            ]
        );
    }

    #[test]
    fn later_releases_are_told_of_an_even_number_of_members_in_every_run() {
        let ignores = "-e ignore_assert_errors=yes";
        assert_eq!(
            calls(REPLACED, "60-add-workers/worker-3"),
            [
                "Before ping.yml --limit=worker-3".to_owned(),
                "Before disable-firewalld.yml --limit=worker-3".to_owned(),
                format!("Before facts.yml {ignores}"),
                format!("Main scale.yml --limit=worker-3 {ignores}"),
            ]
        );
    }

    #[test]
    fn a_control_plane_that_comes_back_is_added_with_all_checks_on_and_upgrades_nothing() {
        assert_eq!(
            calls(IN_PLACE, "68-rebuild-control-plane/master-2/add")[4..],
            ["Main cluster.yml --limit=etcd,kube_control_plane --skip-tags=multus", "After cluster-info.yml"]
        );
    }

    #[test]
    fn a_new_member_of_an_etcd_apart_is_told_to_the_api_servers() {
        let calls = calls(REPLACED, "30-grow-etcd/etcd-4");
        let core = "--limit=etcd,kube_control_plane -e ignore_assert_errors=yes";
        assert_eq!(
            calls[2..],
            [
                "Before facts.yml -e ignore_assert_errors=yes".to_owned(),
                format!("Main cluster.yml {core}"),
                "After upgrade-cluster.yml --limit=etcd,kube_control_plane -e '{\"drain_nodes\": false}' -e ignore_assert_errors=yes"
                    .to_owned(),
                "After cluster-info.yml".to_owned(),
            ]
        );
    }

    #[test]
    fn a_removal_names_its_machine_in_every_run_that_needs_it() {
        assert_eq!(
            calls(IN_PLACE, "68-rebuild-control-plane/master-2/remove"),
            [
                "Before gather-services.yml -e node=master-2",
                "Main remove-node.yml -e node=master-2 -e '{\"reset_restart_network\": false}'",
                "After clean-kube-apiserver.yml -e node=master-2",
                "After cluster-info.yml",
            ]
        );
        assert_eq!(
            calls(IN_PLACE, "62-rebuild-workers/worker/remove"),
            ["Before gather-services.yml -e node=worker", "Main remove-node.yml -e node=worker -e '{\"reset_restart_network\": false}'",]
        );
        let failed = "-e reset_nodes=false -e '{\"allow_ungraceful_removal\": true}' -e drain_timeout=20s";
        assert_eq!(calls(REPLACED, "25-recover-failed/worker-2"), [format!("Main remove-node.yml -e node=worker-2 {failed}")]);
        let member =
            REPLACED.replace("10.8.0.22}", "10.8.0.22, state: failed}").replace("[etcd-2, etcd-3, etcd-4]", "[etcd-1, etcd-3, etcd-4]");
        assert_eq!(
            calls(&member, "25-recover-failed/etcd-2"),
            [format!("Main remove-node.yml -e node=etcd-2 {failed} -e etcd_peer_url=https://10.8.0.22:2380")]
        );
    }

    #[test]
    fn the_whole_inventory_is_applied_without_a_limit() {
        assert_eq!(
            calls(IN_PLACE, "68-rebuild-control-plane/master-1.aside/apply"),
            ["Main cluster.yml --skip-tags=multus", "After kubeconfig.yml", "After cluster-info.yml"]
        );
    }

    #[test]
    fn the_last_list_is_told_to_the_api_servers_where_others_are_members() {
        assert_eq!(
            calls(REPLACED, "85-settle-control-plane/inventory"),
            [
                "Main cluster.yml",
                "After upgrade-cluster.yml --limit=etcd,kube_control_plane -e '{\"drain_nodes\": false}'",
                "After cluster-info.yml"
            ]
        );
    }

    #[test]
    fn hooks_of_the_team_stand_next_to_the_main_run_and_are_kept_to_whom_they_are_meant_for() {
        let hooks = "hooks:
          - {around: add, moment: before, playbook: update-hosts.yml, scope: all}
          - {around: add, moment: after, playbook: config-for-kube-vip.yml, scope: machine}";
        let calls = calls(&IN_PLACE.replace("hooks: []", hooks), "68-rebuild-control-plane/master-2/add");
        assert_eq!(calls[4], "Before update-hosts.yml");
        assert_eq!(calls[6], "After config-for-kube-vip.yml --limit=master-2");
    }

    #[test]
    fn facts_are_brought_along_where_the_operator_or_the_image_lacks_them() {
        let (_, section) = resolved(REPLACED);
        let with = |operator: &str, image: &str, kubespray: &str| {
            let mut kubean = section.clone();
            kubean.operator.value = Release::parse(operator).unwrap();
            kubean.image = crate::model::Image::parse(image).unwrap();
            kubean.installation.release.value = Release::parse(kubespray).unwrap();
            brings_facts(&kubean)
        };
        assert!(with("v0.30.0", "r/spray-job:v0.28.3", "v2.28.0") && with("v0.30.0", "r/spray-job:v0.30.0-ansible10next", "v2.29.0"));
        assert!(!with("v0.30.0", "r/spray-job:v0.28.2", "v2.28.0") && !with("v0.22.1", "r/spray-job:v0.30.0", "v2.29.0"));
        assert!(with("v0.30.0", "r/spray-job:2.29-aca1113", "v2.29.0") && !with("v0.30.0", "r/spray-job:2.28-aca1113", "v2.28.0"));
    }
}
