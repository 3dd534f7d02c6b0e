//! `changed` in the address of a machine: the cluster does not run, because its only control plane has another address already.

use super::context::{Context, Machines, escape};
use crate::diag::{Code, Diagnostic};
use crate::model::InPlace;

/// What `Spec::changes_addresses_in_place` tests.
pub(super) const CONDITION: &str = "the cluster has one control plane, with SQLite or its own etcd and without a virtual IP, and only IPv4 \
                                    addresses change";

pub(super) fn resolve(context: &mut Context<'_>, machines: &Machines) -> Option<InPlace> {
    let (changed, is_in_place) = (&context.document.added.changed_addresses, context.changes_addresses_in_place());
    let Some(first) = changed.first() else { return is_in_place.then_some(InPlace::Planned) };
    let place = context.key(&format!("/spec/machines/{}/address/changed", escape(first)));
    if !is_in_place {
        let diagnostic = Diagnostic::at(Code::M128, &place, "expected `changed` only where the only control plane has another address")
            .why(format!("a plan repairs a cluster in place if {CONDITION}."))
            .help("make the other changes with a second plan; `replank explain M128` has the ways for other machines");
        context.find(diagnostic);
        return None;
    }
    for machine in machines.values().filter(|machine| !changed.contains(machine.name.as_str())) {
        let Some(address) = &machine.new_address else { continue };
        let label = format!("expected `changed: true` for all machines with two addresses or for none, found none for `{}`", machine.name);
        let diagnostic = Diagnostic::at(Code::M128, &address.place, label).related(place.span, format!("`{first}` has it"));
        context.find(diagnostic.help("change this address too and add the key, or move this machine with a second plan"));
    }
    Some(InPlace::Changed)
}
