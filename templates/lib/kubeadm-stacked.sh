# shellcheck shell=bash
# Control planes on which kubeadm runs an etcd member. /etc/kubernetes/replank/joined marks a join that has succeeded.

# stacked_assert_member: kubeadm runs etcd here, with the data directory of the ClusterConfiguration.
stacked_assert_member() {
  local pid
  assert_files /etc/kubernetes/manifests/etcd.yaml "$PLAN_KUBEADM_PKI/etcd/ca.key"
  pid=$(etcd_listener_pid)
  etcd_assert_data_used_by "$pid" etcd.local.dataDir
}

# stacked_without_defaults: filters the flags that each member has for itself, and those that some release of kubeadm sets (getEtcdCommand in
# cmd/kubeadm/app/phases/etcd/local.go).
stacked_without_defaults() {
  awk -F = -v own=" $PLAN_ETCD_OWN_FLAGS " '
    index(own, " " $1 " ") || /^(snapshot-count=10000|(experimental-)?watch-progress-notify-interval=5s|feature-gates=InitialCorruptCheck=true)$/ { next }
    $0 != "listen-metrics-urls=http://127.0.0.1:2381" && $0 != "listen-metrics-urls=http://[::1]:2381"'
}

# stacked_assert_member_flags [NAME=VALUE]...: the member also runs with the flags that new members will get.
stacked_assert_member_flags() {
  local pid running
  stacked_assert_member
  pid=$(etcd_listener_pid)
  running=$(process_flags "$pid" | stacked_without_defaults | kubeadm_without_patched)
  assert_same_settings "etcd on $THIS_HOST" clusterConfiguration.etcd.local.extraArgs "$running" \
    "$(printf '%s\n' "$@" | stacked_without_defaults | kubeadm_without_patched)" /etc/kubernetes/manifests/etcd.yaml
}

# stacked_program_directory: prints where this machine sees the programs of the running pod.
stacked_program_directory() {
  local pid
  pid=$(etcd_listener_pid)
  echo "/proc/$pid/root$(dirname "$(readlink "/proc/$pid/exe")")"
}

# stacked_check_etcd ARGUMENT...: etcd_check, with the programs in the pod until the first step has copied them.
stacked_check_etcd() {
  if [ ! -x "$PLAN_ETCD_BIN/etcdctl" ] && [ ! -x "$PLAN_ETCD_BIN/etcdutl" ]; then PLAN_ETCD_BIN=$(stacked_program_directory); fi
  if [ -x "$PLAN_ETCD_BIN/etcdctl" ]; then etcd_check "$@"; fi
}

# stacked_copy_etcdctl: copies the statically linked programs out of the running pod. That needs neither the API nor a shell in the image.
stacked_copy_etcdctl() {
  local inside program
  inside=$(stacked_program_directory)
  for program in etcdctl etcdutl; do
    if [ ! -x "$inside/$program" ] || [ -x "$PLAN_ETCD_BIN/$program" ]; then continue; fi
    place_file "$inside/$program" "$PLAN_ETCD_BIN/$program" 0755
  done
  ETCDCTL_API=3 "$PLAN_ETCD_BIN/etcdctl" version || fail "a working etcdctl in $PLAN_ETCD_BIN" 'the error above'
}

# stacked_assert_possible MEMBERS: a member that the others cannot reach costs etcd its quorum (kubernetes/kubeadm#2275).
stacked_assert_possible() {
  soft etcd_assert_no_data
  soft kubeadm_assert_size
  soft assert_ports_free "$PLAN_ETCD_CLIENT_PORT" "$PLAN_ETCD_PEER_PORT" "$PLAN_API_PORT"
  assert_reaches_machines "$1" "$PLAN_ETCD_CLIENT_PORT" "$PLAN_ETCD_PEER_PORT" "$PLAN_API_PORT"
}

# stacked_assert_can_join
stacked_assert_can_join() {
  if ! made_in_this_run /etc/kubernetes/replank/join.yaml; then
    kubeadm_assert_no_cluster /etc/kubernetes/replank/joined
    etcd_assert_no_data
  fi
  api_assert_responds "$PLAN_KUBEADM_ENDPOINT"
}

