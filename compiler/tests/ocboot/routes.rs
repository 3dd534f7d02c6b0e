//! How pods reach each other is the cluster's, and no run of ocboot may change it: the first step looks whether this ocboot can leave it.

use super::played::Machine;
use super::spec::{SPEC, compiled};
use crate::calls::script;
use crate::compiled::document;

/// The lines that count of Calico's manifest in ocboot's releases: up to master-v3.11.11-3, up to master-v4.0.2-5, and those that go by a word.
const BY_BGP: &str = "  calico_backend: \"bird\"\n              nodeToNodeMeshEnabled:\n                description: the mesh\n";
const WITHOUT_MESH: &str = "  calico_backend: \"bird\"\nspec:\n  nodeToNodeMeshEnabled: false\n";
pub const BY_WORD: &str =
    "  calico_backend: \"{% if enable_ipip is defined and enable_ipip %}bird{% else %}vxlan{% endif %}\"\n  nodeToNodeMeshEnabled: false\n";

const IPIP: &str = "10.40.0.0/16   Never   <none>";
const VXLAN: &str = "10.40.0.0/16   Always   <none>";

#[test]
fn the_first_step_finds_an_ocboot_that_would_change_the_routes_of_pods() {
    let plan = compiled(SPEC);
    let steps = &document(&plan).steps;
    let preparing = steps.iter().find(|step| step.id.ends_with("/cloud-replacement")).unwrap();
    assert!(preparing.id.starts_with("10-"), "{}", preparing.id);
    let looks = ["ocboot_assert_release", "ocboot_assert_keeps_routes"]
        .map(|name| script(&preparing.preconditions, "workstation", name))
        .join("\n");
    for (manifest, pools, complaint) in [
        (BY_BGP, IPIP, None),
        (BY_BGP, VXLAN, Some("configures Calico for IPIP")),
        (WITHOUT_MESH, VXLAN, None),
        (WITHOUT_MESH, IPIP, Some("write nodeToNodeMeshEnabled: true")),
        // As the message asks for it.
        (&WITHOUT_MESH.replace("false", "true"), IPIP, None),
        (BY_WORD, IPIP, None),
        (BY_WORD, VXLAN, None),
        (BY_WORD, "", Some("expected IP pools that all use")),
    ] {
        let machine = Machine::new();
        machine.write("ocboot/onecloud/roles/primary-master-node/setup_k3s/templates/calico.yaml.j2", manifest);
        machine.program("ocboot/ocboot.sh", "exit 1");
        machine.write("ocboot/run.py", "-");
        machine.write("ocboot/lib/k3s.py", "'x': \"v1.28.5+k3s1\"");
        machine.write("ocboot/lib/ocboot.py", "\"mytoken@yunionio\"");
        machine.program("kubectl", r#"cat "$STATE/pools""#);
        machine.write("pools", &format!("{pools}\n"));
        let command = looks.replace("/opt/ocboot", machine.path("ocboot").to_str().unwrap());
        match complaint {
            None => assert!(machine.succeeds(&command).contains(&format!("by BGP: {}", pools == IPIP))),
            Some(complaint) => assert!(machine.fails(&command).contains(complaint), "{manifest}"),
        }
    }
}
