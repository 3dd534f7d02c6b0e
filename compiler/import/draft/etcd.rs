//! The members of etcd, and `cluster.etcd` of the spec where etcd is external.

use indexmap::{IndexMap, IndexSet};
use serde_json::Value;

use super::edits::label;
use super::machines::{Id, Machines};
use super::outline::{Outline, is_template, typed};
use super::roles::{Holders, Topology, ids};
use super::views::{self, View};
use super::{Cluster, Distribution, kubeadm};
use crate::external::origin::Found;
use crate::external::words::{host_and_port, is_address, is_local};
use crate::import::evidence::{Configuration, Evidence, Layer, Subject};
use crate::model::is_free_etcd_flag;

/// The machine at the host of a URL. One that no other file names is called like its member.
fn machine_at(url: &Found<String>, member: &str, machines: &mut Machines) -> Id {
    let host = host_and_port(&url.value).0;
    let known = if is_address(host) && !is_local(host) {
        machines.id(host).or_else(|| without_address(member, machines))
    } else {
        machines.id_of_host(host)
    };
    let name = if member.is_empty() || is_address(member) || machines.id(&label(member)).is_some() {
        format!("etcd-{host}")
    } else {
        member.to_owned()
    };
    let id = known.unwrap_or_else(|| machines.find_or_add(&label(&name), &[host, &label(&name)]));
    if is_address(host) && !is_local(host) && machines.get(id).address().is_none() {
        let name = machines.get(id).name.clone();
        machines.add_named(&name, Some(url.origin.with(host.to_owned())));
    }
    id
}

fn without_address(name: &str, machines: &Machines) -> Option<Id> {
    machines.id(name).filter(|id| machines.get(*id).address().is_none())
}

/// The machines of each member list. Those that run only etcd are added to the machines.
pub fn member_lists(cluster: &mut Cluster<'_>) -> Vec<Found<IndexSet<Id>>> {
    let mut lists = Vec::new();
    for list in &cluster.evidence.member_lists {
        let unfinished = list.value.iter().filter(|member| member.is_learner || member.name.is_empty());
        let advice = "this etcd member is a learner or has not started; promote or remove it before the migration";
        cluster.remarks.extend(unfinished.map(|member| format!("{}: {advice}", member.origin)));
        let ids =
            list.value.iter().map(|member| machine_at(&member.origin.with(member.peer_url.clone()), &member.name, &mut cluster.machines));
        lists.push(list.value.first().map_or(&list.origin, |first| &first.origin).with(ids.collect()));
    }
    lists
}

/// Each list of client URLs that an API server has.
fn endpoints(evidence: &Evidence) -> Vec<Found<Vec<String>>> {
    let of_kubeadm = evidence.kubeadm.iter().filter_map(|configuration| {
        let list = configuration.value.at("etcd/external/endpoints")?;
        Some(configuration.origin.at(list.line).with(list.items().iter().filter_map(|url| url.text().map(str::to_owned)).collect()))
    });
    let of_k3s = of_k3s(evidence, "datastore-endpoint").into_iter().filter(|urls| urls.value.starts_with("http"));
    of_kubeadm.chain(of_k3s.map(|urls| urls.map(|urls| urls.split(',').map(str::to_owned).collect()))).collect()
}

fn of_k3s(evidence: &Evidence, key: &str) -> Vec<Found<String>> {
    [evidence.values(Subject::K3sServer, key), evidence.values(Subject::K3s, key)].concat()
}

pub fn is_external(cluster: &Cluster<'_>, member_lists: &[Found<IndexSet<Id>>], control_planes: Option<&Found<IndexSet<Id>>>) -> bool {
    let evidence = cluster.evidence;
    if !endpoints(evidence).is_empty() {
        return true;
    }
    let is_embedded = cluster.distribution == Some(Distribution::K3s) && evidence.nodes().any(|node| node.has_role("etcd"));
    if is_embedded || evidence.kubeadm.iter().any(|configuration| configuration.value.at("etcd/local").is_some()) {
        return false;
    }
    // kubeadm's own members are pods.
    let runs_as_service =
        evidence.of(Subject::Etcd).any(|configuration| configuration.last("@image").is_none() || cluster.distribution.is_none());
    let has_other_machines = member_lists.iter().any(|list| control_planes.is_none_or(|known| list.value.is_disjoint(&known.value)));
    runs_as_service
        || has_other_machines
        || !member_lists.is_empty() && cluster.distribution == Some(Distribution::K3s) && evidence.nodes().next().is_some()
}

