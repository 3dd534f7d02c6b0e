//! Paths of the spec that etcd could not read, because its unit hides them.

use super::context::Context;
use crate::diag::{Code, Diagnostic};
use crate::model::{EtcdProcess, EtcdSettings, EtcdTls};

const ETCD: &str = "/spec/cluster/etcd";

/// A JSON pointer, and the path that the spec has there.
pub type Written<'a> = (String, &'a str);

/// What `ProtectHome` and `PrivateTmp` hide from a unit.
const HIDDEN: &[&str] = &["/home", "/root", "/run/user", "/tmp", "/var/tmp"];

/// What the unit hides, where members run in one: a pod is given its own directories.
pub fn check_hidden(context: &mut Context<'_>, etcd: &EtcdSettings) {
    if matches!(etcd.process, EtcdProcess::StaticPod(_)) {
        return;
    }
    let own = [(format!("{ETCD}/dataDir"), etcd.data_dir.as_str()), (format!("{ETCD}/binaryDirectory"), etcd.binary_directory.as_str())];
    // The client's certificate is read by the API server and etcdctl, which run without that unit.
    for (pointer, path) in own.into_iter().chain(certificates(etcd).into_iter().take(3)) {
        let Some(directory) = above(path, HIDDEN) else { continue };
        let diagnostic = Diagnostic::at(Code::M305, &context.place(&pointer), outside(directory, path))
            .why("etcd's unit has `ProtectHome` and `PrivateTmp`: etcd sees /home, /root, /run/user, /tmp and /var/tmp as empty.")
            .help("move it to a directory such as /etc/etcd or /var/lib/etcd, and set the new path");
        context.find(diagnostic);
    }
}

/// Those that etcd itself reads come first.
pub fn certificates(etcd: &EtcdSettings) -> Vec<Written<'_>> {
    let EtcdTls::Files(files) = &etcd.tls else { return Vec::new() };
    let fields = [
        ("ca", &files.ca),
        ("certificate", &files.certificate),
        ("key", &files.key),
        ("clientCertificate", &files.client_certificate),
        ("clientKey", &files.client_key),
    ];
    fields.into_iter().map(|(field, path)| (format!("{ETCD}/tls/{field}"), path.as_str())).collect()
}

/// The directory of the list in which the path lies.
pub fn above<'d>(path: &str, directories: &[&'d str]) -> Option<&'d str> {
    let holds = |directory: &&&str| path.strip_prefix(**directory).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'));
    directories.iter().find(holds).copied()
}

pub fn outside(directory: &str, path: &str) -> String {
    format!("expected a path outside of {directory}, found `{path}`")
}
