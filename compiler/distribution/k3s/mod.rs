//! k3s, with an external or an embedded etcd, installed by the plan or by ocboot.

mod document;
pub mod keepalived_pod;
pub mod model;
pub mod ocboot;
pub mod releases;
pub mod resolve;
mod steps;

use super::Backend;
use crate::format::DistributionDocument;

impl Backend for model::K3s {
    fn document(&self) -> DistributionDocument {
        DistributionDocument::K3s(document::k3s(self))
    }
}
