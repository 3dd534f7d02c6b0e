# shellcheck shell=bash disable=SC2034 # the transport reads PLAN_MACHINES and PLAN_STEP
# `run.sh recover`, on the workstation: starts a new etcd cluster on the members that are left, from the newest data (decision 38).
# MACHINES is a file with rows as in steps/members. SURVEY is the output of recovery_survey.

# recovery_load MACHINES: the addresses at this moment of the plan.
recovery_load() {
  local name address login port
  PLAN_STEP=recover
  while read -r name address login port _; do PLAN_MACHINES["$name"]="$address $login $port"; done < "$1"
}

# recovery_names SURVEY KIND: prints the machines of that kind, with commas between them.
recovery_names() { awk -v kind="$2" '$1 == kind { printf "%s%s", count++ ? "," : "", $2 }' "$1"; }

# recovery_survey MACHINES: changes nothing. Prints `lost` or `member` for each etcd member, `silent` or `server` for each API server, and
# `quorum`, `data` or `snapshot` for each place from which the cluster can go on.
recovery_survey() {
  local silent name roles found
  recovery_load "$1"
  silent=$(for_each_machine <(cut -d ' ' -f 1-4 "$1") machine_print_if_silent)
  while read -r name _ _ _ roles; do
    if grep -qxF "$name" <<< "$silent"; then
      if [[ $roles == *etcd* ]]; then echo "lost $name"; else echo "silent $name"; fi
      continue
    fi
    found=$(with_prefix "on $name: " on_machine "$name" recovery_describe "$roles") ||
      fail "the state of etcd on $name" 'the error above' 'if the machine is broken, switch it off, and run this again'
    awk -v name="$name" '$1 ~ /^(server|member|quorum|data|snapshot)$/ && (NF == 1 || $2 ~ /^[0-9]+$/) { print $1, name, $2, $3 }' <<< "$found"
  done < "$1"
  recovery_snapshots "$(record_directory)" | sed 's/^snapshot/& workstation/'
}

