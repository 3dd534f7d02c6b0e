# Checks kubean's operator, which runs in another cluster, and its objects for the cluster that is migrated.
why:
  en: "kubean's operator, which runs in another cluster, makes all changes to the machines. Before it gets any work, this step checks that it is the operator of the spec, that it manages this cluster, and that it uses the image that deployed the cluster."
  zh: "所有对机器的变更都由另一个集群中的 kubean operator 执行。在交给它任何操作之前，先确认它就是 spec 中的 operator、管理的正是本集群，且使用当初部署集群的镜像。"
preconditions:
  - note: {en: "The operator does not run in the cluster that is migrated", zh: "operator 不在被迁移的集群中运行"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ kubean.management }} get namespace kube-system -o jsonpath='{.metadata.uid}')
      ours=$({{ api.kubectl }} get namespace kube-system -o jsonpath='{.metadata.uid}')
      if [ -z "$theirs" ] || [ -z "$ours" ]; then echo 'a cluster does not say who it is' >&2; exit 1; fi
      [ "$theirs" != "$ours" ] || { echo 'both kubeconfigs lead to one cluster: an operation that drains the node of its own pod fails' >&2; exit 1; }
      echo 'two clusters'
    expect: two clusters
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The operator's objects for this cluster are those of the spec", zh: "本集群在 operator 中的各对象与 spec 一致"}
    on: workstation
    shell: |
      set -euo pipefail
      found=$({{ kubean.management }} get clusters.kubean.io '{{ kubean.resource }}' -o jsonpath='{.spec.hostsConfRef.namespace}/{.spec.hostsConfRef.name} {.spec.varsConfRef.namespace}/{.spec.varsConfRef.name} {.spec.sshAuthRef.namespace}/{.spec.sshAuthRef.name}')
      expected='{{ kubean.namespace }}/{{ kubean.hosts_conf }} {{ kubean.namespace }}/{{ kubean.vars_conf }} {{ kubean.namespace }}/{{ kubean.ssh_auth }}'
      [ "$found" = "$expected" ] || { echo "{{ kubean.resource }} names $found, and the spec says $expected" >&2; exit 1; }
      # Only its size is looked at.
      size=$({{ kubean.management }} -n {{ kubean.namespace }} get secret '{{ kubean.ssh_auth }}' -o jsonpath='{.data.ssh-privatekey}' | wc -c)
      [ "$size" -gt 0 ] || { echo 'no key ssh-privatekey in the Secret {{ kubean.ssh_auth }}' >&2; exit 1; }
      echo 'the objects are those of the spec'
    expect: the objects are those of the spec
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The version of the operator is {{ kubean.operator }}", zh: "operator 版本为 {{ kubean.operator }}"}
    on: workstation
    shell: |
      set -euo pipefail
      images=$({{ kubean.management }} -n {{ kubean.namespace }} get deployments -o jsonpath='{range .items[*]}{.spec.template.spec.containers[*].image}{"\n"}{end}')
      found=$(tr ' ' '\n' <<< "$images" | sed -n 's|.*kubean-operator:\([^@]*\).*|\1|p' | sort -u)
      [ -n "$found" ] || { echo 'no deployment in {{ kubean.namespace }} runs an image called kubean-operator with a tag: the version of the operator is not known' >&2; exit 1; }
      case $found in
        '{{ kubean.operator }}' | '{{ kubean.operator }}'-* | '{{ kubean.operator | replace('v', '') }}') echo "the operator is $found" ;;
        *) echo "the operator is $found, and the spec says {{ kubean.operator }}" >&2; exit 1 ;;
      esac
    expect: the operator is
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API server and all kubelets run {{ kubean.kube_release }}", zh: "API server 与所有 kubelet 的版本均为 {{ kubean.kube_release }}"}
    on: workstation
    shell: |
      set -euo pipefail
      server=$({{ api.kubectl }} get --raw=/version | tr -d ' ' | sed -n 's/^"gitVersion":"\([^"]*\)".*/\1/p')
      kubelets=$({{ api.kubectl }} get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.nodeInfo.kubeletVersion}{"\n"}{end}')
      { echo "the-api-server $server"; echo "$kubelets"; } |
        awk '{ version = $2; sub(/\+.*/, "", version) } version != "{{ kubean.kube_release }}" { bad = 1; print $1 " runs " $2 } END { print (bad ? "not " : "") "all run {{ kubean.kube_release }}"; exit bad }'
    expect: ^all run
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The last operation used the same image, and no operation is running", zh: "上一次操作使用相同的镜像，且没有正在执行的操作"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.asked(kubean, '') }}
      images=$({{ kubean.management }} get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.creationTimestamp} {.spec.cluster} {.spec.image}{"\n"}{end}')
      last=$(sort <<< "$images" | awk '$2 == "{{ kubean.resource }}" { image = $3 } END { print image }')
      case $last in
        '') echo 'no operation is left to compare the image with' ;;
        '{{ kubean.image }}') echo 'the image is that of the last operation' ;;
        *) echo "the last operation ran $last, and the spec says {{ kubean.image }}" >&2; exit 1 ;;
      esac
      echo 'no operation is under way'
    expect: no operation is under way
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The operator keeps at least as many operations as this plan needs", zh: "operator 保留的操作数不少于本计划所需"}
    on: workstation
    shell: |
      set -euo pipefail
      limit=$({{ kubean.management }} -n {{ kubean.namespace }} get configmap kubean-config --ignore-not-found -o jsonpath='{.data.CLUSTER_OPERATIONS_BACKEND_LIMIT}')
      # Without one kubean keeps 30 (api/constants/constants.go).
      case ${limit:=30} in
        *[!0-9]*) echo "CLUSTER_OPERATIONS_BACKEND_LIMIT of kubean-config is $limit, and should be a number" >&2; exit 1 ;;
      esac
      if [ "$limit" -lt {{ kubean.operations_limit }} ]; then
        echo "the operator keeps $limit operations, and the spec counts on {{ kubean.operations_limit }}: set CLUSTER_OPERATIONS_BACKEND_LIMIT of the ConfigMap kubean-config in {{ kubean.namespace }} to that; it is read again each time" >&2
        exit 1
      fi
      echo "the limit is $limit: nothing is deleted too early"
    expect: nothing is deleted too early
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "The versions of Kubernetes differ (`not all run …`)", zh: "Kubernetes 版本不一致（`not all run …`）"}
    action: {en: "An operation with `upgrade-cluster.yml` would upgrade everything that is older. First finish or undo the upgrade that is in progress. Then correct `kubernetes` in the spec and compile again.", zh: "包含 `upgrade-cluster.yml` 的操作会把较旧的部分真正升级。请先单独完成或撤销正在进行的升级，再更正 spec 中的 `kubernetes` 并重新生成计划。"}
  - symptom: {en: "The image differs from that of the last operation (`the last operation ran …`)", zh: "镜像与上一次操作不同（`the last operation ran …`）"}
    action: {en: "Another version of kubespray would configure the machines differently in the middle of the migration. Set the image in the spec to the one that deployed the cluster, and compile again.", zh: "换用另一个版本的 kubespray 会在迁移中途改变机器的配置。请在 spec 中填写当初部署集群的镜像，并重新生成计划。"}
  - symptom: {en: "An operation has not finished (`operations of … that have not finished`)", zh: "存在未完成的操作（`operations of … that have not finished`）"}
    action: {en: "Wait until it finishes. An operation that never starts (its status stays empty) blocks all others: find out who created it, and delete it.", zh: "等待其完成。始终未启动（状态为空）的操作会阻塞其他操作：请查明由谁创建，并将其删除。"}
