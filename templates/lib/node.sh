# shellcheck shell=bash
# Node objects and their pods. The workstation calls these.

# node_list OPTION...: `kubectl get nodes`. Every cluster has a node, so an empty list is an error.
node_list() {
  local found
  found=$(coalesce kube get nodes "$@") || fail 'the list of nodes' 'the error above'
  [ -n "$found" ] || fail 'the list of nodes' 'an empty response'
  echo "$found"
}

# node_names
node_names() { node_list --no-headers -o custom-columns=NAME:.metadata.name; }

# node_assert_absent NAME
node_assert_absent() {
  local names
  names=$(node_names)
  if grep -qxF "$1" <<< "$names"; then fail "no Node object called $1" 'one'; fi
}

# node_assert_unknown NAME: no node has its name or its address.
node_assert_unknown() {
  local nodes found
  nodes=$(node_list --no-headers -o 'custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address')
  found=$(awk -v name="$1" '$1 == name' <<< "$nodes")
  [ -z "$found" ] || fail "no Node object called $1" 'one'
  found=$(awk -v own=",$(machine_address "$1")," 'index("," $2 ",", own) { print $1 }' <<< "$nodes")
  [ -z "$found" ] || fail "no node with the address of $1" "$found" "$1 is a member of this cluster: do not reset it"
}

# node_assert_stays_absent NAME: if the machine cannot show that its kubelet has stopped. A kubelet that starts registers within ten seconds.
node_assert_stays_absent() { sleep 10; node_assert_absent "$1"; }

# kubelet_print_signs: on a machine. Prints what shows that a kubelet runs, or is about to start.
kubelet_print_signs() {
  local unit units state
  units=$(k3s_units | cut -d ' ' -f 1)
  for unit in kubelet $units; do
    state=$(unit_state "$unit")
    case $state in inactive | failed | unknown) ;; *) echo "$unit is $state" ;; esac
  done
  if port_is_served 10250; then echo 'a process listens on port 10250'; fi
}

# node_assert_gone NAME: of a machine that responds. Without a kubelet, nothing registers the node again.
node_assert_gone() {
  local signs
  signs=$(on_machine "$1" kubelet_print_signs)
  if [ -n "$signs" ]; then node_assert_stays_absent "$1"; else node_assert_absent "$1"; fi
}

# node_running_pods: prints the node and the kind of the owner of each.
node_running_pods() {
  pods_list 'pods?fieldSelector=status.phase%3DRunning' '{{.spec.nodeName}}{{range .metadata.ownerReferences}} {{.kind}}{{end}}{{"\n"}}'
}

# node_count_moving NAMES: filters node_running_pods into the number of pods that a drain of these nodes evicts.
node_count_moving() { awk -v names=",$1," 'index(names, "," $1 ",") && $2 != "DaemonSet" && $2 != "Node" { n++ } END { print n + 0 }'; }

# node_capacities NAME LEAVING: filters node_running_pods into how many more pods of this node each other node can take. A node takes none if it
# leaves too, is cordoned, or has a taint that this node lacks.
node_capacities() {
  local nodes
  nodes='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}'
  nodes=$(node_list -o jsonpath="$nodes" < /dev/null)
  awk -v own="$(awk -v name="$1" '$1 == name' <<< "$nodes") " -v leaving=",$2," '
    list == "nodes" && !index(leaving, "," $1 ",") && $3 != "true" {
      for (i = 3; i <= NF; i++) if ($i ~ /:(NoSchedule|NoExecute)$/ && !index(own, " " $i " ")) next
      room[$1] = $2
    }
    list == "pods" && ($1 in room) { room[$1]-- }
    END { for (name in room) if (room[name] > 0) print room[name] }' list=nodes <(echo "$nodes") list=pods -
}

# node_assert_capacity NAME LEAVING: the other nodes can take the pods of this one.
node_assert_capacity() {
  local pods moving room
  pods=$(node_running_pods)
  moving=$(node_count_moving "$1" <<< "$pods")
  room=$(node_capacities "$1" "$2" <<< "$pods" | awk '{ sum += $1 } END { print sum + 0 }')
  [ "$moving" -le "$room" ] || fail "capacity for the $moving pods of $1 on other nodes" "capacity for $room"
  echo "$moving pods move; the other nodes have capacity for $room"
}

# node_assert_no_volumes NAME [CLAIMS]: no PersistentVolume is bound to the node, except those of the claims (`namespace/name`).
node_assert_no_volumes() {
  local RECORDS bound
  # shellcheck disable=SC2034 # workloads_query reads it
  RECORDS=$(echo "drained|$1"; tr , '\n' <<< "${2:-}" | sed 's/^/recreated|/'; workloads_objects nodes,persistentvolumes)
  bound=$(workloads_bound_volumes | cut -d ' ' -f 1)
  [ -z "$bound" ] || fail "no local PersistentVolume on $1" "$bound"
}

