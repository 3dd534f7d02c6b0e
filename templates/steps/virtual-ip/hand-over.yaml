# Stops the old candidates, the holder last, and closes its connections before the address moves.
title: {en: "Hand over the virtual IP {{ virtual_ip.address }}", zh: "切换虚拟 IP {{ virtual_ip.address }}"}
why:
  en: "The old candidates in the state BACKUP stop first, so that the address cannot move to one of them. {% if service %}On the holder, {% if virtual_ip.has_balancer %}{{ balancer.name }} is stopped at once, not gracefully, {% else %}the API server stops {% endif %}before keepalived does. Otherwise connections through the address stay open on a machine that can no longer send from it, and watches hang for up to 45 seconds.{% if virtual_ip.has_balancer %}{% if retiring %} The load balancers of {% for m in retiring %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %} get no traffic afterwards, and stay stopped.{% endif %}{% else %} The API server is started again at once, while keepalived stays stopped; it serves until its node is removed.{% endif %}{% else %}The API server of the holder keeps running. Its clients reconnect with their next request; an idle watch reconnects within 45 seconds.{% endif %}"
  zh: "先停止旧的备节点，避免虚拟 IP 漂移到它们上面。{% if service %}在持有者上，先{% if virtual_ip.has_balancer %}强制结束 {{ balancer.name }}（不做优雅退出），{% else %}停止 API server，{% endif %}再停止 keepalived：否则经该地址建立的连接会留在已无法用它发送数据的机器上，watch 会挂起最多 45 秒。{% if virtual_ip.has_balancer %}{% if retiring %}此后 {% for m in retiring %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %} 的负载均衡不再有流量，保持停止。{% endif %}{% else %}API server 随后立即重新启动（keepalived 保持停止），在节点被移除之前仍提供服务。{% endif %}{% else %}持有者上的 API server 继续运行。客户端在下一次请求时重连；空闲的 watch 会在 45 秒内察觉。{% endif %}"
risk:
  en: "{% if gap %}No machine holds the address for about {{ gap }} ms (predicted from the priority of the new top candidate), and the{% else %}If a candidate that stops holds the address, the{% endif %} API is not available through it from the moment the old {% if virtual_ip.has_balancer %}{{ balancer.name }}{% elif service %}API server{% else %}keepalived{% endif %} stops until the address has moved."
  zh: "{% if gap %}约有 {{ gap }} 毫秒没有机器持有该地址（由新的最高优先级推算）；{% else %}若虚拟 IP 当前在即将停止的候选节点上：{% endif %}从旧的{% if virtual_ip.has_balancer %} {{ balancer.name }} {% elif service %} API server {% else %} keepalived {% endif %}停止到虚拟 IP 完成漂移为止，无法通过该地址访问 API。"
preconditions:
  - each: staying
    note: {en: "{{ item.name }} is ready to take the address", zh: "{{ item.name }} 可以接管该地址"}
    on: "{{ item.name }}"
    call: handover_assert_ready
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Record which machine holds the address, for the rollback", zh: "记录当前持有者，供回滚使用"}
    on: workstation
    call: handover_record_holder {{ everyone | names }}
    timeoutSeconds: 120
  - each: edited
    note: {en: "Save the configuration of {{ item.program }} of the machines that stop, for those that join later", zh: "保存即将停止的机器上 {{ item.program }} 的配置，供稍后加入的机器使用"}
    on: workstation
    call: daemon_save {{ item.program }} {{ leaving | names }} {{ item.file }}
    timeoutSeconds: 600
  - each: leaving
    note: {en: "{{ item.name }}: stop keepalived, unless the machine holds the address", zh: "{{ item.name }}：若未持有该地址，则停止 keepalived"}
    on: "{{ item.name }}"
    call: handover_stop_backup
    timeoutSeconds: 60
  - each: leaving
    note: {en: "{{ item.name }}: if the machine holds the address, close its connections and release the address", zh: "{{ item.name }}：若持有该地址，则断开其连接并释放地址"}
    on: "{{ item.name }}"
    call: handover_stop_holder{% if item.retires and balancer %} balancer_retire{{ ' check' if not balancer.is_proved }}{% endif %}
    timeoutSeconds: 120
  - when: has_peers
    note: {en: "Remove them from the unicast peers of the remaining candidates", zh: "将其从保留的候选节点的单播对端列表中移除"}
    on: workstation
    call: keepalived_set_peers {{ staying | names }} {{ staying | names }}
    timeoutSeconds: 300
