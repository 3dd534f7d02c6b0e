#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/virtual-ip.
# Caused by line 76, column 17 of the spec: /spec/source/virtualIp/0. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/virtual-ip` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=relocate-masters

commands() {
title 'Check the current holder of the virtual IP 10.200.20.241'
reach oldmaster-1 root@10.200.20.11 22
reach oldmaster-2 root@10.200.20.12 22
reach oldmaster-3 root@10.200.20.13 22

precondition on=oldmaster-1 expect='as assumed, priority' within=120 \
  note='keepalived on oldmaster-1 is configured as expected, and serves nothing else' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.11' | grep -q . || { echo 'stop: this machine is not oldmaster-1 (10.200.20.11)' >&2; exit 1; }
if ! systemctl is-active --quiet keepalived; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'keepalived runs here, and not as keepalived.service: in a pod, or by hand' >&2; else echo 'keepalived does not run here' >&2; fi
  exit 1
fi
pid=$(systemctl show -p MainPID keepalived)
pid=${pid#MainPID=}
file=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }' | sed -nE 's/^(f|use-file)=//p')
[ "${file:-/etc/keepalived/keepalived.conf}" = /etc/keepalived/keepalived.conf ] || { echo "keepalived reads $file, and the plan knows /etc/keepalived/keepalived.conf alone" >&2; exit 1; }
with_includes() (
  cd "$(dirname "$1")"
  while IFS= read -r line || [ -n "$line" ]; do
    read -r word names <<< "$line"
    case $word in
      include | include[rmwba]) for file in $names; do if [ -f "$file" ]; then with_includes "$file"; fi; done ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$(basename "$1")"
)
found=$(with_includes /etc/keepalived/keepalived.conf | awk -v ends='' '
  function flush() { if (pending != "") print path pending; pending = "" }
  function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
  {
    for (i = 1; i <= length($0); i++) {
      c = substr($0, i, 1)
      if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
      if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
      if (c == "\"" || c == "\047" && ends == ";") quote = c
      else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
      else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
      else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
      else if (c == ends) { take(); flush() }
      else text = text c
    }
    if (ends == ";") text = text " "; else { quote = ""; take() }
  }
  END { take(); flush() }' | awk -F '\t' -v address='10.200.20.241' '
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
  kind == "vrrp_instance" { count++; of[count] = rest($1); names[count] = name; values[count] = value; if (name == "interface") interface[rest($1)] = value; next }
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
      if (of[i] != own) { if (!said[of[i]]++) print "another vrrp_instance=" of[i] " with" held[of[i]]; continue }
      if (name == "authentication") { if (first(value) == "auth_type") type = rest(value); continue }
      if (name == "track_interface" && first(value) == interface[own]) continue
      if (name ~ /^(state|preempt|preempt_delay|garp_.*|mcast_src_ip|track_src_ip|dont_track_primary|native_ipv6|accept|skip_check_adv_addr)$/) continue
      if (name ~ /^(linkbeat_use_polling|lower_prio_no_advert|higher_prio_send_advert|down_timer_adverts|promote_secondaries|notify_priority_changes)$/) continue
      if (name == "advert_int") interval = value; else print name "=" value
    }
    print "advert_int=" (interval == "" ? 1 : interval + 0)
    print "auth_type=" (strict || type == "" ? "none" : type)
    print "vrrp_instance=" own
  }')
