//! The bytes of a file with their digest, in little memory.
//!
//! Each command in `plan.json` has its own copy of the library functions, so ten thousand machines give more than a gigabyte. Most steps
//! differ from an earlier one in a few names, and are kept as that difference. Any bytes can be packed: the layout decides only the memory.

mod delta;
mod steps;

use std::borrow::Cow;
use std::collections::VecDeque;
use std::io::{self, BufWriter, Read, Write};
use std::sync::Arc;

use memchr::memmem;

use super::digest::Begun;
use delta::{Delta, LEAST_RATIO};
pub use steps::{StepText, Steps};

/// A file of up to so many bytes is kept as it is.
pub const SMALL: usize = 8 << 20;

/// So many kinds of steps may alternate.
const BASES: usize = 16;

/// The bytes of one read or write.
const BLOCK: usize = 256 << 10;

/// How a step begins and ends in `plan.json`.
const OPENING: &[u8] = b"\n    {\n";
const CLOSING: &[u8] = b"\n    }";

/// A shorter chunk is not worth a delta.
const SHORTEST: usize = 512;

#[derive(Debug, Clone)]
pub struct Packed {
    chunks: Vec<Chunk>,
    length: usize,
    is_large: bool,
    digest: String,
}

/// A step, or the bytes between two.
#[derive(Debug, Clone)]
pub enum Chunk {
    Whole(Arc<[u8]>),
    Similar(Arc<Delta>),
}

impl Chunk {
    pub fn bytes(&self) -> Cow<'_, [u8]> {
        match self {
            Self::Whole(bytes) => Cow::Borrowed(bytes),
            Self::Similar(delta) => Cow::Owned(delta.bytes()),
        }
    }
}

impl Packed {
    pub fn of(bytes: &[u8]) -> Self {
        Self { chunks: vec![Chunk::Whole(bytes.into())], length: bytes.len(), is_large: false, digest: super::digest::sha256(bytes) }
    }

    /// `size` is the expected number of bytes.
    ///
    /// # Errors
    /// Those of the reader.
    pub fn read(mut reader: impl Read, size: usize) -> io::Result<Self> {
        let (mut packer, mut pending) =
            (Packer { is_large: true, ..Packer::default() }, Vec::with_capacity(if size <= SMALL { size } else { BLOCK }));
        if size <= SMALL {
            return reader.read_to_end(&mut pending).map(|_| Self::of(&pending));
        }
        // An incomplete chunk is searched again. Each read at least doubles it, so the time stays linear.
        while reader.by_ref().take(pending.len().max(BLOCK) as u64).read_to_end(&mut pending)? > 0 {
            let mut rest = pending.as_slice();
            while let Some([before, step, after]) = around_a_step(rest) {
                packer.push(before);
                packer.push(step);
                rest = after;
            }
            pending.drain(..pending.len() - rest.len());
        }
        packer.push(&pending);
        Ok(packer.finish())
    }

    pub fn size(&self) -> usize {
        self.length
    }

    /// SHA-256.
    pub fn digest(&self) -> &str {
        &self.digest
    }

    pub fn chunks(&self) -> impl Iterator<Item = Cow<'_, [u8]>> {
        self.chunks.iter().map(Chunk::bytes)
    }

    /// Needs as much memory as the file has bytes.
    pub fn bytes(&self) -> Cow<'_, [u8]> {
        if let [only] = self.chunks.as_slice() {
            return only.bytes();
        }
        let mut bytes = Vec::with_capacity(self.length);
        self.chunks().for_each(|chunk| bytes.extend_from_slice(&chunk));
        Cow::Owned(bytes)
    }

    /// # Errors
    /// Those of the writer.
    pub fn write_to(&self, writer: impl Write) -> io::Result<()> {
        let mut writer = BufWriter::with_capacity(BLOCK, writer);
        self.chunks().try_for_each(|chunk| writer.write_all(&chunk))?;
        writer.flush()
    }
}

impl PartialEq for Packed {
    fn eq(&self, other: &Self) -> bool {
        self.digest == other.digest
    }
}

