//! A cluster as kubespray leaves it, and a workstation with a checkout and a copy of the inventory of the plan.

use std::path::PathBuf;

use super::kubean;
use crate::format::KubesprayDocument;
use crate::rehearse::finding::{Result, Stop};
use crate::rehearse::stage::Stage;
use crate::rehearse::world::WORKSTATION;

const INVENTORY_VARIABLE: &str = "REPLANK_INVENTORY";
const INVENTORY: &str = "/root/inventory/hosts";

/// `stand_ins/kubespray/deploy.py` creates it.
const CHECKOUT: &str = "/run/kubespray";

pub const ENVIRONMENT: [(&str, &str); 3] =
    [(INVENTORY_VARIABLE, INVENTORY), ("REPLANK_CHECKOUT", CHECKOUT), ("REPLANK_VIRTUAL_ENV", CHECKOUT)];

pub fn build(stage: &Stage<'_>, kubespray: &KubesprayDocument) -> Result<()> {
    let beside = || stage.directory.parent().unwrap_or(&stage.directory).join(&kubespray.inventory);
    let path = std::env::var_os(INVENTORY_VARIABLE).map_or_else(beside, PathBuf::from);
    let bytes = std::fs::read(&path).map_err(|error| {
        let advice = format!("put the plan directory beside its spec, or export {INVENTORY_VARIABLE} with the path of the file");
        Stop::Machine(format!("expected the inventory {}, found: {error}; {advice}", path.display()))
    })?;
    // As hexadecimal digits: a comment may be in any encoding.
    let digits: String =
        bytes.iter().flat_map(|byte| [byte >> 4, byte & 15]).filter_map(|digit| char::from_digit(digit.into(), 16)).collect();
    stage.world.write(WORKSTATION, INVENTORY, "0600", &digits)?;
    let decode = "import pathlib, sys; file = pathlib.Path(sys.argv[1]); file.write_bytes(bytes.fromhex(file.read_text()))";
    stage.shell(WORKSTATION, &format!("/usr/bin/python3 -c '{decode}' {INVENTORY}"))?;
    kubean::install(stage, "kubespray")
}
