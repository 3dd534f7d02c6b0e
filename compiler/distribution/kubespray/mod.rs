//! kubespray, run from a checkout on the workstation with the inventory of the team.

mod document;
mod inventory;
pub mod model;
mod resolve;
mod steps;

use super::Backend;
use crate::diag::Findings;
use crate::format::DistributionDocument;
use crate::model::Migration;

impl Backend for model::Kubespray {
    fn document(&self) -> DistributionDocument {
        DistributionDocument::Kubespray(document::kubespray(self))
    }

    fn compare_files(&self, migration: &Migration) -> Findings {
        inventory::compare(self, migration)
    }
}
