# shellcheck shell=bash
# Starts the record of a run on the workstation, and its backup directory on the machines. The file `run` in both identifies the run. A run has
# `ended` when another migration of its cluster has begun, and run.sh creates the file `finished` while no step is left, or none is begun.

# record_plan: prints the line of the file `run` for this plan.
record_plan() { printf 'plan %.12s\n' "$(exec sha256sum SHA256SUMS)"; }

# record_is_unfinished DIRECTORY
record_is_unfinished() { [ -e "$1/run" ] && [ ! -e "$1/finished" ] && ! grep -qx ended "$1/run"; }

# record_put_aside [UID]: moves away the record of another plan, or of a run that has ended: no rollback may restore its backups. The log goes on.
record_put_aside() {
  local record aside other
  record=$(record_directory)
  other=$(find "$record" -mindepth 1 -maxdepth 1 ! -name log ! -name 'steps-*' ! -name finished 2> /dev/null || true)
  if [ -z "$other" ] || { grep -qsx "$(record_plan)" "$record/run" && ! grep -qx ended "$record/run"; }; then return; fi
  if [ -n "${1:-}" ] && [ -e "$record/cluster-uid" ] && record_is_unfinished "$record" && ! grep -qxF "$1" "$record/cluster-uid"; then
    fail "no unfinished run in $record" 'one for another cluster' 'give this migration another name, or export REPLANK_RECORD with another directory'
  fi
  aside="$record.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"
  mv "$record" "$aside"
  mkdir -m 0700 "$record"
  if [ -e "$aside/log" ]; then cp -p "$aside/log" "$record/log"; fi
  echo "the record of the earlier run is in $aside"
}

# record_prepare URL: before a hook that precedes the first step, and may be the one that makes the API reachable.
record_prepare() {
  local uid
  uid=$(cluster_uid "$1" 2> /dev/null) || uid=''
  record_put_aside "$uid"
}

# record_others UID: prints the directories of the other migrations of that cluster. Without a UID, those of all clusters.
record_others() {
  local record file
  record=$(record_directory)
  for file in "${record%/*}"/*/cluster-uid; do
    if [[ ! -e $file || $file == "$record/cluster-uid" || ${file#"${record%/*}"} == *.before-* ]]; then continue; fi
    if [ -z "$1" ] || grep -qxF "$1" "$file"; then echo "${file%/*}"; fi
  done
}

# record_print_unfinished URL: prints the names of the unfinished migrations that the first step of this plan would end.
record_print_unfinished() {
  local uid other
  [ -n "$(record_others '')" ] || return 0
  uid=$(cluster_uid "$1" 2> /dev/null) || uid=''
  record_others "$uid" | while IFS= read -r other; do if record_is_unfinished "$other"; then echo "${other##*/}"; fi; done
}

# record_start [unknown]: starts the record of this run. With the argument, the API does not respond yet.
record_start() {
  local record uid now
  umask 077
  record=$(record_directory) now="$(id -un) on $HOSTNAME at $(date -u +%Y-%m-%dT%H:%M:%SZ)"
  if [ -n "${1:-}" ]; then uid=$1; else uid=$(cluster_uid "$PLAN_API_SERVER"); fi
  record_put_aside "${uid#unknown}"
  save_once "$record/run" printf '%s\n' "cluster $PLAN_CLUSTER" "$(record_plan)" "begun by $now, run $RANDOM$RANDOM"
  save_once "$record/cluster-uid" echo "$uid"
  [ -n "${1:-}" ] || cluster_compare_uid "$uid"
  echo "$PLAN_MIGRATION: $(tail -n 1 "$record/run"), $(record_plan); now $now" | tee -a "$record/log"
}

