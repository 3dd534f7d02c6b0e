# shellcheck shell=bash
# The local volumes that collect.sh saves. It runs these on the workstation.

# collect_volume_size NODE PATH MACHINES: prints KiB, or nothing. MACHINES has the name and the address of each node.
collect_volume_size() {
  local address login host user port
  address=$(awk -v name="$1" '$1 == name { print $2 }' <<< "$3")
  grep -qsx '== machine' "${COLLECT[directory]}/machines/$1.txt" || return 0
  login=$(collect_login "$1" "$address")
  read -r host user port <<< "$login"
  # shellcheck disable=SC2034 # on_machine reads it
  PLAN_MACHINES["$1"]="$address $user@$host $port"
  { on_machine "$1" timeout 60 du -sxk "$2/" 2> /dev/null || true; } | cut -f 1
}

# collect_volumes MACHINES: prints a section for each volume that is bound to a claim and to one node.
collect_volumes() {
  local volumes pods='' claim phase node obstacle path size
  volumes=$(collect_kubectl get nodes,persistentvolumeclaims,persistentvolumes -A -o go-template="$(pv_template)" | pv_describe) || exit
  if [ -n "$volumes" ]; then pods=$(collect_kubectl get pods -A -o go-template="$(pv_pods_template)" | pv_name_workloads | awk -F '|' '$8') || exit; fi
  echo '# replank collect, format 1'
  while IFS='|' read -r _ claim phase _ node _ _ obstacle path; do
    if [ "$phase" != Bound ] || [ -z "$node" ]; then continue; fi
    size=''
    if [ -z "$obstacle" ]; then size=$(collect_volume_size "$node" "$path" "$1"); fi
    printf '%s\n' '== volume' "claim=$claim" "node=$node" "kibibytes=$size" "obstacle=$obstacle"
    awk -F '|' -v claim="$claim" '$9 "/" == substr(claim, 1, length($9) + 1) && index("," $8, "," substr(claim, length($9) + 2) ",") {
      print "pod=" $1; if (!seen[$5]++) { sub(/\/[^\/]*/, "", $5); print "workload=" $5 }
    }' <<< "$pods"
  done <<< "$volumes"
  echo '== end'
}
