# shellcheck shell=bash
# A cluster is the UID of its namespace kube-system, and a machine is its machine ID. The first step compares the machines with their Node objects, and
# notes both in the record. Every later change compares them again. Clones have equal IDs, so each machine also gets a file with its name.

# cluster_uid URL: on the workstation. Releases before v1.3 may have no kube-system.
cluster_uid() {
  local uid namespace=kube-system
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then namespace=default; fi
  uid=$(kube_at "$1" get namespace "$namespace" -o jsonpath='{.metadata.uid}' < /dev/null) || fail "the UID of the namespace $namespace at $1" 'the error above'
  [[ $uid =~ ^[A-Za-z0-9-]+$ ]] || fail "the UID of the namespace $namespace at $1" "${uid:-none}"
  echo "$uid"
}

# cluster_compare_uid UID: with the record. A run that began without the API has compared the CA certificate instead, and notes the first UID.
cluster_compare_uid() {
  local noted
  noted=$(exec cat "$(record_directory)/cluster-uid") || exit 97
  if [ "$noted" = unknown ]; then save_output "$(record_directory)/cluster-uid" echo "$1"; return; fi
  [ "$1" = "$noted" ] || fail "the cluster of this run (UID $noted)" "another one (UID $1)" 'check the kubeconfig, its context and the network that you are in'
}

# cluster_assert_identity URL: before every change through the API.
cluster_assert_identity() {
  local found
  [ -e "$(record_directory)/cluster-uid" ] || return 0
  found=$(cluster_uid "$1") || exit
  cluster_compare_uid "$found"
}

# cluster_assert_identity_if_ready URL: before a step or its rollback, which may have to start the API again. Its machines are compared in any case.
cluster_assert_identity_if_ready() {
  local found
  [ -e "$(record_directory)/cluster-uid" ] || return 0
  if found=$(cluster_uid "$1" 2> /dev/null); then
    cluster_compare_uid "$found"
  elif (api_assert_ready "$1") 2> /dev/null; then
    cluster_assert_identity "$1"
  fi
}

# machine_id: on a machine. The kubelet reports the first of these files (cAdvisor, machine/info.go).
machine_id() {
  local file id
  for file in /etc/machine-id /var/lib/dbus/machine-id; do
    if [ -s "$file" ]; then id=$(< "$file") && printf %s "${id//[!A-Za-z0-9]/}"; return "$?"; fi
  done
}

# machine_noted_id NAME: on the workstation. Prints nothing for a machine that the record does not have.
machine_noted_id() { awk -v name="$1" '$1 == name { id = $2 } END { print id }' "$(record_directory)/machine-ids"; }

