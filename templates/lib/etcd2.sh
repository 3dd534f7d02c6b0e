# shellcheck shell=bash
# etcd with the v2 API. These run on a member. PLAN_ETCD_CLIENT makes the membership functions of etcd.sh use etcd2_ctl and etcd2_members.

# etcd2_ctl NAMES ARGUMENT...: every release from 2.0 to 3.5 knows --peers. The options for time limits differ between them.
etcd2_ctl() { timeout 30 env -i ETCDCTL_API=2 "$PLAN_ETCD_BIN/etcdctl" --peers="$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")" "${@:2}"; }

# etcd2_get NAME PATH SECONDS: prints the response of one member.
etcd2_get() { curl --globoff --noproxy '*' --silent --show-error --fail --max-time "$3" "$(etcd_url "$1" "$PLAN_ETCD_CLIENT_PORT")$2"; }

# etcd2_members MEMBERS: prints the member list in the format of the v3 API. etcd 2.2 to 3.5 print `ID: name=N peerURLs=P clientURLs=C`, and
# `ID[unstarted]: peerURLs=P` for a member that never started.
etcd2_members() {
  etcd2_ctl "$1" member list | awk -v OFS=', ' '
    function field(key,  i) { for (i = 2; i <= NF; i++) if (index($i, key "=") == 1) return substr($i, length(key) + 2); return "" }
    NF {
      id = $1; sub(/[^0-9a-f].*/, "", id)
      state = $1 ~ /unstarted/ || field("clientURLs") !~ /^http/ ? "unstarted" : "started"
      print id, state, field("name"), field("peerURLs"), field("clientURLs"), "false"
    }'
}

