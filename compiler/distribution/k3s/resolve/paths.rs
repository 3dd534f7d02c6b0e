//! Paths of the spec that the removal of k3s would delete.
//!
//! Does not know whether a file exists; preconditions look. What is said of an older k3s is what its removal does.

use crate::diag::{Code, Diagnostic};
use crate::distribution::k3s::model::{DataDirs, EtcdMode, K3s, Runtime};
use crate::model::resolve::context::{Context, Machines};
use crate::model::resolve::etcd_paths::{Written, above, certificates, check_hidden, outside};
use crate::model::resolve::topology::Roles;
use crate::model::{EtcdSettings, Leftovers, Machine};

const ETCD: &str = "/spec/cluster/etcd";
const MEDIA: &str = "/spec/cluster/distribution/k3s/media";

/// What goes away with a k3s that is removed.
const REMOVED: &[&str] = &[DataDirs::DEFAULT, "/etc/rancher/k3s", "/run/k3s", "/usr/local/bin/k3s"];

pub(super) fn check(context: &mut Context<'_>, k3s: &K3s, etcd: &EtcdSettings, machines: &Machines, source: &Roles, target: &Roles) {
    let deleted = deleted_data(&k3s.data_dirs);
    let removed: Vec<&str> = REMOVED.iter().copied().chain(deleted.iter().map(String::as_str)).collect();
    match k3s.datastore {
        EtcdMode::External => {
            check_hidden(context, etcd);
            check_data(context, etcd, &deleted);
        }
        // Where etcd's files lie is k3s's business, and not written in the spec.
        EtcdMode::Embedded | EtcdMode::Sqlite => {}
    }
    check_archives(context, k3s);
    let helps = helpers(context);
    let is_cleaned = |machine: &&Machine| is_cleaned(machine, source, target) || helps.contains(&machine.name.as_str());
    let cleaned: Vec<&Machine> = machines.values().filter(|machine| machine.leftovers == Leftovers::Remove).filter(is_cleaned).collect();
    check_removed(context, &media(k3s), &removed, cleaned.first().copied());
    let serves = |end: &Roles, machine: &Machine| end.control_plane.iter().any(|role| role.value == machine.name);
    let changes = |machine: &Machine| machine.new_address.is_some() || serves(source, machine) != serves(target, machine);
    let keeps_its_disk = |machine: &&Machine| source.has(&machine.name) && target.has(&machine.name) && !machine.is_installed_anew();
    if cleaned.is_empty() && !context.changes_addresses_in_place() {
        check_removed(context, &media(k3s), &removed, machines.values().filter(keeps_its_disk).find(|machine| changes(machine)));
    }
    let uses_certificates = |machine: &&&Machine| {
        let lists = [&target.control_plane, &source.etcd, &target.etcd];
        lists.into_iter().flatten().any(|role| role.value == machine.name)
    };
    if k3s.datastore == EtcdMode::External {
        check_removed(context, &certificates(etcd), &removed, cleaned.iter().find(uses_certificates).copied());
    }
}

/// Machines that are nodes meanwhile, and at neither end.
fn helpers<'a>(context: &Context<'a>) -> Vec<&'a str> {
    let written = context.document.migration.spec.temporary.iter();
    written.flat_map(|temporary| temporary.control_plane.iter().chain(&temporary.workers)).map(|name| name.0.as_str()).collect()
}

/// Whether a machine joins as a node that was none: an older k3s is removed from it before, if the spec allows it.
fn is_cleaned(machine: &Machine, source: &Roles, target: &Roles) -> bool {
    let is_node = |end: &Roles| end.control_plane.iter().chain(&end.workers).any(|role| role.value == machine.name);
    is_node(target) && !is_node(source)
}

fn media(k3s: &K3s) -> Vec<Written<'_>> {
    let single = [(format!("{MEDIA}/binary"), k3s.binary.as_str()), (format!("{MEDIA}/installScript"), k3s.install_script.as_str())];
    let images = k3s.images.iter().enumerate().map(|(index, image)| (format!("{MEDIA}/images/{index}"), image.as_str()));
    single.into_iter().chain(images).collect()
}

/// The directories with data that are deleted with k3s. Of another `data-dir`, only its own.
fn deleted_data(data: &DataDirs) -> Vec<String> {
    let others = [&data.server, &data.agent].into_iter().filter(|directory| directory.as_str() != DataDirs::DEFAULT);
    let parts = others.flat_map(|directory| DataDirs::PARTS.map(|part| format!("{directory}/{part}")));
    std::iter::once(DataDirs::DEFAULT.to_owned()).chain(parts).collect()
}

fn check_data(context: &mut Context<'_>, etcd: &EtcdSettings, deleted: &[String]) {
    let (own, deleted) = (etcd.data_dir.as_str().trim_end_matches('/'), deleted.iter().map(String::as_str).collect::<Vec<_>>());
    let label = match (above(own, &deleted), deleted.iter().find(|path| above(path, &[own]).is_some())) {
        (Some(directory), _) => outside(directory, etcd.data_dir.as_str()),
        (None, Some(directory)) => format!("expected a directory that does not contain {directory}, found `{}`", etcd.data_dir),
        (None, None) => return,
    };
    let place = context.place(&format!("{ETCD}/dataDir"));
    let diagnostic = Diagnostic::at(Code::M306, &place, label)
        .why(
            "when one of the two is removed from a machine, its directory is deleted with everything in it, including the data of the \
              other.",
        )
        .help("move the members' data first, as a separate change, and set the new path");
    context.find(diagnostic);
}

fn check_archives(context: &mut Context<'_>, k3s: &K3s) {
    if k3s.runtime != Runtime::Docker {
        return;
    }
    for (index, image) in k3s.images.iter().enumerate().filter(|(_, image)| image.as_str().ends_with(".tar.zst")) {
        let place = context.place(&format!("{MEDIA}/images/{index}"));
        let label = format!("expected an archive that every docker can load, found `{image}`");
        let diagnostic = Diagnostic::at(Code::M212, &place, label)
            .why("docker before 23.0 cannot load an archive that zstd compressed.")
            .help_copy("unpack it on each machine that joins, and set the path of the `.tar`", format!("zstd -d {image}"));
        context.find(diagnostic);
    }
}

fn check_removed(context: &mut Context<'_>, files: &[Written<'_>], removed: &[&str], cleaned: Option<&Machine>) {
    let Some(machine) = cleaned else { return };
    let (cause, note) = match machine.leftovers {
        Leftovers::Remove => (
            context.place(&format!("/spec/machines/{}/leftovers", machine.name)),
            format!("an older k3s is removed from `{}` before it joins", machine.name),
        ),
        Leftovers::Refuse => (machine.place.clone(), format!("k3s is removed from `{}` before it joins again", machine.name)),
    };
    for (pointer, path) in files {
        let Some(directory) = above(path, removed) else { continue };
        let diagnostic = Diagnostic::at(Code::M211, &context.place(pointer), outside(directory, path))
            .related(cause.span, note.clone())
            .why("removing k3s deletes /var/lib/rancher/k3s, /etc/rancher/k3s, /run/k3s and /usr/local/bin/k3s with everything in them.")
            .help("move the file to another directory, and set the new path");
        context.find(diagnostic);
    }
}
