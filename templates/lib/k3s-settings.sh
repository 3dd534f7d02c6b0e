# shellcheck shell=bash
# Compares the settings of k3s on a node with the spec. k3s hides its command line, so they are read from variables, then files, then arguments: the
# last one counts, and lists in the last two are added up (k3s, pkg/configfilearg/parser.go and pkg/cli/cmds). A line that begins with `!` reports
# something that is no setting, or that would override what the plan writes.

# k3s_unit_settings UNIT variables|arguments: splits words as systemd does. `--key=value`, `--key value` and `--key` all become `key=value`.
k3s_unit_settings() {
  systemctl cat "$(k3s_unit "$1")" | awk -v want="$2" '
    function split_words(text,   i, c, quote, word, begun) {
      n = 0
      for (i = 1; i <= length(text); i++) {
        c = substr(text, i, 1)
        if (c == "\\") { word = word substr(text, ++i, 1); begun = 1 }
        else if (quote != "") { if (c == quote) quote = ""; else word = word c }
        else if (c == "\"" || c == "\047") { quote = c; begun = 1 }
        else if (c != " " && c != "\t") { word = word c; begun = 1 }
        else if (begun) { words[++n] = word; word = ""; begun = 0 }
      }
      if (begun) words[++n] = word
      for (i = 1; i <= n; i++) { gsub(/%%/, "%", words[i]); gsub(/[$][$]/, "$", words[i]) }
    }
    function read_line(line,   i, word) {
      if (line ~ /^Environment=/ && want == "variables") {
        split_words(substr(line, 13))
        for (i = 1; i <= n; i++) if (words[i] ~ /^K3S_/) print words[i]; else if (!extra) { sub(/=.*/, "", words[i]); print "! " words[i] " in " file }
      }
      if (line !~ /^ExecStart=/ || want != "arguments") return
      split_words(substr(line, 11))
      if (n == 0) { found = ""; return }
      if (extra) found = found "! ExecStart in " file "\n"
      for (i = words[2] ~ /^(server|agent)$/ ? 3 : 2; i <= n; i++) {
        word = words[i]
        if (word !~ /^--?[A-Za-z]/) { found = found "! " word "\n"; continue }
        sub(/^--?/, "", word)
        if (word !~ /=/) word = word "=" (i < n && (words[i + 1] !~ /^-/ || word ~ /-arg$/) ? words[++i] : "true")
        found = found word "\n"
      }
    }
    /^# \// { file = $2; extra = file ~ /[.]d\//; next }
    /^[ \t]*[#;]/ { next }
    /\\$/ { held = held substr($0, 1, length($0) - 1) " "; next }
    { read_line(held $0); held = "" }
    END { read_line(held); printf "%s", found }'
}

# k3s_environment_files UNIT: those that the install script names, and others that the unit names.
k3s_environment_files() {
  local unit
  unit=$(k3s_unit "$1")
  {
    printf '%s\n' "/etc/default/$unit" "/etc/sysconfig/$unit" "/etc/systemd/system/$unit.service.env"
    systemctl cat "$unit" | sed -n "s/%N/$unit/g; s/%n/$unit.service/g; s/^EnvironmentFile=-\?//p"
  } | awk '!seen[$0]++'
}

# k3s_variables UNIT: the install script replaces its own environment file, and drops variables that are not for k3s.
k3s_variables() {
  local file files
  k3s_unit_settings "$1" variables
  files=$(k3s_environment_files "$1")
  for file in $files; do
    if [ -e "$file" ]; then
      awk -v own="${file#*.service.}" '
        { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
        !/^[A-Za-z_][A-Za-z0-9_]*=/ { next }
        /^K3S_CONFIG_FILE=/ && own != "env" { print "! K3S_CONFIG_FILE in " FILENAME; next }
        /^K3S_/ { print; next }
        own == "env" && !/=(""|\047\047)?$/ { sub(/=.*/, ""); print "! " $0 " in " FILENAME }' "$file"
    fi
  done
}

# k3s_variables_as_settings: a filter.
k3s_variables_as_settings() {
  awk '
    BEGIN {
      named["url"] = "server"; named["kubeconfig-mode"] = "write-kubeconfig-mode"; named["kubeconfig-output"] = "write-kubeconfig"
      named["kubeconfig-group"] = "write-kubeconfig-group"; named["config-file"] = "config"
    }
    /^!/ { print; next }
    {
      key = value = $0
      sub(/=.*/, "", key); sub(/^[^=]*=/, "", value)
      if (value ~ /^".*"$/ || value ~ /^\047.*\047$/) value = substr(value, 2, length(value) - 2)
      key = tolower(substr(key, 5)); gsub(/_/, "-", key)
      if (value != "") print (key in named ? named[key] : key) "=" value
    }'
}

# k3s_file_settings FILE: reads values and lists from the file and its drop-ins. A later key replaces an earlier one, or adds to it if it ends in `+`.
k3s_file_settings() {
  local file files=()
  for file in "$1" "$1".d/*; do
    if [ -f "$file" ] && { [ "$file" = "$1" ] || [[ ${file,,} =~ \.ya?ml$ ]]; }; then files+=("$file"); fi
  done
  [ -n "${files[*]-}" ] || return 0
  awk '
    function is_blank(text) { return text ~ /^[ \t]*(#.*)?$/ }
    function take(ends,   first, i, c, found) {
      sub(/^[ \t]+/, "", rest)
      first = substr(rest, 1, 1)
      if (first == "\"" || first == "\047") {
        for (i = 2; i <= length(rest); i++) {
          c = substr(rest, i, 1)
          if (first == "\"" && c == "\\") c = substr(rest, ++i, 1)
          else if (c == first && first == "\047" && substr(rest, i + 1, 1) == c) i++
          else if (c == first) break
          found = found c
        }
        if (i > length(rest)) strange = 1
        rest = substr(rest, i + 1)
        return found
      }
      if (first ~ /[|>&*!{[]/) strange = 1
      i = match(rest, ends) ? RSTART : length(rest) + 1
      found = substr(rest, 1, i - 1); rest = substr(rest, i)
      sub(/[ \t]+$/, "", found)
      if (found ~ /^(true|True|TRUE|yes|Yes|YES|on|On|ON)$/) return "true"
      if (found ~ /^(false|False|FALSE|no|No|NO|off|Off|OFF)$/) return "false"
      return found ~ /^(~|null|Null|NULL)$/ ? "" : found
    }
    function add(value) { all[key] = all[key] key "=" value "\n" }
    function ended() { if (strange || !is_blank(rest)) print "! line " FNR " of " FILENAME ", which is more than a value or a list"; strange = 0 }
    FNR == 1 { key = ""; held = "" }
    { sub(/\r$/, ""); line = held $0; held = "" }
    is_blank(line) || line ~ /^(---|[.][.][.])[ \t]*$/ { next }
    line ~ /^[ \t]*-([ \t]|$)/ && is_list { rest = line; sub(/^[ \t]*-/, "", rest); add(take("[ \t]#")); ended(); next }
    line ~ /^["\047]?[A-Za-z][A-Za-z0-9_-]*[+]?["\047]?[ \t]*:([ \t]|$)/ {
      rest = line; sub(/^[^:]*:[ \t]*/, "", rest)
      if (rest ~ /^\[/ && rest !~ /\][ \t]*(#.*)?$/) { sub(/[ \t]#.*/, "", line); held = line " "; next }
      key = line; sub(/[ \t]*:.*/, "", key); gsub(/["\047]/, "", key)
      if (!sub(/[+]$/, "", key)) all[key] = ""
      is_list = is_blank(rest)
      if (is_list) next
      if (rest !~ /^\[/) { add(take("[ \t]#")); ended(); next }
      for (rest = substr(rest, 2); rest !~ /^[ \t,]*\]/ && rest != "" && !strange; sub(/^[ \t]*,?/, "", rest)) add(take("[],]"))
      sub(/^[ \t,]*\]/, "", rest); ended(); next
    }
    { rest = "more"; ended() }
    END { if (held != "") print "! the end of " FILENAME; for (key in all) printf "%s", all[key] }' "${files[@]}"
}

# k3s_canonical MODE: filters settings into one form, without defaults, secrets, and those that the plan gives each machine itself.
k3s_canonical() {
  awk -v name="$THIS_HOST" -v address="$THIS_ADDRESS" -v mode="$1" -v copies_secrets="$PLAN_K3S_COPIES_SECRETS" '
    BEGIN {
      split("c config d data-dir i node-ip l log o write-kubeconfig s server t token no-deploy disable " \
        "kube-controller-arg kube-controller-manager-arg kube-cloud-controller-arg kube-cloud-controller-manager-arg", words, " ")
      for (i = 1; i in words; i += 2) long[words[i]] = words[i + 1]
    }
    function emit(value) {
      if (key == "node-ip" && value == address) return
      if (key == "tls-san" && (value == address || value == name || value ~ /^(localhost|127[.]0[.]0[.]1|::1)$/)) return
      if (key == "advertise-address" && value == address && !("node-external-ip" in all)) return
      if (key == "https-listen-port" && value == 6443) return
      if (key == "data-dir") { sub(/\/+$/, "", value); if (value == "/var/lib/rancher/k3s") return }
      if (key == "disable-selinux" && value == "true") return
      if (key == "no-flannel" && value == "true") { key = "flannel-backend"; value = "none" }
      if (value == "" || value == "false" && key != "tls-san-security" || value == "true" && key == "tls-san-security") return
      if (key ~ /^(agent-token|etcd-s3-(access-key|secret-key|session-token))$/) { if (copies_secrets) return; value = "(not shown; this plan cannot copy it)" }
      if (key == "vpn-auth") value = "(not shown; move it into a file, and name that as vpn-auth-file)"
      if (key == "write-kubeconfig-mode") sub(/^0+/, "", value)
      if (key ~ /-arg$/) { sub(/^--?/, "", value); if (value !~ /=/) value = value "=true" }
      print key "=" value own()
    }
    # In serverConfig or agentConfig, such a key would give the value to all machines of the role.
    function own() {
      if (key ~ /^(with-node-id|container-runtime-endpoint|disable-(apiserver|agent|etcd))$/) return " (no plan supports this setting)"
      if (key == "node-ip" && !index(all[key], address)) return " (its `address` in the spec is " address ")"
      if (key !~ /^(bind-address|advertise-address|node-(ip|external-ip|internal-dns|external-dns))$/) return ""
      return " (if only this machine has it: `machineConfig`, under " name ")"
    }
    /^!/ { print substr($0, 3); next }
    !/=/ { next }
    {
      key = value = $0
      sub(/=.*/, "", key); sub(/^[^=]*=/, "", value)
      if (key in long) key = long[key]
      is_list = key ~ /-arg$|^(disable|tls-san|cluster-cidr|service-cidr|cluster-dns|node-(ip|external-ip|internal-dns|external-dns|label|taint))$/
      all[key] = is_list && key in all ? all[key] "\n" value : value
    }
    END {
      for (key in all) {
        if (key ~ /^(config|datastore-endpoint|server|token|token-file|cluster-secret|cluster-init|node-name)$/) continue
        is_address = key ~ /^(node-(ip|external-ip|internal-dns|external-dns)|advertise-address|bind-address)$/
        if (mode ~ /^(leaves|replaced)$/ && (is_address || key ~ /^(lb-server-port|write-kubeconfig.*)$/)) continue
        if (mode == "leaves" && key ~ /^(node-.*|flannel-iface)$/) continue
        if (mode == "moves" && is_address) { if (key ~ /external/) print key "=(its own value)" own(); continue }
        n = split(all[key], values, key ~ /-arg$/ ? "\n" : "[\n,][ ]*")
        if (key !~ /^(disable|tls-san|.*-cidr|cluster-dns|node-.*|.*-arg)$/) { n = 1; values[1] = all[key] }
        for (i = 1; i <= n; i++) emit(values[i])
      }
    }'
}

# k3s_assert_join_address URL KNOWN ADVICE: an unknown address that responds is a load balancer, or a server that leaves.
k3s_assert_join_address() {
  local host=${1#*://} port known
  [ -n "$host" ] || return 0
  host=${host%%/*}
  port=${host##*:}
  case $port in *[!0-9]* | '') port=443 ;; *) host=${host%:*} ;; esac
  host=${host#[} host=${host%]}
  for known in $2 localhost 127.0.0.1 ::1; do case $host in "$known" | "$known".*) return 0 ;; esac; done
  if tcp_connects "$host" "$port" 2> /dev/null; then fail "$THIS_HOST to join at an address of the spec" "$1" "$3"; fi
}

# k3s_assert_external_etcd ENDPOINT: only its kind is compared, because the plan replaces the list.
k3s_assert_external_etcd() {
  case $1 in
    http://* | https://*) ;;
    '') fail "a datastore-endpoint on $THIS_HOST" 'none, so SQLite or embedded etcd' 'the spec has datastore: external' ;;
    *) fail "etcd as the datastore of $THIS_HOST" "${1%%:*}" 'plans support only etcd and SQLite' ;;
  esac
}

# k3s_config_file UNIT
k3s_config_file() {
  { k3s_variables "$1" | k3s_variables_as_settings; k3s_unit_settings "$1" arguments; echo config=/etc/rancher/k3s/config.yaml; } |
    sed -n 's/^\(config\|c\)=//p' | sed -n 1p
}

# k3s_running_settings UNIT
k3s_running_settings() {
  local file
  file=$(k3s_config_file "$1")
  k3s_variables "$1" | k3s_variables_as_settings
  k3s_file_settings "$file"
  k3s_unit_settings "$1" arguments
}

# k3s_running_setting UNIT KEY
k3s_running_setting() { k3s_running_settings "$1" | sed -n "s/^\($2\)=//p" | tail -n 1; }

# k3s_assert_config_is_replaceable UNIT: a unit with another name keeps its variables.
k3s_assert_config_is_replaceable() {
  local variables
  variables=$(k3s_variables "$1")
  if [ "$(k3s_unit "$1")" != "$1" ] && grep -q '^K3S_CONFIG_FILE=' <<< "$variables"; then
    fail 'k3s to read /etc/rancher/k3s/config.yaml, which the plan writes' 'K3S_CONFIG_FILE in its unit' 'move the file there, and remove the variable'
  fi
}

# k3s_compare_settings UNIT [leaves|model|joins]: standard input is the file k3s-settings. Of a node that leaves, its own settings do not count; with
# `joins`, only the join address does. For a model, the file has a mode: it is `replaced`, `rejoins` or `moves`. An additional name in a certificate
# does no harm.
k3s_compare_settings() {
  local expected settings file running planned mode role=agent advice='if it is a load balancer, write it under loadBalancer of k3s'
  if [ "$1" = k3s ]; then role=server; else advice+='; if it is a server, write it as source.joinAddress'; fi
  expected=$(cat)
  mode=$(awk -v name="$THIS_HOST" '$1 == "mode" && $2 == name { print $3 }' <<< "$expected")
  mode=${mode:-${2:-}} mode=${mode/#model/replaced}
  k3s_assert_unit "$1"
  file=$(k3s_config_file "$1")
  settings=$(k3s_running_settings "$1")
  running=$(k3s_canonical "$mode" <<< "$settings")
  [ "${2:-}" = model ] ||
    k3s_assert_join_address "$(sed -n 's/^\(server\|s\)=//p' <<< "$settings" | tail -n 1)" "$(sed -n "s/^$role-joins //p" <<< "$expected")" "$advice"
  if [ "${2:-}" = joins ]; then return; fi
  if [ -z "${2:-}" ]; then k3s_assert_config_is_replaceable "$1"; fi
  if [ "$1" = k3s ] && grep -qx 'datastore external' <<< "$expected"; then
    k3s_assert_external_etcd "$(sed -n 's/^datastore-endpoint=//p' <<< "$settings" | tail -n 1)"
  fi
  if [ "$1" = k3s ] && grep -qx 'datastore sqlite' <<< "$expected"; then k3s_assert_sqlite; fi
  planned=$(awk -v role="$role" -v name="$THIS_HOST" '
    $1 == "machine" && $2 == name { sub(/^[^ ]* [^ ]* /, ""); print; sub(/=.*/, ""); replaced[$0] = 1; next }
    $1 == role { sub(/^[^ ]* /, ""); key = $0; sub(/=.*/, "", key); if (!(key in replaced)) print }' <<< "$expected" | k3s_canonical "$mode")
  if [ "$1" = k3s ]; then running+=$'\n'$(grep '^tls-san=' <<< "$planned" || true); fi
  assert_same_settings "k3s on $THIS_HOST" "${role}Config" "$running" "$planned" "$file"{,.d/*} "$(k3s_unit_file "$1")"{,.env,.d/*}
}

# k3s_assert_settings NAME UNIT [leaves|joins]: on the workstation.
k3s_assert_settings() { into_machine "$1" k3s_compare_settings "${@:2}" < steps/20-back-up/control-plane/k3s-settings; }

# k3s_assert_agent_settings [joins]: on the workstation, for all agents that the step lists.
k3s_assert_agent_settings() { for_each_machine "steps/$PLAN_STEP/machines" k3s_assert_settings k3s-agent "$@"; }

# k3s_assert_model_settings: on the workstation, for the agents that are models of those that join.
k3s_assert_model_settings() { for_each_machine "steps/$PLAN_STEP/agent-models" k3s_assert_settings k3s-agent model; }
