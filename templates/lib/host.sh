# shellcheck shell=bash
# Checks and settings of the operating system: ports, names, clock, processes and systemd units.

# assert_ports_free PORT...
assert_ports_free() (
  local port listener
  for port in "$@"; do
    listener=$(ss -ltnp "sport = :$port" | sed 1d)
    [ -z "$listener" ] || soft fail "port $port to be free" "the listener $listener" 'stop that service'
  done
)

# tcp_connects HOST PORT
# shellcheck disable=SC2016 # the inner shell expands them
tcp_connects() { timeout 5 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2"; }

# assert_reaches HOST PORT
assert_reaches() { tcp_connects "$1" "$2" || fail "a TCP connection from $THIS_HOST to $1 port $2" 'none' 'check routes and firewalls'; }

# assert_reaches_machines NAMES PORT...
assert_reaches_machines() (
  local name port
  for name in ${1//,/ }; do
    for port in "${@:2}"; do soft assert_reaches "$(machine_address "$name")" "$port"; done
  done
)

# machine_size: prints the number of processors, and the memory in KiB.
machine_size() {
  local processors
  processors=$(nproc)
  awk -v processors="$processors" '$1 == "MemTotal:" { print processors, $2 }' /proc/meminfo
}

# pod_network_interfaces: prints those that network plugins and kube-proxy create.
pod_network_interfaces() {
  ip -o link show | awk -F '[:@] *' '
    $2 ~ /^(cni0|flannel[.]1|flannel-(v6[.]1|wg|wg-v6)|vxlan(-v6)?[.]calico|cilium_(host|vxlan)|weave|kube-(bridge|dummy-if|ipvs0))$/ { print $2 }'
}

# pod_network_delete_interfaces
pod_network_delete_interfaces() {
  local name names
  names=$(pod_network_interfaces)
  for name in $names; do ip link delete "$name"; done
}

# assert_resolves NAME ADDRESS
assert_resolves() {
  local found
  found=$(resolve_name "$1")
  grep -qxF "$2" <<< "$found" || fail "$1 to resolve to $2" "${found:-no address}"
}

# assert_hostname: the host name is the name of the machine in the spec.
assert_hostname() {
  [ "$(hostname)" = "$THIS_HOST" ] || fail "the host name $THIS_HOST" "$(hostname)" "unless other services use it, run hostnamectl set-hostname $THIS_HOST"
}

# assert_clock NAMES: on the workstation. The clock of each machine differs from this one by at most two seconds.
assert_clock() {
  local name theirs skew
  for name in ${1//,/ }; do
    theirs=$(on_machine "$name" date +%s)
    assert_number "the time of $name" "$theirs"
    skew=$((theirs - $(date +%s)))
    [ "${skew#-}" -le 2 ] || fail "a clock skew of at most 2 s on $name" "${skew#-} s" 'use the same time servers on all machines'
  done
}

# hosts_write_block [FILE]: replaces the block of this cluster in /etc/hosts with the file, or removes it.
# shellcheck disable=SC2016 # an awk program
hosts_write_block() {
  replace_file /etc/hosts awk -v mark="# replank $PLAN_CLUSTER: " '
    FILENAME != "/etc/hosts" { print; next } $0 == mark "begin" { skip = 1 } !skip { print } $0 == mark "end" { skip = 0 }' /etc/hosts ${1:+"$1"}
  rm -f /etc/hosts.replank
}

# assert_no_cluster_services PORT...: nothing of the cluster listens here, or starts at the next boot.
assert_no_cluster_services() {
  assert_ports_free "$@"
  if service_is_enabled etcd; then fail 'etcd.service to be disabled' 'it enabled'; fi
}

# process_flags PID: prints the command line as lines of `name=value`. `--name` alone means `true`.
process_flags() {
  tr '\0' '\n' < "/proc/$1/cmdline" | awk '
    NR == 1 { next }
    /^--?[a-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }'
}

# unit_property UNIT PROPERTY
unit_property() { systemctl show -p "$2" "$1" | cut -d = -f 2-; }

# unit_pid UNIT
unit_pid() { unit_property "$1" MainPID | grep -x '[1-9][0-9]*' || fail "a process of $1.service" 'none' 'the unit must have that name'; }

# unit_started_since UNIT TIMESTAMP
unit_started_since() {
  local now
  now=$(unit_property "$1" ExecMainStartTimestampMonotonic) || fail "the start time of $1" 'no response from systemd'
  [ "$now" != "$2" ]
}

# unit_restart UNIT: waits until systemd has started a new process, but not until that is ready.
unit_restart() {
  local before
  before=$(unit_property "$1" ExecMainStartTimestampMonotonic)
  systemctl restart --no-block "$1"
  wait_until 120 2 unit_started_since "$1" "$before" || fail "a new process of $1 within 2 minutes" 'the old one'
}

# unit_fail UNIT EXPECTED FOUND: fails after the last lines of the log of the unit.
unit_fail() {
  journalctl --no-pager -u "$1" -n 40 >&2 || true
  fail "$2" "$3" 'see the log above'
}

# unit_wait_active UNIT SECONDS
unit_wait_active() {
  wait_until "$2" 2 service_runs "$1" || unit_fail "$1" "$1 to be active within $2 s" "the state $(systemctl is-active "$1" || true)"
}

# assert_same_settings PROGRAM KEY RUNNING PLANNED FILE...: compares lines of `name=value` in both directions. KEY is their place in the spec.
# A setting that the spec lacks is printed with the line of the files that matches it best.
assert_same_settings() {
  local setting unknown missing
  unknown=$(lines_without "$3" "$4")
  missing=$(lines_without "$4" "$3")
  [ -n "$unknown$missing" ] || return 0
  while IFS= read -r setting; do
    [ -z "$setting" ] || echo "not in the spec: $setting$({ grep -Hns -d skip '' -- "${@:5}" || true; } | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }')" >&2
  done <<< "$unknown"
  [ -z "$missing" ] || echo "only in the spec: ${missing//$'\n'/$'\n'only in the spec: }" >&2
  fail "$1 to run with the settings of the spec" 'the differences above' "correct $2 in the spec, or the settings on the machine"
}
