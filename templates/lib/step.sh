# shellcheck shell=bash
# Runs the function `commands` of a step.sh. Without arguments it prints every command as a block that can be pasted on its machine. `step.sh run.2`
# runs the second command of `run` on this machine. A batch also takes the name of a machine: `step.sh run.2 worker-7`.
#
# A command is the call after `--`, or the here-document of a hook. It succeeds when it exits with 0 and, with `expect`, a line of its output matches
# that extended regular expression. It has `within` seconds. With `every` it is repeated until it succeeds or the time is over.

machines() {
  local row
  while read -r -a row; do
    if [ "${row[0]}" = "$machine" ]; then name=${row[0]} address=${row[1]} ssh=${row[2]}; fi
  done
  if [ -z "$name" ]; then echo "stop: this step is about one of several machines: add its name, not '$machine'" >&2; exit 64; fi
}

# step_fill VARIABLE TEXT: sets the variable to the text, with the values of the machine of a batch in place of «…».
step_fill() {
  local filled=$2
  if [ -n "$name" ]; then filled=${filled//«name»/"$name"} filled=${filled//«address»/"$address"} filled=${filled//«ssh»/"$ssh"}; fi
  printf -v "$1" %s "$filled"
}

# step_list LABEL TEXT...: prints a line of `step.sh list`.
step_list() {
  local text line=$1
  [ "$what" = list ] || return 0
  for text in "${@:2}"; do step_fill text "$text"; line+=$'\t'$text; done
  echo "$line"
}

step() { step_id=$1; step_fill PLAN_STEP "$1"; }
setting() { step_fill "$1" "$2"; }
title() { local text; step_fill text "$1"; step_list title "$1"; if [ "$what" = show ]; then echo "# $text"; fi; }
asks() { step_list asks "$1"; }
trouble() { step_list trouble "$1" "$2"; }
check() { step_command checks "$@"; }
precondition() { step_command preconditions "$@"; }
run() { step_command run "$@"; }
verify() { step_command verify "$@"; }
rollback() { step_command rollback "$@"; }

# step_command PART OPTION=VALUE... [-- COMMAND...]
step_command() {
  local part=$1 text word call=() on='' expect='' within='' every='' note=''
  count[$part]=$((${count[$part]:-0} + 1))
  local id=$part.${count[$part]}
  case $what in list | show | "$id") ;; *) return ;; esac
  while shift && [ "${1:---}" != -- ]; do step_fill "${1%%=*}" "${1#*=}"; done
  if [ "$what" = list ]; then
    text=${PLAN_MACHINES[$on]:--}
    step_list command "$id" "$on" "${text#* }" "$within" "$note"
    return
  fi
  if [ "$#" -gt 1 ]; then
    for word in "${@:2}"; do step_fill word "$word"; call+=("$word"); done
    text=$(unset -f commands machines step setting title asks trouble check precondition run verify rollback main; link_call "$on" "${call[@]}") || exit
  else
    IFS= read -r -d '' text
    step_fill text "${text%$'\n'}"
  fi
  if [ "$what" != show ]; then step_execute; fi
  printf '\n# %s on %s%s\n' "$id" "$on" "${note:+: $note}"
  printf '# must succeed within %s s%s%s\n' "$within" "${every:+; until then repeat it every $every s}" "${expect:+, and print a line that matches: $expect}"
  printf '(\n%s\n)\n' "$text"
}

# step_start: becomes the command. Its output is relayed from files, because a service that it starts may keep them open. In a large wave, an attempt
# has ten more minutes, in which it may wait for its turns with kubectl.
step_start() {
  local seconds=$((within > SECONDS ? within - SECONDS : 1))
  if [ -d "${REPLANK_SCRATCH:-/none}/turns" ]; then seconds=$((seconds + 600)); fi
  exec timeout -k 10 "$seconds" bash -c "$text" > "$files/out" 2> "$files/err" 3<&- 4<&-
}

# step_try: runs `text` once, and sets `status`.
step_try() {
  : > "$files/out" && : > "$files/err" || exit 1
  exec 3< "$files/out" 4< "$files/err"
  step_relay_repeatedly 5<&- 9>&- &
  relay=$!
  process_run "$silence" step_start
  status=$PROCESS_STATUS
  { kill -KILL "$relay"; wait "$relay"; } 2> /dev/null
  relay=''
  step_relay
}

