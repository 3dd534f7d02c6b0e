# A person changes the address of a machine that has left; the step waits for that.
title: {en: "Give {{ here.name }} the address {{ here.address }}", zh: "将 {{ here.name }} 的地址改为 {{ here.address }}"}
why:
  en: "{{ here.name }} has left the cluster, and joins again at {{ here.address }}. {% if has_address %}It has that address already; this step checks that no file has the old one.{% else %}You change its address yourself, while the command of this step waits. ① Change it in the network configuration of the machine or at the DHCP server, so that it lasts over a reboot. ② Change it in DNS, in /etc/hosts of all machines that list it, and in firewalls and security groups. ③ Connect once with ssh, so that the host key is saved for the new address.{% endif %} Give {{ old_address }} to no other machine until the plan has ended."
  zh: "{{ here.name }} 已离开集群，将以 {{ here.address }} 重新加入。{% if has_address %}它已使用该地址；本步骤检查文件中是否仍有旧地址。{% else %}请在本步骤的命令等待期间自行修改其地址。① 在该机器的网络配置或 DHCP 服务器中修改，使其在重启后仍然有效。② 同时修改 DNS、所有列有它的机器的 /etc/hosts、防火墙与安全组。③ 用 ssh 连接一次，以便为新地址保存主机密钥。{% endif %}在计划结束之前，请勿将 {{ old_address }} 分配给其他机器。"
preconditions:
  - note: {en: "The cluster has no Node object for it any more", zh: "它已不是节点"}
    on: workstation
    call: node_assert_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: has_address
    note: {en: "The machine has the address {{ here.address }}", zh: "该机器的地址为 {{ here.address }}"}
    on: "{{ here.name }}"
    call: assert_files /etc/replank-new-address
  - when: "!has_address"
    note: {en: "Change the address to {{ here.address }} now; this command only waits for the result, for up to four hours", zh: "请你现在将地址改为 {{ here.address }}；本命令只等待结果，最长四小时"}
    on: workstation
    call: address_wait_for_change {{ here.name }} {{ old_address }}
    timeoutSeconds: 14520
noWayBack:
  en: "The plan does not change the address back. {{ here.name }} is not part of the cluster at this point; to add it at another address, remove it from `target`, and add it again in the spec that `replank continue` prints."
  zh: "计划不会把地址改回。此时 {{ here.name }} 不属于集群；若要以其他地址加入，请将其从 `target` 中移除，再在 `replank continue` 输出的 spec 中重新加入。"
risk:
  en: "{% if was_member %}Until this machine joins, etcd has only {{ etcd.voters.count }} members.{% endif %}"
  zh: "{% if was_member %}在该机器加入之前，etcd 只有 {{ etcd.voters.count }} 个成员。{% endif %}"
pause: {en: "{% if was_member %}Yes, for as long as you accept that etcd has only {{ etcd.voters.count }} members.{% else %}Yes, for as long as the other nodes have enough room.{% endif %}", zh: "{% if was_member %}可以短暂暂停：期间 etcd 只有 {{ etcd.voters.count }} 个成员，时间以你们能接受这一风险为限。{% else %}可以，只要其余节点容量足够。{% endif %}"}
mayPause: "{% if was_member %}degraded{% endif %}"