value() { sed -n "s/^$1=//p" <<< "$found"; }
running=$(grep -vE '^(priority|nopreempt)=' <<< "$found")
planned='virtual_ipaddress=10.200.20.241
virtual_router_id=241
advert_int=1
auth_type=PASS'
# What it calls its instance, and the interface of its own address, may differ: it keeps both until it stops.
running=$(grep -v '^vrrp_instance=' <<< "$running")
interface=$(value interface)
if ip -o addr show dev "$interface" to '10.200.20.11' | grep -q .; then running=$(grep -vxF "interface=$interface" <<< "$running"); fi
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'keepalived' 'virtualIp' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/keepalived/* | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'virtualIp' 'keepalived' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'keepalived runs as the spec says'
if [ -s '/etc/keepalived/vrrp-password' ]; then
  own=$(with_includes /etc/keepalived/keepalived.conf | awk '$1 == "auth_pass" { gsub(/"/, "", $2); own = substr($2, 1, 8) } END { print own }')
  [ "$own" = "$(head -n 1 '/etc/keepalived/vrrp-password' | cut -c 1-8)" ] || { echo 'keepalived runs with another password than that in /etc/keepalived/vrrp-password, and two machines would hold the address' >&2; exit 1; }
fi
priority=$(value priority)
[ "${priority:-100}" = 100 ] || { echo "priority is ${priority:-100}, sourcePriorities says 100" >&2; exit 1; }
echo "as assumed, priority ${priority:-100}"
COMMAND

precondition on=oldmaster-2 expect='as assumed, priority' within=120 \
  note='keepalived on oldmaster-2 is configured as expected, and serves nothing else' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
if ! systemctl is-active --quiet keepalived; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'keepalived runs here, and not as keepalived.service: in a pod, or by hand' >&2; else echo 'keepalived does not run here' >&2; fi
  exit 1
fi
pid=$(systemctl show -p MainPID keepalived)
pid=${pid#MainPID=}
file=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }' | sed -nE 's/^(f|use-file)=//p')
[ "${file:-/etc/keepalived/keepalived.conf}" = /etc/keepalived/keepalived.conf ] || { echo "keepalived reads $file, and the plan knows /etc/keepalived/keepalived.conf alone" >&2; exit 1; }
with_includes() (
  cd "$(dirname "$1")"
  while IFS= read -r line || [ -n "$line" ]; do
    read -r word names <<< "$line"
    case $word in
      include | include[rmwba]) for file in $names; do if [ -f "$file" ]; then with_includes "$file"; fi; done ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$(basename "$1")"
)
found=$(with_includes /etc/keepalived/keepalived.conf | awk -v ends='' '
  function flush() { if (pending != "") print path pending; pending = "" }
  function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
  {
    for (i = 1; i <= length($0); i++) {
      c = substr($0, i, 1)
      if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
      if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
      if (c == "\"" || c == "\047" && ends == ";") quote = c
      else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
      else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
      else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
      else if (c == ends) { take(); flush() }
      else text = text c
    }
    if (ends == ";") text = text " "; else { quote = ""; take() }
  }
  END { take(); flush() }' | awk -F '\t' -v address='10.200.20.241' '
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
  kind == "vrrp_instance" { count++; of[count] = rest($1); names[count] = name; values[count] = value; if (name == "interface") interface[rest($1)] = value; next }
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
      if (of[i] != own) { if (!said[of[i]]++) print "another vrrp_instance=" of[i] " with" held[of[i]]; continue }
      if (name == "authentication") { if (first(value) == "auth_type") type = rest(value); continue }
      if (name == "track_interface" && first(value) == interface[own]) continue
      if (name ~ /^(state|preempt|preempt_delay|garp_.*|mcast_src_ip|track_src_ip|dont_track_primary|native_ipv6|accept|skip_check_adv_addr)$/) continue
      if (name ~ /^(linkbeat_use_polling|lower_prio_no_advert|higher_prio_send_advert|down_timer_adverts|promote_secondaries|notify_priority_changes)$/) continue
      if (name == "advert_int") interval = value; else print name "=" value
    }
    print "advert_int=" (interval == "" ? 1 : interval + 0)
    print "auth_type=" (strict || type == "" ? "none" : type)
    print "vrrp_instance=" own
  }')
value() { sed -n "s/^$1=//p" <<< "$found"; }
running=$(grep -vE '^(priority|nopreempt)=' <<< "$found")
planned='virtual_ipaddress=10.200.20.241
virtual_router_id=241
advert_int=1
auth_type=PASS'
# What it calls its instance, and the interface of its own address, may differ: it keeps both until it stops.
running=$(grep -v '^vrrp_instance=' <<< "$running")
interface=$(value interface)
if ip -o addr show dev "$interface" to '10.200.20.12' | grep -q .; then running=$(grep -vxF "interface=$interface" <<< "$running"); fi
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'keepalived' 'virtualIp' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/keepalived/* | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'virtualIp' 'keepalived' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'keepalived runs as the spec says'
if [ -s '/etc/keepalived/vrrp-password' ]; then
  own=$(with_includes /etc/keepalived/keepalived.conf | awk '$1 == "auth_pass" { gsub(/"/, "", $2); own = substr($2, 1, 8) } END { print own }')
  [ "$own" = "$(head -n 1 '/etc/keepalived/vrrp-password' | cut -c 1-8)" ] || { echo 'keepalived runs with another password than that in /etc/keepalived/vrrp-password, and two machines would hold the address' >&2; exit 1; }
fi
priority=$(value priority)
[ "${priority:-100}" = 90 ] || { echo "priority is ${priority:-100}, sourcePriorities says 90" >&2; exit 1; }
echo "as assumed, priority ${priority:-100}"
COMMAND

precondition on=oldmaster-3 expect='as assumed, priority' within=120 \
  note='keepalived on oldmaster-3 is configured as expected, and serves nothing else' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.13' | grep -q . || { echo 'stop: this machine is not oldmaster-3 (10.200.20.13)' >&2; exit 1; }
if ! systemctl is-active --quiet keepalived; then
  if systemctl is-active --quiet keepalived || grep -qsx keepalived /proc/[0-9]*/comm; then echo 'keepalived runs here, and not as keepalived.service: in a pod, or by hand' >&2; else echo 'keepalived does not run here' >&2; fi
  exit 1
