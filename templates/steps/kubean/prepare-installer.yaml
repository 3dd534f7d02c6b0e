# Replaces the operator's inventory and variables with those of the plan, after checking that no setting gets lost.
title: {en: "Give the operator the inventory and variables of this plan", zh: 将本计划的主机清单与变量交给 operator}
why:
  en: "The operator reads its inventory and variables at the start of every operation. Today's versions were written by hand or by a console. From here on, the operator uses the reviewed versions, in which `kube_version` is the version that runs: operations add or remove machines, and never upgrade them as a side effect."
  zh: "operator 在每次操作开始时读取主机清单与变量。现有版本由人工或控制台写成；此后 operator 使用经过评审的版本，其中 `kube_version` 固定为正在运行的版本：操作只会增删机器，不会顺带升级。"
preconditions:
  - note: {en: "No operation is running", zh: "没有正在执行的操作"}
    on: workstation
    call: kubean_find_attempt ''
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The operator's inventory contains no passwords", zh: "operator 的主机清单中没有密码"}
    on: workstation
    call: kubean_assert_no_passwords
    timeoutSeconds: 60
  - note: {en: "No setting that the operator has today gets lost", zh: "operator 现有的设置不会丢失"}
    on: workstation
    call: kubean_assert_settings_kept
    timeoutSeconds: 120
  - when: rewritten_dns
    note: {en: "The cluster's DNS was not changed by hand: kubespray would revert the changes", zh: "集群 DNS 未被手工修改：否则 kubespray 会覆盖这些修改"}
    on: workstation
    call: dns_assert_as_applied {{ rewritten_dns | join(' ') }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: rewrites_containerd
    note: {en: "No registry and no runtime configured in containerd gets lost ({{ at_once }} machines at a time)", zh: "containerd 的镜像仓库与运行时配置不会丢失（同时 {{ at_once }} 台）"}
    on: workstation
    call: containerd_assert_settings_kept
    timeoutSeconds: 1800
run:
  - when: rewritten_dns
    note: {en: "Back up the configuration of the cluster's DNS", zh: "备份集群 DNS 的配置"}
    on: workstation
    call: dns_back_up {{ rewritten_dns | join(' ') }}
    timeoutSeconds: 120
  - when: rewrites_containerd
    note: {en: "Back up containerd's configuration on each machine ({{ at_once }} at a time)", zh: "在每台机器上备份 containerd 的配置（同时 {{ at_once }} 台）"}
    on: workstation
    call: containerd_back_up
    timeoutSeconds: 1800
  - note: {en: "Back up the operator's inventory and variables, then replace them with those of the plan", zh: "先备份 operator 现有的主机清单与变量，再替换为本计划的版本"}
    on: workstation
    call: kubean_apply group_vars.yml hosts.yml
    timeoutSeconds: 180
verify:
  - note: {en: "The operator has the reviewed inventory and variables", zh: "operator 的主机清单与变量正是经过评审的版本"}
    on: workstation
    call: kubean_assert_unchanged
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the operator's previous inventory and variables", zh: "恢复 operator 原有的主机清单与变量"}
    on: workstation
    call: kubean_restore_originals
    timeoutSeconds: 180
leaves:
  - "~/replank-backups/{{ migration }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - when: rewritten_dns
    symptom: {en: "The cluster's DNS was changed by hand (`expected the DNS configuration as it was applied`)", zh: "集群 DNS 曾被手工修改（`expected the DNS configuration as it was applied`）"}
    action: {en: "Nothing has been changed yet. `cluster.yml` rewrites this configuration, and names of other domains would no longer resolve. Put the changes into `variables` in the spec, under kubespray's names: `coredns_external_zones` and `nodelocaldns_external_zones` for domains with their own name servers, `upstream_dns_servers`, `dns_etchosts`, and for anything else `coredns_additional_configs` (since v2.22) and `nodelocaldns_additional_configs` (since v2.27). After that, or if the changes are not needed any more, confirm the current text of each ConfigMap that the message names: `kubectl -n kube-system get configmap coredns -o yaml | kubectl apply set-last-applied --create-annotation=true -f -`. Then compile again, and start this step again.", zh: "尚未变更任何内容。`cluster.yml` 会重写该配置，其他域名将无法解析。请按 kubespray 的变量名把修改写入 spec 的 `variables`：有独立域名服务器的域用 `coredns_external_zones` 与 `nodelocaldns_external_zones`，另有 `upstream_dns_servers`、`dns_etchosts`，其余内容用 `coredns_additional_configs`（v2.22 起）与 `nodelocaldns_additional_configs`（v2.27 起）。写好之后，或这些修改已不再需要时，对提示中的每个 ConfigMap 确认现有内容：`kubectl -n kube-system get configmap coredns -o yaml | kubectl apply set-last-applied --create-annotation=true -f -`。随后重新生成计划，并重新开始本步骤。"}
  - when: rewrites_containerd
    symptom: {en: "A registry or a runtime is configured in containerd only (`expected only registries and runtimes of the variables in containerd`)", zh: "某个镜像仓库或运行时仅存在于 containerd 的配置中（`expected only registries and runtimes of the variables in containerd`）"}
    action: {en: "Nothing has been changed yet. kubespray rewrites /etc/containerd/config.toml and restarts containerd; after that, images may fail to pull, or pods with that runtime may fail to start. Put registries into `containerd_registries_mirrors` under `variables` in the spec (up to kubespray v2.22: `containerd_registries` and `containerd_insecure_registries`), put runtimes into `containerd_additional_runtimes`, and compile again. If the line is not needed any more, delete it on the machine instead.", zh: "尚未变更任何内容。kubespray 会重写 /etc/containerd/config.toml 并重启 containerd，此后可能无法拉取镜像，或使用该运行时的 Pod 无法启动。请在 spec 的 `variables` 中将镜像仓库写入 `containerd_registries_mirrors`（kubespray v2.22 及更早：`containerd_registries` 与 `containerd_insecure_registries`），将运行时写入 `containerd_additional_runtimes`，再重新生成计划；若已不再需要，也可直接在机器上删除该行。"}
  - symptom: {en: "The inventory contains passwords (`expected no passwords`)", zh: "主机清单中有密码（`expected no passwords`）"}
    action: {en: "The plan is reviewed and committed, so it must not contain passwords. Put a key that can log in to every machine into the Secret {{ kubean.ssh_auth }} (type kubernetes.io/ssh-auth), reference it as `sshAuthRef` of {{ kubean.resource }}, allow users other than root to use sudo without a password, delete the passwords from {{ kubean.hosts_conf }}, and test the key with an operation that runs `ping.yml`.", zh: "计划会被评审并提交，因此不能包含密码。请将可登录所有机器的密钥放入 Secret {{ kubean.ssh_auth }}（类型 kubernetes.io/ssh-auth），在 {{ kubean.resource }} 的 `sshAuthRef` 中引用，允许非 root 用户免密 sudo，再从 {{ kubean.hosts_conf }} 中删除密码，并用一次执行 `ping.yml` 的操作验证该密钥。"}
  - symptom: {en: "The operator has a setting that the plan does not have (`expected the settings of the operator in the plan`)", zh: "operator 现有的某项设置在计划中没有（`expected the settings of the operator in the plan`）"}
    action: {en: "Nothing has been changed yet. Add a variable to `variables` in the spec, and a group to its topology, and compile again. Delete from the ConfigMap what is not needed any more, and start this step again.", zh: "尚未变更任何内容。变量请写入 spec 的 `variables`，分组请写入拓扑，再重新生成计划；不再需要的内容请从 ConfigMap 中删除，再重新开始本步骤。"}
  - symptom: {en: "A line cannot be compared (`expected YAML that can be compared`)", zh: "某一行无法比较（`expected YAML that can be compared`）"}
    action: {en: "The comparison does not support anchors, tags, and values in brackets or quotes that span several lines. Rewrite that line of the ConfigMap in block style; its meaning does not change.", zh: "比较时不支持锚点、标签，以及跨多行的括号或引号值。请将 ConfigMap 中的该行改写为块样式，含义不变。"}
pause: {en: "Yes, as long as nothing else changes the cluster. A console that adds or removes a node rewrites the inventory; this plan detects that and stops.", zh: "可以，前提是期间没有其他途径变更集群。通过控制台增删节点会改写主机清单；本计划会发现并停止。"}
unlike:
  en: "Applying a ConfigMap that contains only part of the inventory. All other machines then disappear from the inventory."
  zh: "应用只含部分主机的 ConfigMap。其余机器都会从主机清单中消失。"
