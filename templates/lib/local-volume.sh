# shellcheck shell=bash
# Moves local volumes to another node; the workstation calls these. FROM and TO are nodes, and CLAIMS are the PVCs of NAMESPACE that move together.
# The PersistentVolume decides which copy is the live one: a command copies a volume only while it points to FROM. So each can be repeated, and the
# rollback is the same commands with FROM and TO exchanged.

# local_volume_file VOLUME[/NODE] SUFFIX: prints the path of a file of this step about the volume, whose name may have 253 characters.
local_volume_file() { record_file "volume-$(checksum <<< "$1" | cut -c 1-12).$2"; }

# local_volume_stopped_file NAMESPACE CLAIMS: the file has the workload of each pod that was Ready, until it is Ready again.
local_volume_stopped_file() { echo "$(record_directory)/stopped.volume-$(checksum <<< "$1/$2" | cut -c 1-12)"; }

# local_volume_states FROM TO NAMESPACE CLAIMS: prints `claim|volume|state|` and the line of pv_describe. The state is from, to, or deleted.
local_volume_states() {
  local bound names volumes claim volume found phase node obstacle
  bound=$(pv_names_of_claims "$3" "$4") || exit
  mapfile -t names < <(awk '{ print "pv/" $2 }' <<< "$bound")
  volumes=$(pv_list "node/$1" "node/$2" "${names[@]}" --ignore-not-found) || exit
  while read -r claim volume; do
    found=$(awk -F '|' -v name="$volume" '$1 == name ""' <<< "$volumes")
    IFS='|' read -r _ _ phase _ node _ _ obstacle _ <<< "$found"
    if [ -z "$found" ] || [ "$phase" = Terminating ]; then echo "$claim|$volume|deleted|$found"; continue; fi
    [ -z "$obstacle" ] || fail "a directory of one node as the volume of $3/$claim" "$obstacle" 'move it with your own tools'
    case $node in
      "$1") echo "$claim|$volume|from|$found" ;;
      "$2") echo "$claim|$volume|to|$found" ;;
      *) fail "the volume of $3/$claim on $1 or $2" 'it on neither' "see kubectl get pv $volume -o yaml, and correct localVolumes in the spec" ;;
    esac
  done <<< "$bound"
}

# local_volume_each FUNCTION FROM TO NAMESPACE CLAIMS: calls `FUNCTION FROM TO NAMESPACE/CLAIM PATH VOLUME` for each volume that points to FROM. One that
# this step had created on TO has newer data there.
local_volume_each() {
  local states claim volume state path
  states=$(local_volume_states "${@:2}")
  while IFS='|' read -r claim volume state _ _ _ _ _ _ _ _ path; do
    if [ "$state" != from ]; then echo "$claim: nothing to do, its volume does not point to $2"; continue; fi
    if grep -qsxF "$3" "$(local_volume_file "$volume" created)"; then
      fail "the volume $volume on $3, where this step has created it" "it on $2 again" "another tool has replaced it, and $path of $3 may have newer data"
    fi
    "$1" "$2" "$3" "$4/$claim" "$path" "$volume" < /dev/null
  done <<< "$states"
}

# local_volume_print_manifest LINE VOLUME
local_volume_print_manifest() { echo "$1"; kube get pv "$2" -o json; }

