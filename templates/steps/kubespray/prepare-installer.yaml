# Checks that Ansible works with the inventory and that no setting gets lost, and saves the inventory.
title: {en: "Check the inventory with Ansible, and save it", zh: 用 Ansible 检查主机清单，并保存副本}
why:
  en: "Later steps edit {{ kubespray.inventory }} in place: `whole-plan.diff` of this step shows the file at the end. Commit it after the migration. New machines that it lists already are taken out here, and return when they join. Every playbook gets `kube_version` on its command line, so none upgrades the cluster as a side effect."
  zh: "后续步骤会直接修改 {{ kubespray.inventory }}：本步骤的 `whole-plan.diff` 给出该文件最终的变化，迁移结束后请提交该文件。已提前列出的新机器在此暂时移出，加入时再恢复。每个 playbook 都通过命令行固定 `kube_version`，不会顺带升级集群。"
preconditions:
  - note: {en: "No playbook of a plan runs with this inventory", zh: "没有计划的 playbook 正在使用该主机清单"}
    on: workstation
    call: kubespray_find_attempt ''
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Each host of the inventory is the machine of the spec, and Ansible becomes root there", zh: "主机清单中的每台主机都是 spec 中的机器，且 Ansible 可切换为 root"}
    on: workstation
    call: kubespray_assert_login_of_all
    timeout: "{{ 300 + 2 * count_of_listed }}"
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
  - note: {en: "Save a copy of the inventory, and take out the machines that have not joined", zh: "保存主机清单的副本，并移出尚未加入的机器"}
    on: workstation
    call: kubespray_apply_inventory
    timeoutSeconds: 60
verify:
  - note: {en: "`ansible-inventory` reports the groups of the source", zh: "`ansible-inventory` 给出的分组与 source 一致"}
    on: workstation
    call: kubespray_assert_order
    timeout: "{{ 120 + count_of_listed // 5 }}"
rollback:
  - note: {en: "Restore the previous inventory", zh: "恢复原有的主机清单"}
    on: workstation
    call: kubespray_restore_inventory
    timeoutSeconds: 60
leaves:
  - "~/replank-backups/{{ migration }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "Ansible cannot log in, does not become root, or reaches another machine (`expected Ansible to be root`)", zh: "Ansible 无法登录、无法切换为 root，或连到了其他机器（`expected Ansible to be root`）"}
    action: {en: "Nothing has been changed yet. Ansible uses the inventory and `arguments` of the spec, not `ssh` of the spec. Add what you pass to `ansible-playbook`, such as `--become`, to `arguments`, and compile again. If a task about the address has failed, `ansible_host` or `ip` of that host differs from the spec: do not continue before they agree.", zh: "尚未变更任何内容。Ansible 使用主机清单与 spec 的 `arguments`，而不使用 spec 的 `ssh`。请把平时传给 `ansible-playbook` 的参数（如 `--become`）写入 `arguments`，并重新生成计划。若失败的是有关地址的任务，说明该主机的 `ansible_host` 或 `ip` 与 spec 不符：二者一致之前请勿继续。"}
  - when: rewritten_dns
    symptom: {en: "The cluster's DNS was changed by hand (`expected the DNS configuration as it was applied`)", zh: "集群 DNS 曾被手工修改（`expected the DNS configuration as it was applied`）"}
    action: {en: "Nothing has been changed yet. `cluster.yml` rewrites this configuration. Put the changes into `group_vars`: `coredns_external_zones`, `nodelocaldns_external_zones`, `upstream_dns_servers`, `dns_etchosts`, or `coredns_additional_configs` (since v2.22). After that, or if kubespray does not manage this ConfigMap, confirm its current text: `kubectl -n kube-system get configmap coredns -o yaml | kubectl apply set-last-applied --create-annotation=true -f -`. Then start this step again.", zh: "尚未变更任何内容。`cluster.yml` 会重写该配置。请把修改写入 `group_vars`：`coredns_external_zones`、`nodelocaldns_external_zones`、`upstream_dns_servers`、`dns_etchosts` 或 `coredns_additional_configs`（v2.22 起）。写好之后，或该 ConfigMap 不由 kubespray 管理时，确认其现有内容：`kubectl -n kube-system get configmap coredns -o yaml | kubectl apply set-last-applied --create-annotation=true -f -`。随后重新开始本步骤。"}
  - when: rewrites_containerd
    symptom: {en: "A registry or a runtime is configured in containerd only (`expected only registries and runtimes of the variables in containerd`)", zh: "某个镜像仓库或运行时仅存在于 containerd 的配置中（`expected only registries and runtimes of the variables in containerd`）"}
    action: {en: "Nothing has been changed yet. kubespray rewrites /etc/containerd/config.toml and restarts containerd. Add the registries to `containerd_registries_mirrors` and the runtimes to `containerd_additional_runtimes` in `group_vars`, or remove them from the machine. Then start this step again.", zh: "尚未变更任何内容。kubespray 会重写 /etc/containerd/config.toml 并重启 containerd。请在 `group_vars` 中把镜像仓库写入 `containerd_registries_mirrors`、把运行时写入 `containerd_additional_runtimes`，或从机器上删除它们，再重新开始本步骤。"}
pause: {en: "Yes, as long as the inventory file is not edited and no playbook runs.", zh: "可以，前提是期间不修改主机清单文件，也不执行 playbook。"}
unlike:
  en: "Running a playbook while the inventory lists a machine that has not joined. kubespray then installs that machine too, or waits for it."
  zh: "在主机清单列有尚未加入的机器时执行 playbook。kubespray 会连同该机器一起安装，或一直等待它。"
