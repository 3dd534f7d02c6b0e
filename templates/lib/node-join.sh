# shellcheck shell=bash
# A node that has joined counts when a pod on it reaches another node, and its DaemonSets are ready. The workstation calls these, unless a comment differs.

# node_probe_name NAME
node_probe_name() { echo "replank-probe-$(cksum <<< "$1" | cut -d ' ' -f 1)"; }

# node_delete_probe NAME
node_delete_probe() { kube -n kube-system delete pod "$(node_probe_name "$1")" --ignore-not-found > /dev/null; }

# node_probe_has_failed UID: the kubelet would try its sandbox again only after ten seconds. Events are optional, so an error counts as no.
node_probe_has_failed() {
  local reasons
  reasons=$(kube -n kube-system get events --field-selector "involvedObject.uid=$1" -o jsonpath='{.items[*].reason}' 2> /dev/null) || return 1
  [[ $reasons == *FailedCreatePodSandBox* ]]
}

# node_start_probe NAME: a node can be Ready although its CNI plugins fail. Nothing is pulled: without the pause image the runtime still starts the
# sandbox of the pod, and the kubelet reports its address, which this sets as PROBE_ADDRESS. An earlier attempt may have left its pod.
node_start_probe() {
  local pod image start state='' spec='"tolerations":[{"operator":"Exists"}],"automountServiceAccountToken":false,"terminationGracePeriodSeconds":0'
  local columns='IP:.status.podIP,PHASE:.status.phase,REASON:.status.containerStatuses[0].state.waiting.reason,UID:.metadata.uid' began=$SECONDS
  pod=$(node_probe_name "$1")
  image=$(kube get node "$1" -o jsonpath='{.status.images[*].names[*]}' | tr ' ' '\n' | awk '/pause:[^@]*$/ && !seen++')
  start=(kube -n kube-system run "$pod" --image="${image:-registry.k8s.io/pause:3.10}" --image-pull-policy=Never --restart=Never
    --overrides='{"apiVersion":"v1","spec":{"nodeName":"'"$1"'","activeDeadlineSeconds":600,'"$spec}}")
  if ! ("${start[@]}" > /dev/null 2>&1); then node_delete_probe "$1"; "${start[@]}" > /dev/null; fi
  while [ "$((SECONDS - began))" -lt 180 ]; do
    state=$(kube -n kube-system get pod "$pod" --no-headers -o "custom-columns=$columns" || true)
    case $state in '<none>'*) ;; *Running* | *Image*) PROBE_ADDRESS=${state%% *}; return ;; esac
    if [ "$((SECONDS - began))" -lt 30 ] && node_probe_has_failed "${state##* }"; then node_delete_probe "$1"; "${start[@]}" > /dev/null; fi
    wait_pause "$began" 2
  done
  kube -n kube-system get events --field-selector "involvedObject.name=$pod" --no-headers -o custom-columns=REASON:.reason,MESSAGE:.message |
    tail -n 3 >&2 || true
  node_delete_probe "$1"
  fail "a pod with the pod network to start on $1 within 3 minutes" "the state ${state:-unknown}" 'see its events above'
}

# node_remote_pods NAME dns|all: prints the addresses of up to three Ready pods with the pod network on other nodes.
node_remote_pods() {
  local pod='{{or .spec.nodeName ""}}|{{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}|{{or .spec.hostNetwork ""}}|
    {{- or .status.podIP ""}}|{{or .status.hostIP ""}}{{"\n"}}'
  case $2 in
    dns) kube -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running -o go-template="{{range .items}}$pod{{end}}" ;;
    *) pods_list 'pods?fieldSelector=status.phase%3DRunning' "$pod" ;;
  esac |
    awk -F '|' -v own="$1" '$1 != own && $2 == "True" && $3 != "true" && $4 != "" && $5 != "" && ++count <= 3 { print $4 }'
}

