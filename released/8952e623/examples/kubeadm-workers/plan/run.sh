#!/usr/bin/env bash
# Made by replank 0.2.0. Change the spec, not this file.
migration=new-worker
title='Replace worker-1 by worker-3'
# Carries this plan out, one step at a time, and keeps a record of it. Needs bash 4.2 or later, ssh and coreutils.
set -uo pipefail

usage() {
  cat <<'USAGE'
bash run.sh              what is done, what comes next, and what that does
bash run.sh next         carry out the next step
bash run.sh until STEP   carry out the steps up to this one, and this one
bash run.sh STEP         carry out this step; those before it must be done
bash run.sh back STEP    roll back the last step that was begun; then the one before it, and so on
bash run.sh done STEP    record a step that was carried out by hand, after its verification
bash run.sh show STEP    print the commands of a step, and run none
bash run.sh check        run the checks of the first phase, and change nothing
bash run.sh log          print the record: what was done, when, by whom, with all output

  --yes    do not ask before a step that destroys something or cannot be rolled back

The record, the lock and the saved copies are in ~/replank-backups, or in the folder that REPLANK_RECORD names.
USAGE
}

stop() { printf 'stop: %s\n' "$*" >&2; exit 1; }
# Sets variables, because bash 5.2 loses a Ctrl-C that comes while it reads a command substitution: there is none while a step is carried out.
read_clock() { printf -v epoch '%(%s)T' -1; TZ=UTC0 printf -v now '%(%Y-%m-%dT%H:%M:%SZ)T' -1; }

# ---- The plan and its record ----

# Reads the steps in order, and what the record says of each: begun, done or undone.
read_plan() {
  local id file what rest
  ids=() next='' open='' last=''
  declare -gA files=() states=() notes=()
  while read -r id file; do
    case $id in '#'*) continue ;; esac
    ids+=("$id")
    files[$id]=steps/$file/step.sh
  done < steps/index
  if is_begun && [ -e "$progress" ]; then
    while read -r what id rest; do states[$id]=$what notes[$id]=$rest; done < "$progress"
  fi
  for id in "${ids[@]}"; do
    case ${states[$id]:-} in
      done) last=$id ;;
      *) next=$id; break ;;
    esac
  done
  if [ -n "$next" ] && [ "${states[$next]:-}" = begun ]; then open=$next; fi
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
  if [ -z "$found" ]; then former="Another plan of this migration was $begun. Its record and its copies are put aside, so that it cannot be rolled back any more."; fi
  [ -n "$found" ]
}

remember() {
  mkdir -p "$record"
  read_clock
  printf '%s %s %s by %s\n' "$1" "$2" "$now" "$who" >> "$progress"
  write_log "$2: $1"
}

write_log() {
  if [ ! -d "$record" ]; then mkdir -p "$record"; fi
  read_clock
  printf '%s %s, by %s\n' "$now" "$1" "$who" >> "$record/log"
}

# The files of the plan that match are those that were reviewed: a list that was cut off would look like a plan that is carried out.
check_files() {
  local digest path pattern
  while read -r digest path; do
    for pattern in "$@"; do
      # shellcheck disable=SC2254 # it is a pattern
      case $path in $pattern) printf '%s  %s\n' "$digest" "$path" ;; esac
    done
  done < SHA256SUMS | sha256sum --check --quiet --strict - >&2 || stop "$1 or a file beside it is not as replank wrote it: compile the plan again, and have it reviewed"
}

find_step() {
  local id
  if [ -n "${files[$1]:-}" ]; then return; fi
  for id in "${ids[@]}"; do
    case $id in *"$1"*) printf '  %s\n' "$id" ;; esac
  done > "$work/alike"
  printf 'stop: no step is called %s\n' "$1" >&2
  if [ -s "$work/alike" ]; then { echo 'did you mean one of these?'; head -n 10 "$work/alike"; } >&2; fi
  echo 'bash run.sh --help shows what there is' >&2
  exit 64
}

# ---- The lock: one step at a time ----

take_lock() {
  local host pid until rest
  mkdir -p "$REPLANK_RECORD"
  while ! (set -C; lock_line "$1" > "$lock") 2> /dev/null; do
    read -r host pid until rest < "$lock" || { [ -e "$lock" ] || continue; }
    if [ "${host:-}" = "$here" ] && [ "${pid:-0}" != 0 ]; then
      if kill -0 "$pid" 2> /dev/null || [ -d "/proc/$pid" ]; then stop "another run.sh is at work: $rest"; fi
    elif read_clock && [ "$epoch" -lt "${until:-0}" ]; then
      stop "somebody is at work: $rest. If that was interrupted, remove $lock"
    fi
    # Whoever had it has ended. Only one can take it away.
    mv "$lock" "$lock.$$" 2> /dev/null && rm -f "$lock.$$"
  done
  locked=yes
}

