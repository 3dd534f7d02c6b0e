//! The same work on each of many files, on all cores. The results keep their order, and the error is that of the first file.

use rayon::prelude::*;

/// Fewer files are not worth another thread.
const MANY: usize = 1024;

/// Other cores take over all but so many files while one is busy with a large `plan.json`.
const AT_ONCE: usize = 256;

pub(super) fn each<T: Sync, R: Send, E: Send>(items: &[T], work: impl Fn(&T) -> Result<R, E> + Sync) -> Result<Vec<R>, E> {
    each_group(items, items.len(), work)
}

/// The same for items that have so many `files` together.
pub(super) fn each_group<T: Sync, R: Send, E: Send>(
    items: &[T],
    files: usize,
    work: impl Fn(&T) -> Result<R, E> + Sync,
) -> Result<Vec<R>, E> {
    if files < MANY {
        return items.iter().map(work).collect();
    }
    items.par_iter().with_max_len(AT_ONCE).map(&work).collect::<Vec<_>>().into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_is_kept_and_the_first_error_is_returned() {
        let numbers: Vec<usize> = (0..3 * MANY).collect();
        assert_eq!(each(&numbers, |number| Ok::<_, ()>(*number)), Ok(numbers.clone()));
        let refuse = |number: &usize| if [5, 2 * MANY].contains(number) { Err(*number) } else { Ok(()) };
        assert_eq!(each(&numbers, refuse), Err(5));
    }
}