# record_known_runs: prints the last lines of the files `run` on this workstation. A new plan may end those runs, after the prompt of run.sh.
record_known_runs() {
  local record
  record=$(record_directory)
  { cat "${record%/*}"/*/run 2> /dev/null || true; } | sed -n '/^begun by /p'
}

# record_assert_no_other_run: no machine has an unfinished run from another workstation.
record_assert_no_other_run() {
  local own
  own=$(cat "$(record_directory)/run" 2> /dev/null || true)
  for_each_machine "steps/$PLAN_STEP/machines" on_machine backup_assert_no_other_run "$(record_plan)" "$own" "$(record_known_runs)"
}

# record_start_on NAME: creates the backup directory of this run on the machine, and notes its ID.
record_start_on() {
  local record id
  record=$(record_directory)
  id=$(on_machine "$1" backup_start "$(cat "$record/run")" "$(record_known_runs)" "$record" | tail -n 1)
  [[ $id =~ ^[A-Za-z0-9]*$ ]] || fail "the machine ID of $1" 'other output'
  (umask 077; echo "$1 $id" >> "$record/machine-ids")
}

# record_start_on_machines: first on those that keep the lock, in their order: of two runs that start at once, only one passes them. Then the other
# migrations of this cluster have ended.
record_start_on_machines() {
  local name other
  for name in $PLAN_RECORD_MACHINES; do
    for_each_machine <(awk -v name="$name" '$1 == name' "steps/$PLAN_STEP/machines") record_start_on
  done
  for_each_machine <(awk -v first=" $PLAN_RECORD_MACHINES " '!index(first, " " $1 " ")' "steps/$PLAN_STEP/machines") record_start_on
  sync "$(record_directory)/machine-ids"
  record_others "$(cat "$(record_directory)/cluster-uid")" | while IFS= read -r other; do grep -qx ended "$other/run" || echo ended >> "$other/run"; done
}

# backup_open_runs PLAN: on a machine. Prints the directory of each run that a new run of the plan must not replace unasked: it is unfinished, or of that
# plan. Only machines with the directory `shared` have the progress of a run.
backup_open_runs() {
  local file
  for file in /var/backups/replank/*/run; do
    if [[ ! -e $file || $file == *.before-* ]] || grep -qx ended "$file"; then continue; fi
    if grep -qxF "$1" "$file" || { [ -d "${file%/*}/shared" ] && [ ! -e "${file%/*}/shared/finished" ]; }; then echo "${file%/*}"; fi
  done
}

# backup_assert_no_other_run PLAN OWN KNOWN: on a machine. OWN is the file `run` of the workstation, and KNOWN the output of record_known_runs.
backup_assert_no_other_run() {
  local directory directories begun holder what
  directories=$(backup_open_runs "$1")
  for directory in $directories; do
    begun=$(tail -n 1 "$directory/run") what="unfinished migration of this cluster"
    if grep -qxF "$1" "$directory/run"; then
      if [ "$(cat "$directory/run")" = "$2" ]; then continue; fi
      what='run of this plan'
    fi
    grep -qxF -- "$begun" <<< "$3" || fail "no other $what" "one $begun (${directory##*/})" 'continue there, or run: bash run.sh take-over'
    holder=$(shared_lock_holder "$directory/shared" -)
    [ -z "$holder" ] || fail 'no step of another plan to run' "$holder" 'wait until it has ended'
  done
}

# backup_start RUN KNOWN RECORD: on a machine. RUN is the file `run` of the RECORD. Prints the machine ID.
backup_start() {
  local directory found other
  directory=$(backup_directory)
  mkdir -p /var/backups/replank
  exec 8< /var/backups/replank
  flock 8
  found=$(cat "$directory/run" 2> /dev/null || true)
  if [ "$found" != "$1" ]; then
    [[ $found != "$1"* ]] || fail "no other migration on $THIS_HOST since this run began" 'one' "move $3 aside on the workstation, and run this step again"
    backup_assert_no_other_run "$(sed -n 2p <<< "$1")" "$1" "$2"
    if [ -e "$directory" ]; then mv "$directory" "$directory.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"; fi
    save_output "$directory/run" echo "$1"
  fi
  save_output "$directory/machine" echo "$THIS_HOST"
  if [[ " $PLAN_RECORD_MACHINES " == *" $THIS_HOST "* ]]; then mkdir -p "$directory/shared"; fi
  for other in /var/backups/replank/*/run; do
    if [ "$other" != "$directory/run" ] && ! grep -qx ended "$other"; then echo ended >> "$other"; fi
  done
  machine_id
  echo
}
