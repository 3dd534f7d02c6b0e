# shellcheck shell=bash
# Recreates a PersistentVolume that is bound to one node on another node. The workstation calls these. The record file `volume` contains the name of
# the old volume, and marks the step as begun.

# volume_nodes VOLUME: prints the values in its node affinity; nothing if it is gone, or has none.
volume_nodes() {
  local terms='.spec.nodeAffinity.required.nodeSelectorTerms[*]'
  kube get pv "$1" --ignore-not-found -o jsonpath="{$terms.matchExpressions[*].values[*]} {$terms.matchFields[*].values[*]}" | sed 's/^ //; s/ $//'
}

# volume_assert_on VOLUME NODE
volume_assert_on() {
  local nodes
  nodes=$(volume_nodes "$1")
  [[ " $nodes " == *" $2 "* ]] || fail "the volume $1 on $2" "it on ${nodes:-no particular node}"
}

# volume_of_claim NAMESPACE CLAIM: prints nothing if the PVC is gone, or not bound.
volume_of_claim() { kube -n "$1" get pvc "$2" --ignore-not-found -o jsonpath='{.spec.volumeName}'; }

# volume_pods NAMESPACE CLAIM: prints the pods that mount the PVC, each with its node and whether it is Ready; `-` stands for no value.
volume_pods() {
  local columns='{.metadata.name}{"|"}{.spec.nodeName}{"|"}{.status.conditions[?(@.type=="Ready")].status}{"|"}'
  kube -n "$1" get pods -o jsonpath="{range .items[*]}$columns"'{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk -F '|' -v claim="$2" 'index(" " $4 " ", " " claim " ") { print $1, ($2 == "" ? "-" : $2), ($3 == "" ? "-" : $3) }'
}

# volume_assert_claim_on NAMESPACE CLAIM NODE: unless an earlier attempt may have deleted the PVC.
volume_assert_claim_on() {
  local found
  if [ -e "$(record_file volume)" ]; then echo 'this step continues an earlier attempt'; return; fi
  found=$(kube -n "$1" get pvc "$2" -o jsonpath='{.status.phase}{" "}{.spec.volumeName}')
  [ "${found%% *}" = Bound ] || fail "the PVC $2 to be Bound" "${found%% *}"
  volume_assert_on "${found#* }" "$3"
}

# volume_assert_replicas NAMESPACE STATEFULSET COUNT
volume_assert_replicas() {
  local found
  found=$(kube -n "$1" get statefulset "$2" -o jsonpath='{.spec.replicas}')
  [ "$found" = "$3" ] || fail "$3 replicas of the StatefulSet $2, one for each PVC in the spec" "$found"
}

# volume_assert_operator NAMESPACE DEPLOYMENT
volume_assert_operator() {
  local found
  found=$(kube -n "$1" get deployment "$2" -o jsonpath='{.status.availableReplicas}')
  [ "${found:-0}" -ge 1 ] || fail "an available pod of the operator $2, which recreates the Deployment" 'none'
}

# volume_assert_schedulable NODE
volume_assert_schedulable() {
  local found
  found=$(kube get node "$1" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}{" "}{.spec.unschedulable}{" "}{.spec.taints[*].effect}')
  case "$found " in *' true '* | *' NoSchedule '* | *' NoExecute '*) fail "the node $1 to be schedulable" "a cordon or a taint: ${found#* }" ;; esac
  [ "${found%% *}" = True ] || fail "the node $1 to be Ready" "the status ${found%% *}"
}

# volume_assert_movable NAMESPACE CLAIM FROM TO: no other PVC of its pods is bound to another node than TO. An affinity to something that is no node,
# such as a zone, does not count.
volume_assert_movable() {
  local claims claim volume nodes node found
  claims=$(kube -n "$1" get pods -o jsonpath='{range .items[*]}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
    awk -v claim="$2" 'index(" " $0 " ", " " claim " ") { for (i = 1; i <= NF; i++) if ($i != claim && !seen[$i]++) print $i }')
  for claim in $claims; do
    volume=$(volume_of_claim "$1" "$claim")
    [ -n "$volume" ] || continue
    nodes=$(volume_nodes "$volume")
    [[ " $nodes " != *" $4 "* ]] || continue
    for node in $nodes; do
      found=$(kube get node "$node" --ignore-not-found -o name)
      if [ -n "$found" ] || [ "$node" = "$3" ]; then fail "no other PVC that keeps the pod of $2 off $4" "$claim on $node"; fi
    done
  done
}

# volume_assert_in_use NAMESPACE CLAIM...
volume_assert_in_use() {
  local claim pods
  for claim in "${@:2}"; do
    pods=$(volume_pods "$1" "$claim")
    grep -q ' True$' <<< "$pods" || fail "a Ready pod that mounts $claim" "${pods:-no pod}"
  done
}

# volume_assert_pod_ready NAMESPACE CLAIM NODE
volume_assert_pod_ready() {
  local pods
  pods=$(volume_pods "$1" "$2")
  grep -qF " $3 True" <<< "$pods" || fail "a Ready pod on $3 that mounts $2" "${pods:-no pod}"
}

# volume_manifest ARGUMENT...: prints an object without the fields that the API server adds, and refuses when the object is created again.
volume_manifest() { kube "$@" -o yaml | sed -e '/^status:/,$d' -e '/^  resourceVersion:/d' -e '/^  uid:/d' -e '/^  creationTimestamp:/d'; }

# volume_set_policy VOLUME POLICY
volume_set_policy() { kube patch pv "$1" -p '{"spec":{"persistentVolumeReclaimPolicy":"'"$2"'"}}'; }