# etcd2_assert_healthy MEMBERS [IGNORED]: as etcd_assert_healthy. Each member is queried alone: `cluster-health` queries all of them, and would wait
# for those that have failed (etcdctl/ctlv2/command/cluster_health.go).
etcd2_assert_healthy() {
  local name health
  etcd_assert_voters "$@"
  for name in ${1//,/ }; do
    health=$(etcd2_get "$name" /health 10) || true
    [[ $health == *true* ]] || fail "a healthy etcd member on $name" "${health:-the error above}"
  done
}

# etcd2_has_value NAME KEY VALUE: reads the member's own copy.
etcd2_has_value() { [[ $(etcd2_get "$1" "/v2/keys$2" 5 2> /dev/null) == *"\"value\":\"$3\""* ]]; }

# etcd2_assert_writable MEMBERS [IGNORED]: the check after every membership change. etcd accepts a write, and every member receives it.
etcd2_assert_writable() {
  local name key=/replank/$PLAN_MIGRATION value=$PLAN_STEP.$RANDOM
  etcd2_assert_healthy "$@"
  etcd2_ctl "$1" set "$key" "$value" > /dev/null || fail 'etcd to accept writes' 'the error above'
  for name in ${1//,/ }; do
    wait_until 60 2 etcd2_has_value "$name" "$key" "$value" || fail "the last write on $name within a minute" 'an older value, or none'
  done
}

# etcd2_delete_test_key MEMBERS: deletes what etcd2_assert_writable has written.
etcd2_delete_test_key() {
  local message
  message=$(etcd2_ctl "$1" rm --recursive /replank 2>&1) || [[ $message == *'Key not found'* ]] || fail 'etcd to delete /replank' "$message"
}

# etcd2_assert_flags NAMES [NAME=VALUE]...: as etcd_assert_flags, and the program has the flags with these NAMES. Otherwise a new member would be
# registered, and then fail to start.
etcd2_assert_flags() {
  local help flag
  help=$("$PLAN_ETCD_BIN/etcd" --help 2>&1 || true)
  for flag in ${1//,/ }; do
    grep -Eq -e "--$flag( |\$)" <<< "$help" || fail "an etcd that has the flag --$flag" 'one without it' 'correct cluster.etcd.flags in the spec'
  done
  etcd_assert_flags "${@:2}"
}

# etcd2_assert_client_url NAME MEMBERS: the member is registered with the client URL that its new unit has.
etcd2_assert_client_url() {
  local found expected
  expected=$(etcd_url "$1" "$PLAN_ETCD_CLIENT_PORT")
  found=$(etcd2_members "$2" | awk -F ', ' -v url="$(etcd_url "$1" "$PLAN_ETCD_PEER_PORT")" '$4 == url { print $5 }')
  [ "$found" = "$expected" ] || fail "the etcd member of $1 to have the client URL $expected" "${found:-none}"
}

# etcd2_save_keys FILE: saves all keys as JSON.
etcd2_save_keys() {
  save_output "$1" etcd2_get "$THIS_HOST" "/v2/keys/?recursive=true&sorted=true&quorum=true" 300
  assert_files "$1"
}

# etcd2_snapshot: saves all keys before a membership change.
etcd2_snapshot() { etcd2_save_keys "$(backup_directory)/etcd-before-${PLAN_STEP//\//.}.json"; }

# etcd2_back_up: archives the output of `etcdctl backup` and the keys, at the start of a migration.
etcd2_back_up() {
  local copy names
  copy=$(backup_directory)/etcd-v2
  install -d -m 0700 "$(backup_directory)"
  delete_tree "$copy.part"
  timeout 300 env -i ETCDCTL_API=2 "$PLAN_ETCD_BIN/etcdctl" backup --data-dir "$PLAN_ETCD_DATA_DIR" --backup-dir "$copy.part" ||
    fail "a copy of $PLAN_ETCD_DATA_DIR" 'the error above'
  etcd2_save_keys "$copy.part/keys.json"
  [ -n "$(find "$copy.part/member/wal" -name '*.wal' -size +0)" ] || fail "a write-ahead log in $copy.part" 'none, or an empty one'
  save_output "$copy.tar.gz" tar -C "$copy.part" -czf - .
  delete_tree "$copy.part"
  names=$(tar -tzf "$copy.tar.gz")
  grep -q 'member/wal/.*[.]wal$' <<< "$names" || fail "a write-ahead log in $copy.tar.gz" 'none'
}

# etcd2_leader MEMBERS: prints the machine of the leader, or nothing. `member list` shows the leader only from etcd 2.3 on (etcdctl/command,
# actionMemberList), so each member is queried for its own state.
etcd2_leader() {
  local name leader=''
  for name in ${1//,/ }; do
    if [[ $(etcd2_get "$name" /v2/stats/self 5 2> /dev/null || true) == *'"state":"StateLeader"'* ]]; then leader=$name; fi
  done
  echo "$leader"
}

# etcd2_give_up_leadership MEMBERS: the v2 API cannot move the leader. The member on this machine is restarted until another one is elected.
etcd2_give_up_leadership() {
  local leader deadline=$((SECONDS + 120))
  while :; do
    leader=$(etcd2_leader "$1")
    if [ -n "$leader" ] && [ "$leader" != "$THIS_HOST" ]; then echo "the leader is $leader"; return; fi
    [ "$SECONDS" -lt "$deadline" ] || fail "another etcd leader than $THIS_HOST within 2 minutes" "${leader:-no leader}"
    if [ -n "$leader" ]; then unit_restart etcd; fi
    sleep 5
  done
}

# etcd2_keys NAME: prints the member's own copy, one key per line: name, value and index of the last write. A quote inside a value is escaped.
etcd2_keys() {
  etcd2_get "$1" '/v2/keys/?recursive=true&sorted=true' 60 | sed -e 's/,"expiration":"[^"]*","ttl":[0-9]*//g' -e 's/{"key":/\n&/g' |
    sed -n '/"value":/{ s/,"createdIndex":.*//; p; }' | sort
}

# etcd2_assert_same_data MEMBERS: reads the members in a circle, so that each is the last of one round. A key of the last member must be on all
# others, unless it was written after the first member of that round was read.
etcd2_assert_same_data() {
  local members name copies=() first other index settled missing
  export LC_ALL=C
  IFS=, read -r -a members <<< "$1"
  for name in "${members[@]}" "${members[@]:0:${#members[@]}-1}"; do
    settled=$(etcd2_keys "$name")
    copies+=("$settled")
  done
  for first in "${!members[@]}"; do
    index=$(awk -F '"modifiedIndex":' '{ print $NF }' <<< "${copies[first]}" | sort -n | tail -n 1)
    settled=$(awk -F '"modifiedIndex":' -v known="$index" 'NF && $NF + 0 <= known + 0' <<< "${copies[first + ${#members[@]} - 1]}")
    [ -n "$settled" ] || fail 'keys that did not change during the comparison' 'none'
    for other in "${copies[@]:first:${#members[@]}}"; do
      missing=$(lines_without "$settled" "$other" | cut -c 1-200 | sed -n 1,5p)
      [ -z "$missing" ] || fail 'the same keys on all etcd members' "a member without $missing"
    done
  done
  echo "${#members[@]} members have the same $(grep -c . <<< "$settled") keys"
}
