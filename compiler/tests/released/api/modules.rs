//! Parses the modules of a crate, and resolves a name to its definition.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use proc_macro2::{Delimiter, Group, TokenStream, TokenTree};
use quote::ToTokens;
use syn::{Attribute, Item, UseTree, Visibility};

use super::macros::expand;

/// A path from the root of the crate.
pub type Name = Vec<String>;

#[derive(Default)]
pub struct Module {
    pub items: Vec<Item>,
    pub imports: Vec<Import>,
}

pub struct Import {
    /// `*` for a glob.
    pub name: String,
    pub path: Name,
    pub is_public: bool,
}

pub struct Crate(pub BTreeMap<Name, Module>);

pub fn is_public(visibility: &Visibility) -> bool {
    matches!(visibility, Visibility::Public(_))
}

pub fn joined(module: &[String], name: &str) -> Name {
    [module, &[name.to_owned()]].concat()
}

/// Code for tests, and for the feature that only `./test` uses.
pub fn is_for_tests(attributes: &[Attribute]) -> bool {
    let condition = |attribute: &Attribute| attribute.meta.to_token_stream().to_string().replace(' ', "");
    attributes.iter().any(|attribute| ["cfg(test)", "cfg(feature=\"templates-on-disk\")"].contains(&condition(attribute).as_str()))
}

/// Name, visibility and attributes of an item that defines a name.
pub fn head(item: &Item) -> Option<(String, &Visibility, &[Attribute])> {
    let (name, visibility, attributes) = match item {
        Item::Const(item) => (&item.ident, &item.vis, &item.attrs),
        Item::Enum(item) => (&item.ident, &item.vis, &item.attrs),
        Item::Fn(item) => (&item.sig.ident, &item.vis, &item.attrs),
        Item::Mod(item) => (&item.ident, &item.vis, &item.attrs),
        Item::Static(item) => (&item.ident, &item.vis, &item.attrs),
        Item::Struct(item) => (&item.ident, &item.vis, &item.attrs),
        Item::Trait(item) => (&item.ident, &item.vis, &item.attrs),
        Item::Type(item) => (&item.ident, &item.vis, &item.attrs),
        _ => return None,
    };
    Some((name.to_string(), visibility, attributes))
}

fn parsed(path: &Path) -> Vec<Item> {
    let text = fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let tokens = without_bodies(text.parse().unwrap_or_else(|error| panic!("{}: {error}", path.display())));
    syn::parse2::<syn::File>(tokens).unwrap_or_else(|error| panic!("{}: {error}", path.display())).items
}

/// Empties the body of each function: parsing them would take most of the time.
fn without_bodies(tokens: TokenStream) -> TokenStream {
    let (mut follows_fn, mut is_in_signature) = (false, false);
    let emptied = |token| {
        is_in_signature |= follows_fn && matches!(token, TokenTree::Ident(_));
        is_in_signature &= !matches!(&token, TokenTree::Punct(punct) if punct.as_char() == ';');
        follows_fn = matches!(&token, TokenTree::Ident(word) if word == "fn");
        match token {
            TokenTree::Group(group) if group.delimiter() == Delimiter::Brace => {
                let inner = if std::mem::take(&mut is_in_signature) { TokenStream::new() } else { without_bodies(group.stream()) };
                TokenTree::Group(Group::new(Delimiter::Brace, inner))
            }
            token => token,
        }
    };
    tokens.into_iter().map(emptied).collect()
}

fn imported(tree: &UseTree, path: &[String], is_public: bool) -> Vec<Import> {
    let import = |name: String, last: String| {
        let path = if last == "self" { path.to_vec() } else { joined(path, &last) };
        vec![Import { name: if name == "self" { path[path.len() - 1].clone() } else { name }, path, is_public }]
    };
    match tree {
        UseTree::Path(tree) => imported(&tree.tree, &joined(path, &tree.ident.to_string()), is_public),
        UseTree::Group(group) => group.items.iter().flat_map(|tree| imported(tree, path, is_public)).collect(),
        UseTree::Name(tree) => import(tree.ident.to_string(), tree.ident.to_string()),
        UseTree::Rename(tree) => import(tree.rename.to_string(), tree.ident.to_string()),
        UseTree::Glob(_) => import("*".into(), "self".into()),
    }
}

impl Crate {
    /// Reads `lib.rs` in this folder, and its modules.
    pub fn read(folder: &Path) -> Self {
        let mut all = Self(BTreeMap::new());
        all.add(folder, Vec::new(), parsed(&folder.join("lib.rs")));
        all
    }

    fn add(&mut self, folder: &Path, name: Name, items: Vec<Item>) {
        let (mut module, mut macros) = (Module::default(), BTreeMap::new());
        for item in items.into_iter().filter(|item| !head(item).is_some_and(|(.., attributes)| is_for_tests(attributes))) {
            match &item {
                Item::Use(item) if !is_for_tests(&item.attrs) => module.imports.extend(imported(&item.tree, &[], is_public(&item.vis))),
                Item::Macro(item) => match &item.ident {
                    Some(name) => drop(macros.insert(name.to_string(), item.mac.tokens.clone())),
                    None => {
                        let called = item.mac.path.to_token_stream().to_string();
                        let definition = macros.get(&called).unwrap_or_else(|| panic!("{name:?}: `{called}!` is not defined in this file"));
                        module.items.extend(syn::parse2::<syn::File>(expand(definition, &item.mac.tokens)).unwrap().items);
                    }
                },
                Item::Mod(child) => {
                    let inner = folder.join(child.ident.to_string());
                    let file = if inner.join("mod.rs").exists() { inner.join("mod.rs") } else { inner.with_extension("rs") };
                    let items = child.content.as_ref().map_or_else(|| parsed(&file), |(_, items)| items.clone());
                    self.add(&inner, joined(&name, &child.ident.to_string()), items);
                }
                _ => {}
            }
            module.items.push(item);
        }
        self.0.insert(name, module);
    }

    /// The items with this path. A module and a function may share one.
    pub fn items(&self, name: &[String]) -> Vec<&Item> {
        let Some((last, module)) = name.split_last() else { return Vec::new() };
        let items = self.0.get(module).into_iter().flat_map(|module| &module.items);
        items.filter(|item| head(item).is_some_and(|(name, ..)| name == *last)).collect()
    }

    /// The definition that `path` names inside `module`. `None` for one of another crate.
    pub fn resolve(&self, module: &[String], path: &[String]) -> Option<Name> {
        self.resolve_within(module, path, 16)
    }

    fn resolve_within(&self, module: &[String], path: &[String], depth: usize) -> Option<Name> {
        let Some((first, rest)) = path.split_first() else { return Some(module.to_vec()) };
        let (child, imports, depth) = (joined(module, first), &self.0.get(module)?.imports, depth.checked_sub(1)?);
        let named = || imports.iter().find(|import| import.name == *first);
        let is_module = self.0.contains_key(&child);
        let found = match first.as_str() {
            "crate" => Vec::new(),
            "self" => module.to_vec(),
            "super" => module.split_last()?.1.to_vec(),
            _ if is_module && !(rest.is_empty() && named().is_some()) => child,
            _ if !is_module && !self.items(&child).is_empty() => child,
            _ => match named() {
                Some(import) => self.resolve_within(module, &import.path, depth)?,
                None => {
                    let mut globs = imports.iter().filter(|import| import.name == "*" && import.path[0] != *first);
                    globs.find_map(|glob| self.resolve_within(module, &joined(&glob.path, first), depth / 2))?
                }
            },
        };
        self.resolve_within(&found, rest, depth)
    }
}