/// Without a member list. `initial-cluster` is the list of the day on which a member joined, so the question only quotes it.
pub fn members_by_endpoints(cluster: &mut Cluster<'_>) -> Holders {
    let mut lists = Vec::new();
    for urls in
        endpoints(cluster.evidence).iter().filter(|urls| urls.value.iter().all(|url| !is_local(host_and_port(url).0) && !is_template(url)))
    {
        lists.push(
            urls.origin.with(urls.value.iter().map(|url| machine_at(&urls.origin.with(url.clone()), "", &mut cluster.machines)).collect()),
        );
    }
    Holders::settle(lists, &cluster.machines).unwrap_or_else(|| {
        let initial = cluster.evidence.values(Subject::Etcd, "initial-cluster").into_iter().next();
        let hint = initial.map_or_else(String::new, |list| format!(" The list in {} may be outdated.", list.origin));
        Holders::Open(format!("No file lists the etcd members. Import the output of `etcdctl member list -w json` too.{hint}"))
    })
}

fn owner(configuration: &Configuration, machines: &Machines) -> Option<Id> {
    let urls = ["initial-advertise-peer-urls", "advertise-client-urls"].into_iter().filter_map(|key| configuration.last(key));
    let advertised = urls.flat_map(|urls| urls.value.split(',')).find_map(|url| machines.id_of_host(host_and_port(url).0));
    advertised.or_else(|| machines.owner(&configuration.origin))
}

fn member_views<'e>(cluster: &Cluster<'e>) -> Vec<View<'e>> {
    let mut views =
        views::views(cluster.evidence.of(Subject::Etcd).map(|configuration| (owner(configuration, &cluster.machines), configuration)));
    // With a configuration file, etcd ignores all flags.
    views.iter_mut().for_each(|view| view.layers.sort_by_key(|layer| layer.layer == Layer::File));
    views
}

pub fn outline(cluster: &Cluster<'_>, source: &Topology) -> Outline {
    let mut etcd = Outline::default();
    if source.etcd.is_none() {
        return etcd;
    }
    let views = member_views(cluster);
    let setting = |key: &str| -> Vec<Found<String>> { views.iter().filter_map(|view| view.last(key)).cloned().collect() };
    if !setting("@image").is_empty() {
        let mut pod = Outline::default();
        pod.optional("image", &setting("@image"), "");
        pod.optional("manifest", &setting("@manifest"), "/etc/kubernetes/manifests/etcd.yaml");
        etcd.compact("runs", Outline::of("staticPod", pod));
    }
    let [client_urls, peer_urls] = urls(cluster.evidence, &setting("advertise-client-urls"), &setting("initial-advertise-peer-urls"));
    let ports = |urls: &[Found<String>]| urls.iter().filter_map(|url| url.filter_map(|url| host_and_port(url).1)).collect::<Vec<_>>();
    etcd.optional("clientPort", &ports(&client_urls), 2379);
    etcd.optional("peerPort", &ports(&peer_urls), 2380);
    let directories: Vec<_> = setting("data-dir").iter().map(|path| path.map(|path| path.trim_end_matches('/').to_owned())).collect();
    if directories.is_empty() {
        etcd.question("dataDir", "No file has `--data-dir` of a member. Import its unit, environment file or static pod too.");
    }
    etcd.optional("dataDir", &directories, "/var/lib/etcd");
    let programs: Vec<_> =
        setting("@program").iter().filter_map(|path| path.filter_map(|path| Some(path.rsplit_once('/')?.0.to_owned()))).collect();
    etcd.optional("binaryDirectory", &programs, "/usr/local/bin");
    etcd.optional("clusterToken", &setting("initial-cluster-token"), "etcd-cluster");
    etcd.optional("user", &setting("@user"), "root");
    match client_urls.iter().find(|url| url.value.starts_with("https:")).or(client_urls.first()) {
        Some(url) if url.value.starts_with("http:") => etcd.constant("tls", "none", &url.origin),
        Some(_) | None => etcd.nested("tls", certificates(cluster, &views)),
    }
    etcd.compact("memberNames", member_names(cluster, source, &views));
    etcd.nested("flags", flags(&views, &cluster.machines));
    etcd
}

/// The URLs for clients, and those for peers. A member may also advertise a local one.
fn urls(evidence: &Evidence, client_flags: &[Found<String>], peer_flags: &[Found<String>]) -> [Vec<Found<String>>; 2] {
    let members = || evidence.member_lists.iter().flat_map(|list| &list.value);
    let first = |urls: &Found<String>| {
        urls.filter_map(|urls| urls.split(',').find(|url| !is_local(host_and_port(url).0)).or(urls.split(',').next()).map(str::to_owned))
    };
    let of_members =
        members().filter(|member| !member.client_urls.is_empty()).map(|member| member.origin.with(member.client_urls.join(",")));
    let mut clients: Vec<_> = of_members.chain(client_flags.iter().cloned()).collect();
    if clients.is_empty() {
        clients.extend(endpoints(evidence).iter().map(|urls| urls.map(|urls| urls.join(","))));
    }
    let peers: Vec<_> = members().map(|member| member.origin.with(member.peer_url.clone())).chain(peer_flags.iter().cloned()).collect();
    [clients, peers].map(|all| all.iter().filter_map(first).collect())
}

