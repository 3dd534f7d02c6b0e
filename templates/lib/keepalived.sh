# shellcheck shell=bash
# Candidates for the virtual IP. PLAN_KEEPALIVED_RUNNER selects service.sh or static-pod.sh.

# keepalived_runs_anywhere: as its unit or in another way, such as in a pod, which may read the same files.
keepalived_runs_anywhere() { service_runs keepalived || grep -qsx keepalived /proc/[0-9]*/comm; }

# keepalived_assert_runs
keepalived_assert_runs() { "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived || fail 'keepalived to run' 'it stopped'; }

# keepalived_assert_stopped
keepalived_assert_stopped() { if "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived; then fail 'keepalived to be stopped' 'it running'; fi; }

# keepalived_assert_version
keepalived_assert_version() {
  local version
  version=$("${PLAN_KEEPALIVED_RUNNER}_run" keepalived keepalived --version 2>&1 | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n '1s/^v//p' || true)
  is_at_least "$version" "$PLAN_KEEPALIVED_OLDEST" || fail "keepalived $PLAN_KEEPALIVED_OLDEST or later" "${version:-none}"
}

# keepalived_assert_unused: an unused file of the package is no obstacle, and neither is one of this run.
keepalived_assert_unused() {
  soft keepalived_assert_version
  if [ ! -s /etc/keepalived/keepalived.conf ] || made_in_this_run /etc/keepalived/keepalived.conf '.*'; then return; fi
  if keepalived_runs_anywhere; then fail 'no other keepalived' 'one that runs' 'stop it, or give this role to another machine'; fi
  if service_is_enabled keepalived; then fail 'no other keepalived' 'one that starts at boot' 'disable it, or give this role to another machine'; fi
}

# keepalived_assert_interface: the health check needs curl.
keepalived_assert_interface() {
  [ -n "$(ip -o addr show dev "$PLAN_KEEPALIVED_INTERFACE" to "$THIS_ADDRESS" || true)" ] ||
    fail "$THIS_ADDRESS on the interface $PLAN_KEEPALIVED_INTERFACE" "it on $(ip -o addr show to "$THIS_ADDRESS" | awk '{ print $2 }')"
  assert_programs curl
}

# keepalived_assert_vrrp CANDIDATE NAME: on the workstation. The new candidate receives the advertisements of today's, unless those are unicast.
keepalived_assert_vrrp() {
  local unicast
  unicast=$(on_machine "$1" keepalived_unicast_files)
  if [ -z "$unicast" ]; then on_machine "$2" network_check_vrrp; fi
}

# keepalived_unicast_files
keepalived_unicast_files() { grep -rlsE '^[^#!]*unicast_peer' /etc/keepalived || true; }

# keepalived_check_selinux: the health check may connect to the ports of http_port_t without the boolean.
keepalived_check_selinux() {
  case $PLAN_VIP_LOCAL_URL in *:443 | *:8443 | *:9000) ;; *) check_selinux_boolean keepalived keepalived_connect_any ;; esac
}

# keepalived_check_text: checks the configuration on standard input, without the files that later steps install.
keepalived_check_text() {
  local file status=0
  keepalived_check_selinux
  type -P keepalived > /dev/null || return 0
  file=$(mktemp)
  sed '/^ *include /d; /^vrrp_script /,/}/d; /^ *track_script /,/}/d' > "$file"
  keepalived --config-test --use-file "$file" || status=$?
  rm -f "$file"
  [ "$status" = 0 ] || fail 'keepalived to accept the configuration of the plan' 'the errors above'
}

# keepalived_check_step_file NAME: on the workstation.
keepalived_check_step_file() { into_machine "$1" keepalived_check_text < "steps/$PLAN_STEP/keepalived.conf"; }

# keepalived_assert_address_unused
keepalived_assert_address_unused() {
  assert_programs ping
  if address_responds "$PLAN_VIP" && ! holds_address "$PLAN_VIP"; then fail "no machine at $PLAN_VIP" 'a response to a ping'; fi
}

# keepalived_backup: saves the whole configuration, including the password.
keepalived_backup() {
  (umask 022; mkdir -p /etc/keepalived)
  backup_paths keepalived.tar.gz /etc/keepalived
}