# local_volume_save FROM TO NAMESPACE CLAIMS: saves each PersistentVolume in the record, and on FROM for a workstation that takes over. Its manifest
# for TO is written now, while the pods run.
local_volume_save() {
  local states claim volume state line file copy
  states=$(local_volume_states "$@")
  while IFS='|' read -r claim volume state line; do
    file=$(local_volume_file "$volume" saved) copy=$(backup_directory)/volumes/${file##*/}
    if [ "$state" != deleted ]; then save_once "$file" local_volume_print_manifest "$line" "$volume"; fi
    if [ "$state" = from ]; then into_machine "$1" save_output "$copy" cat < "$file"; fi
    [ -e "$file" ] || save_output "$file" on_machine "$2" cat "$copy" 2> /dev/null || save_output "$file" on_machine "$1" cat "$copy" ||
      fail "the volume $volume of $claim, or its saved manifest" 'neither' "copy $file from the workstation that began this step"
    if [ "$state" != to ]; then save_output "$(local_volume_file "$volume/$2" next)" pv_manifest_for "$file" "$2"; fi
  done <<< "$states"
}

# local_volume_copy_live FROM TO NAMESPACE CLAIMS
local_volume_copy_live() { local_volume_each local_volume_copy_one_live "$@"; }

# local_volume_copy_one_live FROM TO CLAIM PATH VOLUME
local_volume_copy_one_live() { local_copy_live "$1" "$2" "$3" "$4"; }

# local_volume_pods_on NODE NAMESPACE CLAIMS
local_volume_pods_on() { pv_pods "$2" "$3" | awk -F '|' -v node="$1" '$2 == node'; }

# local_volume_evict NODE NAMESPACE CLAIMS: succeeds when no such pod is on the node. The kubelet deletes a pod after its containers have ended.
local_volume_evict() {
  local pods pod deleted
  pods=$(local_volume_pods_on "$@") || exit
  [ -n "$pods" ] || return 0
  while IFS='|' read -r pod _ _ deleted _; do [ -n "$deleted" ] || pv_evict "$2" "$pod"; done <<< "$pods"
  return 1
}

# local_volume_stop_pods FROM TO NAMESPACE CLAIMS: while FROM is cordoned, their replacements stay Pending. A Job may have ended when its turn comes.
local_volume_stop_pods() {
  local states claims volume state file pods
  states=$(local_volume_states "$@")
  claims=$(awk -F '|' '$3 != "to" { printf "%s,", $1 }' <<< "$states")
  if [ -z "$claims" ]; then echo "all volumes point to $2"; return; fi
  while IFS='|' read -r _ volume state _; do if [ "$state" = from ]; then pv_set_policy "$volume" Retain; fi; done <<< "$states"
  file=$(local_volume_stopped_file "$3" "$4") pods=$(local_volume_pods_on "$1" "$3" "$4")
  pods=$(awk -F '|' 'list == "file" { known[$0] = 1; print; next } $3 == "True" && $4 == "" && $5 !~ /^job\// && !($5 in known) { print $5 }' \
    list=file <(cat "$file" 2> /dev/null || true) list=pods - <<< "$pods")
  save_output "$file" sed '/^$/d' <<< "$pods"
  node_cordon "$1"
  wait_until 1800 0.3 local_volume_evict "$1" "$3" "${claims%,}" | print_new_lines ||
    fail "no pod on $1 that mounts ${claims%,}" 'one after 30 minutes' 'relax its disruption budget, or run the rollback'
}

# local_volume_assert_unused NODE NAMESPACE/CLAIM
local_volume_assert_unused() {
  local pods
  pods=$(local_volume_pods_on "$1" "${2%/*}" "${2#*/}") || exit
  [ -z "$pods" ] || fail "no pod on $1 that mounts $2" "${pods%%|*}" "keep $1 cordoned, and run this step again"
}

# local_volume_copy_final FROM TO NAMESPACE CLAIMS
local_volume_copy_final() { local_volume_each local_volume_copy_one_final "$@"; }

# local_volume_copy_one_final FROM TO CLAIM PATH VOLUME: the file `compared` has the source and its fingerprint.
local_volume_copy_one_final() {
  local file
  file=$(local_volume_file "$5" compared)
  rm -f "$file"
  local_volume_assert_unused "$1" "$3"
  save_output "$file.new" local_copy_final "$1" "$2" "$3" "$4"
  save_output "$file" echo "$1 $(cat "$file.new")"
  rm -f "$file.new"
  echo "$4 of $2 is equal to that of $1"
}

# local_volume_create VOLUME NODE COMMAND...: the command prints the manifest.
local_volume_create() {
  local manifest
  manifest=$("${@:3}")
  kube create -f - <<< "$manifest"
  save_output "$(local_volume_file "$1" created)" echo "$2"
}

# local_volume_is_unchanged FROM CLAIM VOLUME: since the comparison. Without its volume, no pod can mount the claim, so the result lasts.
local_volume_is_unchanged() {
  local compared path pods found
  compared=$(cat "$(local_volume_file "$3" compared)" 2> /dev/null || true)
  [ "${compared% *}" = "$1" ] || return 0
  path=$(sed -n 1p "$(local_volume_file "$3" saved)" | cut -d '|' -f 9)
  pods=$(local_volume_pods_on "$1" "${2%/*}" "${2#*/}") && found=$(on_machine "$1" local_data_fingerprint "$path") || exit 97
  [ -z "$pods" ] && [ "${found% *}" = "${compared#* }" ]
}

# local_volume_replace FROM TO CLAIM VOLUME STATE POLICY: the node affinity is immutable, so the volume is deleted, and created with the same name.
local_volume_replace() {
  local next
  next=$(local_volume_file "$4/$2" next)
  [ -s "$next" ] || fail "the manifest of the volume $4 for $2" 'none' 'run this step again'
  if [ "$5" = from ]; then
    grep -qs "^$1 " "$(local_volume_file "$4" compared)" || fail "a compared copy of $3 on $2" 'none' 'run this step again'
    [ "$6" = Retain ] || pv_set_policy "$4" Retain
    kube delete pv "$4" --wait=false
  fi
  wait_until 120 0.1 pv_is_gone "$4" || fail "the volume $4 to be deleted" 'it still there'
  if local_volume_is_unchanged "$1" "$3" "$4"; then local_volume_create "$4" "$2" cat "$next"; return; fi
  local_volume_create "$4" "$1" pv_manifest_for "$(local_volume_file "$4" saved)" "$1"
  fail "no write to $3 on $1 after the comparison" 'one' "the volume is on $1 again: stop the program that writes there, and run this step again"
}

# local_volume_switch FROM TO NAMESPACE CLAIMS
local_volume_switch() {
  local states claim volume state policy is_replaced=''
  states=$(local_volume_states "$@")
  while IFS='|' read -r claim volume state _ _ _ policy _; do
    if [ "$state" = to ]; then save_output "$(local_volume_file "$volume" created)" echo "$2"; continue; fi
    local_volume_replace "$1" "$2" "$3/$claim" "$volume" "$state" "$policy" < /dev/null
    is_replaced=yes
  done <<< "$states"
  if [ -n "$is_replaced" ]; then pv_mark_claims "$3" "$4" "=$2"; fi
}

# local_volume_pods_are_ready NODE NAMESPACE CLAIMS WORKLOADS: prints what is missing.
local_volume_pods_are_ready() {
  local pods
  pods=$(local_volume_pods_on "$1" "$2" "$3") || exit
  awk -F '|' -v node="$1" 'list == "wanted" { if (NF) wanted[$0]++; next } $3 == "True" && $4 == "" { ready[$5]++ }
    END { for (name in wanted) if (ready[name] < wanted[name]) { print name ":", ready[name] + 0, "of", wanted[name], "pods are Ready on", node; status = 1 }
      exit status }' list=wanted <(echo "$4") list=pods - <<< "$pods"
}

# local_volume_wait_for_pods NODE NAMESPACE CLAIMS [interim]: on an interim node, a workload that the spec accepts as `pinned` stays stopped.
local_volume_wait_for_pods() {
  local file pinned wanted
  file=$(local_volume_stopped_file "$2" "$3")
  [ -e "$file" ] || return 0
  pinned=$(awk -F / -v accepted=" ${4:+$PLAN_ACCEPTED_FINDINGS} " 'index(accepted, " pinned/" $2 "/" $3 " ") || index(accepted, " pinned/" $2 " ")' "$file")
  wanted=$(awk 'list == "pinned" { other[$0] = 1; next } !($0 in other)' list=pinned <(echo "$pinned") list=all "$file")
  wait_until 1800 0.5 local_volume_pods_are_ready "$1" "$2" "$3" "$wanted" | print_new_lines ||
    fail "the pods of $3 to be Ready on $1" 'the numbers above' "see kubectl describe pod; to go on without them, delete $file"
  if [ -n "$pinned" ]; then save_output "$file" echo "$pinned"; echo "note: ${pinned//$'\n'/, } may stay stopped until the volume returns"; else rm "$file"; fi
}

# local_volume_start_pods FROM TO NAMESPACE CLAIMS [interim]: in a rollback, an earlier step may have cordoned TO; it is schedulable until the pods run.
local_volume_start_pods() {
  local states claim volume state policy found
  states=$(local_volume_states "${@:1:4}")
  while IFS='|' read -r claim volume state _; do
    [ "$state" = to ] || fail "the volume of $claim on $2" 'it elsewhere' 'run this step again'
    rm -f "$(local_volume_file "$volume" compared)" "$(local_volume_file "$volume/$1" next)" "$(local_volume_file "$volume/$2" next)"
  done <<< "$states"
  pv_mark_claims "$3" "$4" -
  node_uncordon
  found=$(kube get node "$2" -o jsonpath='{.spec.unschedulable}')
  if [ "$found" = true ]; then save_output "$(record_file volume-opened)" echo "$2"; kube uncordon "$2"; fi
  while IFS='|' read -r claim volume _; do
    wait_until 300 0.3 pv_is_bound "$3" "$claim" "$volume" || fail "the PVC $claim to be Bound" 'another phase' "see kubectl -n $3 describe pvc $claim"
    policy=$(sed -n 1p "$(local_volume_file "$volume" saved)" | cut -d '|' -f 4)
    pv_set_policy "$volume" "$policy"
  done <<< "$states"
  local_volume_wait_for_pods "$2" "$3" "$4" "${5:-}"
  if grep -qsxF "$2" "$(record_file volume-opened)"; then kube cordon "$2"; rm "$(record_file volume-opened)"; fi
}

# local_volume_discard FROM TO NAMESPACE CLAIMS: the end of a rollback. FROM may have failed.
local_volume_discard() {
  local states claim volume state path
  states=$(local_volume_states "$@")
  while IFS='|' read -r claim volume state _ _ _ _ _ _ _ _ path; do
    [ "$state" = to ] || fail "the volume of $claim on $2" 'it elsewhere' 'run the rollback again'
    on_machine "$1" local_data_discard "$3/$claim" "$path" || echo "note: $path of $1 may have a part of the data; delete it when the machine responds"
    rm -f "$(local_volume_file "$volume" saved)" "$(local_volume_file "$volume" created)"
  done <<< "$states"
}

# local_volume_assert_moved FROM TO NAMESPACE CLAIMS: each claim is Bound to a volume on TO, whose directory this run has compared.
local_volume_assert_moved() {
  local states claim volume state path
  states=$(local_volume_states "$@")
  while IFS='|' read -r claim volume state _ _ _ _ _ _ _ _ path; do
    [ "$state" = to ] || fail "the volume of $claim on $2" "it on $1, or none"
    pv_is_bound "$3" "$claim" "$volume" || fail "the PVC $claim to be Bound" 'another phase'
    on_machine "$2" local_data_assert_served "$3/$claim" "$path"
  done <<< "$states"
}

# local_volume_delete_old FROM TO NAMESPACE CLAIMS: deletes the old copies on FROM.
local_volume_delete_old() {
  local states claim path
  local_volume_assert_moved "$@"
  states=$(local_volume_states "$@")
  while IFS='|' read -r claim _ _ _ _ _ _ _ _ _ _ path; do on_machine "$1" local_data_delete "$3/$claim" "$path"; done <<< "$states"
}
