//! kubean's own fields: the image with what is inside, the names of the cluster's objects, where packages are found.
//!
//! Does not know roles; `machines` compares these fields with them.

mod machines;
mod playbooks;
mod rules;
mod variables;
mod versions;

use super::model::{Import, ImportTool, Kubean, Offline};
use crate::diag::{Code, Diagnostic};
use crate::distribution::playbooks::installation::{Installation, KubeVersion, KubeVersionForm};
use crate::distribution::playbooks::resolve::{Section, load_balancer};
use crate::model::resolve::context::{Context, Machines};
use crate::model::{AbsolutePath, Image, Label, NameError, OperatingSystem, Port, Release};
use crate::source::Located;
use crate::spec::v1alpha1 as spec;
use versions::Tag;

const KUBEAN: &str = "/spec/cluster/distribution/kubean";

const SECTION: Section = Section {
    key: "kubean",
    max_pods: "/spec/cluster/distribution/kubean/kubeletMaxPods",
    container: "an image",
    kube_vip_help: "remove it; set kube-vip's settings under `variables`, and the address of the API under `loadBalancer`",
    takes_pods: Some("controlPlaneTakesPods: true"),
};

fn resolve(context: &mut Context<'_>, written: &spec::Kubean, cluster: &str, machines: &Machines) -> Option<Kubean> {
    let operator = located(context, "version", &written.version.0, Release::parse);
    let image = context.parse(&at("image"), &written.image.0, Image::parse);
    let tag = Tag::parse(image.as_ref().and_then(Image::tag));
    let kubespray = image.as_ref().and_then(|image| kubespray(context, written, image, tag));
    let kubernetes = context.parse(&at("kubernetes"), &written.kubernetes.0, Release::parse);
    let management_kubeconfig = context.parse(&at("managementKubeconfig"), &written.management_kubeconfig.0, AbsolutePath::parse);
    let names = names(context, written, cluster);
    let variables = variables::resolve(context, &written.variables);
    let load_balancer = written.load_balancer.as_ref().map(|written| load_balancer(context, SECTION, written, machines));
    let offline = written.offline.as_ref().map(|written| offline(context, written));
    let (operator, image, kubespray, kubernetes) = (operator?, image?, kubespray?, kubernetes?);
    let hooks = playbooks::resolve(context, &written.hooks, operator.value, tag);
    check_kubespray(context, &kubespray);
    check_kubernetes(context, written, kubernetes, kubespray.value, tag);
    let in_form = if written.kubernetes.0.starts_with('v') { KubeVersionForm::WithV } else { KubeVersionForm::Plain };
    let kube_version = KubeVersion { release: kubernetes, form: tag.kube_version_form(kubespray.value, in_form) };
    let [namespace, resource, hosts_conf, vars_conf, ssh_auth] = names?;
    Some(Kubean {
        operator,
        image,
        installation: Installation {
            counts_members: tag.counts_members(kubespray.value),
            release: kubespray,
            unknown_release: None,
            kube_version,
            etcd_deployment: written.etcd_deployment.into(),
            has_kube_vip: variables.get("kube_vip_enabled").is_some_and(|is_on| is_on == true),
            variables,
            kubelet_max_pods: written.kubelet_max_pods,
            control_plane_takes_pods: written.control_plane_takes_pods,
            load_balancer: all(load_balancer)?,
            skip_tags: written.skip_tags.iter().map(|tag| tag.0.clone()).collect(),
        },
        management_kubeconfig: management_kubeconfig?,
        namespace,
        resource,
        hosts_conf,
        vars_conf,
        ssh_auth,
        offline: all(offline)?,
        hooks,
        operations_limit: Located::new(written.operations_limit, context.place(&at("operationsLimit"))),
        place: context.key(KUBEAN),
    })
}

fn at(field: &str) -> String {
    format!("{KUBEAN}/{field}")
}

/// What is not written is right; what is written must have been understood.
fn all<T>(part: Option<Option<T>>) -> Option<Option<T>> {
    match part {
        Some(Some(resolved)) => Some(Some(resolved)),
        Some(None) => None,
        None => Some(None),
    }
}

