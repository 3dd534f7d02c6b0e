# Stops the old control plane permanently, then starts the new API server. In between, the API is not available.
title: {en: "Hand the API over from {{ from.name }} to {{ here.name }}", zh: "将 API 从 {{ from.name }} 切换到 {{ here.name }}"}
why:
  en: "Only one API server may write at a time. The controller manager and the scheduler stop first, so that no node is treated as lost while the nodes switch to the new API server. Then the old API server stops, and the new one starts. The controllers stay stopped until every node has connected to it. Running pods are not affected."
  zh: "同一时刻只能有一个 API server 写入。先停止控制器（controller-manager 与 scheduler），避免节点切换 API 期间被误判失联；再停止旧的 API server；最后启动新的。在所有节点都连上之前，控制器保持停止。运行中的 Pod 不受影响。"
risk:
  en: "The API is not available for some seconds between the stop of the old API server and the start of the new one. From here until phase `66-start-controllers`, no pods are scheduled, replaced or evicted. There is no hurry: the kubelet still restarts containers that exit on its own node."
  zh: "两条命令之间 API 不可用，持续数秒。从此刻到阶段 `66-start-controllers` 期间不会调度、替换或驱逐任何 Pod；不必着急，节点上异常退出的容器仍由其 kubelet 重启。"
preconditions:
  - note: {en: "The old API server responds, or this step was started before", zh: "旧的 API server 正常响应，或本步骤已开始过"}
    on: workstation
    call: binaries_assert_can_hand_over {{ from.name }} {{ from_url | quoted }} {{ systemd.controller }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The new control plane is installed", zh: "新的控制平面已安装"}
    on: "{{ here.name }}"
    call: binaries_assert_installed {{ installed_by }} {{ systemd.units | join(' ') }}
  - note: {en: "The machine can reach etcd", zh: "可以连接 etcd"}
    on: "{{ here.name }}"
    call: binaries_assert_reach_etcd {{ etcd.voters | names }}
    timeoutSeconds: 180
    retryEverySeconds: 5
run:
  - note: {en: "Stop the control plane on {{ from.name }} permanently: the controllers first, the API server last", zh: "永久停止 {{ from.name }} 上的控制平面组件：先停止控制器，最后停止 API server"}
    on: "{{ from.name }}"
    call: binaries_retire {{ stopping | join(' ') }}
    timeoutSeconds: 600
  - note: {en: "Start the API server{% if systemd.flannel %} and flannel{% endif %} on {{ here.name }}, but not the controller manager and the scheduler", zh: "在 {{ here.name }} 上启动 API server{% if systemd.flannel %} 与 flannel{% endif %}，不启动 controller-manager 与 scheduler"}
    on: "{{ here.name }}"
    call: binaries_start_api {{ to_url | quoted }} {{ systemd.api }} {{ systemd.flannel or '' }}
    timeoutSeconds: 300
  - when: systemd.proxy
    note: {en: "Start kube-proxy", zh: "启动 kube-proxy"}
    on: "{{ here.name }}"
    call: units_start {{ systemd.proxy }}
    timeoutSeconds: 120
verify:
  - note: {en: "The new API server lists every node, and the old one does not respond any more", zh: "新的 API server 列出了所有节点，旧的已不再响应"}
    on: workstation
    call: binaries_assert_api_moved {{ from_url | quoted }} {{ to_url | quoted }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The controller manager and the scheduler are stopped on both machines", zh: "两台机器上的 controller-manager 与 scheduler 均已停止"}
    on: workstation
    call: on_machines {{ from.name }},{{ here.name }} units_assert_stopped {{ systemd.controller }} {{ systemd.scheduler }}
    timeoutSeconds: 60
rollback:
  - note: {en: "Stop the new API server", zh: "停止新的 API server"}
    on: "{{ here.name }}"
    call: units_stop {{ systemd.proxy or '' }} {{ systemd.flannel or '' }} {{ systemd.api }}
    timeoutSeconds: 300
  - note: {en: "Nothing listens on its port any more", zh: "其端口已不再被监听"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ systemd.port }}
  - note: {en: "Restore the old control plane", zh: "恢复旧的控制平面"}
    on: "{{ from.name }}"
    call: binaries_reinstate {{ from_url | quoted }} {{ stopping | join(' ') }}
    timeoutSeconds: 600
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The new API server does not become ready (`expected a ready API at … within 2 minutes`)", zh: "新的 API server 无法就绪（`expected a ready API at … within 2 minutes`）"}
    action: {en: "Run the rollback: the old API server is back within seconds, and the nodes are not affected. Then read `journalctl -u {{ systemd.api }}` on {{ here.name }}.", zh: "执行回滚：旧的 API server 数秒内恢复，节点不受影响。随后在 {{ here.name }} 上查看 `journalctl -u {{ systemd.api }}`。"}
  - when: systemd.flannel
    symptom: {en: "`{{ systemd.flannel }} keeps running`", zh: "提示 `{{ systemd.flannel }} keeps running`"}
    action: {en: "Another service on {{ from.name }} requires it, for example docker. It still uses the etcd members from its own settings. Before the last of those members is removed, replace them in these settings with members of the target, and restart it with `systemctl restart --job-mode=ignore-dependencies {{ systemd.flannel }}`. Otherwise neither of the two starts at the next boot.", zh: "{{ from.name }} 上还有其他服务（例如 docker）依赖它。它仍使用自身配置中的 etcd 成员。在其中最后一个成员被移除之前，请将该配置改为 target 中的成员，并执行 `systemctl restart --job-mode=ignore-dependencies {{ systemd.flannel }}`；否则下次开机时二者都无法启动。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again from its preconditions: components that are already stopped stay stopped. Or run the rollback.", zh: "从前置检查开始重新执行：已停止的组件保持停止。也可以执行回滚。"}
pause: {en: "Yes, after the verification. But no pods are scheduled until phase `66-start-controllers`.", zh: "可以，须在验证通过之后；但在阶段 `66-start-controllers` 之前不会调度任何 Pod。"}
unlike:
  en: "Stopping the old units and leaving their files in place. On a unit without an [Install] section, `systemctl disable` has no effect. If one is started later, by hand or by another unit, two control planes write at the same time."
  zh: "只停止旧的 unit，不移走其文件。对没有 [Install] 段的 unit，`systemctl disable` 不起作用；之后一旦被手工或其他 unit 启动，就会有两套控制平面同时写入。"
