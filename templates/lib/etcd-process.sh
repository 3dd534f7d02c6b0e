# shellcheck shell=bash
# The etcd process on this machine, and its data directory.

# etcd_listener_pid: a pod in the host network is found by its port.
etcd_listener_pid() {
  ss -ltnp "sport = :$PLAN_ETCD_CLIENT_PORT" | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p | grep . ||
    fail "an etcd process at port $PLAN_ETCD_CLIENT_PORT" 'none'
}

# etcd_assert_no_data: with old data, etcd starts as a separate cluster and looks healthy.
etcd_assert_no_data() {
  local found
  [ -e "$PLAN_ETCD_DATA_DIR" ] || return 0
  found=$(find "$PLAN_ETCD_DATA_DIR/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank')
  [ -z "$found" ] || fail "an empty etcd data directory $PLAN_ETCD_DATA_DIR" "$found"
}

# etcd_is_data_file LINK: succeeds if a link in /proc/PID/fd points into the data directory. A pod may mount that at another path.
etcd_is_data_file() {
  local path
  path=$(readlink "$1") && [[ $path == */member/* ]] && [ "$1" -ef "$PLAN_ETCD_DATA_DIR/member/${path##*/member/}" ]
}

# etcd_assert_data_used_by PID KEY: the data that will be deleted belongs to this process. KEY is the setting in the spec.
etcd_assert_data_used_by() {
  local link
  for link in "/proc/$1/fd/"*; do if etcd_is_data_file "$link"; then return; fi; done
  fail "the data of etcd in $PLAN_ETCD_DATA_DIR" 'no open file there' "set $2 in the spec"
}

# etcd_assert_data_unused: no process has the data open, whatever its name.
etcd_assert_data_unused() {
  local link
  while IFS= read -r link; do
    if etcd_is_data_file "$link"; then
      fail "no process with data in $PLAN_ETCD_DATA_DIR" "$(tr '\0' ' ' < "${link%/fd/*}/cmdline" | cut -c 1-200)" 'nothing was deleted there'
    fi
  done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2> /dev/null || true)"
}

# etcd_delete_data
etcd_delete_data() {
  etcd_assert_data_unused
  delete_tree "${PLAN_ETCD_DATA_DIR:?}/member"
}
