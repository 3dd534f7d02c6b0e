//! A load balancer in front of the API servers that the plan does not manage.
//!
//! The plan changes nothing there. It says what a person has to change, and checks that from outside.

use std::net::IpAddr;

use serde_json::{Value, json};

use super::etcd::object;
use crate::lower::moment::{Moment, bracketed};
use crate::lower::sheet::Sheet;
use crate::model::{JoinAddress, Machine, MachineName};

/// Somebody makes it route to `upstreams`. `advertised` is the address that the API server of a machine gives as its own.
pub fn awaited(moment: &Moment<'_>, upstreams: &[MachineName], advertised: impl Fn(&Machine) -> IpAddr) -> Sheet {
    let server = |name: &MachineName| {
        let mut server = object(moment.machine(name));
        server.insert("advertised".into(), json!(moment.located(name).map(&advertised).map(bracketed)));
        Value::Object(server)
    };
    let (join, before) = (JoinAddress::LoadBalancer, &moment.row_before.after.upstreams);
    let mut context = moment.context();
    let endpoint = json!({ "url": moment.join_url(&join), "host": moment.join_host(&join), "port": moment.join_port(&join) });
    context.insert("endpoint".into(), endpoint);
    context.insert("upstreams".into(), upstreams.iter().map(server).collect());
    // A rollback does not ask for a machine that is down.
    context.insert("before".into(), before.iter().filter(|name| moment.step.standing.api.contains(name)).map(server).collect());
    Sheet::new("load-balancer/await", context)
}
