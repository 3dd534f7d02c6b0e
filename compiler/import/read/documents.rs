//! Recognizes YAML and JSON documents by their keys.

use super::{Failure, k3s, members, nodes, pod, unknown};
use crate::external::inventory::{self, Inventory, Scope, VariableFile};
use crate::external::origin::{Malformed, Origin};
use crate::external::tree::Tree;
use crate::external::yaml;
use crate::import::evidence::{Evidence, Layer, Setting, Subject};

/// A file is known if one of its documents is.
pub fn read(evidence: &mut Evidence, documents: &[Tree], file: &Origin) -> Result<(), Failure> {
    let lists = documents.iter().filter(|tree| tree.text_at("kind").is_none_or(|kind| kind.ends_with("List")));
    let objects = documents.iter().chain(lists.flat_map(|list| list.items_at("items")));
    let (nodes, others): (Vec<&Tree>, Vec<&Tree>) = objects.partition(|tree| nodes::is_node(tree));
    let mut is_known = !nodes.is_empty();
    if is_known {
        nodes::read_objects(evidence, &nodes, file)?;
    }
    for tree in others {
        is_known |= read_document(evidence, tree, file)?;
    }
    if is_known { Ok(()) } else { Err(Failure::Unknown(documents.first().map_or_else(|| unknown::text(""), unknown::document))) }
}

fn read_document(evidence: &mut Evidence, tree: &Tree, file: &Origin) -> Result<bool, Failure> {
    let origin = file.at(tree.line);
    match tree.text_at("kind") {
        Some("ConfigMap") => return read_config_map(evidence, tree, file),
        Some("Pod" | "DaemonSet") => return Ok(pod::read(evidence, tree, file)),
        Some("ClusterConfiguration") => evidence.kubeadm.push(origin.with(tree.clone())),
        Some("InitConfiguration" | "JoinConfiguration") => {
            let port =
                ["localAPIEndpoint/bindPort", "controlPlane/localAPIEndpoint/bindPort"].iter().find_map(|path| tree.found(path, file));
            let Some(value) = port else { return Ok(false) };
            evidence.add(Subject::Machine, Layer::File, file, vec![Setting { key: "api-port".to_owned(), value }]);
        }
        Some("Cluster" | "ClusterOperation") if tree.text_at("apiVersion").is_some_and(|group| group.starts_with("kubean.io/")) => {
            let paths = [("spec/image", "image"), ("spec/cluster", "resource"), ("spec/sshAuthRef/name", "sshAuth")];
            let own_name = tree.at("spec/hostsConfRef").map(|_| ("metadata/name", "resource"));
            add_kubean_keys(evidence, tree, file, paths.into_iter().chain(own_name));
        }
        Some(_) => return Ok(false),
        None if tree.get("plugin").is_some() => return Ok(false),
        None if members::is_document(tree) => members::read_document(evidence, tree, file)?,
        None if tree.get("primary_master_node").is_some() => evidence.ocboot.push(origin.with(tree.clone())),
        None if inventory::is_yaml(tree) => add_inventory(evidence, inventory::read_yaml(tree, file)?, file)?,
        None if tree.get("listen-client-urls").is_some() => read_etcd_file(evidence, tree, file),
        None if k3s::is_configuration(tree) => k3s::read_configuration(evidence, tree, file),
        None if inventory::is_variables(tree) => evidence.variable_files.push(VariableFile::new(Scope::Extra, tree, file)),
        None => return Ok(false),
    }
    Ok(true)
}

pub fn add_inventory(evidence: &mut Evidence, inventory: Inventory, file: &Origin) -> Result<(), Failure> {
    if inventory.installer().is_none() {
        return Err(Failure::Unknown(unknown::other(
            "an inventory without hosts in `kube_control_plane`, `kube-master`, `server` or `master`",
        )));
    }
    evidence.inventories.push(file.with(inventory));
    Ok(())
}

/// The ConfigMaps of kubeadm and kubean contain YAML as text.
fn read_config_map(evidence: &mut Evidence, tree: &Tree, file: &Origin) -> Result<bool, Failure> {
    let embedded = |key: &str| -> Result<Option<Tree>, Malformed> {
        let Some(value) = tree.get("data").and_then(|data| data.get(key)) else { return Ok(None) };
        Ok(yaml::documents(value.text().unwrap_or_default(), value.line)?.into_iter().next())
    };
    if let Some(configuration) = embedded("ClusterConfiguration")? {
        evidence.kubeadm.push(file.at(configuration.line).with(configuration));
        return Ok(true);
    }
    let (hosts, variables) = (embedded("hosts.yml")?, embedded("group_vars.yml")?);
    if let Some(hosts) = &hosts {
        add_inventory(evidence, inventory::read_yaml(hosts, file)?, file)?;
        add_kubean_keys(evidence, tree, file, [("metadata/name", "hostsConf"), ("metadata/namespace", "namespace")]);
    }
    if let Some(variables) = &variables {
        evidence.variable_files.push(VariableFile::new(Scope::Extra, variables, file));
        add_kubean_keys(evidence, tree, file, [("metadata/name", "varsConf"), ("metadata/namespace", "namespace")]);
    }
    Ok(hosts.is_some() || variables.is_some())
}

fn add_kubean_keys<'k>(evidence: &mut Evidence, tree: &Tree, file: &Origin, keys: impl IntoIterator<Item = (&'k str, &'k str)>) {
    let settings = keys.into_iter().filter_map(|(path, key)| Some(Setting { key: key.to_owned(), value: tree.found(path, file)? }));
    evidence.add(Subject::Kubean, Layer::File, file, settings.collect());
}

/// The file of `--config-file`, with which etcd ignores its flags and variables (etcd.conf.yml.sample in etcd's repository).
fn read_etcd_file(evidence: &mut Evidence, tree: &Tree, file: &Origin) {
    let mut settings = Vec::new();
    for (section, prefix) in [(Some(tree), ""), (tree.get("client-transport-security"), ""), (tree.get("peer-transport-security"), "peer-")]
    {
        for (key, value) in section.map(Tree::entries).unwrap_or_default() {
            settings.extend(value.text().map(|text| Setting::new(&format!("{prefix}{key}"), text, &file.at(value.line))));
        }
    }
    evidence.add(Subject::Etcd, Layer::File, file, settings);
}
