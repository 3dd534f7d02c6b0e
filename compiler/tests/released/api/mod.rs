//! Compares the public items in the source with `released/library.txt` and `released/library-added.txt` (`docs/reference/library.md`).

mod listing;
mod macros;
mod modules;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::fs;

use crate::house::{assert_none, root};
use listing::public_items;
use modules::{Crate, head};

type Items = BTreeSet<String>;

const RELEASED: &str = "released/library.txt";
const ADDED: &str = "released/library-added.txt";

/// A line of a file has a path and all its descriptions.
fn read(file: &str) -> Items {
    let text = fs::read_to_string(root().join(file)).unwrap();
    let lines = text.lines().filter_map(|line| line.split_once(' '));
    lines.flat_map(|(path, descriptions)| descriptions.split(" | ").map(move |description| format!("{path} {description}"))).collect()
}

fn written(items: &Items) -> String {
    let mut by_path: BTreeMap<_, Vec<_>> = BTreeMap::new();
    items.iter().filter_map(|item| item.split_once(' ')).for_each(|(path, description)| by_path.entry(path).or_default().push(description));
    by_path.iter().flat_map(|(path, descriptions)| [path, " ", &descriptions.join(" | "), "\n"].map(str::to_owned)).collect()
}

/// The released type, variant or trait whose matches, literals or impls no longer compile with this new item.
fn broken_by<'a>(item: &'a str, released: &Items) -> Option<&'a str> {
    let (path, description) = item.split_once(' ')?;
    let (owner, _) = path.rsplit_once("::")?;
    let prefix = format!("{owner} ");
    let mut of_owner = released.range(prefix.clone()..).take_while(|line| line.starts_with(&prefix));
    let is_member = ["field", "variant", "required"].iter().any(|kind| description.starts_with(kind));
    (is_member && of_owner.any(|line| line.ends_with(" exhaustive"))).then_some(owner)
}

#[test]
fn the_public_items_are_those_of_the_listing() {
    let source = Crate::read(&root().join("compiler"));
    assert_earlier_names_are_not_imported(&source);
    let (released, today) = (read(RELEASED), public_items(&source));
    let gone: Vec<_> = released.difference(&today).map(|item| format!("removed or changed: {item}")).collect();
    assert_none(
        &gone,
        "every released item keeps working",
        "restore it, as `#[deprecated]` if it has a successor; no command updates this",
    );

    let added: Items = today.difference(&released).cloned().collect();
    let page = fs::read_to_string(root().join("docs/reference/library.md")).unwrap();
    let growing = page.split("\n## ").find(|section| section.starts_with("Types that grow")).unwrap();
    let is_breaking = |item: &&String| broken_by(item, &released).is_some_and(|owner| !growing.contains(&format!("`{owner}`")));
    let breaking: Vec<_> = added.iter().filter(is_breaking).map(|item| format!("new member: {item}")).collect();
    let mend = "keep the data in a `pub(crate)` type; or list the type under \"Types that grow\" in docs/reference/library.md, and in the changelog";
    assert_none(&breaking, "complete matches, struct literals and impls in other programs would no longer compile", mend);

    if std::env::var_os("REPLANK_UPDATE_LIBRARY").is_some() {
        fs::write(root().join(ADDED), written(&added)).unwrap();
    }
    let listed = read(ADDED);
    let new = added.difference(&listed).map(|item| format!("new: {item}"));
    let findings: Vec<_> = new.chain(listed.difference(&added).map(|item| format!("only in {ADDED}: {item}"))).collect();
    let mend = "make it `pub(crate)`; to publish it: REPLANK_UPDATE_LIBRARY=1 ./test released::api";
    assert_none(&findings, "a public item can never be removed after a release", mend);
}

