# shellcheck shell=bash
# The workers of a wave are drained in parallel, and one of them may be repeated hours later. So the state from before the first drain is saved once
# for the whole wave. WAVE is its number. The workstation calls these.

# wave_file WAVE SUFFIX
wave_file() { echo "$(record_directory)/wave-$1.$2"; }

# wave_save_first FILE COMMAND...: saves the output unless the file exists. No step changes the cluster before the file exists, so any output that
# is complete by then is from before the wave.
wave_save_first() {
  if [ -e "$1" ]; then return; fi
  save_output "$1.$$" "${@:2}"
  if [ -e "$1" ]; then rm -f "$1.$$"; else mv -f "$1.$$" "$1"; fi
}

# wave_assert_capacity NAME WORKERS LEAVING SPARE: the other nodes can take the pods of all workers, even without the SPARE nodes with the most room.
wave_assert_capacity() {
  local pods moving room
  pods=$(node_running_pods)
  moving=$(node_count_moving "$2" <<< "$pods")
  room=$(node_capacities "$1" "$3" <<< "$pods" | sort -rn | awk -v spare="$4" 'NR > spare { sum += $1 } END { print sum + 0 }')
  [ "$moving" -le "$room" ] ||
    fail "capacity for the $moving pods of $2 on other nodes, with $4 to spare" "capacity for $room" 'add a node, or lower policy.maxUnavailable'
  echo "$moving pods move; the other nodes have capacity for $room, with $4 to spare"
}

# wave_assert_replicas WORKERS: Longhorn holds a drain only for the last healthy replica of a volume (node-drain-policy).
wave_assert_replicas() {
  local groups
  groups=$(api_groups)
  grep -q '^longhorn\.io/' <<< "$groups" || return 0
  kube_list replicas.longhorn.io -A -o jsonpath='{range .items[*]}{.spec.volumeName}|{.spec.nodeID}|{.spec.failedAt}{"\n"}{end}' |
    awk -F '|' -v names=",$1," -v advice='give these machines different zones' '
      $2 == "" || $3 != "" || seen[$0]++ { next }
      index(names, "," $2 ",") { inside[$1]++; nodes[$1] = nodes[$1] " " $2; next }
      { outside[$1]++ }
      END {
        for (name in inside) if (inside[name] > 1 && outside[name] < 2)
          print "problem wave-replicas/" name, "one wave drains its replicas on" nodes[name] ", and leaves", outside[name] + 0 "; " advice
      }' | report_findings
}

# wave_schedulable NAMES: prints the name and the UID of those that are not cordoned.
wave_schedulable() {
  node_list --no-headers -o custom-columns=NAME:.metadata.name,UID:.metadata.uid,CORDONED:.spec.unschedulable |
    awk -v names=",$1," '$3 != "true" && index(names, "," $1 ",") { print $1, $2 }'
}

# wave_cordon WAVE NAME LEAVING: a worker that has joined again has another UID, and stays schedulable.
wave_cordon() {
  local file now names
  file=$(wave_file "$1" schedulable)
  wave_save_first "$file" wave_schedulable "$3"
  : > "$(wave_file "$1" "begun.$2")"
  now=$(wave_schedulable "$3")
  mapfile -t names < <(awk 'list == "before" { before[$0] = 1 } list == "now" && $0 in before { print $1 }' list=before "$file" list=now - <<< "$now")
  if [ "${#names[@]}" -gt 0 ]; then coalesce kube cordon "${names[@]}"; fi
}

# wave_restore_cordons WAVE NAME: the nodes stay cordoned until the last worker of the wave is rolled back.
wave_restore_cordons() {
  local file begun others
  file=$(wave_file "$1" schedulable) begun=$(wave_file "$1" begun)
  [ -e "$file" ] || return 0
  rm -f "$begun.$2"
  others=$(existing_paths "$begun".*)
  if [ -n "$others" ] || ! cut -d ' ' -f 1 "$file" | grep -xF "$2" > /dev/null; then kube cordon "$2"; fi
  if [ -n "$others" ]; then echo "$2 stays cordoned until the other workers of wave $1 are rolled back"; return; fi
  save_output "$(record_file cordoned)" cut -d ' ' -f 1 "$file"
  node_uncordon
  rm -f "$file" "$(wave_file "$1" workloads)"{,.*}
}

# wave_is_no_worse WAVE WORKERS FILE: if another worker has passed this check in the last five minutes, its drain is the cause of what is worse now.
wave_is_no_worse() {
  local file
  file=$(wave_file "$1" workloads)
  if [ -e "$file" ] && [ "$(($(date +%s) - $(date -r "$file" +%s)))" -lt 300 ]; then return; fi
  workloads_are_no_worse "$2" "$3"
}

# wave_wait_no_worse WAVE [WORKERS]
wave_wait_no_worse() { workloads_wait_until wave_is_no_worse "$1" "${2:-}"; }

# wave_save_workloads WAVE NAMES: as node_save_workloads, but a pod that another worker of the wave has evicted still counts: that worker has saved the
# number before its drain.
wave_save_workloads() {
  local file workloads
  file=$(wave_file "$1" workloads)
  workloads=$(node_workloads "$2")
  wave_save_first "$file" true
  save_once "$file.${2%%,*}" echo "$workloads"
  workloads=$({ cat "$file".* 2> /dev/null || true; } | awk '{ key = $1 " " $2 " " $3 } list == "before" && $5 > before[key] + 0 { before[key] = $5 }
    list == "now" && NF { print key, $4, (before[key] > $5 ? before[key] : $5) }' list=before - list=now <(echo "$workloads") | node_movable_workloads)
  save_once "$(record_file workloads)" echo "$workloads"
}

# wave_drain NAMES SECONDS: drains the nodes in parallel, and fails after the last drain has ended. The turns are in a directory that later commands
# do not use.
wave_drain() {
  local name entry processes=() failed='' commas=${1//[!,]/}
  if [ "${#commas}" -ge 8 ] && [ -n "${REPLANK_SCRATCH:-}" ]; then local REPLANK_SCRATCH=$REPLANK_SCRATCH/drains; mkdir -p "$REPLANK_SCRATCH/turns"; fi
  for name in ${1//,/ }; do
    node_drain "$name" "$2" &
    processes+=("$name:$!")
  done
  for entry in "${processes[@]}"; do wait "${entry#*:}" || failed+=" ${entry%:*}"; done
  [ -z "$failed" ] || fail 'all nodes of the wave to be drained' "failures for$failed" 'no node was reset'
}
