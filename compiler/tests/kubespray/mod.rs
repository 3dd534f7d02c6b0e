//! Plans for a checkout of kubespray: the edits of inventories, the refusals, and the functions that run playbooks.

mod checkout;
mod continuation;
mod edits;
mod failures;
mod layouts;
mod operation;
mod refusals;
mod site;
mod variants;

use replank::diag::render::{Format, Style, render};
use replank::pipeline::{self, Compiled, Refusal};
use replank::source::{Neighbors, SourceFile};

const INVENTORY: &str = "\
[kube_control_plane]
m1 ansible_host=10.0.1.1 ip=10.0.1.1
m2 ansible_host=10.0.1.2 ip=10.0.1.2
m3 ansible_host=10.0.1.3 ip=10.0.1.3

[etcd:children]
kube_control_plane

[kube_node]
w1 ansible_host=10.0.2.1 ip=10.0.2.1
w2 ansible_host=10.0.2.2 ip=10.0.2.2
";

/// The source has m1 to m3 with etcd, and w1 and w2. The target has these control planes and workers; a name with `*` is reinstalled.
fn spec(control_planes: &str, workers: &str) -> String {
    let target = format!("{control_planes} {workers}");
    let names: std::collections::BTreeSet<&str> =
        "m1 m2 m3 w1 w2".split(' ').chain(target.split_whitespace().map(|name| name.trim_end_matches('*'))).collect();
    let machine = |name: &&str| {
        let os = if target.contains(&format!("{name}*")) { ", os: {source: debian-12, target: debian-13}" } else { "" };
        format!("    {name}: {{address: 10.0.{}.{}{os}}}\n", if name.starts_with('m') { 1 } else { 2 }, &name[1..])
    };
    let [control_planes, workers] = [control_planes, workers].map(|names| names.replace('*', "").replace(' ', ", "));
    let machines: String = names.iter().map(machine).collect();
    format!(
        "apiVersion: replank/v1
kind: Migration
metadata: {{name: move}}
spec:
  cluster:
    name: shop
    distribution:
      kubespray:
        checkout: ~/kubespray
        version: v2.31.0
        virtualEnv: ~/venv
        inventory: hosts
        arguments: [--become]
        kubernetes: v1.34.3
        etcdDeployment: kubeadm
  policy: {{minimumEtcdTolerance: 0}}
  machines:
{machines}  source: {{controlPlane: [m1, m2, m3], etcd: [m1, m2, m3], workers: [w1, w2]}}
  target: {{controlPlane: [{control_planes}], etcd: [{control_planes}], workers: [{workers}]}}
"
    )
}

/// The same spec for another release, with the Kubernetes of that release.
fn with_release(spec: &str, minor: u32, patch: u32) -> String {
    spec.replace("v2.31.0", &format!("v2.{minor}.{patch}")).replace("v1.34.3", &format!("v1.{}.3", minor + 4))
}

fn source(spec: &str, inventory: &[u8]) -> SourceFile {
    let inventory = inventory.to_vec();
    SourceFile::new("migration.yaml", spec).with_neighbors(Neighbors::new(move |_| Ok(inventory.clone())))
}

/// The plan, or the findings as they are printed.
fn outcome(spec: &str, inventory: &[u8]) -> Result<Compiled, String> {
    let file = source(spec, inventory);
    pipeline::compile(&file, &[]).map_err(|refusal| match refusal {
        Refusal::Spec(findings) | Refusal::Unsafe { findings, .. } => render(&findings, &file, Format::Human, Style::Plain),
        Refusal::Bug(bug) => panic!("{bug}"),
    })
}

fn compiled(spec: &str, inventory: &[u8]) -> Compiled {
    outcome(spec, inventory).unwrap_or_else(|findings| panic!("{findings}"))
}
