# shellcheck shell=bash
# Checks and repairs of the cluster before and after kubespray adds or removes a machine. The workstation calls these.
# OPERATION is the name of the operation of this step, and MEMBER a machine that runs etcdctl for the etcd MEMBERS.

# kubespray_assert_version VERSION: of the API server and all kubelets, without build metadata.
kubespray_assert_version() {
  local server kubelets others
  server=$(kube get --raw=/version | tr -d ' ' | sed -n 's/^"gitVersion":"\([^"]*\)".*/\1/p')
  kubelets=$(kube get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.nodeInfo.kubeletVersion}{"\n"}{end}')
  others=$(printf '%s\n' "kube-apiserver $server" "$kubelets" |
    awk -v wanted="$1" '{ version = $2; sub(/\+.*/, "", version) } version != wanted { print ($2 == "" ? "no version" : $2) " on " $1 }')
  [ -z "$others" ] || fail "Kubernetes $1 on all nodes" "$others"
}

# kubespray_assert_unregistered OPERATION NAME MEMBER MEMBERS: unless an earlier attempt may have registered the machine.
kubespray_assert_unregistered() {
  operation_find_attempt "$1"
  if [ "$ATTEMPT_NUMBER" -gt 0 ]; then operation_describe_attempt; return 0; fi
  node_assert_unknown "$2"
  on_machine "$3" etcd_assert_not_member "$2" "$4"
}

# kubespray_api_is_ready URL
kubespray_api_is_ready() { [ "$(kube_at "$1" --request-timeout=5s get --raw=/readyz 2> /dev/null || true)" = ok ]; }

# kubespray_join_state OPERATION NAME [API_URL]: prints `failed`, or why nothing is to be removed. With the manifest alone, kubespray would run
# `kubeadm reset` (roles/kubernetes/control-plane/tasks/kubeadm-secondary.yml). The API server of a control plane gets a minute to start.
kubespray_join_state() {
  local found
  operation_find_attempt "$1"
  if ! operation_needs_attempt; then operation_describe_attempt; return 0; fi
  found=$(on_machine "$2" existing_paths /var/lib/kubelet/config.yaml /etc/kubernetes/manifests/kube-apiserver.yaml)
  case $found in *config.yaml* | *kube-apiserver.yaml*) ;; *) echo 'there are no leftovers'; return 0 ;; esac
  if [ -n "${3:-}" ]; then
    if wait_until 60 5 kubespray_api_is_ready "$3"; then echo 'its API server is ready'; return 0; fi
  else
    found=$(on_machine "$2" kubespray_kubelet_state)
    case $found in *joined*) echo 'its kubelet runs'; return 0 ;; esac
  fi
  echo failed
}

# kubespray_clear_failed_join OPERATION NAME [API_URL]: with the leftovers, kubespray would treat the machine as joined.
kubespray_clear_failed_join() {
  local state
  state=$(kubespray_join_state "$@")
  if [ "$state" != failed ]; then echo "nothing is removed: $state"; return 0; fi
  on_machine "$2" kubespray_undo_join
  echo 'the leftovers of the failed join are removed'
}

# kubespray_clear_failed_stacked_join OPERATION NAME API_URL MEMBER MEMBERS: the etcd member is a pod of this join. It is removed first, or it would
# still count for quorum.
kubespray_clear_failed_stacked_join() {
  local state
  state=$(kubespray_join_state "$1" "$2" "$3")
  if [ "$state" != failed ]; then echo "nothing is removed: $state"; return 0; fi
  on_machine "$4" etcd_remove_member "$2" "$5"
  on_machine "$2" kubespray_undo_stacked_join
  echo 'the leftovers of the failed join are removed'
}

