//! `configuration: edited`: only peers and one priority change in keepalived.conf.

use std::fs;

use super::Shell;

const FILE: &str = "\
vrrp_instance API {
  priority 101 # the first
  unicast_peer {
    10.0.0.1  # a
    10.0.0.3
  }
}
vrrp_instance DATABASE {
  priority 50
  unicast_peer {
    10.9.0.7
  }
}
";

fn run(text: &str, call: &str) -> String {
    let shell = Shell::new("THIS_ADDRESS=10.0.0.2 PLAN_KEEPALIVED_PEERS='10.0.0.1 10.0.0.2 10.0.0.3 10.0.0.4'");
    fs::write(shell.path("file"), text).unwrap();
    shell.run(call).says(0, &[]).out.clone()
}

#[test]
fn only_lists_with_a_candidate_get_the_new_peers() {
    let call = "keepalived_with_peers file 10.0.0.1 10.0.0.2 10.0.0.4";
    let expected = FILE.replace("10.0.0.3", "10.0.0.4");
    assert_eq!(run(FILE, call), expected);
    assert_eq!(run(&expected, call), expected);
    assert_eq!(run(&FILE.replace('\n', "\r\n"), call), expected.replace('\n', "\r\n"));
    assert_eq!(run("  unicast_peer { 10.0.0.3 10.0.0.1 }\n", call), "  unicast_peer {\n    10.0.0.1\n    10.0.0.4\n  }\n");
}

#[test]
fn only_the_instance_of_the_api_gets_the_priority() {
    assert_eq!(run(FILE, "keepalived_with_priority file API 90"), FILE.replace("101", "90"));
}
