//! Playbooks that a plan brings along, because those of kubespray lack something. Does not know which operation needs one.

use serde_json::{Value, json};

use super::playbook::{CLEAN, GATHER_FACTS, GATHER_SERVICES};
use crate::model::Release;

/// Its file in the plan, the name under which it runs, and its plays.
pub type Playbook = (&'static str, &'static str, Value);

/// Ends the API server that a reset has left behind, and nothing where none runs. No default stands for `node`: an operation without it
/// fails instead of ending every API server.
pub fn clean_api_server() -> Playbook {
    let shell = "ps -eo pid=,comm= | awk '$2 == \"kube-apiserver\" { print $1 }' | xargs -r kill -9";
    let task = json!({ "name": "End the API server that was left behind", "shell": shell, "changed_when": true });
    let play = json!({
        "name": "Clean up after a control plane that was removed", "hosts": "{{ node }}", "gather_facts": false, "tasks": [task],
    });
    ("clean-kube-apiserver.yaml", CLEAN, json!([play]))
}

/// A reset stops containers only where it knows that the machine has a container runtime's service, and does not look by itself
/// (kubespray issue 11627). The runs of an operation share what they know.
pub fn gather_services() -> Playbook {
    let task = json!({ "name": "Gather the facts of services", "ansible.builtin.service_facts": null });
    let play = json!({
        "name": "Look at the services of a machine that is removed", "hosts": "{{ node }}", "gather_facts": false, "tasks": [task],
    });
    ("gather-services.yaml", GATHER_SERVICES, json!([play]))
}

/// For a runner that cannot start kubespray's `facts.yml` by name.
pub fn gather_facts(kubespray: Release) -> Playbook {
    ("gather-facts.yaml", GATHER_FACTS, json!([{ "name": "Gather facts", "import_playbook": facts_path(kubespray) }]))
}

/// The path of `facts.yml` in kubespray. It moved in v2.22.0.
pub fn facts_path(kubespray: Release) -> &'static str {
    if kubespray < Release::new(2, 22, 0) { "facts.yml" } else { "playbooks/facts.yml" }
}
