# shellcheck shell=bash
# With `configuration: edited`, the plan changes only the unicast peers of keepalived, and the priority on a new candidate. PLAN_KEEPALIVED_PEERS has
# the addresses of all candidates of the plan.

# keepalived_api_instance: prints the name of the instance with the virtual IP, and its statements as `KEYWORD VALUE`.
keepalived_api_instance() {
  keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' | awk -F '\t' -v address="$PLAN_VIP" '
    $1 !~ /^vrrp_instance / { next }
    { text[$1] = text[$1] "\n" $2 (NF > 2 ? " " $3 : ""); value = tolower($3); sub(/[ \/].*/, "", value) }
    $2 == "virtual_ipaddress" && value == address && own == "" { own = $1 }
    END { if (own != "") print own text[own] }'
}

# keepalived_assert_editable PRIORITY: the spec describes the instance of the API, and the file can be adapted to another machine.
keepalived_assert_editable() {
  local instance found
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then keepalived_assert_service; fi
  instance=$(keepalived_api_instance)
  [ -n "$instance" ] || fail "a vrrp_instance with the address $PLAN_VIP" 'none' 'correct virtualIp in the spec'
  found=$(sed -n 's/^virtual_router_id //p' <<< "$instance")
  [ "$found" = "$PLAN_KEEPALIVED_ROUTER_ID" ] || fail "the router id $PLAN_KEEPALIVED_ROUTER_ID" "${found:-none}" 'correct virtualIp in the spec'
  found=$(sed -n 's/^priority //p' <<< "$instance")
  [ "${found:=100}" = "$1" ] || fail "the priority $1 from sourcePriorities" "$found" 'correct virtualIp in the spec'
  found=$(keepalived_with_includes /etc/keepalived/keepalived.conf |
    awk -v own="$THIS_ADDRESS" '$1 ~ /^@/ || $1 == "unicast_src_ip" && $2 != own { print $1 }')
  [ -z "$found" ] || fail 'a configuration that fits another machine' "$found" "use neither @host lines nor unicast from another address than $THIS_ADDRESS"
  found=$(keepalived_with_includes /etc/keepalived/keepalived.conf | awk '$1 == "real_server" { print $2 }' | sort -u)
  [ -z "$found" ] || finding problem real-server "the plan does not edit the real servers of keepalived, $found; change them by hand or with a hook"
}

