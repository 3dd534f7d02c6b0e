//! `replank explain`: the page of a diagnostic, found by its code, its name or the name of its risk; or the list of all.

use crate::diag::{Code, suggest};
use crate::verify::acceptance::risk_name;

use super::arguments::{ExplainArguments, Lang};
use super::{Exit, Output, pages};

fn names(code: Code) -> impl Iterator<Item = &'static str> {
    [code.name(), code.slug()].into_iter().chain(risk_name(code))
}

pub fn run(arguments: &ExplainArguments, output: &Output) -> Exit {
    let Some(asked) = arguments.code.as_deref().map(str::trim) else {
        output.result(&list());
        return Exit::Done;
    };
    match Code::ALL.iter().find(|code| names(**code).any(|name| name.eq_ignore_ascii_case(asked))) {
        Some(code) => {
            // A page is missing only between two commits: a test asserts that each code has one.
            let headline = format!("# {}: {}", code.name(), code.headline());
            let chinese = if arguments.lang == Lang::Zh { pages::chinese(*code) } else { None };
            output.result(chinese.or_else(|| pages::page(*code)).unwrap_or(&headline));
            Exit::Done
        }
        None => {
            let near = suggest::nearest(asked, Code::ALL.iter().copied().flat_map(names));
            let hint = near.map_or_else(|| "`replank explain` lists them".to_owned(), |near| format!("did you mean `{near}`?"));
            output.error(&format!("there is no diagnostic `{asked}`; {hint}"));
            Exit::Usage
        }
    }
}

fn list() -> String {
    let width = Code::ALL.iter().map(|code| code.slug().len()).max().unwrap_or(0);
    let line = |code: &Code| {
        let risk = risk_name(*code).map_or_else(String::new, |risk| format!(" (risk: {risk})"));
        format!("{}  {:width$}  {}{risk}\n", code.name(), code.slug(), code.headline())
    };
    Code::ALL.iter().map(line).collect()
}