fi
pid=$(systemctl show -p MainPID keepalived)
pid=${pid#MainPID=}
file=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }' | sed -nE 's/^(f|use-file)=//p')
[ "${file:-/etc/keepalived/keepalived.conf}" = /etc/keepalived/keepalived.conf ] || { echo "keepalived reads $file, and the plan knows /etc/keepalived/keepalived.conf alone" >&2; exit 1; }
with_includes() (
  cd "$(dirname "$1")"
  while IFS= read -r line || [ -n "$line" ]; do
    read -r word names <<< "$line"
    case $word in
      include | include[rmwba]) for file in $names; do if [ -f "$file" ]; then with_includes "$file"; fi; done ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$(basename "$1")"
)
found=$(with_includes /etc/keepalived/keepalived.conf | awk -v ends='' '
  function flush() { if (pending != "") print path pending; pending = "" }
  function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
  {
    for (i = 1; i <= length($0); i++) {
      c = substr($0, i, 1)
      if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
      if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
      if (c == "\"" || c == "\047" && ends == ";") quote = c
      else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
      else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
      else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
      else if (c == ends) { take(); flush() }
      else text = text c
    }
    if (ends == ";") text = text " "; else { quote = ""; take() }
  }
  END { take(); flush() }' | awk -F '\t' -v address='10.200.20.241' '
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
  kind == "vrrp_instance" { count++; of[count] = rest($1); names[count] = name; values[count] = value; if (name == "interface") interface[rest($1)] = value; next }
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
      if (of[i] != own) { if (!said[of[i]]++) print "another vrrp_instance=" of[i] " with" held[of[i]]; continue }
      if (name == "authentication") { if (first(value) == "auth_type") type = rest(value); continue }
      if (name == "track_interface" && first(value) == interface[own]) continue
      if (name ~ /^(state|preempt|preempt_delay|garp_.*|mcast_src_ip|track_src_ip|dont_track_primary|native_ipv6|accept|skip_check_adv_addr)$/) continue
      if (name ~ /^(linkbeat_use_polling|lower_prio_no_advert|higher_prio_send_advert|down_timer_adverts|promote_secondaries|notify_priority_changes)$/) continue
      if (name == "advert_int") interval = value; else print name "=" value
    }
    print "advert_int=" (interval == "" ? 1 : interval + 0)
    print "auth_type=" (strict || type == "" ? "none" : type)
    print "vrrp_instance=" own
  }')