# pod_network_namespace ADDRESS: on a machine. Prints the network namespace of the pod with this address.
pod_network_namespace() {
  local pid pids namespace
  pids=$(process_ids -x pause)
  for namespace in /run/netns/* /run/docker/netns/* $(for pid in $pids; do echo "/proc/$pid/ns/net"; done); do
    if { nsenter --net="$namespace" ip -o addr show to "$1" 2> /dev/null || true; } | grep . > /dev/null; then echo "$namespace"; return; fi
  done
}

# pod_print_isolation ADDRESS TARGET...: on a machine. Prints a finding unless the pod reaches one of the targets. A refused connection has arrived.
# shellcheck disable=SC2016 # the inner shell expands it
pod_print_isolation() {
  local namespace target answer
  namespace=$(pod_network_namespace "$1")
  if [ -z "$namespace" ]; then echo "problem pod-network/$THIS_HOST expected a network namespace with the address $1 of the test pod, found none"; return; fi
  for target in "${@:2}"; do
    answer=$(LC_ALL=C nsenter --net="$namespace" timeout 3 bash -c ': < "/dev/tcp/$0/53"' "$target" 2>&1) && return 0
    if [[ $answer == *'Connection refused'* ]]; then return 0; fi
  done
  echo "problem pod-network/$THIS_HOST expected a pod on this node to reach one on another node, found no response from ${*:2};" \
    'open the ports of the pod network between the nodes (VXLAN, WireGuard, or BGP and IP-in-IP)'
}

# node_isolation NAME ADDRESS: prints a finding. The pods of the cluster's DNS come first, because network policies rarely forbid them.
node_isolation() {
  local found targets
  found=$(node_remote_pods "$1" dns) || exit
  if [ -z "$found" ]; then found=$(node_remote_pods "$1" all) || exit; fi
  if [ -z "$found" ]; then echo "note pod-network/$1 no pod with the pod network runs on another node, so the way there is not tested"; return; fi
  mapfile -t targets <<< "$found"
  on_machine "$1" pod_print_isolation "$2" "${targets[@]}"
}

# node_host_pods_are_ready NAME: the agent of the pod network is one of them.
node_host_pods_are_ready() {
  local pods columns='{.spec.hostNetwork}|{.metadata.ownerReferences[0].kind}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}'
  pods=$(kube get pods -A --field-selector="spec.nodeName=$1" -o jsonpath="{range .items[*]}$columns{end}") || fail "the pods on $1" 'the error above'
  awk -F '|' '$1 == "true" && $2 == "DaemonSet" && $3 != "True" { exit 1 }' <<< "$pods"
}

# node_assert_pod_starts NAME: and reaches another node.
node_assert_pod_starts() {
  local status=0
  wait_until 30 1 node_host_pods_are_ready "$1" || true
  node_start_probe "$1"
  findings_wait 90 node_isolation "$1" "$PROBE_ADDRESS" &
  wait "$!" || status=97
  node_delete_probe "$1"
  return "$status"
}

# node_unready_daemons NAME: prints a finding for each pod of a DaemonSet and each static pod on the node that is not Ready. A DaemonSet that is
# ready on no other node does not count. Other commands verify the control plane.
node_unready_daemons() {
  local pods sets='' columns='{.metadata.ownerReferences[0].kind}|{.metadata.namespace}|{.metadata.ownerReferences[0].name}|{.metadata.name}|'
  columns+='{.metadata.labels.tier}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}'
  pods=$(kube get pods -A --field-selector="spec.nodeName=$1" -o jsonpath="{range .items[*]}$columns{end}") || fail "the pods on $1" 'the error above'
  pods=$(awk -F '|' '$6 != "True" && ($1 == "DaemonSet" || $1 == "Node" && $5 != "control-plane")' <<< "$pods")
  [ -n "$pods" ] || return 0
  columns='{.metadata.namespace}|{.metadata.name}|{.status.desiredNumberScheduled}|{.status.numberReady}{"\n"}'
  sets=$(kube get daemonsets -A -o jsonpath="{range .items[*]}$columns{end}") || fail 'the DaemonSets' 'the error above'
  awk -F '|' -v node="$1" 'list == "sets" { if ($3 > 1 && $4 == 0) is_broken[$1, $2] = 1; next }
    !(($2, $3) in is_broken) {
      print "problem", ($1 == "Node" ? "static-pod/" $4 : "daemonset/" $2 "/" $3), "expected a Ready pod on " node ", found one that is not;",
        "see kubectl -n " $2 " describe pod " $4
    }' list=sets <(echo "$sets") list=pods - <<< "$pods"
}

# node_unready_disks NAME: prints a finding for each. Longhorn refuses a reinstalled disk, because it has another UUID (longhorn/longhorn#8020;
# longhorn-manager, DiskConditionReasonDiskFilesystemChanged).
# shellcheck disable=SC2016 # a template of kubectl
node_unready_disks() {
  local groups disks
  groups=$(api_groups) || exit
  grep -q '^longhorn\.io/' <<< "$groups" || return 0
  disks=$(kube get nodes.longhorn.io -A --field-selector="metadata.name=$1" -o go-template='{{range .items}}{{range $name, $disk := .status.diskStatus}}
    {{- range $disk.conditions}}{{$name}} {{.type}} {{.status}} {{.reason}}{{"\n"}}{{end}}{{end}}{{end}}') || fail 'the disks of Longhorn' 'the error above'
  awk -v node="$1" '$2 == "Ready" && $3 != "True" {
    print "problem longhorn-disk/" node "/" $1, "expected it Ready, found " $4 "; after a reinstallation, remove the disk from that node in Longhorn,",
      "and add it again"
  }' <<< "$disks"
}

# node_wait_for_daemons NAME: and for its disks of Longhorn.
node_wait_for_daemons() {
  findings_wait 480 node_unready_daemons "$1"
  findings_wait 120 node_unready_disks "$1"
}

# bootstrap_revoke_token NAME: the token would let any machine join for the rest of its hour.
bootstrap_revoke_token() {
  local id ids
  ids=$(kube -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token --no-headers \
    -o custom-columns=NAME:.metadata.name,DESCRIPTION:.data.description |
    awk -v own="$(printf %s "replank $PLAN_MIGRATION $1" | base64 | tr -d '\n')" '$2 == own && sub(/^bootstrap-token-/, "") { print $1 }')
  for id in $ids; do kube -n kube-system delete secret "bootstrap-token-$id" --ignore-not-found; done
}
