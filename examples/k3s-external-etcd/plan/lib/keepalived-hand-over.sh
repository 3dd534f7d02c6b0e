# shellcheck shell=bash
# Moves the virtual IP from the candidates that leave to those that stay, and back. Connections through it are closed first: afterwards the old holder
# cannot close them, and clients wait for 45 seconds. They belong to the load balancer, or else to the unit that "${PLAN_API_UNIT}_unit" prints.

# handover_assert_ready
handover_assert_ready() {
  if made_by_plan /etc/keepalived/check_apiserver.sh; then /etc/keepalived/check_apiserver.sh || fail 'check_apiserver.sh to succeed' 'a failure'; fi
  if [ -n "$PLAN_BALANCER_SERVERS" ]; then balancer_assert_responds; else api_assert_responds "$PLAN_VIP_LOCAL_URL"; fi
  keepalived_assert_no_fault
}

# handover_record_holder NAMES: on the workstation.
handover_record_holder() { save_once "$(record_file holder)" vip_assert_holder "$1"; }

# handover_stop_backup: the holder stops last.
handover_stop_backup() { holds_address "$PLAN_VIP" || "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived; }

# handover_has_no_connections
handover_has_no_connections() { local found; found=$(ss -tn state established "sport = :$PLAN_BALANCER_PORT" | sed 1d) && [ -z "$found" ]; }

# handover_release: closes the connections, and stops keepalived. The API is unavailable meanwhile, so units get their signal directly, which is
# faster than systemctl.
handover_release() {
  local pid=0
  if [ -n "$PLAN_BALANCER" ]; then
    if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then pid=$(service_pid keepalived); fi
    "${PLAN_BALANCER_RUNNER}_kill" "$PLAN_BALANCER"
    wait_until 10 0.01 handover_has_no_connections || true
    if [ "$pid" -gt 1 ]; then kill -TERM "$pid" || true; fi
  elif [ -n "$PLAN_API_UNIT" ]; then
    systemctl stop "$("${PLAN_API_UNIT}_unit")"
  fi
  "${PLAN_KEEPALIVED_RUNNER}_stop" keepalived
}

# handover_start_api_unit: also after an interruption between its stop and this.
handover_start_api_unit() {
  if [ -z "$PLAN_BALANCER" ] && [ -n "$PLAN_API_UNIT" ]; then systemctl start --no-block "$("${PLAN_API_UNIT}_unit")"; fi
}

# handover_stop_holder [COMMAND...]: the command retires the load balancer. Without one, it is started again.
handover_stop_holder() {
  if "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived; then handover_release; fi
  "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived
  handover_start_api_unit
  if [ "$#" -gt 0 ]; then "$@"; elif [ -n "$PLAN_BALANCER" ]; then "${PLAN_BALANCER_RUNNER}_enable" "$PLAN_BALANCER" restart; fi
}

# handover_assert_done [retired]
handover_assert_done() {
  if "${PLAN_KEEPALIVED_RUNNER}_is_enabled" keepalived; then fail 'keepalived to be disabled' 'it enabled'; fi
  if [ -n "${1:-}" ]; then
    assert_ports_free "$PLAN_BALANCER_PORT"
  elif [ -n "$PLAN_BALANCER" ]; then
    "${PLAN_BALANCER_RUNNER}_runs" "$PLAN_BALANCER" || fail "$PLAN_BALANCER to run" 'it stopped'
  elif [ -n "$PLAN_API_UNIT" ]; then
    service_runs "$("${PLAN_API_UNIT}_unit")" || fail "$PLAN_API_UNIT to run" 'it stopped'
  else
    service_runs kubelet || api_assert_responds "$PLAN_VIP_LOCAL_URL"
  fi
}

# handover_step_back: stops keepalived on a candidate that stays.
handover_step_back() {
  if holds_address "$PLAN_VIP"; then handover_release; else "${PLAN_KEEPALIVED_RUNNER}_stop" keepalived; fi
  handover_start_api_unit
}

# handover_take_address: waits for three advertisements and the skew.
handover_take_address() {
  "${PLAN_KEEPALIVED_RUNNER}_start" keepalived
  wait_until 10 0.2 holds_address "$PLAN_VIP" || true
}

# handover_return LEAVING STAYING: on the workstation. Gives the address back to its earlier holder, which must respond before it is released. With
# nopreempt, the first candidate that starts keeps it.
handover_return() {
  local holder
  [ -e "$(record_file holder)" ] || return 0
  holder=$(cat "$(record_file holder)")
  if [[ ,$1, != *",$holder,"* ]]; then echo "the address was on $holder, which stays"; return; fi
  on_machines "$1" true
  on_machines "$2" handover_step_back
  on_machine "$holder" handover_take_address
}

# handover_restore_candidate [COMMAND...]: an old configuration may begin as the holder for an instant, so the command that starts the load balancer
# runs only after keepalived has settled.
handover_restore_candidate() {
  if ! "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived; then
    if [ -n "$PLAN_BALANCER" ]; then "${PLAN_BALANCER_RUNNER}_kill" "$PLAN_BALANCER"; fi
    "${PLAN_KEEPALIVED_RUNNER}_start" keepalived
    keepalived_settle
  fi
  "${PLAN_KEEPALIVED_RUNNER}_enable" keepalived
  "$@"
  keepalived_assert_runs
}

# handover_restart_candidate
handover_restart_candidate() {
  if [ -n "$PLAN_BALANCER" ]; then "${PLAN_BALANCER_RUNNER}_start" "$PLAN_BALANCER"; fi
  "${PLAN_KEEPALIVED_RUNNER}_start" keepalived
}

# handover_finish_rollback STAYING: on the workstation. When the step is repeated, another machine may be the holder.
handover_finish_rollback() {
  on_machines "$1" handover_restart_candidate
  mark_restored "$(record_file holder)"
}
