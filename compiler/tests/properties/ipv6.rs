//! Random plans of clusters that know IPv6 alone.

use proptest::strategy::{Strategy, ValueTree};
use proptest::test_runner::TestRunner;
use replank::pipeline::compile;
use replank::source::SourceFile;

use super::generate::spec;
use super::safety::accepting;
use crate::compiled::document;

/// An address in a URL has brackets, which a regular expression takes for a set of letters; and nginx does not listen at 127.0.0.1.
#[test]
fn no_url_is_a_regular_expression_and_nginx_is_asked_where_it_listens() {
    let mut runner = TestRunner::deterministic();
    let specs = std::iter::repeat_with(|| spec().new_tree(&mut runner).unwrap().current()).filter(|spec| spec.address.contains(':'));
    let (mut searches, mut questions) = (0, 0);
    for plan in specs.filter_map(|spec| compile(&SourceFile::new("migration.yaml", accepting(&spec)?.text()), &[]).ok()).take(20) {
        for (path, text) in &plan.tree.files {
            assert!(!text.contains("127.0.0.1:443/"), "{path}");
            questions += usize::from(path.ends_with("check_apiserver.sh") && text.contains("[::1]:443/"));
        }
        for command in
            document(&plan).steps.iter().flat_map(|step| [&step.preconditions, &step.run, &step.verify, &step.rollback]).flatten()
        {
            assert!(!command.expect.as_ref().is_some_and(|expect| expect.contains("//[fd")), "{command:?}");
            for call in command.shell.split("grep ").skip(1).filter_map(|rest| rest.split(['\n', '|', ';']).next()) {
                if call.contains("//[fd") {
                    assert!(call.split(' ').next().unwrap().contains('F'), "grep {call}");
                    searches += usize::from(call.contains("--etcd-servers"));
                }
            }
        }
    }
    assert!(searches > 0 && questions > 0, "{searches} {questions}");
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
