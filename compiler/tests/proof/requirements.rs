//! What the proof needs of this machine. Missing tools are a failure with the remedy, not a silent pass.

use std::process::Command;

/// What the hosts of a rehearsal need; what a plan needs besides is said by `rehearse::unmet`.
pub const HOSTS: &[(&str, &str)] =
    &[("ip", "iproute2"), ("unshare", "util-linux"), ("nsenter", "util-linux"), ("setpriv", "util-linux"), ("/usr/bin/python3", "python3")];

/// What the readers of artifacts need.
pub const READERS: &[(&str, &str)] = &[
    ("shellcheck", "shellcheck"),
    ("systemd-analyze", "systemd"),
    ("keepalived", "keepalived"),
    ("nginx", "nginx"),
    ("ip", "iproute2"),
    ("unshare", "util-linux"),
    ("dash", "dash"),
    ("/usr/bin/python3", "python3"),
    ("sha256sum", "coreutils"),
];

/// What the readers of kubean's objects need.
pub const ANSIBLE: &[(&str, &str)] = &[("ansible-playbook", "ansible-core"), ("ansible-inventory", "ansible-core"), ("bash", "bash")];

/// Fails unless these programs are installed.
pub fn require_programs(purpose: &str, tools: &[(&str, &str)]) {
    let missing: Vec<_> = tools.iter().filter(|(tool, _)| !succeeds("sh", &["-c", &format!("command -v {tool}")])).collect();
    let packages: Vec<_> = missing.iter().map(|(_, package)| *package).collect();
    assert!(
        missing.is_empty(),
        "{purpose} needs {}: apt-get install --no-install-recommends {}",
        missing.iter().map(|(tool, _)| *tool).collect::<Vec<_>>().join(", "),
        packages.join(" ")
    );
}

/// Fails unless the test can create namespaces, and has the name by which `./test` leaves it to `./test rehearsals`.
pub fn require_root(purpose: &str, tools: &[(&str, &str)]) {
    // The test harness names each thread after its test; with one thread, tests run on the main one.
    let thread = std::thread::current();
    let test = thread.name().filter(|name| name.contains("::"));
    assert!(test.is_none_or(|name| name.contains("::as_root_")), "{purpose} needs root: begin the name of the test with `as_root_`");
    require_programs(purpose, tools);
    let has_namespaces = succeeds("unshare", &["--mount", "--net", "--pid", "--fork", "true"]);
    assert!(has_namespaces, "{purpose} needs root and Linux namespaces: run `./test rehearsals` as root, or `./test` without these tests");
}

fn succeeds(program: &str, arguments: &[&str]) -> bool {
    Command::new(program).args(arguments).output().is_ok_and(|output| output.status.success())
}
