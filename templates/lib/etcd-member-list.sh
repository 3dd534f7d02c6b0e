# shellcheck shell=bash
# Updates the member list in the files of an etcd.service that the plan did not write. All other settings stay, and nothing restarts.

# etcd_list_backup: saves the unit, its drop-ins, the environment and configuration files that they name, and a script that the unit starts.
etcd_list_backup() {
  local pid file files
  pid=$(etcd_service_pid)
  files=$({
    systemctl show -p FragmentPath -p DropInPaths -p EnvironmentFiles etcd | cut -d = -f 2- | sed 's/ (ignore_errors=[a-z]*)//' | tr ' ' '\n'
    systemctl cat etcd | sed -n -E 's/^ExecStart=[-@:+!]*([^ ]+).*/\1/p'
    etcd_configuration_file "$pid"
  } | sort -u | while IFS= read -r file; do if [ -f "$file" ] && grep -qI . "$file"; then readlink -f "$file"; fi; done)
  [ -n "$files" ] || fail 'the files of etcd.service' 'none'
  save_once "$(backup_file tar.gz)" tar -P -czf - -T - <<< "$files"
  etcd_list_files
}

# etcd_list_files: prints the paths in the backup.
etcd_list_files() { tar -P -tzf "$(backup_file tar.gz)"; }

# etcd_list_settings: prints those files and the drop-ins, without comments.
etcd_list_settings() { { etcd_list_files; existing_paths /etc/systemd/system/etcd.service.d/*.conf; } | xargs cat | sed -E '/^[[:space:]]*([#;]|$)/d'; }

# etcd_list_add_setting NAME VALUE VARIABLE: in the configuration file if etcd has one, otherwise in a drop-in.
etcd_list_add_setting() {
  local pid file
  pid=$(etcd_service_pid)
  file=$(etcd_configuration_file "$pid")
  if [ -n "$file" ]; then replace_file "$file" awk 1 "$file" - <<< "$1: $2"; return; fi
  replace_file "/etc/systemd/system/etcd.service.d/$1.conf" \
    printf '%s\n' "# Made by replank during $PLAN_MIGRATION for step $PLAN_STEP." '[Service]' "Environment=$3=$2"
}

# etcd_list_write MEMBER_NAME LIST: without these settings etcd defaults to a new cluster of one member. It refuses a list beside discovery.
etcd_list_write() {
  local file files text settings
  files=$(etcd_list_files)
  while IFS= read -r file; do
    text=$(etcd_with_member_list "$file" "$1" "$2")
    if [ "$text" != "$(cat "$file")" ]; then replace_file "$file" etcd_with_member_list "$file" "$1" "$2"; echo "written: $file"; fi
  done <<< "$files"
  settings=$(etcd_list_settings)
  if ! grep -qE 'discovery|DISCOVERY' <<< "$settings"; then
    grep -qE 'initial-cluster([^a-z-]|$)|INITIAL_CLUSTER([^_]|$)' <<< "$settings" || etcd_list_add_setting initial-cluster "$2" ETCD_INITIAL_CLUSTER
    grep -qE 'initial-cluster-state|INITIAL_CLUSTER_STATE' <<< "$settings" || etcd_list_add_setting initial-cluster-state existing ETCD_INITIAL_CLUSTER_STATE
  fi
  systemctl daemon-reload
}

# etcd_list_assert LIST
etcd_list_assert() {
  local settings
  settings=$(etcd_list_settings)
  unit_wait_active etcd 0
  if grep -qE 'discovery|DISCOVERY' <<< "$settings"; then return; fi
  grep -qF -e "$1" <<< "$settings" || fail 'the final member list in the settings of etcd' "none in $(etcd_list_files)"
  grep -qE '(initial-cluster-state|INITIAL_CLUSTER_STATE)[^A-Za-z0-9]+existing' <<< "$settings" ||
    fail 'the cluster state existing in the settings of etcd' "none in $(etcd_list_files)"
}

# etcd_list_restore
etcd_list_restore() {
  local file
  has_backup tar.gz || return 0
  for file in /etc/systemd/system/etcd.service.d/initial-cluster{,-state}.conf; do if made_in_this_run "$file"; then rm -f "$file"; fi; done
  rmdir /etc/systemd/system/etcd.service.d 2> /dev/null || true
  restore_paths tar.gz
  systemctl daemon-reload
  mark_restored "$(backup_file tar.gz)"
}
