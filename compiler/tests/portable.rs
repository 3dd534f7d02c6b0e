//! Commands work with the logins that ordinary machines have: a short PATH, a stale kubeconfig, a name or a forwarded port for ssh.

use replank::pipeline::compile;
use replank::source::SourceFile;

use crate::calls::script;
use crate::compiled::document;
use crate::house::files;
use crate::kubeadm::machine::Machine;

const WORKERS: &str = include_str!("../../examples/kubeadm-workers/migration.yaml");

/// Every line of every step template and of the library, with the two lines after it.
fn template_lines() -> Vec<(String, Vec<String>)> {
    let of_file = |(path, text): (String, String)| {
        let lines: Vec<String> = text.lines().map(|line| line.trim().to_owned()).collect();
        let is_prose = |line: &str| line.starts_with('#') || line.contains("en: ") || line.contains("zh: ");
        let windows = (0..lines.len()).map(|at| (format!("{path}:{}", at + 1), lines[at..lines.len().min(at + 3)].to_vec()));
        windows.filter(|(_, lines)| !is_prose(&lines[0])).collect::<Vec<_>>()
    };
    files("templates/steps").into_iter().chain(files("templates/lib")).flat_map(of_file).collect()
}

#[test]
fn every_script_that_is_sent_to_a_machine_sets_its_path() {
    let machine = Machine::new();
    machine.program("ssh", "exec bash -c \"${!#}\"");
    let files = ["backup", "core", "identity", "link", "process", "ssh"];
    let library =
        files.map(|name| std::fs::read_to_string(crate::house::root().join(format!("templates/lib/{name}.sh"))).unwrap()).concat();
    let call = "declare -A PLAN_MACHINES=([a]='192.0.2.1 root@192.0.2.1 22'); on_machine a declare -p PATH";
    let ran = machine.run_as_it_is(&format!("{library}{call}"));
    assert!(String::from_utf8_lossy(&ran.stdout).contains(":/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"), "{ran:?}");
}

#[test]
fn no_command_depends_on_the_path_or_the_kubeconfig_of_a_login() {
    for (place, lines) in template_lines() {
        let line = &lines[0];
        assert!(!line.contains("kubeadm token create") || line.contains("--kubeconfig"), "{place}");
        let names =
            line.split("command -v ").nth(1).map_or(0, |rest| rest.split(['>', '|', ')', ';']).next().unwrap().split_whitespace().count());
        assert!(names <= 1 || line.contains("command -v {{"), "{place}: `command -v` succeeds if any one of its names is found");
    }
}

#[test]
fn a_machine_is_recognized_by_its_address_wherever_ssh_reaches_it() {
    let spec = WORKERS.replace("{address: 10.40.0.23}", "{address: 10.40.0.23, ssh: {address: jump.example, port: 2223}}");
    let compiled = compile(&SourceFile::new("migration.yaml", &spec), &[]).unwrap();
    let first = &document(&compiled).steps[0];
    let check = script(&first.preconditions, "workstation", "workstation_assert_programs");
    let workstation = Machine::new();
    workstation.write("/steps/10-prepare/workstation/machines", &compiled.tree.files["steps/10-prepare/workstation/machines"]);
    workstation.write("/steps/programs", ",workstation, sed:sed\n");
    workstation.program("ssh", "export LOGIN=\"$*\"; exec bash -c \"${!#}\"");
    workstation.program("ip", "echo \"$LOGIN $*\" | tee -a \"$root/asked\"");
    workstation.done(check);
    let asked = workstation.read("/asked");
    assert!(asked.lines().any(|line| line.contains("-p 2223 root@jump.example") && line.ends_with("show to 10.40.0.23")), "{asked}");
}

#[test]
fn each_missing_program_is_named() {
    let plan = document(
        &compile(&SourceFile::new("migration.yaml", include_str!("../../examples/kubeadm-stacked-replace/migration.yaml")), &[]).unwrap(),
    );
    let check = script(&plan.steps[0].preconditions, "workstation", "workstation_assert_programs");
    let machine = Machine::new();
    machine.write("/steps/10-prepare/workstation/machines", "control-4 10.40.0.14 root@10.40.0.14 22\n");
    machine.write("/steps/programs", ",workstation, sed:sed\n,control-3,control-4, crictl:cri-tools kubectl:kubectl openssl:openssl\n");
    machine.program("ssh", "exec bash -c \"${!#}\"");
    machine.program("ip", "echo 10.40.0.14");
    machine.program("kubectl", "true");
    let ran = machine.run(check);
    let errors = String::from_utf8_lossy(&ran.stderr);
    assert!(
        errors.starts_with("on control-4: problem: program/crictl: expected crictl in PATH, found none; install the package cri-tools\n"),
        "{errors}"
    );
    assert!(!errors.contains("program/kubectl") && !ran.status.success(), "{errors}");
}
