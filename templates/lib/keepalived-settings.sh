# shellcheck shell=bash
# Compares the keepalived of a current candidate with the spec.

# keepalived_with_includes FILE: prints the file with the text of included files in their place.
keepalived_with_includes() (
  cd "$(dirname "$1")" || exit
  while IFS= read -r line || [ -n "$line" ]; do
    read -r word names <<< "$line"
    case $word in
      include | include[rmwba]) for file in $names; do if [ -f "$file" ]; then keepalived_with_includes "$file"; fi; done ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$(basename "$1")"
)

# keepalived_settings: prints as `name=value` what must be the same on all candidates, and everything besides holding one address. Left out are the
# password, health checks, the initial state, timing and mail. vrrp_strict switches authentication off (vrrp/vrrp.c, vrrp_complete_instance).
keepalived_settings() {
  keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' | awk -F '\t' -v address="$PLAN_VIP" '
    function first(text) { sub(/ .*/, "", text); return text }
    function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "true" }
    function place(text, interface,   words, count, i, device) {
      count = split(text, words, " ")
      sub(/\/.*/, "", words[1])
      for (i = 2; i < count; i++) if (words[i] == "dev" && words[i + 1] != interface) device = " dev " words[i + 1]
      return tolower(words[1]) device
    }
    { kind = first($1) }
    kind ~ /^vrrp_(script|track_process)$/ { next }
    $NF == "" { if (NF == 2 && kind !~ /^(global_defs|vrrp_instance|vrrp_sync_group)$/) print kind "=" rest($1); next }
    NF == 1 { sub(/[ =].*/, ""); print "a definition of its own=" $0; next }
    kind !~ /^(global_defs|vrrp_instance|vrrp_sync_group)$/ { next }
    { name = first($2); value = NF == 2 ? rest($2) : $3 }
    name ~ /^(vrrp_strict|strict_mode)$/ { strict = value !~ /^(false|off|no)$/; next }
    name ~ /^(vrrp_version|version)$/ && value == (address ~ /:/ ? 3 : 2) { next }
    name == "vrrp_mcast_group4" && value == "224.0.0.18" { next }
    name ~ /^(track_script|track_process|notification_email|notification_email_from|smtp_server|smtp_helo_name|smtp_connect_timeout|debug)$/ { next }
    kind == "vrrp_instance" { of[++count] = rest($1); names[count] = name; values[count] = value; if (name == "interface") interface[rest($1)] = value; next }
    kind == "vrrp_sync_group" && name == "group" { next }
    name ~ /^(router_id|lvs_id|script_user|enable_script_security|dynamic_interfaces|process_names|max_auto_priority|use_symlink_paths)$/ { next }
    name ~ /^vrrp_(garp|gna|min|lower|higher|skip|check|down|rx|priority|no_swap|rt|rlimit|cpu|iptables|ipsets|process_name)/ { next }
    { print kind " " name "=" value }
    END {
      for (i = 1; i <= count; i++) if (names[i] == "virtual_ipaddress") {
        values[i] = place(values[i], interface[of[i]])
        held[of[i]] = held[of[i]] " " values[i]
        if (own == "" && first(values[i]) == address) own = of[i]
      }
      for (i = 1; i <= count; i++) {
        name = names[i]; value = values[i]
        if (of[i] != own) { if (!seen[of[i]]++) print "another vrrp_instance=" of[i] " with" held[of[i]]; continue }
        if (name == "authentication") { if (first(value) == "auth_type") type = rest(value); continue }
        if (name == "track_interface" && first(value) == interface[own]) continue
        if (name ~ /^(state|preempt|preempt_delay|garp_.*|mcast_src_ip|track_src_ip|dont_track_primary|native_ipv6|accept|skip_check_adv_addr)$/) continue
        if (name ~ /^(linkbeat_use_polling|lower_prio_no_advert|higher_prio_send_advert|down_timer_adverts|promote_secondaries)$/) continue
        if (name == "advert_int") interval = value; else if (name != "notify_priority_changes") print name "=" value
      }
      print "advert_int=" (interval == "" ? 1 : interval + 0)
      print "auth_type=" (strict || type == "" ? "none" : type)
      print "vrrp_instance=" own
    }'
}