impl Eq for Packed {}

/// Short items of a list stay in one chunk with what follows them: each chunk takes some memory.
fn around_a_step(bytes: &[u8]) -> Option<[&[u8]; 3]> {
    let mut end = 0;
    loop {
        let start = end + memmem::find(bytes.get(end..)?, OPENING)?;
        end = start + memmem::find(bytes.get(start..)?, CLOSING)? + CLOSING.len();
        if end - start >= SHORTEST {
            return Some([bytes.get(..start)?, bytes.get(start..end)?, bytes.get(end..)?]);
        }
    }
}

/// A file while its chunks arrive.
#[derive(Default)]
pub struct Packer {
    chunks: Vec<Chunk>,
    length: usize,
    is_large: bool,
    digest: Begun,
    /// Only the chunks are needed, and `finish` is not called.
    skips_digest: bool,
    /// The latest whole chunks, the newest first.
    bases: VecDeque<Arc<[u8]>>,
}

impl Packer {
    pub(super) fn without_digest() -> Self {
        Self { skips_digest: true, ..Self::default() }
    }

    pub fn push(&mut self, bytes: &[u8]) -> Chunk {
        if !self.skips_digest {
            self.digest.add(bytes);
        }
        self.length += bytes.len();
        self.is_large |= self.length > SMALL;
        let chunk = if !self.is_large || bytes.len() < SHORTEST { Chunk::Whole(bytes.into()) } else { self.pack(bytes) };
        self.chunks.push(chunk.clone());
        chunk
    }

    fn pack(&mut self, bytes: &[u8]) -> Chunk {
        let distance = |base: &&Arc<[u8]>| base.len().abs_diff(bytes.len());
        let nearest = self.bases.iter().min_by_key(distance).filter(|base| distance(base) <= bytes.len() / LEAST_RATIO);
        if let Some(delta) = nearest.and_then(|base| Delta::between(base, bytes)) {
            return Chunk::Similar(Arc::new(delta));
        }
        let whole: Arc<[u8]> = bytes.into();
        self.bases.truncate(BASES - 1);
        self.bases.push_front(Arc::clone(&whole));
        Chunk::Whole(whole)
    }

    pub fn finish(self) -> Packed {
        Packed { chunks: self.chunks, length: self.length, is_large: self.is_large, digest: self.digest.end() }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn step(number: usize) -> String {
        let line = |line| format!("\"{line}\": \"w-{number} {}\"\n", (line..line + 200).map(|word| format!("{word} ")).collect::<String>());
        format!(",\n    {{\n{}    }}", (0..20 + number % 2 * 10).map(line).collect::<String>())
    }

    #[test]
    fn alternating_kinds_of_steps_are_kept_as_differences() {
        let text = (0..120).map(step).collect::<String>();
        let packed = Packed::read(text.as_bytes(), usize::MAX).unwrap();
        assert_eq!(packed.chunks.iter().filter(|chunk| matches!(chunk, Chunk::Similar(_))).count(), 118);
        assert!(packed.bytes() == text.as_bytes() && packed == Packed::of(text.as_bytes()));
    }

    proptest! {
        #[test]
        fn a_delta_gives_its_text_back(edits in prop::collection::vec((0..16_000_usize, 0..40_usize, any::<Vec<u8>>()), 0..4)) {
            let base: Arc<[u8]> = (0..4000).flat_map(|number| format!("{number} ").into_bytes()).collect();
            let mut text = base.to_vec();
            edits.into_iter().for_each(|(at, removed, inserted)| drop(text.splice(at..at + removed, inserted)));
            prop_assert_eq!(Delta::between(&base, &text).unwrap().bytes(), text);
        }

        #[test]
        fn any_layout_is_read_whole(pieces in prop::collection::vec(prop::sample::select(vec![OPENING, CLOSING, b",", &[0xff; 300]]), 0..40)) {
            let bytes = pieces.concat();
            prop_assert_eq!(Packed::read(bytes.as_slice(), usize::MAX).unwrap().bytes().into_owned(), bytes);
        }
    }
}
