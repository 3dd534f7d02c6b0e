# Converts the datastore of the only server from SQLite to embedded etcd.
title: {en: "Convert the datastore of {{ here.name }} from SQLite to etcd", zh: "将 {{ here.name }} 的数据存储从 SQLite 转换为 etcd"}
why:
  en: "No second server can join a server on SQLite. k3s stops, its database is backed up, and it starts once with `cluster-init`, which copies all objects into an embedded etcd. Pods keep running. If the copy fails, the step puts SQLite back by itself. etcd writes to the disk much more often than SQLite: an SD card is too slow for it."
  zh: "使用 SQLite 的 server 无法加入第二台 server。本步骤停止 k3s、备份其数据库，再以 `cluster-init` 启动一次，将所有对象复制到内嵌的 etcd。Pod 继续运行。复制失败时，本步骤会自行恢复 SQLite。etcd 写盘比 SQLite 频繁得多：SD 卡的速度不够。"
risk:
  en: "The API is unavailable until the copy is complete. Resource versions then begin again at a low number, so a program that watches the API can miss changes until it restarts. The step restarts {% if has_agents %}the agents and {% endif %}the workloads of `kube-system`. Restart your own operators, ingress controllers and GitOps tools after it."
  zh: "复制完成之前 API 不可用。之后资源版本号会从较小的值重新开始，watch API 的程序在重启之前可能漏掉变更。本步骤会重启{% if has_agents %}各 agent 和{% endif %} `kube-system` 的工作负载。请在本步骤之后重启你们自己的 operator、ingress 控制器和 GitOps 工具。"
preconditions:
  - note: {en: "The server has SQLite, room for a backup and for etcd, and the ports of etcd are free", zh: "该 server 使用 SQLite，有足够空间存放备份和 etcd，且 etcd 的端口空闲"}
    on: "{{ here.name }}"
    call: k3s_assert_convertible
    inAdvance: always
run:
  - note: {en: "Save the list of the cluster's objects", zh: "保存集群对象的清单"}
    on: workstation
    call: k3s_save_objects
    timeoutSeconds: 300
  - note: {en: "Stop k3s, back up its database, and let k3s copy it into etcd", zh: "停止 k3s，备份其数据库，并让 k3s 将其复制到 etcd"}
    on: "{{ here.name }}"
    call: k3s_convert_sqlite
    timeoutSeconds: 3000
  - note: {en: "Copy the backup to the workstation", zh: "将备份复制到操作机"}
    on: workstation
    call: k3s_fetch_sqlite {{ here.name }}
    timeoutSeconds: 1800
  - note: {en: "All objects of the list still exist", zh: "清单中的对象全部仍然存在"}
    on: workstation
    call: k3s_assert_objects_kept
    timeoutSeconds: 120
    retryEverySeconds: 10
  - include: k3s/embedded/restart-watchers
verify:
  - note: {en: "etcd has one healthy member, and accepts writes", zh: "etcd 有一个健康的成员，且可以写入"}
    on: "{{ here.name }}"
    call: etcd_assert_writable {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Every kubelet renews its Lease", zh: "每个 kubelet 都在续约其 Lease"}
    on: workstation
    call: node_assert_all_report
    timeoutSeconds: 300
    retryEverySeconds: 10
rollback:
  - note: {en: "Stop k3s, delete the data of etcd, restore SQLite, and start k3s", zh: "停止 k3s，删除 etcd 的数据，恢复 SQLite 并启动 k3s"}
    on: "{{ here.name }}"
    call: k3s_restore_sqlite
    timeoutSeconds: 900
  - note: {en: "Put the list of objects aside", zh: "将对象清单移到一旁"}
    on: workstation
    call: k3s_forget_objects
  - include: k3s/embedded/restart-watchers
noWayBack:
  en: "The rollback restores SQLite as it was when k3s stopped: every change to the cluster since then is lost."
  zh: "回滚会把 SQLite 恢复到 k3s 停止时的状态：此后对集群的所有变更都会丢失。"
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
disruptions: apiUnavailable
trouble:
  - symptom: {en: "`expected k3s to copy SQLite into etcd`", zh: "`expected k3s to copy SQLite into etcd`（复制失败）"}
    action: {en: "The cluster runs on SQLite again, and has lost nothing. The log that the step printed has the cause. `cluster-init: false` in the configuration of k3s prevents the copy: remove it.", zh: "集群已恢复使用 SQLite，没有丢失数据。原因见本步骤打印的日志。k3s 配置中的 `cluster-init: false` 会阻止复制：请将其删除。"}
  - symptom: {en: "The step was interrupted, or the server has rebooted", zh: "步骤中途中断，或 server 已重启"}
    action: {en: "Do not start k3s yourself: after an incomplete copy it would serve an empty cluster. Run this step again, or its rollback.", zh: "请勿自行启动 k3s：复制不完整时它会以空集群启动。请重新执行本步骤，或执行其回滚。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Adding `--cluster-init` and restarting k3s. If the copy fails, systemd starts k3s again, which then finds etcd data, skips the copy, and serves an empty cluster."
  zh: "加上 `--cluster-init` 后直接重启 k3s。复制失败时 systemd 会再次启动 k3s，它发现已有 etcd 数据后会跳过复制，以空集群提供服务。"