value() { sed -n "s/^$1=//p" <<< "$found"; }
running=$(grep -vE '^(priority|nopreempt)=' <<< "$found")
planned='virtual_ipaddress=10.200.20.241
virtual_router_id=241
advert_int=1
auth_type=PASS'
# What it calls its instance, and the interface of its own address, may differ: it keeps both until it stops.
running=$(grep -v '^vrrp_instance=' <<< "$running")
interface=$(value interface)
if ip -o addr show dev "$interface" to '10.200.20.13' | grep -q .; then running=$(grep -vxF "interface=$interface" <<< "$running"); fi
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'keepalived' 'virtualIp' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/keepalived/* | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'virtualIp' 'keepalived' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'keepalived runs as the spec says'
if [ -s '/etc/keepalived/vrrp-password' ]; then
  own=$(with_includes /etc/keepalived/keepalived.conf | awk '$1 == "auth_pass" { gsub(/"/, "", $2); own = substr($2, 1, 8) } END { print own }')
  [ "$own" = "$(head -n 1 '/etc/keepalived/vrrp-password' | cut -c 1-8)" ] || { echo 'keepalived runs with another password than that in /etc/keepalived/vrrp-password, and two machines would hold the address' >&2; exit 1; }
fi
priority=$(value priority)
[ "${priority:-100}" = 80 ] || { echo "priority is ${priority:-100}, sourcePriorities says 80" >&2; exit 1; }
echo "as assumed, priority ${priority:-100}"
COMMAND

precondition on=oldmaster-1 expect='does match certificate' within=120 \
  note='The certificate of oldmaster-1 covers the virtual IP' <<'COMMAND'
set -euo pipefail
openssl s_client -connect 10.200.20.11:443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 10.200.20.241
COMMAND

precondition on=oldmaster-2 expect='does match certificate' within=120 \
  note='The certificate of oldmaster-2 covers the virtual IP' <<'COMMAND'
set -euo pipefail
openssl s_client -connect 10.200.20.12:443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 10.200.20.241
COMMAND

precondition on=oldmaster-3 expect='does match certificate' within=120 \
  note='The certificate of oldmaster-3 covers the virtual IP' <<'COMMAND'
set -euo pipefail
openssl s_client -connect 10.200.20.13:443 </dev/null 2>/dev/null | openssl x509 -noout -checkip 10.200.20.241
COMMAND

precondition on=oldmaster-1 expect='nginx routes to the API servers, and to nothing else' within=60 \
  note='nginx on oldmaster-1 forwards to the API, and serves nothing else' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.11' | grep -q . || { echo 'stop: this machine is not oldmaster-1 (10.200.20.11)' >&2; exit 1; }
configured=$(nginx -T 2>/dev/null) || { echo 'nginx cannot read its own configuration: see nginx -t' >&2; exit 1; }
[ "${configured%%$'\n'*}" = '# configuration file /etc/nginx/nginx.conf:' ] || { echo 'nginx does not begin with /etc/nginx/nginx.conf: name its file under loadBalancer' >&2; exit 1; }
served=$(awk -v ends=';' '
  function flush() { if (pending != "") print path pending; pending = "" }
  function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
  {
    for (i = 1; i <= length($0); i++) {
      c = substr($0, i, 1)
      if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
      if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
      if (c == "\"" || c == "\047" && ends == ";") quote = c
      else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
      else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
      else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
      else if (c == ends) { take(); flush() }
      else text = text c
    }
    if (ends == ";") text = text " "; else { quote = ""; take() }
  }
  END { take(); flush() }' <<< "$configured" | awk -F '\t' -v port='443' '
  function first(text) { sub(/ .*/, "", text); return text }
  function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "" }
  { inside = 0; for (i = 1; i < NF; i++) if ($i == "server" || first($i) == "upstream") inside = i }
  !inside { if ($NF == "" && first($1) == "location") print $1; next }
  $NF == "" && inside == NF - 1 { count++; block[count] = $inside; next }
  $inside != "server" { next }
  { name = $NF == "" ? first($(NF - 1)) : first($NF); value = rest($NF) }
  name == "listen" {
    at[count] = at[count] " " value; place = first(value); sub(/^.*:/, "", place)
    if (place != port || value ~ / (ssl|udp|proxy_protocol)( |$)/) more[count] = 1
    if (place != 80) made[count] = 1
    next
  }
  name == "proxy_pass" { to[count] = value; made[count] = 1; next }
  name == "root" { folder[count] = folder[count] "\npage " value }
  name == "server_name" { at[count] = at[count] ", " value }
  name !~ /^(proxy_(connect_timeout|timeout|buffer_size|socket_keepalive|next_upstream.*)|tcp_nodelay|access_log|error_log|preread_.*)$/ { more[count] = 1; if (with[count] == "") with[count] = " with " ($NF == "" ? $(NF - 1) : $NF) }
  name !~ /^(server_name|root|index|include|error_page|location|try_files|internal|charset|access_log|error_log)$/ { made[count] = 1 }
  END {
    for (i = 1; i <= count; i++) if (block[i] == "server") {
      if (!more[i] && to[i] != "" && (api == "" || api == to[i])) { api = to[i]; print "api" }
      else if (!made[i] && folder[i] != "") print substr(folder[i], 2)
      else print "server at" at[i] (to[i] == "" ? "" : ", which routes to " to[i] with[i])
    }
    for (i = 1; i <= count; i++) if (block[i] != "server" && block[i] != "upstream " api) print block[i]
  }')
