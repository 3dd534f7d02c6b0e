//! Backups, copies and certificates, with the real tar, coreutils and openssl.

use std::fs;

use super::Shell;

#[test]
fn a_repeated_step_keeps_the_backup_of_its_first_attempt() {
    let shell = Shell::new("");
    let attempt = "backup_paths tar.gz \"$PWD/a file\" \"$PWD/absent\"; echo \"$1\" > 'a file'";
    fs::write(shell.path("a file"), "original\n").unwrap();
    for text in ["first", "second"] {
        shell.run_with(attempt, &[text]).says(0, &[]);
    }
    assert_eq!(
        shell.run("has_backup tar.gz; restore_paths tar.gz; cat 'a file'; stat -c %a backups backups/*").out,
        "original\n700\n600\n"
    );
    shell.run("truncate -s 20 backups/*; has_backup tar.gz").says(97, &["found a damaged one"]);
}

#[test]
fn the_output_of_a_failed_command_is_not_saved() {
    let shell = Shell::new("");
    shell.run("half() { echo half; false; }; save_once \"$PWD/saved\" half").says(97, &[]);
    assert!(!shell.path("saved").exists());
}

#[test]
fn a_file_that_arrives_in_part_replaces_nothing() {
    let shell = Shell::new("");
    shell.run("mkdir -p steps/phase/step; seq 100000 > steps/phase/step/file; echo old > target").says(0, &[]);
    let install = "install_file file b \"$PWD/target\" \"$(id -u):$(id -g)\" 0640";
    shell.program("ssh", "head -c 50000 | bash -c \"${!#}\"");
    shell.run(install).says(97, &["expected the whole input of the command"]);
    shell.run("seq 10 | write_file \"$PWD/target\" 0:0 0640 abc").says(97, &["target to arrive, found another checksum"]);
    assert_eq!(shell.run("cat target*").out, "old\n");
    shell.program("ssh", "exec bash -c \"${!#}\"");
    shell.run(&format!("{install}; cmp target steps/phase/step/file; stat -c %a target")).says(0, &["640"]);
}

#[test]
fn a_certificate_covers_only_its_names_and_addresses() {
    let create = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=x -keyout key -out crt \
                  -addext subjectAltName=DNS:api.example,IP:192.0.2.1,IP:2001:db8::1";
    let check = "for host; do if certificate_covers \"$host\" < crt; then echo \"$host\"; fi; done";
    let hosts = ["api.example", "other.example", "192.0.2.1", "192.0.2.10", "2001:db8::1", "2001:db8::2"];
    assert_eq!(Shell::new("").run_with(&format!("{create}\n{check}"), &hosts).out, "api.example\n192.0.2.1\n2001:db8::1\n");
}

#[test]
fn a_server_is_marked_as_down_in_nginx_by_address_and_by_name() {
    let shell = Shell::new("PLAN_API_PORT=6443\nservice_runs() { true; }\nnginx_check() { true; }\nbalancer_reload() { true; }");
    shell.program("nginx", "echo \"# configuration file $PWD/api.conf:\"");
    let text = |mark| {
        format!("server 127.0.0.2:6443{mark} weight=2;\nserver b.example:6443{mark};\nserver 127.0.0.22:6443;\nserver 127x0.0.2:6443;\n")
    };
    std::fs::write(shell.path("api.conf"), text("")).unwrap();
    assert_eq!(shell.run("nginx_mark_server b down; nginx_mark_server b down; cat api.conf").out, text(" down"));
    assert_eq!(shell.run("nginx_mark_server b; cat api.conf").out, text(""));
}

#[test]
fn the_server_of_a_kubelet_changes_whatever_the_name_of_its_cluster() {
    let shell = Shell::new("");
    let replace = "kubeconfig_replace_server 'https://[fd00::5]:8443' kubelet.conf";
    let cluster = |name: &str, server: &str| format!("- cluster:\n    server: {server}\n  name: {name}\n");
    for name in ["default-cluster", "kubernetes"] {
        fs::write(shell.path("kubelet.conf"), cluster(name, "https://localhost:6443")).unwrap();
        assert_eq!(shell.run(&format!("{replace}; cat kubelet.conf")).out, cluster(name, "https://[fd00::5]:8443"));
    }
    fs::write(shell.path("kubelet.conf"), r#"{"clusters":[{"cluster":{"server":"https://a:6443"}}]}"#).unwrap();
    assert_eq!(shell.run(&format!("{replace}; cat kubelet.conf")).out, r#"{"clusters":[{"cluster":{"server":"https://[fd00::5]:8443"}}]}"#);
    fs::write(shell.path("kubelet.conf"), cluster("a", "https://a") + &cluster("b", "https://b")).unwrap();
    shell.run(replace).says(97, &["found 2"]);
}