lock_line() { read_clock; printf '%s %s %s %s by %s since %s\n' "$here" "$lock_pid" "$((epoch + lock_seconds))" "$1" "$who" "$now"; }
renew_lock() { lock_seconds=$(($2 + 300)); lock_line "$1" > "$lock"; }
drop_lock() { if [ -n "$locked" ]; then rm -f "$lock"; locked=''; fi; }

# ---- A step ----

# Reads what a step.sh says of itself: its title, what is asked before it, its commands, and what helps when one fails.
read_step() {
  local kind first second rest
  step=$1 step_title='' question='' commands=() troubles=()
  bash "${files[$1]}" list "${1##*/}" > "$work/step" || stop "${files[$1]} cannot be read"
  while IFS=$'\t' read -r kind first second rest; do
    case $kind in
      title) step_title=$first ;;
      asks) question=$first ;;
      command) commands+=("$first"$'\t'"$second"$'\t'"$rest") ;;
      trouble) troubles+=("$first"$'\t'"$second") ;;
    esac
  done < "$work/step"
  if [ "$1" = "${ids[0]}" ] && [ -n "$former" ]; then question=$former; fi
}

describe() {
  local line id on note number=0
  printf '%s: %s\n' "$step" "$step_title"
  for line in "${commands[@]}"; do
    IFS=$'\t' read -r id on _ _ note <<< "$line"
    case $id in rollback.*) continue ;; esac
    number=$((number + 1))
    printf '  %2s. %-13s %s\n' "$number" "$on" "$note"
  done
  if [ -n "$question" ]; then printf '  %s\n' "$question"; fi
}

confirm() {
  local answer=''
  if [ -z "$question" ] || [ -n "$yes" ]; then return; fi
  printf '%s\n' "$question"
  if [ ! -t 0 ]; then stop "nobody can be asked here: add --yes to carry out $step"; fi
  read -r -p 'Type yes to go on: ' answer
  if [ "$answer" != yes ]; then stop "$step was not begun"; fi
}

# Runs the commands of these parts, and stops at the first that fails.
perform() {
  local line id on reach within note part number=0 count=0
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
  local label status began=$SECONDS child shown='' text='' piece ended
  printf -v label '  %5s  %-13s %s' "$1" "$on" "$note"
  if [ -n "$locked" ]; then renew_lock "$step" "$within"; fi
  : > "$work/output"
  # A pipe of its own: a process of the command before may still read from the old one.
  rm -f "$work/input"
  mkfifo "$work/input" || stop "cannot write to $work"
  # The command ends when descriptor 7, the other end of its input, is closed, whatever ends this script. Opened in this order, neither end waits.
  exec 7<> "$work/input"
  exec 5< "$work/input"
  exec 7> "$work/input"
  # Descriptor 6 gets a line each second, and one when the command has ended. `read` has no timeout here: with one, bash 5.2 may block signals at
  # random on a busy machine, and never learn that its child has ended.
  { exec 7>&-; (begin_command); status=$?; echo "$BASHPID" >&6; exit "$status"; } > /dev/null 2>&1 &
  child=$!
  exec 5<&-
  if [ "$on" != workstation ]; then cat "${files[$step]}" >&7 2> /dev/null; fi
  exec 8< "$work/output"
  if [ -t 1 ]; then printf '%s' "$label"; fi
  while read -r -u 6 ended && [ "$ended" != "$child" ] && kill -0 "$child" 2> /dev/null; do
    if [ "$((SECONDS - began))" -ge 5 ]; then show_output; elif [ -t 1 ] && [ "$SECONDS" -gt "$began" ]; then printf '\r%s  %s s' "$label" "$((SECONDS - began))"; fi
  done
  wait "$child"
  status=$?
  exec 7>&-
  if [ "$status" -ne 0 ] || [ -n "$shown" ]; then show_output; fi
  exec 8<&-
  if [ "$status" -eq 0 ]; then text="done in $((SECONDS - began)) s"; else text="FAILED after $((SECONDS - began)) s"; fi
  if [ -n "$shown" ]; then printf '  %5s  %s\n' '' "$text"; elif [ -t 1 ]; then printf '\r%s  %s\n' "$label" "$text"; else printf '%s  %s\n' "$label" "$text"; fi
  if [ -n "$logged" ]; then
    write_log "$step $id on $on${note:+ ($note)}: $text"
    while IFS= read -r piece || [ -n "$piece" ]; do printf '    %s\n' "$piece"; done < "$work/output" >> "$record/log"
  fi
  return "$status"
}

