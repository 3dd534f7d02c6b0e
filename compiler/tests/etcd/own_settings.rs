//! A member that stays keeps what it runs with: of its unit, and of all that the unit reads, only the list of members and the state change.

use std::process::Command;

use super::machine::{MEMBERS, Machine, done, plan, refused};
use crate::kubeadm::compiled::Compiled;

const STEP: &str = "87-settle-etcd/a";
const TODAY: &str = "a=http://192.0.2.11:2380,b=http://192.0.2.12:2380,c=http://192.0.2.13:2380";

fn all(plan: &Compiled, part: &str) -> Vec<String> {
    plan.step(STEP)[part].as_array().unwrap().iter().map(|command| command["shell"].as_str().unwrap().to_owned()).collect()
}

/// A machine with a unit, and with files that it reads. `etcd` runs with `arguments`.
fn with(unit: &str, files: &[(&str, &str)], arguments: &[&str]) -> Machine {
    let mut machine = Machine::new();
    machine.write("etc/systemd/system/etcd.service", &machine.placed(unit));
    for (name, text) in files {
        machine.write(name, text);
    }
    let arguments: Vec<String> = arguments.iter().map(|argument| machine.placed(argument)).collect();
    let pid = machine.start(Command::new("bash").args(["-c", "while sleep 1; do :; done", "etcd"]).args(arguments));
    machine.is_service(pid);
    machine
}

/// What systemd would start etcd with, after the step: command and variables, as the rehearsals' reader of units has them.
fn next_start(machine: &Machine) -> String {
    let program = "import glob, sys
sys.path.insert(0, 'compiler/rehearse/stand_ins/shared')
from unitfile import Unit
path = sys.argv[1]
text = '\\n'.join(open(each).read() for each in [path, *sorted(glob.glob(path + '.d/*.conf'))])
unit = Unit('etcd', path, text)
for _, words in unit.commands('ExecStart'): print(' '.join(words))
for name, value in sorted(unit.environment().items()):
    if name.startswith('ETCD_'): print(name + '=' + value)";
    let unit = machine.path("etc/systemd/system/etcd.service");
    let output = Command::new("python3").args(["-B", "-c", program]).arg(unit).current_dir(env!("CARGO_MANIFEST_DIR")).output().unwrap();
    done(&output).replace(machine.path("").to_str().unwrap().trim_end_matches('/'), "")
}

/// What a unit of today gives, and what the step makes of it: `today` with the list and the state of the end.
#[track_caller]
fn keeps_all_else(machine: &Machine, today: &str) {
    assert_eq!(next_start(machine), today);
    let plan = plan(&[]);
    let expected = today.replace(TODAY, MEMBERS).replace("state new", "state existing").replace("STATE=new", "STATE=existing");
    assert_ne!(expected, today);
    // A step that was interrupted is done again.
    for _ in 0..2 {
        done(&machine.run(&[all(&plan, "preconditions"), all(&plan, "run"), all(&plan, "verify")].concat()));
        assert_eq!(next_start(machine), expected);
    }
    assert!(!machine.read("state/asked").contains("start"), "the running process is not touched");
    done(&machine.run(&all(&plan, "rollback")));
    assert_eq!(next_start(machine), today);
}

#[test]
fn certificates_addresses_program_and_variables_of_a_unit_stay() {
    let flags = "--name a --cert-file /etc/etcd/server.crt --peer-cert-file /etc/etcd/peer-a.crt \
        --listen-client-urls https://192.0.2.11:2379,http://127.0.0.1:2379 --initial-cluster-state new";
    let unit = format!(
        "# Ours.\n[Service]\nUser=etcd\nEnvironment=GOMAXPROCS=2 ETCD_QUOTA_BACKEND_BYTES=8589934592\nExecStart=/usr/bin/etcd {} \\\n  --initial-cluster {TODAY}\n",
        flags.replace(" --", " \\\n  --")
    );
    let today = format!("/usr/bin/etcd {flags} --initial-cluster {TODAY}\nETCD_QUOTA_BACKEND_BYTES=8589934592\n");
    let machine = with(&unit, &[], &[]);
    keeps_all_else(&machine, &today);
    assert!(machine.read("etc/systemd/system/etcd.service").starts_with("# Ours.\n[Service]\nUser=etcd\n"));
}

