# shellcheck shell=bash
# Combines a call with the settings and functions that it needs. render/library.rs follows the same rules.

# link_definitions TEXT: prints the settings and functions that the text names, and those that they name. A setting directly before a word with a
# leading underscore selects a function, as in "${PLAN_BALANCER}_check".
link_definitions() {
  local name
  {
    for name in "${!PLAN_@}"; do if [ "$name" != PLAN_MACHINES ]; then printf '%s=%q\n' "$name" "${!name}"; fi; done
    declare -f
    printf '%s\n' '-- text --' "$1"
  } | awk '
    is_text { pending[++count] = $0; next }
    $0 == "-- text --" { is_text = 1; next }
    /^[A-Za-z0-9_.:-]+ \(\) $/ { name = $1 }
    name == "" { setting[substr($0, 1, index($0, "=") - 1)] = substr($0, index($0, "=") + 1); next }
    { body[name] = body[name] $0 "\n" }
    END {
      for (at = 1; at <= count; at++) for (i = split(pending[at], words, /[^A-Za-z0-9_.-]+/); i > 0; i--) {
        word = words[i]
        if (word ~ /^_/ && words[i - 1] in setting) word = setting[words[i - 1]] word
        if (word ~ /^PLAN_/) sub(/[.-].*/, "", word)
        if (seen[word]++) continue
        if (word in setting) print word "=" setting[word]; else if (word in body) printf "%s", pending[++count] = body[word]
      }
    }'
}

# print_words WORD...: as a line of shell. `printf %q` would write escapes that depend on the locale.
print_words() {
  local word line='' quote=\'\"\'\"\'
  for word in "$@"; do
    if [[ -z $word || $word == *[![:alnum:]_@%+=:,./-]* ]]; then word=\'${word//\'/$quote}\'; fi
    line+=" $word"
  done
  printf '%s\n' "${line# }"
}

# link_call MACHINE COMMAND...: prints a script that runs the command on the machine, or on the `workstation`, without any other file.
link_call() {
  local on=$1 name start=strict_mode
  shift
  if [ "$on" != workstation ]; then start+=$'\n'"assert_host $on"; elif kubeconfig_is_chosen; then start+=$'\n'kubeconfig_select; fi
  echo 'declare -A PLAN_MACHINES=()'
  for name in $(exec tr -cs 'A-Za-z0-9.-' '\n' <<< "$on $*"); do
    if [ -n "${PLAN_MACHINES[$name]:-}" ]; then printf "PLAN_MACHINES[%s]='%s'\n" "$name" "${PLAN_MACHINES[$name]}"; fi
  done
  link_definitions "$start $*"
  echo "$start"
  print_words "$@"
}
