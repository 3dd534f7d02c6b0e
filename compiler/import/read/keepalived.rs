//! Reads the VRRP instances of keepalived.conf(5). The password is not read.

use super::braces::{self, Statement, Syntax};
use crate::external::origin::{Malformed, Origin};
use crate::external::text::statements;
use crate::import::evidence::{Evidence, VrrpInstance};

pub fn matches(text: &str) -> bool {
    statements(text).any(|line| line.split_whitespace().next() == Some("vrrp_instance"))
}

pub fn read(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Malformed> {
    let configuration = braces::read(text, file, Syntax::Keepalived)?;
    let real_server = configuration.children("virtual_server").flat_map(|server| server.children("real_server")).next();
    for block in configuration.children("vrrp_instance") {
        let mut instance = instance(block);
        instance.unsupported.extend(real_server.map(|server| server.origin.with("real servers, which the plan does not edit")));
        evidence.vrrp_instances.push(block.origin.with(instance));
    }
    Ok(())
}

fn instance(block: &Statement) -> VrrpInstance {
    let mut instance = VrrpInstance { name: block.words.get(1).cloned().unwrap_or_default(), ..VrrpInstance::default() };
    for statement in &block.block {
        match statement.name() {
            "interface" => instance.interface = statement.argument(),
            "virtual_router_id" => instance.router_id = statement.argument(),
            "priority" => instance.priority = statement.argument(),
            "virtual_ipaddress" => instance.addresses.extend(statement.block.iter().map(|line| line.origin.with(line.name().to_owned()))),
            name if name.starts_with('@') => {
                instance.unsupported.push(statement.origin.with("a statement for one host, which fits no new one"))
            }
            _ => {}
        }
    }
    instance
}
