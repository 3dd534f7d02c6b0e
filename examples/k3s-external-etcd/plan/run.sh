#!/usr/bin/env bash
# Made by replank 0.3.0. Change the spec, not this file.
migration=uecm-tier-1
title='Move the tier-1 platform from three VMs to six physical machines'
ssh_options=''
jump_host='' ssh_options_of_jump_host=''
api_server=https://10.20.0.11:10443
# Carries this plan out, and keeps a record of it. Needs bash 4.2 or later, ssh and coreutils.
case $migration in *[[:cntrl:]]) echo 'stop: the lines of run.sh end with CRLF: copy the plan without conversion' >&2; exit 64 ;; esac # CR may follow.
if [ -z "${BASH_VERSION:-}" ]; then echo 'stop: this is not bash: start it with bash run.sh' >&2; exit 64; fi
set -uo pipefail
# bash ends every `read` after TMOUT seconds, and hardened systems export it.
unset TMOUT 2> /dev/null
# On macOS, the programs of Homebrew's coreutils have their usual names only in this directory.
if [[ $OSTYPE == darwin* ]]; then PATH=${BASH%/*}/../opt/coreutils/libexec/gnubin:${BASH%/*}:$PATH; fi

usage() {
  cat <<'USAGE'
bash run.sh              show which steps are done, and the commands of the next one
bash run.sh next         run the next step, or the next wave of workers
bash run.sh until STEP   run the steps up to and including this one
bash run.sh STEP         run this step; those before it must be done
bash run.sh back STEP    roll back the last step that was started; then the one before it, and so on
bash run.sh proceed [STEPS]  run up to the first step that would prompt and is not among these: 7,9 or ..9 or all
bash run.sh rewind STEP  roll back this step and all later ones
bash run.sh done STEP    verify a step that was run by hand, and record it as done
bash run.sh show STEP    print the commands of a step, and run none
bash run.sh check        check machines, cluster and workloads for the whole plan, and change nothing
bash run.sh images [skopeo|hauler]  print the container images of the cluster
bash run.sh take-over    go on with a run that another workstation has begun
bash run.sh recover      start etcd again on the members that are left, when it has lost its quorum
bash run.sh log          print the record: steps, times, users and all output

STEP is the id of a step, or its number in the runbook.

  --yes        do not prompt before a step that destroys something or cannot be rolled back
  --dry-run    list the commands that would run; run none, and record nothing
  --json       with status and check: print the result as JSON
  --from-snapshot  with recover: if no member has its data, restore the newest snapshot

The record, the lock and the backups are in ~/replank-backups, or in the folder that REPLANK_RECORD names.
USAGE
}

stop() { printf 'stop: %s\n' "$*" >&2; exit 1; }
wrong_usage() { printf 'stop: %s; nothing was run\nbash run.sh --help shows the commands\n' "$*" >&2; exit 64; }
# Sets variables, because bash 5.2 loses a Ctrl-C that comes while it reads a command substitution: there is none while a step is carried out.
read_clock() { printf -v epoch '%(%s)T' -1; TZ=UTC0 printf -v now '%(%Y-%m-%dT%H:%M:%SZ)T' -1; }

# ---- The plan and its record ----

# read_plan [PROGRESS_FILE]: reads the steps in order, and the state of each: begun, done, undoing or undone.
read_plan() {
  local id file wave worker pause what rest
  ids=()
  # With a value, `declare -g` of bash 4.2 creates a local array.
  declare -gA files numbers states notes waves workers pauses
  files=() numbers=() states=() notes=() waves=() workers=() pauses=()
  while read -r id file wave worker pause; do
    case $id in '#'*) continue ;; esac
    ids+=("$id")
    files[$id]=steps/$file/step.sh numbers[$id]=${#ids[@]}
    # shellcheck disable=SC2034 # waves.sh reads them
    if [ -n "$wave" ]; then waves[$id]=$wave workers[$id]=$worker pauses[$id]=$pause; fi
  done < steps/index
  if [ -n "${1:-}" ] || { is_begun && [ -e "$progress" ]; }; then
    # A line without its end is the rest of a write that failed.
    while read -r what id rest; do
      case $what in begun | done | undoing | undone) states[${id:--}]=$what notes[${id:--}]=$rest ;; esac
    done < "${1:-$progress}" || stop "cannot read ${1:-$progress}"
  fi
  find_next
}

find_next() {
  local id
  next='' last=''
  for id in "${ids[@]}"; do
    case ${states[$id]:-} in
      done) last=$id ;;
      *) next=$id; break ;;
    esac
  done
}

# Whether two steps belong to different workers of one wave.
are_parallel() { [ -n "${waves[$1]:-}" ] && [ "${waves[$1]}" = "${waves[$2]:-}" ] && [ "${workers[$1]}" != "${workers[$2]}" ]; }

# Whether the step is not done, and all that it needs are. Sets `needed` to the first that is not.
is_due() {
  needed=$next
  [ "${states[$1]:-}" != "done" ] || return 1
  for needed in "${ids[@]:${numbers[$next]}-1}"; do
    if [ "$needed" = "$1" ]; then return; fi
    [ "${states[$needed]:-}" = "done" ] || are_parallel "$1" "$needed" || return 1
  done
}

# Whether the record is that of this plan: its first step begins one, and puts that of another plan aside. `former` says who began that one.
is_begun() {
  local line found='' begun=''
  former=''
  if [ ! -e "$record/run" ]; then
    # Plans of format 1.6 and earlier begin no such record: there, a first step that is done counts.
    if [ -e "$progress" ]; then while read -r line; do case $line in 'done '*) return 0 ;; esac; done < "$progress"; fi
    return 1
  fi
  while read -r line; do
    case $line in "plan $plan") found=yes ;; 'begun by '*) begun=${line%, run *} ;; ended) return 1 ;; esac
  done < "$record/run"
  if [ -z "$found" ]; then former="Another plan of this migration was $begun. Its record and backups are put aside, so it cannot be rolled back any more."; fi
  [ -n "$found" ]
}

# remember STATE STEP: the state is on the disk before anything follows from it.
remember() {
  local end='' line=''
  read_clock
  if [ -s "$progress" ]; then while IFS= read -r line; do :; done < "$progress"; fi
  if [ -n "$line" ]; then end=$'\n'; fi
  { mkdir -p "$record" && printf '%s%s %s %s by %s\n' "$end" "$1" "$2" "$now" "$who" >> "$progress" && sync "$progress"; } ||
    stop "cannot write '$1 $2' to $progress: free some space or correct the permissions, and run the step again"
  write_log "$2: $1"
}

# write_log TEXT [OUTPUT_FILE]: appends the entry in one piece, because the workers of a wave share the log.
write_log() {
  local line
  if [ ! -d "$record" ]; then mkdir -p "$record"; fi
  read_clock
  {
    printf '%s %s, by %s\n' "$now" "$1" "$who"
    while IFS= read -r line || [ -n "$line" ]; do printf '    %s\n' "${line%$'\r'}"; done < "${2:-/dev/null}"
  } > "$work/entry" || stop "cannot write to $work: free some space there, and run the step again"
  cat "$work/entry" >> "$record/log" || stop "cannot write to $record/log: free some space there, and run the step again"
}

# The files of the plan that match are those that were reviewed: a list that was cut off would look like a plan that is carried out.
check_files() {
  local digest path pattern
  while read -r digest path; do
    for pattern in "$@"; do
      # shellcheck disable=SC2254 # it is a pattern
      case $path in $pattern) printf '%s  %s\n' "$digest" "$path" ;; esac
    done
  done < SHA256SUMS | sha256sum --check --quiet --strict - >&2 ||
    stop "$1 or a file beside it is not as replank wrote it: compile the plan again, and have it reviewed"
}

# Replaces a step number in the variable by the id of that step.
resolve_number() {
  case ${!1} in '' | *[!0-9]*) return ;; esac
  if [[ ! ${!1} =~ ^[1-9][0-9]{0,8}$ ]] || [ "${!1}" -gt "${#ids[@]}" ]; then wrong_usage "expected a step number from 1 to ${#ids[@]}, found ${!1}"; fi
  printf -v "$1" %s "${ids[${!1} - 1]}"
}

find_step() {
  local id
  if [ -n "${files[$1]:-}" ]; then return; fi
  for id in "${ids[@]}"; do
    case $id in *"$1"*) printf '  %s\n' "$id" ;; esac
  done > "$work/alike"
  printf 'stop: no step is called %s\n' "$1" >&2
  if [ -s "$work/alike" ]; then { echo 'did you mean one of these?'; head -n 10 "$work/alike"; } >&2; fi
  echo 'bash run.sh --help shows the commands' >&2
  exit 64
}

# ---- The locks: one step at a time, on this workstation and in the cluster ----

# library FUNCTION ARGUMENT...: its output is in $work/result, and its errors in $work/errors.
library() { bash call.sh "$@" > "$work/result" 2> "$work/errors" < /dev/null 6<&- 7>&- 9>&-; }

stop_with_errors() {
  local line text=''
  while IFS= read -r line; do text+=${text:+$'\n'}$line; done < "$work/errors"
  stop "${text:-call.sh has failed without a message: check the space in $work}"
}

# take_lock WHAT: then reads the record again, which may have changed during a prompt.
take_lock() {
  if [ -n "$locked" ]; then renew_lock "$1" 0; else create_lock "$1"; fi
  locked=yes holder="$1 by $who since $now"
  read_plan
}

create_lock() {
  local host pid until rest
  mkdir -p "$REPLANK_RECORD" || stop "cannot create $REPLANK_RECORD"
  # A link appears with its content, and only if its name is free.
  lock_line "$1" > "$lock.$$" || { rm -f "$lock.$$"; stop "cannot write to $REPLANK_RECORD: free some space or correct the permissions"; }
  until ln "$lock.$$" "$lock" 2> "$work/errors" || { [ ! -e "$lock" ] && (set -C; lock_line "$1" > "$lock") 2> "$work/errors"; }; do
    if [ ! -e "$lock" ]; then rm -f "$lock.$$"; stop_with_errors; fi
    read -r host pid until rest < "$lock"
    if [ "${host:-}" = "$here" ] && [ "${pid:-0}" != 0 ]; then
      if kill -0 "$pid" 2> /dev/null || [ -d "/proc/$pid" ]; then rm -f "$lock.$$"; stop "another run.sh holds the lock: $rest"; fi
    elif read_clock && [ "$epoch" -lt "${until:-0}" ]; then
      rm -f "$lock.$$"
      stop "the plan is locked: $rest. If that was interrupted, remove $lock"
    fi
    # The process that held the lock has ended.
    rm -f "$lock" || { rm -f "$lock.$$"; stop "cannot remove the old lock $lock"; }
  done
  rm -f "$lock.$$"
}

lock_line() { read_clock; printf '%s %s %s %s by %s since %s\n' "$here" "$lock_pid" "$((epoch + lock_seconds))" "$1" "$who" "$now"; }

renew_lock() {
  lock_seconds=$(($2 + 300))
  { lock_line "$1" > "$lock.$$" && mv -f "$lock.$$" "$lock"; } || { rm -f "$lock.$$"; stop "cannot write to $REPLANK_RECORD: free some space there"; }
}

# lock_cluster SECONDS: also compares the cluster and the progress on the machines with the record. A refusal by one machine releases the others.
lock_cluster() {
  if [ -n "$shared" ] && [ "$SECONDS" -lt "$((passed_on + 10))" ]; then
    if [ -n "$step_api" ]; then library cluster_assert_identity_if_ready "$step_api" || stop_with_errors; fi
    return
  fi
  shared=yes
  library shared_begin "$1" "$holder" "$step_api" || stop_with_errors
}

# share_record: writes the intent to the machines, and renews their lock every 20 seconds. If it has expired and another run has it, this one ends.
share_record() {
  library shared_write 90 "$holder" || stop_with_errors
  if [ -n "$renewal" ]; then return; fi
  {
    trap 'exit' TERM
    trap - EXIT
    local elapsed=0
    while sleep 0.2 && kill -0 "$$"; do
      if [ "$((elapsed += 1))" -lt 100 ]; then continue; fi
      elapsed=0
      bash call.sh shared_write 90 "$holder" 2> "$work/renewal"
      if [ "$?" = 75 ]; then mv "$work/renewal" "$work/lost"; kill "$$"; exit; fi
    done
  } < /dev/null > /dev/null 2>&1 6<&- &
  renewal=$!
}

# A run is finished while no step is left, or none is begun. Another plan may then begin without a prompt.
mark_finished() {
  local id is_open=''
  read_plan
  [ -e "$record/run" ] && is_begun || return 0
  for id in "${ids[@]}"; do case ${states[$id]:-} in begun | done | undoing) is_open=$next ;; esac; done
  if [ -n "$is_open" ]; then rm -f "$record/finished"; else : > "$record/finished"; fi
}

unlock_cluster() {
  mark_finished
  library shared_write 0 -
}

stop_renewal() { if [ -n "$renewal" ]; then kill "$renewal" 2> /dev/null; wait "$renewal"; renewal=''; fi; }

# pass_lock_on: after a step, both locks stay. The machines get its result with the intent of the next step, or when the lock is dropped.
pass_lock_on() {
  stop_renewal
  mark_finished
  passed_on=$SECONDS
}

drop_lock() {
  stop_renewal
  if [ -n "$shared" ]; then shared=''; unlock_cluster; fi
  if [ -n "$locked" ]; then rm -f "$lock"; locked=''; fi
}

# ---- A run from another workstation ----

# Without a record of this plan, reads the one on the machines. Succeeds if they have one.
read_shared_record() {
  local name
  rm -rf "$work"/shared*
  library shared_read "$work/shared" || stop_with_errors
  silent=''
  while read -r name; do silent+=${silent:+, }$name; done < "$work/result"
  [ -d "$work/shared" ] || return 1
  while IFS= read -r name; do case $name in 'begun by '*) elsewhere=${name%, run *} ;; esac; done < "$work/shared/run"
}

# Sets `elsewhere`, and the states of the steps, if another workstation has begun this plan.
find_run_elsewhere() {
  if ! is_begun && read_shared_record; then read_plan "$work/shared/progress"; fi
}

assert_no_run_elsewhere() {
  if [ -z "$dry_run" ]; then find_run_elsewhere; fi
  [ -z "$elsewhere" ] || stop "this plan was $elsewhere, and $record has no record of that run. Continue there, or here after: bash run.sh take-over"
}

take_over() {
  step=take-over
  if ! read_shared_record; then take_over_other_plans; return; fi
  if is_begun && cmp -s "$record/run" "$work/shared/run" && [ "$(wc -l < "$progress")" -ge "$(wc -l < "$work/shared/progress")" ]; then
    # An earlier take-over may have copied the record, and then found the cluster locked.
    if [ -z "$dry_run" ]; then take_lock "$step"; lock_cluster 90; drop_lock; fi
    echo "The record in $record is up to date."
    elsewhere=''
    overview
    return
  fi
  echo "This run was $elsewhere. Its backups with secrets stay there: a step that needs one names the file to copy."
  if [ -n "$dry_run" ]; then return; fi
  take_lock "$step"
  library shared_install "$work/shared" || stop_with_errors
  write_log "the run that was $elsewhere is taken over"
  lock_cluster 90
  drop_lock
  elsewhere=''
  overview
}

# The machines have no progress of this plan. The run of another plan may keep it from starting.
take_over_other_plans() {
  local line
  library shared_other_runs || stop_with_errors
  [ -s "$work/result" ] || stop 'the machines have no run to take over'
  mv "$work/result" "$work/others"
  question='The first step of this plan will end these runs, which cannot be continued or rolled back afterwards:'
  while IFS= read -r line; do question+=$'\n'"  $line"; done < "$work/others"
  if [ -n "$dry_run" ]; then echo "$question"; return; fi
  confirm
  library shared_disown_runs "$work/others" || stop_with_errors
  echo 'This plan can begin: bash run.sh next'
}

# assert_backups_here STEP: without its files, a rollback would find nothing to restore, and succeed.
assert_backups_here() {
  local name missing=''
  [ -e "$record/files-elsewhere" ] || return 0
  while IFS= read -r name; do
    if [[ $name != "${1//\//.}".* ]]; then echo "$name"; elif [[ ! -e $record/$name && $name != *.brought-back && $name != *.part ]]; then missing+=" $name"; fi
  done < "$record/files-elsewhere" > "$work/elsewhere"
  [ -z "$missing" ] || stop "the rollback of $1 needs files from the workstation that ran it. Copy them into $record:$missing"
  cp "$work/elsewhere" "$record/files-elsewhere" || stop "cannot write to $record"
}

# ---- A step ----

# Reads what a step.sh says of itself: its title, what is asked before it, its commands, and what helps when one fails.
read_step() {
  local kind first second rest
  step=$1 step_title='' step_api='' question='' commands=() troubles=()
  bash "${files[$1]}" list "${1##*/}" > "$work/step" || stop "${files[$1]} cannot be read"
  while IFS=$'\t' read -r kind first second rest; do
    case $kind in
      title) step_title=$first ;;
      api) step_api=$first ;;
      asks) question=$first ;;
      command) commands+=("$first"$'\t'"$second"$'\t'"$rest") ;;
      trouble) troubles+=("$first"$'\t'"$second") ;;
    esac
  done < "$work/step"
  [ "${#commands[@]}" -gt 0 ] || stop "found no command of $1: check the space in $work"
  if [ "$1" = "${ids[0]}" ] && [ -n "$former" ]; then question=$former; fi
}

