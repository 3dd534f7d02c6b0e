//! Lists what another crate can use: one line `PATH DESCRIPTION` for each module, type, field, variant, function, constant and impl.
//!
//! A type that has no public path but occurs in a public signature is listed as `MODULE::_::TYPE`.

use std::collections::{BTreeMap, BTreeSet};

use quote::ToTokens;
use syn::{Fields, ImplItem, Item, ItemEnum, ItemImpl, ItemTrait, TraitItem, Type};

use super::modules::{Crate, Name, head, is_for_tests, is_public, joined};
use super::text::{derived, generics, has, paths, signature, text};

struct Lister<'a> {
    source: &'a Crate,
    /// By the definition of their type, each with its module.
    impls: BTreeMap<Name, Vec<(&'a Name, &'a ItemImpl)>>,
    lines: BTreeSet<String>,
    listed: BTreeSet<Name>,
    mentioned: BTreeSet<Name>,
}

pub fn public_items(source: &Crate) -> BTreeSet<String> {
    let mut lister = Lister { source, impls: impls(source), lines: BTreeSet::new(), listed: BTreeSet::new(), mentioned: BTreeSet::new() };
    lister.module("", &[]);
    while let Some(name) = lister.mentioned.difference(&lister.listed).next().cloned() {
        lister.definition(&format!("{}::_::{}", name[0], name[name.len() - 1]), &name);
    }
    lister.lines
}

fn definition_of(source: &Crate, module: &[String], of: &Type) -> Option<Name> {
    match of {
        Type::Path(of) => source.resolve(module, &of.path.segments.iter().map(|segment| segment.ident.to_string()).collect::<Name>()),
        Type::Reference(of) => definition_of(source, module, &of.elem),
        _ => None,
    }
}

/// `impl From<Own> for Foreign` belongs to `Own`.
fn impls(source: &Crate) -> BTreeMap<Name, Vec<(&Name, &ItemImpl)>> {
    let mut found: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (module, item) in source.0.iter().flat_map(|(name, module)| module.items.iter().map(move |item| (name, item))) {
        let Item::Impl(item) = item else { continue };
        let in_trait = || paths(&item.trait_.as_ref()?.1).iter().find_map(|path| source.resolve(module, path));
        if let Some(owner) = definition_of(source, module, &item.self_ty).or_else(in_trait).filter(|_| !is_for_tests(&item.attrs)) {
            found.entry(owner).or_default().push((module, item));
        }
    }
    found
}

