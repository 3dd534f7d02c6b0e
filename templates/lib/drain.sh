# shellcheck shell=bash
# A drain ends when the evicted pods are gone, whether or not their replacements run. The workstation calls these.

# drain_for NAME SECONDS
drain_for() { kube --request-timeout=0 drain "$1" --ignore-daemonsets --delete-emptydir-data --timeout="$2s"; }

# drain_for_a_turn NAME SECONDS: returns 75 if they are over. kubectl exits with 1 for that, as for a pod that it refuses to evict, and reports each pod
# several times (k8s.io/kubectl, pkg/drain and pkg/cmd/drain). Those lines are left out. The timeout of a webhook is an internal error of the server.
drain_for_a_turn() {
  local began=$SECONDS errors status=0
  local timeout='context deadline|global timeout reached|^There are pending (pods|nodes)|^(pod.| )[^ ]*$|Waited .* client-side throttling'
  { errors=$(drain_for "$1" "$2" 2>&1 >&3); } 3>&1 || status=$((SECONDS - began >= $2 ? 75 : 1))
  if [ "$status" = 1 ]; then printf '%s\n' "$errors" >&2; else sed -E -e '/Internal error/b' -e "/^\$|$timeout/d" <<< "$errors" >&2; fi
  return "$status"
}

# drain_in_turns NAME SECONDS: evicted pods go on terminating between two turns.
drain_in_turns() {
  local status deadline=$((SECONDS + $2))
  while :; do
    status=0
    in_turn drains "$((deadline - SECONDS))" drain_for_a_turn "$1" 60 || status=$?
    [ "$status" = 75 ] || return "$status"
    [ "$SECONDS" -lt "$deadline" ] || fail "a drained node $1 within $2 s" 'pods that are left' "see kubectl get pods -A --field-selector spec.nodeName=$1"
    echo "$1 still has pods; its drain continues after those of other workers"
    sleep 3
  done
}

# node_drain NAME [SECONDS]
node_drain() {
  local found
  found=$(kube get node "$1" --ignore-not-found -o jsonpath='{.metadata.name}={.status.nodeInfo.machineID}')
  [ -n "$found" ] || return 0
  node_assert_identity "$1" "${found#*=}"
  if turn_is_needed; then drain_in_turns "$1" "${2:-900}"; else drain_for "$1" "${2:-900}"; fi || fail "a drained node $1" 'the error above'
}
