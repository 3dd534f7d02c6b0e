# shellcheck shell=bash
# The workers of a wave share the workstation: they share equal queries, and take turns with kubectl. run.sh creates the directories `wave` and `turns`.
# Strict mode is suspended in the commands. A lock is a link to the process ID of its holder.

# turn_try LOCK
turn_try() { [ ! -L "$1" ] && ln -s "$BASHPID" "$1" 2> /dev/null; }

# turn_pause BEGAN LOCK...: also removes one of the locks, if its holder was killed. A holder that has ended by itself may have a successor already.
turn_pause() {
  local holder index=$((RANDOM % ($# - 1) + 2))
  if [ "$((SECONDS - $1))" -lt 3 ]; then sleep 0.2; return 0; fi
  sleep "$((SECONDS - $1 < 10 ? 1 : 2))"
  if holder=$(exec readlink "${!index}") && ! kill -0 "$holder" 2> /dev/null && [ "$(exec readlink "${!index}")" = "$holder" ]; then rm -f "${!index}"; fi
}

# coalesce COMMAND...: equal commands run one at a time. The output goes to all workers that asked before the command began, so none gets an older
# state than from a call of its own.
coalesce() {
  local directory=${REPLANK_SCRATCH:-/none}/wave key own began=$SECONDS
  if [ ! -d "$directory" ]; then "$@"; return "$?"; fi
  key=$directory/$(checksum <<< "$PLAN_API_SERVER $*") own=$key.$BASHPID.$RANDOM
  echo > "$own.request" || fail "space in $directory" 'none'
  until [ -e "$own.result" ]; do
    if turn_try "$key.lock"; then coalesce_run "$key" "$own" "$@" || return "$?"; else turn_pause "$began" "$key.lock"; fi
  done
  cat "$own.result" && rm -f "$own.result"
}

# coalesce_run KEY OWN COMMAND...: with the lock. After a failure, each of the other workers tries the command itself.
coalesce_run() {
  local request requests=("$1".*.request) status=0
  if [ -e "$2.result" ]; then rm -f "$1.lock"; return 0; fi
  ("${@:3}") > "$2.output" || status=$?
  for request in "${requests[@]}"; do
    if [ "$status" = 0 ]; then { ln -f "$2.output" "${request%.request}.result" && rm -f "$request"; } || status=$?; fi
  done
  rm -f "$2.output" "$2.request" "$1.lock"
  return "$status"
}

# turn_is_needed: in a wave of more than eight workers, unless the caller has a turn. kubectl needs about 25 MB, and ten times that for a list.
turn_is_needed() { [ -z "${TURN:-}" ] && [ -d "${REPLANK_SCRATCH:-/none}/turns" ]; }

# in_turn drains|queries|lists SECONDS COMMAND...: a few commands of each kind run at a time. One that has waited for these seconds runs in any case.
in_turn() {
  local TURN='' lock locks=("$REPLANK_SCRATCH/turns/$1".{1..8}) began=$SECONDS status=0
  case $1 in queries) locks=("${locks[@]:0:6}") ;; lists) locks=("${locks[@]:0:2}") ;; esac
  until [ -n "$TURN" ]; do
    for lock in "${locks[@]}"; do if turn_try "$lock"; then TURN=$lock; break 2; fi; done
    if [ "$((SECONDS - began))" -ge "$2" ]; then TURN=$lock.none; else turn_pause "$began" "${locks[@]}"; fi
  done
  ("${@:3}") || status=$?
  rm -f "$TURN"
  return "$status"
}
