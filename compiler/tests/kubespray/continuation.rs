//! `replank continue` with the inventory as the plan has left it.

use replank::continuation::{Interrupted, Progress};
use replank::import::Edit;

use super::site::Site;
use super::{INVENTORY, source, spec};

#[test]
fn the_spec_for_the_rest_fits_the_edited_inventory_after_every_step() {
    for spec in [spec("m2 m3 m4", "w2 w3"), spec("m1* m2 m3", "w1* w2")] {
        let site = Site::new(&spec, INVENTORY.as_bytes());
        let edits = site.steps_that_edit();
        for (index, step) in site.plan.steps.iter().enumerate() {
            if edits.contains(&step.id) {
                site.call(&step.id, "kubespray_apply_inventory").unwrap();
            }
            let file = source(&spec, site.read("hosts").as_bytes());
            let interrupted = Interrupted::read(&file, &site.plan, index).ok().unwrap();
            let progress = Progress::after(&site.plan, index, &Default::default());
            for failures in [vec![], vec![Edit::Fail("w2".to_owned())]] {
                interrupted.resume(&progress, &failures).unwrap_or_else(|refusal| panic!("{} {failures:?}: {refusal:?}", step.id));
            }
        }
    }
}
