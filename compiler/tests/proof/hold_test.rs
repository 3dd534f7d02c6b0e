//! People who practise on the workstation of a rehearsal, here as a script: what they begin with `run.sh` the playbook ends, and the other way.

use std::io::Write;
use std::process::{Command, Stdio};

use replank::format::Command as Told;

use super::rehearsing::{Plan, require_rehearsal};

/// Each step waits once in its middle, and is interrupted there as Ctrl-C does it: every process of the group hears SIGINT.
const NIGHT: &str = r#"
playbook="ansible-playbook -i ansible/inventory.yml ansible/plan.yml -e approve=all"
interrupt() {
    setsid env --default-signal=INT "$@" > /tmp/interrupted 2>&1 &
    until [ -e /tmp/in-the-middle ]; do sleep 0.1; done
    kill -INT -- "-$!"
    wait "$!"
    rm /tmp/in-the-middle
}
interrupt bash run.sh next
bash run.sh | grep -o '.* was begun and is not done'
$playbook -e last=10-prepare/workstation > /tmp/played || cat /tmp/played
bash run.sh | grep -o '.* steps are done'
interrupt $playbook -e last=10-prepare/virtual-ip
rm -f ~/replank-backups/*.lock
bash run.sh next > /tmp/played || cat /tmp/played
bash run.sh | grep -o '.* steps are done'
bash run.sh log | tail -n 1 | grep -o 'in a rehearsal$'
machine off node-2
ssh -n node-2 true 2> /dev/null || echo "node-2 is off: $?"
machine on node-2
ssh -n node-2 hostname
machine off nobody 2>&1
exit 7
"#;

const SAID: &str = "10-prepare/workstation was begun and is not done
1 of 2 steps are done
2 of 2 steps are done
in a rehearsal
node-2 is off: 255
node-2
stop: the plan has no machine called \"nobody\"
";

fn wait_once(step: &str) -> Told {
    let shell = format!("if [ ! -e /tmp/{step} ]; then touch /tmp/{step} /tmp/in-the-middle; /usr/bin/sleep 60; fi");
    Told {
        on: "workstation".into(),
        note: None,
        call: None,
        shell,
        expect: None,
        timeout_seconds: 90,
        retry_every_seconds: None,
        in_advance: false,
    }
}

#[test]
fn as_root_a_team_practises_by_hand_and_a_step_that_is_interrupted_is_ended_by_run_sh_or_by_ansible() {
    let mut plan = Plan::of_example("k3s-replace-one");
    require_rehearsal(&plan.document);
    plan.document.steps.truncate(2);
    plan.step("10-prepare/workstation").run.push(wait_once("first"));
    plan.step("10-prepare/virtual-ip").run.push(wait_once("second"));
    plan.seal();
    let mut command = Command::new(env!("CARGO_BIN_EXE_replank"));
    command.arg("rehearse").arg(plan.directory()).arg("--hold").stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().unwrap();
    child.stdin.take().unwrap().write_all(NIGHT.as_bytes()).unwrap();
    let output = child.wait_with_output().unwrap();
    let [out, err] = [&output.stdout, &output.stderr].map(|bytes| String::from_utf8_lossy(bytes).into_owned());
    assert_eq!((out.as_str(), output.status.code()), (SAID, Some(6)), "{err}");
    assert!(err.contains("This is a shell on its workstation"), "{err}");
}
