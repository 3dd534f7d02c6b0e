#!/usr/bin/env bash
# Made by replank 0.2.0 for step 20-back-up/control-plane.
# Caused by /spec/source of the spec. Change the spec, not this file.
# Runs on a node, as root, and only reads. Arguments: the unit, name and address of the node, then `leaves` if it is removed, or `joins` to check
# only its join address. The command line of the process is of no use, because k3s hides its arguments. Settings come from variables, then files,
# then arguments: the last one counts, and lists in the last two are added up (k3s, pkg/configfilearg/parser.go and pkg/cli/cmds).
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
export LC_ALL=C
unit=$1 name=$2 address=$3 leaves=${4:-}

# Splits words as systemd does. `--key=value`, `--key value` and `--key` all become `key=value`. A line that begins with `!` is not a setting, and is
# printed as it is. Other files of the unit stay, and would override what the plan writes.
from_unit() {
  systemctl cat "$unit" | awk -v want="$1" '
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

# The install script replaces its own file of variables, and drops variables that are not for k3s; the other files stay.
from_variables() {
  from_unit variables
  for file in "/etc/default/$unit" "/etc/sysconfig/$unit" "/etc/systemd/system/$unit.service.env"; do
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

# Names and values of variables as settings.
as_settings() {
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

# Reads the YAML that such a file may contain: a value, or a list in one line or in several. A key in a later file replaces the earlier one, or adds
# to it if it ends in `+`. Anything more complex is reported, not guessed.
from_files() {
  files=()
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

# Brings settings with the same meaning into the same form. Left out are settings that the plan gives each machine itself, and the defaults of k3s.
# Values that may be secrets are not shown.
canonical() {
  awk -v name="$name" -v address="$address" -v leaves="$leaves" '
    BEGIN {
      split("c config d data-dir i node-ip l log o write-kubeconfig s server t token no-deploy disable kube-controller-arg kube-controller-manager-arg kube-cloud-controller-arg kube-cloud-controller-manager-arg", words, " ")
      for (i = 1; i in words; i += 2) long[words[i]] = words[i + 1]
    }
    function say(value) {
      if (key == "node-ip" && value == address) return
      if (key == "tls-san" && (value == address || value == name || value ~ /^(localhost|127[.]0[.]0[.]1|::1)$/)) return
      if (key == "advertise-address" && value == address && !("node-external-ip" in all)) return
      if (key == "https-listen-port" && value == 6443) return
      if (key == "disable-selinux" && value == "true") return
      if (key == "no-flannel" && value == "true") { key = "flannel-backend"; value = "none" }
      if (value == "" || value == "false" && key != "tls-san-security" || value == "true" && key == "tls-san-security") return
      if (key ~ /^(agent-token|vpn-auth|etcd-s3-(access-key|secret-key|session-token))$/) value = "(not shown)"
      if (key == "write-kubeconfig-mode") sub(/^0+/, "", value)
      if (key ~ /-arg$/) { sub(/^--?/, "", value); if (value !~ /=/) value = value "=true" }
      print key "=" value own()
    }
    # Here a key of a role would give the value to all machines of the role.
    function own() {
      if (key == "node-ip" && !index(all[key], address)) return " (`address` of the machine says " address ")"
      return key ~ /^(bind-address|advertise-address|node-(ip|external-ip|internal-dns|external-dns))$/ ? " (if it is this machine\047s alone: `machineConfig`, under " name ")" : ""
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
        if (leaves && key ~ /^(node-.*|advertise-address|bind-address|flannel-iface|lb-server-port|write-kubeconfig.*)$/) continue
        n = split(all[key], values, key ~ /-arg$/ ? "\n" : "[\n,][ ]*")
        if (key !~ /^(disable|tls-san|.*-cidr|cluster-dns|node-.*|.*-arg)$/) { n = 1; values[1] = all[key] }
        for (i = 1; i <= n; i++) say(values[i])
      }
    }'
}

# Settings of one machine in the spec replace those of its role.
in_place() {
  awk -F = 'NR == FNR { replaced[$1] = 1; print; next } !($1 in replaced)' <(awk -v name="$name" '$1 == name { sub(/^[^ ]* /, ""); print } END { print "" }' <<'OWN'
OWN
  ) -
}

# A node may join at an address that belongs to no server of the spec. If that address responds, it is a load balancer in front of the servers, or a
# server that leaves. If it does not respond, nothing is lost.
joins() {
  local host=${1#*://} port
  [ -n "$host" ] || return 0
  host=${host%%/*}
  port=${host##*:}
  case $port in *[!0-9]* | '') port=443 ;; *) host=${host%:*} ;; esac
  host=${host#[} host=${host%]}
  for known in $2 localhost 127.0.0.1 ::1; do
    case $host in "$known" | "$known".*) return 0 ;; esac
  done
  if timeout 5 bash -c ": </dev/tcp/$host/$port" 2>/dev/null; then
    printf '%s joins at %s, and the plan would lead it away from there, or leave it with nobody:\n%s\n' "$name" "$1" "$3" >&2
    exit 1
  fi
}

variables=$(from_variables | as_settings)
arguments=$(from_unit arguments)
file=$(sed -n 's/^\(config\|c\)=//p' <<< "$variables"$'\n'"$arguments" | head -n 1)
settings=$(printf '%s\n' "$variables" "$(from_files "${file:-/etc/rancher/k3s/config.yaml}")" "$arguments")
running=$(canonical <<< "$settings")
server=$(sed -n 's/^\(server\|s\)=//p' <<< "$settings" | tail -n 1)

if [ "$unit" = k3s ]; then
  joins "$server" 'node-1 192.168.40.11 node-2 192.168.40.12 node-3 192.168.40.13 node-4 192.168.40.14 192.168.40.10' 'if it is a load balancer or a name for all servers, write it under `loadBalancer` of `k3s`'
  # The plan replaces the list of members, so the list is not compared: it may name a load balancer, or the peer ports. Its kind is.
  datastore=$(sed -n 's/^datastore-endpoint=//p' <<< "$settings" | tail -n 1)
  case $datastore in
    http://* | https://*) ;;
    '') echo "$name has no datastore-endpoint, so it uses SQLite or embedded etcd; the spec says datastore: external" >&2; exit 1 ;;
    *) echo "$name uses a datastore of the kind ${datastore%%:*}; plans support only etcd" >&2; exit 1 ;;
  esac
  IFS= read -r -d '' planned <<'PLANNED' || true
datastore-cafile=/etc/etcd/pki/ca.crt
datastore-certfile=/etc/etcd/pki/client.crt
datastore-keyfile=/etc/etcd/pki/client.key
https-listen-port=6443
tls-san=192.168.40.10
PLANNED
  planned=$(in_place <<< "$planned" | canonical)
  # An additional name in the certificate does no harm, and often only the first server has it.
  running+=$'\n'$(grep '^tls-san=' <<< "$planned" || true)
  unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
  missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
  if [ -n "$unknown" ]; then
    printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'k3s' 'serverConfig' >&2
    while IFS= read -r setting; do
      printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- "${file:-/etc/rancher/k3s/config.yaml}"{,.d/*} "/etc/systemd/system/$unit.service"{,.env,.d/*} | setting=$setting awk -F : '
        function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
        BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
        { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
        fits > best { best = fits; place = $1 " line " $2 }
        END { if (best) print " in " place }' || true)" >&2
    done <<< "$unknown"
  fi
  if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'serverConfig' 'k3s' "$missing" >&2; fi
  [ -z "$unknown$missing" ] || exit 1
  echo 'k3s runs as the spec says'
else
  joins "$server" 'node-1 192.168.40.11 node-2 192.168.40.12 node-4 192.168.40.14 192.168.40.10' 'if it is a load balancer or a name for all servers, write it under `loadBalancer` of `k3s`; if it is a server, write it as `source.joinAddress`'
  if [ "$leaves" = joins ]; then echo 'k3s runs as the spec says'; exit 0; fi
  IFS= read -r -d '' planned <<'PLANNED' || true
PLANNED
  planned=$(in_place <<< "$planned" | canonical)
  unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
  missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
  if [ -n "$unknown" ]; then
    printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'k3s' 'agentConfig' >&2
    while IFS= read -r setting; do
      printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- "${file:-/etc/rancher/k3s/config.yaml}"{,.d/*} "/etc/systemd/system/$unit.service"{,.env,.d/*} | setting=$setting awk -F : '
        function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
        BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
        { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
        fits > best { best = fits; place = $1 " line " $2 }
        END { if (best) print " in " place }' || true)" >&2
    done <<< "$unknown"
  fi
  if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'agentConfig' 'k3s' "$missing" >&2; fi
  [ -z "$unknown$missing" ] || exit 1
  echo 'k3s runs as the spec says'
fi
