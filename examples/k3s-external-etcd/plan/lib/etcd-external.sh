# shellcheck shell=bash
# etcd members that the plan installs, starts and removes itself. PLAN_ETCD_RUNNER selects etcd-service.sh or etcd-pod.sh.

# etcd_configuration_file PID: prints the value of --config-file, usually nothing.
etcd_configuration_file() { process_flags "$1" | sed -n 's/^config-file=//p'; }

# etcd_settings PID: prints lines of `name=value`, without passwords. A flag overrides its variable, and with a configuration file etcd reads
# nothing else (etcd documentation, "Configuration file"). Variables that contain whole flags belong to the unit.
etcd_settings() {
  local file
  file=$(etcd_configuration_file "$1")
  if [ -n "$file" ]; then
    sed -n -E 's/[[:space:]]+#.*//; s/^([a-z][a-z0-9-]*):[[:space:]]+["\x27]?([^"\x27]*[^"\x27[:space:]])["\x27]?[[:space:]]*$/\1=\2/p' "/proc/$1/root$file"
    return
  fi
  {
    tr '\0' '\n' < "/proc/$1/environ" | awk '/^ETCD_[A-Z0-9_]*=[^-]/ && !/^[A-Z0-9_]*(PASSWORD|SECRET)/ {
      at = index($0, "="); name = tolower(substr($0, 6, at - 6)); gsub(/_/, "-", name); print name substr($0, at) }'
    process_flags "$1"
  } | awk -F = '{ last[$1] = $0 } END { for (name in last) print last[name] }'
}

# etcd_without_defaults: filters settings that each member has for itself, and those with the default value.
etcd_without_defaults() {
  awk -F = -v own=" $PLAN_ETCD_OWN_FLAGS " -v pod="$PLAN_ETCD_MANIFEST" '
    { sub(/=(True|TRUE)$/, "=true"); sub(/=(False|FALSE)$/, "=false") }
    !index(own, " " $1 " ") && !/^(enable-v2=false|metrics=basic)$/ && !(pod != "" && $0 == "listen-metrics-urls=http://127.0.0.1:2381")'
}

