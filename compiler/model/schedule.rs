//! The change window, and how long the team expects steps to take.
//!
//! Does not know which steps a plan has.

use std::collections::BTreeMap;

use super::NameError;
use crate::source::Located;

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Schedule {
    pub change_window: Option<ChangeWindow>,
    /// By step, phase, or `default`; each at the place of its key.
    pub estimates: BTreeMap<String, Located<Seconds>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChangeWindow {
    /// Free text; reaches only prose.
    pub begins: Option<String>,
    pub duration: Seconds,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Seconds(pub u32);

impl Schedule {
    /// The key of the estimate for steps that no other key names.
    pub const DEFAULT: &str = "default";

    /// The keys that name a step, the most specific first: its id, the folders above it, its phase without the number, the default.
    pub fn keys_of(step: &str) -> impl Iterator<Item = &str> {
        let paths = std::iter::successors(Some(step), |path| path.rsplit_once('/').map(|(above, _)| above));
        let phase = step.split('/').next().and_then(|folder| folder.split_once('-')).map(|(_, kind)| kind);
        paths.chain(phase).chain([Self::DEFAULT])
    }

    pub fn estimate(&self, step: &str) -> Option<Seconds> {
        Self::keys_of(step).find_map(|key| self.estimates.get(key)).map(|estimate| estimate.value)
    }
}

impl Seconds {
    /// Reads `90s`, `5m` or `1h30m`.
    pub fn parse(text: &str) -> Result<Self, NameError> {
        let refusal = || NameError("expected a duration such as 90s, 5m or 1h30m".into());
        let (mut rest, mut sum) = (text, 0_u64);
        for (unit, seconds) in [('h', 3600), ('m', 60), ('s', 1)] {
            if let Some((number, later)) = rest.split_once(unit) {
                sum += u64::from(number.parse::<u32>().map_err(|_| refusal())?) * seconds;
                rest = later;
            }
        }
        u32::try_from(sum).ok().filter(|_| rest.is_empty() && !text.is_empty()).map(Self).ok_or_else(refusal)
    }
}
