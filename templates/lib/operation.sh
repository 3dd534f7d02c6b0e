# shellcheck shell=bash
# An operation is the playbook runs of one step. PLAN_RUNNER is the prefix of the functions that start them. The workstation calls these.

# operation_find_attempt OPERATION: sets ATTEMPT_NUMBER to the number of the last attempt, or 0, and ATTEMPT_STATUS to its status.
operation_find_attempt() { "${PLAN_RUNNER}_find_attempt" "$1"; }

# operation_record NAME: prints the path of a file on the workstation that several steps use.
operation_record() { echo "$(record_directory)/$PLAN_RUNNER/$1"; }

# operation_needs_attempt: after operation_find_attempt. Succeeds if there is no attempt, or the last one has failed. Otherwise nothing may be changed.
operation_needs_attempt() { [ "$ATTEMPT_NUMBER" = 0 ] || [ "$ATTEMPT_STATUS" = Failed ]; }

# operation_describe_attempt: after operation_find_attempt.
operation_describe_attempt() { echo "attempt $ATTEMPT_NUMBER of this step exists, with the status ${ATTEMPT_STATUS:-not started}"; }

# kubespray_undo_cordons OPERATION NAMES: before the first attempt, records which of the nodes are schedulable; after a failed one, uncordons those.
# `upgrade-cluster.yml` leaves a node cordoned when it fails, and later takes that for deliberate (kubespray, `needs_cordoning` in roles/upgrade).
kubespray_undo_cordons() {
  local file name names
  file=$(operation_record "$1.schedulable")
  operation_find_attempt "$1"
  if ! operation_needs_attempt; then operation_describe_attempt; return 0; fi
  if [ "$ATTEMPT_NUMBER" = 0 ]; then
    names=$(node_list --no-headers | awk -v names=",$2," 'index(names, "," $1 ",") && $2 !~ /SchedulingDisabled/ { print $1 }')
    save_output "$file" echo "$names"
  elif [ -e "$file" ]; then
    names=$(cat "$file")
    for name in $names; do kube uncordon "$name"; done
  fi
}

# operation_last_task: filters the log of ansible-playbook.
operation_last_task() { awk 'match($0, /(TASK|PLAY) \[.*\]/) { last = substr($0, RSTART, RLENGTH) } END { print last }'; }

# operation_show_failure: prints the tasks that have failed in the log on standard input. kubespray ends its log with a table of slow tasks and a
# line for each host, so the end of the log does not show the cause. The result of `assert` has several lines.
operation_show_failure() {
  local log fatal
  log=$(cat)
  fatal=$(awk '/TASK \[/ { printf "%s", found; found = ""; task = $0 "\n" }
    /(fatal|failed): \[/ || is_open { found = found task substr($0, 1, 4000) "\n"; task = "" }
    /(fatal|failed): \[.*[{]$/ { is_open = 1 } /^[}]/ { is_open = 0 }
    /\.\.\.ignoring/ { found = "" } END { printf "%s", found }' <<< "$log" | tail -n 40)
  if [ -n "$fatal" ]; then echo "$fatal" >&2; else tail -n 60 <<< "$log" >&2; fi
}

# kubespray_back_up_control_plane NAME PATH...
kubespray_back_up_control_plane() { save_output "$(record_directory)/$1.tar.gz" on_machine "$1" archive_paths "${@:2}"; }

# kubespray_assert_backups NAME: of that control plane, and of the settings.
kubespray_assert_backups() {
  tar -tzf "$(record_directory)/$1.tar.gz" | grep -xE 'etc/kubernetes/(ssl|pki)/ca\.key' || fail "a readable backup of $1 with ca.key" 'none'
  "${PLAN_RUNNER}_assert_settings_saved"
}

# kubespray_assert_recent_backup MEMBER: the advice names a current member, because the one that took the first snapshot may have left.
kubespray_assert_recent_backup() {
  "${PLAN_RUNNER}_assert_settings_saved"
  os_assert_recent_backup "take a new one on $1, and move it to $(record_directory)/etcd-latest.db"
}
