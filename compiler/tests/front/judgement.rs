//! Where the line runs between what is refused and what is not.

use super::base::{BASE, codes, edited, human};

#[test]
fn the_agents_deadlock_begins_with_one_release_and_ends_with_another() {
    for (version, expected) in [
        ("v1.18.20+k3s1", vec!["M203"]),
        ("v1.19.12+k3s1", vec!["M203"]),
        ("v1.19.13+k3s1", vec![]),
        ("v1.20.8+k3s1", vec!["M203"]),
        ("v1.21.2+k3s1", vec!["M203"]),
        ("v1.21.3+k3s1", vec![]),
        ("v1.27.12+k3s1", vec![]),
        ("v1.27.15+k3s2", vec!["M204"]),
        ("v1.27.16+k3s1", vec![]),
        ("v1.28.8+k3s1", vec![]),
        ("v1.28.11+k3s1", vec!["M204"]),
        ("v1.28.12+k3s1", vec![]),
        ("v1.29.6+k3s1", vec!["M204"]),
        ("v1.29.7+k3s1", vec![]),
        ("v1.30.2+k3s1", vec!["M204"]),
        ("v1.30.3+k3s1", vec![]),
        ("v1.31.0+k3s1", vec![]),
    ] {
        assert_eq!(codes(&edited(&[("v1.31.4+k3s1", version)])), expected, "{version}");
    }
    // Where no server leaves its list, and where there is no agent, nobody hangs.
    let version = ("v1.31.4+k3s1", "v1.30.2+k3s1");
    let stays = [("controlPlane: [new-1, new-2]", "controlPlane: [old-1, old-2, new-1, new-2]")];
    assert!(!codes(&edited(&[&[version][..], &stays].concat())).contains(&"M204".to_owned()));
    let alone = [
        ("    workers: [work-1]\n    etcd: [old-1", "    etcd: [old-1"),
        ("    workers: [work-1]\n    etcd: [new-1", "    etcd: [new-1"),
        ("    work-1: {address: 10.20.0.31, pods: {movable: 12}}\n", ""),
    ];
    assert!(!codes(&edited(&[&[version][..], &alone].concat())).contains(&"M204".to_owned()));
}

/// An agent does not start with such a key; a server does as if it were not there.
#[test]
fn keys_of_later_releases_are_found() {
    for (key, version, server, agent) in [
        ("enable-pprof: true", "v1.28.5+k3s1", "", "M216"),
        ("enable-pprof: true", "v1.28.12+k3s1", "", ""),
        ("bind-address: 0.0.0.0", "v1.28.5+k3s1", "", "M216"),
        ("default-runtime: crun", "v1.28.4+k3s1", "M217", "M216"),
        ("default-runtime: crun", "v1.28.5+k3s1", "", ""),
        ("prefer-bundled-bin: true", "v1.21.6+k3s1", "M216", "M216"),
        ("embedded-registry: true", "v1.24.17+k3s1", "M217", "M206"),
        ("no-deploy: [traefik]", "v1.31.4+k3s1", "M205", "M205"),
        ("write-kubeconfig-name: shop", "v1.36.3+k3s1", "", "M206"),
        ("supervisor-port: 9345", "v1.36.3+k3s1", "M207", "M207"),
        ("next-feature: true", "v1.36.3+k3s1", "M205", "M205"),
        ("next-feature: true", "v1.37.1+k3s1", "M223", "M223"),
        ("next-feature: \"a\\0\"", "v1.37.1+k3s1", "M223 M503", "M223 M503"),
        ("--next-feature: true", "v1.37.1+k3s1", "M205", "M205"),
        ("no-deploy: [traefik]", "v1.37.1+k3s1", "M205", "M205"),
    ] {
        let version = ("v1.31.4+k3s1", version);
        let on_server = edited(&[version, ("serverConfig: {tls-san: [api.example.org]}", &format!("serverConfig: {{{key}}}"))]);
        assert_eq!(codes(&on_server).join(" "), server, "{key} for servers of {}", version.1);
        let on_agent = edited(&[version, ("agentConfig: {node-label: [tier=one]}", &format!("agentConfig: {{{key}}}"))]);
        assert_eq!(codes(&on_agent).join(" "), agent, "{key} for agents of {}", version.1);
    }
}