# Before the first step, adds the unfinished migrations of this cluster to `former`.
find_unfinished() {
  local name
  if [ "$1" != "${ids[0]}" ] || is_begun; then return; fi
  library record_print_unfinished "$api_server" || stop_with_errors
  while read -r name; do
    former+="${former:+ }The migration $name of this cluster is not finished. This plan ends it, so it cannot be continued or rolled back any more."
  done < "$work/result"
}

# A hook before the first step needs a record in which it counts as done.
prepare_record() {
  if [ "$1" != "${ids[0]}" ] || [ "$1" = 10-prepare/workstation ] || is_begun; then return; fi
  library record_prepare "$api_server" || stop_with_errors
}

# Lists the commands of these parts.
describe() {
  local line id on note number=0
  printf '%s: %s (step %s of %s)\n' "$step" "$step_title" "${numbers[$step]}" "${#ids[@]}"
  for line in "${commands[@]}"; do
    IFS=$'\t' read -r id on _ _ note <<< "$line"
    case " $* " in *" ${id%.*} "*) ;; *) continue ;; esac
    number=$((number + 1))
    printf '  %2s. %-13s %s\n' "$number" "$on" "$note"
  done
  if [ -n "$question" ] && [ "$1" = preconditions ]; then printf '  %s\n' "$question"; fi
}