# keepalived_restore_files
keepalived_restore_files() {
  has_backup keepalived.tar.gz || return 0
  restore_paths keepalived.tar.gz
  mark_restored "$(backup_file keepalived.tar.gz)"
}

# keepalived_print_password
keepalived_print_password() {
  if [ -s "$PLAN_KEEPALIVED_PASSWORD_FILE" ]; then head -n 1 "$PLAN_KEEPALIVED_PASSWORD_FILE"; return; fi
  awk '$1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' /etc/keepalived/*.conf
}

# keepalived_copy_password FROM TO: on the workstation. A password that the machine has already stays.
keepalived_copy_password() {
  local found password
  found=$(on_machine "$2" nonempty_path "$PLAN_KEEPALIVED_PASSWORD_FILE")
  if [ -n "$found" ]; then return; fi
  password=$(on_machine "$1" keepalived_print_password)
  [ -n "$password" ] || fail "a VRRP password on $1" 'none'
  install_text "$2" "$PLAN_KEEPALIVED_PASSWORD_FILE" "$password"
}

# keepalived_send_password NAME: on the workstation, from its environment.
keepalived_send_password() {
  assert_variable "$PLAN_KEEPALIVED_PASSWORD_VARIABLE" 'the VRRP password'
  install_text "$1" "$PLAN_KEEPALIVED_PASSWORD_FILE" "${!PLAN_KEEPALIVED_PASSWORD_VARIABLE}"
}

# keepalived_write_authentication: keepalived uses eight characters, and its parser ends the value at others than letters and digits.
keepalived_write_authentication() {
  local password
  password=$(head -n 1 "$PLAN_KEEPALIVED_PASSWORD_FILE" | cut -c 1-8)
  [[ $password =~ ^[A-Za-z0-9]+$ ]] || fail "letters and digits in $PLAN_KEEPALIVED_PASSWORD_FILE" 'other characters, or none'
  save_output /etc/keepalived/auth.conf printf 'authentication {\n    auth_type PASS\n    auth_pass %s\n}\n' "$password"
}

# keepalived_accept_files: a pod does not mount auth.conf, so the password replaces the line that includes it.
keepalived_accept_files() {
  local next=/etc/keepalived/keepalived.conf.replank
  if [ "$PLAN_KEEPALIVED_RUNNER" = pod ] && [ -n "$PLAN_KEEPALIVED_PASSWORD_FILE" ]; then
    assert_files /etc/keepalived/auth.conf
    chmod 0600 "$next"
    sed -i -e '/^ *include /{ r /etc/keepalived/auth.conf' -e 'd; }' "$next"
  fi
  "${PLAN_KEEPALIVED_RUNNER}_accept" /etc/keepalived/check_apiserver.sh 0755
  "${PLAN_KEEPALIVED_RUNNER}_accept" /etc/keepalived/keepalived.conf 0600
}

# keepalived_wait_healthy [COMMAND...]: runs the health check, behind the command. A busy API server fails a single request now and then.
keepalived_wait_healthy() {
  wait_until 60 2 "$@" /etc/keepalived/check_apiserver.sh ||
    fail '/etc/keepalived/check_apiserver.sh to succeed within a minute' "the response $(api_status "$PLAN_VIP_LOCAL_URL") at $PLAN_VIP_LOCAL_URL"
}

# keepalived_check: checks the configuration.
keepalived_check() {
  local file
  file=$("${PLAN_KEEPALIVED_RUNNER}_configuration" keepalived /etc/keepalived/keepalived.conf)
  "${PLAN_KEEPALIVED_RUNNER}_run" keepalived keepalived --config-test --use-file "$file" || fail 'a valid keepalived.conf' 'the errors above'
}

# keepalived_assert_no_fault: the health check also passes for keepalived itself, which SELinux or a pod may restrict.
keepalived_assert_no_fault() {
  local state
  keepalived_assert_runs
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then
    state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat | sed -n 's/.*Entering \([A-Z]*\) STATE.*/\1/p' | tail -n 1) ||
      fail 'the log of keepalived' 'an error of journalctl'
    [[ $state != *FAULT* ]] || fail 'keepalived to pass its health check' 'the state FAULT' 'see journalctl -u keepalived'
  elif made_by_plan /etc/keepalived/check_apiserver.sh; then
    "${PLAN_KEEPALIVED_RUNNER}_run" keepalived /etc/keepalived/check_apiserver.sh || fail 'the health check to pass in the pod of keepalived' 'a failure'
  fi
}

