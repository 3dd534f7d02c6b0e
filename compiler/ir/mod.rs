//! The plan as inert data: steps, actions, reasons, and the ledger that the verifier writes about them.
//!
//! No decisions live here, and no tool is known here. Nothing in this module makes a diagnostic.

mod action;
mod deprecated;
mod inventory;
mod ledger;
mod phase;
mod plan;
mod standing;
mod step;
mod wave;
mod workers;

pub(crate) use action::VolumeAction;
pub use action::{Action, ConfigAction, CutoverAction, EndpointAction, EtcdAction, HostAction, InventoryAction, MachineRole, NodeAction};
pub use inventory::Inventory;
pub use ledger::{AcceptedRisk, Exposure, Frame, Ledger, NodeChange, Row, StorageFrame, VirtualIpFrame};
pub use phase::Phase;
pub use plan::Plan;
pub use standing::Standing;
pub use step::{Step, StepId};
pub use wave::{InWave, Share, Wave};
pub use workers::Workers;