# With --dry-run, lists the commands of these parts and succeeds; the caller then runs none.
only_described() {
  [ -n "$dry_run" ] || return 1
  echo
  describe "$@"
}

confirm() {
  local answer=''
  if [ -z "$question" ] || [ -n "$yes" ]; then return; fi
  drop_lock
  printf '%s\n' "$question"
  if [ ! -t 0 ]; then stop "standard input is not a terminal: add --yes to run $step"; fi
  read -r -p 'Type yes to continue: ' answer
  if [ "$answer" != yes ]; then stop "$step was not begun"; fi
}

# ---- A command ----

# Runs the commands of these parts, and stops at the first that fails.
perform() {
  local line id on reach within note part number=0 count=0
  bash "${files[$step]}" standalone > "$work/standalone" || stop "${files[$step]} cannot be read"
  for line in "${commands[@]}"; do
    for part in "$@"; do case $line in "$part".*) count=$((count + 1)) ;; esac; done
  done
  for line in "${commands[@]}"; do
    IFS=$'\t' read -r id on reach within note <<< "$line"
    case " $* " in *" ${id%.*} "*) ;; *) continue ;; esac
    number=$((number + 1))
    if ! one_command "$number/$count"; then return 1; fi
  done
}

# Runs one command on its machine. What it prints is shown when it takes longer than a few seconds, and when it fails.
one_command() {
  local label status began=$SECONDS shown='' text='' ended
  printf -v label '  %5s  %-13s %s' "$1" "$on" "$note"
  if [ -n "$locked" ]; then renew_lock "$step" "$within"; fi
  if [ -n "$in_wave" ]; then report command "$note"; fi
  : > "$work/output" || stop "cannot write to $work"
  # A pipe of its own: a process of the command before may still read from the old one.
  rm -f "$work/input"
  mkfifo "$work/input" || stop "cannot write to $work"
  # The command ends when descriptor 7, the other end of its input, is closed, whatever ends this script. Opened in this order, neither end waits.
  exec 7<> "$work/input"
  exec 5< "$work/input"
  exec 7> "$work/input"
  # Descriptor 6 gets a line each second, and one when the command has ended. `read` has no timeout here: with one, bash 5.2 may block signals at
  # random on a busy machine, and never learn that its child has ended.
  { exec 7>&-; (begin_command attached); status=$?; echo "$BASHPID" >&6; exit "$status"; } > /dev/null 2>&1 &
  child=$!
  exec 5<&-
  exec 8< "$work/output"
  if [ -t 1 ]; then printf '%s' "$label"; fi
  while read -r -u 6 ended && [ "$ended" != "$child" ] && kill -0 "$child" 2> /dev/null; do
    if [ "$((SECONDS - began))" -ge 5 ]; then show_output; continue; fi
    if [ -t 1 ] && [ "$SECONDS" -gt "$began" ]; then printf '\r%s  %s s' "$label" "$((SECONDS - began))"; fi
  done
  wait "$child"
  status=$? child=''
  exec 7>&-
  if [ "$status" -ne 0 ]; then explain_status "$status" >> "$work/output"; fi
  if [ "$status" -ne 0 ] || [ -n "$shown" ]; then show_output; fi
  exec 8<&-
  if [ "$status" -eq 0 ]; then text="done in $((SECONDS - began)) s"; else text="FAILED after $((SECONDS - began)) s"; fi
  if [ -z "$shown" ] && [ -t 1 ]; then printf '\r'; fi
  if [ -n "$shown" ]; then printf '  %5s  %s\n' '' "$text"; elif [ -z "$in_wave" ]; then printf '%s  %s\n' "$label" "$text"; fi
  if [ -z "$shown" ] && [ -s "$work/output" ]; then sed -n 's/^note: /         | &/p' "$work/output"; fi
  if [ -n "$logged" ]; then write_log "$step $id on $on${note:+ ($note)}: $text" "$work/output"; fi
  return "$status"
}

