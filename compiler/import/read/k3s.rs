//! Reads the settings of k3s from its configuration file, and from the annotations of a node.

use crate::distribution::k3s::resolve::keys;
use crate::external::json;
use crate::external::origin::{Found, Origin};
use crate::external::tree::{Content, Tree, boolean};
use crate::import::evidence::{Evidence, Layer, Setting, Subject};
use crate::import::flags::flags;

/// What k3s writes into its annotations in place of a secret (k3s, pkg/nodeconfig/nodeconfig.go).
const OMITTED: &str = "********";

/// A file with a misspelt key is still one of k3s.
pub fn is_configuration(tree: &Tree) -> bool {
    let keys = tree.entries();
    let known = keys.keys().filter(|key| keys::is_known(key.trim_end_matches('+'))).count();
    known * 2 > keys.len()
}

pub fn read_configuration(evidence: &mut Evidence, tree: &Tree, file: &Origin) {
    let layer = if file.file.path.contains(".yaml.d/") { Layer::DropIn } else { Layer::File };
    evidence.add(Subject::K3s, layer, file, settings(tree, file));
}

/// One setting for each item of a list. A key that ends in `+` keeps it.
pub fn settings(tree: &Tree, file: &Origin) -> Vec<Setting> {
    let mut settings = Vec::new();
    for (key, value) in tree.entries() {
        for item in value.items().iter().chain([value]) {
            let text = match &item.content {
                Content::Plain(word) => boolean(word).map_or_else(|| word.to_string(), |truth| truth.to_string()),
                Content::Text(text) => text.to_string(),
                Content::Null | Content::List(_) | Content::Map(_) => continue,
            };
            settings.push(Setting::new(key, &text, &file.at(item.line)));
        }
    }
    settings
}

/// The flag for a variable such as `K3S_URL` (k3s, pkg/cli/cmds).
pub fn flag_of_variable(name: &str) -> Option<String> {
    let flag = name.strip_prefix("K3S_")?.to_lowercase().replace('_', "-");
    let other = match flag.as_str() {
        "url" => "server",
        "kubeconfig-mode" => "write-kubeconfig-mode",
        "kubeconfig-output" => "write-kubeconfig",
        "kubeconfig-group" => "write-kubeconfig-group",
        "config-file" => "config",
        _ => return Some(flag),
    };
    Some(other.to_owned())
}

/// The arguments include the keys of the configuration file. k3s sets `K3S_DATA_DIR` to the directory of its own programs.
pub fn read_annotations(evidence: &mut Evidence, node: &Tree, name: &Found<String>) {
    let annotation = |key: &str| {
        let value = node.at("metadata/annotations")?.get(key)?;
        Some((json::document(value.text()?, 0).ok()?, Origin::of_file(&name.origin.file.path, Some(name.value.clone())).at(value.line)))
    };
    let Some((arguments, origin)) = annotation("k3s.io/node-args") else { return };
    let mut settings = Vec::new();
    if let Some((variables, origin)) = annotation("k3s.io/node-env") {
        let setting = |(name, value): (&str, &Tree)| Some(Setting::new(&flag_of_variable(name)?, value.text()?, &origin));
        settings.extend(variables.entries().into_iter().filter(|(name, _)| *name != "K3S_DATA_DIR").filter_map(setting));
    }
    settings.extend(flags(arguments.items().iter().filter_map(Tree::text).map(|word| origin.with(word.to_owned()))));
    for setting in settings.iter_mut().filter(|setting| setting.value.value == OMITTED) {
        crate::external::tree::HIDDEN.clone_into(&mut setting.value.value);
    }
    let is_server = arguments.items().first().and_then(Tree::text) == Some("server");
    evidence.add(if is_server { Subject::K3sServer } else { Subject::K3sAgent }, Layer::Effective, &origin, settings);
}
