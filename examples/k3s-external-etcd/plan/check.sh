# Made by replank 0.3.0. Change the spec, not this file.
# `run.sh check` loads this file. It runs the commands in steps/checks, for eight machines at a time, and prints one report.
# shellcheck shell=bash disable=SC2034,SC2154 # it shares its variables with run.sh

# Prints the lines of steps/checks that still apply. After the first phase, the cluster is no longer what the steps that are done expect.
check_list() {
  local subject id rest has_moved=''
  for id in "${ids[@]}"; do
    if [ "${id%%/*}" != "${ids[0]%%/*}" ] && [[ ${states[$id]:-} =~ ^(begun|done|undoing)$ ]]; then has_moved=yes; fi
  done
  while read -r subject id rest; do
    if [ "$subject" != '#' ] && [ "$has_moved${states[$id]:-}" != yesdone ]; then echo "$subject $id $rest" || return; fi
  done < steps/checks
}

# check_read STEP COMMAND: sets the variables that begin_command reads.
check_read() {
  local line
  if [ "$1" != "${step:-}" ]; then read_step "$1"; rm -f "$work/standalone"; fi
  for line in "${commands[@]}"; do
    IFS=$'\t' read -r id on reach within note <<< "$line"
    if [ "$id" = "$2" ]; then return; fi
  done
}

# check_command SUBJECT STEP COMMAND: prints its output, and the help of its step, as records for check_report.
check_command() {
  local line result=passed
  check_read "$2" "$3"
  if [ ! -e "$work/standalone" ]; then bash "${files[$step]}" standalone > "$work/standalone" || stop "cannot write to $work"; fi
  (begin_command once) 5< /dev/null || result=failed
  if [ "$result" = failed ]; then
    for line in ${troubles[@]+"${troubles[@]}"}; do printf 'help\t%s\t%s\n' "${numbers[$step]}" "$line"; done
    if [ ! -s "$work/output" ]; then echo 'it printed nothing' > "$work/output" || stop "cannot write to $work"; fi
    line=$(sed -n 's/^environment: line [0-9]*: \([^ ]*\): command not found$/\1/p' "$work/output" | head -n 1)
    if [ -n "$line" ]; then echo "expected the program $line, found none; install it, and check again" > "$work/output"; fi
  fi
  while IFS= read -r line || [ -n "$line" ]; do
    printf '%s\t%s\t%s\t%s\t%s\n' "$result" "${numbers[$step]}" "$1" "${note:-a command of a hook}" "${line//[$'\t\r']/ }"
  done < "$work/output" || stop "cannot write to $work"
  [ "$result" = passed ]
}

# check_subject SUBJECT: runs the checks of one machine in their order, unless they need an API or a connection that has failed.
check_subject() {
  local job step_id command needs work=$work/check/$1 step='' is_unreachable=''
  while read -r step_id command needs; do
    if [ -z "$is_unreachable" ] && { [ -z "$needs" ] || [ -n "$has_api" ]; } && ! check_command "$1" "$step_id" "$command" < /dev/null; then
      if grep -qE "^(ssh: |.*Permission denied \(|Host key verification failed|sudo: )" "$work/output" && [ "$on" = "$1" ]; then is_unreachable=yes; fi
    fi
    echo counted
  done < "$work/list" > "$work/records"
  for job in "$REPLANK_SSH_SOCKETS/$(cksum <<< "$1" | cut -d ' ' -f 1)"-*; do
    if [ -S "$job" ] && [ "${#subjects[@]}" -gt 100 ]; then ssh -o "ControlPath=$job" -O stop replank 2> /dev/null; fi
  done
}

