//! Signatures as text that does not depend on formatting, on the names of parameters, or on how a type is imported.

use proc_macro2::{Delimiter, TokenTree};
use quote::ToTokens;
use syn::{Attribute, FnArg, Generics, Signature};

/// The tokens, with only the last segment of each path.
pub fn text(tokens: &impl ToTokens) -> String {
    let mut words: Vec<String> = Vec::new();
    for token in tokens.to_token_stream() {
        words.push(match token {
            TokenTree::Group(group) if group.delimiter() == Delimiter::Bracket => format!("[{}]", text(&group.stream())),
            TokenTree::Group(group) => format!("({})", text(&group.stream())),
            token => token.to_string(),
        });
        if let [.., module, first, second] = &words[..]
            && first == ":"
            && second == ":"
            && module.starts_with(char::is_lowercase)
        {
            words.truncate(words.len() - 3);
        }
    }
    let tight = [
        (" <", "<"),
        ("< ", "<"),
        (" >", ">"),
        (" ,", ","),
        ("& ", "&"),
        ("' ", "'"),
        (" :", ":"),
        (":: ", "::"),
        (" ;", ";"),
        (",>", ">"),
    ];
    tight.iter().fold(words.join(" "), |text, (wide, tight)| text.replace(wide, tight)).trim_end_matches(',').to_owned()
}

pub fn generics(generics: &Generics) -> String {
    format!("{} {}", text(generics), text(&generics.where_clause)).trim_end().to_owned()
}

pub fn signature(signature: &Signature) -> String {
    let parameter = |parameter: &FnArg| match parameter {
        FnArg::Receiver(receiver) => text(&receiver.ty).replace("Self", "self"),
        FnArg::Typed(typed) => text(&typed.ty),
    };
    let parameters: Vec<_> = signature.inputs.iter().map(parameter).collect();
    let (constness, output) = (text(&signature.constness), text(&signature.output));
    format!("{constness} fn{}({}) {output}", generics(&signature.generics), parameters.join(", ")).trim().to_owned()
}

pub fn has(attributes: &[Attribute], name: &str) -> bool {
    attributes.iter().any(|attribute| attribute.path().is_ident(name))
}

pub fn derived(attributes: &[Attribute]) -> Vec<String> {
    let lists = attributes.iter().filter(|attribute| attribute.path().is_ident("derive"));
    let lists = lists.map(|attribute| text(&attribute.meta.require_list().unwrap().tokens));
    lists.flat_map(|list| list.split(", ").map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// Every path in the tokens, as its segments.
pub fn paths(tokens: &impl ToTokens) -> Vec<Vec<String>> {
    let (mut paths, mut colons): (Vec<Vec<String>>, _) = (Vec::new(), 0);
    for token in tokens.to_token_stream() {
        match (&token, paths.last_mut()) {
            (TokenTree::Ident(name), Some(path)) if colons == 2 => path.push(name.to_string()),
            (TokenTree::Ident(name), _) => paths.push(vec![name.to_string()]),
            (TokenTree::Group(group), _) => paths.extend(self::paths(&group.stream())),
            _ => {}
        }
        colons = if matches!(&token, TokenTree::Punct(punct) if punct.as_char() == ':') { colons + 1 } else { 0 };
    }
    paths
}