# step_relay_repeatedly: less often after five seconds, because the fifty commands of a wave may all be waiting.
step_relay_repeatedly() {
  local pause=0.5
  while sleep "$pause" > /dev/null 2>&1 && kill -0 "$$" 2> /dev/null; do
    step_relay
    if [ "$SECONDS" -ge 5 ]; then pause=2; fi
  done
}

step_relay() {
  if [ -s "$files/out" ]; then cat <&3; fi
  if [ -s "$files/err" ]; then cat <&4 >&2; fi
}

# step_pause: most commands succeed within seconds, so the pauses grow to the interval.
step_pause() { exec sleep "$((SECONDS / 4 >= every ? every : SECONDS / 4 + 1))" > /dev/null 2>&1; }

# step_enter: on a machine, what machine_serve does. run.sh and the playbook set the two variables.
step_enter() {
  export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
  (machine_assert_identity "$on" "${REPLANK_IDENTITY:-}") || exit 1
  machine_lock "$REPLANK_ATTEMPT" || exit 75
}

# step_execute: runs `text` until it succeeds or its time is over. In an attached run, the end of the input means that run.sh has ended; on a machine,
# so does a minute of silence. `once` repeats a command only once, for `run.sh check`.
step_execute() {
  local status reason silence=${attached:+0}
  # Not local: bash 4.2 runs the EXIT trap after it has dropped the local variables.
  relay='' files=$(mktemp -d) || exit 1
  trap '{ if [ -n "$relay" ]; then kill -KILL "$relay"; wait "$relay"; fi; } 2> /dev/null; if [ -n "$relay" ]; then step_relay; fi; rm -rf "$files"' EXIT
  if [ "$on" != workstation ] && [ -n "${REPLANK_ATTEMPT:-}" ]; then silence=${attached:+60}; fi
  export REPLANK_ATTEMPT=${REPLANK_ATTEMPT:-$HOSTNAME.$$}
  if [ "$on" != workstation ]; then step_enter; fi
  if [ "$on" = workstation ] && [ -z "${call[0]:-}" ] && [ -n "${PLAN_KUBECONFIG:-}${PLAN_KUBE_CONTEXT:-}" ]; then kubeconfig_select; fi
  SECONDS=0
  while :; do
    step_try
    case $status in
      0) if [ -z "$expect" ] || grep -Eq -- "$expect" "$files/out"; then exit 0; fi; reason="no line of its output matches: $expect" status=1 ;;
      124 | 137) reason="it did not end within $within s" ;;
      *) if [ -n "${call[0]:-}" ]; then reason=${call[0]} status=1; else reason="expected exit status 0, found $status"; fi ;;
    esac
    if [ "$once" = repeated ]; then break; elif [ -n "$once" ]; then once=repeated every=${every:+1}; fi
    if [ -z "$every" ] || [ "$((SECONDS + every))" -ge "$within" ]; then break; fi
    process_run "$silence" step_pause
  done
  echo "failed: $reason" >&2
  exit "$status"
}

# main: bash ends every `read` after TMOUT seconds, which hardened systems export. An unknown word, such as --dry-run, could be meant to prevent the command.
main() {
  set -uo pipefail
  unset TMOUT 2> /dev/null
  local -A count=()
  local name='' address='' ssh='' attached='' once='' step_id='' what machine id symptom action
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  if [ "${1:-}" = once ]; then once=yes; shift; fi
  what=${1:-show} machine=${2:-}
  if [ "$#" -gt 2 ] || [[ $machine == -* ]]; then echo "stop: expected a command and at most the name of a machine, found: $*" >&2; exit 64; fi
  if [ "$what" = standalone ]; then cat "$0"; return; fi
  commands
  case $what in list | show) ;; *) echo "stop: this step has no command $what" >&2; exit 64 ;; esac
  if [ -n "${PLAN_API_SERVER:-}" ]; then step_list api "$PLAN_API_SERVER"; fi
  if [ "$what" = show ] || [ -z "${step_help:-}" ]; then return; fi
  while IFS=$'\t' read -r id symptom action; do
    if [ "$id" = "$step_id" ]; then trouble "$symptom" "$action"; fi
  done < <(grep -F -e "$step_id"$'\t' "$step_help")
}
