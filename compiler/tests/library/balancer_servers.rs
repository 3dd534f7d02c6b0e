//! `configuration: edited`: only the servers of the API change in the file of HAProxy or nginx.

use std::fs;

use super::Shell;

const HAPROXY: &str = "\
frontend api
  bind 10.0.0.100:8443
  default_backend api
backend api
\tserver first 127.0.0.1:6443 check id 1 verifyhost first backup  # the oldest
\tserver b b.example.org:6443 check id 2 verifyhost b
  # server c 127.0.0.3:6443
listen ingress
  bind :443
  server first 127.0.0.1:30443
listen other-cluster
  server x 10.9.9.9:6443
";

fn shell(program: &str, text: &str) -> Shell {
    let shell = Shell::new(&format!(
        "PLAN_BALANCER={program} PLAN_BALANCER_FILE=file PLAN_BALANCER_PORT=8443 PLAN_API_PORT=6443 PLAN_ACCEPTED_FINDINGS=''
        THIS_ADDRESS=127.0.0.1 PLAN_BALANCER_SERVERS='a=127.0.0.1 b=127.0.0.2 c=127.0.0.3'\nresolve_name() {{ true; }}"
    ));
    fs::write(shell.path("file"), text).unwrap();
    shell
}

fn with_servers(program: &str, text: &str, names: &str) -> String {
    shell(program, text).run(&format!("balancer_with_servers {names}")).says(0, &[]).out.clone()
}

#[test]
fn haproxy_keeps_every_other_line_and_a_new_server_gets_the_options_of_an_old_one() {
    assert_eq!(with_servers("haproxy", HAPROXY, "a,b"), HAPROXY);
    let first = "\tserver first 127.0.0.1:6443 check id 1 verifyhost first backup  # the oldest\n";
    let expected = HAPROXY.replace(first, "").replace("verifyhost b\n", "verifyhost b\n\tserver c 127.0.0.3:6443 check verifyhost c\n");
    assert_eq!(with_servers("haproxy", HAPROXY, "b,c"), expected);
    assert_eq!(with_servers("haproxy", &expected, "b,c"), expected);
    assert_eq!(with_servers("haproxy", &HAPROXY.replace('\n', "\r\n"), "b,c"), expected.replace('\n', "\r\n"));
}

#[test]
fn nginx_is_edited_by_statement() {
    let on_lines =
        "stream {\n  upstream api {\n    least_conn;\n    server 127.0.0.1:6443 max_fails=1; # a\n  }\n  server { listen 8443; }\n}\n";
    assert_eq!(with_servers("nginx", on_lines, "c"), on_lines.replace("1:6443 max_fails=1; # a", "3:6443 max_fails=1;"));
    let in_one = "stream { upstream api { server 127.0.0.1:6443; server 127.0.0.2:6443; } upstream web { server 127.0.0.1:80; } }\n";
    assert_eq!(with_servers("nginx", in_one, "b,c"), in_one.replace("2:6443", "3:6443").replace("1:6443", "2:6443"));
}

#[test]
fn a_file_without_the_api_is_refused_and_backends_that_lose_servers_are_reported() {
    shell("haproxy", "listen web\n  server a 127.0.0.1:80\n").run("balancer_assert_editable").says(97, &["a server with a control plane"]);
    let report = |text: &str| shell("haproxy", text).run("balancer_check_other_servers <<< a=127.0.0.1");
    report(HAPROXY).says(97, &["problem: backend/ingress: every server of it leaves"]);
    report(&HAPROXY.replace(":30443\n", ":30443\n  server w 10.0.0.21:30443\n")).says(0, &["note: backend/ingress"]);
}

#[test]
fn with_the_file_of_the_plan_each_lost_statement_is_reported() {
    let shell = shell("haproxy", "global\n  maxconn 9\nfrontend api\n  bind 10.0.0.100:8443\n  mode tcp\n");
    let ran = shell.run("printf 'frontend api\\n bind :8443\\n mode tcp\\n' | balancer_check_statements");
    assert!(!ran.says(97, &["problem: load-balancer-statement/bind", "note: load-balancer-statement/maxconn"]).err.contains("/mode"));
}

#[test]
fn the_files_that_a_configuration_names_are_found_but_not_those_of_the_system() {
    let shell = shell("haproxy", "");
    let ran = shell.run(
        "printf 'crt-base /srv/tls\\nbind :443 ssl crt shop.pem\\nerrorfile 503 \"/srv/503.http\" # /srv/no\\n' > file; daemon_references file
        echo 'script \"/usr/bin/env\" /etc/hosts /dev/null' > file; daemon_named_files file",
    );
    assert_eq!(ran.out, "file /srv/503.http\nfile /srv/tls\ntree /srv/tls/shop.pem\n");
}
