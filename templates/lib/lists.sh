# shellcheck shell=bash
# Keeps queries few and small. kubectl keeps a whole list in memory before it prints, which is about 90 kB for each pod. The workstation calls these,
# also in traps, where `return` without a status would return that from before the trap.

# remembered SECONDS KEY COMMAND...: prints the output that the command had for this run.sh, if that is so recent. The command tests its own queries.
remembered() {
  local file=${REPLANK_SCRATCH:-/none}/results/${2//\//.} now until output
  printf -v now '%(%s)T' -1
  if [ -e "$file" ] && output=$(< "$file") && until=${output%%$'\n'*} && [ "$now" -lt "$until" ] && [ "$now" -ge "$((until - $1))" ]; then
    printf '%s\n' "${output#*$'\n'}"
    return 0
  fi
  output=$("${@:3}") || exit
  if [ -d "${file%/*}" ] && [ -n "$output" ] && printf '%s\n' "$((now + $1))" "$output" > "$file.$BASHPID"; then mv -f "$file.$BASHPID" "$file"; fi
  printf '%s\n' "$output"
}

# api_groups: prints the groups and their versions.
api_groups() { remembered 60 api-groups kube api-versions | grep . || fail 'the API groups of the cluster' 'an error, or none'; }

# coalesce COMMAND...: the workers of a wave run one such command at a time. Its output goes to all that asked for the same command before it began,
# so no worker gets an older state than from a call of its own. run.sh creates the directory for a wave. Strict mode is suspended in the command.
coalesce() {
  local directory=${REPLANK_SCRATCH:-/none}/wave key own holder began=$SECONDS
  if [ ! -d "$directory" ]; then "$@"; return "$?"; fi
  key=$directory/$(checksum <<< "$PLAN_API_SERVER $*") own=$key.$BASHPID.$RANDOM
  echo > "$own.request" || fail "space in $directory" 'none'
  until [ -e "$own.result" ]; do
    if [ ! -L "$directory/lock" ] && ln -s "$BASHPID" "$directory/lock" 2> /dev/null; then
      coalesce_run "$key" "$own" "$@" || return "$?"
    elif [ "$((SECONDS - began))" -lt 3 ]; then
      sleep 0.1
    else
      sleep 1
      if holder=$(readlink "$directory/lock") && ! kill -0 "$holder" 2> /dev/null; then rm -f "$directory/lock"; fi
    fi
  done
  cat "$own.result" && rm -f "$own.result"
}

# coalesce_run KEY OWN COMMAND...: with the lock. After a failure, each of the other workers tries the command itself.
coalesce_run() {
  local request requests=("$1".*.request) status=0
  if [ -e "$2.result" ]; then rm -f "${1%/*}/lock"; return 0; fi
  ("${@:3}") > "$2.output" || status=$?
  for request in "${requests[@]}"; do
    if [ "$status" = 0 ]; then { ln -f "$2.output" "${request%.request}.result" && rm -f "$request"; } || status=$?; fi
  done
  rm -f "$2.output" "$2.request" "${1%/*}/lock"
  return "$status"
}

# kube_get_again KINDS ARGUMENT...: an API server has an etcd client for each kind. After a member has lost power, one read of each may fail with
# `keepalive ping failed`, so with a failed machine the request is repeated once for each kind.
kube_get_again() {
  local output _
  for _ in ${PLAN_FAILED_MACHINES:+${1//,/ }}; do
    if output=$(kube get "${@:2}" 2> /dev/null); then printf '%s\n' "$output"; return 0; fi
  done
  kube get "${@:2}"
}

# kube_list KINDS ARGUMENT...
kube_list() { coalesce kube_get_again "$1" "$@"; }

# pods_in_pages RESOURCE TEMPLATE DEFINITIONS: `kubectl annotate --local` only applies the template. It would take a list apart, so the page is a field
# of another object (kubernetes.io, "Retrieving large results sets in chunks").
pods_in_pages() {
  local page next='' template=$3'{{range .page.items}}'$2'{{end}}{{"\n"}}{{.page.kind}}={{or .page.metadata.continue ""}}'
  while :; do
    page=$(kube_get_again pods --raw="/api/v1/$1&limit=1000${next:+&continue=$next}") || fail 'the list of pods' 'the error above'
    page=$(printf '{"apiVersion":"v1","kind":"Page","metadata":{"name":"page"},"page":%s}' "$page" |
      kubectl annotate --local -f - page= -o go-template="$template") || fail 'a list of pods' 'the error above'
    next=${page##*$'\n'}
    [[ $next == PodList=* ]] || fail 'a list of pods' 'another response'
    printf %s "${page%$'\n'*}" || exit
    next=${next#*=}
    [ -n "$next" ] || return 0
  done
}

# pods_list RESOURCE TEMPLATE [DEFINITIONS]: prints each pod by the Go template. RESOURCE is the path below /api/v1, with a question mark and its query.
pods_list() { coalesce pods_in_pages "$1" "$2" "${3:-}"; }
