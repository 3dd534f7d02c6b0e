//! `localVolumes`, as written. The key was added after the types of `v1alpha1` were released: see `added.rs`.

use serde::Deserialize;
use serde_json::{Value, json};

#[derive(Debug, Clone, Deserialize)]
pub(crate) struct LocalVolume {
    pub namespace: String,
    pub claims: Vec<String>,
    pub on: String,
    pub to: Option<String>,
    #[serde(default)]
    pub workloads: Vec<String>,
    pub size: Option<String>,
}

pub(super) fn property() -> Value {
    json!({
        "description": "Volumes of `local-path`, `local` or OpenEBS hostpath, by a name for their steps. The plan copies their data before \
                        their machine leaves or is rebuilt. `replank import` writes this key.",
        "type": "object",
        "propertyNames": { "$ref": "#/$defs/Label" },
        "additionalProperties": { "$ref": "#/$defs/LocalVolume" },
    })
}

pub(super) fn definition() -> Value {
    json!({
        "description": "PVCs of one node that are copied together, because a pod mounts them together.",
        "type": "object",
        "additionalProperties": false,
        "properties": {
            "namespace": { "description": "The namespace of the PVCs.", "$ref": "#/$defs/Label" },
            "claims": {
                "description": "The names of the PVCs.",
                "type": "array",
                "items": { "$ref": "#/$defs/ObjectName" },
                "minItems": 1,
                "maxItems": 100,
            },
            "on": { "description": "The node that has the data today.", "$ref": "#/$defs/MachineName" },
            "to": {
                "description": "The node that has the data at the end; it moves there even if its machine stays. Default: a machine that \
                                is rebuilt gets it back, and one that leaves gives it to its replacement, or to the node with the fewest volumes.",
                "$ref": "#/$defs/MachineName",
            },
            "workloads": {
                "description": "The workloads whose pods stop meanwhile, for the review. The step stops every pod that mounts a PVC.",
                "type": "array",
                "maxItems": 100,
                "items": {
                    "description": "A workload.",
                    "type": "string",
                    "maxLength": 320,
                    "pattern": "^[A-Za-z][A-Za-z0-9]*/[a-z0-9][a-z0-9.-]*$",
                    "patternErrorMessage": "expected a kind and a name, such as `statefulset/postgres`",
                },
            },
            "size": {
                "description": "A quantity with a unit. The review shows it as the size of the data; `run.sh check` measures that again.",
                "type": "string",
                "maxLength": 20,
                "pattern": "^[0-9]+(\\.[0-9]+)?([KMGTP]i|[kMGTP])$",
                "patternErrorMessage": "expected a quantity with a unit, such as `500Mi` or `1.5Gi`",
            },
        },
        "required": ["namespace", "claims", "on"],
    })
}
