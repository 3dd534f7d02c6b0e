//! A cluster that knows IPv6 alone.

use crate::kubeadm::compiled::of;

const EXAMPLE: &str = include_str!("../../../examples/k3s-external-etcd/migration.yaml");

#[test]
fn the_holder_of_the_virtual_ip_connects_from_its_own_address_and_urls_match_themselves() {
    let plan = of(&EXAMPLE.replace("10.20.0.100/24", "fd00:20::100/64").replace("10.20.0.", "fd00:20::"));
    // keepalived marks an IPv6 address as deprecated with this prefix length alone.
    let configuration = plan.file("steps/50-move-virtual-ip/phy-1/keepalived.conf");
    assert!(configuration.contains("fd00:20::100/128 dev "), "{configuration}");
    let verify = plan.calls("65-repoint-clients/workstation", "verify");
    assert!(verify.contains(" 'https://[fd00:20::100]:10443'\n"), "{verify}");
}