# begin_command attached|once: see lib/step.sh.
begin_command() {
  local login=${reach% *} port=${reach##* } identity there options of_name of_login ssh_options=$ssh_options
  if [ "${login#*@}" = "$jump_host" ]; then ssh_options=$ssh_options_of_jump_host; fi
  read -r -a options <<< "-o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 $ssh_options"
  exec <&5 > "$work/output" 2>&1 5<&- 6<&-
  if [ "$on" = workstation ]; then exec bash "${files[$step]}" "$1" "$id" "${step##*/}"; fi
  identity=$(bash call.sh machine_identity "$on" "$step" < /dev/null) || exit
  # The machine takes the whole file first; what follows it is the input that is held open.
  there="export REPLANK_ATTEMPT=$REPLANK_ATTEMPT REPLANK_IDENTITY=$identity; "
  there+="file=\$(mktemp) && trap \"rm -f \$file\" EXIT && head -c $(wc -c < "$work/standalone") > \"\$file\" && bash \"\$file\" \"\$@\""
  there="bash -c '$there' bash $1 $id ${step##*/}"
  case $login in root@*) ;; *) there="sudo -n -H $there" ;; esac
  of_name=$(cksum <<< "$on") of_login=$(cksum <<< "$login")
  options+=(-o ControlMaster=auto -o ControlPersist=600 -o "ControlPath=$REPLANK_SSH_SOCKETS/${of_name%% *}-${of_login%% *}")
  exec 5<&0
  exec < <(send_step <&5) 5<&-
  ssh "${options[@]}" -p "$port" "$login" "$there"
  exit
}