others=$(grep -vE '^(api$|page )' <<< "$served" || true)
while read -r file; do
  rpm -qf "$file" > /dev/null 2>&1 || dpkg -S "$file" > /dev/null 2>&1 || { others="$others${others:+$'\n'}page $file"; break; }
done < <(sed -n 's/^page //p' <<< "$served" | sort -u | xargs -r -I FOLDER find FOLDER ! -type d ! -name index.nginx-debian.html 2>/dev/null)
if [ -n "$others" ]; then
  printf '%s has more than the API, which the plan would take away:\n%s\n' 'nginx' "$others" >&2
  exit 1
fi
grep -qx api <<< "$served" || { echo 'nothing there passes connections at port 443 on' >&2; exit 1; }
echo 'nginx routes to the API servers, and to nothing else'
COMMAND

precondition on=oldmaster-2 expect='nginx routes to the API servers, and to nothing else' within=60 \
  note='nginx on oldmaster-2 forwards to the API, and serves nothing else' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.12' | grep -q . || { echo 'stop: this machine is not oldmaster-2 (10.200.20.12)' >&2; exit 1; }
configured=$(nginx -T 2>/dev/null) || { echo 'nginx cannot read its own configuration: see nginx -t' >&2; exit 1; }
[ "${configured%%$'\n'*}" = '# configuration file /etc/nginx/nginx.conf:' ] || { echo 'nginx does not begin with /etc/nginx/nginx.conf: name its file under loadBalancer' >&2; exit 1; }
served=$(awk -v ends=';' '
  function flush() { if (pending != "") print path pending; pending = "" }
  function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
  {
    for (i = 1; i <= length($0); i++) {
      c = substr($0, i, 1)
      if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
      if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
      if (c == "\"" || c == "\047" && ends == ";") quote = c
      else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
      else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
      else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
      else if (c == ends) { take(); flush() }
      else text = text c
    }
    if (ends == ";") text = text " "; else { quote = ""; take() }
  }
  END { take(); flush() }' <<< "$configured" | awk -F '\t' -v port='443' '
  function first(text) { sub(/ .*/, "", text); return text }
  function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "" }
  { inside = 0; for (i = 1; i < NF; i++) if ($i == "server" || first($i) == "upstream") inside = i }
  !inside { if ($NF == "" && first($1) == "location") print $1; next }
  $NF == "" && inside == NF - 1 { count++; block[count] = $inside; next }
  $inside != "server" { next }
  { name = $NF == "" ? first($(NF - 1)) : first($NF); value = rest($NF) }
  name == "listen" {
    at[count] = at[count] " " value; place = first(value); sub(/^.*:/, "", place)
    if (place != port || value ~ / (ssl|udp|proxy_protocol)( |$)/) more[count] = 1
    if (place != 80) made[count] = 1
    next
  }
  name == "proxy_pass" { to[count] = value; made[count] = 1; next }
  name == "root" { folder[count] = folder[count] "\npage " value }
  name == "server_name" { at[count] = at[count] ", " value }
  name !~ /^(proxy_(connect_timeout|timeout|buffer_size|socket_keepalive|next_upstream.*)|tcp_nodelay|access_log|error_log|preread_.*)$/ { more[count] = 1; if (with[count] == "") with[count] = " with " ($NF == "" ? $(NF - 1) : $NF) }
  name !~ /^(server_name|root|index|include|error_page|location|try_files|internal|charset|access_log|error_log)$/ { made[count] = 1 }
  END {
    for (i = 1; i <= count; i++) if (block[i] == "server") {
      if (!more[i] && to[i] != "" && (api == "" || api == to[i])) { api = to[i]; print "api" }
      else if (!made[i] && folder[i] != "") print substr(folder[i], 2)
      else print "server at" at[i] (to[i] == "" ? "" : ", which routes to " to[i] with[i])
    }
    for (i = 1; i <= count; i++) if (block[i] != "server" && block[i] != "upstream " api) print block[i]
  }')
others=$(grep -vE '^(api$|page )' <<< "$served" || true)
while read -r file; do
  rpm -qf "$file" > /dev/null 2>&1 || dpkg -S "$file" > /dev/null 2>&1 || { others="$others${others:+$'\n'}page $file"; break; }
