//! What the pages for people refer to exists: files and anchors behind links, and what ARCHITECTURE.md names in backticks.
//!
//! Plans and snapshots are not looked at: the program writes them.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Component, Path, PathBuf};

use super::{assert_none, files, rooms, root};

/// Every page that people write, by its path.
fn pages() -> BTreeMap<String, String> {
    let at_the_top = fs::read_dir(root()).unwrap().map(|entry| entry.unwrap().path()).filter(|path| path.is_file());
    let top = at_the_top.filter_map(|path| Some((path.file_name()?.to_str()?.to_owned(), fs::read_to_string(&path).ok()?)));
    let below = ["docs", "examples", "benches/peers", "compiler/rehearse/notes"].iter().flat_map(|folder| files(folder));
    let benches = fs::read_to_string(root().join("benches/README.md")).map(|text| ("benches/README.md".to_owned(), text));
    let all = top.chain(below).chain(benches).filter(|(path, _)| path.ends_with(".md") && !path.contains("/plan/"));
    all.collect()
}

/// The lines of a page that are no code.
fn prose(page: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut is_code = false;
    page.lines().enumerate().filter_map(move |(index, line)| {
        let is_fence = line.trim_start().starts_with("```");
        is_code ^= is_fence;
        (!is_fence && !is_code).then_some((index + 1, line))
    })
}

/// The anchor that code hosts give a heading.
fn anchor(heading: &str) -> String {
    let kept =
        heading.trim().to_lowercase().chars().filter(|letter| letter.is_alphanumeric() || " -_".contains(*letter)).collect::<String>();
    kept.replace(' ', "-")
}

fn anchors(page: &str) -> Vec<String> {
    let headings = prose(page).filter(|(_, line)| line.starts_with('#'));
    headings.map(|(_, line)| anchor(line.trim_start_matches('#'))).collect()
}

/// What the links and pictures of a line lead to, but for addresses of the web.
fn targets(line: &str) -> Vec<&str> {
    let links = line.split("](").skip(1).filter_map(|rest| rest.split(')').next());
    let pictures = line.split("src").skip(1).filter_map(|rest| rest.trim_start_matches("set").strip_prefix("=\"")?.split('"').next());
    links.chain(pictures).filter(|target| !target.contains("://") && !target.is_empty()).collect()
}

/// A path without `..` in it, relative to the root of the repository.
fn resolved(page: &str, target: &str) -> String {
    let mut path = PathBuf::from(page);
    path.pop();
    for part in Path::new(target).components() {
        match part {
            Component::ParentDir => drop(path.pop()),
            part => path.push(part),
        }
    }
    path.display().to_string()
}

#[test]
fn every_link_of_every_page_works() {
    let pages = pages();
    assert!(pages.len() > 200, "found {} pages alone", pages.len());
    let mut findings = Vec::new();
    for (name, text) in &pages {
        for (line, target) in prose(text).flat_map(|(line, text)| targets(text).into_iter().map(move |target| (line, target))) {
            let (file, anchor) = target.split_once('#').unwrap_or((target, ""));
            let path = if file.is_empty() { name.clone() } else { resolved(name, file) };
            let has_anchor = || pages.get(&path).is_none_or(|page| anchors(page).iter().any(|there| there == anchor));
            if !root().join(&path).exists() {
                findings.push(format!("{name}:{line}: {path} does not exist"));
            } else if !anchor.is_empty() && !has_anchor() {
                findings.push(format!("{name}:{line}: {path} has no heading `#{anchor}`"));
            }
        }
    }
    assert_none(&findings, "a reader who follows a link finds nothing", "link to the page that has it today");
}

/// What stands in backticks in the prose of a page.
fn quoted(page: &str) -> impl Iterator<Item = (usize, &str)> {
    prose(page).flat_map(|(line, text)| text.split('`').skip(1).step_by(2).map(move |quote| (line, quote)))
}

/// Whether something is a path of the repository, and not a step such as `30-grow-etcd/phy-1`.
fn is_path(quote: &str) -> bool {
    let is_plain = quote.chars().all(|letter| letter.is_ascii_alphanumeric() || "/._-".contains(letter));
    let is_step = quote.starts_with(|first: char| first.is_ascii_digit());
    is_plain && !is_step && (quote.contains('/') || [".rs", ".md", ".yaml", ".toml", ".j2"].iter().any(|end| quote.ends_with(end)))
}

/// Whether the sources define `module::name` or `Type::Name`.
fn is_defined(sources: &[(String, String)], quote: &str) -> bool {
    let name = quote.split(['(', '<']).next().unwrap_or_default();
    let Some((owner, last)) = name.rsplit_once("::") else { return false };
    let has = |text: &str, before: &[&str], word: &str| {
        let ends = |rest: &str| !rest.starts_with(|next: char| next.is_alphanumeric() || next == '_');
        before.iter().any(|before| text.split(&format!("{before}{word}")).skip(1).any(ends))
    };
    if owner.starts_with(char::is_uppercase) {
        return sources.iter().any(|(_, text)| has(text, &["enum ", "struct ", "impl "], owner) && has(text, &["fn ", "    "], last));
    }
    let folder = owner.replace("::", "/");
    let inside = sources.iter().filter(|(path, _)| path.starts_with(&format!("{folder}/")) || *path == format!("{folder}.rs"));
    inside.into_iter().any(|(_, text)| has(text, &["fn ", "struct ", "enum ", "const ", "static ", "mod ", "type ", "trait "], last))
}

#[test]
fn what_the_architecture_names_exists() {
    let page = fs::read_to_string(root().join("ARCHITECTURE.md")).unwrap();
    let sources = rooms();
    let exists = |path: &str| root().join(path).exists() || root().join("compiler").join(path).exists();
    let mut findings = Vec::new();
    for (line, quote) in quoted(&page) {
        if is_path(quote) && !exists(quote) {
            findings.push(format!("ARCHITECTURE.md:{line}: there is no `{quote}`, neither at the root nor below compiler/"));
        } else if quote.contains("::") && !quote.ends_with("::") && !is_defined(&sources, quote) {
            findings.push(format!("ARCHITECTURE.md:{line}: nothing defines `{quote}`"));
        }
    }
    assert_none(&findings, "a map that names what is gone leads people astray", "name what is there today, by its whole path");
}

#[test]
fn references_are_read_as_they_are_written() {
    assert_eq!(anchor(" `plan.json`, and 2 more"), "planjson-and-2-more");
    assert_eq!(targets("[a](b.md#c) <img src=\"d.svg\"> [e](https://example.org)"), ["b.md#c", "d.svg"]);
    assert_eq!(resolved("docs/recipes/README.md", "../spec.md"), "docs/spec.md");
    assert!(is_path("plan/mod.rs") && is_path("deny.toml") && !is_path("30-grow-etcd/phy-1") && !is_path("plan"));
    let sources = [("plan/mod.rs".to_owned(), "pub fn plan(".to_owned())];
    assert!(
        is_defined(&sources, "plan::plan(&Migration)") && !is_defined(&sources, "plan::RULES") && !is_defined(&sources, "verify::plan")
    );
}
