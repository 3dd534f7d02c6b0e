# Updates the member list where a member that stays has it. Its unit is its own: if a unit made from the spec lost a setting, that would go unnoticed until
# the next boot.
title: {en: "Write the final member list into the etcd settings on {{ here.name }}", zh: "在 {{ here.name }} 的 etcd 配置中写入最终成员列表"}
why:
  en: "etcd reads `initial-cluster` and `initial-cluster-state` only when its data directory is empty. If they still contain `new` or list removed members then, the member may form a separate cluster or fail to start. This step therefore updates these two settings where {{ here.name }} has them: in its unit, or in a file that the unit reads. Everything else stays as it is: certificates, addresses, variables and the rest of the unit. The running process is not affected."
  zh: "etcd 只在数据目录为空时读取 `initial-cluster` 与 `initial-cluster-state`。届时若其中仍写着 `new` 或仍列着已移除的成员，该成员可能另起一个集群，或无法启动。因此本步骤只在 {{ here.name }} 现有的 unit 或该 unit 读取的文件中更新这两项，证书、地址、环境变量及 unit 的其他内容一律保持原样。运行中的进程不受影响。"
preconditions:
  - note: {en: "etcd runs from its systemd unit", zh: "etcd 由 systemd unit 运行"}
    on: "{{ here.name }}"
    call: unit_wait_active etcd 0
run:
  - note: {en: "Back up the files that hold the settings of etcd", zh: "备份 etcd 的各个配置文件"}
    on: "{{ here.name }}"
    call: etcd_list_backup
  - note: {en: "Write the final member list and the cluster state `existing` into these files; nothing restarts", zh: "将最终成员列表与集群状态 `existing` 写入这些文件；不重启任何服务"}
    on: "{{ here.name }}"
    call: etcd_list_write {{ member.name }} {{ initial_cluster }}
verify:
  - note: {en: "etcd will use the final member list at its next start, and keeps running now", zh: "etcd 下次启动时将使用最终成员列表；当前进程持续运行"}
    on: "{{ here.name }}"
    call: etcd_list_assert {{ initial_cluster }}
rollback:
  - note: {en: "Restore the previous files", zh: "恢复原来的配置文件"}
    on: "{{ here.name }}"
    call: etcd_list_restore
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`expected the final member list`, or `expected the cluster state existing`", zh: "`expected the final member list` 或 `expected the cluster state existing`"}
    action: {en: "The unit assembles this setting in a way that the plan does not recognize. This is not urgent, because etcd still starts from its data. In the place from which the unit takes them, set `initial-cluster` to `{{ initial_cluster }}` and `initial-cluster-state` to `existing`; then run this step again.", zh: "该 unit 以自己的方式拼接这项设置。不必着急：只要数据还在，etcd 就能照常启动。请在 unit 取值的位置将 `initial-cluster` 设为 `{{ initial_cluster }}`，将 `initial-cluster-state` 设为 `existing`，然后重新验证。"}
pause: {en: "Yes.", zh: "可以。"}
