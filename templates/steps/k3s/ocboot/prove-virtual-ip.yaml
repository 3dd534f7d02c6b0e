# Checks that the keepalived pods are as ocboot writes them.
title: {en: "Check which machine holds the virtual IP {{ virtual_ip.address }}", zh: "检查当前持有虚拟 IP {{ virtual_ip.address }} 的机器"}
why:
  en: "On every server, keepalived runs as a static pod that ocboot has written. Its router id is {{ virtual_ip.router_id }}, made of all digits of the address. Its priority is 100 on one server and 90 on the others, of which the one with the higher address wins. Whenever a server joins, ocboot rewrites these pods on every server. If today's settings differ from this scheme, there would then be two groups of candidates, each holding the address."
  zh: "每台 server 上的 keepalived 都是由 ocboot 写入的静态 Pod：router id 为 {{ virtual_ip.router_id }}（由地址的全部数字组成），一台的优先级为 100，其余为 90（相同时地址较大者胜出）。每当有 server 加入，ocboot 都会在所有 server 上重写这些 Pod。若现有设置与此不符，届时会形成两组候选节点，各自持有该地址。"
preconditions:
  - each: candidates
    note: {en: "{{ item.machine.name }}: keepalived is configured as ocboot configures it", zh: "{{ item.machine.name }}：keepalived 的配置与 ocboot 一致"}
    on: "{{ item.machine.name }}"
    call: ocboot_assert_keepalived {{ virtual_ip.manifest }} ROUTER_ID={{ virtual_ip.router_id }} PASSWORD={{ virtual_ip.word | quoted }} INTERFACE={{ virtual_ip.interface | quoted }}{% if item.priority %} PRIORITY={{ item.priority }} STATE={{ item.state }}{% endif %}
    timeoutSeconds: 60
run:
  - note: {en: "Exactly one machine holds the address, on any interface", zh: "恰有一台机器持有该地址（不论在哪个网卡上）"}
    on: workstation
    call: vip_assert_holder {{ machines | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
verify:
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    call: api_assert_ready {{ virtual_ip.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Nothing to undo", zh: "无需撤销任何内容"}
    on: workstation
    call: nothing_to_undo
trouble:
  - symptom: {en: "`expected KEEPALIVED_…`: the router id, password or priority differs", zh: "`expected KEEPALIVED_…`：router id、密码或优先级不一致"}
    action: {en: "If only priority and state differ, list the server with priority 100 first in `source.virtualIp`, or declare `sourcePriorities`. Otherwise the pod was edited by hand, or comes from another release of ocboot, and the next run of ocboot overwrites it. First give all servers the same settings, one server at a time, the holder of the address last.", zh: "若仅优先级与状态不一致，请把优先级为 100 的 server 列在 `source.virtualIp` 首位，或声明 `sourcePriorities`。否则该 Pod 被人工修改过，或来自其他版本的 ocboot，ocboot 的下一次运行会覆盖它。请先逐台统一各 server 的设置，最后处理当前持有该地址的机器。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Looking for the address on `eth0` of one machine. Where the host service of Cloudpods runs, it is on `br0`, and it may be on any of the servers. The router id is not the last part of the address either; that is only sometimes the same number."
  zh: "只在一台机器的 `eth0` 上查找该地址。运行 Cloudpods host 服务的机器上，它绑定在 `br0`，且可能位于任意一台 server。router id 也不是地址的最后一段，只是有时恰好相同。"
