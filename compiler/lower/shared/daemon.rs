//! keepalived or a load balancer, as a unit of systemd or as a static pod: the value that `templates/steps/_daemon.j2` takes.
//!
//! Does not know what is in its configuration.

use serde_json::{Value, json};

use crate::lower::moment::Moment;
use crate::lower::removal::Item;
use crate::model::AbsolutePath;

#[derive(Clone, Copy)]
pub struct Daemon<'a> {
    /// Of its process and its unit.
    pub name: &'static str,
    pub pod: Option<Pod<'a>>,
}

#[derive(Clone, Copy)]
pub struct Pod<'a> {
    pub manifest: &'a AbsolutePath,
    /// Its configuration on the machine.
    pub file: &'a str,
}

impl Daemon<'_> {
    pub fn value(self, moment: &Moment<'_>) -> Value {
        let Some(pod) = self.pod else { return json!({ "name": self.name, "pod": null }) };
        // A candidate for the virtual IP runs both pods.
        let model = moment.step.standing.virtual_ip.iter().find(|name| Some(*name) != moment.step.action.machine());
        let pod = json!({
            "manifest": pod.manifest, "file": pod.file,
            "kept": format!("/var/backups/replank/{}/{}.yaml", moment.migration.name, self.name),
            "copied_from": model.map(|name| moment.machine(name)),
        });
        json!({ "name": self.name, "pod": pod })
    }

    /// Where a file of its configuration is copied to. A pod keeps seeing a mounted file that a rename has replaced (mount(8), bind mounts),
    /// so that its files arrive beside their place, and a command writes them into it.
    pub fn destination(self, path: &str) -> String {
        if self.pod.is_some() { format!("{path}.replank") } else { path.to_owned() }
    }

    /// What starts it.
    pub fn item(self) -> Item {
        self.pod.map_or(Item::unit(self.name), |pod| Item::path(pod.manifest.as_str()))
    }
}
