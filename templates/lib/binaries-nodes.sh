# shellcheck shell=bash
# The nodes of a cluster whose programs run as systemd units. The workstation calls these.

# binaries_listed FILE: prints the names in a file of this step.
binaries_listed() { awk '!/^#/ && NF { print $1 }' "steps/$PLAN_STEP/$1"; }

# binaries_run_input apply|undo: on a node. Runs the script on standard input, which reports its own failures.
binaries_run_input() { bash -s -- "$1" || exit 97; }

# binaries_repoint_node NAME apply|undo: prints the result of repoint-node.sh, or after a failure its whole output. The time limit ends only the
# connection: on the node the script runs to its end.
binaries_repoint_node() {
  local call output
  call=$(link_call workstation into_machine "$1" binaries_run_input "$2")
  if output=$(timeout 450 bash -c "$call" < "steps/$PLAN_STEP/repoint-node.sh" 2>&1); then echo "$1: ${output##*$'\n'}"; return; fi
  echo "$output" >&2
  fail "repoint-node.sh $2 to succeed on $1 within 450 s" 'the output above'
}

# binaries_repoint_nodes apply|undo AT_ONCE: for all machines that the step lists.
binaries_repoint_nodes() { MACHINES_AT_ONCE=$2 for_each_machine "steps/$PLAN_STEP/machines" binaries_repoint_node "$1"; }

# binaries_node_reports leases|status: prints the name, `True` if it is Ready, and the time of the last report of each node. A kubelet that renews a
# Lease writes its status only every five minutes.
binaries_node_reports() {
  local ready='.status.conditions[?(@.type=="Ready")]'
  if [ "$1" = leases ]; then
    kube --namespace kube-node-lease get leases -o jsonpath='{range .items[*]}{.metadata.name}{" True "}{.spec.renewTime}{"\n"}{end}' | sort
  else
    kube get nodes -o jsonpath='{range .items[*]}{.metadata.name}{" "}'"{$ready.status}"'{" "}'"{$ready.lastHeartbeatTime}"'{"\n"}{end}' | sort
  fi
}

# binaries_wait_for_reports FILE leases|status: waits until each node in that file of the step has sent a new report to the API.
binaries_wait_for_reports() {
  local before now missing deadline=$((SECONDS + 240))
  export LC_ALL=C
  missing=$(binaries_listed "$1" | sort)
  until before=$(binaries_node_reports "$2"); do
    [ "$SECONDS" -lt "$deadline" ] || fail 'the API to list the nodes within 4 minutes' 'the errors above'
    sleep 5
  done
  while [ -n "$missing" ]; do
    [ "$SECONDS" -lt "$deadline" ] || fail 'a new report from every node within 4 minutes' "none from $missing"
    sleep 5
    now=$(binaries_node_reports "$2") || continue
    now=$(lines_without "$now" "$before" | awk '$2 == "True" { print $1 }' | sort)
    missing=$(lines_without "$missing" "$now")
  done
}
