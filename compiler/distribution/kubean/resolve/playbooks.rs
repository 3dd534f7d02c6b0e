//! The team's own playbooks around operations: whether operator and image know them. Does not know on which machines one should run.

use super::KUBEAN;
use super::versions::Tag;
use crate::diag::{Code, Diagnostic, suggest};
use crate::distribution::kubean::model::{Around, HookScope, PlaybookHook, PlaybookMoment};
use crate::distribution::kubean::playbooks::PLAYBOOKS;
use crate::model::Release;
use crate::model::resolve::context::Context;
use crate::source::{Located, Place};
use crate::spec::v1alpha1 as spec;

/// Those that say who is in the cluster, or restart control planes: the proof sees neither in a hook.
const CHANGING: &[&str] = &["reset.yml", "remove-node.yml", "cluster.yml", "scale.yml", "upgrade-cluster.yml", "renew-certs.yml"];

pub(super) fn resolve(context: &mut Context<'_>, written: &[spec::PlaybookHook], operator: Release, tag: Tag) -> Vec<PlaybookHook> {
    let mut hooks = Vec::new();
    for (index, hook) in written.iter().enumerate() {
        let place = context.place(&format!("{KUBEAN}/hooks/{index}/playbook"));
        check(context, &hook.playbook.0, &place, operator, tag);
        hooks.push(PlaybookHook {
            around: match hook.around {
                spec::Around::Add => Around::Add,
                spec::Around::Remove => Around::Remove,
            },
            moment: match hook.moment {
                spec::HookMoment::Before => PlaybookMoment::Before,
                spec::HookMoment::After => PlaybookMoment::After,
            },
            playbook: Located::new(hook.playbook.0.clone(), place),
            scope: hook.scope.map(|scope| match scope {
                spec::HookScope::Machine => HookScope::Machine,
                spec::HookScope::All => HookScope::All,
            }),
        });
    }
    hooks
}

fn check(context: &mut Context<'_>, name: &str, place: &Place, operator: Release, tag: Tag) {
    if CHANGING.contains(&name) {
        let label = format!("expected a playbook that does not change nodes and control planes, found `{name}`");
        let diagnostic = Diagnostic::at(Code::M624, place, label).why(
            "it adds or removes machines, or restarts control planes, on every machine to which it is not limited; the plan's \
                  safety checks cover only its own steps.",
        );
        context.find(diagnostic.help("remove the hook: the plan's own steps add and remove machines"));
        return;
    }
    let known: Vec<&str> = PLAYBOOKS.iter().filter(|known| known.operator <= operator).map(|known| known.name).collect();
    let Some(playbook) = PLAYBOOKS.iter().find(|known| known.name == name) else {
        let diagnostic = Diagnostic::at(Code::M625, place, format!("expected a playbook that kubean {operator} has, found `{name}`"));
        let free = known.iter().copied().filter(|known| !CHANGING.contains(known));
        context.find(match suggest::nearest(name, free) {
            Some(near) => diagnostic.help_copy("did you mean", near),
            None => diagnostic.help("remove the hook, or run commands of your own with a hook under `spec.hooks`"),
        });
        return;
    };
    if playbook.operator > operator {
        let label = format!("expected a playbook that kubean {operator} has, found `{name}`, which was added in {}", playbook.operator);
        let diagnostic =
            Diagnostic::at(Code::M625, place, label).why("the operator marks an operation with an unknown playbook as failed.");
        context.find(diagnostic.help("remove the hook, or upgrade the operator first"));
    } else if let Some(image) = tag.kubean().filter(|image| *image < playbook.image) {
        let label =
            format!("expected a playbook that works in the image of kubean {image}, found `{name}`, which needs {}", playbook.image);
        let diagnostic = Diagnostic::at(Code::M626, place, label).why(
            "the operator calls the playbook by name, and the image contains \
                                                                       the file.",
        );
        context.find(diagnostic.help("remove the hook, or use a later image for every operation of this cluster"));
    }
}
