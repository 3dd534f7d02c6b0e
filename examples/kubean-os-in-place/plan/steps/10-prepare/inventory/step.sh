#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/inventory
title 'Give the operator the inventory and variables of this plan'

precondition on=workstation expect='no operation is under way' within=60 every=5 note='No operation is running' <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "centos" && $3 != "Succeeded" && $3 != "Failed" { print $1 }' <<< "$operations")
if [ -n "$others" ]; then echo "operations of centos that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
echo 'no operation is under way'
COMMAND
precondition on=workstation expect='no passwords' within=60 note='The operator'\''s inventory contains no passwords' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
found=$(live 'centos-hosts-conf' 'hosts\.yml')
secret=$(grep -oE '(ansible_password|ansible_ssh_pass|ansible_become_pass(word)?|ansible_sudo_pass)["'"'"']? *:' <<< "$found" | tr -d "\"' :" | sort | uniq -c || true)
if [ -n "$secret" ]; then
  printf 'passwords of machines are in centos-hosts-conf (how often, which):\n%s\n' "$secret" >&2
  exit 1
fi
echo 'no passwords'
COMMAND
precondition on=workstation expect='nothing gets lost' within=120 note='No setting that the operator has today gets lost' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
flatten() {
  awk -v is_hosts="$([ "$1" != hosts.yml ] || echo yes)" '
    function refuse(what) { print "line " NR ": " what > "/dev/stderr"; failed = 1; exit 2 }
    function emit(path, value,   name) {
      gsub(/\n/, "\\n", value)
      if (is_hosts && match(path, /^all\.children\.[^.]*\.hosts\./) && value == "null") {
        name = substr(path, RLENGTH + 1); path = substr(path, 1, RLENGTH - 1)
        path = path (path ~ /\.(kube_control_plane|etcd)\.hosts$/ ? sprintf("[%04d]", ++members[path]) : "[]"); value = name
      } else if (is_hosts && path ~ /^all\.children\./ && value == "null") return
      print path " = " value
    }
    # What looks like something else than text without its quotes keeps them.
    function word(text, quoted) {
      if (quoted) return !is_hosts && (text == "" || tolower(text) ~ /^(true|false|yes|no|on|off|null|~|[-+]?[0-9][0-9_]*(\.[0-9]*)?(e[-+]?[0-9]+)?)$/) ? "\"" text "\"" : text
      if (text == "" || text == "~" || tolower(text) == "null") return "null"
      if (tolower(text) ~ /^(true|yes|on)$/) return "true"
      if (tolower(text) ~ /^(false|no|off)$/) return "false"
      return text
    }
    function blanks() { while (substr(text, at, 1) == " ") at++ }
    function in_quotes(   mark, result, c, d) {
      mark = substr(text, at++, 1)
      while ((c = substr(text, at++, 1)) != "") {
        if (c == mark && mark == "\047" && substr(text, at, 1) == mark) { result = result mark; at++ }
        else if (c == mark) return result
        else if (c == "\\" && mark == "\"") {
          d = substr(text, at++, 1)
          if (d == "n") result = result "\n"; else if (d == "t") result = result "\t"
          else if (d == "\"" || d == "\\" || d == "/" || d == " ") result = result d; else refuse("an escape that is not compared here")
        } else result = result c
      }
      refuse("quotes that do not end on their line")
    }
    function plain(ends,   rest, length_of) {
      rest = substr(text, at)
      if (rest ~ /^[&*!|>%@`?]/) refuse("an anchor, a tag or the like")
      length_of = match(rest, ends) ? RSTART - 1 : length(rest)
      at += length_of; rest = substr(rest, 1, length_of); sub(/ +$/, "", rest)
      return rest
    }
    function in_flow(path,   c, n, key) {
      blanks(); c = substr(text, at, 1)
      if (c == "\"" || c == "\047") { emit(path, word(in_quotes(), 1)); return }
      if (c != "{" && c != "[") { emit(path, word(plain("[],[{}]|: |:$| #"), 0)); return }
      at++; blanks()
      while (substr(text, at, 1) != (c == "{" ? "}" : "]")) {
        if (at > length(text)) refuse("a bracket that does not end on its line")
        if (c == "{") {
          key = substr(text, at, 1) ~ /["\047]/ ? in_quotes() : plain("[],[{}]|: |:$| #")
          blanks(); if (substr(text, at++, 1) != ":") refuse("a key without a value")
          in_flow(path (path == "" ? "" : ".") key)
        } else in_flow(path "[" (n + 0) "]")
        n++; blanks()
        if (substr(text, at, 1) == ",") { at++; blanks() }
        else if (substr(text, at, 1) !~ /[]}]/) refuse("a bracket that is not understood")
      }
      at++
      if (!n) emit(path, c == "{" ? "null" : "[]")
    }
    function ended() { if (substr(text, at) !~ /^ *( #.*)?$/) refuse("something after a value that is not understood") }
    function close_down_to(column, keep_key) {
      while (depth && (column_of[depth] > column || (column_of[depth] == column && !(keep_key && !is_item[depth])))) {
        if (is_open[depth]) emit(path_of[depth], "null")
        depth--
      }
    }
    function enter(column, path, item) { depth++; column_of[depth] = column; path_of[depth] = path; is_item[depth] = item; is_open[depth] = 1 }
    function here() { if (depth) is_open[depth] = 0; return depth ? path_of[depth] : "" }
    function end_of_block() {
      sub(/\n+$/, "", block); if (clipped && block != "") block = block "\n"
      emit(path_of[depth], word(block, 1)); is_open[depth] = 0; block_of = 0
    }
    { sub(/\r$/, "") }
    block_of {
      match($0, /^ */)
      if ($0 ~ /^ *$/) { block = block "\n"; next }
      if (RLENGTH >= block_of) {
        if (!block_column) block_column = RLENGTH
        if (folded && RLENGTH > block_column) refuse("a folded text with lines that stand further right")
        line = substr($0, block_column + 1)
        if (!folded) block = block line "\n"
        else { gap = block ~ /\n$/ ? "" : " "; block = (block == "" ? "" : block gap) line }
        next
      }
      end_of_block()
    }
    /^ *(#|$)/ || /^---( |$)/ { next }
    /^ *\t/ { refuse("a tab") }
    {
      match($0, /^ */); column = RLENGTH; text = substr($0, column + 1)
      while (text ~ /^-( |$)/) {
        close_down_to(column, 1); parent = here()
        enter(column, parent "[" (items[parent]++ + 0) "]", 1)
        match(text, /^- */); column += RLENGTH; text = substr(text, RLENGTH + 1)
        if (text ~ /^(#.*)?$/) next
      }
      at = 1; first = substr(text, 1, 1)
      if (first == "{" || first == "[") { in_flow(here()); ended(); next }
      key = first == "\"" || first == "\047" ? in_quotes() : plain(": |:$| #")
      blanks()
      if (substr(text, at, 1) != ":") {
        if (!depth || !is_item[depth] || !is_open[depth]) refuse("a line that is neither a key nor an item")
        ended(); emit(here(), word(key, first == "\"" || first == "\047")); next
      }
      at++
      close_down_to(column, 0); parent = here()
      enter(column, parent (parent == "" ? "" : ".") key, 0)
      blanks(); rest = substr(text, at)
      if (rest ~ /^(#.*)?$/) next
      if (rest ~ /^[|>][-+]?( +#.*)?$/) {
        if (rest ~ /^.\+/) refuse("a block of text with a plus sign")
        folded = rest ~ /^>/; clipped = rest !~ /^.-/; block_of = column + 1; block = ""; block_column = 0; next
      }
      if (rest ~ /^["\047{[]/) { in_flow(here()); ended(); next }
      if (rest ~ /^[&*!%@`|>]/) refuse("an anchor, a tag or the like")
      sub(/ +#.*$/, "", rest); sub(/ +$/, "", rest)
      emit(here(), word(rest, 0))
    }
    END { if (failed) exit 2; if (block_of) end_of_block(); close_down_to(-1, 0) }' | LC_ALL=C sort
}
# What may be a secret is compared, and not shown.
shown() { sed -E "s/^/$1/; s/^([^=]*(pass|secret|token|key|auth)[^=]*= ).*/\1(not shown)/I"; }
compare() {
  local theirs ours lost
  theirs=$(flatten "$3" <<< "$1") || { echo "the $3 that the operator has cannot be compared: write that line in block style, and begin this step again" >&2; exit 1; }
  ours=$(flatten "$3" <<< "$2") || { echo "the $3 of the plan cannot be compared" >&2; exit 1; }
  # Groups have to be the same; what else the plan has may be more. Names of members are left to kubespray, which counts them by their
  # place in the list: fixed ones collide when the order changes (roles/etcd/tasks/join_etcd_member.yml, v2.23.0 to v2.31.0).
  lost=$(comm -23 <(printf '%s\n' "$theirs") <(printf '%s\n' "$ours") | grep -vE '^kube_version = |^all\.hosts\..*\.etcd_member_name = ' || true)
  more=$(comm -13 <(printf '%s\n' "$theirs") <(printf '%s\n' "$ours"))
  printf '%s, new with this plan:\n%s\n' "$3" "$(shown '' <<< "${more:-nothing}")"
  more=$(grep '^all\.children\.' <<< "$more" || true)
  if [ -n "$lost$more" ]; then printf '%s: < the operator has and the plan has not, > the other way round\n' "$3" >&2; fi
  if [ -n "$lost" ]; then shown '< ' <<< "$lost" >&2; fi
  if [ -n "$more" ]; then shown '> ' <<< "$more" >&2; fi
  [ -z "$lost$more" ] || different=yes
}
different=
hosts=$(live 'centos-hosts-conf' 'hosts\.yml')
variables=$(live 'centos-vars-conf' 'group_vars\.yml')
hosts_of_plan=$(planned 'steps/10-prepare/inventory/hosts-conf.yaml' 'hosts\.yml')
variables_of_plan=$(planned 'steps/10-prepare/inventory/vars-conf.yaml' 'group_vars\.yml')
compare "$hosts" "$hosts_of_plan" hosts.yml
compare "$variables" "$variables_of_plan" group_vars.yml
[ -z "$different" ] || exit 1
echo 'nothing gets lost'
COMMAND
precondition on=workstation expect='the DNS is as it was applied' within=120 every=5 \
  note='The cluster'\''s DNS was not changed by hand: kubespray would revert the changes' <<'COMMAND'
set -euo pipefail
corefile() { kubectl --server=https://10.6.1.11:6443 --request-timeout=20s -n kube-system get configmap "$1" --ignore-not-found -o jsonpath="$2"; }
changed=
for name in coredns nodelocaldns; do
  found=$(corefile "$name" '{.data.Corefile}')
  if [ -z "$found" ]; then continue; fi
  # `kubectl apply`, by which kubespray writes it, leaves there what it applied.
  applied=$(corefile "$name" '{.metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration}')
  if [ -n "$applied" ]; then applied=$(kubectl --server=https://10.6.1.11:6443 --request-timeout=20s create --dry-run=client -o jsonpath='{.data.Corefile}' -f - <<< "$applied"); fi
  if difference=$(diff -bB <(printf '%s\n' "$applied") <(printf '%s\n' "$found")); then continue; fi
  printf 'ConfigMap %s in kube-system (< as it was applied, > as it is):\n%s\n' "$name" "$difference" >&2
  changed="$changed $name"
done
[ -z "$changed" ] || exit 1
echo 'the DNS is as it was applied'
COMMAND
precondition on=workstation expect='containerd loses nothing' within=1800 \
  note='No registry and no runtime configured in containerd gets lost (8 machines at a time)' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
variables=$(planned 'steps/10-prepare/inventory/vars-conf.yaml' 'group_vars\.yml')
there=$(cat <<'THERE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
for file in /etc/containerd/config.toml /etc/containerd/certs.d/docker.io/hosts.toml; do
  if [ -e "$file" ]; then cat "$file"; fi
done | sed '/^ *#/d' | awk '
  { rest = $0; while (match(rest, /https?:\/\/[^\/"\047]+/)) { name = substr(rest, RSTART, RLENGTH); sub(/^https?:\/\//, "", name); print name; rest = substr(rest, RSTART + RLENGTH) } }
  match($0, /registry\.(mirrors|configs)\.["\047][^"\047]+/) { name = substr($0, RSTART, RLENGTH); sub(/^[^"\047]*["\047]/, "", name); print name }
  match($0, /containerd\.runtimes\.["\047]?[A-Za-z0-9_-]+/) { name = substr($0, RSTART, RLENGTH); sub(/.*\.["\047]?/, "", name); print name }' | sed 's/:[0-9]*$//' | sort -u
THERE
)
one() {
  local name=$1 sudo='sudo -n ' lines line
  shift 2
  case "$*" in *' root@'*) sudo= ;; esac
  lines=$("$@" "${sudo}bash -s" <<< "$there") || { echo "$name: see above" >&2; return 1; }
  while read -r line; do [ -z "$line" ] || printf '%s %s\n' "$line" "$name"; done <<< "$lines"
}
on_each() { grep -v '^#' 'steps/10-prepare/inventory/machines' | xargs -P 8 -L 1 bash -c 'one "$@"' one; }
export -f one
export there
said=$(on_each)
# What kubespray writes by itself; names are compared without their ports.
lost=
while read -r name machine; do
  case $name in '' | docker.io | registry-1.docker.io | runc | kata-qemu | runsc) continue ;; esac
  grep -qF -- "$name" <<< "$variables" || lost="$lost$name on $machine"$'\n'
done <<< "$said"
if [ -n "$lost" ]; then
  printf 'in the configuration of containerd, and not in the variables of the plan:\n%s' "$lost" >&2
  # What a variable is made of is not computed here.
  awk '/^[^ #-]/ { on = /^containerd_/ } on && /[{][{]/ { found = 1 } END { exit !found }' <<< "$variables" || exit 1
  echo 'the variables of containerd are made of others: compare these by hand' >&2
fi
echo 'containerd loses nothing'
COMMAND

run on=workstation expect='the configuration of the DNS is kept' within=120 note='Back up the configuration of the cluster'\''s DNS' <<'COMMAND'
set -euo pipefail
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
mkdir -p "$notes"
for name in coredns nodelocaldns; do
  if [ -e "$notes/$name.Corefile" ]; then continue; fi
  kubectl --server=https://10.6.1.11:6443 --request-timeout=20s -n kube-system get configmap "$name" --ignore-not-found -o jsonpath='{.data.Corefile}' > "$notes/$name.Corefile.part"
  mv "$notes/$name.Corefile.part" "$notes/$name.Corefile"
done
echo 'the configuration of the DNS is kept'
COMMAND
run on=workstation expect='the configuration of containerd is kept' within=1800 note='Back up containerd'\''s configuration on each machine (8 at a time)' \
  <<'COMMAND'
set -euo pipefail
there=$(cat <<'THERE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
umask 077
archive='/var/backups/replank/centos-to-ubuntu/containerd.tar.gz'
if [ -e /etc/containerd ] && [ ! -e "$archive" ]; then
  tar -C / -czf "$archive.part" etc/containerd
  mv "$archive.part" "$archive"
fi
THERE
)
one() {
  local name=$1 sudo='sudo -n ' lines line
  shift 2
  case "$*" in *' root@'*) sudo= ;; esac
  lines=$("$@" "${sudo}bash -s" <<< "$there") || { echo "$name: see above" >&2; return 1; }
  while read -r line; do [ -z "$line" ] || printf '%s %s\n' "$line" "$name"; done <<< "$lines"
}
on_each() { grep -v '^#' 'steps/10-prepare/inventory/machines' | xargs -P 8 -L 1 bash -c 'one "$@"' one; }
export -f one
export there
on_each
echo 'the configuration of containerd is kept'
COMMAND
run on=workstation expect='the operator works with' within=180 \
  note='Back up the operator'\''s inventory and variables, then replace them with those of the plan' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
mkdir -p "$notes"
wanted=$(planned 'steps/10-prepare/inventory/vars-conf.yaml' 'group_vars\.yml')
found=$(live 'centos-vars-conf' 'group_vars\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no group_vars.yml in the plan, or none in centos-vars-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/before.group_vars.yml" ]; then
    printf '%s\n' "$found" > "$notes/before.group_vars.yml.part"
    mv "$notes/before.group_vars.yml.part" "$notes/before.group_vars.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/10-prepare/inventory/vars-conf.yaml'
  found=$(live 'centos-vars-conf' 'group_vars\.yml')
  [ "$found" = "$wanted" ] || { echo 'centos-vars-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/group_vars.yml.part"
mv "$notes/group_vars.yml.part" "$notes/group_vars.yml"
wanted=$(planned 'steps/10-prepare/inventory/hosts-conf.yaml' 'hosts\.yml')
found=$(live 'centos-hosts-conf' 'hosts\.yml')
[ -n "$wanted" ] && [ -n "$found" ] || { echo 'no hosts.yml in the plan, or none in centos-hosts-conf' >&2; exit 1; }
if [ "$found" != "$wanted" ]; then
  if [ ! -e "$notes/before.hosts.yml" ]; then
    printf '%s\n' "$found" > "$notes/before.hosts.yml.part"
    mv "$notes/before.hosts.yml.part" "$notes/before.hosts.yml"
  fi
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f 'steps/10-prepare/inventory/hosts-conf.yaml'
  found=$(live 'centos-hosts-conf' 'hosts\.yml')
  [ "$found" = "$wanted" ] || { echo 'centos-hosts-conf does not hold what was applied' >&2; exit 1; }
fi
printf '%s\n' "$wanted" > "$notes/hosts.yml.part"
mv "$notes/hosts.yml.part" "$notes/hosts.yml"
echo 'the operator works with the inventory and variables of this plan'
COMMAND

verify on=workstation expect='it reads what was reviewed' within=60 every=5 note='The operator has the reviewed inventory and variables' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
check() {
  [ -e "$notes/$3" ] || { echo "no $notes/$3: the plan has not put its inventory in place from this workstation; follow it where it was begun, or bring $notes from there" >&2; exit 1; }
  local found
  found=$(live "$1" "$2") || exit 1
  if [ "$found" = "$(cat "$notes/$3")" ]; then return 0; fi
  if [ -n "$4" ] && [ "$found" = "$4" ]; then return 0; fi
  echo "$1 was changed since the plan put it in place (< the plan's, > found):" >&2
  { diff "$notes/$3" - <<< "$found" || true; } | { grep -viE 'pass|secret|token|key' || true; } >&2
  exit 1
}
own=
check 'centos-hosts-conf' 'hosts\.yml' hosts.yml "$own"
check 'centos-vars-conf' 'group_vars\.yml' group_vars.yml ''
echo 'it reads what was reviewed'
COMMAND

rollback on=workstation within=180 note='Restore the operator'\''s previous inventory and variables' <<'COMMAND'
set -euo pipefail
live() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap "$1" -o jsonpath="{.data.$2}"; }
planned() { kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s create --dry-run=client -o jsonpath="{.data.$2}" -f "$1"; }
notes="${REPLANK_RECORD:-$HOME/replank-backups}/centos-to-ubuntu/kubean"
umask 077
if [ -e "$notes/before.group_vars.yml" ]; then
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system create configmap 'centos-vars-conf' --from-file='group_vars.yml'="$notes/before.group_vars.yml" --dry-run=client -o yaml |
    kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f -
  cp "$notes/before.group_vars.yml" "$notes/group_vars.yml.part"
  mv "$notes/group_vars.yml.part" "$notes/group_vars.yml"
  rm -f "$notes/before.group_vars.yml"
fi
if [ -e "$notes/before.hosts.yml" ]; then
  kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system create configmap 'centos-hosts-conf' --from-file='hosts.yml'="$notes/before.hosts.yml" --dry-run=client -o yaml |
    kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s apply --server-side --force-conflicts -f -
  cp "$notes/before.hosts.yml" "$notes/hosts.yml.part"
  mv "$notes/hosts.yml.part" "$notes/hosts.yml"
  rm -f "$notes/before.hosts.yml"
fi
rm -f "$notes/group_vars.yml" "$notes/hosts.yml"
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
