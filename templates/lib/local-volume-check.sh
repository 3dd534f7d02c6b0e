# shellcheck shell=bash
# What would keep local volumes from moving. These run on the workstation, and only read. VOLUMES has the lines of pv_describe for the whole cluster.

# local_volume_object_findings FROM TO NAMESPACE CLAIMS: prints findings, and `directory CLAIM PATH` for each volume that can be copied.
local_volume_object_findings() {
  awk -F '|' -v from="$1" -v to="$2" -v namespace="$3" -v claims="$4" '
    function overlaps(one, other) { return index(one "/", other "/") == 1 || index(other "/", one "/") == 1 }
    $3 == "Bound" { line[$2] = $0 }
    $9 != "" && ($5 == from || $5 == to) { paths[$1] = $9; nodes[$1] = $5 }
    END {
      for (i = 1; i <= split(claims, list, ","); i++) {
        claim = namespace "/" list[i]; $0 = line[claim]
        if (!NF) { print "problem volume-claim/" claim, "expected a PVC that is Bound, found none; correct localVolumes in the spec"; continue }
        if ($8 != "") { print "problem volume-kind/" claim, "it is " $8 ", which is not copied; use your own tools, or storage in the spec"; continue }
        if ($5 == "") $5 = "no single node"
        if ($5 != from) { print "problem volume-node/" claim, "expected it on " from ", found it on " $5 "; correct localVolumes in the spec"; continue }
        for (name in paths) if (name != $1 && overlaps(paths[name], $9))
          print "problem volume-path/" claim, "its directory " $9 " overlaps that of the volume " name " on " nodes[name] "; choose another node with `to`"
        if ($7 == "") print "note volume-manifest/" claim, "the volume " $1 " is replaced; suspend tools that apply it, and update its manifest"
        if ($6 !~ /^(kubernetes[.]io\/hostname|metadata[.]name)$/) print "note volume-label/" claim, "its node affinity needs the labels " $6 " on " to
        print "directory", claim, $9
      }
    }' <<< "$VOLUMES"
}

