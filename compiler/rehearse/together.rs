//! Work on several hosts at once: most of it is waiting.

use super::finding::{Result, Stop};

/// So many at a time, however many hosts a plan has.
const AT_ONCE: usize = 16;

/// What the work answers for each item, in their order.
pub fn each<T: Sync, R: Send>(items: impl IntoIterator<Item = T>, work: impl Fn(&T) -> Result<R> + Sync) -> Result<Vec<R>> {
    let (items, mut answers) = (items.into_iter().collect::<Vec<_>>(), Vec::new());
    for some in items.chunks(AT_ONCE) {
        let ended: Vec<_> = std::thread::scope(|scope| {
            let threads: Vec<_> = some.iter().map(|item| scope.spawn(|| work(item))).collect();
            threads.into_iter().map(std::thread::ScopedJoinHandle::join).collect()
        });
        for answer in ended {
            answers.push(answer.map_err(|_| Stop::Machine("a thread of the rehearsal has ended".to_owned()))??);
        }
    }
    Ok(answers)
}
