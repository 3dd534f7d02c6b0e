//! Reads a large `plan.json` one step at a time, and only the fields that are needed.
//!
//! The fields are found by their indentation, and the JSON parser confirms each cut. Where a function returns `None`, the file has another
//! layout or is invalid, and the caller parses it whole.

use std::borrow::Cow;
use std::collections::BTreeMap;

use memchr::memmem;
use rayon::prelude::*;
use serde::Deserialize;
use serde::de::IgnoredAny;

use super::{Chunk, Packed};
use crate::format::{ArtifactDocument, StepDocument, Words};

pub struct Steps<'a> {
    /// The document with an empty list of steps.
    pub head: Vec<u8>,
    steps: Vec<&'a Chunk>,
    /// Takes the place of what is cut out, to show where the parser finds that place. No file contains its own digest.
    mark: &'a str,
}

impl Packed {
    /// `None` for a small file.
    pub fn steps(&self) -> Option<Steps<'_>> {
        #[derive(Deserialize)]
        struct Marked {
            steps: [String; 1],
        }
        let is_before_steps = |chunk: &Chunk| chunk.bytes().ends_with(b"\n  \"steps\": [");
        let start = self.chunks.iter().position(is_before_steps).filter(|_| self.is_large)?;
        let (before, rest) = self.chunks.split_at_checked(start + 1)?;
        let commas = rest.iter().skip(1).step_by(2).take_while(|chunk| *chunk.bytes() == *b",").count();
        let (steps, after) = rest.split_at_checked(2 * commas + 1)?;
        let [before, after] = [before, after].map(|chunks| chunks.iter().map(Chunk::bytes).collect::<Vec<_>>().concat());
        let marked: Marked = serde_json::from_slice(&[&before, format!("{:?}", self.digest).as_bytes(), &after].concat()).ok()?;
        (marked.steps == [self.digest()]).then(|| Steps {
            head: [before, after].concat(),
            steps: steps.iter().step_by(2).collect(),
            mark: &self.digest,
        })
    }

    /// JSON with all fields of the document. `steps` may be empty.
    pub fn head(&self) -> Cow<'_, [u8]> {
        self.steps().map_or_else(|| self.bytes(), |steps| Cow::Owned(steps.head))
    }
}

impl<'a> Steps<'a> {
    pub fn get(&self, index: usize) -> Option<StepText<'a>> {
        Some(StepText { bytes: self.steps.get(index)?.bytes(), mark: self.mark })
    }

    /// Reads each step on all cores.
    pub fn map<T: Send>(&self, read: impl Fn(&StepText<'a>) -> Option<T> + Sync) -> Option<Vec<T>> {
        let all: Vec<Option<T>> = (0..self.steps.len()).into_par_iter().map(|index| read(&self.get(index)?)).collect();
        all.into_iter().collect()
    }
}

const LEFT_OUT: [&str; 6] = ["checks", "preconditions", "run", "verify", "rollback", "rollbackLeaves"];

pub struct StepText<'a> {
    bytes: Cow<'a, [u8]>,
    mark: &'a str,
}

impl StepText<'_> {
    pub fn whole(&self) -> Option<StepDocument> {
        serde_json::from_slice(&self.bytes).ok()
    }

    /// The text before the commands, the text from there to the end of the rollback, and the rest.
    fn parts(&self) -> Option<[&[u8]; 3]> {
        // Where the first of two fields begins. Only the second is in every step.
        let position = |text: &[u8], optional: &str, required: &str| {
            let at = memmem::find(text, required.as_bytes())?;
            Some(memmem::find(text.get(..at)?, optional.as_bytes()).unwrap_or(at))
        };
        let (before, rest) = self.bytes.split_at_checked(position(&self.bytes, "\n      \"checks\": ", "\n      \"preconditions\": ")?)?;
        let (commands, after) = rest.split_at_checked(position(rest, "\n      \"noWayBack\": ", "\n      \"after\": ")?)?;
        Some([before, commands, after])
    }

    /// The text that `without_commands` leaves out.
    pub fn commands(&self) -> Option<&[u8]> {
        self.parts().map(|[_, commands, _]| commands)
    }

    /// Also without `rollbackLeaves`.
    pub fn without_commands(&self) -> Option<StepDocument> {
        let object = [b"{", self.commands()?.strip_suffix(b",")?, b"}"].concat();
        let fields: BTreeMap<&str, IgnoredAny> = serde_json::from_slice(&object).ok()?;
        fields.keys().all(|field| LEFT_OUT.contains(field)).then(|| self.around_commands())?
    }

    /// The same, many times faster. The result is valid only if `without_commands` accepts a step with the same `commands`.
    pub fn around_commands(&self) -> Option<StepDocument> {
        let [before, _, after] = self.parts()?;
        let empty = format!(r#""checks":[],"preconditions":[],"run":[],"verify":[],"rollback":[],"rollbackLeaves":["{}"],"#, self.mark);
        let mut step: StepDocument = serde_json::from_slice(&[before, empty.as_bytes(), after].concat()).ok()?;
        (std::mem::take(&mut step.rollback_leaves) == [self.mark]).then_some(step)
    }

    pub fn outline(&self) -> Option<StepDocument> {
        self.without_commands().map(StepDocument::into_outline)
    }
}

impl StepDocument {
    /// Without the long texts, and with only the path of each artifact.
    #[must_use]
    pub fn into_outline(self) -> Self {
        let words = Words { why: Vec::new(), trouble: Vec::new(), unlike: Vec::new(), ..self.words };
        let artifacts = self.artifacts.into_iter().map(|artifact| ArtifactDocument { path: artifact.path, ..Default::default() }).collect();
        // The lists of a clone have no spare capacity.
        Self { words, artifacts, settings: Default::default(), ..self }.clone()
    }
}
