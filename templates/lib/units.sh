# shellcheck shell=bash
# Starts and stops the systemd units of a control plane. With --job-mode=ignore-dependencies, a service that requires a unit keeps running, such as
# docker, which may require flannel.

# units_enabled UNIT...: prints those that start at boot.
units_enabled() {
  local unit
  for unit in "$@"; do if unit_is_enabled "$unit"; then echo "$unit"; fi; done
}

# units_assert_stopped UNIT...: one that is starting or stopping fails too.
units_assert_stopped() {
  local unit state
  for unit in "$@"; do
    state=$(unit_state "$unit")
    case $state in inactive | failed | unknown) ;; *) fail "$unit to be stopped on $THIS_HOST" "$state" ;; esac
  done
}

# units_assert_dormant UNIT...: they are installed, do not run, and do not start at boot.
units_assert_dormant() {
  local unit
  units_assert_stopped "$@"
  for unit in "$@"; do
    unit_exists "$unit" || fail "the unit $unit" 'none'
    if service_is_enabled "$unit"; then fail "$unit to be disabled" 'it enabled'; fi
  done
}

# units_start UNIT...: starts them, also at boot. They must still run five seconds later.
units_start() {
  local unit
  for unit in "$@"; do
    systemctl enable "$unit"
    timeout 90 systemctl start "$unit" || unit_fail "$unit" "$unit to start" 'a failure'
  done
  sleep 5
  for unit in "$@"; do unit_wait_active "$unit" 0; done
}

# units_stop UNIT...: stops them, also for the next boot. A unit without [Install] cannot be disabled.
units_stop() {
  local unit
  for unit in "$@"; do
    systemctl disable "$unit" 2> /dev/null || true
    timeout 90 systemctl stop --job-mode=ignore-dependencies "$unit" || fail "$unit to stop within 90 s" "the state $(systemctl is-active "$unit" || true)"
  done
}

# unit_dependents UNIT IGNORED: prints the services that would not start at boot without it (systemd.unit(5): Requires=, Requisite=, BindsTo=, links
# in .requires). Those in the list IGNORED do not count, nor those that neither run nor are enabled.
unit_dependents() {
  local directory other
  for directory in {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system; do
    grep -lsE "^(Requires|Requisite|BindsTo)=(.* )?$1\.service( |\$)" "$directory"/*.service "$directory"/*.service.d/*.conf || true
    ls -d "$directory"/*.service.requires/"$1.service" 2> /dev/null || true
  done | sed -e 's|.*/systemd/system/||' -e 's|\.service.*||' | sort -u | while read -r other; do
    if [[ ,$2, != *",$other,"* ]] && { service_runs "$other" || unit_is_enabled "$other"; }; then echo "$other"; fi
  done
}

# units_assert_not_required IGNORED UNIT...
units_assert_not_required() {
  local unit found
  for unit in "${@:2}"; do
    found=$(unit_dependents "$unit" "$1")
    [ -z "$found" ] || fail "no service that requires $unit" "$found" 'remove that requirement first, or the service will not start at the next boot'
  done
}

# units_assert_movable UNIT...: unit_retire can move their files. Otherwise they would start again at the next boot.
units_assert_movable() {
  local unit file
  for unit in "$@"; do
    unit_exists "$unit" || continue
    file=$(unit_property "$unit" FragmentPath)
    case ${file%"/systemd/system/$unit.service"} in
      /etc | /usr/local/lib | /usr/lib | /lib) ;;
      *) fail "the file of $unit in a directory for permanent units" "${file:-none}" "move it to /etc/systemd/system/$unit.service" ;;
    esac
  done
}

# unit_retire UNIT: stops it, and moves its file to the backups, so that it starts neither at boot nor by hand.
unit_retire() {
  local file backup
  backup=$(backup_file "$1")
  install -d -m 0700 "$(backup_directory)"
  if unit_exists "$1"; then
    file=$(unit_property "$1" FragmentPath)
    if unit_is_enabled "$1"; then touch "$backup.enabled"; fi
    units_stop "$1"
    echo "$file" > "$backup.path"
    cp -a "$file" "$backup.service.part"
    mv -f "$backup.service.part" "$backup.service"
    rm -f "$file"
    systemctl daemon-reload
  fi
  wait_until 30 2 negate service_runs "$1" || fail "$1 to be stopped" 'it active'
}

# unit_reinstate UNIT: the rollback of unit_retire. The unit is enabled if it was before.
unit_reinstate() {
  local file backup
  backup=$(backup_file "$1")
  if [ -e "$backup.service" ]; then
    file=$(cat "$backup.path")
    cp -a "$backup.service" "$(staged_path "$file")"
    commit_file "$file"
  fi
  systemctl daemon-reload
  unit_exists "$1" || return 0
  if [ -e "$backup.enabled" ]; then systemctl enable "$1"; rm -f "$backup.enabled"; fi
  timeout 90 systemctl start --job-mode=ignore-dependencies "$1" || unit_fail "$1" "$1 to start" 'a failure'
}

# units_delete_retired STEP UNIT...: deletes the files that unit_retire has moved in that step.
units_delete_retired() {
  local unit
  for unit in "${@:2}"; do rm -f "$(backup_directory)/${1//\//.}.$unit.service"; done
}
