# shellcheck shell=bash
# kube-vip as a static pod. Names of settings: pkg/kubevip/config_envvar.go of kube-vip v0.6 to v1.2.

# kube_vip_setting NAME: prints a variable of the pod, from a manifest in block or flow style.
kube_vip_setting() {
  tr -d "\"'\r" < "$PLAN_KUBE_VIP_MANIFEST" | sed 's/#.*//; s/{/ - /g; s/[][},]/ /g' | tr -s ' \t' '\n' | awk -v name="$1" '
    function finish() { if (own && value != "") print value; own = 0; value = "" }
    $0 == "-" { finish() } last == "name:" && $0 == name { own = 1 } last == "value:" { value = $0 } { last = $0 } END { finish() }'
}

# kube_vip_runs: a DaemonSet of kube-vip for Services has the same command line, and lacks cp_enable.
kube_vip_runs() {
  local pid pids
  pids=$(kube_vip_pids) || exit
  for pid in $pids; do
    if grep -qsizx cp_enable=true "/proc/$pid/environ"; then return; fi
  done
  return 1
}

# kube_vip_assert_runs
kube_vip_assert_runs() { kube_vip_runs || fail 'kube-vip to run' 'no process'; }

# kube_vip_assert_expected: ARP mode with leader election, and a manifest that fits another machine.
kube_vip_assert_expected() {
  local name value
  assert_files "$PLAN_KUBE_VIP_MANIFEST"
  kube_vip_assert_runs
  value=$(kube_vip_setting address; kube_vip_setting vip_address)
  grep -qixF "$PLAN_VIP" <<< "$value" || fail "kube-vip with the address $PLAN_VIP" "${value:-none}"
  for name in vip_arp cp_enable vip_leaderelection; do
    value=$(kube_vip_setting "$name")
    [ "${value,,}" = true ] || fail "kube-vip with $name=true" "${value:-no value}"
  done
  if [ -n "$(kube_vip_setting vip_nodename)" ] || grep -qwF "$THIS_ADDRESS" "$PLAN_KUBE_VIP_MANIFEST"; then
    fail 'kube-vip with a manifest for any machine' "the name or address of $THIS_HOST in it"
  fi
  grep -qE 'path: "?/etc/kubernetes/(super-)?admin\.conf' "$PLAN_KUBE_VIP_MANIFEST" || fail 'kube-vip with admin.conf' 'another kubeconfig'
}

# kube_vip_assert_possible SERVER NAME: on the workstation.
kube_vip_assert_possible() { on_machine "$2" network_assert_direct_route "$PLAN_VIP"; }

# kube_vip_assert_serves NAMES URL: on the workstation.
kube_vip_assert_serves() { vip_assert_holder "$1"; api_assert_ready "$2" kubernetes; }

# kube_vip_start SERVER NAME: on the workstation. The interface may have another name. Only the machine that ran `kubeadm init` has super-admin.conf
# (kube-vip#684).
kube_vip_start() {
  local manifest networks
  manifest=$(on_machine "$2" existing_paths "$PLAN_KUBE_VIP_MANIFEST")
  if [ -n "$manifest" ]; then return; fi
  networks=$(on_machine "$1" machine_networks)
  manifest=$(on_machine "$1" cat "$PLAN_KUBE_VIP_MANIFEST")
  manifest=$(into_machine "$2" machine_adapt "$networks" <<< "$manifest")
  install_text "$2" "$PLAN_KUBE_VIP_MANIFEST" "${manifest//super-admin.conf/admin.conf}"
}

# kube_vip_stop: a pod that is killed leaves the address behind (kube-vip#996).
kube_vip_stop() {
  rm -f "$PLAN_KUBE_VIP_MANIFEST"
  wait_until 90 2 negate kube_vip_runs || fail 'kube-vip to stop within 90 s' 'its process'
  ip addr flush to "$PLAN_VIP"
}
