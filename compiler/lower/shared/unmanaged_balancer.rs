//! A load balancer in front of the API servers that the plan does not manage.
//!
//! The plan changes nothing there. It says what a person has to change, and checks it before an API server leaves.

use serde_json::json;

use crate::lower::moment::Moment;
use crate::lower::sheet::Sheet;
use crate::model::{JoinAddress, MachineName};

/// Before an API server leaves, the load balancer routes to the others, and no longer to it. Addresses are those that API servers return for themselves.
pub fn routes_to_others(moment: &Moment<'_>, leaving: &str, staying: &[String], mut sheet: Sheet) -> Sheet {
    let Some((host, port)) = moment.load_balancer() else { return sheet };
    let value = json!({
        "address": format!("{host}:{port}"),
        "kubectl": moment.kubectl(&moment.join_url(&JoinAddress::LoadBalancer)),
        "leaving": leaving,
        "staying": staying,
        "comes_back": moment.step.action.machine().is_some_and(|machine| moment.migration.is_rebuilt(machine)),
    });
    sheet.context.insert("balancer".into(), value);
    sheet.and_words_first("load-balancer/leave-unmanaged")
}

/// The command that prints `ok` when the API is available through the load balancer, with a certificate that includes its address.
pub fn ready(moment: &Moment<'_>) -> Option<String> {
    moment.load_balancer().map(|_| moment.ready(&moment.join_url(&JoinAddress::LoadBalancer)))
}

/// A step of its own, in which somebody makes it route to `upstreams`.
pub fn awaited(moment: &Moment<'_>, upstreams: &[MachineName]) -> Sheet {
    let (join, before) = (JoinAddress::LoadBalancer, &moment.row_before.after.upstreams);
    let mut context = moment.context();
    let endpoint = json!({ "url": moment.join_url(&join), "host": moment.join_host(&join), "port": moment.join_port(&join) });
    context.insert("endpoint".into(), endpoint);
    context.insert("upstreams".into(), moment.machines(upstreams));
    // A rollback does not ask for a machine that is down.
    context.insert("before".into(), moment.machines(before.iter().filter(|name| moment.step.standing.api.contains(name))));
    Sheet::new("load-balancer/await", context)
}
