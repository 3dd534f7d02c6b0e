//! The script with the `ansible-playbook` commands of a step, and the playbooks that the plan brings for it.

use serde_json::{Map, Value, json};

use crate::distribution::kubespray::model::Kubespray;
use crate::distribution::playbooks::steps::arguments::command_line;
use crate::distribution::playbooks::steps::calls::{Calls, Reach, host_pattern, reach, words};
use crate::distribution::playbooks::steps::own_playbook::{self, facts_path};
use crate::distribution::playbooks::steps::playbook::{self, FACTS, REMOVE_NODE};
use crate::ir::{Action, NodeAction};
use crate::lower::artifact::{Artifact, ArtifactKind, Body, Destination};
use crate::lower::moment::Moment;
use crate::lower::sheet::{LineMoment, Operation, OperationLine, Sheet};
use crate::model::Machine;

/// One run of `ansible-playbook`.
struct Run {
    moment: LineMoment,
    playbook: &'static str,
    /// The path of the playbook, as the shell reads it in the checkout.
    path: String,
    arguments: String,
}

impl Run {
    fn command(&self, kubespray: &Kubespray) -> Command {
        // Without `kube_version`, kubespray would install its own default, and `upgrade-cluster.yml` would upgrade the cluster.
        let version = format!("-e kube_version={}", kubespray.installation.kube_version);
        let confirmed = (self.playbook == REMOVE_NODE).then(|| "-e skip_confirmation=true".to_owned());
        [words([Some(program(kubespray)), Some(version), confirmed]), words([Some(self.path.clone()), Some(self.arguments.clone())])]
    }
}

/// The program with its options, and the playbook with its arguments.
type Command = [String; 2];

/// Adds the operation of the step. Returns its values for the templates.
pub fn add(kubespray: &Kubespray, sheet: &mut Sheet, moment: &Moment<'_>, calls: &Calls<'_>) -> Map<String, Value> {
    let runs = runs(kubespray, moment, calls, &mut sheet.artifacts);
    let line = |run: &Run| {
        let known = playbook::of_kubespray(run.playbook).or_else(|| playbook::own(run.playbook));
        let Reach { changes, asks } = reach(&kubespray.installation, &calls.inventory, known, &run.arguments);
        OperationLine { moment: run.moment, command: run.command(kubespray).join(" "), changes, asks }
    };
    let lines = runs.iter().map(line).collect();
    sheet.artifacts.push(script(runs.iter().map(|run| run.command(kubespray)).collect()));
    // With the digest, a later plan does not take the operation of an earlier one for its own.
    let name = format!("{}.{}", moment.step.id.as_str().replace('/', "."), kubespray.inventory.digest.get(..8).unwrap_or_default());
    let values = Map::from_iter([("name".into(), json!(name)), ("files".into(), json!([]))]);
    sheet.operation = Some(Operation { name, lines });
    values
}

fn runs(kubespray: &Kubespray, moment: &Moment<'_>, calls: &Calls<'_>, artifacts: &mut Vec<Artifact>) -> Vec<Run> {
    let installation = &kubespray.installation;
    let of_checkout =
        |moment, (playbook, arguments): (&'static str, String)| Run { moment, playbook, path: playbook.to_owned(), arguments };
    let mut runs = vec![of_checkout(LineMoment::Main, calls.main())];
    runs.extend(calls.upgrade().map(|call| of_checkout(LineMoment::After, call)));
    if let Action::Node(NodeAction::Join { .. }) = &moment.step.action {
        // A run with a limit needs the facts of all other machines.
        let path = facts_path(installation.release.value).to_owned();
        runs.insert(0, Run { moment: LineMoment::Before, playbook: FACTS, path, arguments: calls.arguments(FACTS, "") });
    }
    if let Action::Node(NodeAction::Leave { machine, .. }) = &moment.step.action
        && installation.leaves_static_pods()
        && !moment.migration.is_failed(machine)
    {
        let hosts = host_pattern(&moment.step.operated_machines());
        let mut own = |moment, (file, playbook, plays): own_playbook::Playbook| {
            artifacts.push(own_file(file, plays));
            Run { moment, playbook, path: own_path(file), arguments: format!("-e node={hosts}") }
        };
        runs.insert(0, own(LineMoment::Before, own_playbook::gather_services()));
        runs.extend(calls.inventory.control_plane.contains(machine).then(|| own(LineMoment::After, own_playbook::clean_api_server())));
    }
    runs
}

/// The files that check whether Ansible becomes root on the hosts of a pattern, and whether those are these machines.
pub fn login<'m>(kubespray: &Kubespray, hosts: &str, machines: impl Iterator<Item = &'m Machine>) -> [Artifact; 2] {
    const FILE: &str = "login.yaml";
    let addresses: Map<String, Value> = machines.map(|machine| (machine.name.to_string(), machine.address.to_string().into())).collect();
    let check = |name: &str, shell: &str, failure: &str| {
        let result = "found";
        json!({ "name": name, "shell": shell, "register": result, "changed_when": false, "failed_when": failure })
    };
    let has_ip = "':' in replank_address or ip | default(replank_address) == replank_address";
    let tasks = [
        check("Tasks run as root", "id -u", "found.stdout | default('') != '0'"),
        check(
            "The host has the address from the spec",
            "PATH=$PATH:/usr/sbin:/sbin ip -o addr show to {{ replank_address }}",
            "not found.stdout",
        ),
        json!({ "name": "The variable ip is that address", "assert": { "that": has_ip } }),
    ];
    let variables = json!({ "replank_address": "{{ replank_addresses[inventory_hostname] }}", "replank_addresses": addresses });
    let play = json!({ "name": "Log in", "hosts": hosts, "gather_facts": false, "vars": variables, "tasks": tasks });
    [own_file(FILE, json!([play])), script(vec![[program(kubespray), own_path(FILE)]])]
}

fn program(kubespray: &Kubespray) -> String {
    words([Some("ansible-playbook -i \"$INVENTORY\"".to_owned()), Some(command_line(&kubespray.arguments.of_playbooks))])
}

fn own_path(file: &str) -> String {
    format!("\"$FILES/{file}\"")
}

fn own_file(name: &'static str, plays: Value) -> Artifact {
    on_workstation(name, ArtifactKind::Playbook, Body::Yaml(plays))
}

fn script(commands: Vec<Command>) -> Artifact {
    let context = Map::from_iter([("commands".into(), json!(commands))]);
    on_workstation("playbooks.sh", ArtifactKind::ShellScript, Body::Template { template: "playbooks.sh", context })
}

fn on_workstation(name: &'static str, kind: ArtifactKind, body: Body) -> Artifact {
    Artifact { name, kind, destination: Destination::Piped { into: format!("workstation/{name}") }, body }
}