# etcd_assert_flags [NAME=VALUE]...: the member runs with the flags that new members will get. After a recovery by hand, the running process
# still has force-new-cluster, which matters only at a start.
etcd_assert_flags() {
  local pid running files forced
  if [ -n "$PLAN_ETCD_MANIFEST" ]; then assert_files "$PLAN_ETCD_MANIFEST"; runtime_assert_responds; fi
  pid=$("${PLAN_ETCD_RUNNER}_pid")
  running=$(etcd_settings "$pid" | etcd_without_defaults | sed '/^force-new-cluster=/d')
  files=("$PLAN_ETCD_MANIFEST" {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/{default/etcd,etcd.env} "$(etcd_configuration_file "$pid")")
  forced=$({ grep -His -d skip '^[^#]*force.new.cluster' -- "${files[@]}" || true; } |
    awk -F : 'tolower($0) !~ /force.new.cluster[=:" \047]*false/ { print $1 }')
  [ -z "$forced" ] || fail 'no force-new-cluster in the configuration of etcd' "it in $forced" 'remove it: at its next start, etcd would drop all other members'
  assert_same_settings "etcd on $THIS_HOST" cluster.etcd.flags "$running" "$(printf '%s\n' "$@" | etcd_without_defaults)" "${files[@]}"
}

# runtime_assert_responds
runtime_assert_responds() { crictl info > /dev/null || fail 'a response of the container runtime to crictl' 'the error above'; }

# etcd_assert_data_directory: the running member keeps its data where the spec has it.
etcd_assert_data_directory() {
  local pid
  pid=$("${PLAN_ETCD_RUNNER}_pid")
  etcd_assert_data_used_by "$pid" cluster.etcd.dataDir
}

# etcd_assert_absent: this machine has no etcd, and no data of one.
etcd_assert_absent() {
  local found
  found=$("${PLAN_ETCD_RUNNER}_leftovers")
  [ -z "$found" ] || fail 'no older etcd' "$found" "if it is not needed any more, set leftovers: remove for $THIS_HOST in the spec"
  assert_ports_free "$PLAN_ETCD_CLIENT_PORT" "$PLAN_ETCD_PEER_PORT"
  etcd_assert_no_data
}

# etcd_set_aside: stops an older etcd. Its data may be large, and is renamed on its own disk.
etcd_set_aside() {
  "${PLAN_ETCD_RUNNER}_retire" before-replank
  etcd_assert_data_unused
  if [ -e "$PLAN_ETCD_DATA_DIR/member" ]; then mv -T "$PLAN_ETCD_DATA_DIR/member" "$PLAN_ETCD_DATA_DIR/member.$(date -u +%Y%m%dT%H%M%SZ).before-replank"; fi
}

# etcd_backup_program PROGRAM CHECKSUM: saves a program that differs from the new one. Prints `same` if it does not differ.
etcd_backup_program() {
  [ -e "$PLAN_ETCD_BIN/$1" ] || return 0
  if [ "$(checksum "$PLAN_ETCD_BIN/$1")" = "$2" ]; then echo same; else save_once "$(backup_directory)/$1.before" cat "$PLAN_ETCD_BIN/$1"; fi
}

# etcd_copy_programs MEMBER NAME PROGRAM...: on the workstation.
etcd_copy_programs() {
  local program sum state
  for program in "${@:3}"; do
    sum=$(on_machine "$1" checksum "$PLAN_ETCD_BIN/$program")
    state=$(on_machine "$2" etcd_backup_program "$program" "$sum")
    [ "$state" = same ] || copy_file "$1" "$2" "$PLAN_ETCD_BIN/$program" 0755
  done
}

# etcd_restore_programs: the rollback of etcd_copy_programs.
etcd_restore_programs() {
  local program backup
  for program in etcd etcdctl; do
    backup=$(backup_directory)/$program.before
    [ -e "$backup" ] || continue
    place_file "$backup" "$PLAN_ETCD_BIN/$program" 0755
    mark_restored "$backup"
  done
}

# etcd_assert_same_version MEMBER NAME MINIMUM PROGRAM ARGUMENT: on the workstation.
etcd_assert_same_version() {
  local theirs ours
  theirs=$(on_machine "$1" "$PLAN_ETCD_BIN/$4" "$5" | sed -n 1p)
  ours=$(on_machine "$2" "$PLAN_ETCD_BIN/$4" "$5" | sed -n 1p)
  [ "$theirs" = "$ours" ] || fail "$theirs on $2, as on $1" "$ours"
  is_at_least "${ours##* }" "$3" || fail "etcd $3 or later" "${ours##* }"
}

# etcd_assert_can_start PROGRAM: the data directory is empty, unless an earlier attempt of this step has started the member.
etcd_assert_can_start() {
  if "${PLAN_ETCD_RUNNER}_was_started"; then echo 'an earlier attempt of this step has started etcd'; return; fi
  etcd_assert_no_data
  assert_programs "$PLAN_ETCD_BIN/$1"
}

# etcd_create_data_directory
etcd_create_data_directory() { install -d -o "$PLAN_ETCD_USER" -g "$(id -gn "$PLAN_ETCD_USER")" -m 0700 "$PLAN_ETCD_DATA_DIR"; }

# etcd_add_member NAME MEMBERS MEMBER_NAME [--learner]: does nothing if it is registered already. The v2 client has no option for the URL.
etcd_add_member() {
  local state option=--peer-urls= deadline=$((SECONDS + 120))
  [ "$PLAN_ETCD_CLIENT" = etcd ] || option=''
  while :; do
    state=$(etcd_member_state "$1" "$2")
    [ -z "$state" ] || break
    etcd_try_change "$deadline" "$2" add "${@:3}" "$option$(etcd_url "$1" "$PLAN_ETCD_PEER_PORT")"
  done
}

# etcd_promote_member NAME MEMBERS: etcd refuses that until the learner has caught up.
etcd_promote_member() {
  local state deadline=$((SECONDS + 600))
  while :; do
    state=$(etcd_member_state "$1" "$2")
    case $state in
      *' started false') return 0 ;;
      *' started true') etcd_try_change "$deadline" "$2" promote "${state%% *}" ;;
      '') fail "the etcd member of $1" 'none' ;;
      *) [ "$SECONDS" -lt "$deadline" ] || fail "the etcd member of $1 to start within 10 minutes" "$state"; sleep 5 ;;
    esac
  done
}

# etcd_undo_start MEMBERS: removes what this step has started in this run, and nothing else.
etcd_undo_start() {
  etcd_assert_not_member "$THIS_HOST" "$1"
  "${PLAN_ETCD_RUNNER}_undo_start"
}

# etcd_uninstall MEMBERS: a removed member that starts by accident can form a separate, empty cluster.
etcd_uninstall() {
  etcd_assert_not_member "$THIS_HOST" "$1"
  "${PLAN_ETCD_RUNNER}_retire" removed-by-replank
  etcd_delete_data
}
