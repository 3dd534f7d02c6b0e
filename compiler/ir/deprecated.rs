//! For programs that were written for earlier releases (`docs/reference/library.md`): actions without a group, and `Workers` in place of a `Vec`.

use serde::{Serialize, Serializer};

use super::{Action, ConfigAction, HostAction, InventoryAction, Workers};
use crate::model::MachineName;

/// A constant can replace a variant without fields, also in a pattern.
#[allow(non_upper_case_globals, reason = "they were variants")]
impl Action {
    #[deprecated(note = "use `Action::Inventory(InventoryAction::Apply)`")]
    pub const ApplyInventory: Self = Self::Inventory(InventoryAction::Apply);
    #[deprecated(note = "use `Action::Inventory(InventoryAction::PrepareInstaller)`")]
    pub const PrepareInstaller: Self = Self::Inventory(InventoryAction::PrepareInstaller);
    #[deprecated(note = "use `Action::Host(HostAction::PrepareWorkstation)`")]
    pub const PrepareWorkstation: Self = Self::Host(HostAction::PrepareWorkstation);
    #[deprecated(note = "use `Action::Config(ConfigAction::PublishEndpoint)`")]
    pub const PublishEndpoint: Self = Self::Config(ConfigAction::PublishEndpoint);
}

impl PartialEq<Vec<MachineName>> for Workers {
    fn eq(&self, other: &Vec<MachineName>) -> bool {
        self.iter().eq(other.iter())
    }
}

impl PartialEq<[MachineName]> for Workers {
    fn eq(&self, other: &[MachineName]) -> bool {
        self.iter().eq(other.iter())
    }
}

impl PartialEq<&[MachineName]> for Workers {
    fn eq(&self, other: &&[MachineName]) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<const N: usize> PartialEq<[MachineName; N]> for Workers {
    fn eq(&self, other: &[MachineName; N]) -> bool {
        self.iter().eq(other.iter())
    }
}

impl PartialEq<Workers> for Vec<MachineName> {
    fn eq(&self, other: &Workers) -> bool {
        other == self
    }
}

impl AsRef<[MachineName]> for Workers {
    fn as_ref(&self) -> &[MachineName] {
        self.as_slice()
    }
}

impl From<Workers> for Vec<MachineName> {
    fn from(workers: Workers) -> Self {
        workers.to_vec()
    }
}

impl FromIterator<MachineName> for Workers {
    fn from_iter<I: IntoIterator<Item = MachineName>>(names: I) -> Self {
        Vec::from_iter(names).into()
    }
}

impl Serialize for Workers {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

/// Adds `Clone`, which the iterator of a `Vec` has, to an iterator that `start` can create again.
pub(super) struct Restartable<F, I> {
    start: F,
    inner: I,
    taken_from_front: usize,
}

impl<F: Fn() -> I, I> Restartable<F, I> {
    pub(super) fn new(start: F) -> Self {
        Self { inner: start(), start, taken_from_front: 0 }
    }
}

impl<F: Fn() -> I + Clone, I: DoubleEndedIterator + ExactSizeIterator> Clone for Restartable<F, I> {
    fn clone(&self) -> Self {
        let mut copy = Self::new(self.start.clone());
        copy.by_ref().take(self.taken_from_front).for_each(drop);
        while copy.len() > self.len() {
            copy.next_back();
        }
        copy
    }
}

impl<F, I: Iterator> Iterator for Restartable<F, I> {
    type Item = I::Item;

    fn next(&mut self) -> Option<I::Item> {
        self.taken_from_front += 1;
        self.inner.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.inner.size_hint()
    }
}

impl<F, I: DoubleEndedIterator> DoubleEndedIterator for Restartable<F, I> {
    fn next_back(&mut self) -> Option<I::Item> {
        self.inner.next_back()
    }
}

impl<F, I: ExactSizeIterator> ExactSizeIterator for Restartable<F, I> {}
