//! The page in a browser: mouse, keys, no script, paper, and texts that look like markup.

use serde_json::{Value, json};

use super::browser::Browser;
use super::{FLAGSHIP, PLANS, RANDOM, html, plan, spec};
use crate::fleet::{compiled, fleet, with_workers};

const A4: [f64; 2] = [8.27, 11.69];
const LETTER: [f64; 2] = [8.5, 11.0];
const BACKGROUND: &str = "getComputedStyle($('#page')).backgroundColor";

fn prefer(browser: &mut Browser, colours: &str) {
    browser.call("Emulation.setEmulatedMedia", json!({ "features": [{ "name": "prefers-color-scheme", "value": colours }] }));
}

#[test]
fn steps_and_machines_are_chosen_by_keys_and_by_the_mouse() {
    let mut browser = Browser::showing(&html(&plan(&spec(FLAGSHIP)), &[]));
    browser.says("#panel", &["28 Remove vm-1 from etcd", "may fail 2 → 1", "No rollback"]);
    browser.press(&["Tab", "ArrowRight"]);
    browser.says("#panel", &["80-swap-etcd/vm-1", "无法回滚"]);
    browser.press(&["ArrowLeft"]);
    assert!((0..40).any(|_| {
        browser.press(&["Tab"]);
        browser.value("document.activeElement.textContent") == "phy-5"
    }));
    browser.press(&["Enter"]);
    browser.says("#panel", &["phy-5 joins", "etcd member from 33", "22 Add phy-5 as a worker"]);
    assert_eq!(browser.value("$$('.column:not(.other)').map(column => +column.textContent)"), json!([7, 22, 33, 41]));
    browser.press(&["ArrowRight", "ArrowRight"]);
    assert_eq!(browser.text("#panel .id"), "60-add-workers/phy-5");
    browser.press(&["Escape", "ArrowRight"]);
    assert_eq!(browser.text("#panel .id"), "60-add-workers/phy-6");
    browser.click(".column[href='#s2']");
    browser.press(&["ArrowLeft", "ArrowLeft"]);
    assert_eq!(browser.text("#panel .id"), "10-prepare/workstation");
    browser.click("#disruptions a");
    browser.says("#panel", &["Hand over the virtual IP", "The virtual IP moves"]);
}

#[test]
#[ignore = "half a minute: ./test release"]
fn a_machine_of_a_fleet_is_found_with_its_own_steps() {
    let [small, large] = [20, 400].map(|count| html(&plan(&with_workers(&fleet(count))), &[]));
    assert!(large.len() - small.len() < 380 * 40, "a machine more costs its name, three times");
    let mut browser = Browser::showing(&large);
    browser.click("#find");
    browser.call("Input.insertText", json!({ "text": "W-31" }));
    assert_eq!(browser.value("$$('#panel code').map(id => id.textContent)"), json!(["10-prepare/w-31", "60-add-workers/w-31"]));
    browser.call("Input.insertText", json!({ "text": "x" }));
    assert_eq!(browser.text("#found"), "no such machine");
}

#[test]
fn without_a_script_a_column_opens_its_step_and_the_switches_work() {
    let mut browser = Browser::start();
    browser.call("Emulation.setScriptExecutionDisabled", json!({ "value": true }));
    prefer(&mut browser, "dark");
    browser.open("plan.html", &html(&plan(&spec(FLAGSHIP)), &[]));
    assert_eq!(browser.text("#panel") + &browser.text(".load") + &browser.text("#s28"), "");
    browser.click(".column[href='#s28']");
    browser.wait_for("$('#s28').parentNode.open");
    browser.says("#s28", &["A removed member cannot come back"]);
    assert_eq!(browser.value(BACKGROUND), "rgb(13, 17, 23)");
    browser.click("[for=light]");
    assert_eq!(browser.value(BACKGROUND), "rgb(255, 255, 255)");
    browser.click("[for=zh]");
    assert_eq!(browser.text("#safety dt"), "是否安全？");
}

