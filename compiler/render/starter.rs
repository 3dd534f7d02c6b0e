//! The texts that come before a spec: the script of `replank collect`, the specs of `replank init`, and the heading of a draft.

use indexmap::IndexMap;

use super::library::Linked;
use super::requirements::WORKSTATION;
use super::{RenderError, catalog};

/// The line of `collect.sh` after which its functions are inserted.
const LIBRARY: &str = "# ---- The functions of replank's library ----\n\n";

/// # Errors
/// Only for a bug of ours.
pub fn collect_script() -> Result<String, RenderError> {
    let mut linked = Linked::default();
    linked.add(WORKSTATION, &["collect_cluster".to_owned()], &IndexMap::new());
    let functions: String = linked.functions.iter().flat_map(|function| [function.documentation, function.definition, "\n\n"]).collect();
    Ok(catalog::text("start/collect.sh")?.replacen(LIBRARY, &[LIBRARY, &functions].concat(), 1))
}

/// # Errors
/// For a distribution without a spec, which is a bug of ours.
pub fn spec(distribution: &str) -> Result<&'static str, RenderError> {
    catalog::text(&format!("start/{distribution}.yaml"))
}

/// # Errors
/// Only for a bug of ours.
pub fn draft_heading() -> Result<&'static str, RenderError> {
    catalog::text("start/draft.yaml")
}
