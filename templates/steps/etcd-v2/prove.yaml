# Deletes the key that the plan wrote, and verifies that all members hold the same keys of the v2 API.
title: {en: "Verify that all etcd members hold the same data", zh: "确认所有 etcd 成员数据一致"}
why:
  en: "The one key that this plan wrote to etcd is deleted. Then all keys are read from each member's own copy, without quorum, and the results must be equal. The remaining lifetime of keys that expire is ignored, and so are keys that are written during the comparison. Each member is read last once, and every key that has not changed since the first member was read must exist on all members."
  zh: "先删除本计划写入 etcd 的唯一一个键。然后分别从每个成员的本地副本读取全部键（不要求 quorum），结果必须一致。比较时忽略会过期的键的剩余时间，以及比较期间写入的键。每个成员轮流最后被读取一次；自读取首个成员以来未变化的键，必须存在于所有成员上。"
preconditions:
  - note: {en: "All members are started voters", zh: "所有成员均已启动且为投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      {{ members.settled(etcd.voters) }}
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Delete the key that this plan wrote", zh: "删除本计划写入的键"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      if message=$(etcdctl rm --recursive '/replank' 2>&1); then echo 'the key is gone'; exit 0; fi
      case $message in *'Key not found'* | *'100'*) echo 'the key is gone' ;; *) echo "$message" >&2; exit 1 ;; esac
    expect: the key is gone
verify:
  - note: {en: "All members have the same keys", zh: "所有成员的键一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      export LC_ALL=C
      folder=$(mktemp -d)
      trap 'rm -rf -- "$folder"' EXIT
      # One key a line: what it is called, what it holds, and when it was written. A quote inside a value has a backslash before it.
      keys() {
        curl --globoff --silent --show-error --fail --max-time 60 "$1/v2/keys/?recursive=true&sorted=true" |
          sed -e 's/,"expiration":"[^"]*","ttl":[0-9]*//g' -e 's/{"key":/\n&/g' | sed -n '/"value":/{ s/,"createdIndex":.*//; p; }' | sort
      }
      asked=0
      while read -r url; do
        asked=$((asked + 1))
        keys "$url" > "$folder/$asked"
      done <<'MEMBERS'
      {% for m in etcd.voters.list %}
      {{ m.client_url }}
      {% endfor %}
      {% for m in etcd.voters.list[:-1] %}
      {{ m.client_url }}
      {% endfor %}
      MEMBERS
      for last in $(seq {{ etcd.voters.count }} "$asked"); do
        first=$((last - {{ etcd.voters.count }} + 1))
        # What was written after the first was asked may be missing there.
        known=$(sed 's/.*"modifiedIndex"://' "$folder/$first" | sort -n | tail -n 1)
        awk -v known="$known" '{ written = $0; sub(/.*"modifiedIndex":/, "", written) } written + 0 <= known + 0' "$folder/$last" > "$folder/rested"
        test -s "$folder/rested" || { echo 'no key has rested' >&2; exit 1; }
        for other in $(seq "$first" $((last - 1))); do
          missing=$(comm -23 "$folder/rested" "$folder/$other" | cut -c 1-200 | sed -n 1,5p)
          if [ -n "$missing" ]; then printf 'not the same at every member:\n%s\n' "$missing" >&2; exit 1; fi
        done
      done
      echo "{{ etcd.voters.count }} members, the same $(grep -c . "$folder/rested") keys"
    expect: "{{ etcd.voters.count }} members, the same"
    timeoutSeconds: 600
    retryEverySeconds: 2
rollback:
  - on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
trouble:
  - symptom: {en: "`not the same at every member` appears again and again", zh: "反复出现 `not the same at every member`"}
    action: {en: "A member may lag behind for a moment: run the command again after two seconds. If the message keeps appearing, stop here and do not clean up anything. Compare the output of `/v2/keys/?recursive=true` on each member.", zh: "某个成员可能暂时滞后：请隔两秒重新执行该命令。若仍持续出现，请立即停止，不要清理任何内容，并对比各成员 `/v2/keys/?recursive=true` 的输出。"}
pause: {en: "Yes.", zh: "可以。"}