# kubespray_clear_failed_member OPERATION NAME MEMBER MEMBERS: removes a member that has never started, or has lost its data.
kubespray_clear_failed_member() {
  local state data
  operation_find_attempt "$1"
  if ! operation_needs_attempt; then echo "nothing is removed: $(operation_describe_attempt)"; return 0; fi
  state=$(on_machine "$3" etcd_member_state "$2" "$4")
  if [ -z "$state" ]; then echo "nothing is removed: $2 is not an etcd member"; return 0; fi
  if [[ $state != *' unstarted '* ]]; then
    data=$(on_machine "$2" kubespray_member_data_state)
    case $data in
      *present) echo 'nothing is removed: the member has started, and has its data'; return 0 ;;
      *absent) ;;
      *) fail "the state of the etcd data on $2" "${data:-no output}" ;;
    esac
  fi
  on_machine "$2" kubespray_delete_member_data
  on_machine "$3" etcd_remove_member "$2" "$4"
}

# kubespray_assert_node NAME VERSION: the node is Ready and schedulable. It reports the operating system that the machine runs now, so its status is
# not from before a reinstallation.
kubespray_assert_node() {
  local found system
  node_wait_ready "$1"
  found=$(kube get node "$1" -o jsonpath='{.status.nodeInfo.kubeletVersion}/{.spec.unschedulable}')
  case $found in
    "$2/" | "$2+"*/) ;;
    */true) fail "the node $1 to be schedulable" 'it cordoned' "unless that is deliberate, run kubectl uncordon $1" ;;
    *) fail "the kubelet $2 on $1" "${found%/*}" ;;
  esac
  found=$(kube get node "$1" -o jsonpath='{.status.nodeInfo.osImage}')
  system=$(on_machine "$1" kubespray_system_name | tail -n 1)
  [ "$found" = "$system" ] || fail "the node $1 to report the operating system $system" "$found"
  echo "$1 is Ready, on $system"
}

# kubespray_assert_nodes_ready: cordoned ones too.
kubespray_assert_nodes_ready() {
  local nodes others
  nodes=$(kube get nodes --no-headers)
  others=$(awk '$2 !~ /^Ready(,|$)/ { print (NF ? $1 " " $2 : "no nodes") }' <<< "$nodes")
  [ -z "$others" ] || fail 'all nodes to be Ready' "$others"
}

# kubespray_etcd_servers: prints the node and the --etcd-servers of each API server.
kubespray_etcd_servers() {
  local found
  found=$(kube -n kube-system get pods -l component=kube-apiserver -o jsonpath='{range .items[*]}{.spec.nodeName} {.spec.containers[0].command}{"\n"}{end}')
  [ -n "$found" ] || fail 'pods of kube-apiserver' 'none'
  awk '{ print $1, (match($0, /--etcd-servers=[^" ]*/) ? substr($0, RSTART + 15, RLENGTH - 15) : "") }' <<< "$found"
}

# kubespray_assert_all_members_used MEMBERS: for etcd as a service. A control plane with a member in a pod uses only that one.
kubespray_assert_all_members_used() {
  local found
  found=$(kubespray_etcd_servers | awk -v members="$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")" '
    { n = split(members, urls, ","); for (i = 1; i <= n; i++) if (!index("," $2 ",", "," urls[i] ",")) print $1 " without " urls[i] }')
  [ -z "$found" ] || fail 'all etcd members in --etcd-servers' "$found"
}

# kubespray_assert_only_members_used MEMBERS: for etcd as a service.
kubespray_assert_only_members_used() {
  local found
  found=$(kubespray_etcd_servers | awk -v members=",$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")," '
    { n = split($2, urls, ","); for (i = 1; i <= n; i++) if (!index(members, "," urls[i] ",")) print urls[i] " on " $1 }')
  [ -z "$found" ] || fail 'only etcd members in --etcd-servers' "$found"
}

# kubespray_assert_etcd_reached API_URL...
kubespray_assert_etcd_reached() {
  local server answer
  for server in "$@"; do
    answer=$(kube_at "$server" get --raw=/readyz/etcd) || answer=''
    [ "$answer" = ok ] || fail "the API server at $server to reach etcd" "${answer:-the error above}"
  done
}

# kubespray_assert_off NAME: kubespray needs no confirmation of the operator.
kubespray_assert_off() { fence_assert_silent "$1"; }

