# The control plane stays, and its API server switches to other etcd members.
title: {en: "Point the API server of {{ here.name }} to other etcd members", zh: "将 {{ here.name }} 的 API server 指向其他 etcd 成员"}
why:
  en: "Its API server uses etcd members that will be removed, and switches to {{ datastore }}. Its units and addresses are written again from the spec, after a check that the spec leaves nothing out, and the API server restarts. The controllers keep running: the API is unavailable for a few seconds, and a node counts as lost only after {{ systemd.grace }}."
  zh: "其 API server 使用的 etcd 成员即将下线，现改用 {{ datastore }}。先确认 spec 文件没有遗漏，再按 spec 文件重写 unit 与地址，并重启 API server。控制器继续运行：API 只中断数秒，而节点失联 {{ systemd.grace }} 后才会被判为异常。"
preconditions:
  - each: systemd.components
    note: {en: "{{ item.unit }} runs with the flags from the spec", zh: "{{ item.unit }} 的运行参数与 spec 文件一致"}
    on: "{{ here.name }}"
    call: binaries_assert_flags {{ item.unit }} stays {{ item.address_flag }} {{ item.flags | map('quoted') | join(' ') }}
  - note: {en: "The units have no drop-ins, which would apply to the new units too", zh: "各 unit 没有 drop-in 文件，否则它们也会作用于新的 unit"}
    on: "{{ here.name }}"
    call: binaries_assert_no_drop_ins {{ systemd.units | join(' ') }}
  - note: {en: "The etcd members can be reached from here", zh: "本机可以连接各 etcd 成员"}
    on: "{{ here.name }}"
    call: binaries_assert_reach_etcd {{ datastore_members | names }}
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current files", zh: "备份现有文件"}
    on: "{{ here.name }}"
    call: binaries_backup_units {{ systemd.units | join(' ') }}
  - ship: kube-apiserver.service
  - ship: kube-apiserver.env
  - ship: kube-controller-manager.service
  - ship: kube-controller-manager.env
  - ship: kube-scheduler.service
  - ship: kube-scheduler.env
  - when: systemd.proxy
    ship: kube-proxy.service
  - when: systemd.proxy
    ship: kube-proxy.env
  - when: systemd.flannel
    ship: flanneld.service
  - when: systemd.flannel
    ship: flanneld.env
  - note: {en: "Restart the API server{% if systemd.flannel %}, then flannel{% endif %}; the other components keep running", zh: "重启 API server{% if systemd.flannel %}，再重启 flannel{% endif %}；其他组件继续运行"}
    on: "{{ here.name }}"
    call: binaries_apply_units {{ systemd.units | join(',') }} {{ api.url | quoted }} {{ systemd.api }} {{ systemd.flannel or '' }}
    timeoutSeconds: 600
verify:
  - note: {en: "The API server runs with the new list of etcd members", zh: "API server 已使用新的 etcd 成员列表运行"}
    on: "{{ here.name }}"
    call: binaries_assert_etcd_servers {{ systemd.api }} {{ datastore_members | names }}
  - note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    call: binaries_assert_api_reads_etcd
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - on: "{{ here.name }}"
    call: binaries_restore_units {{ systemd.units | join(',') }} {{ api.url | quoted }} {{ systemd.api }} {{ systemd.flannel or '' }}
    timeoutSeconds: 600
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "A flag is set here and not in the spec (`not in the spec`), or the other way round (`only in the spec`)", zh: "本机设置了 spec 文件中没有的参数（`not in the spec`），或相反（`only in the spec`）"}
    action: {en: "Nothing has been changed. Correct `flags` in the spec, and compile the plan again; otherwise the new unit would not have the current flags.", zh: "尚未变更任何内容。请更正 spec 文件中的 `flags`，重新生成计划；否则新 unit 的参数会与现在不同。"}
  - symptom: {en: "The API server does not become ready (`expected a ready API at … within 2 minutes`)", zh: "API server 无法就绪（`expected a ready API at … within 2 minutes`）"}
    action: {en: "Run the rollback, then read `journalctl -u {{ systemd.api }}`.", zh: "执行回滚，再查看 `journalctl -u {{ systemd.api }}`。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
