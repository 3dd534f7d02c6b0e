# shellcheck shell=bash disable=SC2034,SC2154
# Made by replank 0.3.0. Change the spec, not this file.
# The commands of run.sh for jobs that have no terminal, and that may be repeated: `proceed`, `rewind` and `status --json`.

# read_approvals LIST: sets `approved` for each step of the list. Only its own name or `all` approves a first step that would end another run.
read_approvals() {
  local word words id
  declare -gA approved
  approved=()
  read -r -a words <<< "${1//,/ }"
  for word in ${words[@]+"${words[@]}"}; do
    if [ "$word" = all ]; then for id in "${ids[@]}"; do approved[$id]=named; done; continue; fi
    id=${word#..}
    resolve_number id
    find_step "${id:-$word}"
    if [ "$word" = "${word#..}" ]; then approved[$id]=named; continue; fi
    for id in "${ids[@]:0:${numbers[$id]}}"; do approved[$id]=${approved[$id]:-included}; done
  done
  if [ "${approved[${ids[0]}]:-}" = included ] && [ -n "$former" ]; then approved[${ids[0]}]=''; fi
  local -A approved_waves=()
  for id in "${!waves[@]}"; do if [ -n "${approved[$id]:-}" ]; then approved_waves[${waves[$id]}]=yes; fi; done
  for id in "${!waves[@]}"; do approved[$id]=${approved_waves[${waves[$id]}]:-}; done
}

# Sets `waiting` to the first open step that would prompt and is not approved, with its `question`, and `reachable` to the step before it.
find_approval() {
  local id unit=''
  waiting='' reachable=''
  for id in "${ids[@]}"; do
    if [ "${states[$id]:-}" != "done" ] && [ -z "${approved[$id]:-}" ] && [ "${waves[$id]:-${files[$id]}}" != "$unit" ]; then
      unit=${waves[$id]:-${files[$id]}}
      if [ -n "${waves[$id]:-}" ]; then load_waves; read_wave "$unit"; read_wave_steps; else read_step "$id"; fi
      if [ -n "$question" ]; then waiting=$id; return; fi
    fi
    reachable=$id
  done
}

# proceed LIST
proceed() {
  local waiting reachable asked
  find_unfinished "${ids[0]}"
  read_approvals "$1"
  find_approval
  asked=${question:-} yes=yes
  if [ -n "$reachable" ]; then while [ "${states[$reachable]:-}" != "done" ]; do advance "$reachable"; done; fi
  if [ -z "$waiting" ]; then finished; return; fi
  printf '\nStep %s, %s, needs approval. %s\nTo approve it: bash run.sh proceed %s\n' "${numbers[$waiting]}" "$waiting" "$asked" "${numbers[$waiting]}"
}

# rewind STEP: nothing is rolled back unless all steps can be.
rewind() {
  local id begun=()
  find_step "$1"
  for id in "${ids[@]:${numbers[$1]}-1}"; do
    case ${states[$id]:-} in begun | done | undoing) begun=("$id" ${begun[@]+"${begun[@]}"}) ;; *) continue ;; esac
    read_step "$id"
    case "${commands[*]}" in *rollback.1*) ;; *) stop "$id cannot be rolled back, so nothing was: ${question:-it has no rollback}" ;; esac
  done
  for id in ${begun[@]+"${begun[@]}"}; do
    roll_back "$id"
    drop_lock
    # shellcheck disable=SC2004 # run.sh declares it as associative
    states[$id]=undone
  done
  if [ -z "$dry_run" ]; then echo "No step is begun from $1 on."; fi
}

# The format is that of `replank schema status`.
print_status_json() {
  local id waiting reachable
  read_approvals ''
  find_approval
  {
    printf '%s\t%s\n' migration "$migration" plan "$plan" next "$next" elsewhere "$elsewhere" nextApproval "$waiting"
    for id in "${ids[@]}"; do printf 'step\t%s\t%s\t%s\n' "$id" "${states[$id]:-open}" "${notes[$id]:-}"; done
  } | awk -F '\t' "$as_json"'
    $1 != "step" { head = head ",\n  \"" $1 "\": " ($2 == "" ? "null" : json($2)); next }
    { rows[++count] = "{\"number\": " count ", \"id\": " json($2) ", \"state\": " json($3) ", \"recorded\": " ($4 == "" ? "null" : json($4)) "}" }
    $3 == "done" { done++ }
    END {
      print "{\n  \"formatVersion\": \"1.0\"" head ",\n  \"done\": " done + 0 ",\n  \"steps\": ["
      for (i = 1; i <= count; i++) print "    " rows[i] (i < count ? "," : "")
      print "  ]\n}"
    }'
}

# options_for_a_playbook LAST LIST EXCLUSIVE: prints the ids that these mean. A lock without a process is that of a playbook.
options_for_a_playbook() {
  local id=$1 waiting reachable
  assert_no_run_elsewhere
  if [ -n "$3" ] && grep -qs '^[^ ]* 0 ' "$lock"; then rm -f "$lock"; fi
  if [ -n "$2" ] || [ "$1" = approval ]; then find_unfinished "${ids[0]}"; fi
  read_approvals "$2"
  if [ "$id" = approval ]; then
    find_approval
    id=${reachable:-$(stop "$question Approve it with -e approve=1")} || exit
    if [ -n "$waiting" ]; then printf 'waiting\tStep %s, %s, needs approval. %s\n' "${numbers[$waiting]}" "$waiting" "${question//$'\n'/ }"; fi
  fi
  resolve_number id
  if [ -n "$id" ]; then find_step "$id"; printf 'last\t%s\n' "$id"; fi
  for id in "${ids[@]}"; do if [ -n "${approved[$id]:-}" ]; then printf 'approved\t%s\n' "$id"; fi; done
}
