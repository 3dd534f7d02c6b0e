# shellcheck shell=bash
# `run.sh recover`, on a member. PLAN_RECOVERY selects the functions for a static pod, etcd.service, or k3s.

# recovery_file: prints the path of the database from which the member is restored.
recovery_file() { echo "$(backup_directory)/etcd-recovery.db"; }

# recovery_program: from 3.6 on, only etcdutl reads and restores a database (CHANGELOG-3.6, pull 13809).
recovery_program() { if [ -x "$PLAN_ETCD_BIN/etcdutl" ]; then echo "$PLAN_ETCD_BIN/etcdutl"; else echo "$PLAN_ETCD_BIN/etcdctl"; fi; }

# recovery_snapshots DIRECTORY: prints `snapshot`, the time and the path of each.
recovery_snapshots() {
  local file
  for file in "$1"/etcd-*.db; do if [ -s "$file" ] && [ ! -L "$file" ]; then echo "snapshot $(date -r "$file" +%s) $file"; fi; done
}

# recovery_save_data FILE: copies the database, and prints its revision; nothing if it is missing or damaged. A running member locks the original. It
# writes what it has applied within 100 ms (etcd, server/storage/backend, defaultBatchInterval), and nothing without a quorum.
recovery_save_data() {
  local size status
  [ -s "$PLAN_ETCD_DATA_DIR/member/snap/db" ] || return 0
  [ -d "$PLAN_ETCD_DATA_DIR/member/wal" ] ||
    fail "the write-ahead log in $PLAN_ETCD_DATA_DIR/member/wal" 'none' 'recover by hand, as replank explain V201 describes'
  size=$(etcd_database_size)
  etcd_assert_snapshot_space "$size" 2
  save_output "$1.part" cat "$PLAN_ETCD_DATA_DIR/member/snap/db"
  if status=$(env -i ETCDCTL_API=3 "$(recovery_program)" snapshot status "$1.part" -w json 2> /dev/null) && [[ $status =~ \"revision\":([0-9]+) ]]; then
    mv -f "$1.part" "$1"
    echo "${BASH_REMATCH[1]}"
  else
    rm -f "$1.part"
    echo 'note: the database of etcd is damaged' >&2
  fi
}

# recovery_has_api_server
recovery_has_api_server() { if [ -n "$PLAN_API_UNIT" ]; then recovery_k3s_is_configured; else [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; fi; }

# recovery_describe ROLES: a step that is begun may not have given the machine its roles. Prints `server` and `member` for those that it has. For a member
# it then prints `quorum`, or `data` with the revision, and the snapshots. A read needs a quorum, and unlike `endpoint health` passes with an alarm.
recovery_describe() {
  local revision copy
  if [[ $1 == *api* ]] && recovery_has_api_server; then echo server; fi
  if [[ $1 != *etcd* ]] || ! "${PLAN_RECOVERY}_is_configured"; then return 0; fi
  echo member
  [ -x "$PLAN_ETCD_BIN/etcdctl" ] || fail "etcdctl in $PLAN_ETCD_BIN" 'none' 'copy etcdctl and etcdutl there from another member'
  etcd_assert_snapshot_tool
  if etcd_ctl "$THIS_HOST" get replank > /dev/null 2>&1; then echo quorum; return; fi
  copy=$(backup_directory)/etcd-survey.part
  revision=$(recovery_save_data "$copy")
  rm -f "$copy"
  if [ -n "$revision" ]; then echo "data $revision"; fi
  recovery_snapshots "$(backup_directory)"
}

# recovery_restore CLUSTER TOKEN: the old data moves to the backups. A higher revision makes all clients list again, as etcd's page on disaster recovery
# advises for Kubernetes; releases before 3.4.28 and 3.5.10 lack those options. With data, etcd ignores the member list in its configuration.
recovery_restore() {
  local program message staged=$PLAN_ETCD_DATA_DIR/replank-restore options=(--skip-hash-check --name "$THIS_HOST" --initial-cluster "$1")
  program=$(recovery_program)
  options+=(--initial-cluster-token "$2" --initial-advertise-peer-urls "$(etcd_url "$THIS_HOST" "$PLAN_ETCD_PEER_PORT")" --data-dir "$staged")
  message=$(env -i ETCDCTL_API=3 "$program" snapshot restore --help 2>&1)
  if [[ $message == *--bump-revision* ]]; then options+=(--bump-revision 1000000000 --mark-compacted); fi
  etcd_assert_data_unused
  [ -d "$PLAN_ETCD_DATA_DIR" ] || install -d -m 0700 -o "$PLAN_ETCD_USER" "$PLAN_ETCD_DATA_DIR"
  delete_tree "$staged"
  message=$(env -i ETCDCTL_API=3 "$program" snapshot restore "$(recovery_file)" "${options[@]}" 2>&1) || fail 'etcd to restore its data' "${message##*$'\n'}"
  chown -R --reference="$PLAN_ETCD_DATA_DIR" "$staged"
  sync
  if [ -e "$PLAN_ETCD_DATA_DIR/member" ]; then mv -T --backup=numbered "$PLAN_ETCD_DATA_DIR/member" "$(backup_directory)/member.before-recovery"; fi
  mv -T "$staged/member" "$PLAN_ETCD_DATA_DIR/member"
  delete_tree "$staged"
}

# recovery_restart_api: their caches have revisions of the old cluster. A new kubelet starts containers without the back-off of earlier failures.
recovery_restart_api() {
  local pid pids
  if [ "$PLAN_RECOVERY" = recovery_k3s ]; then return; fi
  if [ -n "$PLAN_API_UNIT" ]; then unit_restart "$(k3s_unit)"; return; fi
  pids=$(process_ids --exact --ns 1 --nslist net 'kube-apiserver|kube-controller|kube-scheduler')
  for pid in $pids; do kill -KILL "$pid" || true; done
  systemctl restart kubelet
}

# recovery_pod_manifest
recovery_pod_manifest() { echo "${PLAN_ETCD_MANIFEST:-/etc/kubernetes/manifests/etcd.yaml}"; }

# recovery_pod_is_configured: while the member is stopped, its manifest is in the backups.
recovery_pod_is_configured() { [ -e "$(recovery_pod_manifest)" ] || [ -e "$(backup_directory)/etcd.yaml.recovery" ]; }

# recovery_pod_stop: the kubelet ends the pod.
recovery_pod_stop() {
  if [ -e "$(recovery_pod_manifest)" ]; then
    save_output "$(backup_directory)/etcd.yaml.recovery" cat "$(recovery_pod_manifest)"
    rm -f "$(recovery_pod_manifest)"
  fi
  wait_until 180 2 recovery_pod_is_stopped || fail 'etcd to stop within 3 minutes' 'its process' 'check that the kubelet runs'
}

# recovery_pod_is_stopped: twice, with more time between than the kubelet needs to start a container.
recovery_pod_is_stopped() { (etcd_assert_data_unused 2> /dev/null) && sleep 5 && (etcd_assert_data_unused 2> /dev/null); }

# recovery_pod_start
recovery_pod_start() {
  [ -e "$(backup_directory)/etcd.yaml.recovery" ] || return 0
  place_file "$(backup_directory)/etcd.yaml.recovery" "$(recovery_pod_manifest)" 0600
  rm -f "$(backup_directory)/etcd.yaml.recovery"
  systemctl restart kubelet
}

# recovery_service_is_configured
recovery_service_is_configured() { unit_exists etcd; }

# recovery_service_stop
recovery_service_stop() { systemctl stop etcd; }

# recovery_service_start: a member becomes active only with a quorum.
recovery_service_start() { systemctl reset-failed etcd 2> /dev/null || true; systemctl start --no-block etcd; }

# recovery_k3s_is_configured: the removal of a server disables its unit first.
recovery_k3s_is_configured() { unit_exists "$(k3s_unit)" && service_is_enabled "$(k3s_unit)"; }

# recovery_k3s_stop
recovery_k3s_stop() { systemctl stop "$(k3s_unit)"; }

# recovery_k3s_start
recovery_k3s_start() { systemctl start --no-block "$(k3s_unit)"; }
