//! Reads the output of `kubectl get nodes`: objects in JSON or YAML, and the table.

use super::k3s;
use crate::external::origin::{Found, Malformed, Origin};
use crate::external::tree::Tree;
use crate::import::evidence::{Evidence, Node};

const ROLE: &str = "node-role.kubernetes.io/";

/// The items of a `NodeList` have no `kind`.
pub fn is_node(tree: &Tree) -> bool {
    tree.text_at("kind") == Some("Node") || tree.at("status/nodeInfo").is_some()
}

pub fn read_objects(evidence: &mut Evidence, objects: &[&Tree], file: &Origin) -> Result<(), Malformed> {
    let mut nodes = Vec::new();
    for object in objects {
        let name = object.found("metadata/name", file);
        let name =
            name.ok_or_else(|| Malformed::new(object.line, "expected a node with `metadata.name`, found none; save the list again"))?;
        k3s::read_annotations(evidence, object, &name);
        nodes.push(node(object, name, file));
    }
    evidence.node_lists.push(file.with(nodes));
    Ok(())
}

fn node(object: &Tree, name: Found<String>, file: &Origin) -> Node {
    let of_type = |path: &str, kind: &str| object.items_at(path).iter().find(|item| item.text_at("type") == Some(kind));
    let labels = object.at("metadata/labels").map(Tree::entries).unwrap_or_default();
    let old_role = labels.get("kubernetes.io/role").and_then(|role| role.text());
    // The taints below node.kubernetes.io follow the state of the node, such as a cordon.
    let keeps_pods_away = |taint: &&Tree| {
        let is_state = taint.text_at("key").is_some_and(|key| key.starts_with("node.kubernetes.io/"));
        !is_state && matches!(taint.text_at("effect"), Some("NoSchedule" | "NoExecute"))
    };
    let taint = object.items_at("spec/taints").iter().find(keeps_pods_away);
    let socket = object.at("metadata/annotations").and_then(|all| all.get("kubeadm.alpha.kubernetes.io/cri-socket"));
    Node {
        labels: labels
            .iter()
            .filter(|(key, _)| is_of_users(key))
            .map(|(key, value)| ((*key).to_owned(), value.text().unwrap_or_default().to_owned()))
            .collect(),
        taints: object.items_at("spec/taints").iter().filter_map(taint_of_users).collect(),
        address: of_type("status/addresses", "InternalIP").and_then(|address| address.found("address", file)),
        roles: labels.keys().filter_map(|label| label.strip_prefix(ROLE)).chain(old_role).map(str::to_owned).collect(),
        is_tainted: Some(taint.map_or_else(|| name.origin.with(false), |taint| file.at(taint.line).with(true))),
        is_ready: of_type("status/conditions", "Ready")
            .and_then(|ready| ready.found("status", file))
            .map(|status| status.map(|is| is == "True")),
        version: object.found("status/nodeInfo/kubeletVersion", file),
        runtime: object.found("status/nodeInfo/containerRuntimeVersion", file),
        cri_socket: socket.and_then(|socket| Some(file.at(socket.line).with(socket.text()?.to_owned()))),
        name,
    }
}

/// Kubernetes, k3s and their add-ons set the labels and taints of these domains.
fn is_of_users(key: &str) -> bool {
    const DOMAINS: [&str; 8] =
        ["kubernetes.io", "k8s.io", "k3s.io", "kube-vip.io", "cilium.io", "projectcalico.org", "nvidia.com", "longhorn.io"];
    match key.split_once('/') {
        Some(("node-role.kubernetes.io", role)) => !["control-plane", "master", "etcd"].contains(&role),
        Some(("node-restriction.kubernetes.io" | "topology.kubernetes.io", _)) | None => true,
        Some((domain, _)) => !DOMAINS.iter().any(|own| domain.ends_with(own)),
    }
}

fn taint_of_users(taint: &Tree) -> Option<String> {
    let value = taint.text_at("value").filter(|value| !value.is_empty()).map(|value| format!("={value}")).unwrap_or_default();
    Some(format!("{}{value}:{}", taint.text_at("key").filter(|key| is_of_users(key))?, taint.text_at("effect")?))
}

pub fn is_table(first_line: &str) -> bool {
    let columns: Vec<&str> = first_line.split_whitespace().collect();
    columns.starts_with(&["NAME", "STATUS"]) && columns.contains(&"VERSION")
}

/// Only `OS-IMAGE` contains blanks, so the columns after it are counted from the end of the line. Any spacing will do.
pub fn read_table(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Malformed> {
    let mut rows = file.lines(text).filter(|row| !row.value.trim().is_empty() && !row.value.starts_with('#'));
    let heading: Vec<&str> = rows.next().map(|row| row.value.split_whitespace().collect()).unwrap_or_default();
    let image = heading.iter().position(|column| *column == "OS-IMAGE").unwrap_or(heading.len());
    let mut nodes = Vec::new();
    for row in rows {
        let cells: Vec<&str> = row.value.split_whitespace().collect();
        let Some(surplus) = cells.len().checked_sub(heading.len()) else {
            let message = format!("expected {} columns, found {}; save the output of kubectl in a file again", heading.len(), cells.len());
            return Err(Malformed::new(row.origin.line, message));
        };
        let cell = |column: &str| {
            let at = heading.iter().position(|name| *name == column)?;
            let text = cells.get(if at > image { at + surplus } else { at }).filter(|text| !["<none>", "<unknown>"].contains(text))?;
            Some(row.origin.with((*text).to_owned()))
        };
        nodes.extend(cell("NAME").map(|name| Node {
            name,
            labels: Vec::new(),
            taints: Vec::new(),
            address: cell("INTERNAL-IP"),
            roles: cell("ROLES").map(|roles| roles.value.split(',').map(str::to_owned).collect()).unwrap_or_default(),
            is_tainted: None,
            is_ready: cell("STATUS").map(|status| status.map(|status| status.split(',').any(|part| part == "Ready"))),
            version: cell("VERSION"),
            runtime: cell("CONTAINER-RUNTIME"),
            cri_socket: None,
        }));
    }
    if nodes.is_empty() {
        return Err(Malformed::new(0, "expected nodes below the heading, found none; save the output of kubectl again"));
    }
    evidence.node_lists.push(file.with(nodes));
    Ok(())
}