#[test]
#[ignore = "a minute: ./test release"]
fn every_example_and_fleet_prints_on_one_sheet_and_fits_a_narrow_window() {
    let mut browser = Browser::start();
    browser.call("Emulation.setDeviceMetricsOverride", json!({ "width": 800, "height": 900, "deviceScaleFactor": 1, "mobile": false }));
    for plan in &PLANS[..PLANS.len() - RANDOM] {
        browser.open("plan.html", &html(plan, &[]));
        assert_eq!(browser.value("document.documentElement.scrollWidth <= 800"), true, "{}", plan.migration);
        assert_eq!([A4, LETTER].map(|paper| browser.sheets(paper)), [1, 1], "{}", plan.migration);
    }
    browser.click("[for=everything]");
    assert!(browser.sheets(A4) > 1);
    browser.call("Emulation.setEmulatedMedia", json!({ "media": "print" }));
    browser.says(".signatures", &["Approved by", "Carried out by", &PLANS[PLANS.len() - RANDOM - 1].spec_digest]);
}

#[test]
fn every_text_of_a_spec_or_a_plan_stays_text() {
    const HOSTILE: &str = r#"'"></title></script><!--<img src=x onerror=alert(1)> &amp; {{ 7 }} `a` **b**"#;
    fn poison(value: &mut Value, machine: &str) {
        match value {
            Value::String(text) => *text = text.replace(machine, HOSTILE),
            Value::Array(values) => values.iter_mut().for_each(|value| poison(value, machine)),
            Value::Object(fields) => fields.iter_mut().for_each(|(key, value)| match key.as_str() {
                "title" | "en" | "zh" | "reason" | "finding" | "risk" | "begins" | "name" | "migration" | "specDigest" | "application"
                    if value.is_string() =>
                {
                    *value = json!(HOSTILE);
                }
                _ => poison(value, machine),
            }),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
    let mut browser = Browser::start();
    for example in ["k3s-replace-dead-server", "systemd-relocate-master"] {
        let plan = plan(&(spec(example) + "  schedule: {changeWindow: {begins: now, duration: 1h}}\n"));
        let mut value = json!(plan);
        poison(&mut value, &plan.topology.target.control_plane[0]);
        browser.open("plan.html", &html(&serde_json::from_value(value).unwrap(), &[]));
        assert_eq!(browser.value("[document.title, $$('img, [onerror]').length, $$('script').length]"), json!([HOSTILE, 0, 2]));
        ["h1", "#duration", "#panel .title"].iter().for_each(|part| browser.says(part, &[HOSTILE]));
    }
    browser.says(".accepted q", &[HOSTILE]);
}

#[test]
fn the_review_shows_a_small_picture_that_follows_the_theme_and_changes_only_with_what_it_shows() {
    let files = compiled(&spec(FLAGSHIP)).tree.files;
    let edited = compiled(&format!("# A comment.\n{}", spec(FLAGSHIP).replace("10.20.0.26", "10.20.0.36"))).tree.files;
    let mut browser = Browser::start();
    for (review, picture, title) in [("REVIEW.md", "timetable.svg", "Prepare"), ("REVIEW.zh.md", "timetable.zh.svg", "准备")] {
        assert!(files[review].contains(&format!("]({picture})")) && files[picture].len() < 25_000 && files[picture] == edited[picture]);
        browser.open(picture, &files[picture]);
        assert_eq!(browser.value("[$$('parsererror, script').length, $('.phase').textContent, $$('.name').length]"), json!([0, title, 9]));
        for (colours, paper) in [("dark", "rgb(13, 17, 23)"), ("light", "rgb(255, 255, 255)")] {
            prefer(&mut browser, colours);
            assert_eq!(browser.value("getComputedStyle($('.paper')).fill"), paper);
        }
    }
}