# keepalived_settle: three advertisements, the skew, and a second more. By then a candidate has taken the address if it is going to.
keepalived_settle() { sleep 5s; }

# keepalived_start
keepalived_start() {
  keepalived_accept_files
  keepalived_wait_healthy
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then keepalived_check; fi
  "${PLAN_KEEPALIVED_RUNNER}_enable" keepalived restart
  keepalived_settle
  keepalived_assert_no_fault
}

# keepalived_undo_start
keepalived_undo_start() {
  if made_in_this_run /etc/keepalived/keepalived.conf; then
    "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived
    rm -f /etc/keepalived/keepalived.conf
  fi
  if made_in_this_run /etc/keepalived/check_apiserver.sh; then rm -f /etc/keepalived/check_apiserver.sh; fi
  rm -f /etc/keepalived/{check_apiserver.sh,keepalived.conf}.replank
  keepalived_restore_files
}

# keepalived_apply: checks the new files, then reloads.
keepalived_apply() {
  keepalived_accept_files
  keepalived_wait_healthy "${PLAN_KEEPALIVED_RUNNER}_run" keepalived
  keepalived_check
  "${PLAN_KEEPALIVED_RUNNER}_enable" keepalived
  "${PLAN_KEEPALIVED_RUNNER}_reload" keepalived
  keepalived_settle
  keepalived_assert_no_fault
}

# keepalived_restore: the rollback of keepalived_apply. A pod would not see files that are created again.
keepalived_restore() {
  has_backup keepalived.tar.gz || return 0
  rm -f /etc/keepalived/{check_apiserver.sh,keepalived.conf}.replank
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then
    rm -f /etc/keepalived/check_apiserver.sh
    restore_paths keepalived.tar.gz
  else
    tar -C / -xzpf "$(backup_file keepalived.tar.gz)" --overwrite
  fi
  "${PLAN_KEEPALIVED_RUNNER}_reload" keepalived
  mark_restored "$(backup_file keepalived.tar.gz)"
}

# keepalived_pause [UNIT]: releases the address before the API server restarts. Its unit stops first, so that no connection hangs.
keepalived_pause() {
  if ! "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived || ! holds_address "$PLAN_VIP"; then return; fi
  touch /run/replank-let-go
  if [ -n "${1:-}" ]; then systemctl stop "$1"; fi
  "${PLAN_KEEPALIVED_RUNNER}_stop" keepalived
}

# keepalived_resume: after keepalived_pause, unless a later run has begun since.
keepalived_resume() {
  [ -e /run/replank-let-go ] || return 0
  if [ -z "$(find /var/backups/replank/*/run -newer /run/replank-let-go 2> /dev/null || true)" ]; then "${PLAN_KEEPALIVED_RUNNER}_start" keepalived; fi
  rm -f /run/replank-let-go
}

# keepalived_clean_up [keep-password]: deletes a configuration with the address of the cluster, after a backup. Files that another keepalived may read stay.
keepalived_clean_up() {
  if grep -rqswF "$PLAN_VIP" /etc/keepalived; then
    if service_runs keepalived; then fail 'keepalived to be stopped' 'it running'; fi
    if keepalived_runs_anywhere; then echo 'another keepalived runs here: the files in /etc/keepalived stay'; return; fi
    keepalived_backup
    rm -f /etc/keepalived/{keepalived.conf,auth.conf,check_apiserver.sh}
  fi
  if [ -z "${1:-}" ] && [ -n "$PLAN_KEEPALIVED_PASSWORD_FILE" ] && ! keepalived_runs_anywhere; then rm -f -- "$PLAN_KEEPALIVED_PASSWORD_FILE"; fi
}
