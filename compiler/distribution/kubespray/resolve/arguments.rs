//! The arguments that every playbook gets. The options are those of `ansible-playbook` (ansible, lib/ansible/cli/arguments/option_helpers.py).

use super::SECTION;
use crate::diag::{Code, Diagnostic};
use crate::distribution::kubespray::model::Arguments;
use crate::model::Release;
use crate::model::resolve::context::Context;
use crate::spec::v1alpha1::word::Argument;
use crate::spec::{NO_LONGER_SECRET, assigns_a_secret};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Switch,
    Value,
    /// Has a value, which `ansible-inventory` needs to read the variables.
    Vault,
    Variables,
}

/// The options that change neither the hosts nor the tasks of a run, and do not prompt.
const OPTIONS: &[(Kind, &str)] = &[
    (Kind::Switch, "-b --become -D --diff --flush-cache -v -vv -vvv -vvvv --verbose"),
    (
        Kind::Value,
        "-u --user --become-user --become-method --private-key --key-file -f --forks -T --timeout -c --connection -M --module-path",
    ),
    (Kind::Value, "--ssh-common-args --ssh-extra-args --scp-extra-args --sftp-extra-args"),
    (Kind::Value, "--become-password-file --become-pass-file --connection-password-file --conn-pass-file"),
    (Kind::Vault, "--vault-id --vault-password-file --vault-pass-file"),
    (Kind::Variables, "-e --extra-vars"),
];

const ADVICE: &[(&str, &str)] = &[
    ("-i --inventory --inventory-file", "remove it: the plan passes the file of `inventory`"),
    ("--skip-tags", "list the tags under `skipTags`"),
    ("-J --ask-vault-pass --ask-vault-password", "pass `--vault-password-file` with a file, or with a program that prints the password"),
    ("-K --ask-become-pass -k --ask-pass", "use an ssh key and sudo without a password: a playbook of the plan has no terminal"),
];

/// Variables that the plan passes to the operations that need them.
const OF_THE_PLAN: &[&str] =
    &["node", "reset_nodes", "kube_version", "skip_confirmation", "reset_confirmation", "allow_ungraceful_removal", "etcd_peer_url"];

pub fn resolve(context: &mut Context<'_>, written: &[Argument], release: Release) -> Arguments {
    let mut arguments = Arguments::default();
    let mut words = written.iter().map(|word| word.0.as_str()).enumerate().peekable();
    while let Some((index, word)) = words.next() {
        let (option, attached) = split(word);
        let kind = OPTIONS.iter().find(|(_, names)| contains(names, option)).map(|(kind, _)| *kind);
        let separate = words.next_if(|(_, next)| match kind {
            Some(Kind::Switch) => false,
            Some(Kind::Value | Kind::Vault | Kind::Variables) => attached.is_none(),
            None => attached.is_none() && !next.starts_with('-'),
        });
        let (index_of_value, value) = separate.map_or((index, attached), |(index, value)| (index, Some(value)));
        let place = |index| context.place(&SECTION.at(&format!("arguments/{index}")));
        if value.into_iter().chain([word]).any(assigns_a_secret) {
            let diagnostic =
                Diagnostic::at(Code::M620, &place(index_of_value), "expected no secret, found an argument with one").why(NO_LONGER_SECRET);
            context.find(diagnostic.help("put the variable into a file of Ansible Vault, and pass that as `-e @FILE`"));
        } else if let Some((label, help)) = problem(option, kind, value) {
            context.find(Diagnostic::at(Code::M635, &place(index), label).help(help));
        }
        let both = || [word].into_iter().chain(separate.map(|(_, value)| value)).map(str::to_owned);
        arguments.of_playbooks.extend(both());
        // `ansible-inventory` has `-e` from Ansible 2.11, which kubespray requires from v2.19.0.
        if kind == Some(Kind::Vault) || kind == Some(Kind::Variables) && release >= Release::new(2, 19, 0) {
            arguments.of_inventory.extend(both());
        }
    }
    arguments
}

fn contains(names: &str, option: &str) -> bool {
    names.split(' ').any(|name| name == option)
}

/// The option of a word, and a value in the same word: `--user=ops` or `-uops`.
fn split(word: &str) -> (&str, Option<&str>) {
    if word.starts_with("--") {
        return word.split_once('=').map_or((word, None), |(option, value)| (option, Some(value)));
    }
    let is_short_with_value = word.starts_with('-') && word.len() > 2 && !word.starts_with("-vv");
    word.split_at_checked(2).filter(|_| is_short_with_value).map_or((word, None), |(option, value)| (option, Some(value)))
}

fn problem(option: &str, kind: Option<Kind>, value: Option<&str>) -> Option<(String, &'static str)> {
    const SPLIT: &str = "write each option and each value as an item of its own, such as [-b, -e, \"@extra.yml\"]";
    match (kind, value) {
        (None, _) if !option.starts_with('-') || option.contains(' ') => Some((format!("expected an option, found `{option}`"), SPLIT)),
        (None, _) => {
            let advice = ADVICE.iter().find(|(names, _)| contains(names, option)).map(|(_, advice)| *advice);
            let label = format!("expected an option for the connection, for privileges or for variables, found `{option}`");
            Some((label, advice.unwrap_or("remove it: the plan selects the hosts and the tasks of each run")))
        }
        (Some(Kind::Switch), None) => None,
        (Some(Kind::Switch), Some(_)) => Some((format!("expected `{option}` alone, found more text after it"), SPLIT)),
        (Some(Kind::Value | Kind::Vault | Kind::Variables), None) => {
            Some((format!("expected a value after `{option}`, found none"), SPLIT))
        }
        (Some(Kind::Value | Kind::Vault | Kind::Variables), Some(value)) if value.starts_with(' ') => {
            Some((format!("expected a value after `{option}`, found a space"), SPLIT))
        }
        (Some(Kind::Vault), Some(value)) if value == "prompt" || value.ends_with("@prompt") => Some((
            "expected a file with the vault password, found `prompt`".to_owned(),
            "name a file: a playbook of the plan has no terminal",
        )),
        (Some(Kind::Variables), Some(value)) => {
            let name = OF_THE_PLAN.iter().find(|name| assigns(value, name))?;
            Some((
                format!("expected a variable that the plan does not set itself, found `{name}`"),
                "remove it: the plan sets it where needed",
            ))
        }
        (Some(Kind::Value | Kind::Vault), Some(_)) => None,
    }
}

/// Whether the value of `-e`, as `name=value` or in JSON, sets this variable.
fn assigns(text: &str, name: &str) -> bool {
    text.match_indices(name).any(|(at, _)| {
        let (before, after) = (text.get(..at).unwrap_or_default(), text.get(at + name.len()..).unwrap_or_default());
        (before.is_empty() || before.ends_with([' ', '{', ',', '"', '\''])) && after.trim_start_matches(['"', '\'']).starts_with(['=', ':'])
    })
}
