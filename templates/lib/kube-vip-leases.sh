# shellcheck shell=bash
# Moves the addresses of kube-vip away from a machine, whether it runs as a static pod or as a DaemonSet. The addresses follow Leases: one for the API,
# one for all Services, or one for each (kube-vip v1.2.3, cmd/kube-vip.go and pkg/lease/lease.go).

# kube_vip_pids: on a machine.
kube_vip_pids() { process_ids -f '^([^ ]*/)?kube-vip .*manager'; }

# kube_vip_describe: on a machine. Prints `runs` for each process, `lease VARIABLE NAME` for its Leases, and its `address`, `port` and `interface`.
kube_vip_describe() {
  local pid pids
  pids=$(kube_vip_pids) || exit
  for pid in $pids; do
    { tr '\0' '\n' < "/proc/$pid/environ" || true; } 2> /dev/null | awk -F = '
      { value[$1] = $2 }
      END {
        print "runs"
        if (value["vip_interface"] != "") print "interface", value["vip_interface"]
        if (tolower(value["svc_enable"]) == "true") print "lease svc_enable", (value["svc_leasename"] == "" ? "plndr-svcs-lock" : value["svc_leasename"])
        if (tolower(value["cp_enable"]) != "true") exit
        print "lease cp_enable", (value["vip_leasename"] == "" ? "plndr-cp-lock" : value["vip_leasename"])
        print "address", (value["address"] == "" ? value["vip_address"] : value["address"])
        print "port", (value["port"] == "" ? 6443 : value["port"])
      }'
  done
}

# kube_vip_have_ended PIDS: on a machine.
kube_vip_have_ended() {
  local pid
  for pid in $1; do if [ -e "/proc/$pid" ]; then return 1; fi; done
}

# kube_vip_terminate: on a machine. After SIGTERM, kube-vip deletes its addresses and releases its Leases.
kube_vip_terminate() {
  local pid pids
  pids=$(kube_vip_pids)
  for pid in $pids; do kill -TERM "$pid" || true; done
  wait_until 15 0.2 kube_vip_have_ended "$pids" || echo 'kube-vip has not ended within 15 s' >&2
}

# kube_vip_held_leases NAME DESCRIPTION: on the workstation. Prints namespace, name and variable of the Leases that the node holds.
kube_vip_held_leases() {
  local leases
  leases=$(kube get leases -A --field-selector='metadata.namespace!=kube-node-lease' \
    -o jsonpath='{range .items[*]}{.metadata.namespace} {.metadata.name} {.spec.holderIdentity}{"\n"}{end}') || fail 'the Leases' 'the error above'
  awk -v node="$1" 'list == "own" { if ($1 == "lease") variable[$3] = $2; next }
    ($3 == node || index(node, $3 ".") == 1) && ($2 in variable || $2 ~ /^kubevip-/) { print $1, $2, ($3 == node ? variable[$2] : "") }' \
    list=own <(echo "$2") list=leases - <<< "$leases"
}

# kube_vip_successor NAME PREFERRED NAMESPACE VARIABLE: on the workstation. Prints another node whose kube-vip is Ready and takes part in that election.
kube_vip_successor() {
  local columns='{.spec.nodeName}|{.status.conditions[?(@.type=="Ready")].status}|{.spec.containers[*].env[?(@.name=="'$4'")].value}'
  kube -n "$3" get pods -o jsonpath="{range .items[*]}$columns{\"\\n\"}{end}" | awk -F '|' -v own="$1" -v preferred="$2" '
    $1 != own && $2 == "True" && tolower($3) == "true" && (found == "" || $1 == preferred) { found = $1 } END { print found }'
}

# kube_vip_lease_state NAMESPACE LEASE: on the workstation.
kube_vip_lease_state() { kube -n "$1" get lease "$2" -o jsonpath='{.spec.holderIdentity} {.spec.renewTime}'; }

# kube_vip_has_renewed NAMESPACE LEASE STATE
kube_vip_has_renewed() { local now; now=$(kube_vip_lease_state "$1" "$2") && [ "$now" != "$3" ]; }

# kube_vip_hand_over NAME PREFERRED NAMESPACE LEASE VARIABLE: on the workstation. The node that a Lease names takes the address at its next try, and the
# old holder keeps it until its renew deadline (k8s.io/client-go, tools/leaderelection: tryAcquireOrRenew). So there is no moment without a holder.
kube_vip_hand_over() {
  local successor state
  successor=$(kube_vip_successor "$1" "$2" "$3" "$5")
  [ -n "$successor" ] || return 0
  echo "kube-vip: the Lease $4 moves from $1 to $successor"
  state=$(kube -n "$3" patch lease "$4" --type merge -p "{\"spec\":{\"holderIdentity\":\"$successor\"}}" -o jsonpath='{.spec.holderIdentity} {.spec.renewTime}')
  wait_until 8 0.2 kube_vip_has_renewed "$3" "$4" "$state" || echo "kube-vip on $successor has not renewed the Lease $4 yet" >&2
}

# kube_vip_move_from NAME PREFERRED: on the workstation. The kubelet starts kube-vip again, which then leaves the Leases to their new holders.
kube_vip_move_from() {
  local description held namespace lease variable pids=() pid
  description=$(on_machine "$1" kube_vip_describe)
  [ -n "$description" ] || return 0
  save_output "$(record_file "$1.kube-vip")" true
  held=$(kube_vip_held_leases "$1" "$description")
  [ -n "$held" ] || return 0
  while read -r namespace lease variable; do
    if [ -n "$variable" ]; then kube_vip_hand_over "$1" "$2" "$namespace" "$lease" "$variable" < /dev/null & pids+=("$!"); fi
  done <<< "$held"
  for pid in ${pids[@]+"${pids[@]}"}; do wait "$pid"; done
  # The new holder adds the addresses after it has renewed the Lease.
  sleep 1
  on_machine "$1" kube_vip_terminate
}

# kube_vip_move NAMES PREFERRED: on the workstation.
kube_vip_move() {
  local name
  for name in ${1//,/ }; do kube_vip_move_from "$name" "$2"; done
}

# kube_vip_announces HOST: on a machine. Prints `yes` if its kube-vip has this address for the API.
kube_vip_announces() {
  local addresses description
  addresses=$(resolve_name "$1")
  description=$(kube_vip_describe)
  awk -v addresses=" $1 ${addresses//$'\n'/ } " '$1 == "address" && index(addresses, " " $2 " ") { print "yes"; exit }' <<< "$description"
}

# kube_vip_candidates HOST NAMES: on the workstation. Prints those of the machines whose kube-vip has this address for the API.
kube_vip_candidates() {
  local name found
  for name in ${2//,/ }; do
    found=$(on_machine "$name" kube_vip_announces "$1")
    if [ -n "$found" ]; then echo "$name"; fi
  done
}
