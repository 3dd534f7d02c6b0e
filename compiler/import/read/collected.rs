//! Reads the text files of `collect.sh`: sections of `key=value` lines, and filtered configuration files (`templates/lib/collect.sh`).

use super::{balancer, keepalived, members};
use crate::external::json;
use crate::external::origin::{Malformed, Origin};
use crate::import::evidence::{Evidence, Layer, Setting, Subject};

const HEADING: &str = "# replank collect, format ";

pub fn matches(text: &str) -> bool {
    text.trim_start().starts_with(HEADING)
}

pub fn read(evidence: &mut Evidence, text: &str, file: &Origin) -> Result<(), Malformed> {
    if text.trim_start().lines().next().and_then(|line| line.strip_prefix(HEADING)).map(str::trim) != Some("1") {
        return Err(Malformed::new(1, "expected format 1 of collect.sh, found another; use the script that this replank prints"));
    }
    let host = text.lines().find_map(|line| line.strip_prefix("name=")).map(|name| name.trim().to_owned());
    let file = Origin::of_file(&file.file.path, host);
    let mut sections: Vec<(&str, Origin, String)> = Vec::new();
    for line in file.lines(text) {
        let title = line.value.trim_end().strip_prefix("== ");
        match (title, sections.last_mut()) {
            (Some(title), _) => sections.push((title, line.origin, String::new())),
            (None, Some((.., body))) => body.extend([line.value, "\n"]),
            (None, None) => {}
        }
    }
    if sections.last().is_none_or(|(title, ..)| *title != "end") {
        return Err(Malformed::new(0, "expected the line `== end`, found a file that was cut off; run collect.sh again"));
    }
    sections.iter().try_for_each(|(title, origin, body)| read_section(evidence, title, body, origin))
}

fn read_section(evidence: &mut Evidence, title: &str, body: &str, origin: &Origin) -> Result<(), Malformed> {
    let subject = match title.split_once(' ').unwrap_or((title, "")) {
        ("machine", _) => Subject::Machine,
        ("workstation", _) => Subject::Workstation,
        ("kubean", _) => Subject::Kubean,
        ("volume", _) => Subject::Volume,
        ("kubelet", _) => Subject::Kubelet,
        ("etcd", _) => Subject::Etcd,
        ("k3s", _) => Subject::K3sServer,
        ("k3s-agent", _) => Subject::K3sAgent,
        ("keepalived", _) => return keepalived::read(evidence, body, origin),
        ("nginx", path) => return balancer::read_nginx(evidence, body, origin, Some(path)),
        ("members", _) => return members::read_document(evidence, &json::document(body, origin.line)?, origin),
        ("haproxy", path) => {
            balancer::read_haproxy(evidence, body, origin, Some(path));
            return Ok(());
        }
        _ => return Ok(()),
    };
    let settings = origin.lines(body).filter(|line| !line.value.starts_with(['#', '!'])).filter_map(|line| {
        let (key, value) = line.value.trim_end().split_once('=').filter(|(_, value)| !value.is_empty())?;
        Some(Setting::new(key, value, &line.origin))
    });
    evidence.add(subject, Layer::Effective, origin, settings.collect());
    Ok(())
}
