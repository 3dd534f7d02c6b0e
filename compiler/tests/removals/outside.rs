//! What programs from outside take away from a machine, by release: kubeadm, the scripts of k3s, and kubespray's playbooks.
//!
//! Read in their sources: kubernetes/kubernetes `cmd/kubeadm/app/cmd/phases/reset`, k3s-io/k3s `install.sh`, kubernetes-sigs/kubespray
//! `playbooks/remove_node.yml` and `roles/reset/tasks/main.yml`.

use replank::format::DistributionDocument;

use super::acts::Act;
use super::settings::Settings;

const ETCD_DATA: &str = "/var/lib/etcd";

/// `None` for a program that is not known here.
pub fn of(program: &str, words: &[String], on: &str, settings: &Settings<'_>) -> Option<Vec<Act>> {
    Some(match program {
        "kubeadm" if words.first().is_some_and(|word| word == "reset") => kubeadm_reset(words, on, settings),
        "kubeadm" if words.first().is_some_and(|word| word == "join") => {
            // A node has the file, and the authority's certificate, when it has joined.
            let made = ["/etc/kubernetes/kubelet.conf".to_owned(), format!("{}/ca.crt", settings.certificates())];
            made.into_iter().map(Act::Makes).chain([Act::Starts("kubelet".into()), Act::Enables("kubelet".into())]).collect()
        }
        "kubeadm" if words.iter().take(3).eq(["init", "phase", "certs"]) => {
            let name = words.get(3).map_or("", String::as_str);
            ["crt", "key"].iter().map(|end| Act::Makes(format!("{}/{name}.{end}", settings.certificates()))).collect()
        }
        "remove-node.yml" => {
            words.iter().find_map(|word| word.strip_prefix("node=")).map_or(vec![Act::Unclear], |node| remove_node(node, words, settings))
        }
        "k3s-killall.sh" => k3s_killall(),
        "k3s-uninstall.sh" => k3s_uninstall("k3s"),
        "k3s-agent-uninstall.sh" => k3s_uninstall("k3s-agent"),
        "k3s*-uninstall.sh" => [k3s_uninstall("k3s"), k3s_uninstall("k3s-agent")].concat(),
        // The rest of kubeadm makes and asks. k3s' install script writes the unit of which it is told the name, and starts it; kubespray's other
        // playbooks set up what their inventory says; the check of the virtual IP asks an API server.
        "kubeadm" | "install-k3s.sh" | "install.sh" | "check_apiserver.sh" => Vec::new(),
        playbook if playbook.ends_with(".yml") => Vec::new(),
        _ => return None,
    })
}

fn removes(paths: &[&str]) -> Vec<Act> {
    paths.iter().map(|path| Act::Removes((*path).to_owned())).collect()
}

/// The value of `--name=value` or `--name value`.
fn flag<'a>(words: &'a [String], name: &str) -> Option<&'a str> {
    let at = words.iter().position(|word| word.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest.starts_with('=')))?;
    words[at].split_once('=').map(|(_, value)| value).or_else(|| words.get(at + 1).map(String::as_str))
}

/// `kubeadm reset`: its phases `remove-etcd-member` and `cleanup-node`, as far as they are not skipped.
fn kubeadm_reset(words: &[String], on: &str, settings: &Settings<'_>) -> Vec<Act> {
    let skipped = flag(words, "--skip-phases").unwrap_or_default();
    let is_skipped = |phase: &str| skipped.split(',').any(|skipped| skipped == phase);
    let of_kubespray = matches!(settings.cluster().distribution, DistributionDocument::Kubean(_) | DistributionDocument::Kubespray(_));
    let is_set_up_by_kubeadm = of_kubespray && settings.static_pod().is_some();
    let mut acts = Vec::new();
    if !is_skipped("remove-etcd-member") {
        // removeetcdmember.go: with a manifest etcd.yaml the directory of its volume; without one /var/lib/etcd since v1.26
        // (kubernetes/kubernetes#110972), whoever keeps a member there (kubernetes/kubeadm#3225).
        if settings.static_pod() == Some("/etc/kubernetes/manifests/etcd.yaml") {
            // Only a member that kubeadm has set up itself is taken out of the list first.
            acts.extend(is_set_up_by_kubeadm.then(|| Act::RemovesMember(settings.peer_url(on))));
            acts.push(Act::Removes(settings.cluster().etcd.data_dir.clone()));
        } else if settings.minor() >= 26 {
            acts.push(Act::Removes(ETCD_DATA.to_owned()));
        }
    }
    if !is_skipped("cleanup-node") {
        // cleanupnode.go: what lies in the directory of certificates goes with its folder `etcd`; --cert-dir names another one instead.
        let certificates = flag(words, "--cert-dir").unwrap_or(if of_kubespray { settings.certificates() } else { "/etc/kubernetes/pki" });
        acts.extend([Act::Stops("kubelet".into()), Act::EndsPods, Act::Removes(certificates.to_owned())]);
        acts.extend(removes(&["/etc/kubernetes/manifests", "/var/lib/kubelet"]));
        let files = ["admin", "super-admin", "kubelet", "bootstrap-kubelet", "controller-manager", "scheduler"];
        acts.extend(files.iter().map(|file| Act::Removes(format!("/etc/kubernetes/{file}.conf"))));
    }
    acts
}

