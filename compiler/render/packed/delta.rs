//! Bytes as the edits that make them from similar bytes.

use std::sync::Arc;

/// After a difference, so many equal bytes count as the same place in both texts.
const ANCHOR: usize = 16;

/// A delta is at least this many times smaller than its text, or it is not used.
pub const LEAST_RATIO: usize = 6;

#[derive(Debug, Clone)]
pub struct Delta {
    base: Arc<[u8]>,
    edits: Box<[Edit]>,
    inserted: Box<[u8]>,
}

/// Numbers of bytes, in this order.
#[derive(Debug, Clone, Copy)]
struct Edit {
    copied: u32,
    skipped: u16,
    inserted: u16,
}

impl Delta {
    /// `None` if the texts are not similar. The time is linear in their length.
    pub fn between(base: &Arc<[u8]>, text: &[u8]) -> Option<Self> {
        let (mut old, mut new, mut edits, mut inserted) = (&**base, text, Vec::new(), Vec::new());
        while !new.is_empty() {
            let copied = common_prefix(old, new);
            (old, new) = (old.get(copied..)?, new.get(copied..)?);
            let (skipped, length) = next_match(old, new).unwrap_or((0, new.len()));
            edits.push(Edit { copied: copied.try_into().ok()?, skipped: skipped.try_into().ok()?, inserted: length.try_into().ok()? });
            inserted.extend_from_slice(new.get(..length)?);
            (old, new) = (old.get(skipped..)?, new.get(length..)?);
            if (inserted.len() + size_of_val(edits.as_slice())) * LEAST_RATIO > text.len() {
                return None;
            }
        }
        Some(Self { base: Arc::clone(base), edits: edits.as_slice().into(), inserted: inserted.as_slice().into() })
    }

    pub fn bytes(&self) -> Vec<u8> {
        let (mut old, mut new, mut text) = (&*self.base, &*self.inserted, Vec::with_capacity(self.base.len() + self.inserted.len()));
        for edit in &self.edits {
            text.extend_from_slice(old.split_off(..edit.copied as usize).unwrap_or_default());
            old = old.get(edit.skipped.into()..).unwrap_or_default();
            text.extend_from_slice(new.split_off(..edit.inserted.into()).unwrap_or_default());
        }
        text
    }
}

fn common_prefix(one: &[u8], other: &[u8]) -> usize {
    let blocks = one.as_chunks::<32>().0.iter().zip(other.as_chunks::<32>().0).take_while(|(one, other)| one == other).count() * 32;
    blocks + one.iter().skip(blocks).zip(other.iter().skip(blocks)).take_while(|(one, other)| one == other).count()
}

/// The positions from which both texts are equal again. The distance doubles with each try.
fn next_match(old: &[u8], new: &[u8]) -> Option<(usize, usize)> {
    (2..u16::BITS).map(|power| 1 << power).find_map(|at: usize| {
        let anchor = new.get(at..)?.first_chunk::<ANCHOR>()?;
        Some((old.array_windows().take(2 * at + ANCHOR).position(|window| window == anchor)?, at))
    })
}