# Prints the step, and then a dot every eight seconds until its input ends. Without them, the machine ends the command after a minute.
send_step() {
  cat "$work/standalone" || exit
  while sleep 8 > /dev/null && printf .; do :; done 2> /dev/null &
  cat > /dev/null
  kill "$!"
}

# explain_status STATUS: ssh exits with 255, and may print nothing.
explain_status() {
  if [ "$on" != workstation ] && { [ "$1" = 255 ] || [ "$1" = 143 ]; }; then
    echo "expected an ssh connection to $on, found none, or one that was lost; when the machine responds, run this step again"
  elif [ ! -s "$work/output" ]; then
    echo "expected exit status 0, found $1 without a message; check the space for temporary files on $on"
  fi
}

# After a signal: waits until the command has ended, which takes at most ten seconds unless its connection hangs.
interrupted() {
  local deadline=$((SECONDS + 12))
  trap 'exit 130' INT TERM HUP
  exec 7>&- 9>&-
  while [ -n "$child" ] && kill -0 "$child" 2> /dev/null && [ "$SECONDS" -lt "$deadline" ]; do sleep 0.1; done
  if [ -s "$work/lost" ]; then { printf '\nstop: '; cat "$work/lost"; } >&2; fi
  if [ -n "$child" ] && [ -s "$work/output" ]; then { echo; tail -n 3 "$work/output" | sed 's/^/         | /'; } >&2; fi
  printf '\ninterrupted: the command was ended with it. The step can be run again\n' >&2
  exit 130
}

# Ends the ssh connections that all commands of this run have shared.
close_connections() {
  local socket
  for socket in "$REPLANK_SSH_SOCKETS"/*; do
    if [ -S "$socket" ]; then ssh -o "ControlPath=$socket" -O exit replank 2> /dev/null; fi
  done
  rm -rf "$REPLANK_SSH_SOCKETS"
}

# Prints what has come since the last look, line by line.
show_output() {
  local line
  if [ -z "$shown" ]; then
    shown=yes
    if [ -t 1 ]; then printf '\r%s\n' "$label"; else printf '%s\n' "$label"; fi
  fi
  while IFS= read -r line <&8 || [ -n "$line" ]; do printf '         | %s\n' "$line"; done
}

# An awk function: whether a line contains a message that the symptom quotes. `…` stands for any text.
# shellcheck disable=SC2016
is_described='
  function is_described(line, symptom,   quoted, piece, i, j, count, rest) {
    for (i = split(symptom, quoted, "`") - 1; i > 1; i -= 2) if (quoted[i] ~ / /) {
      rest = line; count = split(quoted[i], piece, "…")
      for (j = 1; j <= count && (piece[j] == "" || index(rest, piece[j])); j++) rest = substr(rest, index(rest, piece[j]) + length(piece[j]))
      if (j > count) return 1
    }
  }'

# Prints the remedies for the messages of the command that has failed. If there are none, it lists the symptoms that the runbook has.
explain_troubles() {
  [ "${#troubles[@]}" -gt 0 ] || return 0
  printf '%s\n' "${troubles[@]}" | awk -F '\t' -v number="${numbers[$step]}" "$is_described"'
    part == "troubles" { symptom[++count] = $1; action[count] = $2; next }
    /^expected an ssh connection to / { is_lost = 1 }
    { for (i = 1; i <= count; i++) if (!(i in printed) && is_described($0, symptom[i])) { printed[i] = ++matches; print "What can help: " action[i] } }
    END {
      if (matches || is_lost) exit
      for (i = 1; i <= count; i++) if (symptom[i] !~ /^`[^`]* [^`]*`$/ && ++listed <= 3) others = others "\n  - " symptom[i]
      if (listed) print "Step " number " of the runbook has remedies" (listed > 3 ? ", among them" : "") " for:" others
    }' part=troubles - part=output "$work/output"
}

# ---- A machine that has failed ----

# Prints the rows of steps/members, without their step, for the last step that is done and for one that is begun.
list_members() {
  local id reached=' '
  [ -e steps/members ] || return 0
  for id in "${!states[@]}"; do case ${states[$id]} in done) reached+="$id=done " ;; begun | undoing) reached+="$id=begun " ;; esac; done
  awk -v reached="$reached" '
    /^#/ { next }
    $1 != step { is_done = step == "" || index(reached, " " $1 "=done "); step = $1; if (is_done) { split("", row); split("", roles) } }
    is_done || index(reached, " " $1 "=begun ") { row[$2] = $2 " " $3 " " $4 " " $5; roles[$2] = roles[$2] "," $6 }
    END { for (name in row) print row[name], substr(roles[name], 2) }' steps/members | LC_ALL=C sort
}

# Prints the rows of the members, and those of the first step for the machines that the step or the output of its last command names. Those whose
# address or system the plan has begun to change are left out, unless a command of the step runs there.
list_named_machines() {
  local line id on reach moved=' '
  for id in "${!states[@]}"; do case $id in */*/address | */*/reinstall) id=${id%/*}; moved+="${id##*/} " ;; esac; done
  for line in "${commands[@]}"; do
    IFS=$'\t' read -r _ on reach _ <<< "$line"
    case $on:$step in workstation:* | */"$on"/address | */"$on"/reinstall) ;; *) echo "$on - $reach" ;; esac
  done > "$work/operated"
  list_members | cut -d ' ' -f 1-4 >> "$work/operated"
  cat "${files[$step]}" "$work/output" 2> /dev/null | tr -cs 'A-Za-z0-9.-' '\n' | awk -v moved="$moved" '
    part == "words" { named[$1] = 1; next }
    !seen[$1]++ && (part == "operated" || (($1 in named || $2 in named) && !index(moved, " " $1 " "))) && ++count <= 24
  ' part=words - part=operated "$work/operated" part=first steps/10-prepare/workstation/machines
}

