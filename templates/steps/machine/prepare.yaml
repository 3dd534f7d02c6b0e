# Prepares a machine that joins: its address, its clock and its names.
title:
  en: "Prepare {{ here.name }}{% if remove_leftovers %} and remove its older installation{% endif %}"
  zh: "准备 {{ here.name }}{% if remove_leftovers %}，并删除其旧安装{% endif %}"
why:
  en: "{% if is_anew %}{{ here.name }} {{ 'was reinstalled' if is_reinstalled else 'joins as a new machine' }}. This step looks for everything that could prevent it from joining.{% else %}{{ here.name }} gets a new role. This step looks for everything that could stop the migration later, while nothing in the cluster has been changed.{% endif %}"
  zh: "{% if is_anew %}{{ here.name }} {{ '已重装' if is_reinstalled else '将作为新机器加入' }}。凡可能妨碍它加入集群的问题，都在加入之前检查。{% else %}{{ here.name }} 将承担新角色。凡可能使迁移中途停下的问题，都趁集群尚未变更时提前检查。{% endif %}"
preconditions:
  - note: {en: "The clocks of {{ here.name }} and the workstation differ by at most 2 s", zh: "时钟与操作机一致"}
    on: workstation
    call: assert_clock {{ here.name }}
    timeoutSeconds: 30
  - when: is_named_by_host
    note: {en: "Its host name is the name that its node will have", zh: "其主机名与将要使用的节点名一致"}
    on: "{{ here.name }}"
    call: assert_hostname
run:
  - ship: hosts
  - note: {en: "Write the names of the machines to /etc/hosts, as one block that can be replaced", zh: "将名称以可替换的整块写入 /etc/hosts"}
    on: "{{ here.name }}"
    call: hosts_write_block /etc/hosts.replank
verify:
  - note: {en: "Its name resolves to its address", zh: "名称可解析到其地址"}
    on: "{{ here.name }}"
    call: assert_resolves {{ here.name }} {{ here.address }}
noWayBack:
  en: "{% if remove_leftovers %}The older installation on {{ here.name }} is removed with its data, and cannot be brought back.{% endif %}"
  zh: "{% if remove_leftovers %}{{ here.name }} 上的旧安装及其数据将被删除，无法恢复。{% endif %}"
rollback:
  - note: {en: "Remove the block from /etc/hosts", zh: "从 /etc/hosts 中移除该块"}
    on: "{{ here.name }}"
    call: hosts_write_block
trouble:
  - when: is_named_by_host
    symptom: {en: "Its host name is different", zh: "主机名不符"}
    action: {en: "The plan does not change host names, because other services may depend on them. If none on {{ here.name }} does, run `hostnamectl set-hostname {{ here.name }}` there, and check again.", zh: "计划不会修改主机名，因为其他服务可能依赖它。若 {{ here.name }} 上没有这样的服务，请在该机器上执行 `hostnamectl set-hostname {{ here.name }}`，然后重新检查。"}
  - symptom: {en: "A precondition reports something that is missing or in conflict", zh: "前置检查报告有内容缺失或冲突"}
    action: {en: "Fix it on {{ here.name }} and check again.{% if is_anew %} The cluster keeps running without this machine{% if was_member %}, with {{ etcd.voters.count }} etcd members{% endif %}.{% elif is_new %} This machine is not in the cluster yet, so there is no hurry.{% endif %}", zh: "在 {{ here.name }} 上修复后重新检查。{% if is_anew %}没有这台机器，集群仍可继续运行{% if was_member %}（etcd 有 {{ etcd.voters.count }} 个成员）{% endif %}。{% elif is_new %}这台机器尚未加入集群，不必着急。{% endif %}"}
pause: {en: "{% if is_anew and was_member %}Yes, for as long as you accept that etcd has only {{ etcd.voters.count }} members.{% elif is_anew %}Yes, for as long as the other nodes have enough room.{% else %}Yes, for as long as you like.{% endif %}", zh: "{% if is_anew and was_member %}可以短暂暂停：期间 etcd 只有 {{ etcd.voters.count }} 个成员，时间以你们能接受这一风险为限。{% elif is_anew %}可以，只要其余节点容量足够。{% else %}可以，时间不限。{% endif %}"}
mayPause: "{% if is_anew and was_member %}degraded{% endif %}"
unlike:
  en: "Appending names to /etc/hosts and looking up addresses in it with `grep`. A search for node-1 also finds node-10, and old lines remain in effect."
  zh: "向 /etc/hosts 追加主机名，再用 `grep` 从中查找地址。查找 node-1 时也会匹配 node-10，而且旧的行仍然有效。"
