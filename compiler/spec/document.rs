//! The entry of the module: text in, a typed document with places out.
//!
//! Does not know YAML or JSON Schema; it only puts their findings in order.

use serde::Deserialize;

use super::added::AddedKeys;
use super::tree::{Content, Node};
use super::{questions, schema, v1alpha1, yaml};
use crate::diag::{Code, Diagnostic, Findings, suggest};
use crate::source::{Neighbors, Place, SourceFile, Span};

/// A spec of the right form.
#[derive(Debug, Clone)]
pub struct Document {
    pub migration: v1alpha1::Migration,
    pub neighbors: Neighbors,
    pub(crate) added: AddedKeys,
    pub(super) root: Node,
    concealed: Findings,
}

const API_VERSION: &str = "replank/v1";

/// The earlier version, which has the same keys.
const ALPHA_VERSION: &str = "replank/v1alpha1";

/// Reads a spec. Every violation of its form is a finding, all of one run.
pub fn read(source: &SourceFile) -> Result<Document, Findings> {
    let (root, mut findings) = yaml::read(source)?;
    check_version(&root, &mut findings);
    questions::check(&root, &mut findings);
    if !findings.has_errors() {
        schema::check(&root, &mut findings);
        if says_nothing_of_itself(&root) {
            findings = findings.only(|finding| finding.code == Code::S202 && finding.pointer.as_deref() == Some(""));
        } else if describes_etcd_alone(&root) {
            findings = findings.only(|finding| finding.code == Code::S202 && finding.pointer.as_deref() == Some("/spec/cluster"));
        }
    }
    if findings.has_errors() {
        findings.sort_by_place();
        return Err(findings);
    }
    let mut value = root.to_value();
    let added = AddedKeys::take(&mut value);
    match v1alpha1::Migration::deserialize(&value) {
        Ok(migration) => Ok(Document { migration, neighbors: source.neighbors().clone(), added, root, concealed: findings }),
        Err(error) => {
            schema::check_whole_numbers(&root, &mut findings);
            if !findings.has_errors() {
                findings.push(Diagnostic::new(Code::S203, root.span, format!("the value of a field could not be read: {error}")));
            }
            Err(findings)
        }
    }
}

/// A document of something else: what it has besides is not wrong in a migration, but no migration at all.
fn says_nothing_of_itself(root: &Node) -> bool {
    root.find("/apiVersion").is_none() && root.find("/kind").is_none()
}

/// Every other finding would ask for a part of Kubernetes.
fn describes_etcd_alone(root: &Node) -> bool {
    let has = |pointer| root.find(pointer).is_some();
    has("/spec/cluster/etcd") && !has("/spec/cluster/distribution") && !has("/spec/source/controlPlane")
}

/// Another version has another form: judging it by this one would only bury the reader.
fn check_version(root: &Node, findings: &mut Findings) {
    let Some((Some(_), node)) = root.find("/apiVersion") else { return };
    let Content::Text(found) = &*node.content else { return };
    if found != API_VERSION && found != ALPHA_VERSION {
        let place = Place::new("/apiVersion", node.span);
        let diagnostic = Diagnostic::at(Code::S210, &place, format!("expected `{API_VERSION}`, found `{found}`"));
        let near = suggest::nearest(found, [API_VERSION, ALPHA_VERSION]);
        let sentence = if near.is_some() { "did you mean" } else { "the newest version that this replank reads is" };
        findings.push(diagnostic.help_copy(sentence, format!("apiVersion: {}", near.unwrap_or(API_VERSION))));
    }
}

impl Document {
    /// Where a value stands. A block of several lines stands at its key; what is not written, at what would hold it.
    pub fn place(&self, pointer: &str) -> Place {
        match self.root.find(pointer) {
            Some((_, node)) => Place::new(pointer, node.span),
            None => self.holder(pointer),
        }
    }

    /// Where a value's key stands; an item of a list has no key, and stands for itself.
    pub fn key_place(&self, pointer: &str) -> Place {
        match self.root.find(pointer) {
            Some((Some(key), _)) => Place::new(pointer, key),
            Some((None, node)) => Place::new(pointer, node.span),
            None => self.holder(pointer),
        }
    }

    /// Whether the user wrote this value.
    pub fn has(&self, pointer: &str) -> bool {
        self.root.find(pointer).is_some()
    }

    /// The value as it is written.
    pub(crate) fn value(&self, pointer: &str) -> Option<serde_json::Value> {
        self.root.find(pointer).map(|(_, node)| node.to_value())
    }

    /// Whether the machine has `state: failed`.
    pub(crate) fn is_failed(&self, machine: &str) -> bool {
        self.value(&format!("/spec/machines/{machine}/state")).is_some_and(|state| state == "failed")
    }

    /// What must not be quoted, as the start of the next room's findings.
    pub fn concealed(&self) -> Findings {
        self.concealed.clone()
    }

    fn holder(&self, pointer: &str) -> Place {
        match pointer.rsplit_once('/') {
            Some((above, _)) => self.key_place(above),
            None => Place::new("", Span::new(0, 0)),
        }
    }
}