#[test]
fn a_virtual_ip_may_be_introduced_but_not_left_undescribed() {
    let without_source = [("    virtualIp: [old-1, old-2]\n", ""), ("      sourcePriorities: {old-1: 120, old-2: 110}\n", "")];
    assert_eq!(human(&edited(&without_source)), "");
}

#[test]
fn configuration_keys_are_judged_by_who_may_set_them() {
    for (key, server, agent) in [
        ("tls-san: [a]", "", "M206"),
        ("node-label: [a=b]", "", ""),
        ("kubelet-arg: [max-pods=200]", "", ""),
        ("disable: [traefik]", "", "M206"),
        ("node-name: a", "M207", "M207"),
        ("token-file: /a", "M207", "M207"),
        ("server: https://a:6443", "M207", "M207"),
        ("datastore-cafile: /a", "M207", "M207"),
        ("docker: true", "M207", "M207"),
        ("vpn-auth: hunter2", "M207", "M207"),
        ("cluster-init: true", "M208", "M208"),
        ("etcd-s3: true", "M208", "M208"),
        ("etcd-no-such: true", "M205", "M205"),
        ("write-kubeconfig-mode: \"0644\"", "", "M206"),
        ("service-node-port-range: 30000-32767", "", "M206"),
        ("service-node-port-range: 6000-7000", "M209", "M206"),
        ("kube-apiserver-arg: [service-node-port-range=1-65535]", "M209", "M206"),
        ("\"tls\\nsan\": x", "M205", "M205"),
        ("pause-image: \"a\\nb\"", "M503", "M503"),
        ("pause-image: {a: b}", "S203", "S203"),
        ("pause-image: [{a: b}]", "S203", "S203"),
    ] {
        let on_server = codes(&edited(&[("serverConfig: {tls-san: [api.example.org]}", &format!("serverConfig: {{{key}}}"))]));
        assert_eq!(on_server.join(" "), server, "{key} for servers");
        let on_agent = codes(&edited(&[("agentConfig: {node-label: [tier=one]}", &format!("agentConfig: {{{key}}}"))]));
        assert_eq!(on_agent.join(" "), agent, "{key} for agents");
    }
}

#[test]
fn flags_of_etcd_are_free_unless_the_plan_sets_them() {
    for (flag, expected) in [
        ("quota-backend-bytes: 8589934592", ""),
        ("max-wals: -1", ""),
        ("auto-compaction-retention: 1h", ""),
        ("initial-election-tick-advance: false", ""),
        ("peer-skip-client-san-verification: true", ""),
        ("name: a", "M304"),
        ("data-dir: /mnt", "M304"),
        ("wal-dir: /mnt", "M304"),
        ("listen-metrics-urls: http://127.0.0.1:2381", ""),
        ("initial-cluster-state: new", "M304"),
        ("advertise-client-urls: http://127.0.0.1:2379", "M304"),
        ("peer-key-file: /a", "M304"),
        ("force-new-cluster: true", "M304"),
        ("discovery-srv: example.org", "M304"),
        ("config-file: /a", "M304"),
        ("--snapshot-count: 1", "S205"),
        ("snapshot-count: \"1 --force-new-cluster\"", "S205"),
        ("snapshot-count: \"\"", "S205"),
        ("log-outputs: \"%n\"", "S205"),
        ("snapshot-count: [1]", "S203"),
        ("snapshot-count: 1.5", "S203"),
        ("quota-backend-bytes: 8e9", "S203"),
    ] {
        let text = edited(&[("tls: none", &format!("tls: none\n      flags: {{{flag}}}"))]);
        assert_eq!(codes(&text).join(" "), expected, "{flag}");
    }
}