# volume_restore_policy VOLUME
volume_restore_policy() { local policy; policy=$(cat "$(record_file policy)"); volume_set_policy "$1" "$policy"; }

# volume_back_up NAMESPACE CLAIM [retain]: a second attempt does not take the new volume for the old one. Without `retain`, the provisioner may delete
# the data together with the PVC.
volume_back_up() {
  local old bound
  bound=$(volume_of_claim "$1" "$2")
  if [ ! -e "$(record_file volume)" ]; then
    [ -n "$bound" ] || fail "a volume that is bound to the PVC $2" 'none'
    save_output "$(record_file claim.yaml)" volume_manifest -n "$1" get pvc "$2"
    save_output "$(record_file object.yaml)" volume_manifest get pv "$bound"
    if [ -n "${3:-}" ]; then save_output "$(record_file policy)" kube get pv "$bound" -o jsonpath='{.spec.persistentVolumeReclaimPolicy}'; fi
    save_output "$(record_file volume)" printf %s "$bound"
  fi
  old=$(cat "$(record_file volume)")
  if [ -n "${3:-}" ] && [ "$bound" = "$old" ]; then volume_set_policy "$old" Retain; fi
  echo "the old volume is $old"
}

# volume_delete_workload NAMESPACE CLAIM [DEPLOYMENT]: deletes the Deployment, or else the pods that mount the PVC.
volume_delete_workload() {
  local pod pods
  if [ -n "${3:-}" ]; then kube -n "$1" delete deployment "$3" --wait=false --ignore-not-found; return; fi
  pods=$(volume_pods "$1" "$2" | cut -d ' ' -f 1)
  for pod in $pods; do kube -n "$1" delete pod "$pod" --wait=false --ignore-not-found; done
}

# volume_recreate NAMESPACE CLAIM NODE [DEPLOYMENT]: all other nodes are cordoned until the script ends, in whatever way. The PVC is deleted first and
# without waiting, because it stays while a pod mounts it. A workload that was recreated meanwhile has no PVC, and is deleted again every 30 seconds.
# A query that fails proves nothing, and is repeated.
volume_recreate() {
  local old others found name volume pods deleted='' deadline again
  old=$(cat "$(record_file volume)")
  others=$(node_names | awk -v name="$3" '$1 != name { printf "%s,", $1 }')
  trap node_uncordon EXIT
  trap 'trap "" TERM; exit 143' TERM
  node_cordon "$others"
  deadline=$((SECONDS + 600)) again=$((SECONDS + 30))
  while [ "$SECONDS" -lt "$deadline" ]; do
    found=$(kube -n "$1" get pvc "$2" --ignore-not-found -o jsonpath='{.metadata.name}{" "}{.spec.volumeName}' || echo unknown)
    read -r name volume <<< "$found"
    if [ -z "$name" ] && [ "$SECONDS" -ge "$again" ]; then
      volume_delete_workload "$1" "$2" "${4:-}"
      again=$((SECONDS + 30))
    elif [ "$volume" = "$old" ] && [ -z "$deleted" ]; then
      kube -n "$1" delete pvc "$2" --wait=false
      volume_delete_workload "$1" "$2" "${4:-}"
      deleted=yes
    elif [ -n "$volume" ] && [ "$volume" != "$old" ]; then
      volume_assert_on "$volume" "$3"
      pods=$(volume_pods "$1" "$2")
      if grep -qF " $3 " <<< "$pods"; then echo "the new volume $volume and its pod are on $3"; return; fi
    fi
    sleep 5
  done
  kube -n "$1" get pvc,pods -o wide >&2 || true
  fail "a new PVC $2 and its pod on $3 within 10 minutes" 'the objects above'
}

# volume_delete_old [retain]: a retained volume gets its reclaim policy back, and its provisioner has a minute to delete it; after that, only the object
# is deleted. Otherwise the node has failed, and the provisioner would wait for it indefinitely.
volume_delete_old() {
  local old phase retained=${1:-} deleted='' started=$SECONDS
  old=$(cat "$(record_file volume)")
  while [ "$((SECONDS - started))" -lt 180 ]; do
    phase=$(kube get pv "$old" --ignore-not-found -o jsonpath='{.status.phase}' || echo unknown)
    case $phase in
      '') echo 'the old volume is gone'; return ;;
      Released | Failed)
        if [ -n "$retained" ]; then
          volume_restore_policy "$old"
          retained=''
        elif [ -z "$deleted" ] && { [ -z "${1:-}" ] || [ "$((SECONDS - started))" -ge 60 ]; }; then
          kube delete pv "$old" --wait=false
          deleted=yes
        fi ;;
    esac
    sleep 5
  done
  kube get pv "$old" >&2 || true
  fail "the old volume $old to be gone within 3 minutes" 'it still there'
}

# volume_assert_uncordoned
volume_assert_uncordoned() {
  [ ! -e "$(record_file cordoned)" ] || fail 'no node that this step has left cordoned' "$(grep . "$(record_file cordoned)" || true)" 'run the rollback'
}

# volume_reset NAMESPACE CLAIM [retain]: the rollback of volume_back_up, if the PVC is not deleted yet.
volume_reset() {
  local old found
  [ -e "$(record_file volume)" ] || return 0
  old=$(cat "$(record_file volume)")
  found=$(kube -n "$1" get pvc "$2" --ignore-not-found -o jsonpath='{.spec.volumeName}{" "}{.metadata.deletionTimestamp}')
  if [ "$found" != "$old " ]; then echo "the PVC was deleted: run the step again${3:+, or restore the old volume manually while it exists}"; return; fi
  if [ -n "${3:-}" ]; then volume_restore_policy "$old"; fi
  rm -f "$(record_file volume)"
}
