//! Which machines answer for the API.

use crate::rehearse::finding::Result;
use crate::rehearse::probe::{Question, answering};
use crate::rehearse::stage::Stage;

use super::listed;

pub fn differences(stage: &Stage<'_>, promised: &[String]) -> Result<Vec<String>> {
    // Nobody waits for the answer of a machine that has failed.
    let asked = stage.addresses.iter().filter(|(name, _)| promised.contains(name) || !stage.has_failed(name));
    let (names, urls): (Vec<_>, Vec<_>) = asked.map(|(name, address)| (name, stage.api_url(address, stage.api_port()))).unzip();
    let ready = answering(stage, Question::IsReady, &urls)?;
    let seen: Vec<String> = names.into_iter().zip(&urls).filter(|(_, url)| ready.contains(url)).map(|(name, _)| name.clone()).collect();
    let agrees = seen.len() == promised.len() && seen.iter().all(|name| promised.contains(name));
    let text = || format!("API: according to the ledger {} serve; {} respond", listed(promised), listed(&seen));
    Ok(if agrees { Vec::new() } else { vec![text()] })
}
