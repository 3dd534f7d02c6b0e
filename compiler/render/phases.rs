//! The titles of phases, from `templates/phases.yaml`.

use std::collections::BTreeSet;

use indexmap::IndexMap;

use super::{RenderError, catalog, yaml};
use crate::format::Text;

const PATH: &str = "phases.yaml";

/// The titles of these phases, in the order in which phases happen.
///
/// # Errors
/// Only for a bug in our own templates.
pub fn phase_titles(phases: &BTreeSet<&str>) -> Result<IndexMap<String, Text>, RenderError> {
    let mut titles: IndexMap<String, Text> = yaml::read(PATH, catalog::text(PATH)?)?;
    titles.retain(|phase, _| phases.contains(phase.as_str()));
    Ok(titles)
}

#[cfg(test)]
mod tests {
    use crate::ir::Phase;

    #[test]
    fn every_phase_has_a_title_in_its_order() {
        let folders = || Phase::ALL.iter().map(|phase| phase.folder());
        assert!(super::phase_titles(&folders().collect()).unwrap().keys().eq(folders()));
    }
}
