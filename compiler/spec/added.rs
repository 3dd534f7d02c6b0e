//! The keys that were added to the spec after the types of `v1alpha1` were released. Those types cannot get a field or a variant
//! (docs/reference/library.md), so these keys are merged into their schema, and are taken out of a spec before it is deserialized.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::local_volumes::{self, LocalVolume};

const EDITED: &str = "edited";
/// The value of `loadBalancer.replaces` for a cluster whose workers have local proxies.
pub(crate) const PROXIES: &str = "proxies";

#[derive(Debug, Clone, Default)]
pub(crate) struct AddedKeys {
    /// `replaces`, by the name of the machine that has the key.
    pub replaces: BTreeMap<String, String>,
    /// `virtualIp.configuration: edited`.
    pub edits_keepalived: bool,
    /// `loadBalancer.configuration: edited`. The released type has `whole` in its place.
    pub edits_load_balancer: bool,
    /// `loadBalancer.sourceMachines`.
    pub source_balancers: Option<Vec<String>>,
    /// The machines with `address.changed: true`.
    pub changed_addresses: BTreeSet<String>,
    /// `loadBalancer.replaces` of an installer, after its pointer.
    pub replaced_endpoint: Option<(String, String)>,
    pub local_volumes: BTreeMap<String, LocalVolume>,
    /// `planFormat: compact`.
    pub is_compact: bool,
    /// `newMachines: blank`.
    pub has_blank_machines: bool,
}

impl AddedKeys {
    /// `migration` has passed the schema.
    pub(super) fn take(migration: &mut Value) -> Self {
        let mut take = |parent: &str, key: &str| migration.pointer_mut(parent)?.as_object_mut()?.shift_remove(key);
        let edits_keepalived = take("/spec/cluster/virtualIp", "configuration").is_some_and(|value| value == EDITED);
        let source_balancers = take("/spec/cluster/loadBalancer", "sourceMachines").and_then(|names| serde_json::from_value(names).ok());
        let replaced_endpoint = ["kubean", "kubespray"].into_iter().find_map(|section| {
            let parent = format!("/spec/cluster/distribution/{section}/loadBalancer");
            Some((format!("{parent}/replaces"), take(&parent, "replaces")?.as_str()?.to_owned()))
        });
        let local_volumes = take("/spec", "localVolumes").and_then(|volumes| serde_json::from_value(volumes).ok()).unwrap_or_default();
        let is_compact = take("/spec", "planFormat").is_some_and(|value| value == "compact");
        let has_blank_machines = take("/spec", "newMachines").is_some_and(|value| value == "blank");
        let edited = migration.pointer_mut("/spec/cluster/loadBalancer/configuration").filter(|value| *value == EDITED);
        let edits_load_balancer = edited.map(|value| *value = json!("whole")).is_some();
        let mut keys = Self {
            edits_keepalived,
            edits_load_balancer,
            source_balancers,
            replaced_endpoint,
            local_volumes,
            is_compact,
            has_blank_machines,
            ..Self::default()
        };
        for (name, machine) in migration.pointer_mut("/spec/machines").and_then(Value::as_object_mut).into_iter().flatten() {
            let mut take = |parent: &str, key: &str| machine.pointer_mut(parent)?.as_object_mut()?.shift_remove(key);
            keys.replaces.extend(take("", "replaces").and_then(|old| Some((name.clone(), old.as_str()?.to_owned()))));
            keys.changed_addresses.extend(take("/address", "changed").filter(|value| *value == true).map(|_| name.clone()));
        }
        keys
    }
}

/// Takes the schema as schemars generates it.
pub(super) fn extend_schema(schema: &mut Value) {
    let replaces = json!({
        "description": "The machine whose place this one takes. It gets the files, kubelet flags and groups of that one, and with \
                        `configuration: edited` its keepalived and load balancer. Default: the machines that join in a role replace those \
                        that leave it, in the order of their lists.",
        "$ref": "#/$defs/MachineName",
    });
    let keepalived = json!({
        "description": "How much of the configuration of keepalived the plan may replace.",
        "default": "whole",
        "oneOf": [
            word("whole", "All of it: the plan writes one instance, its own health check, and priorities in the order of `target.virtualIp`."),
            word(EDITED, "Only unicast peers. A new candidate gets the files and the priority of the machine that it replaces, with its own \
                          addresses and interfaces. It needs `sourcePriorities`, and neither `password` nor equal interface names."),
        ],
    });
    let balancers = json!({
        "description": "The machines on which it runs today, where an earlier plan has not started it on all of them, or has started it on \
                        a machine that is no candidate yet. `replank continue` writes this. Default: the control planes of `source`, or its \
                        candidates if they are machines of their own.",
        "type": "array",
        "items": { "$ref": "#/$defs/MachineName" },
        "uniqueItems": true,
    });
    let changed = json!({
        "description": "Whether the machine has the address `target` already, while the cluster is still configured for `source`. Only for a \
                        cluster with one control plane.",
        "type": "boolean",
        "default": false,
    });
    let endpoint = json!({
        "description": "Makes this address the new endpoint of the cluster. The value is what nodes use today: `proxies` for the local \
                        proxy of each worker, or the host and port of another load balancer.",
        "type": "string",
        "maxLength": 260,
    });
    let added = [
        ("LoadBalancer", "replaces", endpoint),
        ("Machine", "replaces", replaces),
        ("ChangedAddress", "changed", changed),
        ("VirtualIp", "configuration", keepalived),
        ("Balancer", "sourceMachines", balancers),
        ("Spec", "localVolumes", local_volumes::property()),
        ("Spec", "planFormat", plan_format()),
        ("Spec", "newMachines", new_machines()),
    ];
    let definitions = schema.pointer_mut("/$defs").and_then(Value::as_object_mut);
    definitions.into_iter().for_each(|definitions| drop(definitions.insert("LocalVolume".to_owned(), local_volumes::definition())));
    for (definition, key, property) in added {
        let properties = schema.pointer_mut(&format!("/$defs/{definition}/properties")).and_then(Value::as_object_mut);
        properties.into_iter().for_each(|properties| drop(properties.insert(key.to_owned(), property.clone())));
    }
    let edited =
        word(EDITED, "Only the servers of the API in `file`. A new machine gets the whole configuration, and the files that it names.");
    let choices = schema.pointer_mut("/$defs/BalancerConfiguration/oneOf").and_then(Value::as_array_mut);
    choices.into_iter().for_each(|choices| choices.push(edited.clone()));
}

fn word(word: &str, description: &str) -> Value {
    json!({ "type": "string", "const": word, "description": description })
}

fn plan_format() -> Value {
    json!({
        "description": "The form of the plan directory. Both forms run the same commands.",
        "default": "full",
        "oneOf": [
            word("full", "Each command in `plan.json` has a `shell` with its own copy of the functions that it calls."),
            word("compact", "Each function is in the plan once, so that a code host can show the plan. `replank expand` prints the full `plan.json`."),
        ],
    })
}

fn new_machines() -> Value {
    json!({
        "description": "What a machine has before it becomes a node, or after it was reinstalled. kubean and kubespray install their nodes in both cases.",
        "default": "prepared",
        "oneOf": [
            word("prepared", "The programs and files that \"Before you begin\" in the runbook lists."),
            word("blank", "Only an operating system with ssh. The plan copies programs, kernel settings and images from a running node, and installs packages from the repositories of the machine."),
        ],
    })
}
