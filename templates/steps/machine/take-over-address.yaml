# A person gives a new machine the address of one that has left; the step waits for that.
title: {en: "Give {{ here.name }} the address of {{ predecessor }}", zh: "让 {{ here.name }} 接管 {{ predecessor }} 的地址"}
why:
  en: "{{ predecessor }} has left the cluster, and {{ here.name }} joins at its address, {{ here.address }}. While the command of this step waits, start a new machine with this address{% if not has_failed %} after you have switched {{ predecessor }} off for good, or rename{% else %}, or reinstall{% endif %} {{ predecessor }}. The step continues when the host name at that address is {{ here.name }}. The next step checks that the machine has what a new node needs."
  zh: "{{ predecessor }} 已离开集群，{{ here.name }} 将使用其地址 {{ here.address }} 加入。请在本步骤的命令等待期间，{% if not has_failed %}先永久关闭 {{ predecessor }} 再{% endif %}启动一台使用该地址的新机器，或{{ '重装' if has_failed else '重命名' }} {{ predecessor }}。该地址上的主机名变为 {{ here.name }} 后，本步骤继续。下一步骤会检查该机器是否具备新节点所需的条件。"
preconditions:
  - note: {en: "The cluster has no Node object for {{ predecessor }} any more", zh: "{{ predecessor }} 已不是节点"}
    on: workstation
    call: node_assert_absent {{ predecessor }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Give {{ here.name }} the address {{ here.address }} now; this command only waits for the result, for up to four hours", zh: "请你现在让 {{ here.name }} 使用地址 {{ here.address }}；本命令只等待结果，最长四小时"}
    on: workstation
    call: address_wait_for_successor {{ here.name }} {{ predecessor }}
    timeoutSeconds: 14520
verify:
  - note: {en: "The machine reaches the API server of {{ api.machine.name }}", zh: "该机器可以访问 {{ api.machine.name }} 的 API server"}
    on: "{{ here.name }}"
    call: assert_reaches_machines {{ api.machine.name }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
noWayBack:
  en: "The plan does not give the address back to {{ predecessor }}. Neither machine is part of the cluster at this point."
  zh: "计划不会把地址还给 {{ predecessor }}。此时两台机器均不属于集群。"
trouble:
  - symptom: {en: "`waiting for {{ here.name }}, found another host name`", zh: "`waiting for {{ here.name }}, found another host name`（主机名不符）"}
    action: {en: "The machine at {{ here.address }} is still {{ predecessor }}, or has a default name. Run `hostnamectl set-hostname {{ here.name }}` on the machine that joins.", zh: "{{ here.address }} 上的机器仍是 {{ predecessor }}，或仍使用默认主机名。请在将要加入的机器上执行 `hostnamectl set-hostname {{ here.name }}`。"}
risk:
  en: "{% if was_member %}Until this machine joins, etcd has only {{ etcd.voters.count }} members.{% endif %}"
  zh: "{% if was_member %}在该机器加入之前，etcd 只有 {{ etcd.voters.count }} 个成员。{% endif %}"
pause: {en: "{% if was_member %}Yes, for as long as you accept that etcd has only {{ etcd.voters.count }} members.{% else %}Yes, for as long as the other nodes have enough room.{% endif %}", zh: "{% if was_member %}可以短暂暂停：期间 etcd 只有 {{ etcd.voters.count }} 个成员，时间以你们能接受这一风险为限。{% else %}可以，只要其余节点容量足够。{% endif %}"}
mayPause: "{% if was_member %}degraded{% endif %}"
