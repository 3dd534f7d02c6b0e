# shellcheck shell=bash
# Checks the network between a machine that joins and one that runs, before anything listens on the new one.

# network_assert_open NAME PORT...: from this machine. A closed port refuses the connection, unless a firewall drops or rejects it.
network_assert_open() {
  local port answer
  for port in "${@:2}"; do
    if answer=$(LC_ALL=C tcp_connects "$(machine_address "$1")" "$port" 2>&1) || [[ $answer == *'Connection refused'* ]]; then continue; fi
    finding problem "port/$1/$port" "expected a TCP connection from $THIS_HOST to $1 port $port to be accepted or refused, found it filtered; open $port/tcp"
  done
}

# network_interface ADDRESS: prints the interface through which this machine reaches the address.
network_interface() { ip -o route get "$1" | sed -n 's/.* dev \([^ ]*\).*/\1/p'; }

# network_assert_direct_route ADDRESS: this machine is in the network of the address.
network_assert_direct_route() {
  local route
  route=$(ip -o route get "$1")
  [[ $route == *' dev '* && $route != *' via '* ]] || fail "a direct route from $THIS_HOST to $1" "${route:-none}" 'connect the machine to that network'
}

# network_check_interface NAME USER
network_check_interface() {
  local names
  names=$(ip -o link show | awk -F '[:@] *' '{ print $2 }')
  grep -qxF "$1" <<< "$names" || finding problem "interface/$THIS_HOST/$1" \
    "expected the interface $1, which $2 names, found only $names; change that setting, or rename the interface"
}

# network_mtu NAME: prints the MTU towards the machine.
network_mtu() {
  local interface
  interface=$(network_interface "$(machine_address "$1")")
  ip -o link show dev "$interface" | sed -n 's/.* mtu \([0-9]*\).*/\1/p'
}

# network_check_packet_size NAME MTU: packets of the other machine's size arrive whole. The headers of IP and ICMP take 28 bytes, or 48 with IPv6.
network_check_packet_size() {
  local address headers=28
  address=$(machine_address "$1")
  if [[ $address == *:* ]]; then headers=48; fi
  assert_number "the MTU of $1" "$2"
  command -v ping > /dev/null && address_responds "$address" 1 || return 0
  ping -c 1 -w 3 -M 'do' -s "$(($2 - headers))" "$address" > /dev/null 2>&1 || finding problem "mtu/$THIS_HOST" \
    "expected packets of $2 bytes, the MTU of $1, to reach it, found no reply (the MTU here is $(network_mtu "$1")); correct the MTU of interface or switch"
}

# network_vxlan_ports: prints the UDP ports of the pod network on this node.
network_vxlan_ports() { ip -d -o link show type vxlan | sed -n 's/.* dstport \([0-9]*\).*/\1/p' | sort -u; }

# network_unclaimed_datagrams: prints how many have passed the firewall to a port without a listener (RFC 4113, udpNoPorts).
network_unclaimed_datagrams() { cat /proc/net/snmp* | awk '$1 == "Udp:" && $3 + 0 { n += $3 } $1 == "Udp6NoPorts" { n += $2 } END { print n + 0 }'; }

# network_send_datagrams NAME PORT: sends 20.
network_send_datagrams() {
  local address _
  address=$(machine_address "$1")
  for _ in {1..20}; do echo replank > "/dev/udp/$address/$2"; done
}

# network_check_vxlan NODE NAME: on the workstation. A pod on a node without this port starts, and reaches no other node.
network_check_vxlan() {
  local port ports own before after
  ports=$(on_machine "$1" network_vxlan_ports)
  if [ -z "$ports" ]; then return; fi
  own=$(on_machine "$2" network_vxlan_ports)
  if [ -n "$own" ]; then return; fi
  for port in $ports; do
    before=$(on_machine "$2" network_unclaimed_datagrams)
    on_machine "$1" network_send_datagrams "$2" "$port"
    after=$(on_machine "$2" network_unclaimed_datagrams)
    assert_number "the UDP counter of $2" "$before"
    assert_number "the UDP counter of $2" "$after"
    [ "$((after - before))" -ge 15 ] ||
      finding problem "port/$2/$port" "expected UDP from $1 to $2 port $port, which the pod network uses, found it filtered; open $port/udp"
  done
}

