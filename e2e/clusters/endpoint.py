"""keepalived and a load balancer in front of the API servers, with the values of docs/ha-considerations.md in kubernetes/kubeadm."""

from __future__ import annotations

from collections.abc import Sequence

from ..lab.machines import Machine


def keepalived(candidates: Sequence[Machine], address: str, port: int) -> None:
    for index, machine in enumerate(candidates):
        machine.write("/etc/keepalived/check_apiserver.sh", f"#!/bin/sh\nexec curl -sfk --max-time 2 -o /dev/null https://localhost:{port}/healthz\n", "0755")
        configuration = f"""\
global_defs {{
  router_id LVS_DEVEL
}}
vrrp_script check_apiserver {{
  script "/etc/keepalived/check_apiserver.sh"
  interval 3
  weight -2
  fall 10
  rise 2
}}
vrrp_instance VI_1 {{
  state {"BACKUP" if index else "MASTER"}
  interface eth0
  virtual_router_id 51
  priority {100 if index else 101}
  authentication {{
    auth_type PASS
    auth_pass 42
  }}
  virtual_ipaddress {{
    {address}
  }}
  track_script {{
    check_apiserver
  }}
}}
"""
        machine.write("/etc/keepalived/keepalived.conf", configuration)
        machine.run("systemctl enable -q --now keepalived")


def keepalived_without_check(candidates: Sequence[Machine], address: str, interface: str, router_id: int) -> None:
    """The least that holds an address: no health check, and no preemption."""
    for index, machine in enumerate(candidates):
        settings = ["state BACKUP", f"interface {interface}", f"virtual_router_id {router_id}", f"priority {100 - 10 * index}", "advert_int 1", "nopreempt"]
        blocks = ["authentication {", "auth_type PASS", "auth_pass s3cret", "}", "virtual_ipaddress {", address, "}"]
        machine.write("/etc/keepalived/keepalived.conf", "\n".join(["vrrp_instance VI_1 {", *settings, *blocks, "}", ""]))
        machine.run("systemctl enable -q --now keepalived")


def haproxy_configuration(servers: dict[str, str], port: int) -> str:
    """`servers` has the address of each by its name."""
    return f"""\
global
  log stdout format raw local0
  daemon
defaults
  log global
  option redispatch
  retries 1
  timeout connect 5s
  timeout client 35s
  timeout server 35s
  timeout check 10s
frontend apiserver
  bind *:{port}
  mode tcp
  default_backend apiserverbackend
backend apiserverbackend
  option httpchk
  http-check connect ssl
  http-check send meth GET uri /healthz
  http-check expect status 200
  mode tcp
  balance roundrobin
""" + "".join(f"  server {name} {address}:6443 check verify none\n" for name, address in servers.items())


def haproxy(servers: Sequence[Machine], port: int, on: Sequence[Machine] = ()) -> None:
    """In front of `servers`, and on each of them unless `on` is given."""
    configuration = haproxy_configuration({server.name: server.address for server in servers}, port)
    for machine in on or servers:
        machine.write("/etc/haproxy/haproxy.cfg", configuration)
        machine.run("systemctl enable -q haproxy; systemctl reload-or-restart haproxy")


def nginx(servers: Sequence[Machine], port: int, behind: Sequence[Machine]) -> None:
    upstreams = " ".join(f"server {server.address}:6443;" for server in behind)
    configuration = f"""\
include /etc/nginx/modules-enabled/*.conf;
pid /run/nginx.pid;
events {{ worker_connections 1024; }}
stream {{
  upstream apiservers {{ {upstreams} }}
  server {{
    listen {port};
    proxy_connect_timeout 2s;
    proxy_pass apiservers;
  }}
}}
"""
    for machine in servers:
        machine.write("/etc/nginx/nginx.conf", configuration)
        machine.run("systemctl enable -q nginx; systemctl restart nginx")


def install_packages(machine: Machine, *services: str) -> None:
    """What `apt install` leaves on Debian: the services are enabled and started, with the configuration of the package."""
    machine.run(f"systemctl enable -q --now {' '.join(services)}")