# kubespray_assert_no_bare_pods NAME: kubespray drains with --force, which deletes pods without a controller.
kubespray_assert_no_bare_pods() {
  local found columns='KIND:.metadata.ownerReferences[0].kind,PHASE:.status.phase,NAMESPACE:.metadata.namespace,NAME:.metadata.name'
  found=$(kube get pods -A --field-selector="spec.nodeName=$1" --no-headers -o "custom-columns=$columns" |
    awk '$1 == "<none>" && $2 != "Succeeded" && $2 != "Failed" { print $3 "/" $4 }')
  [ -z "$found" ] || fail "no pods without a controller on $1" "$found" 'kubespray would delete them permanently'
}

# kubespray_pending_pods
kubespray_pending_pods() {
  kube get pods -A --field-selector=status.phase=Pending --no-headers -o custom-columns=NAMESPACE:.metadata.namespace,NAME:.metadata.name |
    awk 'NF { print $1 "/" $2 }'
}

# kubespray_save_pending_pods: only before the first removal.
kubespray_save_pending_pods() { save_once "$(operation_record pending-pods)" kubespray_pending_pods; }

# kubespray_assert_no_more_pending_pods: than before the first removal. Pods that wait for their local volume do not count.
kubespray_assert_no_more_pending_pods() {
  local found before stopped
  found=$(kubespray_pending_pods)
  [ -e "$(operation_record pending-pods)" ] || return 0
  before=$(wc -w < "$(operation_record pending-pods)")
  stopped=$(workloads_stopped_for_volumes | wc -w)
  [ "$(wc -w <<< "$found")" -le "$((before + stopped))" ] || fail "at most $before Pending pods, as before the first removal" "$found"
}

# kubespray_labels NAME: prints those that users have set: not those for the role, system or hardware of the node.
kubespray_labels() {
  local own='<none>|kubernetes\.io/(hostname|os|arch)=.*|(beta|feature\.node)\.kubernetes\.io/.*|node-role\.kubernetes\.io/(control-plane|master)=.*'
  kube get node "$1" --no-headers --show-labels | awk '{ print $NF }' | tr ',' '\n' |
    { grep -vxE "$own"'|node\.kubernetes\.io/exclude-from-external-load-balancers=.*' || true; }
}

# kubespray_taints NAME: prints those that users have set: not those for the role or state of the node.
kubespray_taints() {
  kube get node "$1" -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}' | { grep -vE '^node(-role)?\.kubernetes\.io/' || true; }
}

# kubespray_save_labels NAME: and taints. Those from an earlier attempt stay if the node is gone.
kubespray_save_labels() {
  local names
  names=$(node_names)
  if ! grep -qxF "$1" <<< "$names"; then echo 'the node is gone: the saved labels and taints stay'; return 0; fi
  save_output "$(operation_record "$1.labels")" kubespray_labels "$1"
  save_output "$(operation_record "$1.taints")" kubespray_taints "$1"
}

# kubespray_missing_labels NAME: prints the saved ones that the node lacks. They are compared by key, because a value may have changed since.
kubespray_missing_labels() {
  local found
  found=$(kubespray_labels "$1")
  [ -e "$(operation_record "$1.labels")" ] || return 0
  awk -F = 'NR == FNR { found[$1] = 1; next } NF && !($1 in found)' <(printf '%s\n' "$found") - < "$(operation_record "$1.labels")"
}

# kubespray_missing_taints NAME: prints the saved ones that the node lacks.
kubespray_missing_taints() {
  local found
  found=$(kubespray_taints "$1")
  [ -e "$(operation_record "$1.taints")" ] || return 0
  awk 'NR == FNR { found[$0] = 1; next } NF && !($0 in found)' <(printf '%s\n' "$found") - < "$(operation_record "$1.taints")"
}

# kubespray_restore_labels NAME: and taints.
kubespray_restore_labels() {
  local labels taints entry
  labels=$(kubespray_missing_labels "$1")
  taints=$(kubespray_missing_taints "$1")
  for entry in $labels; do kube label node "$1" "$entry"; done
  for entry in $taints; do kube taint node "$1" "$entry" --overwrite; done
}

# kubespray_assert_labels NAME: and taints.
kubespray_assert_labels() {
  local missing
  missing=$(kubespray_missing_labels "$1"; kubespray_missing_taints "$1")
  [ -z "$missing" ] || fail "the saved labels and taints on $1" "that these are missing: $missing"
}
