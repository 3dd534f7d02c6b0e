//! A new machine gets the files, flags and secrets of a running one.

use std::fs;

use super::{example, names};
use crate::library::Shell;

const ENCRYPTED: &str = "apiServer:
            extraArgs:
              - {name: encryption-provider-config, value: /secrets/keys.yaml}
              - {name: audit-log-path, value: /var/log/audit/api.log}
              - {name: oidc-issuer-url, value: 'https://login.example/realm'}
              - {name: client-ca-file, value: /etc/kubernetes/pki/ca.crt}
            extraVolumes:
              - {name: secrets, mountPath: /secrets, hostPath: /srv/keys/, pathType: DirectoryOrCreate}
              - {name: time, mountPath: /etc/localtime, hostPath: /etc/localtime, pathType: File}";

#[test]
fn the_paths_in_flags_are_followed_through_volumes_and_outputs_are_not_copied() {
    let tree = example("kubeadm-stacked-replace", &[("apiServer: {}", ENCRYPTED)]);
    let expected = "file:/srv/keys/keys.yaml optional:/etc/localtime directory:/var/log/audit mount:/secrets:/srv/keys";
    let entries = &tree.document().unwrap().settings["PLAN_RECIPE_CONTROL_PLANE"];
    assert!(entries.starts_with(expected) && entries.contains(" tree:/etc/kubernetes "), "{entries}");
    assert!(tree.files["steps/40-add-control-plane/control-4/step.sh"].contains("recipe_copy control-4 control-plane control-2"));
}

#[test]
fn the_paths_in_the_settings_of_k3s_are_copied() {
    let settings =
        "k3s:\n        agentConfig: {kubelet-arg: [config=/etc/kubelet.yaml, tls-cert-file=/etc/own.crt, kubelet-cgroups=/system.slice]}";
    let plan = example("k3s-replace-one", &[("k3s:", settings)]).document().unwrap();
    let entries = &plan.settings["PLAN_RECIPE_WORKER"];
    assert!(entries.starts_with("file:/etc/kubelet.yaml own:/etc/own.crt ") && entries.ends_with(" tree:/etc/rancher"), "{entries}");
    assert!(plan.settings["PLAN_RECIPE_CONTROL_PLANE"].contains("optional:/var/lib/rancher/k3s/server/manifests"));
}

#[test]
fn a_join_has_the_address_the_flags_the_patches_and_the_waivers() {
    let keys = "version: v1.34.4
        patches: /etc/kubernetes/patches
        ignorePreflightErrors: [SystemVerification]
        kubeletExtraArgs: {controlPlane: {max-pods: 50, eviction-hard: 'memory.available<5%'}, workers: {v: 2}}";
    let tree = example("kubeadm-stacked-replace", &[("version: v1.34.4", keys)]);
    let join: serde_json::Value = serde_yaml::from_str(&tree.files["steps/40-add-control-plane/control-4/join.yaml"]).unwrap();
    let flags = [("eviction-hard", "memory.available<5%"), ("max-pods", "50"), ("node-ip", "10.40.0.14")];
    let flags = flags.map(|(name, value)| serde_json::json!({ "name": name, "value": value }));
    assert_eq!(join["nodeRegistration"]["kubeletExtraArgs"], serde_json::json!(flags));
    assert_eq!(join["nodeRegistration"]["ignorePreflightErrors"][0], "SystemVerification");
    assert_eq!(join["patches"]["directory"], "/etc/kubernetes/patches");
}

#[test]
fn the_http_endpoints_of_an_external_etcd_follow_its_members() {
    let tree =
        example("kubeadm-relocate-masters", &[("external:", "external:\n              httpEndpoints: ['http://10.200.20.11:2382']")]);
    let last = tree.files.iter().rfind(|(path, _)| path.starts_with("steps/85-") && path.ends_with("/kubeadm.yaml")).unwrap().1;
    assert!(last.matches(":2382").count() == 3 && !last.contains("10.200.20.11:"), "{last}");
}