/// A path with the name of its machine gets `{machine}`. The spec has one certificate for clients and peers.
fn certificates(cluster: &Cluster<'_>, views: &[View<'_>]) -> Outline {
    let general = |path: &Found<String>, machine: Option<Id>| {
        let name = machine.map(|id| cluster.machines.get(id).name.as_str()).filter(|name| *name != "etcd");
        let parts = path.value.rsplit_once('/').zip(name).filter(|((_, file), name)| file.contains(name));
        path.origin.with(
            parts
                .map_or_else(|| path.value.clone(), |((directory, file), name)| format!("{directory}/{}", file.replace(name, "{machine}"))),
        )
    };
    let of_members = |flag: &str| -> Vec<Found<String>> {
        let paths = views
            .iter()
            .flat_map(|view| [view.last(flag), view.last(&format!("peer-{flag}"))].map(|path| Some(general(path?, view.machine))));
        let paths: Vec<_> = paths.flatten().collect();
        // The server certificate of kubeadm also serves peers (cmd/kubeadm/app/phases/certs/certlist.go).
        let has_server = paths.iter().any(|path| path.value.contains("/pki/etcd/server."));
        paths.into_iter().filter(|path| !has_server || !path.value.contains("/pki/etcd/peer.")).collect()
    };
    let of_clients = |of_kubeadm: &str, key: &str| -> Vec<Found<String>> {
        let of_servers = of_k3s(cluster.evidence, key).into_iter().map(|path| general(&path, cluster.machines.owner(&path.origin)));
        kubeadm::configured(cluster.evidence, &format!("etcd/external/{of_kubeadm}")).into_iter().chain(of_servers).collect()
    };
    let mut tls = Outline::default();
    tls.required("ca", &of_members("trusted-ca-file"), "The path of `--trusted-ca-file` on a member. For plain HTTP, write `tls: none`.");
    tls.required("certificate", &of_members("cert-file"), "The path of `--cert-file` on a member.");
    tls.required("key", &of_members("key-file"), "The path of `--key-file` on a member.");
    tls.required(
        "clientCertificate",
        &of_clients("certFile", "datastore-certfile"),
        "The path of the certificate with which API servers connect to etcd.",
    );
    tls.required("clientKey", &of_clients("keyFile", "datastore-keyfile"), "The path of the key of that certificate.");
    tls
}

fn member_names(cluster: &Cluster<'_>, source: &Topology, views: &[View<'_>]) -> Outline {
    let mut claims: IndexMap<Id, Vec<Found<String>>> =
        ids(source.etcd.as_ref()).into_iter().flatten().map(|id| (*id, Vec::new())).collect();
    let members = cluster.evidence.member_lists.iter().flat_map(|list| &list.value).filter(|member| !member.name.is_empty());
    let listed = members.filter_map(|member| {
        Some((cluster.machines.id_of_host(host_and_port(&member.peer_url).0)?, member.origin.with(member.name.clone())))
    });
    for (id, name) in listed.chain(views.iter().filter_map(|view| Some((view.machine?, view.last("name")?.clone())))) {
        claims.entry(id).and_modify(|names| names.push(name));
    }
    let mut names = Outline::default();
    for (id, claims) in claims {
        let machine = cluster.machines.get(id).name.as_str();
        names.optional(machine, &claims, machine);
    }
    names
}

/// Without those that `etcd_without_defaults` in `templates/lib/etcd-external.sh` ignores.
fn flags(views: &[View<'_>], machines: &Machines) -> Outline {
    let of_view = |view: &View<'_>| -> IndexMap<String, Found<Value>> {
        let is_pod = view.last("@image").is_some();
        let all =
            view.layers.iter().flat_map(|layer| &layer.settings).filter(|flag| !flag.key.starts_with('@') && is_free_etcd_flag(&flag.key));
        let mut flags: IndexMap<String, Found<String>> = all.map(|flag| (flag.key.clone(), flag.value.clone())).collect();
        flags.retain(|key, value| match (key.as_str(), value.value.to_lowercase().as_str()) {
            ("enable-v2", "false") | ("metrics", "basic") => false,
            ("listen-metrics-urls", "http://127.0.0.1:2381") => !is_pod,
            _ => true,
        });
        flags.into_iter().map(|(key, value)| (key, typed(&value))).collect()
    };
    let mut flags = Outline::default();
    for (key, claims) in views::by_key(views.iter().map(|view| (view.machine, of_view(view)))) {
        claims.for_all(&key, machines).into_iter().for_each(|item| flags.insert(&key, item));
    }
    flags
}
