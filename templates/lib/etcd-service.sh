# shellcheck shell=bash
# An etcd member that runs as etcd.service.

# etcd_service_pid
etcd_service_pid() { unit_pid etcd; }

# etcd_service_leftovers: prints what exists of an older etcd. Drop-ins would apply to the new unit too.
etcd_service_leftovers() {
  if service_runs etcd; then echo 'an active etcd.service'; fi
  existing_paths /etc/systemd/system/etcd.service {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d/*.conf
}

# etcd_service_assert_program: the program that new members get is the one that runs.
etcd_service_assert_program() {
  local pid running installed
  pid=$(etcd_service_pid)
  running=$("/proc/$pid/exe" --version | sed -n 1p)
  installed=$({ "$PLAN_ETCD_BIN/etcd" --version 2> /dev/null || true; } | sed -n 1p)
  [ "$running" = "$installed" ] || fail "$running in $PLAN_ETCD_BIN, as in the running $(readlink "/proc/$pid/exe")" "${installed:-no etcd}" \
    'set cluster.etcd.binaryDirectory in the spec, or restart a member that was upgraded'
}

# etcd_service_program_users CHECKSUM: prints the other processes and units that use the etcd program, if that differs from the new one.
etcd_service_program_users() {
  local program=$PLAN_ETCD_BIN/etcd own link
  if [ ! -e "$program" ] || [ "$(checksum "$program")" = "$1" ]; then return; fi
  own=$(unit_property etcd MainPID)
  for link in /proc/[0-9]*/exe; do
    if [ "$link" -ef "$program" ] && [ "$link" != "/proc/$own/exe" ]; then tr '\0' ' ' < "${link%exe}cmdline" | cut -c 1-200; fi
  done
  grep -lsE "(^|[^A-Za-z0-9_./-])$program([^A-Za-z0-9_./-]|\$)" {/etc,/usr/local/lib,/usr/lib,/lib}/systemd/system/*.service |
    grep -v '/etcd[.]service$' || true
}

# etcd_service_assert_program_unused MEMBER NAME: on the workstation.
etcd_service_assert_program_unused() {
  local sum users
  sum=$(on_machine "$1" checksum "$PLAN_ETCD_BIN/etcd")
  users=$(on_machine "$2" etcd_service_program_users "$sum")
  [ -z "$users" ] || fail "no other user of $PLAN_ETCD_BIN/etcd on $2, which gets another release" "$users" 'give them a program of their own'
}

# etcd_service_was_started: right after an interruption the unit may still be starting.
etcd_service_was_started() {
  local state
  made_in_this_run /etc/systemd/system/etcd.service || return 1
  state=$(unit_state etcd) || exit
  [[ $state == activ* ]]
}

# etcd_service_start
etcd_service_start() {
  systemctl daemon-reload
  systemctl enable etcd
  systemctl start --no-block etcd
  unit_wait_active etcd 120
}

# etcd_service_retire SUFFIX: stops the member permanently, and moves its unit and drop-ins to the backups. A unit without [Install] cannot be disabled.
etcd_service_retire() {
  local unit directory
  install -d -m 0700 "$(backup_directory)"
  if unit_exists etcd; then
    unit=$(unit_property etcd FragmentPath)
    systemctl disable --now etcd || systemctl stop etcd
    mv --backup=numbered "$unit" "$(backup_directory)/etcd.service.$1"
  fi
  for directory in {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d; do
    if [ -d "$directory" ]; then mv -T --backup=numbered "$directory" "$(backup_directory)/etcd.service.d.$1"; fi
  done
  systemctl daemon-reload
}

# etcd_service_undo_start: the unit is deleted last, so that an interrupted rollback can continue.
etcd_service_undo_start() {
  if ! made_in_this_run /etc/systemd/system/etcd.service; then echo 'this step has started no etcd here: nothing is deleted'; return; fi
  systemctl disable --now etcd
  etcd_delete_data
  rm -f /etc/systemd/system/etcd.service
  systemctl daemon-reload
}

# etcd_service_assert_replaceable: a unit from the spec would use the same data, as the same user, without drop-ins.
etcd_service_assert_replaceable() {
  local found
  etcd_assert_data_directory
  found=$(stat -c %U "$PLAN_ETCD_DATA_DIR/member")
  [ "$found" = "$PLAN_ETCD_USER" ] || fail "etcd data that belongs to $PLAN_ETCD_USER" "the owner $found"
  found=$(unit_property etcd DropInPaths)
  [ -z "$found" ] || fail 'no drop-ins for etcd.service' "$found"
}

# etcd_service_backup_unit
etcd_service_backup_unit() {
  local file
  file=$(unit_property etcd FragmentPath)
  save_once "$(backup_directory)/etcd.service" cat "$file"
}

# etcd_service_enable_unit: nothing restarts.
etcd_service_enable_unit() { systemctl daemon-reload; systemctl reenable etcd; }

# etcd_service_assert_unit: the unit is enabled, runs, and has the cluster state `existing`.
etcd_service_assert_unit() {
  local file
  file=$(unit_property etcd FragmentPath)
  grep -qE -e '-initial-cluster-state existing' "$file" || fail 'the cluster state existing in etcd.service' 'none'
  service_is_enabled etcd || fail 'etcd.service to be enabled' 'it disabled'
  unit_wait_active etcd 0
}

# etcd_service_restore_unit
etcd_service_restore_unit() {
  [ -e "$(backup_directory)/etcd.service" ] || return 0
  place_file "$(backup_directory)/etcd.service" /etc/systemd/system/etcd.service 0644
  systemctl daemon-reload
  mark_restored "$(backup_directory)/etcd.service"
}
