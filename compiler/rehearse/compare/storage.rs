//! Where the volumes of applications lie, and whether a pod uses them.

use std::time::Duration;

use crate::format::FrameDocument;
use crate::rehearse::finding::Result;
use crate::rehearse::stage::Stage;
use crate::rehearse::world::WORKSTATION;

/// Of each bound volume its claim and the machine; then of each pod the claims that it mounts, where it is Ready.
const ASKED: &str = r#"
set -e
kubectl get pv -o jsonpath='{range .items[?(@.status.phase=="Bound")]}lies {.spec.claimRef.namespace}/{.spec.claimRef.name} {.spec.nodeAffinity.required.nodeSelectorTerms[*].matchExpressions[*].values[*]}{"\n"}{end}'
kubectl get pods -A -o jsonpath='{range .items[*]}{.status.conditions[?(@.type=="Ready")].status} {.metadata.namespace} {.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk '$1 == "True" { for (i = 3; i <= NF; i++) print "used " $2 "/" $i }'
"#;

/// The ledger counts a volume only when its data is whole: one that is seen may be missing in the row, and no other way round.
pub fn differences(stage: &Stage<'_>, row: &FrameDocument) -> Result<Vec<String>> {
    if row.storage.is_empty() {
        return Ok(Vec::new());
    }
    let outcome = stage.world.run(WORKSTATION, &ASKED.replace("kubectl", &stage.kubectl(row)?), Duration::from_secs(20))?;
    if !outcome.succeeded() {
        return Ok(vec![format!("volumes: the workstation's kubectl gets no response: {}", outcome.stderr.trim())]);
    }
    let seen: Vec<&str> = outcome.stdout.lines().collect();
    let mut found = Vec::new();
    for frame in &row.storage {
        let declared = stage.plan.storage.iter().find(|declared| declared.name == frame.application);
        let namespace = declared.map_or("", |declared| &declared.namespace);
        for volume in &frame.there {
            let claim = format!("{namespace}/{}", volume.claim);
            if !seen.contains(&format!("lies {claim} {}", volume.on).as_str()) {
                let place = seen.iter().find_map(|line| line.strip_prefix(&format!("lies {claim} ")));
                found.push(format!(
                    "volumes: according to the ledger {claim} is on {}; it is on {}",
                    volume.on,
                    place.unwrap_or("no machine")
                ));
            } else if !seen.contains(&format!("used {claim}").as_str()) {
                found.push(format!("volumes: no pod that is Ready mounts {claim}"));
            }
        }
    }
    Ok(found)
}
