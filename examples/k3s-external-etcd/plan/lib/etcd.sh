# shellcheck shell=bash
# Membership and data of etcd, with the v3 API. These run on a member. A member is identified by the peer URL of its machine.

# etcd_url NAME PORT
etcd_url() { echo "$PLAN_ETCD_SCHEME://$(machine_host "$1"):$2"; }

# etcd_urls NAMES PORT: with commas between them.
etcd_urls() {
  local name urls=''
  for name in ${1//,/ }; do urls+=,$(etcd_url "$name" "$2"); done
  echo "${urls#,}"
}

# etcd_file PATH: prints the path of a certificate or key on this machine.
etcd_file() { echo "${1//\{machine\}/$THIS_HOST}"; }

# etcd_ctl NAMES ARGUMENT...: etcdctl with these members as endpoints. It refuses an option that is also in its environment.
etcd_ctl() {
  local prefix='' options=(--command-timeout=10s "--endpoints=$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")")
  if [ -n "$PLAN_ETCD_CA" ]; then
    options+=("--cacert=$(etcd_file "$PLAN_ETCD_CA")" "--cert=$(etcd_file "$PLAN_ETCD_CLIENT_CERT")" "--key=$(etcd_file "$PLAN_ETCD_CLIENT_KEY")")
  fi
  if [ ! -e "$PLAN_ETCD_BIN/etcdctl" ]; then echo "expected etcdctl in $PLAN_ETCD_BIN, found none; copy it there from the release of the cluster" >&2; fi
  # Releases before 3.4 need the variable, and 3.6 warns about it at each call. etcdutl came with 3.5.
  if [ -e "$PLAN_ETCD_BIN/etcdutl" ]; then prefix=UNUSED_; fi
  env -i "${prefix}ETCDCTL_API=3" "$PLAN_ETCD_BIN/etcdctl" "${options[@]}" "${@:2}"
}

# etcd_members MEMBERS: prints the member list. PLAN_ETCD_CLIENT selects this and etcd_ctl, or their counterparts in etcd2.sh.
etcd_members() { etcd_ctl "$1" member list; }

# etcd_member_state NAME MEMBERS: prints the ID, `started` or `unstarted`, and whether it is a learner; nothing if it is no member.
etcd_member_state() {
  local list
  list=$("${PLAN_ETCD_CLIENT}_members" "$2") || fail 'the member list of etcd' 'the error above'
  [ -n "$list" ] || fail 'the member list of etcd' 'no output'
  awk -F ', ' -v url="$(etcd_url "$1" "$PLAN_ETCD_PEER_PORT")" '$4 == url { print $1, $2, $6 }' <<< "$list"
}

# etcd_status_field MEMBERS FIELD: prints the distinct values of a field of `endpoint status`.
etcd_status_field() { etcd_ctl "$1" endpoint status -w fields | awk -F ' : ' -v name="\"$2\"" '$1 == name { gsub(/"/, "", $2); print $2 }' | sort -u; }

# etcd_assert_not_member NAME MEMBERS
etcd_assert_not_member() {
  local list
  list=$("${PLAN_ETCD_CLIENT}_members" "$2")
  case $list in
    '') fail 'the member list of etcd' 'no output' ;;
    *"//$(machine_host "$1"):$PLAN_ETCD_PEER_PORT"[!0-9]*) fail "$1 not to be an etcd member" 'it in the member list' ;;
  esac
}

