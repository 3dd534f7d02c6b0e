# shellcheck shell=bash
# The load balancer in front of the API servers. PLAN_BALANCER selects nginx.sh or haproxy.sh. With PLAN_BALANCER_IS_WHOLE the plan owns its whole
# configuration, otherwise only PLAN_BALANCER_FILE.

# balancer_services PORT: prints `api` for the part that only forwards this port, and fails if there is anything else, which the plan would remove.
balancer_services() {
  local served others
  served=$("${PLAN_BALANCER}_services" "$1")
  others=$(grep -vx api <<< "$served" || true)
  [ -z "$others" ] || fail "$PLAN_BALANCER to serve only the API from $PLAN_BALANCER_FILE" "$others"
  echo "$served"
}

# balancer_assert_only_api
balancer_assert_only_api() {
  local served
  served=$(balancer_services "$PLAN_BALANCER_PORT")
  [ "$served" = api ] || fail "$PLAN_BALANCER to forward port $PLAN_BALANCER_PORT" 'no such configuration'
}

# balancer_check_statements: standard input has the file of the plan. Reports each statement of the running file whose keyword that one lacks. The
# API would listen on all addresses of the machine afterwards.
balancer_check_statements() {
  local file=$PLAN_BALANCER_FILE
  if made_by_plan "$file" || [ ! -s "$file" ]; then return; fi
  awk -v file="$file" -v port="$PLAN_BALANCER_PORT" '
    { sub(/#.*/, ""); gsub(/[;{}\r]/, "\n") }
    { for (i = split($0, statements, "\n"); i > 0; i--) if (split(statements[i], word, " ")) {
      key = word[1] (word[1] ~ /^(option|timeout|stats|log|http-check)$/ ? "-" word[2] : "")
      if (list == "plan") { planned[key] = 1; continue }
      if (word[1] ~ /^(bind|listen)$/ && word[2] ~ "[0-9a-z]\\]?:" port "$" && word[2] !~ /^0[.]0[.]0[.]0:/) { level = "problem"; key = "bind" }
      else if (key in planned || word[1] ~ /^(global|defaults|frontend|backend|default_backend|daemon)$/) continue
      else level = "note"
      gsub(/[^A-Za-z0-9_.-]/, "", key)
      print level, "load-balancer-statement/" key, file " line " FNR " has it, and the plan replaces that file; to keep it, set `configuration: edited`"
    } }' list=plan - list=own "$file" | report_findings
}

# balancer_assert_possible: a service that neither runs nor starts at boot has no users, and its configuration is backed up.
balancer_assert_possible() {
  soft "${PLAN_BALANCER}_assert_usable"
  "${PLAN_BALANCER}_check_selinux"
  if made_in_this_run "$PLAN_BALANCER_FILE" '.*'; then return; fi
  if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then
    if service_runs "$PLAN_BALANCER" || service_is_enabled "$PLAN_BALANCER"; then balancer_services none; fi
  elif [ -s "$PLAN_BALANCER_FILE" ]; then
    balancer_services none
  fi
  assert_ports_free "$PLAN_BALANCER_PORT"
}

# balancer_check_text: on a machine. Checks the configuration on standard input, without installing it.
balancer_check_text() {
  local directory status=0
  type -P "$PLAN_BALANCER" > /dev/null || return 0
  directory=$(mktemp -d)
  sed "s|^pid .*|pid $directory/pid;|" > "$directory/file"
  "${PLAN_BALANCER}_check_file" "$directory/file" || status=$?
  delete_temporary "$directory"
  [ "$status" = 0 ] || fail "$PLAN_BALANCER to accept the configuration of the plan" 'the errors above' 'install a later release, or the missing module'
}

# balancer_check_step_file FILE NAME: on the workstation.
balancer_check_step_file() { into_machine "$2" balancer_check_text < "steps/$PLAN_STEP/$1"; }

# balancer_check_replaced_file FILE NAME: on the workstation.
balancer_check_replaced_file() { into_machine "$2" balancer_check_statements < "steps/$PLAN_STEP/$1"; }

# balancer_state
balancer_state() {
  unit_state "$PLAN_BALANCER"
  if unit_is_enabled "$PLAN_BALANCER"; then echo enabled; fi
}

# balancer_backup: saves the file and the state of the unit. The state is written last, and marks both as complete.
balancer_backup() {
  local backup
  backup=$(backup_file "$PLAN_BALANCER")
  if [ -e "$backup.state" ]; then return; fi
  install -d -m 0700 "$(backup_directory)"
  rm -f "$backup.conf"
  if [ -e "$PLAN_BALANCER_FILE" ]; then cp -p "$PLAN_BALANCER_FILE" "$backup.conf"; fi
  save_output "$backup.state" balancer_state
}

# balancer_has_new_worker MASTER OLD_WORKERS
balancer_has_new_worker() { process_ids -P "$1" | grep -vxF "$2" > /dev/null; }

# balancer_reload: a reload only sends a signal, and succeeds although the old configuration stays. HAProxy 2.6 ignores the signal during another
# reload. A reload that has worked starts a new worker.
balancer_reload() {
  local master workers deadline=$((SECONDS + 30))
  master=$("${PLAN_BALANCER_RUNNER}_pid" "$PLAN_BALANCER")
  workers=$(process_ids -P "$master")
  while [ "$SECONDS" -lt "$deadline" ]; do
    "${PLAN_BALANCER_RUNNER}_reload" "$PLAN_BALANCER"
    if wait_until 10 0.5 balancer_has_new_worker "$master" "${workers:-none}"; then return; fi
  done
  fail "a new worker of $PLAN_BALANCER after the reload" 'none, so the old configuration is still in use' 'see its log'
}

# balancer_apply: checks the new file, then reloads. An invalid file is replaced by the old one.
balancer_apply() {
  "${PLAN_BALANCER_RUNNER}_accept" "$PLAN_BALANCER_FILE" "$(stat -L -c %a "$PLAN_BALANCER_FILE")"
  if ! "${PLAN_BALANCER}_check"; then
    "${PLAN_BALANCER_RUNNER}_restore" "$(backup_file "$PLAN_BALANCER.conf")" "$PLAN_BALANCER_FILE"
    fail "a valid configuration of $PLAN_BALANCER" 'the errors above' 'the old file is restored'
  fi
  balancer_reload
}

# balancer_restore: the rollback of balancer_apply.
balancer_restore() {
  [ -e "$(backup_file "$PLAN_BALANCER.state")" ] || return 0
  rm -f "$PLAN_BALANCER_FILE.replank"
  "${PLAN_BALANCER_RUNNER}_restore" "$(backup_file "$PLAN_BALANCER.conf")" "$PLAN_BALANCER_FILE"
  "${PLAN_BALANCER}_check"
  balancer_reload
  mark_restored "$(backup_file "$PLAN_BALANCER.state")"
}

# balancer_start: the configuration of a pod cannot be checked before it runs.
balancer_start() {
  "${PLAN_BALANCER_RUNNER}_accept" "$PLAN_BALANCER_FILE" 0644
  if [ "$PLAN_BALANCER_RUNNER" = service ]; then "${PLAN_BALANCER}_check"; fi
  if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then "${PLAN_BALANCER_RUNNER}_enable" "$PLAN_BALANCER" restart; return; fi
  if service_runs "$PLAN_BALANCER"; then service_enable "$PLAN_BALANCER" reload; else service_enable "$PLAN_BALANCER"; fi
}

# balancer_undo_start: a service that ran before, such as with the default page of its package, runs again.
balancer_undo_start() {
  local backup
  backup=$(backup_file "$PLAN_BALANCER")
  [ -e "$backup.state" ] || return 0
  if [ "$PLAN_BALANCER_RUNNER" = pod ]; then "${PLAN_BALANCER_RUNNER}_stop" "$PLAN_BALANCER"; fi
  rm -f "$PLAN_BALANCER_FILE.replank"
  if made_in_this_run "$PLAN_BALANCER_FILE"; then
    if [ -e "$backup.conf" ]; then place_file "$backup.conf" "$PLAN_BALANCER_FILE"; else rm -f "$PLAN_BALANCER_FILE"; fi
  fi
  if [ "$PLAN_BALANCER_RUNNER" = pod ]; then rmdir "${PLAN_BALANCER_FILE%/*}" 2> /dev/null || true; else balancer_restore_unit "$backup.state"; fi
  mark_restored "$backup.state"
}

# balancer_restore_unit STATE_FILE
balancer_restore_unit() {
  if grep -qx active "$1"; then
    "${PLAN_BALANCER}_check"
    if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then systemctl restart "$PLAN_BALANCER"; else systemctl reload "$PLAN_BALANCER"; fi
  else
    systemctl stop "$PLAN_BALANCER"
  fi
  if ! grep -qx enabled "$1"; then systemctl disable "$PLAN_BALANCER"; fi
}

# balancer_assert_upstreams NAMES
balancer_assert_upstreams() {
  local name found
  if [ -n "$PLAN_BALANCER_SERVERS" ]; then found=$(balancer_api_servers); else found=$("${PLAN_BALANCER}_upstreams"); fi
  assert_same_lines "the upstreams of $PLAN_BALANCER" "$(for name in ${1//,/ }; do echo "$(machine_host "$name"):$PLAN_API_PORT"; done)" "$found"
}

# balancer_retire [check]: stops forwarding to the API. An included file stays empty, because the configuration may name it. A reload would keep
# connections that hang. With `check`, no earlier step has checked what else it serves.
balancer_retire() {
  local saved
  if [ "$PLAN_BALANCER_RUNNER" = service ] && ! unit_exists "$PLAN_BALANCER"; then return; fi
  if [ -n "${1:-}" ] && [ -z "$PLAN_BALANCER_SERVERS" ]; then balancer_services "$PLAN_BALANCER_PORT" > /dev/null; fi
  if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then "${PLAN_BALANCER_RUNNER}_disable" "$PLAN_BALANCER"; return; fi
  saved=$(backup_directory)$PLAN_BALANCER_FILE.removed-by-replank
  if [ -s "$PLAN_BALANCER_FILE" ]; then
    place_file "$PLAN_BALANCER_FILE" "$saved"
    replace_file "$PLAN_BALANCER_FILE" true
  fi
  "${PLAN_BALANCER}_check"
  systemctl restart "$PLAN_BALANCER"
}

# balancer_undo_retire: does nothing while its port is served.
balancer_undo_retire() {
  local saved
  if port_is_served "$PLAN_BALANCER_PORT"; then return; fi
  if [ -n "$PLAN_BALANCER_IS_WHOLE" ]; then "${PLAN_BALANCER_RUNNER}_enable" "$PLAN_BALANCER"; return; fi
  saved=$(backup_directory)$PLAN_BALANCER_FILE.removed-by-replank
  if [ -e "$saved" ]; then place_file "$saved" "$PLAN_BALANCER_FILE"; rm -f "$saved"; fi
  rmdir -p "${saved%/*}" 2> /dev/null || true
  "${PLAN_BALANCER}_check"
  systemctl restart "$PLAN_BALANCER"
}

# balancer_delete_file: only a file that a plan wrote.
balancer_delete_file() { if made_by_plan "$PLAN_BALANCER_FILE"; then rm -f "$PLAN_BALANCER_FILE"; fi; }
