# Updates the unit of a member that stays. etcd ignores the member list once it has data, so nothing is restarted.
title: {en: "Write the final etcd unit on {{ here.name }}", zh: "在 {{ here.name }} 上写入最终的 etcd unit"}
why:
  en: "The unit must list the final members, say that the cluster exists, and start at boot. etcd reads the member list only when its data directory is empty; if the unit still says `new` or lists removed members then, the member may form a separate cluster or fail to start. The running process is not affected."
  zh: "unit 应列出最终成员、声明集群已存在，并随系统启动。etcd 只在数据目录为空时读取成员列表；届时若 unit 仍写着 `new` 或仍列着已移除的成员，该成员可能另起一个集群，或无法启动。运行中的进程不受影响。"
preconditions:
  - note: {en: "The member is registered with the name and addresses that the new unit has", zh: "成员注册的名称与地址与新的 unit 一致"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --peers='{{ etcd.voters.endpoints }}' "$@"; }
      etcdctl member list | awk '
        { line = $0 " " }
        index(line, " peerURLs={{ member.peer_url }} ") { found = index(line, " name={{ member.name }} ") && index(line, " clientURLs={{ member.client_url }} "); print }
        END { print (found ? "as described" : "the member is registered otherwise"); exit !found }'
    expect: as described
    retryEverySeconds: 5
  - note: {en: "Its data is in the directory that the new unit uses", zh: "数据目录与新的 unit 一致"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      pid=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
      # A file that is closed meanwhile is no failure.
      { find "/proc/$pid/fd" -lname '{{ etcd.data_dir }}/member/*' 2>/dev/null || true; } | grep -q .
      owner=$(stat -c %U '{{ etcd.data_dir }}/member')
      [ "$owner" = {{ etcd.user }} ] || { echo "its data belongs to $owner, and the new unit runs as {{ etcd.user }}" >&2; exit 1; }
      dropins=$(systemctl show -p DropInPaths etcd | cut -d = -f 2-)
      [ -z "$dropins" ] || { echo "these would go on changing the new unit: $dropins" >&2; exit 1; }
      echo 'its data lies in {{ etcd.data_dir }}'
    expect: its data lies in
run:
  - note: {en: "Back up the current unit", zh: "备份当前的 unit"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      kept=/var/backups/replank/{{ migration }}/etcd.service
      if [ ! -e "$kept" ]; then
        cp "$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)" "$kept.part"
        mv "$kept.part" "$kept"
      fi
  - ship: etcd.service
  - note: {en: "Reload systemd and enable the new unit; nothing restarts", zh: "让 systemd 重新加载并启用新的 unit；不重启任何服务"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      systemctl daemon-reload
      systemctl reenable etcd
verify:
  - note: {en: "The new unit is in place, and etcd keeps running", zh: "unit 已更新，etcd 持续运行"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      grep -q -- '--initial-cluster-state existing' "$(systemctl show -p FragmentPath etcd | cut -d = -f 2-)"
      systemctl is-enabled --quiet etcd
      systemctl is-active --quiet etcd
      echo 'enabled, active, and told that the cluster exists'
    expect: told that the cluster exists
rollback:
  - on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      kept=/var/backups/replank/{{ migration }}/etcd.service
      if [ ! -e "$kept" ]; then echo 'nothing to bring back: the unit was not touched'; exit 0; fi
      install -m 0644 "$kept" /etc/systemd/system/etcd.service
      systemctl daemon-reload
      {{ shell.brought_back('"$kept"') }}
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`the member is registered otherwise`, or its data is in another directory", zh: "`the member is registered otherwise`（成员注册信息不同），或数据在其他目录"}
    action: {en: "The spec does not match the etcd that is running (member name, ports, dataDir). Leave the unit on the machine as it is, correct the spec, and compile the plan again.", zh: "spec 文件与实际运行的 etcd 不符（成员名、端口或 dataDir）。不要改动机器上的 unit，请更正 spec 文件，重新生成计划。"}
pause: {en: "Yes.", zh: "可以。"}