verify:
  - note: {en: "Exactly one machine holds the address, and it is a remaining candidate", zh: "该地址只由一台保留的候选节点持有"}
    on: workstation
    call: vip_assert_holder {{ everyone | names }} {{ staying | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    call: api_assert_ready https://{{ virtual_ip.host }}:{{ virtual_ip.api_port }} {{ virtual_ip.name or '' }}
    timeoutSeconds: 90
    retryEverySeconds: 5
  - each: leaving
    note: {en: "{% if item.retires and virtual_ip.has_balancer %}{{ item.name }} forwards no traffic any more{% else %}{{ item.name }} serves its own API again{% endif %}", zh: "{% if item.retires and virtual_ip.has_balancer %}{{ item.name }} 不再转发流量{% else %}{{ item.name }} 的 API 已恢复{% endif %}"}
    on: "{{ item.name }}"
    call: handover_assert_done{{ ' retired' if item.retires and balancer }}
    timeoutSeconds: 180
    retryEverySeconds: 5
rollback:
  - when: has_peers
    note: {en: "Add them to the unicast peers of the remaining candidates again", zh: "将其重新加入保留的候选节点的单播对端列表"}
    on: workstation
    call: keepalived_set_peers {{ staying | names }} {{ everyone | names }}
    timeoutSeconds: 300
  - when: virtual_ip.has_balancer
    each: leaving
    note: {en: "{{ item.name }}: start {{ balancer.name }} before the address comes back", zh: "{{ item.name }}：在虚拟 IP 漂回之前启动 {{ balancer.name }}"}
    on: "{{ item.name }}"
    call: balancer_undo_retire
  - note: {en: "If a candidate that this step stopped held the address: release it on the remaining candidates, and let that one take it", zh: "若地址原由本步骤停止的候选机器持有：在保留的候选机器上释放地址，再由原持有者接管"}
    on: workstation
    call: handover_return {{ leaving | names }} {{ staying | reverse | list | names }}
    timeoutSeconds: 240
  - each: leaving
    note: {en: "{{ item.name }}: make it a candidate again", zh: "{{ item.name }}：重新成为候选节点"}
    on: "{{ item.name }}"
    call: handover_restore_candidate{{ ' balancer_undo_retire' if balancer }}
  - note: {en: "Start {% if virtual_ip.has_balancer %}{{ balancer.name }} and {% endif %}keepalived again on the remaining candidates", zh: "在保留的候选节点上重新启动 {% if virtual_ip.has_balancer %}{{ balancer.name }} 与 {% endif %}keepalived"}
    on: workstation
    call: handover_finish_rollback {{ staying | names }}
    timeoutSeconds: 120
leaves:
  - "{% if has_peers %}/var/backups/replank/{{ migration }}{% endif %}"
  - "{{ daemon.leaves(virtual_ip.daemon) }}"
  - "{{ daemon.leaves(service) }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "No machine holds the address", zh: "没有机器持有该地址"}
    action: {en: "The health check fails on every candidate. Run /etc/keepalived/check_apiserver.sh on {{ staying[0].name }} to see why. To get the address back meanwhile, run the rollback.", zh: "所有候选节点的健康检查均失败。请在 {{ staying[0].name }} 上运行 /etc/keepalived/check_apiserver.sh 查看原因；若需先恢复该地址，请执行回滚。"}
  - symptom: {en: "Two machines hold the address", zh: "两台机器同时持有该地址"}
    action: {en: "keepalived on an old holder was killed and could not release the address. Start it there and stop it again: it then removes the address.", zh: "旧持有者上的 keepalived 被强制杀死，未能释放该地址。请在该机器上启动 keepalived 再停止一次，地址即被清除。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: machines on which keepalived is already stopped are skipped.", zh: "重新执行即可：已停止 keepalived 的机器会被跳过。"}
pause: {en: "Yes, after the verification. Clients whose connections were not closed reconnect within 45 seconds.", zh: "可以，须在验证通过之后。连接未被断开的客户端会在 45 秒内察觉变化。"}
unlike:
  en: "Moving the address last, after its holders have been removed from the cluster, and never stopping keepalived on them. With `nopreempt`, the address then stays on a machine that is no longer in the cluster."
  zh: "等持有者已移出集群后才切换虚拟 IP，且不停止其上的 keepalived。由于 `nopreempt`，地址会停留在已不属于集群的机器上。"
