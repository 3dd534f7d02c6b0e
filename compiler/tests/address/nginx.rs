//! nginx that leads to the API: whatever else it serves stops the plan before anything changes, on machines that stay and on those that leave.

use super::machine::Machine;
use super::{SWAP, script, step};
use crate::calls::lines;
use crate::kubeadm::compiled::in_order;

const HEAD: &str = "user root;\npid /run/nginx.pid;\ninclude /etc/nginx/modules-enabled/*.conf;\nevents {}\n";

/// In place of the paths that are compiled into nginx, which are not below the machine's directory.
const OWN_FILES: &str = "access_log off; client_body_temp_path /run/body; proxy_temp_path /run/proxy; fastcgi_temp_path /run/fastcgi; \
                         uwsgi_temp_path /run/uwsgi; scgi_temp_path /run/scgi;";

/// As people write it into the file of their distribution.
const API: &str = "    upstream apiserver {   # three of them
        least_conn;
        server 192.0.2.11:6443 max_fails=0;
        server 192.0.2.12:6443;
    }
    server {
        listen 443; listen [::]:443 so_keepalive=on;
        proxy_pass apiserver;
        proxy_timeout 24h;
        error_log  /var/log/api.log;
    }
";

/// The page that Debian's package brings, and that of nginx' own packages.
const PAGES: [&str; 2] = [
    "server {\n    listen 80 default_server;\n    listen [::]:80 default_server;\n    root /var/www/html;\n    index index.html index.nginx-debian.html;\n    \
     server_name _;\n    location / {\n\t\t# Debian's comments are indented by tabs\n        try_files $uri $uri/ =404;\n    }\n}\n",
    "server {\n    listen 80;\n    server_name localhost;\n    location / {\n        root /usr/share/nginx/html;\n        index index.html;\n    }\n    \
     error_page 500 502 /50x.html;\n    location = /50x.html {\n        root /usr/share/nginx/html;\n    }\n}\n",
];

/// With blocks of `stream` and `http`, and the API among the first.
fn with(stream: &str, http: &str) -> Machine {
    let machine = Machine::new();
    machine.write("var/log/nginx/error.log", "");
    machine.write("var/www/html/index.nginx-debian.html", "Welcome to nginx!");
    machine.write("usr/share/nginx/html/index.html", "Welcome to nginx!");
    machine.write("etc/nginx/sites-enabled/default", http);
    machine.write(
        "etc/nginx/nginx.conf",
        &format!("{HEAD}http {{ {OWN_FILES} include /etc/nginx/sites-enabled/*; }}\nstream {{\n{API}{stream}}}\n"),
    );
    machine.write("units/nginx", "active\nenabled\n");
    machine
}

/// The command that looks at a load balancer: a stays, c leaves.
fn looks_at(machine: &str) -> &'static str {
    script(&step(SWAP, "10-prepare/virtual-ip").preconditions, machine, "balancer_assert_only_api")
}

#[test]
fn as_root_a_load_balancer_of_the_api_is_no_obstacle_nor_is_the_page_of_a_distribution() {
    for page in ["", PAGES[0], PAGES[1]] {
        for name in ["a", "c"] {
            with("", page).succeeds(looks_at(name));
        }
    }
}

#[test]
fn as_root_whatever_else_nginx_serves_is_found_before_anything_changes() {
    let stream = [
        ("    server { listen 80; proxy_pass 192.0.2.30:80; }\n", "server at 80, which routes to 192.0.2.30:80"),
        (
            "    upstream db { server 192.0.2.31:5432; }\n    server { listen 5432; proxy_pass db; }\n",
            "server at 5432, which routes to db, upstream db",
        ),
        ("    server { listen 192.0.2.11:443; proxy_pass 192.0.2.30:443; }\n", "server at 192.0.2.11:443, which routes to 192.0.2.30:443"),
        ("    server { listen 53 udp; proxy_pass apiserver; }\n", "server at 53 udp, which routes to apiserver"),
    ];
    let http = [
        ("server { listen 8080; server_name shop.example.org; return 204; }", "server at 8080, shop.example.org"),
        ("server { listen 80; root /var/www/html; location /status { stub_status; } }", "server at 80"),
    ];
    let cases = stream.map(|(text, found)| (with(text, ""), found)).into_iter().chain(http.map(|(text, found)| (with("", text), found)));
    for (machine, found) in cases {
        for name in ["a", "c"] {
            let said = machine.fails(looks_at(name));
            assert!(
                said.contains(&format!("expected nginx to serve only the API from /etc/nginx/nginx.conf, found {found}")),
                "{name}: {said}"
            );
        }
    }
}

