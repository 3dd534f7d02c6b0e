# Checks kubean's operator, which runs in another cluster, and its objects for the cluster that is migrated.
why:
  en: "kubean's operator, which runs in another cluster, makes all changes to the machines. Before the first operation, this step checks that it is the operator of the spec, that it manages this cluster, and that it uses the image that deployed the cluster."
  zh: "所有对机器的变更都由另一个集群中的 kubean operator 执行。在交给它任何操作之前，先确认它就是 spec 中的 operator、管理的正是本集群，且使用当初部署集群的镜像。"
preconditions:
  - note: {en: "The operator does not run in the cluster that is migrated", zh: "operator 不在被迁移的集群中运行"}
    on: workstation
    call: kubean_assert_other_cluster
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The operator's objects for this cluster are those of the spec", zh: "本集群在 operator 中的各对象与 spec 一致"}
    on: workstation
    call: kubean_assert_objects {{ kubean.ssh_auth | quoted }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The version of the operator is {{ kubean.operator }}", zh: "operator 版本为 {{ kubean.operator }}"}
    on: workstation
    call: kubean_assert_operator {{ kubean.operator }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API server and all kubelets run {{ installation.kube_release }}", zh: "API server 与所有 kubelet 的版本均为 {{ installation.kube_release }}"}
    on: workstation
    call: kubespray_assert_version {{ installation.kube_release }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The last operation used the same image, and no operation is running", zh: "上一次操作使用相同的镜像，且没有正在执行的操作"}
    on: workstation
    call: kubean_assert_last_image {{ kubean.image | quoted }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The operator keeps at least as many operations as this plan needs", zh: "operator 保留的操作数不少于本计划所需"}
    on: workstation
    call: kubean_assert_operations_limit {{ kubean.operations_limit }}
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "The versions of Kubernetes differ (`expected Kubernetes … on all nodes`)", zh: "Kubernetes 版本不一致（`expected Kubernetes … on all nodes`）"}
    action: {en: "An operation with `upgrade-cluster.yml` would upgrade everything that is older. First finish or undo the upgrade that is in progress. Then correct `kubernetes` in the spec and compile again.", zh: "包含 `upgrade-cluster.yml` 的操作会把较旧的部分真正升级。请先单独完成或撤销正在进行的升级，再更正 spec 中的 `kubernetes` 并重新生成计划。"}
  - symptom: {en: "The image differs from that of the last operation (`expected the image … in the last operation`)", zh: "镜像与上一次操作不同（`expected the image … in the last operation`）"}
    action: {en: "Another version of kubespray would configure the machines differently in the middle of the migration. Set the image in the spec to the one that deployed the cluster, and compile again.", zh: "换用另一个版本的 kubespray 会在迁移中途改变机器的配置。请在 spec 中填写当初部署集群的镜像，并重新生成计划。"}
  - symptom: {en: "An operation has not finished (`expected no unfinished operation`)", zh: "存在未完成的操作（`expected no unfinished operation`）"}
    action: {en: "Wait until it finishes. An operation that never starts (its status stays empty) blocks all others: find out who created it, and delete it.", zh: "等待其完成。始终未启动（状态为空）的操作会阻塞其他操作：请查明由谁创建，并将其删除。"}