# Prints the spec of this plan, if it is beside the plan directory.
find_spec() {
  local file
  for file in "${PWD%/*}"/*.y*ml; do
    if [ -f "$file" ] && grep -qF "\"sha256:$(sha256sum < "$file" | cut -c 1-64)\"" plan.json; then echo "$file"; return; fi
  done
  echo migration.yaml
}

# print_continuation NAME...: the command that plans the rest without these machines.
print_continuation() {
  local output=${PWD%/*}/rest number=1
  while [ -e "$output.yaml" ] || [ -e "$output" ]; do output=${PWD%/*}/rest-$((number += 1)); done
  printf '  replank continue %q --plan %q%s -o %q\n' "$(find_spec)" "$PWD" "$(printf ' --failed %s' "$@")" "$output.yaml"
  echo 'Add --replace OLD=NEW:ADDRESS if another machine takes its place in the target.'
}

# Succeeds if half of the etcd members or more are among the machines in $work/result.
quorum_is_lost() {
  list_members | awk 'part == "silent" { silent[$1] = 1; next } $5 ~ /etcd/ { all++; lost += $1 in silent } END { exit !(lost && 2 * lost >= all) }' \
    part=silent "$work/result" part=members -
}

# After a failure: if some machines of the step do not respond while others do, prints the command that goes on without them.
explain_failed_machines() {
  local names=()
  # Machines that change their addresses in place are away on purpose.
  if [ -e "steps/$step/new-machines" ]; then return; fi
  list_named_machines > "$work/named" 2> /dev/null && library for_each_machine "$work/named" machine_print_if_silent || return 0
  mapfile -t names < <(sort "$work/result")
  [ "${#names[@]}" -gt 0 ] || return 0
  if [ "${#names[@]}" -gt 1 ] && [ "${#names[@]}" = "$(wc -l < "$work/named")" ]; then
    echo 'No machine of this step responds to ssh: check the network of this workstation'
  elif quorum_is_lost; then
    echo "No response to ssh from ${names[*]}, so etcd may have lost its quorum. Start them; if that is not possible: bash run.sh recover"
  else
    echo "No response to ssh from ${names[*]}. If that is a lasting failure, plan the rest of the migration:"
    print_continuation "${names[@]}"
  fi
}

explain_failure() {
  echo
  echo "$step is not done. Do not continue with another step."
  explain_troubles
  printf 'When the cause is fixed, run it again: bash run.sh %s\n' "$step"
  case "${commands[*]}" in *rollback.1*) printf 'Or roll it back: bash run.sh back %s\n' "$step" ;; esac
  if [ -n "$logged" ]; then printf 'Everything that was printed is in %s\n' "$record/log"; fi
  if [ -z "$in_wave" ]; then explain_failed_machines; fi
}

# ---- What people ask for ----

overview() {
  local count=0 id
  for id in "${ids[@]}"; do if [ "${states[$id]:-}" = "done" ]; then count=$((count + 1)); fi; done
  printf '%s\n%s of %s steps are done' "$title" "$count" "${#ids[@]}"
  if [ -n "$last" ]; then printf ', the last one %s (%s)' "$last" "${notes[$last]}"; fi
  echo
  if [ -n "$elsewhere" ]; then echo "This is the state on the machines, of a run that was $elsewhere. To go on here: bash run.sh take-over"; fi
  if [ -z "$elsewhere" ] && [ -n "$silent" ]; then echo "A run from another workstation cannot be ruled out: no response from $silent"; fi
  if [ -z "$next" ]; then echo 'The plan is carried out.'; return; fi
  for id in "${ids[@]}"; do
    if [ "${states[$id]:-}" = begun ]; then printf '%s was begun and is not done (%s): it begins again from its first check\n' "$id" "${notes[$id]}"; fi
    if [ "${states[$id]:-}" = undoing ]; then printf 'The rollback of %s is not complete (%s): it is completed first\n' "$id" "${notes[$id]}"; fi
  done
  printf '\nNext is '
  if [ -n "${waves[$next]:-}" ]; then load_waves; describe_wave; else read_step "$next"; describe preconditions run verify; fi
  printf '\nbash run.sh next carries it out; bash run.sh --help shows the other commands\n'
}

assert_due() {
  case ${states[$1]:-} in done) stop "$1 is done (${notes[$1]})" ;; esac
  is_due "$1" || stop "$needed comes before $1, and is not done"
}

carry_out() {
  assert_due "$1"
  check_files "${files[$1]}" "steps/$1/*"
  if [ -z "$dry_run" ]; then find_unfinished "$1"; fi
  read_step "$1"
  if only_described preconditions run verify; then states[$1]="done"; find_next; return; fi
  printf '\n%s: %s (step %s of %s)\n' "$step" "$step_title" "${numbers[$step]}" "${#ids[@]}"
  confirm
  take_lock "$step"
  assert_due "$step"
  prepare_record "$step"
  lock_cluster 90
  if [ "${states[$step]:-}" = undoing ]; then echo 'Its rollback was interrupted, and is completed first:'; undo || exit 1; fi
  remember begun "$step"
  share_record
  if ! perform preconditions run verify; then explain_failure; exit 1; fi
  remember "done" "$step"
  pass_lock_on
  read_plan
  [ "${states[$1]:-}" = "done" ] || stop "$1 has run, but $progress does not have it as done: check that file"
}

# Runs the rollback of the step. From its first command on, the step no longer counts as done.
undo() {
  assert_backups_here "$step"
  remember undoing "$step"
  if [ -z "$in_wave" ]; then share_record; fi
  if ! perform rollback; then
    echo
    explain_troubles
    echo "$step is not rolled back. When the cause is fixed: bash run.sh back $step"
    if [ -z "$in_wave" ]; then explain_failed_machines; fi
    return 1
  fi
  remember undone "$step"
}

carry_out_until() {
  find_step "$1"
  if [ "${states[$1]:-}" = "done" ]; then stop "$1 is done (${notes[$1]})"; fi
  while [ "${states[$1]:-}" != "done" ]; do advance "$1"; done
}

# advance LAST: runs the next step, or the steps of its wave up to that one.
advance() {
  if [ -n "${waves[$next]:-}" ]; then load_waves; carry_out_wave "$1"; else carry_out "$next"; fi
}

load_waves() {
  check_files waves.sh
  # shellcheck source=/dev/null
  source ./waves.sh
}

assert_last_begun() {
  local id is_later=''
  case ${states[$1]:-} in begun | done | undoing) ;; *) stop "$1 was not begun" ;; esac
  for id in "${ids[@]}"; do
    case $is_later${states[$id]:-} in yesbegun | yesdone | yesundoing) are_parallel "$1" "$id" || stop "$id was begun since: roll that back first" ;; esac
    if [ "$id" = "$1" ]; then is_later=yes; fi
  done
}

roll_back() {
  find_step "$1"
  assert_last_begun "$1"
  check_files "${files[$1]}" "steps/$1/*"
  read_step "$1"
  case "${commands[*]}" in *rollback.1*) ;; *) stop "$1 cannot be rolled back: ${question:-it has no rollback}" ;; esac
  if only_described rollback; then return; fi
  printf 'Rolling back %s: %s\n' "$step" "$step_title"
  take_lock "$step"
  assert_last_begun "$step"
  lock_cluster 90
  undo || exit 1
  printf 'It can be run again with: bash run.sh %s\n' "$step"
}

record_done() {
  find_step "$1"
  is_due "$1" || stop "the next step is ${needed:-none}, not $1"
  if ! { is_begun && [ -e "$record/run" ]; } && [ "$1" = 10-prepare/workstation ]; then
    stop "the first step creates the record: run it with bash run.sh next"
  fi
  check_files "${files[$1]}" "steps/$1/*"
  read_step "$1"
  if only_described verify; then return; fi
  take_lock "$step"
  is_due "$1" || stop "the next step is ${needed:-none}, not $1"
  prepare_record "$step"
  lock_cluster 90
  share_record
  if ! perform verify; then echo; echo "$step is not done"; exit 1; fi
  remember "done" "$step"
}

load_check() {
  check_files check.sh steps/checks
  # shellcheck source=/dev/null
  source ./check.sh
}

load_pipeline() {
  check_files pipeline.sh
  # shellcheck source=/dev/null
  source ./pipeline.sh
}

# An awk function: the text as a JSON string.
# shellcheck disable=SC2034 # check.sh and pipeline.sh read it
as_json='function json(text) { gsub(/[\\"]/, "\\\\&", text); gsub(/[\001-\037]/, " ", text); return "\"" text "\"" }'

print_images() {
  case $1 in '' | skopeo | hauler) ;; *) wrong_usage "expected skopeo or hauler after images, found $1" ;; esac
  if [ -n "$next" ]; then read_step "$next"; fi
  library images_list "${step_api:-$api_server}" "$1" || stop_with_errors
  cat "$work/result"
}

load_recovery() {
  [ -e recover.sh ] || stop 'this plan has no recovery for its kind of cluster: replank explain V201 has the procedure'
  check_files recover.sh steps/members
  # shellcheck source=/dev/null
  source ./recover.sh
}

show() {
  find_step "$1"
  bash "${files[$1]}" show "${1##*/}"
}

