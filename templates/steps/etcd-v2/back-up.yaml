# Copies the data of etcd's v2 API, and copies that backup to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a backup that can be restored before the first membership change. This cluster keeps its data in the v2 API, which a snapshot of the v3 API does not include. The data is therefore copied with `etcdctl backup`, and also saved as plain JSON, so that you can read what it contains."
  zh: "首次变更成员之前，必须有一份可恢复的备份。本集群的数据保存在 v2 API 中，而 v3 API 的快照不包含这些数据，因此使用 `etcdctl backup` 备份；同时另存一份 JSON，便于查看内容。"
preconditions:
  - note: {en: "All members are voters and healthy", zh: "所有成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      {% if etcd.failed.list %}
      {{ members.answering(etcd.voters, etcd.failed) }}
      {% else %}
      {{ members.settled(etcd.voters) }}
      {{ members.healthy() }}
      {% endif %}
    expect: "{{ etcd.voters.count }} members, all voting and started"
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The members are registered with the names and addresses from the spec", zh: "成员注册的名称与地址与 spec 文件一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      registered=$(etcdctl member list | sed -n 's/.* name=\([^ ]*\) peerURLs=\([^ ]*\).*/\1=\2/p')
      {{ runner.registered(etcd) }}
    expect: as the spec says
    retryEverySeconds: 5
  - each: compared
    note: {en: "{{ item.machine.name }} runs with the flags that new members will get", zh: "{{ item.machine.name }} 的运行参数与新成员将使用的参数一致"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ runner.pid(etcd) }}
      {% if own_flags %}
      # The new members run these programs with these flags, and would be registered before they fail to start.
      help=$({{ etcd.bin }}/etcd --help 2>&1 || true)
      {% for flag in own_flags %}
      grep -Eq -e '--{{ flag }}( |$)' <<< "$help" || { echo 'this etcd does not know --{{ flag }}, which the spec has under etcd.flags' >&2; exit 1; }
      {% endfor %}
      {% endif %}
      {{ runner.agrees(etcd, item, own_settings) }}
    expect: runs as the spec says
  - each: leaving
    note: {en: "The data of {{ item.machine.name }} is in the directory from the spec, where it is backed up and later deleted", zh: "{{ item.machine.name }} 的数据位于 spec 文件中写明的目录，备份与之后的删除都在该目录进行"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ runner.pid(etcd) }}
      {{ runner.data_is_known(etcd) }}
    expect: its data lies in
run:
  - note: {en: "Copy the data", zh: "复制数据"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      copy=/var/backups/replank/{{ migration }}/etcd-v2
      rm -rf -- "$copy.part"
      {{ own_ctl | replace('timeout 30 ', 'timeout 300 ') }} backup --data-dir '{{ etcd.data_dir }}' --backup-dir "$copy.part"
      curl --globoff --silent --show-error --fail --max-time 300 -H 'Accept: application/json' '{{ member.client_url }}/v2/keys/?recursive=true&sorted=true&quorum=true' > "$copy.part/keys.json"
      test -s "$copy.part/member/wal/0000000000000000-0000000000000000.wal" || find "$copy.part/member/wal" -name '*.wal' -size +0 | grep -q .
      tar -C "$copy.part" -czf "$copy.tar.gz.part" .
      mv -f "$copy.tar.gz.part" "$copy.tar.gz"
      rm -rf -- "$copy.part"
      # All names are read before one is looked for: who stops listening early ends tar, and with it the command.
      names=$(tar -tzf "$copy.tar.gz")
      grep -q 'member/wal/.*[.]wal$' <<< "$names"
      echo 'the copy holds a log and the keys'
    timeoutSeconds: 900
    expect: the copy holds
  - note: {en: "Copy it to the workstation", zh: "复制到操作机"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      {{ here.ssh }} '{{ here.sudo }}cat /var/backups/replank/{{ migration }}/etcd-v2.tar.gz' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-v2.tar.gz.part"
      mv "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-v2.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-v2.tar.gz"
    timeoutSeconds: 600
verify:
  - note: {en: "Both copies are identical", zh: "两份备份一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ here.ssh }} '{{ here.sudo }}sha256sum /var/backups/replank/{{ migration }}/etcd-v2.tar.gz' </dev/null | cut -d ' ' -f 1)
      ours=$(sha256sum < "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-v2.tar.gz" | cut -d ' ' -f 1)
      [ "$theirs" = "$ours" ]
      echo "both copies: $ours"
    timeoutSeconds: 300
    expect: "both copies: [0-9a-f]{64}"
rollback:
  - note: {en: "Nothing in the cluster was changed; the copies may stay", zh: "集群未做任何变更，备份可以保留"}
    on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "A member runs with another flag or value than the spec has (`runs with this, and the spec does not say so`)", zh: "某成员的运行参数或取值与 spec 文件不同（`runs with this, and the spec does not say so`）"}
    action: {en: "New members would run with other settings. Without `enable-v2`, for example, etcd 3.4 and later do not serve the v2 API. Nothing has been changed yet: correct `cluster.etcd.flags` in the spec, compile the plan again, and start with the new plan.", zh: "新成员会以不同的参数运行；例如缺少 `enable-v2` 时，etcd 3.4 及以上版本不提供 v2 API。尚未变更任何内容：请更正 spec 文件中的 `cluster.etcd.flags`，重新生成计划，再按新计划执行。"}
  - symptom: {en: "The disk is full", zh: "磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a backup.", zh: "请清理磁盘空间，然后重新执行本步骤。没有备份，不得继续。"}
pause: {en: "Yes, for as long as you like. If more than an hour passes, make the backup again.", zh: "可以，时间不限。若超过一小时，请重新备份。"}
unlike:
  en: "Backing up this cluster with `etcdctl snapshot save`. Such a snapshot holds the data of the v3 API only, and none of the keys of this cluster."
  zh: "用 `etcdctl snapshot save` 备份本集群。这种快照只包含 v3 API 的数据，不包含本集群的任何键。"