# network_check NODE NAME PORT...: on the workstation.
network_check() {
  local mtu
  soft on_machine "$1" network_assert_open "${@:2}"
  soft network_check_vxlan "$1" "$2"
  mtu=$(on_machine "$1" network_mtu "$2")
  on_machine "$2" network_check_packet_size "$1" "$mtu"
}

# network_check_vrrp: advertisements for the virtual IP pass the firewall. Otherwise keepalived here would take the address too. They go to
# 224.0.0.18 or ff02::12, with the IP protocol 112 (RFC 5798, 5.1). Today's candidates may use unicast, so the caller checks that first.
network_check_vrrp() {
  local python
  python=$(type -P python3 /usr/libexec/platform-python python | sed -n 1p || true)
  if [ -z "$python" ]; then finding note "vrrp/$THIS_HOST" 'VRRP was not tested, which needs Python; make sure that the IP protocol 112 is open'; return; fi
  timeout 5 "$python" -c 'import socket as s, struct, sys
address, index, router = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
is_v6 = ":" in address
raw = s.socket(s.AF_INET6 if is_v6 else s.AF_INET, s.SOCK_RAW, 112)
if is_v6: raw.setsockopt(s.IPPROTO_IPV6, s.IPV6_JOIN_GROUP, s.inet_pton(s.AF_INET6, "ff02::12") + struct.pack("I", index))
else: raw.setsockopt(s.IPPROTO_IP, s.IP_ADD_MEMBERSHIP, s.inet_aton("224.0.0.18") + s.inet_aton(address))
while bytearray(raw.recv(512))[1 if is_v6 else 21] != router: pass' \
    "$THIS_ADDRESS" "$(ip -o addr show to "$THIS_ADDRESS" | sed -n '1s/:.*//p')" "$PLAN_KEEPALIVED_ROUTER_ID" || finding problem "vrrp/$THIS_HOST" \
    "expected a VRRP advertisement for the router id $PLAN_KEEPALIVED_ROUTER_ID within 5 s, found none; open the IP protocol 112 for multicast"
}

# network_check_proxy HOST...: kubeadm sends its requests through the proxy of its environment, and passes that on to the static pods. It takes
# names, domains, addresses and networks in no_proxy (golang.org/x/net/http/httpproxy). Networks of IPv6 are not compared here.
network_check_proxy() {
  local proxied
  [ -n "${HTTPS_PROXY:-${https_proxy:-}}" ] || return 0
  proxied=$(printf '%s\n' "$@" | list=${NO_PROXY:-${no_proxy:-}} awk '
    function number(address,   part) { split(address, part, "."); return ((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4] }
    {
      for (i = split(ENVIRON["list"], entries, / *, */); i > 0; i--) {
        entry = entries[i]; sub(/^[*]?[.]/, "", entry); if (entry !~ /:.*:/) sub(/:[0-9]+$/, "", entry)
        if (split(entry, net, "/") == 2) {
          for (size = 1; net[2]++ < 32;) size *= 2
          if (/:/ || /^[0-9.]+$/ && int(number($0) / size) == int(number(net[1]) / size)) next
        } else if (entry == "*" || entry == $0 || substr($0, length($0) - length(entry)) == "." entry) next
      }
      print
    }')
  [ -z "$proxied" ] || finding problem "proxy/$THIS_HOST" "expected no proxy for $proxied, found https_proxy; add that to no_proxy in /etc/environment"
}

# check_selinux_boolean PROGRAM BOOLEAN: without it, the policy keeps the program from the port of the API (fedora-selinux/selinux-policy,
# keepalived.te, rhcs.te and apache.te).
check_selinux_boolean() {
  local found
  found=$(selinux_mode)
  if [ "$found" != Enforcing ]; then return; fi
  # A policy without the boolean does not confine the program.
  found=$(LC_ALL=C getsebool "$2" 2>&1) || [[ $found == *'Error getting active value'* ]] || fail "the SELinux boolean $2" "$found"
  if [[ $found != *' off' ]]; then return; fi
  finding problem "selinux/$THIS_HOST/$2" "expected SELinux to let $1 connect to the API, found $2 off; run: setsebool -P $2 on"
}
