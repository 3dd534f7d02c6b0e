# Starts a new candidate with the team's own configuration.
title: {en: "Start keepalived on {{ here.name }} with priority {{ priority }}", zh: "在 {{ here.name }} 上以优先级 {{ priority }} 启动 keepalived"}
why:
  en: "{{ here.name }} gets the whole configuration of keepalived from {{ copied.model.name }}, with all instances and the scripts that it names. Its own addresses and interfaces replace those of that machine."
  zh: "{{ here.name }} 从 {{ copied.model.name }} 获得 keepalived 的完整配置，包括所有实例及其引用的脚本。原机器的地址与网络接口会替换为本机的。"
risk:
  en: "Without `nopreempt`, {{ here.name }} takes an address at once if its priority is the highest. Open connections to that address then end, and an idle watch reconnects within 45 seconds."
  zh: "若未配置 `nopreempt`，{{ here.name }} 的优先级最高时会立即接管地址。届时到该地址的现有连接会中断，空闲的 watch 会在 45 秒内重连。"
preconditions:
  - note: {en: "The API responds on this machine", zh: "本机上的 API 正常响应"}
    on: "{{ here.name }}"
    call: |-
      {{ 'balancer_assert_responds' if virtual_ip.has_balancer else 'api_assert_responds ' ~ virtual_ip.own_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - include: virtual-ip/serves-all-ports
run:
  - when: others
    note: {en: "Add it to the unicast peers of the other candidates, if they have any", zh: "若其他候选节点使用单播，将本机加入其对端列表"}
    on: workstation
    call: keepalived_set_peers {{ others | names }} {{ everyone | names }}
    timeoutSeconds: 300
  - note: {en: "Copy the configuration of {{ copied.model.name }} (its content is not shown)", zh: "复制 {{ copied.model.name }} 的配置（不显示其内容）"}
    on: workstation
    call: daemon_copy keepalived {{ copied.model.name }} {{ copied.running.name }} {{ here.name }}
    timeoutSeconds: 600
  - note: {en: "Set its priority and its peers, then start keepalived", zh: "设置其优先级与对端，然后启动 keepalived"}
    on: "{{ here.name }}"
    call: keepalived_start_copied {{ priority }} {{ everyone | names }}
    timeoutSeconds: 180
verify:
  - note: {en: "Exactly one machine holds the address", zh: "恰有一台机器持有该地址"}
    on: workstation
    call: vip_assert_holder {{ everyone | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Stop keepalived, and restore its previous files", zh: "停止 keepalived，并恢复其之前的文件"}
    on: "{{ here.name }}"
    call: keepalived_undo_copy
  - when: others
    note: {en: "Remove it from the unicast peers of the other candidates", zh: "将本机从其他候选节点的单播对端列表中移除"}
    on: workstation
    call: keepalived_set_peers {{ others | names }} {{ others | names }}
    timeoutSeconds: 300
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "Two machines hold the address", zh: "两台机器同时持有该地址"}
    action: {en: "Run the rollback at once. The candidates do not receive each other's advertisements: open the IP protocol 112 between them.", zh: "请立即执行回滚。候选节点之间收不到彼此的通告：请在它们之间放行 IP 协议 112。"}
  - symptom: {en: "keepalived enters FAULT", zh: "keepalived 进入 FAULT 状态"}
    action: {en: "A tracked script or interface fails on {{ here.name }}: `journalctl -u keepalived` names it. Install the program or user that the script needs, and run this step again.", zh: "{{ here.name }} 上某个被跟踪的脚本或接口失败：`journalctl -u keepalived` 会指出是哪一个。请安装该脚本所需的程序或用户，然后重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: apiInterrupted
