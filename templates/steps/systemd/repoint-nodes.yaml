# Gives a batch of nodes the new addresses of the API server and of etcd, by one script that undoes its changes on a node where it fails.
title: {en: "Point {{ first.name }}{% if more %} and {{ more }} more{% endif %} to the new addresses", zh: "将 {{ first.name }} {% if more %}等 {{ more + 1 }} 个节点{% endif %}的组件指向新地址"}
why:
  en: "{% if api_moves %}The kubelet and kube-proxy of these nodes still connect to the old API server, which is stopped. They switch to {{ join_url }}. {% endif %}{% if datastore %}flannel switches to {{ datastore }}, all of which are etcd members already; services that require flannel, such as docker, are not restarted with it. {% endif %}{% if api_moves %}No controllers run meanwhile, so that no node is treated as lost, however long this takes. Running pods are not affected.{% else %}Running pods are not affected.{% endif %}"
  zh: "{% if api_moves %}这些节点的 kubelet 与 kube-proxy 仍在连接已停止的旧 API server，现在改为连接 {{ join_url }}。{% endif %}{% if datastore %}flannel 改用 {{ datastore }}，它们均已是 etcd 成员；依赖 flannel 的服务（例如 docker）不会随之重启。{% endif %}{% if api_moves %}期间没有控制器运行，无论耗时多久，都不会有节点被误判失联。运行中的 Pod 不受影响。{% else %}运行中的 Pod 不受影响。{% endif %}"
preconditions:
  - note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    call: api_assert_ready {{ api.url | quoted }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "On each node, {{ at_once }} at a time: back up the settings, change the addresses, restart the services and check them; a node that fails is restored", zh: "在每个节点上（同时 {{ at_once }} 个）：备份、修改、重启、检查；失败的节点会自动恢复"}
    on: workstation
    call: binaries_repoint_nodes apply {{ at_once }}
    timeout: "{{ patience }}"
verify:
  - note: {en: "Each of these nodes reports to the API server", zh: "这些节点都在向 API server 上报状态"}
    on: workstation
    call: binaries_wait_for_reports machines {{ 'leases' if systemd.has_leases else 'status' }}
    timeoutSeconds: 600
rollback:
  - note: {en: "Restore the backup on each node", zh: "在每个节点上恢复备份"}
    on: workstation
    call: binaries_repoint_nodes undo {{ at_once }}
    timeout: "{{ patience }}"
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "A node reports `not changed` or `rolled back`", zh: "某节点报告 `not changed` 或 `rolled back`"}
    action: {en: "The node is as it was before. Fix the problem that its line names, and run the step again: repeating it does no harm to nodes that are done.{% if api_moves %} There is no deadline before phase `66-start-controllers`.{% endif %}", zh: "该节点保持原状。修复其输出所指的问题后，重新执行本步骤：对已完成的节点重复执行没有影响。{% if api_moves %}在阶段 `66-start-controllers` 之前没有时间限制。{% endif %}"}
  - symptom: {en: "A node has failed and will not come back", zh: "某节点已故障且无法恢复"}
    action: {en: "Delete it (`kubectl delete node NAME`), remove it from the spec, and compile a new plan from the cluster as it is then.", zh: "删除该节点（`kubectl delete node NAME`），将其从 spec 文件中移除，并按集群当时的状态重新生成计划。"}
pause: {en: "Yes, between two batches.", zh: "可以，在两个批次之间。"}
unlike:
  en: "Relying on `kubectl get nodes` after the change. It shows Ready for minutes after the last report of a node; only a new report proves that the node has found the API server."
  zh: "修改后只看 `kubectl get nodes`。节点停止上报后数分钟内仍显示 Ready；只有新的上报才能证明节点已连上 API server。"
