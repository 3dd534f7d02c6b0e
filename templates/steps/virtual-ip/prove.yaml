# Checks that the current candidates are configured as the hand-over expects.
title: {en: "Check the current holder of the virtual IP {{ virtual_ip.address }}", zh: "检查虚拟 IP {{ virtual_ip.address }} 当前的持有者"}
why:
  en: "If two groups of candidates reject each other's advertisements, both hold the address. Router id, password and advertisement interval must therefore be the same on old and new candidates. Every new priority must be higher than every old one; then the address moves only once, directly to the right machine. Anything else that keepalived does on these machines would be lost with its configuration."
  zh: "若两组候选节点互不承认对方的通告，就会同时持有该地址。因此新旧候选节点的 router id、密码与通告间隔必须一致。所有新优先级都必须高于旧优先级，这样虚拟 IP 只漂移一次，并直接到达目标机器。keepalived 若还承担其他用途，会随其配置一起丢失。"
checks:
  - each: candidates
    note: {en: "The file of the plan has the health checks and settings of keepalived on {{ item.machine.name }}", zh: "计划生成的文件包含 {{ item.machine.name }} 上 keepalived 的健康检查与配置"}
    on: "{{ item.machine.name }}"
    call: keepalived_check_scripts
preconditions:
  - each: candidates
    when: virtual_ip.daemon.pod
    note: {en: "The pod of keepalived on {{ item.machine.name }} can be copied to another machine", zh: "{{ item.machine.name }} 上的 keepalived Pod 可复制到其他机器"}
    on: "{{ item.machine.name }}"
    call: pod_assert_keepalived
  - each: candidates
    note: {en: "keepalived on {{ item.machine.name }} is configured as expected, and serves nothing else", zh: "{{ item.machine.name }} 上的 keepalived 配置符合预期，且不承担其他用途"}
    on: "{{ item.machine.name }}"
    call: keepalived_assert_settings {{ 'stays' if item.is_reconfigured else 'stops' }} {{ '=' ~ item.priority if item.priority else '<' ~ lowest }}{{ ' nopreempt' if lowers }}
  - include: virtual-ip/certified
run:
  - include: virtual-ip/held
verify:
  - include: virtual-ip/responds
rollback:
  - note: {en: "Nothing in the cluster was changed", zh: "集群未被变更"}
    on: workstation
    call: nothing_to_undo
trouble:
  - when: "!virtual_ip.daemon.pod"
    symptom: {en: "keepalived runs in a pod, or was started by hand", zh: "keepalived 以 Pod 运行，或由人工启动"}
    action: {en: "{% if kubeadm is defined %}For the static pod of kubeadm's guide, write `runs: {staticPod: {}}` under `virtualIp`, and compile again. Otherwise the{% else %}The{% endif %} plan works with keepalived.service. Change one candidate after the other, the holder of the address last: install keepalived on it and keep its /etc/keepalived as it is, stop the keepalived that runs, and run `systemctl enable --now keepalived`. Then check again.", zh: "{% if kubeadm is defined %}若是 kubeadm 指南中的静态 Pod，请在 `virtualIp` 下写入 `runs: {staticPod: {}}` 并重新生成计划。否则{% endif %}计划只操作 keepalived.service。请逐台处理候选节点，持有该地址的一台放在最后：在该机器上安装 keepalived，保留现有的 /etc/keepalived，停止正在运行的 keepalived，再执行 `systemctl enable --now keepalived`。然后重新检查。"}
  - when: virtual_ip.daemon.pod
    symptom: {en: "`the pod of keepalived …`", zh: "`the pod of keepalived …`"}
    action: {en: "{{ daemon.advice(virtual_ip.daemon, 'en') }}", zh: "{{ daemon.advice(virtual_ip.daemon, 'zh') }}"}
  - symptom: {en: "keepalived is too old", zh: "keepalived 版本过旧"}
    action: {en: "Upgrade its {{ 'image' if virtual_ip.daemon.pod else 'package' }}, on the candidates in the state BACKUP first and on the holder last, so that the address moves only once.{% if not virtual_ip.daemon.pod %} Debian 10, Ubuntu 20.04 and Enterprise Linux 8 have a recent enough version.{% endif %} No change of the spec can replace the upgrade.", zh: "请升级其{{ '镜像' if virtual_ip.daemon.pod else '软件包' }}，先备节点、后持有者，这样地址只漂移一次。{% if not virtual_ip.daemon.pod %}Debian 10、Ubuntu 20.04 与 Enterprise Linux 8 自带的版本已满足要求。{% endif %}修改 spec 文件不能代替升级。"}
  - when: lowers
    symptom: {en: "`expected nopreempt in keepalived.conf`", zh: "`expected nopreempt in keepalived.conf`（缺少 nopreempt）"}
    action: {en: "On each candidate, the holder of the address last, replace `state MASTER` in its vrrp_instance by `state BACKUP` and `nopreempt`, {% if virtual_ip.daemon.pod %}with an editor that writes the file in place, such as nano, {% endif %}and run `{{ 'pkill -HUP --oldest keepalived' if virtual_ip.daemon.pod else 'systemctl reload keepalived' }}`. The address stays where it is. Then check again.", zh: "请在每个候选节点上（先备节点）把其 vrrp_instance 中的 `state MASTER` 改为 `state BACKUP` 并加上 `nopreempt`{% if virtual_ip.daemon.pod %}（须使用原地写入文件的编辑器，如 nano）{% endif %}，再执行 `{{ 'pkill -HUP --oldest keepalived' if virtual_ip.daemon.pod else 'systemctl reload keepalived' }}`。地址不会漂移。然后重新检查。"}
  - symptom: {en: "keepalived has more than the spec describes: another address, an instance, a virtual server, a script (`not in the spec`)", zh: "keepalived 的配置多于 spec 的描述：其他地址、实例、虚拟服务器或脚本（`not in the spec`）"}
    action: {en: "Nothing has been changed yet. Set `configuration: edited` under `virtualIp`, and compile again: the files then stay as they are, and new candidates get a copy.", zh: "尚未变更任何内容。请在 `virtualIp` 下声明 `configuration: edited` 并重新生成计划：此后现有文件保持不变，新的候选节点会获得其副本。"}
  - symptom: {en: "An address, an interface, a router id or a priority differs from the spec (`only in the spec`, `expected the priority`)", zh: "地址、网卡、router id 或优先级与 spec 不一致（`only in the spec`、`expected the priority`）"}
    action: {en: "Nothing has been changed yet. Correct `virtualIp` in the spec, and compile the plan again.", zh: "尚未变更任何内容。请更正 spec 文件中的 `virtualIp`，重新生成计划。"}
pause: {en: "Yes.", zh: "可以。"}