begin_command() {
  local login=${reach% *} port=${reach##* } there
  exec <&5 > "$work/output" 2>&1 5<&- 6<&-
  if [ "$on" = workstation ]; then exec bash "${files[$step]}" attached "$id" "${step##*/}"; fi
  # The machine takes the whole file first; what follows it is the input that is held open.
  there="bash -c 'file=\$(mktemp) && trap \"rm -f \$file\" EXIT && head -c $(wc -c < "${files[$step]}") > \"\$file\" && bash \"\$file\" \"\$@\"' bash attached $id ${step##*/}"
  case $login in root@*) ;; *) there="sudo -n -H $there" ;; esac
  exec ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 -p "$port" "$login" "$there"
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

explain_failure() {
  local trouble
  echo
  echo "$step is not done. Do not go on with another step."
  if [ "${#troubles[@]}" -gt 0 ]; then
    echo 'What can help:'
    for trouble in "${troubles[@]}"; do printf '  - %s -> %s\n' "${trouble%%$'\t'*}" "${trouble#*$'\t'}"; done
  fi
  printf 'When the cause is gone, begin it again: bash run.sh %s\n' "$step"
  case "${commands[*]}" in *rollback.1*) printf 'Or roll it back: bash run.sh back %s\n' "$step" ;; esac
  if [ -n "$logged" ]; then printf 'Everything that was printed is in %s\n' "$record/log"; fi
}

# ---- What people ask for ----

overview() {
  local count=0 id
  for id in "${ids[@]}"; do if [ "${states[$id]:-}" = "done" ]; then count=$((count + 1)); fi; done
  printf '%s\n%s of %s steps are done' "$title" "$count" "${#ids[@]}"
  if [ -n "$last" ]; then printf ', the last one %s (%s)' "$last" "${notes[$last]}"; fi
  echo
  if [ -z "$next" ]; then echo 'The plan is carried out.'; return; fi
  if [ -n "$open" ]; then printf '%s was begun and is not done (%s): it begins again from its first check\n' "$open" "${notes[$open]}"; fi
  printf '\nNext is '
  read_step "$next"
  describe
  printf '\nbash run.sh next carries it out; bash run.sh --help shows what else there is\n'
}

carry_out() {
  case ${states[$1]:-} in done) stop "$1 is done (${notes[$1]})" ;; esac
  if [ "$1" != "$next" ]; then stop "$next comes before $1, and is not done"; fi
  check_files "${files[$1]}" "steps/$1/*"
  read_step "$1"
  printf '\n%s: %s\n' "$step" "$step_title"
  confirm
  take_lock "$step"
  remember begun "$step"
  if ! perform preconditions run verify; then explain_failure; exit 1; fi
  remember "done" "$step"
  drop_lock
  read_plan
}

carry_out_until() {
  find_step "$1"
  if [ "${states[$1]:-}" = "done" ]; then stop "$1 is done (${notes[$1]})"; fi
  while [ "${states[$1]:-}" != "done" ]; do carry_out "$next"; done
}

roll_back() {
  local id is_later=''
  find_step "$1"
  case ${states[$1]:-} in begun | done) ;; *) stop "$1 was not begun" ;; esac
  for id in "${ids[@]}"; do
    case $is_later${states[$id]:-} in yesbegun | yesdone) stop "$id was begun since: roll that back first" ;; esac
    if [ "$id" = "$1" ]; then is_later=yes; fi
  done
  check_files "${files[$1]}" "steps/$1/*"
  read_step "$1"
  case "${commands[*]}" in *rollback.1*) ;; *) stop "$1 cannot be rolled back: ${question:-it has no rollback}" ;; esac
  printf 'Rolling back %s: %s\n' "$step" "$step_title"
  take_lock "$step"
  if ! perform rollback; then echo; echo "$step is not rolled back. When the cause is gone: bash run.sh back $step"; exit 1; fi
  remember undone "$step"
  printf 'It can be begun again with: bash run.sh %s\n' "$step"
}

record_done() {
  find_step "$1"
  if [ "$1" != "$next" ]; then stop "the next step is ${next:-none}, not $1"; fi
  if ! is_begun && [ "$1" = "${ids[0]}" ]; then stop "the first step begins the record: carry it out with bash run.sh next"; fi
  check_files "${files[$1]}" "steps/$1/*"
  read_step "$1"
  take_lock "$step"
  if ! perform verify; then echo; echo "$step is not done"; exit 1; fi
  remember "done" "$step"
}

# Every step of the first phase, whatever the others find.
check() {
  local id phase=${ids[0]%%/*} failed=0
  logged=''
  for id in "${ids[@]}"; do
    case $id in "$phase"/*) ;; *) break ;; esac
    check_files "${files[$id]}" "steps/$id/*"
    read_step "$id"
    printf '\n%s: %s\n' "$step" "$step_title"
    perform preconditions || failed=$((failed + 1))
  done
  echo
  if [ "$failed" -gt 0 ]; then echo "$failed of the steps that were checked would stop; nothing was changed"; exit 1; fi
  echo 'All checks of the first phase have passed; nothing was changed'
}

show() {
  find_step "$1"
  bash "${files[$1]}" show "${1##*/}"
}