done < <(sed -n 's/^page //p' <<< "$served" | sort -u | xargs -r -I FOLDER find FOLDER ! -type d ! -name index.nginx-debian.html 2>/dev/null)
if [ -n "$others" ]; then
  printf '%s has more than the API, which the plan would take away:\n%s\n' 'nginx' "$others" >&2
  exit 1
fi
grep -qx api <<< "$served" || { echo 'nothing there passes connections at port 443 on' >&2; exit 1; }
echo 'nginx routes to the API servers, and to nothing else'
COMMAND

precondition on=oldmaster-3 expect='nginx routes to the API servers, and to nothing else' within=60 \
  note='nginx on oldmaster-3 forwards to the API, and serves nothing else' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.200.20.13' | grep -q . || { echo 'stop: this machine is not oldmaster-3 (10.200.20.13)' >&2; exit 1; }
configured=$(nginx -T 2>/dev/null) || { echo 'nginx cannot read its own configuration: see nginx -t' >&2; exit 1; }
[ "${configured%%$'\n'*}" = '# configuration file /etc/nginx/nginx.conf:' ] || { echo 'nginx does not begin with /etc/nginx/nginx.conf: name its file under loadBalancer' >&2; exit 1; }
served=$(awk -v ends=';' '
  function flush() { if (pending != "") print path pending; pending = "" }
  function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
  {
    for (i = 1; i <= length($0); i++) {
      c = substr($0, i, 1)
      if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
      if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
      if (c == "\"" || c == "\047" && ends == ";") quote = c
      else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
      else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
      else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
      else if (c == ends) { take(); flush() }
      else text = text c
    }
    if (ends == ";") text = text " "; else { quote = ""; take() }
  }
  END { take(); flush() }' <<< "$configured" | awk -F '\t' -v port='443' '
  function first(text) { sub(/ .*/, "", text); return text }
  function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "" }
  { inside = 0; for (i = 1; i < NF; i++) if ($i == "server" || first($i) == "upstream") inside = i }
  !inside { if ($NF == "" && first($1) == "location") print $1; next }
  $NF == "" && inside == NF - 1 { count++; block[count] = $inside; next }
  $inside != "server" { next }
  { name = $NF == "" ? first($(NF - 1)) : first($NF); value = rest($NF) }
  name == "listen" {
    at[count] = at[count] " " value; place = first(value); sub(/^.*:/, "", place)
    if (place != port || value ~ / (ssl|udp|proxy_protocol)( |$)/) more[count] = 1
    if (place != 80) made[count] = 1
    next
  }
  name == "proxy_pass" { to[count] = value; made[count] = 1; next }
  name == "root" { folder[count] = folder[count] "\npage " value }
  name == "server_name" { at[count] = at[count] ", " value }
  name !~ /^(proxy_(connect_timeout|timeout|buffer_size|socket_keepalive|next_upstream.*)|tcp_nodelay|access_log|error_log|preread_.*)$/ { more[count] = 1; if (with[count] == "") with[count] = " with " ($NF == "" ? $(NF - 1) : $NF) }
  name !~ /^(server_name|root|index|include|error_page|location|try_files|internal|charset|access_log|error_log)$/ { made[count] = 1 }
  END {
    for (i = 1; i <= count; i++) if (block[i] == "server") {
      if (!more[i] && to[i] != "" && (api == "" || api == to[i])) { api = to[i]; print "api" }
      else if (!made[i] && folder[i] != "") print substr(folder[i], 2)
      else print "server at" at[i] (to[i] == "" ? "" : ", which routes to " to[i] with[i])
    }
    for (i = 1; i <= count; i++) if (block[i] != "server" && block[i] != "upstream " api) print block[i]
  }')
others=$(grep -vE '^(api$|page )' <<< "$served" || true)
while read -r file; do
  rpm -qf "$file" > /dev/null 2>&1 || dpkg -S "$file" > /dev/null 2>&1 || { others="$others${others:+$'\n'}page $file"; break; }
done < <(sed -n 's/^page //p' <<< "$served" | sort -u | xargs -r -I FOLDER find FOLDER ! -type d ! -name index.nginx-debian.html 2>/dev/null)
if [ -n "$others" ]; then
  printf '%s has more than the API, which the plan would take away:\n%s\n' 'nginx' "$others" >&2
  exit 1
fi
grep -qx api <<< "$served" || { echo 'nothing there passes connections at port 443 on' >&2; exit 1; }
echo 'nginx routes to the API servers, and to nothing else'
COMMAND

