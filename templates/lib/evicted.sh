# shellcheck shell=bash
# The workloads whose pods a drain evicts must be as ready as before. An entry is `NAMESPACE KIND NAME HASH READY`; HASH is the label
# pod-template-hash of its pods. The workstation calls these.

# evicted_owners NAMES: prints the first four fields for each workload that has a pod on these nodes, and replaces it.
evicted_owners() {
  local name columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name'
  for name in ${1//,/ }; do
    kube get pods -A --field-selector="spec.nodeName=$name" --no-headers -o "custom-columns=$columns,HASH:.metadata.labels.pod-template-hash" || exit
  done | awk 'NF == 4 && $2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ && $3 ~ /^[a-z0-9.-]+$/ && !seen[$1, $2, $3]++ { print $1, $2, $3, $4 }'
}

# evicted_states ENTRIES: prints namespace, kind, name, and the wanted and the Ready pods in the status of each workload that exists.
evicted_states() {
  local columns=NAMESPACE:.metadata.namespace,KIND:.kind,NAME:.metadata.name,WANTED:.spec.replicas,READY:.status.readyReplicas
  [ -n "$1" ] || return 0
  awk '{ printf "{\"apiVersion\":\"%sv1\",\"kind\":\"%s\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"}}\n", ($2 ~ /Set$/ ? "apps/" : ""), $2, $1, $3 }' \
    <<< "$1" | kube get -f - --ignore-not-found --no-headers -o "custom-columns=$columns"
}

# evicted_ready_pods ENTRIES: prints namespace, kind and name of the owner of each Ready pod of these workloads, and of some others.
# shellcheck disable=SC2016 # a template of kubectl
evicted_ready_pods() {
  local query queries template='{{if and .metadata.ownerReferences (not .metadata.deletionTimestamp)}}{{$pod := .metadata}}{{range .status.conditions}}
    {{- if and (eq .type "Ready") (eq .status "True")}}{{with index $pod.ownerReferences 0}}{{$pod.namespace}} {{.kind}} {{.name}}{{"\n"}}
    {{- end}}{{end}}{{end}}{{end}}'
  queries=$(awk '$4 != "<none>" { hashes = hashes "," $4; next } !seen[$1]++ { print "namespaces/" $1 "/pods?labelSelector=!pod-template-hash" }
    END { if (hashes != "") print "pods?labelSelector=pod-template-hash+in+(" substr(hashes, 2) ")" }' <<< "$1")
  while read -r query; do pods_list "$query" "$template" < /dev/null || exit; done <<< "$queries"
}

# node_workloads NAMES: prints the entries of the workloads on these nodes.
node_workloads() {
  local owners states
  owners=$(evicted_owners "$1") || exit
  states=$(evicted_states "$owners") || exit
  awk 'list == "states" { ready[$1, $2, $3] = $5 } list == "owners" && NF { print $0, ready[$1, $2, $3] + 0 }' \
    list=states <(echo "$states") list=owners - <<< "$owners"
}

# node_movable_workloads: filters entries. No replacement starts for a workload that the spec accepts as `pinned`, or that Rook binds to its node
# (Rook v1.20.6, pkg/operator/ceph/cluster/osd/spec.go).
node_movable_workloads() {
  awk -v accepted=" $PLAN_ACCEPTED_FINDINGS " '
    { name = $3; if ($2 == "ReplicaSet") sub(/-[^-]*$/, "", name) }
    index(accepted, " pinned/" $1 "/" name " ") || index(accepted, " pinned/" $1 " ") || name ~ /^rook-ceph-(osd|mon|crashcollector|exporter)-/ { next }
    NF' | sort
}

# node_save_workloads NAME: saves how many Ready pods the workloads on the node have before the drain.
node_save_workloads() {
  local workloads
  workloads=$(node_workloads "$1" | node_movable_workloads)
  save_once "$(record_file workloads)" echo "$workloads"
}

# evicted_compare ENTRIES STATES status|pods: prints the workloads that have fewer Ready pods than before, and than they want now. With `pods`, standard
# input has the output of evicted_ready_pods.
evicted_compare() {
  awk -v by="$3" '{ key = $1 " " $2 " " $3 } list == "pods" { ready[key]++ } list == "states" { wanted[key] = $4; if (by == "status") ready[key] = $5 }
    list == "before" { least = wanted[key] + 0 < $5 + 0 ? wanted[key] + 0 : $5 + 0 }
    list == "before" && ready[key] + 0 < least { print $2, $1 "/" $3 ":", ready[key] + 0, "of", least, "pods are Ready" }' \
    list=pods - list=states <(echo "$2") list=before <(echo "$1")
}

# evicted_unready ENTRIES: a status is cheap to poll, but it is stale while no controller manager leads. So the pods confirm it.
evicted_unready() {
  local states missing
  states=$(evicted_states "$1") || exit
  missing=$(evicted_compare "$1" "$states" status < /dev/null) || exit
  if [ -n "$missing" ]; then echo "$missing"; else evicted_ready_pods "$1" | evicted_compare "$1" "$states" pods; fi
}

# node_wait_for_workloads NAME [SECONDS]: waits until each saved workload has as many Ready pods as before, or as it wants now if that is less.
node_wait_for_workloads() {
  local file entries='' missing shown='' began=$SECONDS
  file=$(record_file workloads)
  if [ -e "$file" ]; then entries=$(cat "$file"); fi
  while [ -n "$entries" ]; do
    if missing=$(evicted_unready "$entries"); then
      [ -n "$missing" ] || break
      [ "$missing" = "$shown" ] || echo "$missing"
      shown=$missing
    fi
    [ "$((SECONDS - began))" -lt "${2:-600}" ] ||
      fail 'the evicted workloads to be as ready as before' "${shown:-no response}" "the earlier numbers are in $file"
    wait_pause "$began" 10
  done
  rm -f "$file"
}