main() {
  local words=() word
  yes='' locked='' logged=yes lock_pid=$$ lock_seconds=300 here=$(uname -n)
  who="$(id -un) on $here${REPLANK_REHEARSAL:+ in a rehearsal}"
  for word in "$@"; do
    case $word in
      --yes) yes=yes ;;
      -h | --help | help) usage; exit ;;
      *) words+=("$word") ;;
    esac
  done
  cd "$(dirname "${BASH_SOURCE[0]}")" || exit 1
  umask 077
  export REPLANK_RECORD=${REPLANK_RECORD:-$HOME/replank-backups}
  case $REPLANK_RECORD in /*) ;; *) stop "REPLANK_RECORD must begin with /, and is $REPLANK_RECORD" ;; esac
  record=$REPLANK_RECORD/$migration
  lock=$record.lock
  check_files run.sh steps/index
  plan=$(sha256sum < SHA256SUMS) || exit 1
  plan=${plan:0:12}
  progress=$record/steps-$plan
  work=$(mktemp -d) || exit 1
  trap 'drop_lock; rm -rf "$work"' EXIT
  trap 'exec 7>&-; printf "\ninterrupted: the command was ended with it. The step can be begun again\n" >&2; exit 130' INT TERM HUP
  mkfifo "$work/ticks"
  exec 6<> "$work/ticks"
  # The ticks outlast a signal: one that comes just before a `read` is acted on only after it.
  { trap '' INT TERM HUP; while sleep 1 && [ -d "$work" ] && kill -0 "$$"; do echo >&6; done; } < /dev/null > /dev/null 2>&1 &
  read_plan
  case ${words[0]:-} in
    '') overview ;;
    next)
      if [ -z "$next" ]; then echo 'The plan is carried out.'; exit; fi
      carry_out "$next"
      finished
      ;;
    check | log) "${words[0]}" ;;
    for-a-playbook) for_a_playbook "${words[@]:1}" ;;
    until | back | show | done)
      if [ -z "${words[1]:-}" ]; then usage >&2; exit 64; fi
      case ${words[0]} in
        until) carry_out_until "${words[1]}"; finished ;;
        back) roll_back "${words[1]}" ;;
        show) show "${words[1]}" ;;
        done) record_done "${words[1]}" ;;
      esac
      ;;
    *) find_step "${words[0]}"; carry_out "${words[0]}"; finished ;;
  esac
}

# What a playbook asks: ansible/plan.yml carries the commands out itself, and keeps the same record.
for_a_playbook() {
  local id line seconds=0
  lock_pid=0
  case $1 in
    left)
      if [ -n "${2:-}" ]; then find_step "$2"; fi
      for id in "${ids[@]}"; do
        if [ "${states[$id]:-}" != "done" ]; then echo "$id"; fi
        if [ "$id" = "${2:-}" ]; then break; fi
      done
      ;;
    about)
      if [ "$2" != "$next" ]; then stop "$next comes before $2, and is not done"; fi
      if [ "$3" != "$(sha256sum < SHA256SUMS | cut -d ' ' -f 1)" ]; then stop "the plan in $PWD is another one than that of the playbook"; fi
      check_files "${files[$2]}" "steps/$2/*"
      printf 'script\t%s\n' "${files[$2]}"
      read_step "$2"
      cat "$work/step"
      if [ "$question" = "$former" ] && [ -n "$former" ]; then printf 'asks\t%s\n' "$former"; fi
      ;;
    begin | note)
      read_step "$2"
      for line in "${commands[@]}"; do
        IFS=$'\t' read -r _ _ _ id _ <<< "$line"
        if [ "$id" -gt "$seconds" ]; then seconds=$id; fi
      done
      if [ "$1" = begin ]; then take_lock "$2"; remember begun "$2"; fi
      renew_lock "$2" "$seconds"
      locked=''
      if [ "$1" = note ]; then
        write_log "$2 $3 on $4: $5"
        while IFS= read -r line || [ -n "$line" ]; do printf '    %s\n' "${line%$'\r'}"; done <<< "$6" >> "$record/log"
      fi
      ;;
    end) remember "done" "$2" ;;
    drop) rm -f "$lock" ;;
  esac
}

log() { if [ -e "$record/log" ]; then cat "$record/log"; else echo "nothing is recorded in $record"; fi; }

finished() {
  echo
  if [ -z "$next" ]; then echo 'The plan is carried out.'; else printf 'Next is %s: bash run.sh next\n' "$next"; fi
}

main "$@"