# local_volume_pod_findings FROM TO NAMESPACE CLAIMS: a cordon must keep the pods stopped, and they must be able to follow their volumes.
local_volume_pod_findings() {
  local pods pinned
  pods=$(pv_pods "$3")
  pinned=$(kube -n "$3" get statefulsets,replicasets,jobs -o jsonpath='{range .items[*]}{.kind}/{.metadata.name}|{.spec.template.spec.nodeName}{"\n"}{end}')
  awk -F '|' -v from="$1" -v to="$2" -v namespace="$3" -v claims=",$4," '
    part == "volumes" { if ($5 == from && $3 == "Bound") is_local[$2] = 1; next }
    part == "pinned" { if ($2 != "") has_node_name[$1] = 1; next }
    $2 == to { runs_there[$5] = 1 }
    {
      mounts = 0; other = ""; name = $5; sub(/^[^\/]*\//, "", name)
      for (i = split($8, list, ",") - 1; i > 0; i--)
        if (index(claims, "," list[i] ",")) mounts = 1; else if ((namespace "/" list[i]) in is_local) other = list[i]
      if (!mounts) next
      reason = $6 == "" ? "has no controller" : $6 ~ /^DaemonSet\// ? "belongs to a DaemonSet" : $6 in has_node_name ? "has a nodeName" : \
        $7 ~ /tolerates-cordon/ ? "tolerates a cordon" : ""
      if (reason != "") print "problem volume-pod/" name, "its pod " $1 " " reason ", so it cannot wait for its volume; stop it during the migration"
      if (other != "") print "problem volume-claims/" name, "its pod " $1 " also mounts " other " of " from "; list both in one entry of localVolumes"
      if ($7 ~ /one-per-node/) apart[$5] = name
    }
    END {
      for (workload in apart) if (workload in runs_there)
        print "problem pinned/" apart[workload], "its anti-affinity keeps it off " to ", which gets its volume; add a temporary worker, or choose another node"
    }' part=volumes <(echo "$VOLUMES") part=pinned <(echo "$pinned") part=pods - <<< "$pods"
}

# local_volume_survey FROM TO NAMESPACE CLAIMS [unseen]: prints findings, and a line `uses` for each directory. An `unseen` TO is installed later.
local_volume_survey() {
  local found kind claim path method=rsync source target
  found=$(local_volume_object_findings "$@")
  local_volume_pod_findings "$@"
  if [ -z "${5:-}" ]; then method=$(local_copy_method "$1" "$2"); fi
  if [ "$method" != rsync ]; then echo "note volume-rsync/$1/$2 without rsync on both machines, pods are stopped for the whole copy; install it"; fi
  while read -r kind claim path; do
    if [ "$kind" != directory ]; then echo "$kind $claim $path"; continue; fi
    if [ "$method" = tar ]; then kind=attributes; else kind=''; fi
    source=$(on_machine "$1" local_data_inspect "$claim" "$path" "$kind") target='room - 1e15 1e15'
    if [ -z "${5:-}" ]; then target=$(on_machine "$2" local_data_room "$claim" "$path"); fi
    printf '%s\n' "$source" "$target" "uses $2 $3/$4 $claim $path"
  done <<< "$found"
}

# local_volume_add_up: a filter that turns the lines `uses` into findings. A line `frees NODE NAMESPACE/CLAIMS` ends the use by those claims.
local_volume_add_up() {
  awk '
    $1 == "size" { size = $2; count = $3; next }
    $1 == "room" { device = $2; room = $3; inodes = $4; next }
    $1 == "uses" {
      disk = $2 " " device; group = $2 " " $3; path = $0; sub(/^[^\/]*\/[^\/]*\/[^\/]*/, "", path)
      sizes[disk] += size; counts[disk] += count; disks[group] = disk; group_size[group] += size; group_count[group] += count
      if (($2, path) in user) print "problem volume-path/" $4, "another volume takes " path " of " $2 " first; choose another node with `to`"
      user[$2, path] = group
      if (sizes[disk] > room)
        printf "problem volume-space/%s the copies need %.0f MiB at %s, and %.0f MiB can be used; free space, or choose another node\n", \
          $2, sizes[disk] / 1024, path, (room > 0 ? room / 1024 : 0)
      if (counts[disk] > inodes) print "problem volume-inodes/" $2, "the copies need " counts[disk] " inodes at " path ", and fewer are free; use another node"
      printf "note volume-size/%s %.0f MiB in %.0f files and directories are copied to %s\n", $4, size / 1024, count, $2
      size = count = 0; next
    }
    $1 == "frees" {
      group = $2 " " $3; sizes[disks[group]] -= group_size[group]; counts[disks[group]] -= group_count[group]
      for (key in user) if (user[key] == group) delete user[key]
      next
    }
    { print }'
}

# local_volume_findings: for the moves in the file volume-moves of this step. A volume is on its node of today for all of them.
local_volume_findings() {
  local VOLUMES name row verb from to namespace claims unseen
  VOLUMES=$(pv_list nodes,persistentvolumeclaims,persistentvolumes -A)
  # shellcheck disable=SC2034 # on_machine reads it
  while read -r name row; do case $name in '#'*) ;; *) PLAN_MACHINES["$name"]=$row ;; esac; done < "steps/$PLAN_STEP/machines"
  while read -r verb from to namespace claims unseen; do
    case $verb in
      copy) local_volume_survey "$from" "$to" "$namespace" "$claims" "$unseen" < /dev/null ;;
      delete) echo "frees $to $namespace/$claims" ;;
    esac
  done < "steps/$PLAN_STEP/volume-moves"
}

# local_volume_check
local_volume_check() { local_volume_findings | local_volume_add_up | report_findings; }

# local_volume_assert_movable FROM TO NAMESPACE CLAIMS: the same before one move, unless an earlier attempt has replaced a volume.
local_volume_assert_movable() {
  local VOLUMES states keys found
  states=$(local_volume_states "$@")
  if grep -qE '^[^|]*[|][^|]*[|](to|deleted)[|]' <<< "$states"; then echo 'this step continues an earlier attempt'; return; fi
  node_assert_identity "$1"
  node_assert_identity "$2"
  found=$(kube get node "$2" -o jsonpath='{.status.conditions[?(@.type=="Ready")].status} {.spec.unschedulable}')
  [ "${found% }" = True ] || fail "the node $2 to be Ready and not cordoned" 'that it is not' "see kubectl get node $2"
  while IFS='|' read -r _ _ _ _ _ _ _ _ keys _; do pv_affinity "$2" "$keys" > /dev/null; done <<< "$states"
  VOLUMES=$(pv_list nodes,persistentvolumeclaims,persistentvolumes -A)
  found=$(local_volume_survey "$@" | local_volume_add_up)
  findings_report_with_record <<< "$found"
}