# stacked_join_state: prints `none`, `failed` or `joined`. Waits for a `kubeadm join` that has outlived its connection.
stacked_join_state() {
  if [ -d /etc/kubernetes/replank ]; then flock /etc/kubernetes/replank true; fi
  if ! made_in_this_run /etc/kubernetes/replank/join.yaml; then echo none; elif [ -e /etc/kubernetes/replank/joined ]; then echo joined; else echo failed; fi
}

# stacked_run_join [TIMEOUT]: kubeadm refuses a data directory that is not empty.
stacked_run_join() {
  exec 9< /etc/kubernetes/replank
  flock 9
  rmdir "$PLAN_ETCD_DATA_DIR/lost+found" 2> /dev/null || true
  kubeadm_run_join "$@"
  touch /etc/kubernetes/replank/joined
}

# stacked_remove_unfinished_member NAME MEMBERS: one that has not started, or is still a learner.
stacked_remove_unfinished_member() {
  local state
  state=$(etcd_member_state "$1" "$2")
  case $state in '' | *' started false') ;; *) etcd_remove_member "$1" "$2" ;; esac
}

# stacked_join NAME SERVER MEMBER MEMBERS [TIMEOUT]: on the workstation. SERVER creates the token, and MEMBER runs etcdctl. Without quorum kubeadm
# waits for more than ten minutes, which TIMEOUT prevents.
stacked_join() {
  local joined
  joined=$(on_machine "$1" existing_paths /etc/kubernetes/replank/joined)
  if [ -n "$joined" ]; then echo "$1 has joined before"; return; fi
  kubeadm_send_discovery "$1" "$2"
  if (on_machine "$1" stacked_run_join "${@:5}"); then return; fi
  on_machine "$3" stacked_remove_unfinished_member "$1" "$4"
  fail "$1 to join as a control plane" 'the error above'
}

# stacked_assert_not_member NAME MEMBERS: with the programs in the pod until the first step has copied them.
stacked_assert_not_member() {
  if [ ! -x "$PLAN_ETCD_BIN/etcdctl" ]; then PLAN_ETCD_BIN=$(stacked_program_directory); fi
  etcd_assert_not_member "$@"
}

# stacked_delete_data
stacked_delete_data() {
  etcd_delete_data
  kubeadm_delete_pki {etcd/ca,etcd/server,etcd/peer,etcd/healthcheck-client,apiserver-etcd-client}.{crt,key}
}

# stacked_delete_member
stacked_delete_member() {
  kubeadm_leave
  stacked_delete_data
}

# stacked_reset NAME MEMBER: on the workstation. Resets the machine only after another member has confirmed its removal.
stacked_reset() {
  on_machine "$2" etcd_assert_not_member "$1" "$2"
  on_machine "$1" stacked_delete_member
}

# stacked_remove NAME MEMBER MEMBERS: on the workstation. Undoes a join, however far it came.
stacked_remove() {
  local ready
  ready=$(kube get node "$1" --ignore-not-found -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
  if [ "$ready" = True ]; then node_save_workloads "$1"; node_drain "$1"; node_wait_for_workloads "$1"; fi
  on_machine "$1" rm -f /etc/kubernetes/replank/joined
  on_machine "$1" control_plane_stop
  on_machine "$2" etcd_move_leader "$1" "$3" "$2"
  on_machine "$2" etcd_remove_member "$1" "$3"
  stacked_reset "$1" "$2"
  node_delete "$1"
  on_machine "$1" delete_tree /etc/kubernetes/replank
}

# stacked_clear_failed_join NAME MEMBER MEMBERS: on the workstation.
stacked_clear_failed_join() {
  local state
  state=$(on_machine "$1" stacked_join_state)
  if [ "$state" != failed ]; then echo 'no earlier attempt has failed'; return; fi
  stacked_remove "$@"
}

# stacked_undo_join NAME MEMBER MEMBERS: on the workstation.
stacked_undo_join() {
  local state
  state=$(on_machine "$1" stacked_join_state)
  if [ "$state" = none ]; then echo 'nothing to undo: the step had not begun here'; return; fi
  stacked_remove "$@"
}