/// The plan's own file would let everybody in.
#[test]
fn as_root_rules_about_who_may_come_are_found() {
    let machine = with("", "");
    let guarded = API.replace("proxy_timeout 24h;", "allow 192.0.2.0/24; deny all;");
    machine.write("etc/nginx/nginx.conf", &format!("{HEAD}stream {{\n{guarded}}}\n"));
    let said = machine.fails(looks_at("a"));
    assert!(said.contains("which routes to apiserver with allow 192.0.2.0/24"), "{said}");
}

#[test]
fn as_root_a_page_that_somebody_has_made_is_a_service() {
    let machine = with("", PAGES[0]);
    machine.write("var/www/html/price list.html", "");
    assert!(machine.fails(looks_at("c")).contains("found page /var/www/html/price list.html"));
}

#[test]
fn as_root_nginx_that_does_not_lead_to_the_api_is_found() {
    let machine = with("", "");
    machine.write("etc/nginx/nginx.conf", HEAD);
    assert!(machine.fails(looks_at("a")).contains("expected nginx to forward port 443"));
}

/// Packages of Debian start nginx with their page as soon as they are installed.
#[test]
fn as_root_a_newcomer_may_serve_the_page_of_its_distribution_and_nothing_else() {
    let prepare = script(&step(SWAP, "10-prepare/d").preconditions, "d", "balancer_assert_possible");
    let machine = with("", PAGES[0]);
    assert!(machine.fails(prepare).contains("server at 443"), "another cluster's API");
    machine.write("etc/nginx/nginx.conf", &format!("{HEAD}http {{ {OWN_FILES} include /etc/nginx/sites-enabled/*; }}\n"));
    machine.succeeds(prepare);
    machine.write("listens", "State\nLISTEN 0 511 0.0.0.0:443 users:((\"nginx\",pid=9))\n");
    assert!(machine.fails(prepare).contains("expected port 443 to be free"), "by an nginx in a container");
}

/// Where only one file is the plan's, the others are none of its business.
#[test]
fn as_root_a_file_of_the_plan_has_nothing_but_the_api() {
    let spec = SWAP.replace("{port: 443}", "{port: 443, configuration: included}");
    let looks = |machine: &str| script(&step(&spec, "10-prepare/virtual-ip").preconditions, machine, "balancer_assert_only_api");
    let machine = with("    server { listen 80; proxy_pass 192.0.2.30:80; }\n", "server { listen 8080; }");
    machine.write("etc/nginx/stream.d/kube-apiserver.conf", API);
    machine.succeeds(looks("a"));
    machine.succeeds(looks("c"));
    machine.write("etc/nginx/stream.d/kube-apiserver.conf", &format!("{API}server {{ listen 5432; proxy_pass 192.0.2.31:5432; }}\n"));
    for name in ["a", "c"] {
        let said = machine.fails(looks(name));
        assert!(said.contains("only the API from /etc/nginx/stream.d/kube-apiserver.conf") && said.contains("server at 5432"), "{said}");
    }
}

/// Where the address does not move, no earlier step has looked.
#[test]
fn as_root_nginx_that_serves_others_is_neither_configured_anew_nor_ended() {
    let spec = SWAP.replace("virtualIp: [a, b, c]", "virtualIp: [a, b]").replace("virtualIp: [a, b, d]", "virtualIp: [a, b]");
    let removal = &step(&spec, "70-remove-nodes/c").run;
    in_order(&lines(removal), &["c: balancer_retire check\n", "c: kubeadm_leave"]);
    let removed = script(removal, "c", "balancer_retire");
    let led_elsewhere = script(&step(&spec, "47-start-load-balancers/a").preconditions, "a", "balancer_assert_only_api");
    let machine = with("    server { listen 80; proxy_pass 192.0.2.30:80; }\n", "");
    assert!(machine.fails(removed).contains("server at 80") && machine.fails(led_elsewhere).contains("server at 80"));
    assert_eq!(machine.read("asked"), "cat nginx\n");
}