fn located<T>(context: &mut Context<'_>, field: &str, text: &str, parse: impl Fn(&str) -> Result<T, NameError>) -> Option<Located<T>> {
    let pointer = at(field);
    let value = context.parse(&pointer, text, parse)?;
    Some(Located::new(value, context.place(&pointer)))
}

/// What is inside the image: as the user says, or as the tag tells.
fn kubespray(context: &mut Context<'_>, written: &spec::Kubean, image: &Image, tag: Tag) -> Option<Located<Release>> {
    let place = context.place(&at("image"));
    if !image.is_pinned() {
        let found = if image.tag().is_some() { "`latest`" } else { "no tag" };
        let diagnostic =
            Diagnostic::at(Code::M601, &place, format!("expected an image with the tag of a release, or a digest, found {found}"))
                .why("if the image changes between two operations, another kubespray release runs in the middle of the migration.");
        context.find(diagnostic.help("use the image with which the cluster was deployed: that of the first operation's job"));
        return None;
    }
    if let Some(text) = &written.kubespray {
        let release = located(context, "kubespray", &text.0, Release::parse)?;
        check_inside(context, &release, tag);
        return Some(release);
    }
    if let Some(release) = tag.kubespray() {
        return Some(Located::new(release, place));
    }
    let found = image.tag().map_or_else(|| "a digest alone".to_owned(), |tag| format!("`{tag}`"));
    let diagnostic = Diagnostic::at(Code::M602, &place, format!("expected a tag from which the kubespray release is known, found {found}"))
        .why("kubespray's bugs and commands differ between releases, and the plan is written for the release in the image.")
        .help_copy("set the release; for a commit after a release, set that release", "kubespray: v2.23.0");
    context.find(diagnostic);
    None
}

fn check_inside(context: &mut Context<'_>, written: &Located<Release>, tag: Tag) {
    let minor = |release: Release| (release.major, release.minor);
    let Some(inside) = tag.kubespray().filter(|inside| minor(*inside) != minor(written.value)) else { return };
    let image = context.place(&at("image"));
    let label = format!("expected {inside}, as the image's tag says, found {}", written.value);
    let diagnostic = Diagnostic::at(Code::M603, &written.place, label)
        .related(image.span, "the image is here")
        .why("the plan works around the bugs of the release that is given here.");
    context.find(diagnostic.help("remove `kubespray`; keep it only if your own team built the image"));
}

/// The first release whose `remove-node.yml` takes the operator's `skip_confirmation` for an answer.
const FIRST_KUBESPRAY: Release = Release::new(2, 17, 0);
/// The first release with which the plan's commands were compared.
const FIRST_COMPARED: Release = Release::new(2, 23, 0);

fn check_kubespray(context: &mut Context<'_>, kubespray: &Located<Release>) {
    let release = kubespray.value;
    if release < FIRST_KUBESPRAY {
        let label = format!("expected kubespray {FIRST_KUBESPRAY} or later, found {release}");
        let diagnostic = Diagnostic::at(Code::M630, &kubespray.place, label)
            .why("in earlier releases a removal asks for confirmation, which kubean's operator cannot give.");
        context.find(diagnostic.help(
            "first upgrade the cluster with later releases, one after the other, as described in kubespray's \
                 docs/operations/upgrades.md",
        ));
    } else if release < FIRST_COMPARED {
        let label = format!("expected kubespray {FIRST_COMPARED} or later, against which plans have been checked, found {release}");
        let diagnostic =
            Diagnostic::at(Code::M631, &kubespray.place, label).why("the plan may lack a workaround for a bug of this release.");
        context.find(diagnostic.help("try the plan on a test cluster with the same image"));
    }
}

fn check_kubernetes(context: &mut Context<'_>, written: &spec::Kubean, kubernetes: Release, kubespray: Release, tag: Tag) {
    let Some((first, last)) = tag.kubernetes_minors(kubespray) else { return };
    // Whoever gives kubespray the checksums of another release has made it know that one.
    let is_taught = written.variables.contains_key("kubelet_checksums");
    if is_taught || kubernetes.major == 1 && (first..=last).contains(&kubernetes.minor) {
        return;
    }
    let label = format!("expected v1.{first} to v1.{last}, which the image supports, found {kubernetes}");
    let diagnostic = Diagnostic::at(Code::M604, &context.place(&at("kubernetes")), label)
        .why("a kubespray release has the checksums and settings of a few Kubernetes releases, and stops at any other one.");
    context.find(diagnostic.help("check that this is the running Kubernetes release, and that the image is the one that deployed it"));
}