const CERTIFICATES: &str = "tls: {ca: /p/ca.crt, certificate: /p/a.crt, key: /p/a.key, clientCertificate: /p/c.crt, clientKey: /p/c.key}";

#[test]
fn etcd_is_not_sent_to_what_its_unit_hides() {
    for (path, expected) in [
        ("/home", "M305"),
        ("/root/etcd", "M305"),
        ("/run/user/0/etcd", "M305"),
        ("/tmp/etcd", "M305"),
        ("/var/tmp/etcd", "M305"),
        ("/homes/etcd", ""),
        ("/var/lib/rancher/k3s", "M306"),
        ("/var/lib/rancher/k3s-etcd", ""),
    ] {
        assert_eq!(codes(&edited(&[("tls: none", &format!("tls: none\n      dataDir: {path}"))])).join(" "), expected, "{path}");
    }
    let hidden = |file: &str| codes(&edited(&[("tls: none", &CERTIFICATES.replace(file, "/root/file"))]));
    assert_eq!(hidden("/p/a.key"), ["M305"]);
    // etcd does not read it; whoever does is not held back.
    assert!(hidden("/p/c.key").is_empty());
    assert_eq!(codes(&edited(&[("tls: none", "tls: none\n      binaryDirectory: /home/etcd/bin")])), ["M305"]);
}

#[test]
fn what_a_removed_k3s_takes_along_is_refused_where_it_is_needed() {
    let config = "serverConfig: {tls-san: [api.example.org]}";
    let media = format!("media: {{images: [/run/k3s/images.tar]}}\n        {config}");
    let tls = CERTIFICATES.replace("/p/c.crt", "/etc/rancher/k3s/c.crt");
    for (leftovers, expected) in [
        // It joins, and is a control plane and a member.
        (("10.20.0.22}", "10.20.0.22, leftovers: remove}"), vec!["M211", "M211"]),
        (("10.20.0.22}", "10.20.0.22, leftovers: refuse}"), vec![]),
        // It is a node already, so nothing is removed from it.
        (("10.20.0.12}", "10.20.0.12, leftovers: remove}"), vec![]),
    ] {
        assert_eq!(codes(&edited(&[(config, &media), ("tls: none", &tls), leftovers])), expected, "{leftovers:?}");
    }
    // A worker needs k3s and no certificate of etcd.
    let worker = [
        (config, media.as_str()),
        ("tls: none", tls.as_str()),
        ("    new-2: {", "    work-2: {address: 10.20.0.32, leftovers: remove}\n    new-2: {"),
        ("workers: [work-1]\n    etcd: [new-1", "workers: [work-1, work-2]\n    etcd: [new-1"),
    ];
    assert_eq!(codes(&edited(&worker)), ["M211"]);
}

#[test]
fn only_docker_is_doubted_to_load_what_zstd_compressed() {
    let config = "serverConfig: {tls-san: [api.example.org]}";
    for (runtime, image, expected) in
        [("docker", "a.tar.zst", "M212"), ("docker", "a.tar.gz", ""), ("docker", "a.tar", ""), ("containerd", "a.tar.zst", "")]
    {
        let media = format!("runtime: {runtime}\n        media: {{images: [/opt/{image}]}}\n        {config}");
        assert_eq!(codes(&edited(&[(config, &media)])).join(" "), expected, "{runtime} {image}");
    }
}

#[test]
fn addresses_that_nobody_can_reach_are_refused() {
    for address in ["0.0.0.0", "127.0.0.9", "169.254.1.1", "224.0.0.1", "255.255.255.255"] {
        assert!(codes(&edited(&[("10.20.0.31", address)])).contains(&"M108".to_owned()), "{address}");
    }
    for address in ["10.20.0.0/24", "10.20.0.255/24"] {
        assert_eq!(codes(&edited(&[("10.20.0.100/24", address)])), ["M108"], "{address}");
    }
}