/// rustc does not warn about a deprecated re-export.
fn assert_earlier_names_are_not_imported(source: &Crate) {
    let deprecated = &source.0[&["model", "deprecated"].map(String::from)[..]];
    let exported = deprecated.imports.iter().filter(|import| import.is_public).map(|import| import.name.clone());
    let names: Vec<_> =
        exported.chain(deprecated.items.iter().filter_map(head).map(|(name, ..)| name)).filter(|name| name != "resolve").collect();
    let mut findings = Vec::new();
    for (name, module) in &source.0 {
        for import in &module.imports {
            if let [parent @ .., last] = &import.path[..]
                && names.contains(last)
                && source.resolve(name, parent).is_some_and(|parent| parent == ["model"])
            {
                findings.push(format!("{}: `model::{last}`", name.join("::")));
            }
        }
    }
    assert_none(&findings, "it would bypass the table of imports", "import it from `distribution`, if the table allows that");
}

fn listed(source: &str) -> Items {
    let folder = tempfile::tempdir().unwrap();
    fs::write(folder.path().join("lib.rs"), source).unwrap();
    public_items(&Crate::read(folder.path()))
}

const SAMPLE: &str = "
    pub mod a {
        mod inner {
            #[derive(Clone)] pub struct Open { pub size: u8 }
            pub struct Unnamed; impl Unnamed { pub fn get(&self) {} }
            pub struct Unused;
            impl Default for Open { fn default() -> Self { Self { size: 0 } } }
        }
        pub use inner::Open;
        pub enum Kind { One { x: u8 } }
        pub trait Run { fn run(&self); }
        pub const LIMIT: u8 = 1;
        pub fn make(count: u8) -> inner::Unnamed { inner::Unnamed }
        pub(crate) fn private() {}
        macro_rules! names { ($($name:ident,)*) => { $(pub struct $name;)* }; }
        names! { First, Second, }
        #[cfg(feature = \"templates-on-disk\")] pub fn hidden() {}
    }";

#[test]
fn each_kind_of_removal_or_change_loses_a_line() {
    let before = listed(SAMPLE);
    let edits = [
        ("pub mod a", "mod a"),
        ("#[derive(Clone)]", ""),
        ("pub size: u8", "pub size: u16"),
        ("pub size: u8", "pub size: u8, other: u8"),
        ("pub fn get(&self)", "pub fn get(&mut self)"),
        ("impl Default for Open", "impl Default for Unused"),
        ("pub use inner::Open", "use inner::Open"),
        ("pub enum", "#[non_exhaustive] pub enum"),
        ("One {", "Two {"),
        ("trait Run", "trait Run: Send"),
        ("LIMIT: u8", "LIMIT: u16"),
        ("count: u8", "count: u8, more: u8"),
        ("Second,", ""),
    ];
    for (old, new) in edits {
        assert!(!before.is_subset(&listed(&SAMPLE.replace(old, new))), "{old} -> {new}");
    }
    for (old, new) in
        [("count:", "number:"), ("private()", "other()"), ("Unused", "Other"), ("hidden", "other"), ("-> inner::", "-> self::inner::")]
    {
        assert_eq!(before, listed(&SAMPLE.replace(old, new)), "{old} -> {new}");
    }
}

#[test]
fn a_new_member_of_an_exhaustive_type_is_a_break() {
    let before = listed(SAMPLE);
    let edits = [
        ("pub size: u8", "pub size: u8, pub more: u8", Some("a::Open")),
        ("One {", "Two, One {", Some("a::Kind")),
        ("x: u8", "x: u8, y: u8", Some("a::Kind::One")),
        ("fn run(&self);", "fn run(&self); fn stop(&self);", Some("a::Run")),
        ("fn run(&self);", "fn run(&self); fn stop(&self) {}", None),
        ("pub(crate)", "pub", None),
    ];
    for (old, new, broken) in edits {
        let after = listed(&SAMPLE.replace(old, new));
        let added: Vec<_> = after.difference(&before).map(|item| broken_by(item, &before)).collect();
        assert_eq!(added, [broken], "{old} -> {new}");
    }
}
