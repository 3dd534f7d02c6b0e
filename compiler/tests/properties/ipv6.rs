//! Random plans of clusters that know IPv6 alone.

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use replank::pipeline::compile;
use replank::source::SourceFile;

use super::generate::spec;
use super::safety::accepting;

/// With IPv6, nginx does not listen at 127.0.0.1.
#[test]
fn nginx_is_asked_where_it_listens() {
    let mut runner = TestRunner::deterministic();
    let specs = std::iter::repeat_with(|| spec().new_tree(&mut runner).unwrap().current()).filter(|spec| spec.address.contains(':'));
    let mut questions = 0;
    for plan in specs.filter_map(|spec| compile(&SourceFile::new("migration.yaml", accepting(&spec)?.text()), &[]).ok()).take(20) {
        for (path, text) in &plan.tree.files {
            assert!(!text.contains("127.0.0.1:443/"), "{path}");
            questions += usize::from(path.ends_with("check_apiserver.sh") && text.contains("[::1]:443/"));
        }
    }
    assert!(questions > 0);
}

/// The curl of CentOS 7 takes the brackets of an address for a range, and exits with 3 (tailscale/tailscale#2392, envoyproxy/envoy#1973).
#[test]
fn curl_never_takes_a_url_for_a_pattern() {
    let mut grep = std::process::Command::new("grep");
    let found = grep.args(["-rnoE", "curl -[-a-zA-Z]+", "templates", "compiler/lower"]).current_dir(crate::house::root()).output().unwrap();
    let calls = String::from_utf8(found.stdout).unwrap();
    assert!(!calls.is_empty());
    let mut with_a_url = calls.lines().filter(|call| !call.ends_with("curl --version"));
    assert_eq!(with_a_url.find(|call| !call.ends_with("curl --globoff")), None);
}
