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

# pods_in_turn RESOURCE TEMPLATE DEFINITIONS
pods_in_turn() { if turn_is_needed; then in_turn lists 240 pods_in_pages "$@"; else pods_in_pages "$@"; fi; }

# pods_list RESOURCE TEMPLATE [DEFINITIONS]: prints each pod by the Go template. RESOURCE is the path below /api/v1, with a question mark and its query.
pods_list() { coalesce pods_in_turn "$1" "$2" "${3:-}"; }
