# shellcheck shell=bash
# Between two removals, nothing may be worse than before the first. The workstation calls these.

# workloads_health: prints a name and a level for each workload, Longhorn volume and Ceph cluster: 0 is whole, and higher is worse.
# The level of a workload is the number of its pods that are not Ready. Ceph has one level for all warnings, so those about lost copies count apart
# (docs.ceph.com, "Health checks").
# shellcheck disable=SC2016 # a template of kubectl
workloads_health() {
  local kinds=deployments,statefulsets,daemonsets groups
  groups=$(api_groups) || exit
  if grep -q '^longhorn\.io/' <<< "$groups"; then kinds+=,volumes.longhorn.io; fi
  if grep -q '^ceph\.rook\.io/' <<< "$groups"; then kinds+=,cephclusters.ceph.rook.io; fi
  kube_list "$kinds" -A -o go-template='{{range .items}}{{.kind}}/{{.metadata.namespace}}/{{.metadata.name}}
    {{- " "}}{{or .spec.replicas .status.desiredNumberScheduled 0}} {{or .status.readyReplicas .status.numberReady 0}}
    {{- " "}}{{or .status.robustness .status.ceph.health "-"}}{{range $name, $_ := .status.ceph.details}} {{$name}}{{end}}{{"\n"}}{{end}}' |
    awk '{ level = $4 ~ /^(faulted|HEALTH_ERR)$/ ? 2 : $4 ~ /^(degraded|HEALTH_WARN)$/ ? 1 : $2 > $3 ? $2 - $3 : 0 }
      { print tolower($1), level, ($4 == "-" ? $3 " of " $2 " pods ready" : $4) }
      /^CephCluster/ {
        count = 0; checks = ""
        for (i = 5; i <= NF; i++) if ($i ~ /^(PG_(AVAILABILITY|DEGRADED|DAMAGED)|OBJECT_UNFOUND|(MON|OSD.*)_DOWN|FS_DEGRADED)$/) {
          count++; checks = checks " " $i
        }
        print tolower($1) "/copies", count checks
      }' || fail 'the health of workloads and storage' 'the error above'
  if [[ $kinds == *longhorn* ]]; then workloads_detached_volumes; fi
}

# workloads_replicas: prints the volumes of Longhorn and their replicas as records.
workloads_replicas() {
  kube_list volumes.longhorn.io,replicas.longhorn.io -A -o go-template='{{range .items}}{{.kind}}|
    {{- if eq .kind "Volume"}}{{.metadata.name}}|{{.metadata.namespace}}|{{or .status.state ""}}|{{or .spec.numberOfReplicas 0}}
    {{- else}}{{.spec.volumeName}}|{{or .spec.nodeID ""}}|{{or .spec.failedAt ""}}{{end}}{{"\n"}}{{end}}' || fail 'the volumes of Longhorn' 'the error above'
}

# workloads_detached_volumes: the level is the number of missing replicas. The robustness of a detached volume is `unknown`, and by default it is
# not rebuilt (longhorn-manager v1.12.1, types/setting.go: offline-replica-rebuilding).
workloads_detached_volumes() {
  local nodes replicas
  nodes=$(node_names) || exit
  replicas=$(workloads_replicas) || exit
  nodes=$nodes awk -F '|' '
    BEGIN { for (i = split(ENVIRON["nodes"], list, "\n"); i > 0; i--) is_node[list[i]] = 1 }
    $1 == "Volume" && $4 == "detached" { wanted[$2] = $5; namespace[$2] = $3 }
    $1 == "Replica" && $4 == "" && $3 in is_node { found[$2]++ }
    END {
      for (name in wanted) print "detached-volume/" namespace[name] "/" name, (wanted[name] > found[name] ? wanted[name] - found[name] : 0),
        found[name] + 0, "of", wanted[name], "replicas; attach the volume, so that Longhorn rebuilds them"
    }' <<< "$replicas" | sort
}

# workloads_unready_daemons NAMES: prints the DaemonSet of each pod on these nodes that is not Ready. A removal that was interrupted has stopped them.
workloads_unready_daemons() {
  local name columns='{.metadata.ownerReferences[0].kind}/{.metadata.namespace}/{.metadata.ownerReferences[0].name}'
  columns+=' {.status.conditions[?(@.type=="Ready")].status}{"\n"}'
  for name in ${1//,/ }; do
    kube get pods -A --field-selector="spec.nodeName=$name" -o jsonpath="{range .items[*]}$columns{end}" |
      awk '/^DaemonSet\// && $2 != "True" { print tolower($1) }' || fail "the pods on $name" 'the error above'
  done
}

# workloads_stopped_for_volumes: prints the workload of each pod that waits for its volume, as the steps that copy volumes record it.
workloads_stopped_for_volumes() { cat "$(record_directory)"/stopped.volume-* 2> /dev/null || true; }

# workloads_worse FILE LEAVING: prints a finding for each that is worse than in the file. The pods of DaemonSets on the leaving nodes do not count,
# nor do those that wait for their volume.
workloads_worse() {
  local health excused=''
  health=$(workloads_health) || exit
  if grep -q '^daemonset/[^ ]* [1-9]' <<< "$health"; then excused=$(workloads_unready_daemons "$2") || exit; fi
  excused+=$'\n'$(workloads_stopped_for_volumes)
  awk 'list == "before" { before[$1] = $2 } list == "excused" { excused[$1]++ }
    list == "now" && $1 in before && $2 - excused[$1] > before[$1] {
      name = $1; $1 = $2 = ""; print "problem degraded/" name, "expected it as before the first removal, found" substr($0, 2)
    }' list=before "$1" list=excused <(echo "$excused") list=now - <<< "$health"
}

# workloads_are_no_worse LEAVING FILE
workloads_are_no_worse() { workloads_worse "$2" "$1" | report_findings; }

# print_new_lines: a filter that prints each line once, without delay.
print_new_lines() {
  local line
  local -A seen=()
  while IFS= read -r line; do if [ -z "${seen[.$line]:-}" ]; then seen[.$line]=yes; echo "$line"; fi; done
}

# workloads_wait_until COMMAND...: the command gets the file with the health before the first removal. The first call of a run only writes that file.
# Longhorn waits ten minutes before it replaces a replica (replica-replenishment-wait-interval).
workloads_wait_until() {
  local file
  file=$(record_directory)/health-before-the-first-removal
  if [ ! -e "$file" ]; then save_output "$file" workloads_health; return; fi
  wait_until 1800 5 "$@" "$file" 2>&1 | print_new_lines ||
    fail 'workloads and storage as healthy as before the first removal' 'the findings above' "repair them, or delete their lines from $file"
}

# workloads_wait_no_worse [LEAVING]
workloads_wait_no_worse() { workloads_wait_until workloads_are_no_worse "${1:-}"; }
