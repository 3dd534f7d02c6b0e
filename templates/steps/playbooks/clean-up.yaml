# Removes what is left on a machine that has left the cluster for good.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{{ here.name }} has no role in the cluster any more. {% if has_failed %}It does not respond. If it starts again, the old cluster data on its disk becomes active again.{% elif has_dropped_out %}The identity of its old node is deleted here, so that kubespray adds it as a new one.{% else %}kubespray has wiped it; processes that are still running are stopped here.{% endif %}"
  zh: "{{ here.name }} 在集群中已没有任何角色。{% if has_failed %}它没有响应。一旦它重新开机，磁盘上残留的旧集群数据会随之生效。{% elif has_dropped_out %}此处删除其原有节点的身份，以便 kubespray 将其作为新节点加入。{% else %}kubespray 已清除其内容；可能仍在运行的进程在此停止。{% endif %}"
preconditions:
  - note: {en: "The Node object is gone", zh: "集群中已没有该节点"}
    on: workstation
    call: "{{ 'node_assert_absent' if has_failed else 'node_assert_unknown' }} {{ here.name }}"
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: has_dropped_out
    note: {en: "Delete the static pods, kubeconfigs and certificates of the old node", zh: "删除原有节点的静态 Pod、kubeconfig 与证书"}
    on: "{{ here.name }}"
    call: kubespray_undo_join
    timeoutSeconds: 180
  - when: "!has_failed"
    note: {en: "Stop the services and processes that were left running", zh: "停止遗留的服务与进程"}
    on: "{{ here.name }}"
    call: kubespray_stop_leftovers
  - when: "etcd_backups"
    note: {en: "Delete the snapshots that kubespray has taken of this etcd member: they contain all Secrets", zh: "删除 kubespray 为此 etcd 成员生成的快照：其中含有全部 Secret"}
    on: "{{ here.name }}"
    call: kubespray_delete_snapshots {{ etcd_backups | quoted }}
  - {when: "!has_failed", include: node/remove-kubeconfigs}
  - {when: "!has_failed", include: machine/move-backups}
  - when: has_failed
    note: {en: "The machine is still off; wipe its disk before it is used again", zh: "它仍处于关机状态；再次使用前请清空其磁盘"}
    on: workstation
    call: fence_assert_silent {{ here.name }}
    timeoutSeconds: 120
verify:
  - when: "!has_failed"
    note: {en: "Nothing of the cluster is left on it", zh: "该机器上没有集群的残留"}
    on: "{{ here.name }}"
    call: kubespray_assert_clean
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: has_failed
    note: {en: "The cluster has no node of this name", zh: "集群中没有同名节点"}
    on: workstation
    call: node_assert_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
noWayBack:
  en: "{{ here.name }} can join again only as a new machine."
  zh: "{{ here.name }} 只能作为新机器重新加入。"
trouble:
  - when: has_failed
    symptom: {en: "{{ here.name }} responds again", zh: "{{ here.name }} 恢复响应"}
    action: {en: "Disconnect it from the network and wipe its disk: its kubelet and its etcd still have the configuration of the cluster.", zh: "将其断网并清空磁盘：其 kubelet 与 etcd 仍带有本集群的配置。"}
  - when: "!has_failed"
    symptom: {en: "Leftovers of the cluster were found (`expected no files of an older cluster`)", zh: "存在集群的残留（`expected no files of an older cluster`）"}
    action: {en: "kubespray has not wiped these. Make sure that the machine belongs to no cluster any more; then wipe its disk, or delete what the message lists.", zh: "kubespray 未清除这些内容。确认该机器不再属于任何集群后，清空磁盘或删除提示中列出的内容。"}
pause: {en: "Yes.", zh: "可以。"}