impl Lister<'_> {
    fn add(&mut self, path: &str, description: &str) {
        self.lines.insert(format!("{path} {description}").trim_end().to_owned());
    }

    fn is_public_type(&self, name: &[String]) -> bool {
        let is_type = |item: &&Item| matches!(item, Item::Struct(_) | Item::Enum(_) | Item::Trait(_) | Item::Type(_));
        self.source.items(name).into_iter().filter(is_type).filter_map(head).any(|(_, visibility, _)| is_public(visibility))
    }

    fn mention(&mut self, module: &[String], tokens: &impl ToTokens) {
        let names = paths(tokens).into_iter().filter(|path| path[path.len() - 1].starts_with(char::is_uppercase));
        let types: Vec<_> = names.filter_map(|path| self.source.resolve(module, &path)).filter(|name| self.is_public_type(name)).collect();
        self.mentioned.extend(types);
    }

    fn module(&mut self, prefix: &str, name: &[String]) {
        let source = self.source;
        for (item, visibility, _) in source.0[name].items.iter().filter_map(head) {
            if is_public(visibility) {
                self.definition(&format!("{prefix}{item}"), &joined(name, &item));
            }
        }
        for import in source.0[name].imports.iter().filter(|import| import.is_public) {
            match source.resolve(name, &import.path) {
                Some(module) if import.name == "*" => self.module(prefix, &module),
                Some(target) => self.definition(&format!("{prefix}{}", import.name), &target),
                None => self.add(&format!("{prefix}{}", import.name), &format!("use {}", import.path.join("::"))),
            }
        }
    }

    fn definition(&mut self, path: &str, name: &[String]) {
        self.listed.insert(name.to_vec());
        let (source, module) = (self.source, &name[..name.len() - 1]);
        for item in source.items(name) {
            let Some((.., attributes)) = head(item).filter(|(_, visibility, _)| is_public(visibility)) else { continue };
            derived(attributes).iter().for_each(|name| self.add(path, &format!("impl {name}")));
            match item {
                Item::Mod(_) => {
                    self.add(path, "mod");
                    self.module(&format!("{path}::"), name);
                }
                Item::Fn(item) => self.function(path, module, &item.sig),
                Item::Const(item) => self.typed(path, module, "const", &item.ty),
                Item::Static(item) => self.typed(path, module, "static", &item.ty),
                Item::Type(item) => match definition_of(source, module, &item.ty).filter(|_| !text(&item.ty).contains('<')) {
                    Some(target) => self.definition(path, &target),
                    None => self.typed(path, module, &format!("type{}", generics(&item.generics)), &item.ty),
                },
                Item::Struct(item) => {
                    let is_exhaustive = !has(attributes, "non_exhaustive") && item.fields.iter().all(|field| is_public(&field.vis));
                    self.add(path, &format!("struct{}{}", generics(&item.generics), exhaustive(is_exhaustive)));
                    self.fields(path, module, &item.fields, false);
                }
                Item::Enum(item) => self.variants(path, module, item),
                Item::Trait(item) => self.trait_items(path, module, item),
                _ => {}
            }
        }
        for (module, item) in self.impls.get(name).cloned().unwrap_or_default() {
            self.implementation(path, module, item);
        }
    }

    fn function(&mut self, path: &str, module: &[String], function: &syn::Signature) {
        self.add(path, &signature(function));
        self.mention(module, function);
    }

    fn typed(&mut self, path: &str, module: &[String], kind: &str, of: &Type) {
        self.add(path, &format!("{kind} {}", text(of)));
        self.mention(module, of);
    }

    fn fields(&mut self, path: &str, module: &[String], fields: &Fields, are_public: bool) {
        for (index, field) in fields.iter().enumerate().filter(|(_, field)| are_public || is_public(&field.vis)) {
            let name = field.ident.as_ref().map_or(index.to_string(), ToString::to_string);
            self.typed(&format!("{path}::{name}"), module, "field", &field.ty);
        }
    }

    fn variants(&mut self, path: &str, module: &[String], item: &ItemEnum) {
        self.add(path, &format!("enum{}{}", generics(&item.generics), exhaustive(!has(&item.attrs, "non_exhaustive"))));
        for variant in &item.variants {
            let path = format!("{path}::{}", variant.ident);
            self.add(&path, &format!("variant{}", exhaustive(!has(&variant.attrs, "non_exhaustive"))));
            self.fields(&path, module, &variant.fields, true);
        }
    }

    fn trait_items(&mut self, path: &str, module: &[String], item: &ItemTrait) {
        self.add(
            path,
            &format!("trait{}{} {}{}", generics(&item.generics), text(&item.colon_token), text(&item.supertraits), exhaustive(true))
                .replace("  ", " "),
        );
        for member in &item.items {
            let (name, is_required, description) = match member {
                TraitItem::Fn(member) => {
                    self.mention(module, &member.sig);
                    (&member.sig.ident, member.default.is_none(), signature(&member.sig))
                }
                TraitItem::Const(member) => (&member.ident, member.default.is_none(), format!("const {}", text(&member.ty))),
                TraitItem::Type(member) => (&member.ident, true, format!("type {}", text(&member.bounds))),
                _ => continue,
            };
            self.add(&format!("{path}::{name}"), &format!("{}{description}", if is_required { "required " } else { "" }));
        }
    }

    fn implementation(&mut self, path: &str, module: &[String], item: &ItemImpl) {
        let Some((_, name, _)) = &item.trait_ else {
            for member in &item.items {
                match member {
                    ImplItem::Fn(member) if is_public(&member.vis) && !is_for_tests(&member.attrs) => {
                        self.function(&format!("{path}::{}", member.sig.ident), module, &member.sig);
                    }
                    ImplItem::Const(member) if is_public(&member.vis) => {
                        self.typed(&format!("{path}::{}", member.ident), module, "const", &member.ty)
                    }
                    _ => {}
                }
            }
            return;
        };
        if paths(name).iter().filter_map(|path| self.source.resolve(module, path)).any(|name| !self.is_public_type(&name)) {
            return;
        }
        let mut description = format!("impl{} {}", generics(&item.generics), text(name));
        if definition_of(self.source, module, &item.self_ty).is_none() || text(&item.self_ty).contains(['&', '<']) {
            description += &format!(" for {}", text(&item.self_ty));
        }
        for member in &item.items {
            if let ImplItem::Type(member) = member {
                description += &format!(", {} = {}", member.ident, text(&member.ty));
                self.mention(module, &member.ty);
            }
        }
        self.add(path, &description);
    }
}

/// Marks what another crate can match, construct or implement completely.
fn exhaustive(is_exhaustive: bool) -> &'static str {
    if is_exhaustive { " exhaustive" } else { "" }
}
