//! The checks of the first steps: the release of the checkout, and the variables as the real `ansible-inventory` reports them.

use super::site::Site;
use super::{INVENTORY, spec, with_release};

const FIRST: &str = "10-prepare/workstation";

fn site(spec: &str) -> Site {
    Site::new(spec, INVENTORY.as_bytes())
}

fn one_worker() -> String {
    spec("m1 m2 m3", "w1 w3")
}

/// The values are those of kubespray's tags.
#[test]
fn a_copy_without_git_is_judged_by_its_files() {
    let defaults = "kubespray/roles/kubespray-defaults/defaults/main.yaml";
    for ((minor, patch), file, text, is_accepted) in [
        ((31, 0), "kubespray/galaxy.yml", "version: 2.31.0\n", true),
        ((31, 0), "kubespray/galaxy.yml", "version: 2.30.0\n", false),
        ((23, 1), "kubespray/galaxy.yml", "version: 2.22.1\n", true),
        ((23, 2), "kubespray/galaxy.yml", "version: 2.22.1\n", false),
        ((18, 2), defaults, "kube_version: v1.22.8\n", true),
        ((18, 2), defaults, "kube_version: v1.23.7\n", false),
    ] {
        let site = site(&with_release(&one_worker(), minor, patch));
        std::fs::remove_file(site.path("kubespray/galaxy.yml")).unwrap();
        site.write(file, text);
        let found = site.call(FIRST, "kubespray_assert_checkout");
        assert_eq!(found.is_ok(), is_accepted, "{text}: {found:?}");
    }
}

/// After a release, galaxy.yml has the number of the next one.
#[test]
fn the_last_tag_of_a_clone_decides() {
    let site = site(&one_worker());
    site.write("kubespray/galaxy.yml", "version: 2.32.0\n");
    let git = |script: &str| {
        let script =
            format!("git() {{ command git -c user.name=a -c user.email=a@example.org -c commit.gpgsign=false \"$@\"; }}; {script}");
        assert!(std::process::Command::new("sh").args(["-ec", &script]).current_dir(site.path("kubespray")).status().unwrap().success());
    };
    git("git init -q; git commit -q --allow-empty -m a; git tag v2.30.0");
    assert!(site.call(FIRST, "kubespray_assert_checkout").unwrap_err().contains("found v2.30.0;"));
    git("git commit -q --allow-empty -m b; git tag v2.31.0; git commit -q --allow-empty -m c; git tag ours");
    assert!(site.call(FIRST, "kubespray_assert_checkout").unwrap().contains("kubespray v2.31.0-1-g"));
}

#[test]
fn variables_that_differ_from_the_spec_or_from_a_default_are_named() {
    let site = site(&spec("m2 m3 m4", "w1 w2"));
    let sample = "kube_cert_dir: \"{{ kube_config_dir }}/ssl\"\nkube_apiserver_port: 6443\nkube_vip_controlplane_enabled: no\n";
    site.write("group_vars/all.yml", &format!("{sample}etcd_deployment_type: kubeadm\n"));
    site.call(FIRST, "kubespray_assert_variables").unwrap();
    site.write("group_vars/all.yml", "loadbalancer_apiserver: {address: 10.0.0.5, port: 6443}\n");
    site.write("host_vars/m2.yml", "bin_dir: /opt/bin\n");
    let error = site.call(FIRST, "kubespray_assert_variables").unwrap_err();
    for found in
        ["address 10.0.0.5 instead of unset", "bin_dir /opt/bin instead of /usr/local/bin", "no etcd_deployment_type instead of kubeadm"]
    {
        assert!(error.contains(found), "{error}");
    }
}

#[test]
fn proxies_on_workers_beside_a_load_balancer_stop_only_a_plan_that_changes_control_planes() {
    for (spec, is_stopped) in [(one_worker(), false), (spec("m2 m3 m4", "w1 w2"), true)] {
        let site = site(&spec.replace("        arguments:", "        loadBalancer: {address: 10.0.0.5}\n        arguments:"));
        let balancer = "loadbalancer_apiserver: {address: 10.0.0.5, port: 6443}\nloadbalancer_apiserver_localhost: true\n";
        site.write("group_vars/all.yml", &format!("etcd_deployment_type: kubeadm\n{balancer}"));
        let error = site.call(FIRST, "kubespray_assert_variables").err().unwrap_or_default();
        assert_eq!(error.ends_with("found loadbalancer_apiserver_localhost true instead of false\n"), is_stopped, "{error}");
        assert_eq!(error.is_empty(), !is_stopped, "{error}");
    }
}

#[test]
fn a_new_member_whose_name_another_one_has_is_found_before_the_first_change() {
    let site = site(&spec("m2 m3 m4", "w1 w2"));
    site.write("host_vars/m2.yml", "etcd_member_name: etcd4\n");
    assert!(site.call("10-prepare/m4", "kubespray_try_machine").unwrap_err().contains("found etcd4 for m2 and m4"));
    site.write("host_vars/m4.yml", "etcd_member_name: etcd5\n");
    site.program("ansible-playbook", "grep '^m4 ' \"$2\" > ~/tried");
    site.call("10-prepare/m4", "kubespray_try_machine").unwrap();
    assert_eq!((site.read("tried").as_str(), site.read("hosts").as_str()), ("m4 ansible_host=10.0.1.4 ip=10.0.1.4\n", INVENTORY));
    assert!(!std::fs::read_dir(site.path("")).unwrap().any(|entry| entry.unwrap().file_name().to_string_lossy().starts_with(".replank")));
}

/// The real `ansible-playbook` runs on this machine, with programs of the test for `id` and `ip`.
#[test]
fn a_host_that_is_another_machine_or_has_no_root_stops_the_first_phase() {
    let site = site(&one_worker());
    site.program("ansible-playbook", "real=$(PATH=${PATH#*:} command -v ansible-playbook); exec \"$real\" \"$@\"");
    let login = |user: &str, address: &str, ip: &str| {
        site.program("id", &format!("echo {user}"));
        site.program("ip", &format!("[ \"$5\" != {address} ] || echo eth0"));
        site.write("host_vars/w3.yml", &format!("ansible_connection: local\nansible_python_interpreter: /usr/bin/python3\nip: {ip}\n"));
        site.call("10-prepare/w3", "kubespray_try_machine")
    };
    login("0", "10.0.2.3", "10.0.2.3").unwrap();
    assert!(login("1000", "10.0.2.3", "10.0.2.3").unwrap_err().contains("TASK [Tasks run as root]"));
    assert!(login("0", "10.0.2.2", "10.0.2.3").unwrap_err().contains("TASK [The host has the address from the spec]"));
    assert!(login("0", "10.0.2.3", "10.0.2.9").unwrap_err().contains("TASK [The variable ip is that address]"));
}
