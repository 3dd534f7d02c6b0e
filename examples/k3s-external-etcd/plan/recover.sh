# Made by replank 0.3.0. Change the spec, not this file.
# `run.sh recover` loads this file. The work is in lib/recovery.sh.
# shellcheck shell=bash disable=SC2034,SC2154 # it shares its variables with run.sh

# A playbook that runs could restart a member.
recover_assert_no_operation() { :; }

# Sets `lost`, `kept` and `failed` from the survey.
recover_read_survey() {
  local kind name
  lost='' kept='' failed=()
  while read -r kind name _; do
    case $kind in
      lost) lost+=${lost:+, }$name failed+=("$name") ;;
      silent) failed+=("$name") ;;
      member) kept+=${kept:+, }$name ;;
    esac
  done < "$work/survey"
}

# recover_describe CHOICE...: sets `question`, and stops at a snapshot that the operator has not asked for.
recover_describe() {
  local taken
  question=''
  printf 'etcd members that respond to ssh: %s\netcd members that do not: %s\n' "$kept" "${lost:-none}"
  case $1 in
    intact) echo 'etcd has its quorum, and needs no recovery.' ;;
    restored) echo 'etcd has its quorum again, without those members.' ;;
    data)
      question="etcd has no quorum. If one of its machines can be started, do that instead. Otherwise a new etcd cluster starts on $kept, with the data of"
      question+=" $2 (revision $3). Writes that only ${lost:-other members} had are lost, and no other machine can return without a reinstallation."
      ;;
    snapshot)
      TZ=UTC0 printf -v taken '%(%Y-%m-%dT%H:%M:%SZ)T' "$3"
      question="No member has its data. The newest snapshot is $4 on $2, of $taken. Everything that was written to the cluster since then is lost."
      question+=' Nodes that have joined since register again without their labels, taints and pod network: replace or reinstall them.'
      [ -n "$from_snapshot" ] || stop "$question If no machine with data can be started, run: bash run.sh recover --from-snapshot"
      ;;
  esac
}

recover() {
  local choice=() lost kept failed
  step=recover
  is_begun || stop 'this plan has not begun, and has no programs or snapshots on the machines: see replank explain V201'
  list_members > "$work/members" || stop "cannot write to $work"
  echo 'Looking at the etcd members; that takes up to a minute'
  library recovery_survey "$work/members" || stop_with_errors
  cat "$work/errors"
  mv "$work/result" "$work/survey"
  library recovery_choose "$work/members" "$work/survey" || stop_with_errors
  read -r -a choice < "$work/result"
  recover_read_survey
  recover_describe "${choice[@]}"
  if [ -n "$question" ] && [ -n "$dry_run$yes" ]; then echo "$question"; fi
  if [ -n "$dry_run" ]; then return; fi
  if [ -n "$question" ]; then recover_assert_no_operation; fi
  confirm
  take_lock "$step"
  lock_cluster 90
  share_record
  write_log "recover: begun (${choice[*]})" "$work/survey"
  bash call.sh recovery_run "$work/members" "$work/survey" "${choice[@]}" < /dev/null 2>&1 6<&- | tee "$work/output" ||
    { write_log 'recover: FAILED' "$work/output"; stop 'the recovery is not complete. When the cause is fixed: bash run.sh recover'; }
  write_log 'recover: done' "$work/output"
  if [ "${#failed[@]}" = 0 ]; then echo 'All machines respond. Go on with: bash run.sh next'; return; fi
  if [ "${choice[0]}" != intact ]; then echo 'etcd and the API work again. Do not go on with this plan.'; fi
  echo 'To plan the rest of the migration without the machines that do not respond:'
  print_continuation "${failed[@]}"
}