# check_report COUNT: groups the records by machine. A line that begins with `on NAME:` belongs to that machine, and no line is printed twice for one.
# Every check leaves a record that it has ended or was skipped. No remedy is printed for a member of the cluster: it may be a reset.
check_report() {
  awk -F '\t' -v expected="$1" -v is_json="$json" "$is_described$as_json"'
    function section(name, heading) {
      if (name in is_member) gsub(/          -> [^\n]*\n/, "", report[name])
      if (name in report) print heading "\n" report[name] notes[name]
    }
    function add(text) { if (!seen[subject, text]++) report[subject] = report[subject] text "\n" }
    function add_json(text,   name) {
      name = match(text, /^(problem|note): [^ ]*: /) ? substr(text, 1, RLENGTH - 2) : ""
      findings = findings (findings == "" ? "" : ",") "\n    {\"severity\": " (text ~ /^note: / ? "\"note\"" : "\"error\"") ", \"machine\": " json(subject)
      text = substr(text, name == "" ? 1 : RLENGTH + 1); sub(/^[a-z]*: /, "", name); sub(/^note: /, "", text)
      findings = findings ", \"step\": " $2 ", \"check\": " json($4) ", \"name\": " (name == "" ? "null" : json(name)) ", \"message\": " json(text) "}"
    }
    $1 == "counted" { counted++; next }
    $5 ~ /^problem: (member|identity)\// { split($5, words, /[\/:]/); is_member[words[3]] = 1 }
    $1 == "help" { symptom[$2, ++helps[$2]] = $3; action[$2, helps[$2]] = $4; next }
    $1 == "failed" { failed[$2] = 1 }
    { subject = $3; line = $5 }
    line ~ /^on [a-z0-9.-]+: / { subject = substr(line, 4, index(line, ":") - 4); line = substr(line, index(line, ":") + 2) }
    $1 == "passed" && line !~ /^note: / || line ~ /^(failed: [a-z0-9_]+$|ControlSocket |expected .* to succeed for all machines)/ { next }
    line == "" || printed[subject, line]++ { next }
    is_json { add_json(line); next }
    {
      if (!(subject in report)) order[++subjects] = subject
      if (line ~ /^(problem|note): /) has_names = 1
      if (line ~ /^note: /) { report[subject] = report[subject]; notes[subject] = notes[subject] "  NOTE    " substr(line, 7) "\n"; next }
      if (title[subject] != $4) report[subject] = report[subject] "  FAILED  " $4 " (step " $2 ")\n"
      title[subject] = $4; sub(/^problem: /, "", line); report[subject] = report[subject] "          " line "\n"
      for (i = 1; i <= helps[$2]; i++) if (is_described(line, symptom[$2, i])) add("          -> " action[$2, i])
    }
    END {
      for (number in failed) count++
      if (is_json) {
        printf "{\n  \"formatVersion\": \"1.0\",\n  \"passed\": %s,\n  \"findings\": [%s]\n}\n", (count || counted < expected ? "false" : "true"), findings
        exit (count || counted < expected)
      }
      section("workstation", "workstation and cluster")
      for (i = 1; i <= subjects; i++) if (order[i] != "workstation") section(order[i], order[i])
      if (has_names) print "To accept a finding, write its name and a reason under acceptFindings in the spec."
      if (counted < expected) { print "expected the results of " expected " checks, found " counted + 0 "; free some space for temporary files"; exit 1 }
      if (count) print count " of the steps that were checked would stop; nothing was changed"
      else print "All checks have passed; nothing was changed"
      exit (count > 0)
    }'
}

# A later step may use an API server that has not joined yet, so all checks use that of the next step.
check_select_api() {
  local id
  [ -n "$next" ] || return 0
  for id in "${ids[@]:${numbers[$next]}-1}"; do
    read_step "$id"
    if [ -n "$step_api" ]; then export REPLANK_CHECK_API=$step_api; break; fi
  done
  step=''
}

check_dry_run() {
  local subject step_id command _
  while read -r subject step_id command _; do
    check_read "$step_id" "$command"
    printf '  %-13s %s (step %s)\n' "$on" "$note" "${numbers[$step]}"
  done < "$work/list"
}

check() {
  local subject step_id command needs count=0 has_api=yes running=() subjects=()
  export REPLANK_ATTEMPT=read-only
  if [ -n "$elsewhere" ] && [ -z "$json" ]; then
    echo "This plan was $elsewhere; the steps that are done are not checked. To go on here: bash run.sh take-over"
  fi
  check_list > "$work/list" || stop "cannot write to $work: free some space for temporary files"
  check_files 'steps/*'
  if [ -n "$dry_run" ]; then check_dry_run; return; fi
  check_select_api
  mkdir "$work/check"
  while read -r subject step_id command needs; do
    if [ ! -d "$work/check/$subject" ]; then mkdir "$work/check/$subject"; subjects+=("$subject"); fi
    echo "$step_id $command $needs" >> "$work/check/$subject/list" || stop "cannot write to $work: free some space for temporary files"
    count=$((count + 1))
  done < "$work/list"
  if [ -t 2 ]; then echo "Running $count checks" >&2; fi
  # The first check that needs the API shows whether the others can run.
  : > "$work/check/api"
  if read -r subject step_id command _ < <(grep ' api$' "$work/list") && ! check_command "$subject" "$step_id" "$command" > "$work/check/api"; then
    has_api=''
    printf 'passed\t0\tworkstation\t-\tnote: the checks that need the API have not run\n' >> "$work/check/api"
  fi
  trap 'kill $(jobs -p) 2> /dev/null; printf "\ninterrupted: nothing was changed\n" >&2; exit 130' INT TERM HUP
  for subject in ${subjects[@]+"${subjects[@]}"}; do
    check_subject "$subject" &
    running+=("$!")
    if [ "${#running[@]}" -ge 8 ]; then wait "${running[0]}"; running=("${running[@]:1}"); fi
  done
  for subject in ${running[@]+"${running[@]}"}; do wait "$subject"; done
  { cat "$work/check/api"; for subject in ${subjects[@]+"${subjects[@]}"}; do cat "$work/check/$subject/records"; done; } | check_report "$count" || exit 1
}
