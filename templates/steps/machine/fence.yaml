# Waits for the confirmation that a machine that failed stays off.
title: {en: "Make sure that {{ here.name }} is off and stays off", zh: "确保 {{ here.name }} 已关机且不会再启动"}
why:
  en: "{{ here.name }} has failed, and the cluster is about to remove it. If it started again afterwards, {% if was_node %}it would register its node again and respond at its old address{% endif %}{% if was_node and was_member %}, and {% endif %}{% if was_member %}its etcd member would try to reach a cluster that has removed it{% endif %}{% if not was_node and not was_member %}it could take the virtual IP, with an old list of API servers{% endif %}. Only a person can confirm that it is off: a machine that does not respond on the network may still be running. ① Switch its power off at the management board (BMC) or the hypervisor and check the state there, or unplug it. ② Disable automatic power-on and automatic restarts by the hypervisor. ③ Do not put its disk into another machine before it is wiped. Then open another terminal on the workstation and confirm: `echo {{ here.name }} > ~/replank-backups/{{ migration }}/{{ here.name }}.is-off` (the command prints this line with the folder of your record)."
  zh: "{{ here.name }} 已故障，集群即将把它移除。若它之后再次启动，{% if was_node %}会重新注册节点，并以旧地址提供响应{% endif %}{% if was_node and was_member %}；{% endif %}{% if was_member %}其 etcd 成员会尝试连接已将其移除的集群{% endif %}{% if not was_node and not was_member %}可能带着过时的 API server 列表接管虚拟 IP{% endif %}。是否已经关机只能由人确认：网络不通并不能证明已经断电。① 在管理口（BMC）或虚拟化平台上断电并确认状态，或拔掉线缆。② 关闭来电自启与虚拟化平台的自动重启。③ 磁盘清空之前，不要装到其他机器上。然后在操作机上另开终端，执行 `echo {{ here.name }} > ~/replank-backups/{{ migration }}/{{ here.name }}.is-off` 予以确认（命令会打印这一行，其中的目录以实际执行记录所在位置为准）。"
preconditions:
  - note: {en: "The API is available without {{ here.name }}", zh: "没有该节点时 API 仍可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Switch the machine off now and confirm that; this command waits for your confirmation, for up to four hours", zh: "请现在断开其电源并予以确认；本命令只等待你的确认，最长四小时"}
    on: workstation
    call: fence_wait_for_confirmation {{ here.name }}
    timeoutSeconds: 14460
verify:
  - note: {en: "Nothing responds at its address", zh: "其地址没有任何响应"}
    on: workstation
    call: fence_assert_silent {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 10
rollback:
  - note: {en: "Withdraw the confirmation", zh: "撤回确认"}
    on: workstation
    call: fence_withdraw {{ here.name }}
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "`expected {{ here.name }} to be off`: something responds at its address", zh: "`expected {{ here.name }} to be off`：其地址上仍有响应"}
    action: {en: "It is not off, or another machine has its address today. In the second case, confirm that as well, with the last line that the command prints, and run this step again. Otherwise do not continue: a machine that responds has not failed. If it can be repaired, remove `state: failed` from the spec and compile the plan again.", zh: "说明它并未关机，或其地址现已分配给其他机器。若是后者，请按命令输出中的最后一行一并确认，然后重做本步骤。否则不要继续：有响应的机器不是已故障的机器。若可以修复，请从 spec 中删除 `state: failed`，并重新生成计划。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Switching the machine off without preventing it from starting again. When it does, {% if was_node %}its node registers with the cluster again{% elif not was_member %}its keepalived starts as well{% else %}its old etcd member starts as well{% endif %}."
  zh: "只关机，而不阻止它再次启动。一旦重新开机，{% if was_node %}它会重新向集群注册节点{% elif not was_member %}其 keepalived 也会随之启动{% else %}旧的 etcd 成员也会随之启动{% endif %}。"
