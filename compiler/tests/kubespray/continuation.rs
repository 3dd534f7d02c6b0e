//! `replank continue` with the inventory as the plan has left it.

use replank::continuation::Interrupted;

use super::site::Site;
use super::{INVENTORY, compiled, source, spec};

#[test]
fn the_spec_for_the_rest_fits_the_edited_inventory_after_every_step() {
    for spec in [spec("m2 m3 m4", "w2 w3"), spec("m1* m2 m3", "w1* w2")] {
        let site = Site::new(&spec, INVENTORY.as_bytes());
        let (edits, mut continued) = (site.steps_that_edit(), 0);
        for (index, step) in site.plan.steps.iter().enumerate() {
            if edits.contains(&step.id) {
                site.call(&step.id, "kubespray_apply_inventory").unwrap();
            }
            let inventory = site.read("hosts");
            let file = source(&spec, inventory.as_bytes());
            match Interrupted::read(&file, &site.plan, index).and_then(|interrupted| interrupted.after(index)) {
                Ok(rest) => {
                    compiled(rest.spec.text(), inventory.as_bytes());
                    continued += 1;
                }
                Err(refusal) => {
                    assert!(!["M633", "L113"].iter().any(|code| format!("{refusal:?}").contains(code)), "{}: {refusal:?}", step.id)
                }
            }
        }
        assert!(2 * continued > site.plan.steps.len(), "{continued} of {}", site.plan.steps.len());
    }
}
