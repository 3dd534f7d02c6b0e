# Points Calico, which keeps its data in the cluster's etcd, at other etcd members.
title: {en: "Point Calico at the new etcd members", zh: "将 Calico 指向新的 etcd 成员"}
why:
  en: "Calico keeps its data in etcd, and some of the members that it uses will be removed. calico-node and calico-kube-controllers read the list of members from one ConfigMap when they start; calico-node then also writes the CNI configuration of its node, which pods need that start later. So both are restarted before the first member is removed. The new list is {{ endpoints }}. The traffic of running pods is not interrupted."
  zh: "Calico 的数据保存在 etcd 中，而它使用的部分成员即将下线。calico-node 与 calico-kube-controllers 在启动时从同一个 ConfigMap 读取成员列表；calico-node 启动时还会重写所在节点的 CNI 配置，之后启动的 Pod 依赖它。因此在移除第一个成员之前，两者都要重启。新的列表为 {{ endpoints }}。运行中 Pod 的流量不受影响。"
preconditions:
  - note: {en: "Calico is healthy on all nodes, and its DaemonSet uses RollingUpdate", zh: "Calico 在所有节点上运行正常，且其 DaemonSet 的更新策略为 RollingUpdate"}
    on: workstation
    call: calico_assert_ready {{ calico.namespace }} {{ calico.node }} {{ calico.controllers }}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - note: {en: "Only its ConfigMap contains addresses of etcd members", zh: "只有其 ConfigMap 中写有 etcd 成员地址"}
    on: workstation
    call: calico_assert_uses_configmap {{ calico.namespace }} {{ calico.node }} {{ calico.controllers }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the ConfigMap, then write the new members into it", zh: "先备份 ConfigMap，再写入新成员"}
    on: workstation
    call: calico_set_endpoints {{ calico.namespace }} {{ calico.config_map }} {{ endpoints }}
    timeoutSeconds: 60
  - each: managers
    note: {en: "Point calicoctl on {{ item.name }} at the new members, if it has a configuration file", zh: "{{ item.name }} 上若有 calicoctl 的配置文件，也改为新成员"}
    on: "{{ item.name }}"
    call: calicoctl_set_endpoints {{ endpoints }}
    timeoutSeconds: 60
  - note: {en: "Restart calico-node (rolling update) and calico-kube-controllers", zh: "滚动重启 calico-node 与 calico-kube-controllers"}
    on: workstation
    call: calico_restart {{ calico.namespace }} {{ calico.node }} {{ calico.controllers }}
    timeoutSeconds: 4260
verify:
  - note: {en: "The ConfigMap contains the new members", zh: "ConfigMap 中已是新成员"}
    on: workstation
    call: calico_assert_endpoints {{ calico.namespace }} {{ calico.config_map }} {{ endpoints }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - each: managers
    note: {en: "Restore the configuration of calicoctl on {{ item.name }}", zh: "恢复 {{ item.name }} 上 calicoctl 的配置"}
    on: "{{ item.name }}"
    call: calicoctl_restore
    timeoutSeconds: 60
  - note: {en: "Restore the ConfigMap, and restart Calico", zh: "恢复 ConfigMap，并重启 Calico"}
    on: workstation
    call: calico_restore {{ calico.namespace }} {{ calico.node }} {{ calico.controllers }} {{ calico.config_map }}
    timeoutSeconds: 4320
leaves:
  - "~/replank-backups/{{ migration }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "A calico-node pod does not become Ready", zh: "某个 calico-node 未就绪"}
    action: {en: "Read its log: it cannot reach an etcd member, or has no certificate for it. The other pods are not restarted until it is Ready, and no member has been removed from etcd yet. If you cannot fix it soon, run the rollback.", zh: "查看其日志：无法连接某个 etcd 成员，或缺少证书。它就绪之前，其余实例不会重启；此时也尚未从 etcd 中移除任何成员。若无法很快解决，请执行回滚。"}
  - symptom: {en: "`calicoctl` on another machine, or another tool, has its own list of etcd members", zh: "其他机器上的 `calicoctl` 或其他工具自行写有 etcd 成员地址"}
    action: {en: "This step changes the configuration file of calicoctl on control planes only. Change such files on other machines by hand now. The certificates in the Secret `calico-etcd-secrets` stay valid: the certificates of the new members are signed by the same CA.", zh: "本步骤只修改控制平面节点上的 calicoctl 配置文件；其他机器上的此类文件请现在手工修改。Secret `calico-etcd-secrets` 中的证书仍然有效：新成员的证书由同一 CA 签发。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: Kubernetes continues the rolling update by itself.", zh: "重新执行本步骤即可：滚动更新由 Kubernetes 自行继续。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Changing the ConfigMap without restarting calico-node and calico-kube-controllers. They keep using the old members, and fail when those are removed."
  zh: "修改 ConfigMap 后没有重启 calico-node 与 calico-kube-controllers。它们会继续使用旧成员，并在旧成员移除后失效。"
