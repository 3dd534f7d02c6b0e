# shellcheck shell=bash
# With `configuration: edited`, the plan changes only the servers of the API in PLAN_BALANCER_FILE. They are in each backend of HAProxy, or upstream of
# nginx, that has a control plane at the port of the API. PLAN_BALANCER_SERVERS has `NAME=ADDRESS` for all control planes of the plan.

# balancer_read FILE KNOWN PROGRAM: runs the end of an awk program after reading the file. A piece is a line of HAProxy, or a statement of nginx. KNOWN
# has `HOST=ADDRESS`; a host may be the full DNS name of a machine.
balancer_read() {
  awk -v nginx="${PLAN_BALANCER/haproxy/}" -v api_port="$PLAN_API_PORT" -v own_port="$PLAN_BALANCER_PORT" -v known="$2" \
    -v servers="$PLAN_BALANCER_SERVERS" '
    function add(text,   word, place, short) {
      piece[++pieces] = text; line_of[pieces] = NR; sub(/#.*/, "", text); gsub(/["\047\r;]/, "", text); split(text, word, " ")
      if (nginx && text ~ /[{}]/) section = word[1] == "upstream" && text ~ /[{]/ ? pieces : 0
      if (!nginx && word[1] ~ /^(global|defaults|frontend|backend|listen|peers|resolvers|ring)$/) section = word[1] ~ /^(backend|listen)$/ ? pieces : 0
      if (section == pieces) { title[section] = word[2]; sub(/[{].*/, "", title[section]) }
      if (!section || word[1] != "server") return
      place = target[pieces] = word[nginx ? 2 : 3]; label[pieces] = word[2]; section_of[pieces] = section; sub(/^ipv[46]@/, "", place)
      port[pieces] = match(place, /:[0-9]+$/) ? substr(place, RSTART + 1) : own_port
      sub(/:[0-9]+$/, "", place); gsub(/[][]/, "", place); short = host[pieces] = tolower(place); if (short !~ /^[0-9.]+$/) sub(/[.].*/, "", short)
      address[pieces] = host[pieces] in address_of ? address_of[host[pieces]] : short in address_of ? address_of[short] : host[pieces]
      if (port[pieces] == api_port && address[pieces] in is_control_plane) is_api[section] = 1
    }
    function serves_api(i) { return (i in section_of) && (section_of[i] in is_api) && port[i] == api_port }
    BEGIN {
      for (i = split(servers, list, " "); i > 0; i--) { split(list[i], pair, "="); address_of[pair[1]] = pair[2]; is_control_plane[pair[2]] = 1 }
      for (i = split(known, list, " "); i > 0; i--) { split(list[i], pair, "="); address_of[pair[1]] = pair[2] }
    }
    {
      for (rest = $0; nginx && match(rest, /^[^#;{}]*[;{}]/); rest = substr(rest, size + 1)) { size = RLENGTH; add(substr(rest, 1, size)) }
      add(rest)
    }'"$3" "$1"
}

# balancer_hosts FILE: prints `HOST=ADDRESS` for the servers whose name this machine resolves.
balancer_hosts() {
  local host hosts address
  hosts=$(balancer_read "$1" '' 'END { for (i in host) if (host[i] !~ /^[0-9.]+$|:|[^a-z0-9.-]/) print host[i] }' | sort -u)
  for host in $hosts; do
    address=$(resolve_name "$host" | awk -v own="$THIS_ADDRESS" '/^127[.]/ { $0 = own } (/:/ > 0) == (own ~ /:/) && !seen++') || exit
    if [ -n "$address" ]; then printf '%s ' "$host=$address"; fi
  done
}

# balancer_api_servers: prints address and port of each.
balancer_api_servers() {
  local hosts
  hosts=$(balancer_hosts "$PLAN_BALANCER_FILE")
  balancer_read "$PLAN_BALANCER_FILE" "$hosts" '
    END { for (i in host) if (serves_api(i)) print (address[i] ~ /:/ ? "[" address[i] "]" : address[i]) ":" port[i] }'
}

# balancer_with_servers NAMES: prints the file with these API servers. One that stays keeps its text, and a new one gets the options of another.
balancer_with_servers() {
  local name hosts wanted=''
  hosts=$(balancer_hosts "$PLAN_BALANCER_FILE")
  for name in ${1//,/ }; do wanted+=" $name=$(machine_address "$name")"; done
  wanted=$wanted balancer_read "$PLAN_BALANCER_FILE" "$hosts" '
    function like(i, name, at,   text, word, count, j, value) {
      text = piece[i]; sub(/[ \t]*#.*/, "", text); gsub(/[\r;]/, "", text); count = split(text, word, " "); match(text, /^[ \t]*/)
      text = substr(text, 1, RLENGTH) "server " (nginx ? "" : name " ") (at ~ /:/ ? "[" at "]" : at) ":" api_port
      for (j = nginx ? 3 : 4; j <= count; j++) {
        if (word[j] ~ /^(id|cookie)$/) { j++; continue }
        value = word[j] == host[i] || word[j] == address[i] ? at : word[j] == label[i] ? name : word[j]
        if (value !~ /^(backup|disabled|down)$/) text = text " " value
      }
      return text (nginx ? ";" : "")
    }
    END {
      count = split(ENVIRON["wanted"], list, " ")
      for (j = 1; j <= count; j++) { split(list[j], pair, "="); name[j] = pair[1]; at[j] = pair[2]; is_wanted[pair[2]] = 1 }
      for (i = 1; i <= pieces; i++) if (serves_api(i)) { last[section_of[i]] = i; has[section_of[i], address[i]] = 1 }
      for (i = 1; i <= pieces; i++) {
        if (serves_api(i) && !(address[i] in is_wanted)) is_cut = 1; else text = text piece[i]
        is_alone = line_of[i - 1] != line_of[i] && line_of[i + 2] != line_of[i]
        for (j = 1; j <= count && serves_api(i) && last[section_of[i]] == i; j++) if (!((section_of[i], at[j]) in has)) {
          if (is_alone || !nginx) added[++lines] = like(i, name[j], at[j]); else text = text like(i, name[j], at[j])
        }
        if (line_of[i + 1] == line_of[i]) continue
        if (!is_cut || text !~ /^[ \t\r]*(#.*)?$/) print text
        for (j = 1; j <= lines; j++) print added[j] (piece[i] ~ /\r$/ ? "\r" : "")
        text = ""; is_cut = lines = 0
      }
    }'
}

# balancer_edit NAMES: writes the new list where a step would have copied its file.
balancer_edit() {
  balancer_assert_editable
  if [ "$PLAN_BALANCER_RUNNER" = pod ]; then
    save_output "$PLAN_BALANCER_FILE.replank" balancer_with_servers "$1"
  else
    replace_file "$PLAN_BALANCER_FILE" balancer_with_servers "$1"
  fi
}

# balancer_assert_editable
balancer_assert_editable() {
  local found
  assert_files "$PLAN_BALANCER_FILE"
  found=$(balancer_api_servers)
  [ -n "$found" ] || fail "a server with a control plane at port $PLAN_API_PORT in $PLAN_BALANCER_FILE" 'none' \
    'write the file that lists the API servers as file under loadBalancer in the spec'
}

# balancer_check_other_servers: standard input has `NAME=ADDRESS` of the machines that give their address up. The plan does not edit those servers.
balancer_check_other_servers() {
  local going hosts
  going=$(tr '\n' ' ') hosts=$(balancer_hosts "$PLAN_BALANCER_FILE")
  leaving=$going balancer_read "$PLAN_BALANCER_FILE" "$going $hosts" '
    END {
      for (j = split(ENVIRON["leaving"], list, " "); j > 0; j--) { split(list[j], pair, "="); machine[pair[2]] = pair[1] }
      for (i in host) if (serves_api(i)) continue; else if (address[i] in machine) lost[section_of[i]] = machine[address[i]]; else stays[section_of[i]] = 1
      for (i in lost) print (i in stays ? "note" : "problem"), "backend/" title[i], (i in stays ? "a server" : "every server") " of it leaves,",
        "such as " lost[i] ", and the plan edits only those of the API; add the new machines to it by hand or with a hook"
    }' | sort | report_findings
}

# balancer_check_backends NAME: on the workstation.
balancer_check_backends() {
  awk -F '|' '$1 ~ /^(leaves|moves)$/ && $3 != "" { print $2 "=" $3 }' steps/10-prepare/workstation/node-changes |
    into_machine "$1" balancer_check_other_servers
}

# balancer_assert_responds: at an address of this machine at which it listens. Where that is only the virtual IP, just the holder can send a request.
balancer_assert_responds() {
  local hosts host
  hosts=$(ss -ltn "sport = :$PLAN_BALANCER_PORT" | awk 'NR > 1 { sub(/:[0-9]+$/, "", $4); sub(/%.*/, "", $4); gsub(/[][]/, "", $4); print $4 }')
  [ -n "$hosts" ] || fail "$PLAN_BALANCER to listen on port $PLAN_BALANCER_PORT" 'no listener'
  while read -r host; do
    case $host in '*' | 0.0.0.0 | ::) host=$THIS_ADDRESS ;; esac
    holds_address "$host" || continue
    if [[ $host == *:* ]]; then host="[$host]"; fi
    api_assert_responds "https://$host:$PLAN_BALANCER_PORT"
    return
  done <<< "$hosts"
}

# balancer_start_copied NAMES
balancer_start_copied() {
  balancer_edit "$1"
  "${PLAN_BALANCER_RUNNER}_accept" "$PLAN_BALANCER_FILE" "$(stat -L -c %a "$PLAN_BALANCER_FILE")"
  "${PLAN_BALANCER_RUNNER}_enable" "$PLAN_BALANCER" restart &
  wait "$!" || unit_fail "$PLAN_BALANCER" "$PLAN_BALANCER to start with the copied configuration" 'an error'
}

# balancer_undo_copy
balancer_undo_copy() {
  local state
  state=$(backup_file "$PLAN_BALANCER.state")
  [ -e "$state" ] || return 0
  if [ "$PLAN_BALANCER_RUNNER" = pod ]; then "${PLAN_BALANCER_RUNNER}_stop" "$PLAN_BALANCER"; fi
  daemon_uninstall "$PLAN_BALANCER"
  if [ "$PLAN_BALANCER_RUNNER" = service ]; then balancer_restore_unit "$state"; fi
  mark_restored "$state"
}