# Sets `action` and its `operand`. A word that is unknown or surplus could be meant to prevent the action, so it stops the script.
read_arguments() {
  local word words=() expected=1
  yes='' dry_run='' from_snapshot='' json='' action=${1:-} operand=''
  if [ "$action" = for-a-playbook ]; then return; fi
  for word in "$@"; do
    case $word in
      --yes) yes=yes ;;
      --dry-run) dry_run=yes ;;
      --json) json=yes ;;
      --from-snapshot) from_snapshot=yes ;;
      -h | --help | help) usage; exit ;;
      -*) wrong_usage "run.sh has no option $word" ;;
      *) words+=("$word") ;;
    esac
  done
  action=${words[0]:-} operand=${words[1]:-}
  if [ -n "$from_snapshot" ] && [ "$action" != recover ]; then wrong_usage 'only recover has the option --from-snapshot'; fi
  if [ -n "$json" ] && [[ -n $dry_run || ! $action =~ ^(status|check)?$ ]]; then wrong_usage 'only status and check have --json, without --dry-run'; fi
  case $action in until | back | rewind | show | done) expected=2 ;; esac
  if [ "$expected" = 2 ] && [ -z "$operand" ]; then wrong_usage "$action needs a step: bash run.sh $action STEP"; fi
  case $action in proceed | images) expected=2 ;; esac
  if [ "${#words[@]}" -gt "$expected" ]; then wrong_usage "expected nothing after '${words[*]:0:expected}', found '${words[expected]}'"; fi
}

check_workstation() {
  local program
  if [ "$((BASH_VERSINFO[0] * 100 + BASH_VERSINFO[1]))" -lt 402 ]; then stop "this is bash $BASH_VERSION: install bash 4.2 or later"; fi
  type -P awk > /dev/null || stop 'awk is not installed: install gawk or mawk'
  for program in sha256sum timeout; do
    type -P "$program" > /dev/null || stop "$program is not installed: install GNU coreutils"
  done
}

# Descriptor 6 gets a line each second. The ticks outlast a signal: one that comes just before a `read` is acted on only after it.
start_ticks() {
  mkfifo "$work/ticks" || stop "cannot write to $work"
  exec 6<> "$work/ticks"
  { trap '' INT TERM HUP; while sleep 1 && [ -d "$work" ] && kill -0 "$$"; do echo >&6; done; } < /dev/null > /dev/null 2>&1 &
}

