//! Expands the crate's own `macro_rules!`, which define public types. Supports one rule, and repetitions without a separator.

use std::collections::BTreeMap;

use proc_macro2::{Group, TokenStream, TokenTree};

#[derive(Clone, Default)]
struct Bindings {
    values: BTreeMap<String, Vec<TokenTree>>,
    /// For each `$( … )` of the pattern, the bindings of each round.
    repetitions: Vec<Vec<Bindings>>,
}

impl Bindings {
    fn binds(&self, name: &str) -> bool {
        self.values.contains_key(name) || self.repetitions.iter().flatten().any(|round| round.binds(name))
    }

    fn binds_any(&self, body: &[TokenTree]) -> bool {
        let is_bound = |pair: &[TokenTree]| is(&pair[0], '$') && self.binds(&pair[1].to_string());
        body.windows(2).any(is_bound) || body.iter().any(|token| matches!(token, TokenTree::Group(group) if self.binds_any(&inside(group))))
    }
}

fn inside(group: &Group) -> Vec<TokenTree> {
    group.stream().into_iter().collect()
}

fn is(token: &TokenTree, character: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == character)
}

pub fn expand(definition: &TokenStream, input: &TokenStream) -> TokenStream {
    let rule: Vec<_> = definition.clone().into_iter().collect();
    let ([TokenTree::Group(pattern), _, _, TokenTree::Group(body)] | [TokenTree::Group(pattern), _, _, TokenTree::Group(body), _]) =
        &rule[..]
    else {
        panic!("expected a macro with one rule: {definition}")
    };
    let (input, mut bindings): (Vec<_>, _) = (input.clone().into_iter().collect(), Bindings::default());
    assert!(matched(&inside(pattern), &input, &mut bindings).is_some_and(<[_]>::is_empty), "cannot match {pattern}");
    transcribed(&inside(body), &bindings)
}

/// The input that is left after the pattern.
fn matched<'a>(pattern: &[TokenTree], input: &'a [TokenTree], bindings: &mut Bindings) -> Option<&'a [TokenTree]> {
    match pattern {
        [] => Some(input),
        [dollar, TokenTree::Group(repeated), _, rest @ ..] if is(dollar, '$') => {
            let (mut input, mut rounds, mut round) = (input, Vec::new(), Bindings::default());
            while let Some(left) = matched(&inside(repeated), input, &mut round).filter(|left| left.len() < input.len()) {
                input = left;
                rounds.push(std::mem::take(&mut round));
            }
            bindings.repetitions.push(rounds);
            matched(rest, input, bindings)
        }
        [dollar, name, _, kind, rest @ ..] if is(dollar, '$') => {
            let length = match (kind.to_string().as_str(), input.first()?) {
                ("ident", TokenTree::Ident(_)) | ("literal", TokenTree::Literal(_)) => 1,
                ("ident" | "literal", _) => return None,
                _ => input.iter().take_while(|token| !is(token, ',')).count(),
            };
            bindings.values.insert(name.to_string(), input[..length].to_vec());
            matched(rest, &input[length..], bindings)
        }
        [expected, rest @ ..] => {
            let is_same = match (expected, input.first()?) {
                (TokenTree::Group(expected), TokenTree::Group(found)) => matched(&inside(expected), &inside(found), bindings)?.is_empty(),
                (expected, found) => expected.to_string() == found.to_string(),
            };
            if is_same { matched(rest, &input[1..], bindings) } else { None }
        }
    }
}

fn transcribed(mut body: &[TokenTree], bindings: &Bindings) -> TokenStream {
    let mut output = TokenStream::new();
    loop {
        body = match body {
            [] => return output,
            [dollar, TokenTree::Group(repeated), _, rest @ ..] if is(dollar, '$') => {
                let repeated = inside(repeated);
                let rounds = bindings.repetitions.iter().find(|rounds| rounds.iter().any(|round| round.binds_any(&repeated)));
                for mut round in rounds.into_iter().flatten().cloned() {
                    round.values.extend(bindings.values.clone());
                    output.extend(transcribed(&repeated, &round));
                }
                rest
            }
            [dollar, name, rest @ ..] if is(dollar, '$') => {
                output.extend(bindings.values[&name.to_string()].clone());
                rest
            }
            [TokenTree::Group(group), rest @ ..] => {
                output.extend([TokenTree::Group(Group::new(group.delimiter(), transcribed(&inside(group), bindings)))]);
                rest
            }
            [token, rest @ ..] => {
                output.extend([token.clone()]);
                rest
            }
        }
    }
}