run on=workstation expect='held by: [a-z0-9.-]+$' within=60 \
  note='Exactly one machine holds the address' <<'COMMAND'
set -euo pipefail
holders=
while read -r name reach; do
  found=$($reach "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '10.200.20.241'") || { echo "$name does not answer" >&2; exit 1; }
  if [ -n "$found" ]; then holders="$holders $name"; fi
done <<'CANDIDATES'
oldmaster-1 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.11
oldmaster-2 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.12
oldmaster-3 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p 22 root@10.200.20.13
CANDIDATES
echo "held by:$holders"
COMMAND

verify on=workstation expect='^ok' within=60 every=5 \
  note='The API responds at the virtual IP' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.200.20.241:443 --request-timeout=20s get --raw=/readyz
COMMAND

rollback on=workstation within=120 <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble 'keepalived runs in a pod, or was started by hand' 'For the static pod of kubeadm'\''s guide, write `runs: {staticPod: {}}` under `virtualIp`, and compile again. Otherwise the plan works with keepalived.service. Change one candidate after the other, the holder of the address last: install keepalived on it and keep its /etc/keepalived as it is, stop the keepalived that runs, and run `systemctl enable --now keepalived`. Then check again.'
trouble 'keepalived is too old' 'Upgrade its package, on the backups first and on the holder last, so that the address moves only once. Debian 10, Ubuntu 20.04 and Enterprise Linux 8 have a recent enough version. No change of the spec can replace the upgrade.'
trouble 'keepalived does more than the spec says: another address, an instance, a virtual server, a script (`runs with this, and the spec does not say so`)' 'Nothing has been changed yet. The plan gives keepalived a configuration with only the address of the cluster, and stops it on machines that will not be candidates any more, so everything else must work without it. Move the rest to other machines, or to a second keepalived on this machine with a unit and files of its own (`--use-file`, `--pid`, `--vrrp_pid`, `--checkers_pid`). Then reload this one, and check again.'
trouble 'An address, an interface, a router id or a priority differs from the spec (`the spec says this`, `sourcePriorities says`)' 'Nothing has been changed yet. Correct `virtualIp` in the spec, and compile the plan again.'
trouble 'The certificate does not cover the virtual IP' 'Clients cannot use the address today either. Fix this before you begin with this plan, on one control plane after the other: add the address under `apiServer.certSANs` in the cluster'\''s own configuration, move apiserver.crt and apiserver.key out of its certificate directory, run `kubeadm init phase certs apiserver --config FILE`, and stop its kube-apiserver with `crictl stop`.'
trouble 'Two machines hold the address' 'This problem already exists: compare virtual_router_id, password and advert_int on both machines, and solve it before you begin with this plan.'
trouble 'nginx serves more than the API (`has more than the API`)' 'Nothing has been changed yet. Remove the parts that are not needed, and reload nginx. If the rest is needed, change this on every control plane: move the part for the API into a file of its own that the stream block includes. Then set `configuration: included` and the name of that file under `loadBalancer`, and compile the plan again; the plan then changes nothing else in nginx.'
}

# From here on all step.sh are alike. Without arguments, this file prints its commands for people to copy. `step.sh run.2` runs the second command
# of `run` on this machine. A batch takes the name of the machine as well: `step.sh run.2 worker-7`.

machines() {
  local row
  while read -r -a row; do
    if [ "${row[0]}" = "$machine" ]; then name=${row[0]} address=${row[1]} ssh=${row[2]}; fi
  done
  if [ -z "$name" ]; then echo "stop: this step is about one of several machines: add its name, not '$machine'" >&2; exit 64; fi
}

