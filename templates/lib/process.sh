# shellcheck shell=bash
# Every command of a plan runs through process_run, and so ends with its descendants when the run ends. Services and detached operations are not
# descendants: systemd or init is their parent.

# process_groups PID: prints the process group of the leader and those of its descendants, as kill takes them. `timeout` starts a group of its own.
process_groups() {
  if [ -d /proc/self ]; then { cat /proc/[0-9]*/stat 2> /dev/null || true; } | sed 's/ (.*) [A-Za-z] / /'; else ps -A -o pid= -o ppid= -o pgid=; fi |
    awk -v leader="$1" '
      { parent[$1] = $2; group[$1] = $3 }
      END {
        for (more = found[leader] = 1; more--;) for (pid in parent) if (group[parent[pid]] in found && !(group[pid] in found)) more = found[group[pid]] = 1
        for (id in found) print "-" id
      }'
}

# process_end_tree PID: sends SIGTERM, and SIGKILL to what is left after ten seconds.
process_end_tree() {
  local group groups deadline=$((SECONDS + 10))
  groups=$(process_groups "$1") || groups=-$1
  for group in $groups; do kill -TERM -- "$group" 2> /dev/null || true; done
  for group in $groups; do
    while kill -0 -- "$group" 2> /dev/null && [ "$SECONDS" -lt "$deadline" ]; do sleep 0.1; done
    kill -KILL -- "$group" 2> /dev/null || true
  done
}

# process_watch SECONDS PID: waits until its input ends, or is silent for that time (0: no limit). Then the script ends the command; if the script was
# killed, this does. `read -t` is not used: with it, bash 5.2 may block signals.
process_watch() {
  while [ -n "$(exec timeout --foreground "$1" head -c 1)" ]; do :; done
  if kill -TERM "$$"; then sleep 1; fi
  process_end_tree "$2"
}

# process_stop_watch
process_stop_watch() { if [ -n "$PROCESS_WATCH" ]; then kill -KILL -- "-$PROCESS_WATCH" 2> /dev/null || true; fi; PROCESS_WATCH=''; }

# process_abort: the handler of a signal.
process_abort() {
  trap '' TERM HUP INT PIPE
  process_stop_watch
  if [ -n "$PROCESS_ID" ]; then process_end_tree "$PROCESS_ID" 2> /dev/null; fi
  echo 'ended, because the connection or run.sh has ended' >&2
  exit 143
}

# process_run SECONDS COMMAND...: sets PROCESS_STATUS. Unless SECONDS is empty, process_watch reads descriptor 5. Both get a process group of their own,
# which a SIGKILL for the group of run.sh does not reach. Descriptor 9 is the lock of the machine.
process_run() {
  PROCESS_ID='' PROCESS_WATCH='' PROCESS_STATUS=0
  trap process_abort TERM HUP INT
  set -m
  "${@:2}" < /dev/null 5<&- 9>&- &
  PROCESS_ID=$!
  if [ -n "$1" ]; then
    process_watch "$1" "$PROCESS_ID" <&5 > /dev/null 2>&1 &
    PROCESS_WATCH=$!
    disown "$!"
  fi
  set +m
  # shellcheck disable=SC2034 # the caller reads it
  wait "$PROCESS_ID" || PROCESS_STATUS=$?
  PROCESS_ID=''
  process_stop_watch
}