# keepalived_with_priority FILE INSTANCE PRIORITY: prints the file.
keepalived_with_priority() {
  awk -v instance="$2" -v priority="$3" '
    $1 == "vrrp_instance" { name = $2; sub(/[{\r].*/, "", name) }
    name == instance && $1 == "priority" { sub(/[0-9]+/, priority) }
    { print }' "$1"
}

# keepalived_with_peers FILE ADDRESS...: prints the file with these candidates in each list of unicast peers that is empty or has a candidate.
keepalived_with_peers() {
  awk -v known=" $PLAN_KEEPALIVED_PEERS " -v wanted="${*:2}" -v own="$THIS_ADDRESS" '
    function flush(   i, count, list) {
      for (i = 1; i <= held; i++) print lines[i]
      count = has_candidate || !has_other ? split(wanted, list, " ") : 0
      for (i = 1; i <= count; i++) if (list[i] != own && !(list[i] in listed)) print indent list[i] ending
      split("", listed); is_inside = held = has_candidate = has_other = 0
    }
    function take(line,   word) {
      if (line ~ /^[ \t]*[}]/) { flush(); print line; return }
      split(line, word, " "); sub(/\r/, "", word[1])
      if (index(known, " " word[1] " ")) { has_candidate = 1; match(line, /^[ \t]*/); indent = substr(line, 1, RLENGTH) }
      else if (word[1] ~ /^[0-9a-f]/) has_other = 1
      if (index(known, " " word[1] " ") && !index(" " wanted " ", " " word[1] " ")) return
      lines[++held] = line; listed[word[1]] = 1
    }
    is_inside { take($0); next }
    $1 !~ /^unicast_peer/ { print; next }
    { is_inside = 1; ending = /\r$/ ? "\r" : ""; match($0, /^[ \t]*/); margin = substr($0, 1, RLENGTH); indent = margin "  " }
    { text = $0; sub(/[#!].*/, "", text) }
    !sub(/^[^{]*[{]/, "", text) || text !~ /[^ \t\r]/ { print; next }
    {
      print margin "unicast_peer {" ending; gsub(/[}]/, " }", text); sub(/\r/, "", text); count = split(text, entries, " ")
      for (j = 1; j <= count; j++) if (is_inside) take((entries[j] == "}" ? margin : indent) entries[j] ending); else print entries[j] ending
    }' "$1"
}

# keepalived_rewrite FILE COMMAND...: prints the name of the file if the output of the command has changed it. A pod sees only a file that is overwritten.
keepalived_rewrite() {
  local next
  next=$(backup_file keepalived.next)
  save_output "$next" "${@:2}"
  if [ "$(checksum "$next")" != "$(awk '{ print }' "$1" | checksum)" ]; then
    if [ "$PLAN_KEEPALIVED_RUNNER" = pod ]; then overwrite_file "$next" "$1"; else replace_file "$1" cat "$next"; fi
    echo "$1"
  fi
  rm -f "$next"
}

# keepalived_files PATTERN: prints the files of the configuration with such a statement.
keepalived_files() { { grep -RIlsE "^[[:space:]]*$1" /etc/keepalived || true; } | sed -E '/(~|[.](bak|orig|old|sample|rpmsave|rpmnew|dpkg-.*))$/d'; }

# keepalived_write_peers ADDRESS...
keepalived_write_peers() {
  local file files
  files=$(keepalived_files unicast_peer)
  for file in $files; do keepalived_rewrite "$file" keepalived_with_peers "$file" "$@"; done
}

# keepalived_reload_peers ADDRESS...: it reloads also if the files are unchanged, because an earlier attempt may have stopped before that.
keepalived_reload_peers() {
  if [ -z "$(keepalived_files unicast_peer)" ]; then return; fi
  keepalived_backup
  keepalived_write_peers "$@" > /dev/null
  if "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived; then "${PLAN_KEEPALIVED_RUNNER}_reload" keepalived; fi
}

# keepalived_set_peers NAMES CANDIDATES: on the workstation. The machines get these candidates as their peers.
keepalived_set_peers() {
  local name addresses=()
  for name in ${2//,/ }; do addresses+=("$(machine_address "$name")"); done
  on_machines "$1" keepalived_reload_peers "${addresses[@]}"
}

# keepalived_start_copied PRIORITY CANDIDATES: `--config-test` is not used, because it fails on warnings with which the model runs.
keepalived_start_copied() {
  local name file files instance addresses=()
  for name in ${2//,/ }; do if [ "$name" != "$THIS_HOST" ]; then addresses+=("$(machine_address "$name")"); fi; done
  instance=$(keepalived_api_instance | sed -n '1s/^vrrp_instance //p') files=$(keepalived_files vrrp_instance)
  for file in $files; do keepalived_rewrite "$file" keepalived_with_priority "$file" "$instance" "$1" > /dev/null; done
  keepalived_write_peers ${addresses[@]+"${addresses[@]}"} > /dev/null
  "${PLAN_KEEPALIVED_RUNNER}_enable" keepalived restart
  keepalived_settle
  wait_until 30 2 keepalived_assert_no_fault 2> /dev/null || keepalived_assert_no_fault
}

# keepalived_undo_copy
keepalived_undo_copy() {
  has_backup keepalived.package.tar.gz || return 0
  "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived
  daemon_uninstall keepalived
}

# keepalived_check_scripts: the file of the plan has its own health check, and no other.
keepalived_check_scripts() {
  if made_by_plan /etc/keepalived/keepalived.conf; then return; fi
  keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' | awk -F '\t' '
    NF == 3 && $2 ~ /^track_(script|process)$/ && $3 != "" { sub(/ .*/, "", $3); found[$2 "-" $3] = 1 }
    NF == 2 && $2 ~ /^(notification_email|smtp_|preempt_delay|garp_|vrrp_garp|vrrp_gna)/ { sub(/ .*/, "", $2); found[$2] = 1 }
    END { for (name in found) print "note keepalived-statement/" name, "the plan replaces keepalived.conf; to keep this, set `configuration: edited`" }' |
    sort | report_findings
}
