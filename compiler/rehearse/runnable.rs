//! What a plan lacks that an older replank wrote: `run.sh`, the `step.sh` of each step, and a `SHA256SUMS` that lists them too.
//!
//! They are for the workstation of the rehearsal alone: the user's directory stays as it is.

use std::collections::BTreeMap;
use std::path::Path;

use crate::format::PlanDocument;
use crate::render::digest::{self, SUMS};

use super::finding::{Result, Stop};

/// Every file, by path.
pub fn files(directory: &Path, plan: &PlanDocument) -> Result<BTreeMap<String, String>> {
    let mut files = crate::render::run_files(plan).map_err(|error| Stop::Machine(error.0))?;
    let listed = std::fs::read_to_string(directory.join(SUMS))?;
    let mut digests: BTreeMap<String, String> =
        listed.lines().filter_map(|line| line.split_once("  ")).map(|(digest, path)| (path.to_owned(), digest.to_owned())).collect();
    digests.extend(digest::of(&files));
    files.insert(SUMS.to_owned(), digest::list(&digests));
    Ok(files)
}
