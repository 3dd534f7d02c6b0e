//! Reads the VRRP instances of keepalived.conf(5). The password itself is not read.

use super::braces::{self, Statement, Syntax};
use crate::external::origin::{Malformed, Origin};
use crate::external::text::statements;
use crate::import::evidence::{Evidence, VrrpInstance};

pub fn matches(text: &str) -> bool {
    statements(text).any(|line| line.split_whitespace().next() == Some("vrrp_instance"))
}

pub fn read(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Malformed> {
    let configuration = braces::read(text, file, Syntax::Keepalived)?;
    // vrrp_strict switches authentication off (vrrp/vrrp.c, vrrp_complete_instance).
    let is_on = |statement: &Statement| !statement.words.get(1).is_some_and(|value| ["false", "off", "no"].contains(&value.as_str()));
    let is_strict = configuration.children("global_defs").flat_map(|global| global.children("vrrp_strict")).any(is_on);
    for block in configuration.children("vrrp_instance") {
        let mut instance = instance(block);
        instance.password = instance.password.filter(|_| !is_strict);
        evidence.vrrp_instances.push(block.origin.with(instance));
    }
    Ok(())
}

fn instance(block: &Statement) -> VrrpInstance {
    let mut instance = VrrpInstance { name: block.words.get(1).cloned().unwrap_or_default(), ..VrrpInstance::default() };
    for statement in &block.block {
        let mut unsupported = |what| instance.unsupported.push(statement.origin.with(what));
        match (statement.name(), statement.words.get(1).map(String::as_str)) {
            ("interface", _) => instance.interface = statement.argument(),
            ("virtual_router_id", _) => instance.router_id = statement.argument(),
            ("priority", _) => instance.priority = statement.argument(),
            ("authentication", _) => instance.password = statement.block.first().map(|first| first.origin.clone()),
            ("virtual_ipaddress", _) => {
                instance.addresses.extend(statement.block.iter().map(|line| line.origin.with(line.name().to_owned())))
            }
            ("unicast_peer", _) => unsupported("unicast peers"),
            ("use_vmac", _) => unsupported("a virtual MAC address"),
            ("advert_int", Some(seconds)) if seconds.parse() != Ok(1.0) => unsupported("an `advert_int` other than 1"),
            (name, _) if name.starts_with('@') => unsupported("a statement for one host"),
            _ => {}
        }
    }
    instance
}