# Puts the words of the machine in the place of «…»; a text of a step with one machine has none.
fill() {
  filled=$1
  if [ -n "$name" ]; then
    filled=${filled//«name»/"$name"}
    filled=${filled//«address»/"$address"}
    filled=${filled//«ssh»/"$ssh"}
  fi
}

say() { local label=$1; shift; case $what in list) printf '%s' "$label"; printf '\t%s' "$@"; echo ;; esac; }
title() { fill "$1"; say title "$filled"; if [ "$what" = show ]; then printf '# %s\n' "$filled"; fi; }
asks() { fill "$1"; say asks "$filled"; }
trouble() { fill "$1"; local symptom=$filled; fill "$2"; say trouble "$symptom" "$filled"; }
reach() { fill "$1"; local who=$filled; fill "$2"; login[$who]="$filled $3"; }
precondition() { one preconditions "$@"; }
run() { one run "$@"; }
verify() { one verify "$@"; }
rollback() { one rollback "$@"; }

one() {
  local part=$1 text filled on='' expect='' within='' every='' note=''
  shift
  local "$@"
  count[$part]=$((${count[$part]:-0} + 1))
  local id=$part.${count[$part]}
  case $what in list | show | "$id") ;; *) return ;; esac
  fill "$on"; on=$filled
  fill "$note"; note=$filled
  fill "$expect"; expect=$filled
  if [ "$what" = list ]; then printf 'command\t%s\t%s\t%s\t%s\t%s\n' "$id" "$on" "${login[$on]:--}" "$within" "$note"; return; fi
  # Only what is wanted is read: bash takes its time, byte by byte.
  IFS= read -r -d '' text
  fill "${text%$'\n'}"; text=$filled
  case $what in
    show)
      printf '\n# %s on %s%s\n' "$id" "$on" "${note:+: $note}"
      printf '# must succeed within %s s%s%s\n' "$within" "${every:+; until then repeat it every $every s}" "${expect:+, and print a line that matches: $expect}"
      printf '(\n%s\n)\n' "$text"
      ;;
    *) here; exit ;;
  esac
}

# Runs `text` on this machine until it succeeds or its time is over. What it prints is passed on as it comes, from files: a service that it leaves
# behind may keep its output open.
here() {
  local files child='' guard='' relay status reason
  files=$(mktemp -d) || exit 1
  trap 'kill $guard 2> /dev/null; rm -rf "$files"' EXIT
  trap 'trap "" TERM; kill $child 2> /dev/null; wait $child 2> /dev/null; echo "ended, because the connection or run.sh has ended" >&2; exit 143' TERM HUP INT
  if [ "$on" != workstation ] && [ -w /run ] && type -P flock > /dev/null; then
    exec 9> "/run/replank.$migration.lock"
    flock -w 10 9 || { echo 'stop: a command of a plan still runs on this machine, from a try whose connection was lost: wait until it has ended' >&2; exit 75; }
  fi
  # The end of the input means that nobody waits for this command any more.
  if [ -n "$attached" ]; then
    { while read -r || [ "$?" -gt 128 ]; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
    guard=$!
  fi
  # A login by ssh or sudo may lack what the shell of root has.
  if [ "$on" != workstation ]; then export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"; fi
  SECONDS=0
  while :; do
    : > "$files/out"
    : > "$files/err"
    exec 3< "$files/out" 4< "$files/err"
    timeout -k 10 "$((within > SECONDS ? within - SECONDS : 1))" bash -c "$text" > "$files/out" 2> "$files/err" < /dev/null 3<&- 4<&- 5<&- 9>&- &
    child=$!
    while sleep 0.5 > /dev/null 2>&1 && kill -0 "$child" 2> /dev/null; do
      cat <&3
      cat <&4 >&2
    done 5<&- 9>&- &
    relay=$!
    wait "$child"
    status=$?
    { kill -KILL "$relay"; wait "$relay"; } 2> /dev/null
    child=''
    if [ -s "$files/out" ]; then cat <&3; fi
    if [ -s "$files/err" ]; then cat <&4 >&2; fi
    if [ "$status" -eq 0 ]; then
      if [ -z "$expect" ] || grep -Eq -- "$expect" "$files/out"; then exit 0; fi
      reason="no line of its output matches: $expect"
      status=1
    elif [ "$status" -eq 124 ] || [ "$status" -eq 137 ]; then
      reason="it did not end within $within s"
    else
      reason="it exited with $status"
    fi
    if [ -z "$every" ] || [ "$((SECONDS + every))" -ge "$within" ]; then break; fi
    sleep "$every" > /dev/null 2>&1 9>&- &
    child=$!
    wait "$child"
  done
  echo "failed: $reason" >&2
  exit "$status"
}

main() {
  set -uo pipefail
  # bash ends every `read` after TMOUT seconds, and hardened systems export it.
  unset TMOUT 2> /dev/null
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  # An unknown word, such as --dry-run, could be meant to prevent the command.
  if [ "$#" -gt 2 ] || [[ $machine == -* ]]; then echo "stop: expected a command and at most the name of a machine, found: $*" >&2; exit 64; fi
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
