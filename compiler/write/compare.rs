//! Which files of a directory differ from a plan: counted after writing, and described for `verify`.
//!
//! Files are known by their path. What their content means is for `diff` to say.

use std::collections::BTreeMap;
use std::fmt;

use crate::render::is_artifact;

use super::contents::{Content, Contents};
use super::existing::{Condition, Existing};
use super::git_files;

/// How many files a new plan adds, removes and changes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct FileChanges {
    pub added: usize,
    pub removed: usize,
    pub changed: usize,
}

/// How one file of a directory differs from the plan that it should be.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Difference {
    Missing {
        path: String,
    },
    /// A file of an older plan.
    Extra {
        path: String,
    },
    /// The first line that differs, `None` where one of the two has ended; and how many do.
    Lines {
        path: String,
        line: usize,
        expected: Option<String>,
        found: Option<String>,
        /// How many lines are not expected, wherever they stand.
        surplus: usize,
        /// How many lines are expected and not there.
        lacking: usize,
    },
}

impl Difference {
    fn path(&self) -> &str {
        match self {
            Self::Missing { path } | Self::Extra { path } | Self::Lines { path, .. } => path,
        }
    }
}

/// What a new plan changes against the one that was there.
pub fn compare(old: &Existing, new: &Contents<'_>) -> FileChanges {
    let present = |path: &str| old.ours.get(path).filter(|ours| ours.condition != Condition::Missing);
    let count = |is_one: &dyn Fn(&str, &Content<'_>) -> bool| new.files.iter().filter(|(path, content)| is_one(path, content)).count();
    let removed = old.ours.keys().filter(|path| present(path).is_some() && !new.files.contains_key(path.as_str()));
    FileChanges {
        added: count(&|path, _| present(path).is_none()),
        removed: removed.count(),
        changed: count(&|path, content| present(path).is_some_and(|ours| !content.is(&ours.content))),
    }
}

/// Every file in which a directory is not what a spec compiles to; first those that are installed, which tell most.
pub fn differences<'a>(found: &Existing, expected: impl Into<Contents<'a>>) -> Vec<Difference> {
    let expected = expected.into();
    let present = |path: &str| found.ours.get(path).filter(|ours| ours.condition != Condition::Missing);
    let extra = found
        .ours
        .keys()
        .filter(|path| !git_files::contains(path) && !expected.files.contains_key(path.as_str()) && present(path).is_some())
        .map(|path| Difference::Extra { path: path.clone() });
    let differs = expected.files.iter().filter_map(|(path, content)| match present(path) {
        None => Some(Difference::Missing { path: (*path).to_owned() }),
        Some(ours) if content.is(&ours.content) => None,
        Some(ours) => Some(lines(path, &content.text(), &String::from_utf8_lossy(&ours.content.bytes()))),
    });
    let mut all: Vec<Difference> = differs.chain(extra).collect();
    all.sort_by_key(|difference| !is_artifact(difference.path()));
    all
}

/// Where a file names the spec as a whole, or a line of it. Any change of the spec changes these, so that they tell a reader nothing.
const ORIGINS: &[&str] = &["from the spec sha256:", "\"specDigest\": ", "Caused by ", "spec 文件第 ", "规格文件第 "];

/// Lines are compared with their ends, so that no difference goes without one. The first that is named says more than that the
/// spec changed, where there is such a line.
fn lines(path: &str, expected: &str, found: &str) -> Difference {
    let expected: Vec<&str> = expected.split_inclusive('\n').collect();
    let found: Vec<&str> = found.split_inclusive('\n').collect();
    let names_origin = |line: &str| ORIGINS.iter().any(|origin| line.contains(origin));
    let equal = |(expected, found): &(&&str, &&str)| expected == found;
    let alike = |pair: &(&&str, &&str)| equal(pair) || (names_origin(pair.0) && names_origin(pair.1));
    let pairs = || expected.iter().zip(&found);
    let telling = pairs().take_while(alike).count();
    let is_all = telling == expected.len() && telling == found.len();
    let line = if is_all { pairs().take_while(equal).count() } else { telling };
    let nth = |lines: &[&str]| lines.get(line).map(|line| (*line).to_owned());
    let (surplus, lacking) = (left_over(&found, &expected), left_over(&expected, &found));
    Difference::Lines { path: path.to_owned(), line: line + 1, expected: nth(&expected), found: nth(&found), surplus, lacking }
}

/// How many of these lines are left when each of the others has taken one that is the same.
fn left_over(these: &[&str], others: &[&str]) -> usize {
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    others.iter().for_each(|line| *counts.entry(line).or_default() += 1);
    let is_taken = |line: &&&str| match counts.get_mut(**line) {
        Some(count) if *count > 0 => {
            *count -= 1;
            true
        }
        Some(_) | None => false,
    };
    these.len() - these.iter().filter(is_taken).count()
}

impl fmt::Display for FileChanges {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{} added, {} removed, {} changed", self.added, self.removed, self.changed)
    }
}
