# shellcheck shell=bash
# The only server of k3s copies its SQLite into embedded etcd when it starts with `cluster-init` and has no etcd data, and then renames state.db
# (k3s, pkg/etcd/etcd.go: migrateFromSQLite). If that fails, its next start finds etcd data and serves an empty cluster.

# k3s_assert_sqlite
k3s_assert_sqlite() {
  local db=$PLAN_K3S_DATA_DIR/server/db endpoint
  endpoint=$(k3s_running_setting k3s datastore-endpoint)
  [ -z "$endpoint" ] || fail "SQLite on $THIS_HOST" 'a datastore-endpoint' 'correct datastore in the spec'
  [ ! -d "$db/etcd/member" ] || fail "SQLite on $THIS_HOST" "etcd data in $db/etcd" 'write datastore: embedded'
  assert_files "$db/state.db"
}

# k3s_sqlite_is_copied: succeeds if this step has made its backup, and k3s has copied all keys since.
k3s_sqlite_is_copied() {
  [ -e "$(backup_file sqlite.tar.gz)" ] && [ -e "$PLAN_K3S_DATA_DIR/server/db/state.db.migrated" ] && [ ! -e "$PLAN_K3S_DATA_DIR/server/db/state.db" ]
}

# k3s_assert_convertible: an interrupted attempt passes. The backup and etcd each take up to the size of the database, and the WAL of etcd 128 MB.
k3s_assert_convertible() {
  local db=$PLAN_K3S_DATA_DIR/server/db size
  if [ -e "$(backup_file sqlite.tar.gz)" ]; then return; fi
  k3s_assert_sqlite
  assert_ports_free "$PLAN_ETCD_CLIENT_PORT" "$PLAN_ETCD_PEER_PORT"
  size=$(du -sk "$db/" | cut -f 1)
  assert_free_space "$db" "$((size * 2 + 524288))"
  assert_free_space /var "$((size * 2 + 524288))"
}

# k3s_conversion_has_ended UNIT: succeeds if the copy is complete, or k3s has stopped or serves without it.
k3s_conversion_has_ended() {
  local state job
  if k3s_sqlite_is_copied; then return; fi
  state=$(unit_property "$1" ActiveState) && job=$(unit_property "$1" Job) || return 1
  [[ $state =~ ^(failed|inactive)$ && -z $job ]] || k3s_server_is_ready
}

# k3s_request_conversion UNIT: in the file that k3s_prevent_restart has written, so that both settings end together.
k3s_request_conversion() {
  echo 'Environment=K3S_CLUSTER_INIT=true' >> "/run/systemd/system/$1.service.d/replank.conf"
  systemctl daemon-reload
}

# k3s_convert_sqlite: pods keep running while k3s is stopped. Neither systemd nor a reboot starts k3s before the copy is complete; `cluster-init` is
# not needed afterwards, because etcd data on the disk takes precedence (pkg/cluster/managed.go).
k3s_convert_sqlite() {
  local unit
  unit=$(k3s_unit)
  if ! k3s_sqlite_is_copied; then
    if [ -e "$(backup_file sqlite.tar.gz)" ]; then k3s_discard_copy; fi
    k3s_prevent_restart
    systemctl stop "$unit"
    if ! backup_paths sqlite.tar.gz "$PLAN_K3S_DATA_DIR"/server/{db/,token,tls,cred} ||
      ! tar -tzf "$(backup_file sqlite.tar.gz)" | grep '/state[.]db$' > /dev/null; then
      rm -f "$(backup_file sqlite.tar.gz)"
      k3s_start_as_usual
      fail 'a backup of the database' 'the error above' 'k3s runs on SQLite again'
    fi
    k3s_request_conversion "$unit"
    systemctl start --no-block "$unit"
    if ! wait_until 1500 1 k3s_conversion_has_ended "$unit" || ! k3s_sqlite_is_copied; then
      journalctl --no-pager -u "$unit" -n 40 >&2 || true
      k3s_discard_copy
      fail 'k3s to copy SQLite into etcd' 'the log above' 'k3s runs on SQLite again, with all its data'
    fi
  fi
  k3s_start_as_usual
}

# k3s_start_as_usual: does not restart a k3s that runs.
k3s_start_as_usual() {
  k3s_allow_restart
  systemctl enable "$(k3s_unit)"
  systemctl start --no-block "$(k3s_unit)"
  k3s_wait k3s 300
}

# k3s_discard_copy: a copy only reads state.db. k3s may have served from it since the backup, so it is restored only where it is gone.
k3s_discard_copy() {
  local db=$PLAN_K3S_DATA_DIR/server/db
  k3s_prevent_restart
  systemctl stop "$(k3s_unit)"
  delete_tree "$db/etcd"
  if [ ! -e "$db/state.db" ]; then
    # The write-ahead log is in files of its own, so all files of the database come from the backup.
    rm -f "$db"/state.db{-wal,-shm,.migrated}
    restore_paths sqlite.tar.gz
  fi
  mark_restored "$(backup_file sqlite.tar.gz)"
  k3s_start_as_usual
}

# k3s_restore_sqlite: the rollback, also of a complete copy.
k3s_restore_sqlite() {
  if has_backup sqlite.tar.gz; then k3s_discard_copy; else k3s_start_as_usual; fi
}

# k3s_fetch_sqlite NAME: on the workstation, as all that follow.
k3s_fetch_sqlite() { save_output "$(record_directory)/$1.sqlite.tar.gz" on_machine "$1" cat "$(backup_file sqlite.tar.gz)"; }

# k3s_lasting_objects: prints the objects whose loss would matter most. An empty cluster has some of these names too, with other UIDs.
k3s_lasting_objects() {
  kube get namespaces,nodes,customresourcedefinitions,persistentvolumes,persistentvolumeclaims,services,deployments,statefulsets,daemonsets,secrets,configmaps \
    -A -o jsonpath='{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name}/{.metadata.uid}{"\n"}{end}' | sort
}

# k3s_save_objects
k3s_save_objects() { save_once "$(record_file objects)" k3s_lasting_objects; }

# k3s_forget_objects: after a rollback.
k3s_forget_objects() { mark_restored "$(record_file objects)"; }

# k3s_assert_objects_kept
k3s_assert_objects_kept() {
  local found missing
  found=$(k3s_lasting_objects)
  missing=$(cat "$(record_file objects)")
  missing=$(lines_without "$missing" "$found")
  [ -z "$missing" ] || fail 'all objects of before the conversion' "that $(wc -l <<< "$missing") are missing: $(sed -n 1,10p <<< "$missing")" \
    "roll this step back; if they were deleted on purpose meanwhile, remove their lines from $(record_file objects)"
}

# k3s_restart_agents: those that the step lists. Their pods keep running.
k3s_restart_agents() { for_each_machine "steps/$PLAN_STEP/machines" on_machine k3s_restart k3s-agent; }

# k3s_restart_system_workloads: a rolling restart of each. The pods of ServiceLB do not use the API.
k3s_restart_system_workloads() {
  local workloads workload
  workloads=$(kube -n kube-system get deployments,daemonsets,statefulsets -o name)
  for workload in $workloads; do
    if [[ $workload != */svclb-* ]]; then kube -n kube-system rollout restart "$workload"; fi
  done
}
