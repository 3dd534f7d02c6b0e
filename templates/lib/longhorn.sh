# shellcheck shell=bash
# Moves the replicas of Longhorn off a node that leaves (longhorn.io/docs, "Evicting Replicas on Disabled Disks or Nodes"). The workstation calls these.

# longhorn_node NAME: prints namespace, allowScheduling and evictionRequested of its object; nothing without Longhorn.
longhorn_node() {
  local groups
  groups=$(api_groups) || exit
  grep -q '^longhorn\.io/' <<< "$groups" || return 0
  kube get nodes.longhorn.io -A --field-selector="metadata.name=$1" \
    -o go-template='{{range .items}}{{.metadata.namespace}} {{or .spec.allowScheduling false}} {{or .spec.evictionRequested false}}{{end}}'
}

# longhorn_set NAME NAMESPACE ALLOW_SCHEDULING EVICTION_REQUESTED
longhorn_set() { kube -n "$2" patch nodes.longhorn.io "$1" --type merge -p '{"spec":{"allowScheduling":'"$3"',"evictionRequested":'"$4"'}}'; }

# longhorn_findings NAME
longhorn_findings() {
  workloads_replicas | awk -F '|' -v name="$1" '$1 == "Replica" && $3 == name && $4 == "" {
    print "problem longhorn-replica/" $2, "its replica is still on " name "; Longhorn needs time, and a node with room and without another replica of it"
  }'
}

# longhorn_evict NAME: before the drain, which the last replica of a volume would block.
longhorn_evict() {
  local found
  found=$(longhorn_node "$1")
  if [ -z "$found" ]; then echo "$1 is no node of Longhorn"; return; fi
  save_once "$(record_file longhorn)" echo "$found"
  longhorn_set "$1" "${found%% *}" false true
  findings_wait 43200 longhorn_findings "$1"
}

# longhorn_undo_evict NAME: replicas that have moved stay where they are.
longhorn_undo_evict() {
  local file namespace allowed requested found
  file=$(record_file longhorn)
  [ -e "$file" ] || return 0
  read -r namespace allowed requested < "$file"
  found=$(longhorn_node "$1")
  if [ -n "$found" ]; then longhorn_set "$1" "$namespace" "$allowed" "$requested"; fi
  rm "$file"
}
