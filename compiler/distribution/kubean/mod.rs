//! kubespray, run by kubean's operator in another cluster.

mod document;
pub mod model;
pub mod playbooks;
mod resolve;
mod steps;

use super::Backend;
use crate::format::DistributionDocument;

impl Backend for model::Kubean {
    fn document(&self) -> DistributionDocument {
        DistributionDocument::Kubean(document::kubean(self))
    }
}
