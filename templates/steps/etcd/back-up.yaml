# Takes a snapshot of etcd, checks it, and copies it to the workstation.
title: {en: Back up etcd, zh: 备份 etcd}
why:
  en: "There must be a snapshot that can be restored before the first membership change. It is taken from one member, checked, and copied to the workstation, because the machines that store it are the ones that are about to change."
  zh: "首次变更成员之前，必须有一份可恢复的快照。快照取自一个成员，校验后再复制到操作机（workstation），因为保存它的机器正是即将变更的机器。"
preconditions:
  - note: {en: "All members are voters and healthy{% if etcd.failed.count %}, except for the failed ones{% endif %}", zh: "{% if etcd.failed.count %}除已故障的成员外，{% endif %}所有成员都是投票成员且状态健康"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {% if etcd.failed.count %}
      {{ shell.voting(etcd.voters, '', etcd.failed) }}
      {% else %}
      {{ shell.settled(etcd.voters) }}
      {% endif %}
      etcdctl endpoint health
    expect: "{{ etcd.voters.count }} members, all voting and started"
    retryEverySeconds: 5
  - note: {en: "The etcd version can change members safely, and all members hold the same data", zh: "当前 etcd 版本可以安全地变更成员，且所有成员数据一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ store.sound() }}
      {{ store.alike(etcd.voters.count) }}
    expect: "{{ etcd.voters.count }} members, 1 hash"
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The members are registered with the names and addresses from the spec", zh: "成员注册的名称与地址与 spec 文件一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      registered=$(etcdctl member list | awk -F', ' '{ print $3 "=" $4 }')
      {{ runner.registered(etcd) }}
    expect: as the spec says
    retryEverySeconds: 5
  - each: compared
    note: {en: "{{ item.machine.name }} runs with the flags that new members will get", zh: "{{ item.machine.name }} 的运行参数与新成员将使用的参数一致"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {% if etcd.pod %}
      # The plan ends members by taking this file away, and looks for what is left of them with crictl.
      test -s {{ etcd.pod.manifest }} || { echo 'etcd does not run from {{ etcd.pod.manifest }} here, as the spec says' >&2; exit 1; }
      crictl info > /dev/null || { echo 'the container runtime does not answer to crictl' >&2; exit 1; }
      {% endif %}
      {{ runner.pid(etcd) }}
      {{ runner.agrees(etcd, item, own_settings) }}
    expect: runs as the spec says
  - each: leaving
    note: {en: "The data of {{ item.machine.name }} is in the directory from the spec, where it will be deleted later", zh: "{{ item.machine.name }} 的数据位于 spec 文件中写明的目录，之后会从该目录删除"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ runner.pid(etcd) }}
      {{ runner.data_is_known(etcd) }}
    expect: its data lies in
  - note: {en: "This machine has a program that can check a snapshot", zh: "本机有可以校验快照的程序"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ store.readable(etcd) }}
    expect: a snapshot can be read
run:
  - note: {en: "Take a snapshot and check it", zh: "创建快照并校验"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      file=/var/backups/replank/{{ migration }}/etcd-$(date -u +%Y%m%dT%H%M%SZ).db
      {{ own_ctl | replace('--command-timeout=10s', '--command-timeout=300s') }} --endpoints='{{ member.client_url }}' snapshot save "$file"
      chmod 0600 "$file"
      {{ store.status(etcd, '"$file"') }}
      ln -sfn "$file" /var/backups/replank/{{ migration }}/etcd-latest.db
    timeoutSeconds: 600
    expect: TOTAL KEYS
  - note: {en: "Copy it to the workstation", zh: "复制到操作机"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      {{ here.ssh }} '{{ here.sudo }}cat /var/backups/replank/{{ migration }}/etcd-latest.db' </dev/null > "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db.part"
      mv "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db.part" "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db"
    timeoutSeconds: 600
verify:
  - note: {en: "Both copies are identical", zh: "两份快照一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ here.ssh }} '{{ here.sudo }}sha256sum /var/backups/replank/{{ migration }}/etcd-latest.db' </dev/null | cut -d ' ' -f 1)
      ours=$(sha256sum < "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db" | cut -d ' ' -f 1)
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
    action: {en: "New members would run with other settings. With a smaller quota, for example, all writes stop once it is used up. Nothing has been changed yet: correct `cluster.etcd.flags` in the spec, compile the plan again, and start with the new plan.", zh: "新成员会以不同的参数运行；例如 quota 变小后，一旦写满，整个集群都无法写入。尚未变更任何内容：请更正 spec 文件中的 `cluster.etcd.flags`，重新生成计划，再按新计划执行。"}
  - symptom: {en: "`nothing here can read a snapshot`", zh: "`nothing here can read a snapshot`"}
    action: {en: "etcdctl v3.6 and later cannot check a snapshot; etcdutl can, and is in the same release archive of etcd. Copy it to {{ etcd.bin }} on {{ here.name }}, and start this step again.", zh: "etcd v3.6 及以上版本的 etcdctl 已无法校验快照，需使用同一发布包中的 etcdutl。请将它复制到 {{ here.name }} 的 {{ etcd.bin }}，然后重新执行本步骤。"}
  - symptom: {en: "`lets members come back that were removed`, or the hashes differ", zh: "`lets members come back that were removed`，或哈希不一致"}
    action: {en: "Nothing has been changed yet. Upgrade etcd first, one member at a time. If the hashes still differ at the same revision, a member has lost writes: find the member whose hash matches no other, and replace it before you do anything else.", zh: "尚未变更任何内容。请先逐个成员升级 etcd。若同一修订版本下哈希始终不一致，说明某个成员丢失了写入：找出与其他成员都不一致的那个，先更换它，再做其他操作。"}
  - symptom: {en: "`snapshot status` reports a hash mismatch, or the disk is full", zh: "`snapshot status` 报告校验不符，或磁盘已满"}
    action: {en: "Free some disk space and run this step again. Do not continue without a snapshot that has passed the check.", zh: "请清理磁盘空间，然后重新执行本步骤。没有通过校验的快照，不得继续。"}
pause: {en: "Yes, for as long as you like. If more than an hour passes, take the snapshot again.", zh: "可以，时间不限。若超过一小时，请重新创建快照。"}
unlike:
  en: "Backing up the databases of the applications, but not etcd. If etcd then loses its data, every object of the cluster is lost."
  zh: "只备份业务数据库，不备份 etcd。一旦 etcd 数据丢失，集群中的所有对象都会丢失。"
