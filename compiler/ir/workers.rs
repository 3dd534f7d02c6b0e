//! The workers of an inventory, in their order.

use std::sync::{Arc, OnceLock};

use rpds::RedBlackTreeMapSync;

use super::deprecated::Restartable;
use crate::model::MachineName;

/// Each step has its own list, of up to thousands of names. A clone shares its memory with the original, also after a change.
///
/// Programs written for 0.2.0 read the list as a `Vec`. That is built on first use; the methods below do not need it.
#[derive(Clone)]
pub struct Workers {
    names: RedBlackTreeMapSync<usize, MachineName>,
    positions: RedBlackTreeMapSync<MachineName, usize>,
    as_vec: OnceLock<Arc<Vec<MachineName>>>,
}

impl Workers {
    pub fn len(&self) -> usize {
        self.names.size()
    }

    pub fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    pub fn contains(&self, name: &MachineName) -> bool {
        self.positions.contains_key(name)
    }

    pub(super) fn get(&self, name: &MachineName) -> Option<&MachineName> {
        self.positions.get_key_value(name).map(|(name, _)| name)
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &MachineName> + ExactSizeIterator + Clone {
        Restartable::new(|| self.names.values())
    }

    pub fn to_vec(&self) -> Vec<MachineName> {
        self.iter().cloned().collect()
    }

    /// A worker that is listed already keeps its position.
    pub fn add(&mut self, name: &MachineName) {
        if !self.contains(name) {
            let position = self.names.last().map_or(0, |(last, _)| last + 1);
            self.names.insert_mut(position, name.clone());
            self.positions.insert_mut(name.clone(), position);
            self.as_vec.take();
        }
    }

    pub fn remove(&mut self, name: &MachineName) {
        if let Some(position) = self.positions.get(name) {
            self.names.remove_mut(position);
            self.positions.remove_mut(name);
            self.as_vec.take();
        }
    }
}

impl Default for Workers {
    fn default() -> Self {
        Self { names: RedBlackTreeMapSync::new_sync(), positions: RedBlackTreeMapSync::new_sync(), as_vec: OnceLock::new() }
    }
}

impl From<Vec<MachineName>> for Workers {
    fn from(names: Vec<MachineName>) -> Self {
        let mut workers = Self::default();
        names.iter().for_each(|name| workers.add(name));
        workers
    }
}

impl std::ops::Deref for Workers {
    type Target = Vec<MachineName>;

    fn deref(&self) -> &Self::Target {
        self.as_vec.get_or_init(|| Arc::new(self.to_vec()))
    }
}

impl<'a> IntoIterator for &'a Workers {
    type Item = &'a MachineName;
    type IntoIter = std::slice::Iter<'a, MachineName>;

    fn into_iter(self) -> Self::IntoIter {
        self.as_slice().iter()
    }
}

impl PartialEq for Workers {
    fn eq(&self, other: &Self) -> bool {
        self.names.ptr_eq(&other.names) || self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl Eq for Workers {}

impl std::fmt::Debug for Workers {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.debug_list().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_worker_that_returns_is_the_last_and_earlier_lists_stay() {
        let [a, b, c] = ["a", "b", "c"].map(|name| MachineName::parse(name).unwrap());
        let before = Workers::from(vec![c.clone(), a.clone(), b.clone()]);
        let mut after = before.clone();
        after.remove(&a);
        assert!(before.contains(&a) && !after.contains(&a));
        after.add(&a);
        after.add(&c);
        assert_ne!(after, before);
        assert_eq!(after, Workers::from(vec![c, b, a]));
    }

    #[test]
    fn the_list_reads_as_a_vec_after_each_change() {
        let [a, b] = ["a", "b"].map(|name| MachineName::parse(name).unwrap());
        let mut workers = Workers::from(vec![b.clone()]);
        assert_eq!(workers[0], b);
        workers.add(&a);
        assert_eq!(Vec::from_iter(&workers), [&b, &a]);
        workers.remove(&b);
        assert_eq!(workers.first(), Some(&a));
    }
}