#[test]
fn files_that_files_name_are_listed_and_logs_are_not() {
    let shell = Shell::new("PLAN_RECIPE_GENERATED='' PLAN_ACCEPTED_FINDINGS=''");
    let home = shell.path("").display().to_string().trim_end_matches('/').to_owned();
    fs::create_dir(shell.path("host")).unwrap();
    let admission = "path: sibling.yaml\nkubeConfigFile: \"/pod/webhook\"\nlog: /pod/audit.log\n# /pod/unused\n";
    for (name, text) in [("admission", admission), ("sibling.yaml", "/pod/admission"), ("webhook", ""), ("audit.log", ""), ("unused", "")] {
        fs::write(shell.path("host").join(name), text).unwrap();
    }
    let list = format!(
        "PLAN_RECIPE_WORKER='file:{home}/host/admission file:{home}/absent optional:{home}/none mount:/pod:{home}/host'; recipe_files worker"
    );
    let ran = shell.run(&format!("{list} | tee list | awk '{{ print $1, $4 }}' | sort"));
    assert_eq!(ran.out.replace(&home, ""), "file /host/admission\nfile /host/sibling.yaml\nfile /host/webhook\nown /absent\n");
    fs::write(shell.path("host/webhook"), "another").unwrap();
    fs::remove_file(shell.path("host/sibling.yaml")).unwrap();
    let ran = shell.run("recipe_missing b < list");
    assert_eq!(names(&ran.says(97, &[]).err.replace(&home, "")), ["problem file/absent", "problem file/host/webhook"]);
    assert!(ran.out.lines().count() == 1 && ran.out.ends_with("/host/sibling.yaml\n"), "{}", ran.out);
}

#[test]
fn flags_of_the_model_are_carried_over_unless_the_spec_differs_or_kubeadm_sets_them() {
    let shell = Shell::new("PLAN_ACCEPTED_FINDINGS=''\nkubelet_flags_with() { echo root-dir=/data; }\nswapon() { echo /dev/sda2; }");
    let theirs = "cloud-provider=external\nmax-pods=50\nnode-ip=10.0.0.1\nroot-dir=/data\npod-infra-container-image=pause\nserving";
    let compare =
        |pods: &str| shell.run_with("sed 's/^/kubelet-flag /' <<< \"$1\" | kubelet_compare_flags b workers max-pods $2", &[theirs, pods]);
    let ran = compare("50");
    assert_eq!(names(&ran.says(97, &["expected no swap"]).err), ["note kubelet-flag/cloud-provider", "note serving-certificate/a"]);
    assert_eq!(ran.out, "cloud-provider=external\n");
    assert!(names(&compare("60").err).contains(&"problem kubelet-flag/max-pods".to_owned()));
    shell.run("kubelet_compare_flags b workers <<< 'kubelet-flag swap'").says(0, &[]);
}

#[test]
fn secret_settings_of_k3s_are_copied_as_text_and_agents_get_their_own_token() {
    let shell = Shell::new(
        "PLAN_K3S_COPIES_SECRETS=yes PLAN_K3S_DATA_DIR=none\nunit_exists() { true; }\nk3s_running_settings() { printf '%s\\n' agent-token=old \"agent-token=it's=new\" etcd-s3-secret-key=s disable=x; }",
    );
    assert_eq!(shell.run("k3s_secret_settings").out, "agent-token: 'it''s=new'\netcd-s3-secret-key: 's'\n");
    assert!(shell.run("k3s_print_token k3s-agent 2> /dev/null").out.ends_with("it's=new\n"));
    let ran = shell.run("THIS_ADDRESS=127.0.0.1; { k3s_running_settings; echo data-dir=/var/lib/rancher/k3s; } | k3s_canonical ''");
    assert_eq!(ran.out, "disable=x\n");
}
