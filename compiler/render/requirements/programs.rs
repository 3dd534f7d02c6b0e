//! Every program that the library runs by its name.

use crate::format::{InstallerKind, PlanDocument, Program};
use crate::render::library::Function;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    /// Nearly every Linux system has it.
    Basic,
    Usual,
    /// An installer may bring it to a machine that joins.
    OfKubernetes,
    /// The library works without it, or the step that needs it looks for it.
    Optional,
}

/// Package, kind, and the programs of the package. Where Debian and Enterprise Linux differ, the name is that of the upstream project.
const PACKAGES: &[(&str, Kind, &str)] = &[
    ("bash", Kind::Basic, "bash sh"),
    (
        "coreutils",
        Kind::Basic,
        "base64 basename cat chmod chown cksum cp cut date dd df dirname du env head id install ln ls mkdir mkfifo mktemp mv nproc paste readlink rm rmdir \
         seq sha256sum sleep sort stat sync tail tee timeout touch tr uname uniq wc",
    ),
    ("findutils", Kind::Basic, "find xargs"),
    ("gawk", Kind::Basic, "awk"),
    ("grep", Kind::Basic, "grep"),
    ("libc", Kind::Basic, "getent"),
    ("sed", Kind::Basic, "sed"),
    ("systemd", Kind::Basic, "journalctl systemctl systemd-escape"),
    ("util-linux", Kind::Basic, "findmnt flock mount mountpoint nsenter runuser setsid swapon umount"),
    ("curl", Kind::Usual, "curl"),
    ("diffutils", Kind::Usual, "cmp diff"),
    ("docker", Kind::Usual, "docker"),
    ("haproxy", Kind::Usual, "haproxy"),
    ("hostname", Kind::Usual, "hostname"),
    ("iproute2", Kind::Usual, "ip ss"),
    ("iputils-ping", Kind::Usual, "ping"),
    ("keepalived", Kind::Usual, "keepalived"),
    ("nginx", Kind::Usual, "nginx"),
    ("openssh-client", Kind::Usual, "ssh ssh-keygen"),
    ("openssl", Kind::Usual, "openssl"),
    ("procps", Kind::Usual, "pgrep ps"),
    ("shadow-utils", Kind::Usual, "useradd"),
    ("tar", Kind::Usual, "tar"),
    ("unzip", Kind::Usual, "unzip"),
    ("cri-tools", Kind::OfKubernetes, "crictl"),
    ("kubeadm", Kind::OfKubernetes, "kubeadm"),
    ("kubectl", Kind::OfKubernetes, "kubectl"),
    ("kubelet", Kind::OfKubernetes, "kubelet"),
    (
        "",
        Kind::Optional,
        "ansible-inventory ansible-playbook apt-get chattr ctr dce5-installer dnf dpkg dscacheutil getenforce getfattr getsebool git iptables-restore \
         iptables-save lsattr modprobe perl python3 restorecon rpm rsync setenforce sudo swapoff yum",
    ),
];

/// A function that runs a program only in some cases: where the plan has this setting, or else where the machine has the program.
const CONDITIONS: &[(&str, &str, Option<&str>)] = &[
    ("api_assert_ready", "curl", Some("PLAN_KUBECTL_IS_OLD")),
    ("cri_assert_running", "docker", None),
    ("cri_pull", "docker", None),
    ("etcd_ca_key", "openssl", None),
    ("etcd_pod_is_gone", "crictl", Some("PLAN_ETCD_MANIFEST")),
    ("images_present", "docker", None),
    ("images_status", "curl", None),
    ("k3s_assert_media", "docker", Some("PLAN_K3S_DOCKER")),
    ("k3s_load_images", "docker", Some("PLAN_K3S_DOCKER")),
    ("k3s_remove_docker_containers", "docker", Some("PLAN_K3S_DOCKER")),
    ("k3s_remove_leftovers", "docker", None),
    ("k3s_unzip", "unzip", Some("PLAN_K3S_SNAPSHOT_IS_ZIP")),
    ("network_check_packet_size", "ping", None),
    // Only on the workstation, which needs kubectl in every plan.
    ("onecloud_kube", "kubectl", None),
    ("runtime_assert_responds", "crictl", Some("PLAN_ETCD_MANIFEST")),
];

/// The programs that a static pod has in its image, and the setting that selects the pod.
const RUNNERS: &[(&str, &str)] = &[("haproxy", "PLAN_BALANCER_RUNNER"), ("keepalived", "PLAN_KEEPALIVED_RUNNER")];

/// Name, package and kind of all programs.
pub fn all() -> impl Iterator<Item = (&'static str, &'static str, Kind)> {
    PACKAGES.iter().flat_map(|(package, kind, names)| names.split_whitespace().map(move |name| (name, *package, *kind)))
}

/// The programs whose existence the function tests. Neither it nor the functions that it calls need them.
pub(super) fn looked_for(function: &Function) -> impl Iterator<Item = &str> {
    function.simple_commands().iter().filter_map(|words| match words.as_slice() {
        [command, option, name] if command == "command" && option == "-v" => Some(name.as_str()),
        _ => None,
    })
}

/// Whether the function, where it contains the program, needs it in this plan.
pub fn is_needed(function: &str, program: &str, plan: &PlanDocument) -> bool {
    if RUNNERS.iter().any(|(name, setting)| *name == program && plan.setting(setting) == Some("pod")) {
        return false;
    }
    let condition = CONDITIONS.iter().find(|(own, name, _)| *own == function && *name == program);
    condition.is_none_or(|(_, _, setting)| setting.and_then(|name| plan.settings.get(name)).is_some_and(|value| !value.is_empty()))
}

/// The programs of `CONDITIONS` that neither the function nor those that it calls need in this plan.
pub(super) fn not_needed<'a>(function: &'a str, plan: &'a PlanDocument) -> impl Iterator<Item = &'a str> {
    CONDITIONS.iter().filter(move |(own, program, _)| *own == function && !is_needed(own, program, plan)).map(|(_, program, _)| *program)
}

/// Whether the machine gets the programs of Kubernetes from an installer.
pub fn are_installed_on(machine: &str, plan: &PlanDocument) -> bool {
    plan.cluster.architecture().installer != InstallerKind::Discovery && !plan.nodes.iter().any(|node| node == machine)
}

/// The functions that check the versions give the reasons.
pub fn document((name, package, kind): (&str, &str, Kind), plan: &PlanDocument) -> Program {
    let setting = |name: &str| plan.settings.get(name).map(String::as_str);
    let minimum_version = match name {
        "bash" => Some("4.2"),
        "haproxy" => Some("1.8"),
        "nginx" => Some("1.15.6"),
        "keepalived" => setting("PLAN_KEEPALIVED_OLDEST"),
        "kubeadm" | "kubelet" => setting("PLAN_KUBEADM_VERSION"),
        "kubectl" => Some("v1.20").filter(|_| setting("PLAN_KUBECTL_IS_OLD") == Some("") && setting("PLAN_KUBEADM_VERSION").is_none()),
        _ => None,
    };
    Program {
        name: name.into(),
        package: package.into(),
        minimum_version: minimum_version.map(str::to_owned),
        is_basic: kind == Kind::Basic,
    }
}
