//! What `kubeadm join` is given besides the cluster's configuration.

use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub struct JoinDocument {
    pub control_plane_kubelet_args: BTreeMap<String, String>,
    pub worker_kubelet_args: BTreeMap<String, String>,
    /// The directory with the patches.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub patches: Option<String>,
    pub ignore_preflight_errors: Vec<String>,
}

impl JoinDocument {
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }
}