# keepalived_assert_service: it runs as keepalived.service, with the usual file.
keepalived_assert_service() {
  local pid file
  keepalived_runs_anywhere || fail 'an active keepalived.service' 'no keepalived'
  service_runs keepalived || fail 'an active keepalived.service' 'keepalived in a pod, or started by hand'
  pid=$(service_pid keepalived)
  file=$(process_flags "$pid" | sed -nE 's/^(f|use-file)=//p')
  [ "${file:-/etc/keepalived/keepalived.conf}" = /etc/keepalived/keepalived.conf ] || fail 'keepalived to read /etc/keepalived/keepalived.conf' "$file"
}

# keepalived_assert_password: candidates with different passwords both hold the address. keepalived uses the first eight characters.
keepalived_assert_password() {
  local running
  if [ -n "$PLAN_KEEPALIVED_PASSWORD_VARIABLE" ] || [ ! -s "$PLAN_KEEPALIVED_PASSWORD_FILE" ]; then return; fi
  running=$(keepalived_with_includes /etc/keepalived/keepalived.conf |
    awk '$1 == "auth_pass" { gsub(/"/, "", $2); own = substr($2, 1, 8) } END { print own }')
  [ "$running" = "$(head -n 1 "$PLAN_KEEPALIVED_PASSWORD_FILE" | cut -c 1-8)" ] ||
    fail "keepalived to use the password in $PLAN_KEEPALIVED_PASSWORD_FILE" 'another one' 'two machines would hold the address'
}

# keepalived_assert_priority SETTINGS RULE: the rule is `=N` for a priority in the spec, or `<N` for the lowest new one.
keepalived_assert_priority() {
  local priority
  priority=$(sed -n 's/^priority=//p' <<< "$1")
  case $2 in
    =*) [ "${priority:=100}" = "${2#=}" ] || fail "the priority ${2#=} from sourcePriorities" "$priority" ;;
    *) [ "${priority:=100}" -lt "${2#<}" ] || fail "a priority below ${2#<}" "$priority" 'declare it under virtualIp.sourcePriorities in the spec' ;;
  esac
}

# keepalived_assert_settings stays|stops PRIORITY_RULE [nopreempt]: a candidate that stops may have another instance name and interface.
keepalived_assert_settings() {
  local found running planned interface authentication=${PLAN_KEEPALIVED_PASSWORD_FILE:+PASS}
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then keepalived_assert_service; fi
  found=$(keepalived_settings)
  running=$(grep -vE '^(priority|nopreempt)=' <<< "$found")
  planned=$(printf '%s\n' "virtual_ipaddress=$PLAN_VIP" "virtual_router_id=$PLAN_KEEPALIVED_ROUTER_ID" advert_int=1 "auth_type=${authentication:-none}")
  if [ "$1" = stays ]; then
    planned+=$'\n'"interface=$PLAN_KEEPALIVED_INTERFACE"$'\n'"vrrp_instance=$PLAN_KEEPALIVED_INSTANCE"
  else
    running=$(grep -v '^vrrp_instance=' <<< "$running") interface=$(sed -n 's/^interface=//p' <<< "$found")
    if [ -n "$(ip -o addr show dev "$interface" to "$THIS_ADDRESS" || true)" ]; then running=$(grep -vxF "interface=$interface" <<< "$running"); fi
  fi
  if [ "$1" = stays ] || [ "$PLAN_KEEPALIVED_RUNNER" = pod ]; then keepalived_assert_version; fi
  assert_same_settings keepalived virtualIp "$running" "$planned" /etc/keepalived/*
  keepalived_assert_password
  [ -z "${3:-}" ] || grep -q '^nopreempt=' <<< "$found" || fail 'nopreempt in keepalived.conf' 'none' 'the address would move when a priority is lowered'
  keepalived_assert_priority "$found" "$2"
}