main() {
  read_arguments "$@"
  check_workstation
  in_wave='' locked='' shared='' renewal='' passed_on=0 child='' step_api='' elsewhere='' silent='' logged=yes lock_pid=$$ lock_seconds=300 here=$(uname -n)
  who="$(id -un) on $here${REPLANK_REHEARSAL:+ in a rehearsal}"
  export REPLANK_ATTEMPT=$$.$RANDOM$RANDOM
  cd "$(dirname "${BASH_SOURCE[0]}")" || exit 1
  umask 077
  export REPLANK_RECORD=${REPLANK_RECORD:-$HOME/replank-backups}
  case $REPLANK_RECORD in /*) ;; *) stop "REPLANK_RECORD must begin with /, and is $REPLANK_RECORD" ;; esac
  record=$REPLANK_RECORD/$migration
  lock=$record.lock
  check_files run.sh call.sh settings.sh 'lib/*' steps/index steps/help steps/programs
  plan=$(sha256sum < SHA256SUMS) || exit 1
  plan=${plan:0:12}
  progress=$record/steps-$plan
  work=$(mktemp -d) || exit 1
  # What the commands of this run.sh share: see `remembered`, `coalesce` and `in_turn`.
  export REPLANK_SCRATCH=$work/scratch
  mkdir -p "$REPLANK_SCRATCH/results" || exit 1
  # The path of a socket has at most 107 bytes (unix(7)), and TMPDIR may be long.
  export REPLANK_SSH_SOCKETS
  REPLANK_SSH_SOCKETS=$(mktemp -d /tmp/replank.XXXXXX 2> /dev/null || mktemp -d) || exit 1
  trap 'drop_lock; close_connections; rm -rf "$work"' EXIT
  trap interrupted INT TERM HUP
  start_ticks
  read_plan
  resolve_number action
  resolve_number operand
  case $action in
    '' | status | check) if [ -z "$dry_run" ]; then find_run_elsewhere; fi ;;
    show | log | images | take-over | for-a-playbook) ;;
    next | proceed | recover) assert_no_run_elsewhere ;;
    *) find_step "${operand:-$action}"; assert_no_run_elsewhere ;;
  esac
  case $action in
    '' | status) if [ -n "$json" ]; then load_pipeline; print_status_json; else overview; fi ;;
    proceed) load_pipeline; proceed "$operand" ;;
    rewind) load_pipeline; rewind "$operand" ;;
    images) print_images "$operand"; return ;;
    take-over) take_over ;;
    next) if [ -n "$next" ]; then advance "${ids[${#ids[@]} - 1]}"; finished; else echo 'The plan is carried out.'; fi ;;
    until) carry_out_until "$operand"; finished ;;
    back) roll_back "$operand" ;;
    show) show "$operand"; return ;;
    done) record_done "$operand" ;;
    check) load_check; check ;;
    recover) load_recovery; recover ;;
    log) log; return ;;
    for-a-playbook) for_a_playbook "${@:2}"; return ;;
    *) carry_out "$action"; finished ;;
  esac
  if [ -n "$dry_run" ]; then printf '\nThis was a dry run: nothing was run or recorded. bash run.sh show STEP prints the commands of a step\n'; fi
}

# What a playbook asks: ansible/plan.yml carries the commands out itself, and keeps the same record.
for_a_playbook() {
  local id line seconds=0 total=300 own=yes
  lock_pid=0
  # A worker of a wave does not touch the lock: the playbook holds it for the whole wave.
  if [ "${1:-}" = in-wave ]; then lock=$work/lock own=''; shift; fi
  case ${1:-} in
    left)
      if [ -n "${2:-}" ]; then find_step "$2"; fi
      assert_no_run_elsewhere
      for id in "${ids[@]}"; do
        if [ -n "${3:-}" ] && [ "${waves[$id]:-}" = "$3" ]; then break; fi
        if [ "${states[$id]:-}" != "done" ]; then echo "$id"; fi
        if [ "$id" = "${2:-}" ]; then break; fi
      done
      ;;
    about)
      find_step "$2"
      is_due "$2" || stop "$needed comes before $2, and is not done"
      if [ "$3" != "$(sha256sum < SHA256SUMS | cut -d ' ' -f 1)" ]; then stop "the plan in $PWD is not the plan of the playbook"; fi
      check_files "${files[$2]}" "steps/$2/*"
      printf 'script\t%s\n' "${files[$2]}"
      find_unfinished "$2"
      read_step "$2"
      cat "$work/step"
      if [ "$question" = "$former" ] && [ -n "$former" ]; then printf 'asks\t%s\n' "$former"; fi
      ;;
    begin | note)
      read_step "$2"
      for line in "${commands[@]}"; do
        IFS=$'\t' read -r _ _ _ id _ <<< "$line"
        if [ "$id" -gt "$seconds" ]; then seconds=$id; fi
        total=$((total + id))
      done
      if [ "$1" = begin ]; then begin_for_a_playbook "$2" "$total"; fi
      renew_lock "$2" "$seconds"
      locked='' shared=''
      if [ "$1" = note ]; then write_log "$2 $3 on $4: $5" /dev/stdin <<< "$6"; fi
      ;;
    options) load_pipeline; options_for_a_playbook "$2" "$3" "$4" ;;
    wave-*) load_waves; wave_for_a_playbook "$@" ;;
    identity) bash call.sh machine_identity "$2" "$3" ;;
    end) remember "done" "$2" ;;
    drop) locked=yes shared=$own ;;
    *) wrong_usage "for-a-playbook has no request '${1:-}'" ;;
  esac
}

# begin_for_a_playbook STEP SECONDS: no process renews the lock of the cluster, so it lasts as long as the commands may take.
begin_for_a_playbook() {
  take_lock "$1"
  assert_due "$1"
  if [ "${states[$1]:-}" = undoing ]; then stop "the rollback of $1 is not complete: run bash run.sh back $1"; fi
  prepare_record "$1"
  if [ -n "$own" ]; then lock_cluster "$2"; fi
  remember begun "$1"
  if [ -n "$own" ]; then library shared_write "$2" "$holder" || stop_with_errors; fi
}

log() { if [ -e "$record/log" ]; then cat "$record/log"; else echo "nothing is recorded in $record"; fi; }

finished() {
  if [ -n "$dry_run" ]; then return; fi
  echo
  if [ -z "$next" ]; then echo 'The plan is carried out.'; else printf 'Next is %s: bash run.sh next\n' "${waves[$next]:+wave ${waves[$next]}, from }$next"; fi
}

main "$@"
