//! Texts of a fixed form: the pattern that an editor checks, and the sentence that it shows.
//!
//! Kept as text here; `model` parses each into its own type. A test holds both readings against each other.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};

macro_rules! words {
    ($($(#[doc = $description:literal])+ $name:ident $longest:literal $pattern:literal $expected:literal $(because $why:literal instead $help:literal)? $(but $word:literal $advice:literal)?;)*) => {$(
        $(#[doc = $description])+
        #[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
        #[serde(transparent)]
        pub struct $name(pub String);

        impl JsonSchema for $name {
            fn schema_name() -> Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!({
                    "type": "string",
                    "description": concat!($($description,)+).trim(),
                    "minLength": 1,
                    "maxLength": $longest,
                    "pattern": $pattern,
                    // A keyword of VS Code's language server; our own findings use it as well.
                    "patternErrorMessage": $expected,
                    $("x-why": $why, "x-help": $help,)?
                    // What to do about a word that people write here with good reason.
                    $("x-instead": {$word: $advice},)?
                })
            }
        }
    )*};
}

words! {
    /// A DNS label.
    Label 63 "^[a-z0-9]([a-z0-9-]*[a-z0-9])?$" "expected a DNS label: 1 to 63 of a-z, 0-9 and `-`, beginning and ending with a letter or digit";
    /// The name of a Kubernetes object.
    ObjectName 253 "^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$" "expected an object's name: 1 to 253 of a-z, 0-9, `-` and `.`, each part beginning and ending with a letter or digit";
    /// The name of a machine.
    MachineName 63 "^[a-z0-9]([a-z0-9-]*[a-z0-9])?(\\.[a-z0-9]([a-z0-9-]*[a-z0-9])?)*$" "expected a machine's name: 1 to 63 of a-z, 0-9, `-` and `.`, each part beginning and ending with a letter or digit"
        because "the name is a part of the names of steps, files and nodes: it has no capital letters."
        instead "use the node's name in the cluster; a member of etcd may be called otherwise: `etcd.memberNames`";
    /// The name of a finding of `run.sh check`, or its beginning up to a slash.
    FindingName 512 "^[a-z][a-z-]*(/[A-Za-z0-9._:@+-]+)*$" "expected the name of a finding as `run.sh check` prints it, such as host-path/monitoring/prometheus";
    /// The key of a label or an annotation.
    NodeKey 317 "^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?$" "expected a key such as example.org/rack";
    /// A taint, as `kubectl taint` takes it.
    Taint 400 "^([a-z0-9]([a-z0-9.-]*[a-z0-9])?/)?[A-Za-z0-9]([A-Za-z0-9._-]*[A-Za-z0-9])?(=[A-Za-z0-9._-]*)?:(NoSchedule|PreferNoSchedule|NoExecute)$" "expected a taint such as dedicated=gpu:NoSchedule";
    /// The name of a preflight check of kubeadm.
    PreflightCheck 128 "^[A-Za-z][A-Za-z0-9._-]*$" "expected the name of a check as kubeadm prints it after ERROR, such as SystemVerification";
    /// A plain word.
    PlainWord 128 "^[A-Za-z0-9][A-Za-z0-9._-]*$" "expected letters, digits, `.`, `_` or `-`, beginning with a letter or digit";
    /// A flag without its dashes.
    FlagName 128 "^[a-z][a-z0-9-]*$" "expected a flag without its dashes: a-z, 0-9 and `-`, beginning with a letter";
    /// The name of a user.
    UserName 32 "^[a-z_][a-z0-9_-]*$" "expected a user name: a-z, 0-9, `_` and `-`, beginning with a letter or `_`";
    /// The name of a network interface.
    InterfaceName 15 "^[A-Za-z0-9][A-Za-z0-9._-]*$" "expected a network interface: 1 to 15 letters, digits, `.`, `_` or `-`";
    /// The name of an environment variable.
    EnvironmentName 64 "^[A-Z][A-Z0-9_]*$" "expected an environment variable: A-Z, 0-9 and `_`, beginning with a letter";
    /// An absolute path.
    AbsolutePath 1024 "^(/(?!\\.{1,2}(/|$))[A-Za-z0-9._+][A-Za-z0-9._+-]*)+$" "expected an absolute path of letters, digits, `.`, `_`, `-`, `+` and `/`, without `..` and without a trailing slash";
    /// An absolute path, with or without `{machine}`.
    MachinePath 1024 "^(/(?!\\.{1,2}(/|$))([A-Za-z0-9._+]|\\{machine\\})([A-Za-z0-9._+-]|\\{machine\\})*)+$" "expected an absolute path of letters, digits, `.`, `_`, `-`, `+` and `/`, without `..` and without a trailing slash; `{machine}` may stand for the machine's name";
    /// An absolute path, or one in the home directory.
    WorkstationPath 1024 "^~?(/[A-Za-z0-9._+@][A-Za-z0-9._+@-]*)+$" "expected a path that begins with `/` or `~/`, of letters, digits, `.`, `_`, `-`, `+`, `@` and `/`";
    /// A path from the directory of the spec.
    RelativePath 1024 "^[A-Za-z0-9._+@][A-Za-z0-9._+@-]*(/[A-Za-z0-9._+@][A-Za-z0-9._+@-]*)*$" "expected a path from the directory of the spec, such as inventory/hosts.yaml, of letters, digits, `.`, `_`, `-`, `+`, `@` and `/`";
    /// One argument of a program. No shell reads it.
    Argument 1024 "^[ -~]+$" "expected one argument of printable ASCII characters";
    /// Jump hosts, separated by commas.
    JumpHosts 512 "^[A-Za-z0-9_][A-Za-z0-9._@:-]*(,[A-Za-z0-9_][A-Za-z0-9._@:-]*)*$" "expected a jump host such as ops@bastion.example.org:2222; give an IPv6 address a name in ~/.ssh/config";
    /// The name of a context in a kubeconfig.
    ContextName 253 "^[A-Za-z0-9][A-Za-z0-9._@:/+=-]*$" "expected the name of a context, as `kubectl config get-contexts` prints it, without blanks";
    /// An IPv4 or IPv6 address.
    Address 45 "^[0-9A-Fa-f:.]+$" "expected an IPv4 or IPv6 address, such as 10.20.0.11";
    /// An address with its prefix length.
    Network 49 "^[0-9A-Fa-f:.]+/[0-9]{1,3}$" "expected an address with its prefix length, such as 10.20.0.100/24";
    /// A release of k3s.
    K3sVersion 40 "^v(0|[1-9][0-9]{0,3})\\.(0|[1-9][0-9]{0,3})\\.(0|[1-9][0-9]{0,3})\\+k3s(0|[1-9][0-9]{0,3})$" "expected a k3s release such as v1.24.17+k3s1";
    /// A release, with or without `v`.
    Release 40 "^v?(0|[1-9][0-9]{0,3})\\.(0|[1-9][0-9]{0,3})\\.(0|[1-9][0-9]{0,3})$" "expected a release of three numbers, such as v1.32.8";
    /// A container image.
    ImageReference 512 "^[a-z0-9]([a-z0-9.:/_-]*[a-z0-9])?(:[A-Za-z0-9]([A-Za-z0-9_.-]*[A-Za-z0-9])?)?(@sha256:[0-9a-f]{64})?$" "expected a container image, such as ghcr.io/kubean-io/spray-job:v0.12.2";
    /// An HTTP or HTTPS address without a path.
    PlainUrl 256 "^https?://[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?(:[0-9]{1,5})?$" "expected an address such as http://10.6.0.5:9000, without a path";
    /// An operating system with its version.
    OperatingSystem 40 "^(almalinux|amazon|centos|debian|fedora|kylin|openeuler|opensuse|oracle|raspbian|rhel|rocky|sles|ubuntu)-[0-9a-z]+([.-][0-9a-z]+)*$" "expected an operating system with its version, such as ubuntu-22.04; known are almalinux, amazon, centos, debian, fedora, kylin, openeuler, opensuse, oracle, raspbian, rhel, rocky, sles, ubuntu"
        but "alpine" "a plan starts and stops services with systemd, which Alpine Linux does not have: it cannot move such a machine, nor let one join";
    /// The file name of a playbook.
    Playbook 64 "^[a-z0-9][A-Za-z0-9-]*\\.yml$" "expected a playbook's file name, such as disable-firewalld.yml";
    /// A tag of ocboot.
    OcbootRelease 60 "^(master-v(0|[1-9][0-9]{0,3})(\\.(0|[1-9][0-9]{0,3})){2}-(0|[1-9][0-9]{0,3})|v(0|[1-9][0-9]{0,3})(\\.(0|[1-9][0-9]{0,3})){2}(-[0-9]{8}\\.(0|[1-9][0-9]{0,3}))?)$" "expected the tag of a release of ocboot, such as master-v4.0.3-4 or v4.0.4-20260805.0";
    /// A registry with a path.
    ImageRepository 256 "^[a-z0-9]+([._-][a-z0-9]+)*(:[0-9]{1,5})?(/[a-z0-9]+([._-][a-z0-9]+)*)*$" "expected a registry with a path, such as registry.cn-beijing.aliyuncs.com/yunionio";
    /// A DNS name or IPv4 address.
    HostName 253 "^[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*$" "expected a host's name or its IPv4 address: words of letters, digits and `-`, with `.` between them";
    /// An IP address or DNS name.
    SshAddress 253 "^([0-9A-Fa-f]{0,4}:[0-9A-Fa-f:.]+|[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?)*)$" "expected an address or a host's name, such as 192.0.2.11 or node-1.mgmt.example.org"
        because "whom to log in as, and at which port, have keys of their own."
        instead "write `user` and `port` beside `address`, under `ssh`";
    /// A step or phase of the plan.
    StepPath 256 "^[a-z0-9]([a-z0-9.-]*[a-z0-9])?(/[a-z0-9]([a-z0-9.-]*[a-z0-9])?)*$" "expected a phase or a step of the plan, such as 30-grow-etcd/phy-1";
    /// A duration such as `90s`, `5m` or `1h30m`.
    Duration 20 "^([0-9]{1,4}h)?([0-9]{1,5}m)?([0-9]{1,6}s)?$" "expected a duration in whole hours, minutes and seconds, such as 90s, 5m or 1h30m";
    /// A percentage.
    Percentage 4 "^([1-9][0-9]?|100)%$" "expected a percentage from 1% to 100%, or a number without quotes";
    /// Free text.
    Prose 500 "\\S" "expected a text";
}
