//! Inventories as people save them, and with secrets in them.

use super::layouts::YAML;
use super::site::Site;
use super::{INVENTORY, compiled, spec};

fn moved() -> String {
    spec("m2 m3 m4", "w2 w3")
}

fn whole_plan(inventory: &[u8]) -> String {
    compiled(&moved(), inventory).tree.files.into_values().collect()
}

#[test]
fn line_ends_and_a_byte_order_mark_change_no_byte_of_the_plan_and_stay_in_the_file() {
    let saved: [fn(&str) -> String; 3] =
        [|text| text.replace('\n', "\r\n"), |text| format!("\u{feff}{text}"), |text| text.trim_end().to_owned()];
    let original = format!("{YAML}# The end\n");
    let (plan, result) = (whole_plan(original.as_bytes()), String::from_utf8(Site::new(&moved(), original.as_bytes()).edited()).unwrap());
    for save in saved {
        assert!(whole_plan(save(&original).as_bytes()) == plan);
        assert_eq!(String::from_utf8(Site::new(&moved(), save(&original).as_bytes()).edited()).unwrap(), save(&result));
    }
}

#[test]
fn a_host_is_added_after_a_last_line_without_a_line_feed() {
    let found = Site::new(&spec("m1 m2 m3", "w1 w2 w3"), INVENTORY.trim_end().as_bytes()).edited();
    assert_eq!(String::from_utf8(found).unwrap(), format!("{INVENTORY}w3 ansible_host=10.0.2.3 ip=10.0.2.3\n"));
}

#[test]
fn a_line_in_another_encoding_is_moved_with_its_bytes() {
    let (before, after) = INVENTORY.split_once("\nm2").unwrap();
    let inventory = [before.as_bytes(), b" # Z\xfcrich \\n & $(x) %s\nm2", after.as_bytes()].concat();
    assert_eq!(Site::new(&spec("m1* m2 m3", "w1 w2"), &inventory).edited(), inventory);
}

#[test]
fn a_secret_of_a_host_is_moved_with_it_and_is_not_in_the_plan() {
    let ini =
        INVENTORY.replace("ip=10.0.1.1", "ip=10.0.1.1 ansible_ssh_pass=hunter2").replace("ip=10.0.2.1", "ip=10.0.2.1 # password: hunter2");
    let yaml = YAML.replace("  # rack 1\n", "\n            ansible_become_password: >-\n                hunter2\n");
    for inventory in [ini, yaml] {
        let plan = whole_plan(inventory.as_bytes());
        assert!(!plan.contains("hunter2") && plan.contains("-# not shown: line "));
        assert_eq!(Site::new(&spec("m1* m2 m3", "w1* w2"), inventory.as_bytes()).edited(), inventory.as_bytes());
    }
}
