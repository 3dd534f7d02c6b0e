//! kubeadm, with stacked or external etcd.

mod continued;
mod document;
mod external;
pub mod model;
mod resolve;
mod steps;

use super::Backend;
use crate::format::DistributionDocument;
use crate::model::Migration;
use crate::spec::{Change, Document};
use crate::verify::Reached;

impl Backend for model::Kubeadm {
    fn document(&self) -> DistributionDocument {
        DistributionDocument::Kubeadm(document::kubeadm(self))
    }

    fn continued(&self, document: &Document, original: &Migration, reached: &Reached<'_>) -> Vec<Change> {
        continued::changes(self, document, original, reached)
    }
}
