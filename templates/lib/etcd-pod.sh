# shellcheck shell=bash
# An external etcd member that runs as a static pod. The kubelet runs every file in its directory whose name does not start with a dot, so a new
# manifest waits as PLAN_ETCD_STAGED, and old ones are moved to the backups.

# etcd_pod_pid
etcd_pod_pid() { etcd_listener_pid; }

# etcd_pod_leftovers
etcd_pod_leftovers() { existing_paths "$PLAN_ETCD_MANIFEST"; }

# etcd_pod_assert_kubelet: the kubelet runs, and reads the directory of the manifest.
etcd_pod_assert_kubelet() {
  local directory=${PLAN_ETCD_MANIFEST%/*} pid flags file
  unit_wait_active kubelet 0
  runtime_assert_responds
  pid=$(unit_property kubelet MainPID)
  flags=$(process_flags "$pid")
  file=$(sed -n 's/^config=//p' <<< "$flags")
  grep -qxE "pod-manifest-path=$directory/?" <<< "$flags" || grep -qxE "staticPodPath: \"?$directory/?\"?" "${file:-/var/lib/kubelet/config.yaml}" ||
    fail "a kubelet that reads $directory" 'another staticPodPath'
  [ -d "$directory" ] || fail "the directory $directory" 'none'
}

# etcd_pod_pull IMAGE
etcd_pod_pull() { crictl inspecti -q "$1" > /dev/null 2>&1 || crictl pull "$1" || fail "the image $1" 'the error above'; }

# etcd_pod_was_started
etcd_pod_was_started() { made_in_this_run "$PLAN_ETCD_MANIFEST"; }

# etcd_pod_responds
etcd_pod_responds() { etcd_ctl "$THIS_HOST" --command-timeout=3s endpoint status > /dev/null 2>&1; }

# etcd_pod_start: starts the staged manifest.
etcd_pod_start() {
  local id
  if [ -e "$PLAN_ETCD_STAGED" ]; then mv -f "$PLAN_ETCD_STAGED" "$PLAN_ETCD_MANIFEST"; fi
  if wait_until 120 2 etcd_pod_responds; then return; fi
  id=$(crictl ps -a -q --name '^etcd$' | sed -n 1p)
  if [ -n "$id" ]; then crictl logs --tail 30 "$id" >&2 || true; fi
  unit_fail kubelet 'etcd to respond within 2 minutes' 'no response'
}

# etcd_pod_is_gone: fails if the container runtime does not respond.
etcd_pod_is_gone() { local left; left=$(crictl ps -q --name '^etcd$' && ss -ltn "sport = :$PLAN_ETCD_CLIENT_PORT" | sed 1d) && [ -z "$left" ]; }

# etcd_pod_retire SUFFIX: moves the manifest to the backups, and waits until the container is gone.
etcd_pod_retire() {
  rm -f "$PLAN_ETCD_STAGED"
  if [ -e "$PLAN_ETCD_MANIFEST" ]; then
    install -d -m 0700 "$(backup_directory)"
    mv -f "$PLAN_ETCD_MANIFEST" "$(backup_directory)/etcd.yaml.$1"
  fi
  wait_until 120 2 etcd_pod_is_gone || fail 'etcd to stop within 2 minutes' 'its container or its port' 'check that the kubelet runs'
}

# etcd_pod_undo_start: the moved manifest is deleted last, so that an interrupted rollback can continue.
etcd_pod_undo_start() {
  local moved
  moved=$(backup_directory)/etcd.yaml.rolled-back
  rm -f "$PLAN_ETCD_STAGED"
  if ! etcd_pod_was_started && [ ! -e "$moved" ]; then echo 'this step has started no etcd here: nothing is deleted'; return; fi
  etcd_pod_retire rolled-back
  etcd_delete_data
  rm -f "$moved"
}

# etcd_pod_assert_one_version MEMBERS
etcd_pod_assert_one_version() {
  local versions
  versions=$(etcd_status_field "$1" Version)
  [ "$(wc -w <<< "$versions")" = 1 ] || fail 'one etcd version on all members' "$versions" 'correct the image in the spec'
}

# etcd_pod_backup
etcd_pod_backup() { save_once "$(backup_directory)/etcd.yaml" cat "$PLAN_ETCD_MANIFEST"; }

# etcd_pod_stage_member_list MEMBER_NAME LIST: stages the saved manifest with another member list. Settings that it lacks are added.
etcd_pod_stage_member_list() {
  local next setting
  next=$(backup_directory)/etcd.yaml.next
  save_output "$next" etcd_with_member_list "$(backup_directory)/etcd.yaml" "$1" "$2"
  for setting in "initial-cluster=$2" initial-cluster-state=existing; do
    grep -qE "${setting%%=*}([^a-z-]|\$)" "$next" || sed -i -E "0,/^( *- +)[\"']?([^ ]*\/)?etcd[\"']?\$/s||&\n\1--$setting|" "$next"
  done
  if ! grep -qF -- "$2" "$next" || ! grep -qE 'initial-cluster-state[^A-Za-z0-9]+existing' "$next"; then
    fail 'a manifest with one flag per line' 'another form' \
      "write it to $PLAN_ETCD_STAGED with initial-cluster=$2 and initial-cluster-state=existing, then paste the next commands of run.sh show"
  fi
  place_file "$next" "$PLAN_ETCD_STAGED" 0600
}

# etcd_pod_stop_and_stage FILE: the old container exits before the new one starts.
etcd_pod_stop_and_stage() {
  etcd_pod_retire ended
  place_file "$1" "$PLAN_ETCD_STAGED" 0600
}

# etcd_pod_restart: restarts the member with the staged manifest.
etcd_pod_restart() {
  if [ -e "$PLAN_ETCD_STAGED" ]; then
    mv -f "$PLAN_ETCD_STAGED" "$(backup_directory)/etcd.yaml.next"
    etcd_pod_stop_and_stage "$(backup_directory)/etcd.yaml.next"
  fi
  etcd_pod_start
}

# etcd_pod_assert_member_list LIST
etcd_pod_assert_member_list() {
  local pid settings
  pid=$(etcd_pod_pid)
  settings=$(etcd_settings "$pid" | sed -n -E '/^initial-cluster(-state)?=/p')
  assert_same_lines 'the settings of etcd' "initial-cluster=$1"$'\n'initial-cluster-state=existing "$settings"
}

# etcd_pod_restore
etcd_pod_restore() {
  local backup
  backup=$(backup_directory)/etcd.yaml
  rm -f "$PLAN_ETCD_STAGED"
  [ -e "$backup" ] || return 0
  cmp -s "$backup" "$PLAN_ETCD_MANIFEST" || etcd_pod_stop_and_stage "$backup"
  etcd_pod_start
  mark_restored "$backup"
}
