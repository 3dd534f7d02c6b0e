# Checks the checkout of kubespray, its Ansible, and the inventory.
why:
  en: "The playbooks of kubespray in {{ kubespray.checkout }} make all changes to the machines. This step checks that the checkout has the release of the spec, and that the inventory is the one from which the plan was compiled."
  zh: "所有对机器的变更都由 {{ kubespray.checkout }} 中 kubespray 的 playbook 执行。本步骤确认该目录的版本与 spec 一致，且主机清单正是生成本计划时使用的文件。"
preconditions:
  - note: {en: "The checkout is kubespray {{ kubespray.release }}, and Ansible is installed", zh: "kubespray 的版本为 {{ kubespray.release }}，且已安装 Ansible"}
    on: workstation
    call: kubespray_assert_checkout
    timeoutSeconds: 60
  - note: {en: "{{ kubespray.inventory }} is unchanged since the plan was compiled, and is writable", zh: "{{ kubespray.inventory }} 自生成计划后未被改动，且可写入"}
    on: workstation
    call: kubespray_assert_original
    timeoutSeconds: 60
  - note: {en: "The variables of the inventory are those for which the plan is written", zh: "主机清单的变量与计划的前提一致"}
    on: workstation
    call: kubespray_assert_variables
    timeout: "{{ 120 + count_of_listed // 5 }}"
  - note: {en: "The API server and all kubelets run {{ installation.kube_release }}", zh: "API server 与所有 kubelet 的版本均为 {{ installation.kube_release }}"}
    on: workstation
    call: kubespray_assert_version {{ installation.kube_release }}
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "The checkout has another release (`expected kubespray … in`)", zh: "kubespray 的版本不同（`expected kubespray … in`）"}
    action: {en: "Another release would configure the machines differently in the middle of the migration. Check out the release that deployed the cluster or last upgraded it. If that is the one that was found, correct `version` in the spec and compile again.", zh: "换用另一个版本会在迁移中途改变机器的配置。请检出部署或最近一次升级本集群时使用的版本；若当前版本就是该版本，请更正 spec 中的 `version` 并重新生成计划。"}
  - symptom: {en: "The inventory is not found, or has other content (`expected the inventory`)", zh: "找不到主机清单，或其内容不同（`expected the inventory`）"}
    action: {en: "The plan looks for {{ kubespray.inventory }} in the directory above its own. If the file is elsewhere, export `REPLANK_INVENTORY` with its absolute path; its `group_vars` must be beside it. If the file was edited, compile the plan again.", zh: "计划在自身目录的上一级目录中查找 {{ kubespray.inventory }}。若文件位于别处，请将其绝对路径导出为 `REPLANK_INVENTORY`，其 `group_vars` 须在同一目录。若文件已被修改，请重新生成计划。"}
  - symptom: {en: "A variable differs (`expected the variables for which the plan is written`)", zh: "某个变量不同（`expected the variables for which the plan is written`）"}
    action: {en: "Correct `etcdDeployment`, `loadBalancer` or `kubeVip` in the spec, and compile again. If `loadBalancer` is new, set `loadbalancer_apiserver` in `group_vars` now, and run no playbook of your own until the plan has ended. Enterprise Linux 8 needs `kubeadm_ignore_preflight_errors: [SystemVerification]` from Kubernetes v1.32 on. For the other variables the plan relies on the defaults of kubespray: do not continue.", zh: "请更正 spec 中的 `etcdDeployment`、`loadBalancer` 或 `kubeVip`，并重新生成计划。若 `loadBalancer` 是新的，请现在就在 `group_vars` 中设置 `loadbalancer_apiserver`，并且在计划结束之前不要自行执行 playbook。Kubernetes v1.32 起，Enterprise Linux 8 需要 `kubeadm_ignore_preflight_errors: [SystemVerification]`。其余变量方面，计划依赖 kubespray 的默认值：请勿继续。"}
  - symptom: {en: "The versions of Kubernetes differ (`expected Kubernetes … on all nodes`)", zh: "Kubernetes 版本不一致（`expected Kubernetes … on all nodes`）"}
    action: {en: "`upgrade-cluster.yml` would upgrade everything that is older. First finish or undo the upgrade that is in progress. Then correct `kubernetes` in the spec and compile again.", zh: "`upgrade-cluster.yml` 会把较旧的部分真正升级。请先单独完成或撤销正在进行的升级，再更正 spec 中的 `kubernetes` 并重新生成计划。"}
