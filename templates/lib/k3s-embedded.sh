# shellcheck shell=bash
# k3s servers that are etcd members.

# k3s_assert_not_member NAME MEMBERS: without etcdctl, it reads the members from the peer port (etcd, server/etcdserver/api/etcdhttp/peer.go). That
# offers HTTP/2 and serves only HTTP/1.1; a curl without HTTP/2 may not know the option.
k3s_assert_not_member() {
  local list http1='' tls=$PLAN_K3S_DATA_DIR/server/tls/etcd
  if [ -x "$PLAN_ETCD_BIN/etcdctl" ]; then etcd_assert_not_member "$@"; return; fi
  case $(curl --version) in *HTTP2*) http1=--http1.1 ;; esac
  list=$(curl --globoff ${http1:+"$http1"} --silent --show-error --fail --noproxy '*' --max-time 10 --cacert "$tls/peer-ca.crt" \
    --cert "$tls/peer-server-client.crt" --key "$tls/peer-server-client.key" "$(etcd_url "$THIS_HOST" "$PLAN_ETCD_PEER_PORT")/members") ||
    fail 'the member list from the peer port of etcd' 'the error above'
  [[ $list != *"//$(machine_host "$1"):$PLAN_ETCD_PEER_PORT"* ]] || fail "$1 not to be an etcd member" 'it in the member list'
}

# k3s_assert_can_join MEMBERS HOST PORT
k3s_assert_can_join() {
  assert_reaches "$2" "$3"
  assert_reaches_machines "$1" "$PLAN_ETCD_PEER_PORT"
  made_in_this_run /etc/rancher/k3s/config.yaml || k3s_assert_no_etcd_data
}

# k3s_assert_no_flags: flags in the unit override config.yaml.
k3s_assert_no_flags() {
  local flags
  flags=$(systemctl cat "$(k3s_unit)")
  flags=$(grep -v '^ *#' <<< "$flags" | grep -oE -e '--(server|cluster-init|cluster-reset|token)([^a-z-]|$)' || true)
  [ -z "$flags" ] || fail 'no flags in the unit of k3s' "$flags"
}

# k3s_join_server
k3s_join_server() {
  k3s_write_unit k3s
  k3s_assert_no_flags
  systemctl restart --no-block k3s
  k3s_wait k3s 600
}

# k3s_assert_etcd_label NAME: on the workstation. k3s removes the member of a deleted node only if that has this label.
k3s_assert_etcd_label() {
  local names
  names=$(kube get nodes -l node-role.kubernetes.io/etcd=true --no-headers -o custom-columns=NAME:.metadata.name)
  grep -qxF "$1" <<< "$names" || fail "the label node-role.kubernetes.io/etcd on $1" 'none'
}

# k3s_reconfigure_without_restart
k3s_reconfigure_without_restart() {
  local before
  before=$(unit_property "$(k3s_unit)" ExecMainStartTimestampMonotonic)
  k3s_reconfigure k3s
  if unit_started_since "$(k3s_unit)" "$before"; then fail 'k3s to keep running' 'a restart'; fi
  k3s_assert_no_flags
}

# k3s_prevent_restart: k3s exits when its member is removed. systemd would start it again, and it would join as a new member.
k3s_prevent_restart() {
  local unit
  unit=$(k3s_unit)
  unit_exists "$unit" || return 0
  install -d -m 0755 "/run/systemd/system/$unit.service.d"
  printf '[Service]\nRestart=no\n' > "/run/systemd/system/$unit.service.d/replank.conf"
  systemctl daemon-reload
  systemctl disable "$unit"
}

# k3s_allow_restart
k3s_allow_restart() { rm -f "/run/systemd/system/$(k3s_unit).service.d/replank.conf"; systemctl daemon-reload; }

# k3s_stop_server: stops a server whose member is removed, and deletes its etcd data.
k3s_stop_server() {
  k3s_stop k3s
  delete_tree "$PLAN_K3S_DATA_DIR/server/db/etcd"
  k3s_allow_restart
}

# k3s_undo_join_server
k3s_undo_join_server() { k3s_undo_start k3s; k3s_allow_restart; }

# k3s_member_is_gone NAME MEMBERS
k3s_member_is_gone() { local state; state=$(etcd_member_state "$1" "$2") && [ -z "$state" ]; }

# k3s_await_member_removal NAME MEMBERS: k3s removes the member of a deleted node (pkg/etcd/member_controller.go). If it does not, this does.
k3s_await_member_removal() {
  wait_until 120 5 k3s_member_is_gone "$1" "$2" || true
  etcd_remove_member "$1" "$2"
}

# k3s_unzip FILE
k3s_unzip() { unzip -p "$1"; }

# k3s_snapshot [OPTION]: the option names the server that takes the snapshot.
k3s_snapshot() {
  local directory newest file size
  file=$(backup_directory)/etcd-latest.db
  size=$(etcd_database_size)
  etcd_assert_snapshot_space "$size" 2
  /usr/local/bin/k3s etcd-snapshot save "$@" --data-dir "$PLAN_K3S_DATA_DIR" --name "$PLAN_MIGRATION" > /dev/null ||
    fail 'k3s to take a snapshot' 'the error above'
  directory=$(k3s_running_setting k3s etcd-snapshot-dir)
  directory=${directory:-$PLAN_K3S_DATA_DIR/server/db/snapshots}
  newest=$(find "$directory/" -maxdepth 1 -type f -name "$PLAN_MIGRATION-*" ! -name '*.part' -printf '%T@ %p\n' |
    sort -n | tail -n 1 | cut -d ' ' -f 2-)
  case $newest in
    '') fail "a snapshot in $directory" 'none' ;;
    *.zip) save_output "$file" k3s_unzip "$newest" ;;
    *) save_output "$file" cat "$newest" ;;
  esac
  etcd_assert_snapshot "$file"
}
