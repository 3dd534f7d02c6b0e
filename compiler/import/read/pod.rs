//! Reads the static pods of etcd, kube-vip, keepalived and HAProxy, and the DaemonSet of kube-vip.

use crate::external::origin::{Found, Origin};
use crate::external::tree::Tree;
use crate::external::words::{self, Hash};
use crate::import::evidence::{Evidence, Layer, Setting, Subject};
use crate::import::flags::flags;

/// Returns whether the pod is one of those.
pub fn read(evidence: &mut Evidence, pod: &Tree, file: &Origin) -> bool {
    let is_static = pod.text_at("kind") == Some("Pod");
    let pod = pod.at("spec/template").unwrap_or(pod);
    let Some(container) = pod.items_at("spec/containers").first() else { return false };
    let Some(image) = container.found("image", file) else { return false };
    let program = image.value.split('@').next().and_then(|image| image.rsplit('/').next()).unwrap_or_default();
    if is_static && program.starts_with("etcd") {
        evidence.add(Subject::Etcd, Layer::Effective, file, etcd(pod, container, &image));
        return true;
    }
    let settings = if program.starts_with("kube-vip") {
        let variables = variables(container, file);
        let is_for_api = variables.iter().any(|variable| variable.key == "cp_enable" && variable.value.value.eq_ignore_ascii_case("true"));
        let keys = |variable: &Setting| match variable.key.as_str() {
            "address" | "vip_address" if is_static => ["kube-vip", "kube-vip-address"].as_slice(),
            "address" | "vip_address" => &["kube-vip-address"],
            "port" => &["kube-vip-port"],
            _ => &[],
        };
        let settings = |variable: &Setting| {
            keys(variable).iter().map(|key| Setting { key: (*key).to_owned(), ..variable.clone() }).collect::<Vec<_>>()
        };
        variables.iter().filter(|_| is_for_api).flat_map(settings).collect()
    } else if let Some(name) = ["keepalived", "haproxy"].into_iter().find(|name| is_static && program.starts_with(name)) {
        vec![Setting::new(&format!("{name}-pod"), &format!("/etc/kubernetes/manifests/{name}.yaml"), &image.origin)]
    } else {
        return false;
    };
    evidence.add(Subject::Machine, Layer::File, file, settings);
    true
}

fn variables(container: &Tree, file: &Origin) -> Vec<Setting> {
    let setting = |variable: &Tree| Some(Setting { key: variable.text_at("name")?.to_owned(), value: variable.found("value", file)? });
    container.items_at("env").iter().filter_map(setting).collect()
}

fn etcd(pod: &Tree, container: &Tree, image: &Found<String>) -> Vec<Setting> {
    let file = &image.origin;
    let flag = |variable: Setting| Some(Setting { key: variable.key.strip_prefix("ETCD_")?.to_lowercase().replace('_', "-"), ..variable });
    let mut settings: Vec<Setting> = variables(container, file).into_iter().filter_map(flag).collect();
    // An item may be the script of `sh -c`.
    let words = container.items_at("command").iter().chain(container.items_at("args")).flat_map(|item| {
        let words = item.text().and_then(|text| words::split(text, Hash::Text)).unwrap_or_default();
        words.into_iter().map(|word| file.at(item.line).with(word))
    });
    settings.extend(flags(words.skip_while(|word| !word.value.starts_with("--"))));
    for setting in &mut settings {
        if let Some(path) = path_on_host(pod, container, &setting.value.value) {
            setting.value.value = path;
        }
    }
    settings.push(Setting { key: "@image".to_owned(), value: image.clone() });
    settings
}

fn path_on_host(pod: &Tree, container: &Tree, path: &str) -> Option<String> {
    container.items_at("volumeMounts").iter().find_map(|mount| {
        let rest =
            path.strip_prefix(mount.text_at("mountPath")?.trim_end_matches('/')).filter(|rest| rest.is_empty() || rest.starts_with('/'))?;
        let volume = pod.items_at("spec/volumes").iter().find(|volume| volume.text_at("name") == mount.text_at("name"))?;
        Some(format!("{}{rest}", volume.text_at("hostPath/path")?.trim_end_matches('/')))
    })
}