#[test]
fn ports_clash_only_on_a_machine_that_runs_both() {
    let api = ("httpsListenPort: 6443", "httpsListenPort: 2379");
    assert_eq!(codes(&edited(&[api])), ["M210"]);
    let apart = [
        api,
        ("etcd: [old-1, old-2]", "etcd: [work-1]"),
        ("etcd: [new-1, new-2]", "etcd: [work-1]"),
        ("memberNames: {old-1: etcd-1, old-2: etcd-2}", "memberNames: {}"),
    ];
    assert_eq!(human(&edited(&apart)), "");
    assert_eq!(codes(&edited(&[("port: 2222", "port: 2379")])), ["M210"]);
}

#[test]
fn a_default_member_name_can_clash_with_a_written_one() {
    assert_eq!(codes(&edited(&[("old-2: etcd-2}", "old-2: new-1}")])), ["M302"]);
}

#[test]
fn a_script_may_have_lines_and_tabs_but_no_escape() {
    for (shell, expected) in [("\"a\\n\\tb\"", ""), ("\"a\\eb\"", "M503"), ("\"a\\rb\"", "M503"), ("\"\"", "S205")] {
        assert_eq!(codes(&edited(&[("shell: \"true\"", &format!("shell: {shell}"))])).join(" "), expected, "{shell}");
    }
    assert_eq!(codes(&edited(&[("expect: \"^$\"", "expect: \"*.yaml\"")])), ["M505"]);
    assert_eq!(codes(&edited(&[("reason: the window is agreed", "reason: \"  \"")])), ["S205"]);
    assert_eq!(codes(&edited(&[("zh: 备份", "zh: \"备\\u202e份\"")])), ["M503"]);
}

#[test]
fn an_external_etcd_allows_temporary_failed_and_reinstalled_machines() {
    let spare = ("    new-2: {", "    spare-1: {address: 10.20.0.99}\n    new-2: {");
    assert_eq!(codes(&edited(&[spare, ("  policy:\n", "  temporary: {workers: [spare-1]}\n  policy:\n")])), [""; 0]);
    assert_eq!(codes(&edited(&[("10.20.0.11}", "10.20.0.11, state: failed}")])), [""; 0]);
    assert_eq!(codes(&edited(&[("10.20.0.11}", "10.20.0.11, os: {source: centos-7.9, target: ubuntu-22.04}}")])), [""; 0]);
    assert_eq!(codes(&edited(&[("10.20.0.31, ", "10.20.0.31, os: ubuntu-22.04, ")])), [""; 0]);
}

#[test]
fn the_base_stays_clean() {
    assert!(codes(BASE).is_empty());
}

/// What people write with good reason, and no plan knows, is answered with what to do.
#[test]
fn what_is_not_supported_yet_is_said() {
    for (edits, expected) in [
        (vec![("datastore: external", "datastore: Postgres")], "k3s with an SQL server is not supported"),
        (vec![("      k3s:\n", "      rke2: {}\n      k3s:\n")], "this distribution is not supported yet"),
        (vec![("      routerId: 51\n", "      routerId: 51\n      kubeVip: true\n")], "as `loadBalancer` under `k3s`"),
        (vec![("address: 10.20.0.22}", "address: 10.20.0.22, os: alpine-3.20}")], "which Alpine Linux does not have"),
        (vec![("    etcd: [old-1, old-2]\n", "")], "PostgreSQL and MySQL are not supported"),
    ] {
        let shown = human(&edited(&edits));
        assert!(shown.contains(expected), "{edits:?}: {shown}");
    }
    for system in ["almalinux-9.4", "amazon-2023", "fedora-40", "opensuse-15.6", "raspbian-11", "sles-15.5"] {
        assert_eq!(human(&edited(&[("address: 10.20.0.22}", &format!("address: 10.20.0.22, os: {system}}}"))])), "", "{system}");
    }
}
