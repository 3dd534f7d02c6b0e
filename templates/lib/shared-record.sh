# shellcheck shell=bash disable=SC2034 # into_machine reads REPLANK_ATTEMPT
# The lock of the cluster, and the part of the record that has no secrets. Both are in the directory `shared` of the backups, on each of
# PLAN_RECORD_MACHINES. run.sh calls these. They bypass the lock and the identity of a machine: they compare the file `run`, and change only that directory.

# shared_lock_holder DIRECTORY OWNER: on a machine. Prints the holder of a lock that has not expired, unless it is the owner.
shared_lock_holder() {
  local now
  [ -e "$1/lock" ] || return 0
  now=$(date +%s)
  awk -v owner="$2" -v now="$now" '$1 != owner && $2 > now { left = $2 - now; $1 = $2 = ""; print substr($0, 3) ", for " left " more seconds" }' "$1/lock"
}

# shared_results ARCHIVE: prints the lines of its progress, except those of steps that were only begun.
shared_results() { tar -xzOf "$1" ./progress | sed '/^begun /d'; }

# shared_update RUN OWNER SECONDS HOLDER FINISHED: on a machine, with the archive of the record as input. Prints `accepted`, `absent`, or `refused`
# and the reason. With 0 seconds it releases the lock.
shared_update() {
  local directory found='' new
  directory=$(backup_directory)/shared
  if [ ! -d "$directory" ]; then echo absent; return; fi
  exec 8< "$directory"
  flock 8
  if [ "$(cat "${directory%/*}/run")" != "$1" ]; then echo "refused another run has replaced this one on $THIS_HOST: compile a new plan"; return; fi
  found=$(shared_lock_holder "$directory" "$2")
  if [ -n "$found" ]; then echo "refused the cluster is locked: $found. Try again then; a run.sh that still runs renews its lock"; return; fi
  save_output "$directory/incoming" cat
  new=$(shared_results "$directory/incoming")
  if [ -e "$directory/record.tar.gz" ]; then found=$(shared_results "$directory/record.tar.gz"); fi
  if [ "$(grep -c . <<< "$found" || true)" -gt "$(grep -c . <<< "$new" || true)" ]; then
    echo "refused this record is out of date; the last line on $THIS_HOST is: ${found##*$'\n'}. To go on here, run: bash run.sh take-over"
    return
  fi
  mv -f "$directory/incoming" "$directory/record.tar.gz"
  if [ -n "$5" ]; then : > "$directory/finished"; else rm -f "$directory/finished"; fi
  if [ "$3" = 0 ]; then rm -f "$directory/lock"; else save_output "$directory/lock" echo "$2 $(($(date +%s) + $3)) $4"; fi
  echo accepted
}

# shared_pack DIRECTORY: prints an archive of the files of the record that have no secrets, and of the names of all others. It copies them first,
# because the workers of a wave go on writing.
shared_pack() {
  local record file plan files=()
  record=$(record_directory) plan=$(record_plan)
  mkdir "$1"
  cp "$record"/{run,cluster-uid,machine-ids} "$1"
  : >> "$record/steps-${plan#* }"
  cp "$record/steps-${plan#* }" "$1/progress"
  for file in "$record"/{health-before-the-first-removal,wave-*,*.cordoned,*.holder,*.node,*.workloads,*.longhorn,*.volume-*}; do
    if [ -f "$file" ]; then files+=("$file"); fi
  done
  # A worker may delete a file meanwhile, and there may be too many names for one command.
  if [ "${#files[@]}" != 0 ] && ! cp "${files[@]}" "$1" 2> /dev/null; then
    for file in "${files[@]}"; do cp "$file" "$1" 2> /dev/null || [ ! -e "$file" ]; done
  fi
  { ls "$record"; cat "$record/files-elsewhere" 2> /dev/null || true; } | sort -u > "$1/files-elsewhere"
  tar -C "$1" -czf - .
}

# shared_owner: identifies this copy of the record. Its own lock on the workstation keeps a second run.sh from using it.
shared_owner() { echo "$HOSTNAME $(machine_id) $(ls -di "$(record_directory)")" | cksum | cut -d ' ' -f 1; }

# shared_machines: prints those on which this plan has begun its run. Before that, record and machines may have the run of an earlier plan of this name.
shared_machines() {
  local name record
  record=$(record_directory)
  grep -qsx "$(record_plan)" "$record/run" || return 0
  for name in $PLAN_RECORD_MACHINES; do if grep -qs "^$name " "$record/machine-ids"; then echo "$name"; fi; done
}

# shared_write SECONDS HOLDER: takes, renews or releases the lock on all machines that respond, and writes the record there. Exits with 75 if one refuses.
# The lock is not released while the file `detached` of the record names an operation.
shared_write() {
  local name names run owner finished refusal REPLANK_ATTEMPT=read-only
  names=$(shared_machines)
  [ -n "$names" ] || return 0
  if [ "$1" = 0 ] && [ -s "$(record_directory)/detached" ]; then set -- 90 "$(cat "$(record_directory)/detached")"; fi
  SHARED_FILES=$(mktemp -d)
  trap 'delete_temporary "$SHARED_FILES"' EXIT
  shared_pack "$SHARED_FILES/record" > "$SHARED_FILES/archive"
  run=$(cat "$(record_directory)/run") owner=$(shared_owner) finished=$(existing_paths "$(record_directory)/finished")
  for name in $names; do
    into_machine "$name" shared_update "$run" "$owner" "$1" "$2" "${finished:+yes}" < "$SHARED_FILES/archive" > "$SHARED_FILES/$name.result" 2>&1 &
  done
  wait
  refusal=$(cat "$SHARED_FILES"/*.result | sed -n '/^refused /{ s/^refused //p; q; }' || true)
  if [ -n "$refusal" ]; then echo "$refusal" >&2; exit 75; fi
  grep -qxE 'accepted|absent' "$SHARED_FILES"/*.result || fail "the lock of the cluster from one of $PLAN_RECORD_MACHINES" "$(cat "$SHARED_FILES"/*.result)"
}

# shared_begin SECONDS HOLDER [URL]: before a step or its rollback.
shared_begin() {
  shared_write "$1" "$2"
  if [ -n "${3:-}" ]; then cluster_assert_identity_if_ready "$3"; fi
}

# shared_print: on a machine.
shared_print() {
  local directory
  directory=$(backup_directory)
  if [ -e "$directory/shared/record.tar.gz" ] && ! grep -qx ended "$directory/run"; then cat "$directory/shared/record.tar.gz"; fi
}

# shared_read DIRECTORY: creates it with the newest record of this plan that a machine has, if any has one. Prints the machines that did not respond.
shared_read() {
  local name newest='' REPLANK_ATTEMPT=read-only
  for name in $PLAN_RECORD_MACHINES; do
    mkdir "$1.$name"
    { (on_machine "$name" shared_print > "$1.$name.tar.gz" 2> /dev/null) || echo "$name"; } &
  done
  wait
  for name in $PLAN_RECORD_MACHINES; do
    if [ ! -s "$1.$name.tar.gz" ] || ! tar -C "$1.$name" --no-same-owner -xzf "$1.$name.tar.gz" || ! grep -qx "$(record_plan)" "$1.$name/run"; then continue; fi
    if [ -z "$newest" ] || [ "$(wc -l < "$1.$name/progress")" -gt "$(wc -l < "$newest/progress")" ]; then newest=$1.$name; fi
  done
  if [ -n "$newest" ]; then mv "$newest" "$1"; fi
}

# shared_install DIRECTORY: makes the output of shared_read the record of this workstation. An older copy of the same run keeps its other files. The file
# `run` comes last, and marks the record as complete.
shared_install() {
  local record file
  record=$(record_directory)
  if [ -e "$record/run" ] && ! cmp -s "$record/run" "$1/run"; then echo ended >> "$record/run"; record_put_aside; fi
  mv "$1/progress" "$1/steps-$(record_plan | cut -d ' ' -f 2)"
  for file in "$1"/*; do
    if [ -f "$file" ] && [ ! -L "$file" ] && [ "$file" != "$1/run" ]; then save_output "$record/${file##*/}" cat "$file"; fi
  done
  save_output "$record/run" cat "$1/run"
}

# backup_print_open_runs PLAN: on a machine.
backup_print_open_runs() {
  local directory directories
  directories=$(backup_open_runs "$1")
  for directory in $directories; do tail -n 1 "$directory/run"; done
}

# shared_other_runs: prints the runs from other workstations that keep this plan from starting.
shared_other_runs() {
  local REPLANK_ATTEMPT=read-only
  for_each_machine steps/10-prepare/workstation/machines on_machine backup_print_open_runs "$(record_plan)" | sort -u |
    awk 'list == "known" { known[$0] = 1; next } /^begun by / && !($0 in known)' list=known <(record_known_runs) list=found -
}

# shared_disown_runs FILE: notes the output of shared_other_runs as earlier runs of this workstation, which the first step may end.
shared_disown_runs() { save_output "$(record_directory).before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM/run" cat "$1"; }