# machine_identity NAME [STEP]: on the workstation. Prints `RUN:ID` for the transport, or nothing while the identities are being noted.
machine_identity() {
  local record identity
  if [ "${REPLANK_ATTEMPT:-}" = read-only ] || [ "${2:-${PLAN_STEP:-}}" = 10-prepare/workstation ] || [ -n "${MACHINE_IS_NEW:-}" ]; then return; fi
  record=$(record_directory)
  [ -e "$record/machine-ids" ] || return 0
  identity=$(exec awk -v name="$1" 'list == "run" && /^begun by .*, run [0-9]*$/ { run = run (runs++ ? " " : "") $NF }
    list == "ids" && $1 == name { id = $2 } END { print run ":" id }' list=run "$record/run" list=ids "$record/machine-ids") || exit 97
  [[ $identity =~ ^[0-9]+:[A-Za-z0-9]*$ ]] || fail "a run and a machine ID in $record" 'damaged files'
  echo "$identity"
}

# machine_assert_identity NAME IDENTITY: on a machine. After its clean-up, it has no backup directory.
machine_assert_identity() {
  local found directory advice='the address now leads to another machine: nothing was run there'
  [ -n "$2" ] || return 0
  directory=$(backup_directory) found=$(machine_id) || exit 97
  [ -z "${2#*:}" ] || [ "$found" = "${2#*:}" ] || fail "$1 with the machine ID ${2#*:}" "${found:-none} on $HOSTNAME" \
    "$advice. If $1 was reinstalled on purpose, write the new ID into the file machine-ids of the record"
  if [ -e "$directory/machine" ]; then found=$(< "$directory/machine"); [ "$found" = "$1" ] || fail "the machine $1" "$found" "$advice"; fi
  [ -e "$directory/run" ] || return 0
  found=$(< "$directory/run") found=${found##*$'\n'}
  [[ $found == *", run ${2%%:*}" ]] || fail "this run on $1" "that it was replaced by another (${found/#ended/a later migration})" \
    'its backups are no longer those of this plan: compile a new plan from the state of the cluster'
}

# machine_describe: on a machine. Prints its name, its ID and its addresses. kube-ipvs0 has the addresses of Services, which may be those of nodes.
machine_describe() {
  local id addresses
  id=$(machine_id)
  addresses=$(ip -o addr show | awk '$2 != "kube-ipvs0" { sub(/\/.*/, "", $4); printf "%s ", $4 }')
  echo "$THIS_HOST|$id| $addresses"
}

# machines_compare_with_nodes NODES_FILE: filters machine_describe into findings. The file has the machines that should be nodes. An ID that several
# nodes share proves nothing, and neither does such an address.
machines_compare_with_nodes() {
  local nodes columns='{.metadata.name}|{.status.nodeInfo.machineID}|{.status.addresses[?(@.type=="InternalIP")].address}'
  nodes=$(node_list -o jsonpath="{range .items[*]}$columns"'{"\n"}{end}')
  awk -F '|' -v failed=" $PLAN_FAILED_MACHINES " '
    function node_at(addresses, id,   list, i) {
      for (i = split(addresses, list, " "); i > 0; i--) if (holders[list[i]] == 1 && !differ(id, ids[holder[list[i]]])) return holder[list[i]]
    }
    function differ(one, other) { return one != "" && other != "" && one != other }
    function holds_one(addresses, wanted,   list, i) { for (i = split(wanted, list, " "); i > 0; i--) if (index(addresses, " " list[i] " ")) return 1 }
    part == "expected" { sub(/ .*/, ""); expected[$0] = 1; next }
    part == "nodes" && !index(failed, " " $1 " ") {
      gsub(/[^A-Za-z0-9]/, "", $2); ids[$1] = $2; sharing[$2]++; at[$1] = $3
      for (i = split($3, list, " "); i > 0; i--) { holder[list[i]] = $1; holders[list[i]]++ }
    }
    part != "machines" || NF != 3 { next }
    { other = node_at($3, $2) }
    !($1 in expected) && (other != "" || $1 in at) {
      print "problem member/" $1, "expected a machine that is no node, found the node " ($1 in at ? $1 : other) " of this cluster; do not reset it"
    }
    $1 in expected && $1 in at && (differ($2, ids[$1]) || ($2 == "" || sharing[$2] != 1) && !holds_one($3, at[$1])) {
      print "problem identity/" $1, "expected the machine of the node " $1 " (" at[$1] ") at its address in the spec, found",
        (other != "" && other != $1 ? "that of " other : "one with the machine ID " $2) "; correct the addresses under machines in the spec"
    }' part=expected "$1" part=nodes <(echo "$nodes") part=machines -
}

# workstation_assert_identities: each machine of the first step is the node of its name, or no node.
workstation_assert_identities() {
  for_each_machine "steps/$PLAN_STEP/machines" on_machine machine_describe | machines_compare_with_nodes "steps/$PLAN_STEP/nodes" | report_findings
}

# node_assert_identity NAME [ID]: before a drain. The Node object, which has this machine ID, still belongs to the machine that the step goes on to change.
node_assert_identity() {
  local noted found=${2:-}
  [ -e "$(record_directory)/machine-ids" ] || return 0
  if [ "$#" = 1 ]; then found=$(kube get node "$1" -o jsonpath='{.status.nodeInfo.machineID}'); fi
  noted=$(machine_noted_id "$1") found=${found//[!A-Za-z0-9]/}
  if [ -z "$noted" ] || [ -z "$found" ] || [ "$noted" = "$found" ]; then return; fi
  report_findings <<< "problem identity/$1 expected the node $1 with the machine ID $noted, found $found; the node is another machine than at the first step"
}

# machine_adopt NAME: on the workstation, after the operator has installed the machine. It gets a new identity, unless it is a node.
machine_adopt() {
  local MACHINE_IS_NEW=yes
  [ -e "$(record_directory)/machine-ids" ] || return 0
  on_machine "$1" machine_describe | machines_compare_with_nodes /dev/null | report_findings
  record_start_on "$1"
}