# etcd_assert_voters MEMBERS [IGNORED]: MEMBERS are started voters. No other member is registered, except IGNORED: the machine that joins or leaves,
# and failed ones.
etcd_assert_voters() {
  local found
  found=$("${PLAN_ETCD_CLIENT}_members" "$1" |
    awk -F ', ' -v expected="$(etcd_urls "$1" "$PLAN_ETCD_PEER_PORT")" -v ignored=",$(etcd_urls "${2:-}" "$PLAN_ETCD_PEER_PORT")," '
      BEGIN { split(expected, list, ","); for (i in list) missing[list[i]] = 1 }
      !($4 in missing) { if (!index(ignored, "," $4 ",")) print "the unknown member " $1 " at " $4; next }
      $2 == "started" && NF == 5 { if (!is_old++) print "a member list without learners: plans need etcd and etcdctl 3.4 or later"; $6 = "false" }
      $2 != "started" || $6 != "false" { print "the " ($2 != "started" ? "unstarted member " : "learner ") $1 " at " $4 }
      { delete missing[$4] }
      END { for (url in missing) print "no member at " url }')
  [ -z "$found" ] || fail "the started etcd voters $1" "$found"
}

# etcd_assert_healthy MEMBERS [IGNORED]: the check before every membership change. The voters are of one cluster, healthy and without alarms.
etcd_assert_healthy() {
  local found
  etcd_assert_voters "$@"
  etcd_ctl "$1" endpoint health || fail "healthy etcd members on $1" 'the errors above'
  found=$(etcd_status_field "$1" ClusterID)
  [ "$(wc -w <<< "$found")" = 1 ] || fail 'one etcd cluster ID' "${found:-none}"
  found=$(etcd_ctl "$1" alarm list)
  [ -z "$found" ] || fail 'no etcd alarm' "$found" 'remove its cause, then run etcdctl alarm disarm'
}

# etcd_assert_writable MEMBERS [IGNORED]: the check after every membership change. A member with a smaller quota raises its alarm at the first write,
# and etcd refuses the second.
etcd_assert_writable() {
  local key=replank/$PLAN_MIGRATION
  etcd_assert_healthy "$@"
  { etcd_ctl "$1" put "$key" "$PLAN_STEP" && etcd_ctl "$1" put "$key" "$PLAN_STEP" && etcd_ctl "$1" del "$key"; } > /dev/null ||
    fail 'etcd to accept writes' 'the error above'
  etcd_assert_healthy "$@" > /dev/null
}

# etcd_database_size: prints the KiB of the database of the member on this machine, which is the size of a snapshot.
etcd_database_size() { if [ -e "$PLAN_ETCD_DATA_DIR/member/snap/db" ]; then du -kL "$PLAN_ETCD_DATA_DIR/member/snap/db" | cut -f 1; else echo 0; fi; }

# etcd_assert_snapshot_space KIB COUNT: for that many snapshots of a database that grows by a quarter. etcd often has the same disk, and 128 MiB stay
# free for its write-ahead log.
etcd_assert_snapshot_space() {
  local directory
  directory=$(backup_directory)
  while [ ! -d "$directory/" ]; do directory=${directory%/*}; done
  assert_free_space "$directory/" "$(($1 * $2 * 5 / 4 + 131072))" 'etcd snapshots'
}

# etcd_check_snapshot_space MEMBER NAMES: on the workstation. A member keeps the first snapshot and the newest, and writes the next beside them.
etcd_check_snapshot_space() {
  local size name
  size=$(on_machine "$1" etcd_database_size)
  assert_number "the size of the etcd database on $1" "$size"
  for name in ${2//,/ }; do soft with_prefix "on $name: " on_machine "$name" etcd_assert_snapshot_space "$size" 3; done
}

# etcd_snapshot [FILE]: takes a snapshot from the member on this machine. Without FILE, it is the one before a membership change, and replaces the last.
etcd_snapshot() {
  local size old file=${1:-$(backup_directory)/etcd-before-${PLAN_STEP//\//.}.db}
  install -d -m 0700 "$(backup_directory)"
  rm -f "$(backup_directory)"/etcd-*.part
  size=$(etcd_database_size)
  etcd_assert_snapshot_space "$size" 1
  etcd_ctl "$THIS_HOST" --command-timeout=300s snapshot save "$file.part" || fail "an etcd snapshot in $file" 'the error above'
  chmod 0600 "$file.part"
  mv -f "$file.part" "$file"
  for old in "$(backup_directory)"/etcd-before-*.db; do if [ -z "${1:-}" ] && [ "$old" != "$file" ]; then rm -f "$old"; fi; done
}

# etcd_try_change DEADLINE MEMBERS ARGUMENT...: tries `etcdctl member ...` once, and waits if etcd refuses it for now. A member counts as connected
# five seconds after the last change. One that is added in the second of its removal gets the same ID, and is not found.
# The v2 client reports a refusal as `unavailable or misconfigured`.
etcd_try_change() {
  local message
  if message=$("${PLAN_ETCD_CLIENT}_ctl" "$2" member "${@:3}" 2>&1); then return; fi
  case $message in
    *'unhealthy cluster'* | *'member not found'* | *'in sync with leader'* | *'timed out'* | *'deadline exceeded'* | *misconfigured* | *timeout*)
      if [ "$SECONDS" -lt "$1" ]; then echo "waiting: ${message##*$'\n'}" >&2; sleep 5; return; fi ;;
  esac
  fail "etcd to accept member ${*:3}" "${message##*$'\n'}"
}

# etcd_remove_member NAME MEMBERS: does nothing if it is removed already.
etcd_remove_member() {
  local state deadline=$((SECONDS + 120))
  while :; do
    state=$(etcd_member_state "$1" "$2")
    [ -n "$state" ] || break
    etcd_try_change "$deadline" "$2" remove "${state%% *}"
  done
  echo "$1 is not an etcd member"
}

# etcd_move_leader NAME MEMBERS SUCCESSOR: moves the leadership away from NAME. Removing the leader stops all writes for about seven seconds.
etcd_move_leader() {
  local leader successor deadline=$((SECONDS + 60))
  while :; do
    leader=$({ etcd_ctl "$2,$1" endpoint status -w fields 2> /dev/null || true; } |
      awk -F ' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member "" == leader "") print $2 }')
    if [ -n "$leader" ] && [ "$leader" != "$(etcd_url "$1" "$PLAN_ETCD_CLIENT_PORT")" ]; then echo "the leader is $leader"; return; fi
    [ "$SECONDS" -lt "$deadline" ] || fail "another etcd leader than $1 within a minute" "${leader:-no leader}"
    successor=$(etcd_member_state "$3" "$2")
    if [ -n "$leader" ]; then etcd_ctl "$1" move-leader "${successor%% *}" || true; fi
    sleep 2
  done
}

# etcd_assert_same_data MEMBERS: all have the same hash of their keys up to one revision.
etcd_assert_same_data() {
  local revision hashes
  revision=$(etcd_status_field "$1" Revision | sort -n | sed -n 1p)
  hashes=$(etcd_ctl "$1" endpoint hashkv --rev="$revision")
  echo "$hashes"
  [ "$(cut -d , -f 2 <<< "$hashes" | sort -u | wc -w)" = 1 ] || fail "one hash of all etcd members at revision $revision" 'the hashes above'
}

# etcd_assert_safe_version MEMBERS [accepted]: from etcd's CHANGELOG-3.5. 3.5.0 revives removed members (pull 13348); the spec can accept that risk.
# Up to 3.5.2 a killed member can lose writes (pull 13908). Up to 3.5.25 an upgrade to 3.6 can undo membership changes.
etcd_assert_safe_version() {
  local version versions
  versions=$(etcd_status_field "$1" Version)
  [ -n "$versions" ] || fail 'the etcd version in endpoint status' 'none'
  for version in $versions; do
    case $version in
      3.5.0 | 3.5.0[-+]*)
        [ -n "${2:-}" ] || fail 'an etcd version that does not revive removed members' "$version" 'upgrade to 3.5.3 or later first'
        echo "etcd $version can revive removed members when it restarts: check the member list after each restart" ;;
      3.5.[12] | 3.5.[12][-+]*) echo "etcd $version may lose writes of a member that is killed under load: upgrade it to 3.5.3 or later soon" ;;
      3.5.? | 3.5.1? | 3.5.2[0-5]) echo "upgrade etcd $version to 3.5.26 or later before 3.6, which may otherwise undo membership changes" ;;
    esac
  done
}

# etcd_assert_registered MEMBERS NAME=PEER_URL...: new members are given these names and URLs.
etcd_assert_registered() {
  local member registered
  registered=$("${PLAN_ETCD_CLIENT}_members" "$1" | awk -F ', ' '{ print $3 "=" $4 }')
  for member in "${@:2}"; do
    grep -qxF -e "$member" <<< "$registered" ||
      fail "the etcd member $member" "$registered" 'correct cluster.etcd.memberNames, cluster.etcd.peerPort or the address in the spec'
  done
}

# etcd_assert_snapshot_tool: from 3.6 on, `snapshot status` is only in etcdutl (CHANGELOG-3.6, pull 13809).
etcd_assert_snapshot_tool() {
  [ -x "$PLAN_ETCD_BIN/etcdutl" ] || grep -q 'snapshot status' <<< "$(ETCDCTL_API=3 "$PLAN_ETCD_BIN/etcdctl" help 2>&1)" ||
    fail 'a program that checks snapshots' 'none' "put etcdutl of the running etcd release into $PLAN_ETCD_BIN"
}

# etcd_check MEMBERS FAILED [accepted]: the preconditions of the backup, for `run.sh check`.
etcd_check() {
  etcd_assert_healthy "$1" "$2"
  soft etcd_assert_safe_version "$1" "${3:-}"
  soft etcd_assert_same_data "$1"
  etcd_assert_snapshot_tool
}

# etcd_assert_snapshot FILE
etcd_assert_snapshot() {
  local program=$PLAN_ETCD_BIN/etcdutl
  [ -x "$program" ] || program=$PLAN_ETCD_BIN/etcdctl
  ETCDCTL_API=3 "$program" snapshot status "$1" -w table | grep -A 3 'TOTAL KEYS' || fail "a valid snapshot in $1" 'the error above'
}

# etcd_back_up: takes the snapshot at the start of a migration, and checks it.
etcd_back_up() {
  local file old
  file=$(backup_directory)/etcd-$(date -u +%Y%m%dT%H%M%SZ).db
  etcd_snapshot "$file"
  etcd_assert_snapshot "$file"
  ln -sfn "$file" "$(backup_directory)/etcd-latest.db"
  for old in "$(backup_directory)"/etcd-[0-9]*Z.db; do if [ "$old" != "$file" ]; then rm -f "$old"; fi; done
}

# etcd_fetch_snapshot NAME [FILE]: on the workstation.
etcd_fetch_snapshot() { save_output "$(record_directory)/${2:-etcd-latest.db}" on_machine "$1" cat "$(backup_directory)/${2:-etcd-latest.db}"; }

# etcd_assert_snapshot_fetched NAME [FILE]: on the workstation.
etcd_assert_snapshot_fetched() {
  local theirs ours
  theirs=$(on_machine "$1" checksum "$(backup_directory)/${2:-etcd-latest.db}")
  ours=$(checksum "$(record_directory)/${2:-etcd-latest.db}")
  [ "$theirs" = "$ours" ] || fail "the checksum $theirs for the copy of the snapshot" "$ours"
}
