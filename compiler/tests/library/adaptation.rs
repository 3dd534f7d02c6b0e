//! A file of the model gets the addresses, interfaces and name of the new machine.

use super::Shell;

const MODEL: &str = "machine old\naddress eth0 10.0.0.1/24\nnetwork eth1 192.168.5.1/24\nnetwork eth0 fd00::1/64";

fn shell(has_second_network: bool) -> Shell {
    let shell = Shell::new("THIS_HOST=new THIS_ADDRESS=10.0.0.14");
    let second = if has_second_network { "3: ens4 inet 192.168.5.14/24 scope global ens4" } else { "" };
    let all = format!("2: ens3 inet 10.0.0.14/24 scope global ens3\n{second}\n2: ens3 inet6 fd00::e/64 scope global \\");
    shell.program("ip", &format!("grep -F \"${{5:+${{5:0:4}}}}\" <<'END' || true\n{all}\nEND"));
    shell
}

#[test]
fn whole_addresses_and_interfaces_are_replaced_and_a_name_only_after_its_key() {
    let text = "bind 10.0.0.1:80 # 10.0.0.100 110.0.0.1\ninterface eth0\ndev eth1 eth0.5 veth0\n192.168.5.1,[fd00::1]:1 fd00::10\n# old\nrouter_id old";
    let expected = "bind 10.0.0.14:80 # 10.0.0.100 110.0.0.1\ninterface ens3\ndev ens4 eth0.5 veth0\n192.168.5.14,[fd00::e]:1 fd00::10\n# old\nrouter_id new\n";
    assert_eq!(shell(true).run_with("machine_adapt \"$1\" <<< \"$2\"", &[MODEL, text]).says(0, &[]).out, expected);
}

#[test]
fn the_servers_of_a_load_balancer_and_the_peers_of_keepalived_stay() {
    let text = "  server old 10.0.0.1:6443\n    10.0.0.1\nunicast_src_ip 10.0.0.1";
    let ran = shell(true).run_with("machine_adapt \"$1\" keep-servers <<< \"$2\"", &[MODEL, text]);
    assert_eq!(ran.out, "  server old 10.0.0.1:6443\n    10.0.0.1\nunicast_src_ip 10.0.0.14\n");
}

#[test]
fn a_network_that_the_new_machine_lacks_stops_only_a_file_that_has_it() {
    let adapt = |text| shell(false).run_with("machine_adapt \"$1\" <<< \"$2\"", &[MODEL, text]);
    adapt("bind 10.0.0.1").says(0, &[]);
    adapt("bind 192.168.5.1").says(97, &["a file has the address 192.168.5.1", "connect the machine to that network"]);
}