# node_cordon NAMES: records which of them were schedulable, so that the rollback uncordons no others.
node_cordon() {
  local open names file
  file=$(record_file cordoned)
  open=$(node_list --no-headers -o custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable |
    awk -v names=",$1," '$2 != "true" && index(names, "," $1 ",") { print $1 }')
  save_output "$file" sort -u <<< "$(cat "$file" 2> /dev/null || true)"$'\n'"$open"
  mapfile -t names <<< "$open"
  if [ -n "$open" ]; then kube cordon "${names[@]}"; fi
}

# node_cordoned_of FILE: prints the nodes in the file that are cordoned.
node_cordoned_of() {
  node_list --no-headers -o custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable |
    awk 'list == "file" { listed[$1] = 1; next } $1 in listed && $NF == "true" { print $1 }' list=file "$1" list=nodes -
}

# node_uncordon: the rollback of node_cordon. It is one call, because an interrupted command has ten seconds. kubectl goes on after a node that fails,
# and still exits with 0 (k8s.io/kubectl, pkg/cmd/drain: RunCordonOrUncordon).
node_uncordon() {
  local found names file
  file=$(record_file cordoned)
  [ -e "$file" ] || return 0
  found=$(node_names | awk 'list == "file" { listed[$1] = 1; next } $1 in listed' list=file "$file" list=nodes -)
  mapfile -t names <<< "$found"
  if [ -n "$found" ]; then kube uncordon "${names[@]}"; fi
  found=$(node_cordoned_of "$file")
  [ -z "$found" ] || fail 'to uncordon all nodes that this step cordoned' "that these are left: $found" 'run the rollback'
  rm -f "$file"
}

# node_delete NAME
node_delete() { kube delete node "$1" --ignore-not-found; }

# node_wait_ready NAME
node_wait_ready() {
  kube --request-timeout=0 wait --for=condition=Ready "node/$1" --timeout=60s || fail "the node $1 to be Ready" 'the error above'
}

# node_lease NAME: prints when the kubelet last renewed its Lease.
node_lease() { kube -n kube-node-lease get lease "$1" --ignore-not-found -o jsonpath='{.spec.renewTime}'; }

# node_lease_changed NAME TIME
node_lease_changed() { local now; now=$(node_lease "$1") && [ -n "$now" ] && [ "$now" != "$2" ]; }

# node_wait_reported NAME: a node stays Ready for 40 s after the last report of its kubelet. A renewed Lease shows that the running kubelet
# reaches the API.
node_wait_reported() {
  local before
  before=$(node_lease "$1")
  wait_until 120 2 node_lease_changed "$1" "$before" || fail "the kubelet of $1 to renew its Lease within 2 minutes" "the time ${before:-none}"
  node_wait_ready "$1"
}

# node_leases: prints the name of each node and when its kubelet last renewed its Lease, except for machines that have failed.
node_leases() {
  local names
  names=$(node_names) || exit
  kube -n kube-node-lease get leases --no-headers -o custom-columns=NAME:.metadata.name,TIME:.spec.renewTime |
    awk -v failed=" $PLAN_FAILED_MACHINES " 'list == "nodes" { nodes[$1] = 1; next } $1 in nodes && !index(failed, " " $1 " ") { print $1, $2 }' \
      list=nodes <(echo "$names") list=leases - | sort | grep . || fail 'the Leases of the nodes' 'an error, or none'
}

# node_stale_leases LEASES: prints the nodes whose Lease is still the same.
node_stale_leases() { node_leases | awk 'list == "before" { old[$0] = 1; next } $0 in old { print $1 }' list=before <(echo "$1") list=now -; }

# node_leases_changed LEASES
node_leases_changed() { local stale; stale=$(node_stale_leases "$1") && [ -z "$stale" ]; }

# node_assert_all_report: every kubelet still reaches the API, after a control plane has stopped.
node_assert_all_report() {
  local before
  before=$(node_leases)
  wait_until 120 2 node_leases_changed "$before" ||
    fail 'every kubelet to renew its Lease within 2 minutes' "none of $(node_stale_leases "$before" || echo 'the nodes')" \
      'on these nodes, see which server the kubelet connects to'
}

# node_assert_kubelet_reached NAME: Ready shows only the other direction. This one is needed by logs and exec, if it works on any node.
node_assert_kubelet_reached() {
  local other
  if kube get --raw "/api/v1/nodes/$1/proxy/healthz" > /dev/null 2>&1; then return; fi
  other=$(node_names | awk -v name="$1" '$1 != name && !seen++')
  kube get --raw "/api/v1/nodes/$other/proxy/healthz" > /dev/null 2>&1 || return 0
  fail "the API server to reach the kubelet of $1" 'no response' 'open port 10250, and approve a pending request in kubectl get csr'
}

# node_set label|annotate|taint NAME ENTRY...
node_set() { kube "$1" nodes "$2" --overwrite "${@:3}"; }

# node_annotate NAME [KEY VALUE]...
node_annotate() {
  local entries
  mapfile -t entries < <(printf '%s=%s\n' "${@:2}")
  node_set annotate "$1" "${entries[@]}"
}
