# Checks that the team's own configuration can be given to another machine.
title: {en: "Check the current holder of the virtual IP {{ virtual_ip.address }}", zh: "检查虚拟 IP {{ virtual_ip.address }} 当前的持有者"}
why:
  en: "The configuration of keepalived stays the team's. The plan changes only unicast peers; a new candidate gets the files and the priority of the machine that it replaces."
  zh: "keepalived 的配置仍由团队维护。计划只修改单播对端；新的候选节点沿用被替换机器的文件与优先级。"
preconditions:
  - when: virtual_ip.daemon.pod
    each: candidates
    note: {en: "The pod of keepalived on {{ item.machine.name }} can be copied to another machine", zh: "{{ item.machine.name }} 上 keepalived 的 Pod 可复制到其他机器"}
    on: "{{ item.machine.name }}"
    call: pod_assert_expected keepalived /etc/keepalived/keepalived.conf
  - each: candidates
    note: {en: "keepalived on {{ item.machine.name }} has the address, the router id and the priority of the spec", zh: "{{ item.machine.name }} 上 keepalived 的地址、router id 与优先级同 spec 一致"}
    on: "{{ item.machine.name }}"
    call: keepalived_assert_editable {{ item.priority }}
  - include: virtual-ip/certified
run:
  - include: virtual-ip/held
verify:
  - include: virtual-ip/responds
rollback:
  - note: {en: "Nothing in the cluster was changed", zh: "集群未做任何变更"}
    on: workstation
    call: nothing_to_undo
pause: {en: "Yes.", zh: "可以。"}
