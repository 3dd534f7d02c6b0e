//! Describes a file that `import` does not read, without quoting it.

use crate::external::text::statements;
use crate::external::tree::Tree;

const FORMATS: &str = "`replank import --help` lists the formats";

pub fn binary(bytes: &[u8]) -> Option<String> {
    const ARCHIVE: &str = "an archive; unpack it, and import the files";
    const SIGNATURES: &[(usize, &[u8], &str)] = &[
        (0, b"\x1f\x8b", ARCHIVE),
        (0, b"PK\x03\x04", ARCHIVE),
        (0, b"\xfd7zXZ", ARCHIVE),
        (0, b"\x28\xb5\x2f\xfd", ARCHIVE),
        (257, b"ustar", ARCHIVE),
        (0, b"\x7fELF", "a program; import its unit or configuration"),
        (0, b"\x89PNG", "a picture; save the output of the command as text"),
        (0, b"\xff\xd8\xff", "a picture; save the output of the command as text"),
        (0, b"%PDF", "a PDF document; save the content as plain text"),
        (0, b"{\\rtf", "a Rich Text document; save the content as plain text"),
        (0, b"SQLite format", "an SQLite database; import the output of `kubectl get nodes -o json`"),
    ];
    let kind = SIGNATURES.iter().find(|(at, signature, _)| bytes.get(*at..).is_some_and(|rest| rest.starts_with(signature)));
    kind.map(|(.., kind)| format!("expected text, found {kind}"))
}

pub fn text(text: &str) -> String {
    let first = statements(text).next().unwrap_or_default();
    let kind = if text.contains('\0') {
        return "expected text, found binary data; check that this is the right file".to_owned();
    } else if first.is_empty() {
        return "expected content, found an empty file or only comments; check that the command that wrote it has succeeded".to_owned();
    } else if first.starts_with("$ANSIBLE_VAULT") {
        return "expected readable variables, found a file of Ansible Vault; add those that are not secret to the spec yourself".to_owned();
    } else if ["Error from server", "The connection to the server", "Unable to connect"].iter().any(|start| first.starts_with(start)) {
        return FAILED_COMMAND.to_owned();
    } else if first.starts_with("node/") {
        return "expected nodes with their addresses, found only names; save the output of `kubectl get nodes -o json`".to_owned();
    } else if text.trim_start().starts_with("#!") {
        "a script"
    } else if first.starts_with("-----BEGIN") {
        "a certificate or a key"
    } else if first.starts_with('<') {
        "HTML or XML"
    } else if first.starts_with("NAME") {
        "a table of other objects than nodes"
    } else if first.starts_with('[') && !first.contains("](") {
        "an INI or TOML file"
    } else if statements(text).all(|line| line.contains('=')) {
        "variables of another program than etcd or k3s"
    } else {
        "other text"
    };
    other(kind)
}

const FAILED_COMMAND: &str = "expected the output of a command, found its error message; run the command again";

pub fn document(tree: &Tree) -> String {
    let group = tree.text_at("apiVersion").unwrap_or_default();
    let kind = tree.items_at("items").first().unwrap_or(tree).text_at("kind");
    let kind = kind.filter(|kind| kind.len() <= 40 && kind.bytes().all(|byte| byte.is_ascii_alphabetic()));
    if group.starts_with("k0sctl.") || group.starts_with("k0s.") {
        "expected a cluster of k3s, kubeadm or kubean, found the configuration of k0s, which is not supported".to_owned()
    } else if group.starts_with("replank/") {
        "expected a file of the cluster, found a spec; give it to `replank check`".to_owned()
    } else if tree.get("plugin").is_some() {
        "expected hosts, found the settings of an inventory plugin; import the output of `ansible-inventory --list`".to_owned()
    } else if tree.get("error").or(tree.get("Error")).is_some() {
        FAILED_COMMAND.to_owned()
    } else if kind == Some("Config") {
        other("a kubeconfig")
    } else if let Some(kind) = kind {
        other(&format!("a Kubernetes object of the kind {kind}"))
    } else if tree.items().iter().any(|item| item.get("hosts").or(item.get("import_playbook")).is_some()) {
        other("an Ansible playbook")
    } else {
        other("YAML or JSON of another program")
    }
}

pub fn other(kind: &str) -> String {
    format!("expected a file that describes the cluster, found {kind}; {FORMATS}")
}