#[test]
fn a_list_is_changed_where_the_unit_has_it_from() {
    let unit = "[Service]\nEnvironmentFile=/etc/default/etcd\nExecStart=/usr/bin/etcd $OPTIONS\n";
    let variables = format!(
        "#ETCD_INITIAL_CLUSTER_STATE=\"new\"\nETCD_NAME=a\nOPTIONS=\"--initial-cluster={TODAY} --initial-cluster-state new\"\nEVENTS=a=http://192.0.2.11:2480\n"
    );
    let machine = with(unit, &[("etc/default/etcd", &variables)], &[]);
    keeps_all_else(&machine, &format!("/usr/bin/etcd --initial-cluster={TODAY} --initial-cluster-state new\nETCD_NAME=a\n"));
    let variables = format!("ETCD_NAME=a\nETCD_INITIAL_CLUSTER='{TODAY}'\nETCD_INITIAL_CLUSTER_STATE=\"new\"\n");
    let machine = with(unit, &[("etc/default/etcd", &variables)], &[]);
    keeps_all_else(&machine, &format!("/usr/bin/etcd\nETCD_INITIAL_CLUSTER={TODAY}\nETCD_INITIAL_CLUSTER_STATE=new\nETCD_NAME=a\n"));
}

#[test]
fn the_list_of_another_etcd_in_the_same_file_stays() {
    let unit = "[Service]\nEnvironmentFile=/etc/etcd.env\nExecStart=/usr/bin/etcd\n";
    let events = "# was new: ETCD_INITIAL_CLUSTER_STATE=new\nEVENTS_CLUSTER=a=http://192.0.2.11:2480,b=http://192.0.2.12:2480\n";
    let machine = with(unit, &[("etc/etcd.env", &format!("{events}ETCD_INITIAL_CLUSTER={TODAY}\nETCD_INITIAL_CLUSTER_STATE=new\n"))], &[]);
    done(&machine.run(&all(&plan(&[]), "run")));
    assert_eq!(machine.read("etc/etcd.env"), format!("{events}ETCD_INITIAL_CLUSTER={MEMBERS}\nETCD_INITIAL_CLUSTER_STATE=existing\n"));
}

#[test]
fn a_configuration_is_changed_as_well_and_gets_the_state_that_it_lacks() {
    let unit = "[Service]\nExecStart=/usr/bin/etcd --config-file /etc/etcd/etcd.yml\n";
    let configuration = format!("name: a\ninitial-cluster: '{TODAY}'\nclient-transport-security:\n  cert-file: /etc/etcd/server.crt");
    let machine = with(unit, &[("etc/etcd/etcd.yml", &configuration)], &["--config-file", "/etc/etcd/etcd.yml"]);
    let plan = plan(&[]);
    done(&machine.run(&[all(&plan, "run"), all(&plan, "run"), all(&plan, "verify")].concat()));
    let expected = configuration.replace(TODAY, MEMBERS) + "\ninitial-cluster-state: existing\n";
    assert_eq!(machine.read("etc/etcd/etcd.yml"), expected);
    done(&machine.run(&all(&plan, "rollback")));
    assert_eq!(machine.read("etc/etcd/etcd.yml"), configuration);
}

#[test]
fn what_a_unit_leaves_to_the_default_is_added_beside_it() {
    let unit = "[Service]\nExecStart=/usr/bin/etcd --name a\n";
    let machine = with(unit, &[], &[]);
    let plan = plan(&[]);
    done(&machine.run(&[all(&plan, "run"), all(&plan, "verify")].concat()));
    assert_eq!(
        next_start(&machine),
        format!("/usr/bin/etcd --name a\nETCD_INITIAL_CLUSTER={MEMBERS}\nETCD_INITIAL_CLUSTER_STATE=existing\n")
    );
    done(&machine.run(&all(&plan, "rollback")));
    assert_eq!(next_start(&machine), "/usr/bin/etcd --name a\n");
    assert!(!machine.path("etc/systemd/system/etcd.service.d").exists());
}

#[test]
fn a_list_that_is_put_together_from_parts_is_named_and_left_alone() {
    let unit = "[Service]\nEnvironment=NAME=a\nExecStart=/usr/bin/etcd --initial-cluster ${NAME}=http://192.0.2.11:2380 --initial-cluster-state existing\n";
    let machine = with(unit, &[], &[]);
    let plan = plan(&[]);
    done(&machine.run(&all(&plan, "run")));
    refused(&machine.run(&all(&plan, "verify")), "expected the final member list in the settings of etcd, found none in /");
    assert_eq!(machine.read("etc/systemd/system/etcd.service"), unit);
}
