# The operator changes a load balancer or a DNS name that the plan does not manage; the step waits for that and checks it from outside.
title: {en: "Have the load balancer route to {% for m in upstreams %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %}", zh: "请将负载均衡指向 {% for m in upstreams %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %}"}
why:
  en: "If kube-vip holds {{ endpoint.url }}, this step only verifies that it runs on these machines. Otherwise the plan does not manage that address. You, its owner, or a hook before this step must make it route to {% for m in upstreams %}{{ m.host }}:{{ api.port }}{% if not loop.last %}, {% endif %}{% endfor %}, and to no others. It should pass TCP through, and check `/readyz` over HTTPS{% if api.refuses_anonymous %}, where the status 401 is healthy too{% endif %}. If it is a DNS name of the control planes, wait until old records have expired before you continue."
  zh: "若 {{ endpoint.url }} 由 kube-vip 持有，本步骤只验证 kube-vip 已在这些机器上运行。否则：{{ endpoint.url }} 不由本计划管理。须由你、其管理员或本步骤之前的 hook 将其指向 {% for m in upstreams %}{{ m.host }}:{{ api.port }}{% if not loop.last %}、{% endif %}{% endfor %}，且不指向其他地址。它应透传 TCP，并通过 HTTPS 检查 `/readyz`{% if api.refuses_anonymous %}（返回 401 也视为健康）{% endif %}。若它是直接指向控制平面节点的域名，请等旧记录过期后再继续。"
preconditions:
  - each: upstreams
    note: {en: "The API server of {{ item.name }} is ready, with a certificate for {{ endpoint.host }}", zh: "{{ item.name }} 的 API server 就绪，且证书包含 {{ endpoint.host }}"}
    on: workstation
    call: api_assert_ready https://{{ item.host }}:{{ api.port }} {{ endpoint.host }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Unless it is kube-vip, change the load balancer now to {% for m in upstreams %}{{ m.host }}:{{ api.port }}{% if not loop.last %}, {% endif %}{% endfor %}; this command only checks it, for up to four hours", zh: "若非 kube-vip，请现在将其改为 {% for m in upstreams %}{{ m.host }}:{{ api.port }}{% if not loop.last %}、{% endif %}{% endfor %}；本命令只做检查，最长四小时"}
    on: workstation
    call: external_balancer_await confirmed {{ endpoint.host }} {{ endpoint.port }} {{ upstreams | names }} {{ upstreams | map(attribute='advertised') | join(' ') }}
    timeoutSeconds: 14400
    retryEverySeconds: 5
verify:
  - each: upstreams
    note: {en: "{{ item.name }} reaches the API through the load balancer", zh: "{{ item.name }} 可通过它访问 API"}
    on: "{{ item.name }}"
    call: api_assert_responds {{ endpoint.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - when: before
    note: {en: "Unless it is kube-vip, change the load balancer back now to {% for m in before %}{{ m.host }}:{{ api.port }}{% if not loop.last %}, {% endif %}{% endfor %}; this command only checks it, for up to four hours", zh: "若非 kube-vip，请现在将其改回 {% for m in before %}{{ m.host }}:{{ api.port }}{% if not loop.last %}、{% endif %}{% endfor %}；本命令只做检查，最长四小时"}
    on: workstation
    call: external_balancer_await rollback.confirmed {{ endpoint.host }} {{ endpoint.port }} {{ before | names }} {{ before | map(attribute='advertised') | join(' ') }}
    timeoutSeconds: 14400
    retryEverySeconds: 5
  - note: {en: "Withdraw the confirmations, if there are any", zh: "撤回确认（若有）"}
    on: workstation
    call: external_balancer_withdraw
trouble:
  - symptom: {en: "`expected a route to …`, although the load balancer lists that server", zh: "`expected a route to …`，但负载均衡器已列出该 server"}
    action: {en: "Wait for its health check. A load balancer with session affinity or a standby, or a name with one record, never shows all servers: compare its list yourself, and confirm it with the command that is printed.", zh: "请等待其健康检查通过。带会话保持或主备模式的负载均衡，以及只有一条记录的域名，永远不会显示全部服务器：请自行核对其列表，再用输出中的命令确认。"}
  - symptom: {en: "`expected routes only to …`, and the address is a virtual IP that is still held by a machine that will be removed", zh: "`expected routes only to …`，且该地址是仍由待移除机器持有的虚拟 IP"}
    action: {en: "Stop the program that holds it on that machine, so that another control plane takes it. Only the holder responds at that address: confirm the list with the command that is printed next.", zh: "请在该机器上停止持有该地址的程序（如 kube-vip 的 Pod），让其他控制平面节点接管。该地址只由持有者应答：请用随后输出的命令确认列表。"}
  - symptom: {en: "A control plane does not reach the API through the load balancer", zh: "控制平面节点无法通过它访问 API"}
    action: {en: "Some cloud load balancers cannot route a connection back to the machine that opened it. Switch off the preservation of client addresses.", zh: "部分云负载均衡无法把连接转发回发起连接的机器。请关闭客户端地址保留。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