/// Every unit of k3s stops, with all that its containerd runs.
fn k3s_killall() -> Vec<Act> {
    vec![Act::Stops("k3s".into()), Act::Stops("k3s-agent".into()), Act::EndsPods, Act::Removes("/var/lib/cni".into())]
}

fn k3s_uninstall(unit: &str) -> Vec<Act> {
    let mut acts = k3s_killall();
    acts.push(Act::Removes(format!("/etc/systemd/system/{unit}.service")));
    acts.extend(removes(&["/etc/rancher/k3s", "/var/lib/rancher/k3s", "/var/lib/kubelet", "/usr/local/bin/k3s"]));
    acts
}

/// The playbooks of a ClusterOperation: the machine that each changes most, and its words. `remove-node.yml` names it; the others set up what
/// their inventory says, and take no role's files away.
pub fn playbooks(operation: &str) -> Vec<(String, Vec<String>)> {
    let lines = || operation.lines().map(|line| line.trim_start_matches(['-', ' ']));
    let mut found = Vec::new();
    for (at, action) in lines().enumerate().filter_map(|(at, line)| Some((at, line.strip_prefix("action: ")?))) {
        let arguments = lines().nth(at + 1).and_then(|line| line.strip_prefix("extraArgs: ")).unwrap_or_default();
        let words: Vec<String> =
            std::iter::once(action).chain(arguments.split_whitespace()).map(|word| word.trim_matches(['\'', '"']).to_owned()).collect();
        let node = words.iter().find_map(|word| word.strip_prefix("node=")).unwrap_or("workstation").to_owned();
        found.push((node, words));
    }
    found
}

/// The same for `playbooks.sh`, in which each playbook is on a continuation line.
pub fn playbooks_of_script(script: &str) -> Vec<(String, Vec<String>)> {
    let calls = script.lines().filter_map(|line| line.strip_prefix("  ")).map(|line| line.split_once(' ').unwrap_or((line, "")));
    let of_checkout = calls.filter(|(playbook, _)| playbook.ends_with(".yml"));
    playbooks(&of_checkout.map(|(playbook, arguments)| format!("action: {playbook}\nextraArgs: {arguments}\n")).collect::<String>())
}

/// `remove-node.yml`: the node is drained and its member removed first; then everything of the cluster goes, whoever needs it.
fn remove_node(node: &str, words: &[String], settings: &Settings<'_>) -> Vec<Act> {
    let mut acts = vec![Act::Drains(node.to_owned()), Act::RemovesMember(settings.peer_url(node))];
    if words.iter().any(|word| word == "reset_nodes=false") {
        return acts;
    }
    acts.extend(["kubelet", "etcd", "containerd"].map(|unit| Act::Stops(unit.into())));
    acts.push(Act::EndsPods);
    acts.extend(removes(&[
        "/etc/kubernetes",
        "/var/lib/kubelet",
        "/var/lib/etcd",
        "/etc/ssl/etcd",
        "/etc/etcd.env",
        "/etc/nginx",
        "/etc/cni",
    ]));
    acts.extend(["etcd", "etcdctl", "kubeadm", "kubectl"].map(|program| Act::Removes(format!("/usr/local/bin/{program}"))));
    acts
}