# recovery_is_removed SURVEY: of an etcd with quorum. Succeeds if members are lost, and none of them is registered.
recovery_is_removed() {
  local name state lost member
  lost=$(recovery_names "$1" lost) member=$(recovery_names "$1" quorum)
  for name in ${lost//,/ }; do
    state=$(on_machine "${member%%,*}" etcd_member_state "$name" "$member") || exit
    [ -z "$state" ] || return 1
  done
  [ -n "$lost" ]
}

# recovery_choose MACHINES SURVEY: prints `intact`, `restored`, `data MEMBER REVISION`, or `snapshot PLACE SECONDS FILE`.
recovery_choose() {
  recovery_load "$1"
  grep -q '^member ' "$2" || fail 'an etcd member that responds to ssh' 'none' \
    "start one of their machines, or set up etcd on another one from the snapshot in $(record_directory)"
  if grep -q '^quorum ' "$2"; then
    if recovery_is_removed "$2"; then echo restored; else echo intact; fi
  elif grep -q '^data ' "$2"; then
    grep '^data ' "$2" | sort -s -k 3,3nr | sed -n 1p
  else
    grep '^snapshot ' "$2" | sort -s -k 3,3nr | sed -n 1p || fail 'data of etcd on a member, or a snapshot of this run' 'neither' \
      "copy a snapshot of your own to $(record_directory)/etcd-own.db, and run this again"
  fi
}

# recovery_fence SURVEY: two parts of a cluster that both accept writes can never be merged.
recovery_fence() {
  local name lost
  lost=$(recovery_names "$1" lost)
  for name in ${lost//,/ }; do
    fence_wait_for_confirmation "$name"
    fence_assert_no_response "$name"
  done
}

# recovery_save_newest MEMBERS: prints the member with the highest revision. They are stopped, so that it cannot change any more.
recovery_save_newest() {
  local name revision newest='' highest=-1
  for name in ${1//,/ }; do
    revision=$(on_machine "$name" recovery_save_data "$(recovery_file)")
    if [ -z "$revision" ]; then continue; fi
    assert_number "the revision of $name" "$revision"
    if [ "$revision" -gt "$highest" ]; then newest=$name highest=$revision; fi
  done
  [ -n "$newest" ] || fail 'the data that a member had before it was stopped' 'none' 'run this again'
  echo "$newest"
}

# recovery_provide MEMBERS PLACE FILE: gives each member that file as recovery_file.
recovery_provide() {
  local name sum
  for name in ${1//,/ }; do
    if [ "$2" = workstation ]; then
      sum=$(checksum "$3")
      into_machine "$name" write_file "$(recovery_file)" root:root 0600 "$sum" < "$3"
    elif [ "$2" != "$name" ]; then
      copy_file "$2" "$name" "$3" 0600 "$(recovery_file)"
    elif [ "$3" != "$(recovery_file)" ]; then
      on_machine "$name" place_file "$3" "$(recovery_file)" 0600
    fi
  done
}

# recovery_replace_data MEMBERS [PLACE FILE]: without a snapshot, from the newest member. No member starts before all have the new data.
recovery_replace_data() {
  local name cluster='' place=${2:-} file=${3:-$(recovery_file)}
  echo "Stopping etcd on $1"
  touch "$(record_directory)/recovering"
  on_machines "$1" "${PLAN_RECOVERY}_stop"
  [ -n "$place" ] || place=$(recovery_save_newest "$1")
  echo "Restoring the data of $place on $1"
  recovery_provide "$1" "$place" "$file"
  for name in ${1//,/ }; do cluster+=,$name=$(etcd_url "$name" "$PLAN_ETCD_PEER_PORT"); done
  on_machines "$1" recovery_restore "${cluster#,}" "recovered-$(date +%s)-$RANDOM"
}

# recovery_wait_for_api SERVERS: one must become ready. Another may have been in its join.
recovery_wait_for_api() {
  local name ready='' deadline=$((SECONDS + 300))
  for name in ${1//,/ }; do
    if wait_until "$((deadline - SECONDS))" 3 api_assert_ready "https://$(machine_host "$name"):$PLAN_API_PORT" 2> /dev/null; then ready=yes; continue; fi
    echo "note: the API server on $name is not ready"
  done
  [ -n "$ready" ] || fail 'a ready API server within 5 minutes' 'none' 'etcd works: give an API server its members as endpoints, and run this again'
}

# recovery_run MACHINES SURVEY CHOICE...: notes the result in the file `recovered` of the record, which `replank continue` reads.
recovery_run() {
  local members servers name
  recovery_load "$1"
  members=$(recovery_names "$2" member) servers=$(recovery_names "$2" server)
  case $3 in
    data) recovery_fence "$2"; recovery_replace_data "$members" ;;
    snapshot) recovery_fence "$2"; recovery_replace_data "$members" "$4" "$6" ;;
  esac
  # Also after an attempt that was interrupted.
  if [ -e "$(record_directory)/recovering" ]; then on_machines "$members" "${PLAN_RECOVERY}_start"; fi
  rm -f "$(record_directory)/recovering"
  if [ "$3" = intact ]; then return; fi
  echo "Waiting for etcd on $members"
  wait_until 300 3 on_machine "${members%%,*}" etcd_assert_writable "$members" > /dev/null 2>&1 ||
    on_machine "${members%%,*}" etcd_assert_writable "$members"
  save_output "$(record_directory)/recovered" grep -E '^(lost|member) ' "$2"
  echo "Waiting for the API on ${servers:-no machine}"
  for name in ${servers//,/ }; do
    if [ "$3" = restored ] && (api_assert_ready "https://$(machine_host "$name"):$PLAN_API_PORT" 2> /dev/null); then continue; fi
    on_machine "$name" recovery_restart_api
  done
  recovery_wait_for_api "$servers"
}