/// The namespace and the cluster's objects in it.
fn names(context: &mut Context<'_>, written: &spec::Kubean, cluster: &str) -> Option<[Label; 5]> {
    let mut label = |field: &str, written: Option<&spec::word::Label>, default: &str| {
        context.parse(&at(field), written.map_or(default, |written| written.0.as_str()), Label::parse)
    };
    let namespace = label("namespace", Some(&written.namespace), "");
    let resource = label("resource", written.resource.as_ref(), cluster);
    let prefix = written.resource.as_ref().map_or(cluster, |resource| resource.0.as_str());
    let hosts_conf = label("hostsConf", written.hosts_conf.as_ref(), &format!("{prefix}-hosts-conf"));
    let vars_conf = label("varsConf", written.vars_conf.as_ref(), &format!("{prefix}-vars-conf"));
    let ssh_auth = label("sshAuth", written.ssh_auth.as_ref(), &format!("{prefix}-ssh-auth"));
    let (hosts_conf, vars_conf) = (hosts_conf?, vars_conf?);
    check_apart(context, &hosts_conf, &vars_conf);
    Some([namespace?, resource?, hosts_conf, vars_conf, ssh_auth?])
}

/// The plan applies each ConfigMap whole: the second would take away what the first has brought.
fn check_apart(context: &mut Context<'_>, hosts_conf: &Label, vars_conf: &Label) {
    if hosts_conf != vars_conf {
        return;
    }
    // One of the two may be a default.
    let written = [("varsConf", "hostsConf"), ("hostsConf", "varsConf")].into_iter().find(|(own, _)| context.document.has(&at(own)));
    let Some((own, other)) = written else { return };
    let label = format!("expected a different ConfigMap than that of `{other}`, found `{vars_conf}` for both");
    let there = if context.document.has(&at(other)) { context.place(&at(other)) } else { context.key(KUBEAN) };
    let sentence = if there.pointer.ends_with(other) { format!("`{other}` is here") } else { format!("`{other}` has its default") };
    let diagnostic = Diagnostic::at(Code::M629, &context.place(&at(own)), label)
        .related(there.span, sentence)
        .why("the plan applies each of the two as a whole: one would remove the other's entry, which the operator needs.");
    context.find(diagnostic.help("use the names in `hostsConfRef` and `varsConfRef` of the kubean Cluster resource"));
}

fn offline(context: &mut Context<'_>, written: &spec::Offline) -> Option<Offline> {
    let repository = context.parse_address(&at("offline/repository"), &written.repository.0, parse_repository);
    let mut imports = Vec::new();
    for (name, import) in &written.imports {
        let pointer = at(&format!("offline/imports/{}", name.0));
        let os = context.parse(&pointer, &name.0, OperatingSystem::parse);
        let os_packages = context.parse(&format!("{pointer}/osPackages"), &import.os_packages.0, AbsolutePath::parse);
        let iso = context.parse(&format!("{pointer}/iso"), &import.iso.0, AbsolutePath::parse);
        let tool = match import.tool {
            spec::ImportTool::Dce5Installer => ImportTool::Dce5Installer,
            spec::ImportTool::KubeanScripts => ImportTool::KubeanScripts,
        };
        imports.push((os?, Import { tool, os_packages: os_packages?, iso: iso? }));
    }
    // A map has no order; what is imported first must not depend on how the spec was sorted.
    imports.sort_by(|(one, _), (other, _)| one.cmp(other));
    Some(Offline { repository: repository?, imports })
}

/// The form has been seen; a port beyond the last one has not.
fn parse_repository(text: &str) -> Result<String, NameError> {
    let host = text.split_once("://").map_or(text, |(_, host)| host);
    let is_port = |port: &str| port.parse::<u64>().is_ok_and(|port| Port::new(port).is_ok());
    if host.split_once(':').is_none_or(|(_, port)| is_port(port)) {
        return Ok(text.to_owned());
    }
    Err(NameError("expected an address such as http://10.6.0.5:9000, without a path".into()))
}
