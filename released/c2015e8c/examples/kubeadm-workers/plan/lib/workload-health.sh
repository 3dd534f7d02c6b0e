# shellcheck shell=bash
# Between two removals, nothing may be worse than before the first. The workstation calls these.

# workloads_health: prints a name and a level for each workload, Longhorn volume and Ceph cluster: 0 is whole, and higher is worse.
# shellcheck disable=SC2016 # a template of kubectl
workloads_health() {
  local kinds=deployments,statefulsets,daemonsets groups
  groups=$(kube api-versions)
  if grep -q '^longhorn\.io/' <<< "$groups"; then kinds+=,volumes.longhorn.io; fi
  if grep -q '^ceph\.rook\.io/' <<< "$groups"; then kinds+=,cephclusters.ceph.rook.io; fi
  kube_list "$kinds" -A -o go-template='{{range .items}}{{.kind}}/{{.metadata.namespace}}/{{.metadata.name}}
    {{- " "}}{{or .spec.replicas .status.desiredNumberScheduled 0}} {{or .status.readyReplicas .status.numberReady 0}}
    {{- " "}}{{or .status.robustness .status.ceph.health "-"}}{{"\n"}}{{end}}' |
    awk '{ level = $4 ~ /^(faulted|HEALTH_ERR)$/ ? 2 : $4 ~ /^(degraded|HEALTH_WARN)$/ || $2 > $3 }
      { print tolower($1), level, ($4 == "-" ? $3 " of " $2 " pods ready" : $4) }'
}

# workloads_worse FILE: prints a finding for each that is worse than in the file.
workloads_worse() {
  workloads_health | awk -v file="$1" '
    BEGIN { while ((getline line < file) > 0) { split(line, words, " "); before[words[1]] = words[2] } }
    $1 in before && $2 > before[$1] { name = $1; $1 = $2 = ""; print "problem degraded/" name, "expected it as before the first removal, found" substr($0, 2) }'
}

# workloads_are_no_worse FILE: prints the findings when they change.
workloads_are_no_worse() {
  local found
  found=$(workloads_worse "$1" | report_findings 2>&1) && return
  if [ "$found" != "${WORSE:-}" ]; then echo "$found"; fi
  WORSE=$found
  return 1
}

# workloads_wait_until COMMAND...: the command gets the file with the health before the first removal. The first call of a run only writes that file.
# Longhorn waits ten minutes before it replaces a replica (replica-replenishment-wait-interval).
workloads_wait_until() {
  local file
  file=$(record_directory)/health-before-the-first-removal
  if [ ! -e "$file" ]; then save_output "$file" workloads_health; return; fi
  wait_until 1800 5 "$@" "$file" ||
    fail 'workloads and storage as healthy as before the first removal' 'the findings above' "repair them, or delete their lines from $file"
}

# workloads_wait_no_worse
workloads_wait_no_worse() { workloads_wait_until workloads_are_no_worse; }
