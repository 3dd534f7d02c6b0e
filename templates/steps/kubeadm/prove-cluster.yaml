# Where only workers change: compares the little that the spec says of the control plane with the cluster.
why:
  en: "This plan changes only workers, and takes no backup. It does not look at the members of etcd or into the load balancer: the ledger counts on them as the spec lists them."
  zh: "本计划只变更工作节点，不做备份，也不检查 etcd 成员与负载均衡的内部配置：集群状态表以 spec 中所列为准。"
preconditions:
  - note: {en: "The control planes are those in the spec, and run {{ kubeadm.version }}", zh: "控制平面节点与 spec 一致，且运行 {{ kubeadm.version }}"}
    on: workstation
    shell: |
      set -euo pipefail
      export LC_ALL=C
      labelled() { {{ api.kubectl }} get nodes -l "node-role.kubernetes.io/$1" -o jsonpath='{range .items[*]}{.metadata.name}{" "}{.status.nodeInfo.kubeletVersion}{"\n"}{end}'; }
      found=$(labelled control-plane && labelled master)
      diff <(printf '%s {{ kubeadm.version }}\n'{% for name in servers %} '{{ name }}'{% endfor %} | sort) <(awk NF <<< "$found" | sort -u) || { echo 'other control planes; left: the spec, right: the cluster' >&2; exit 1; }
      echo 'the control planes are those in the spec'
    expect: the control planes are those in the spec
    timeoutSeconds: 60
    retryEverySeconds: 5
  # Older releases of `kubeadm join` give the kubelet the server of cluster-info, whatever they were told (cmd/kubeadm/app/discovery/file/file.go).
  - note: {en: "The cluster sends new nodes to {{ kubeadm.endpoint }}", zh: "集群让新节点连接 {{ kubeadm.endpoint }}"}
    on: workstation
    shell: |
      set -euo pipefail
      server=$({{ api.kubectl }} -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | tr -d "\"'" | awk '$1 == "server:" { print $2 }')
      [ "$server" = '{{ kubeadm.endpoint }}' ] || { echo "cluster-info names ${server:-no server}, and the spec {{ kubeadm.endpoint }}" >&2; exit 1; }
      echo 'the endpoint is the one in the spec'
    expect: the endpoint is the one in the spec
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The cluster's configuration agrees with the spec on etcd and the directory of certificates", zh: "集群配置中的 etcd 类型与证书目录与 spec 一致"}
    on: workstation
    shell: |
      set -euo pipefail
      own=$({{ api.kubectl }} -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | tr -d "\"'")
      directory=$(awk '/^certificatesDir:/ { print $2 }' <<< "$own")
      [ "${directory:=/etc/kubernetes/pki}" = '{{ kubeadm.certificates }}' ] || { echo "the certificates are in $directory, not in {{ kubeadm.certificates }}" >&2; exit 1; }
      {% if etcd_kind %}
      kind=$(awk '/^[a-z]/ { inside = $1 == "etcd:" } inside && /[ {]external:/ { found = 1 } END { print found ? "external" : "stacked" }' <<< "$own")
      [ "$kind" = {{ etcd_kind }} ] || { echo "etcd is $kind, and by the spec it is {{ etcd_kind }}" >&2; exit 1; }
      {% endif %}
      echo 'the configuration agrees with the spec'
    expect: the configuration agrees with the spec
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`other control planes`", zh: "`other control planes`"}
    action: {en: "Correct `controlPlane` or `version` in the spec, and compile again. If the control planes run different releases, finish their upgrade first.", zh: "请修正 spec 中的 `controlPlane` 或 `version` 并重新生成计划。若各控制平面节点版本不一致，请先完成升级。"}
  - symptom: {en: "`cluster-info names …`", zh: "`cluster-info names …`"}
    action: {en: "See which server /etc/kubernetes/kubelet.conf names on a worker. Write that as `controlPlaneEndpoint` and compile again; if cluster-info is out of date, correct it with `kubectl -n kube-public edit configmap cluster-info`.", zh: "查看某个工作节点上 /etc/kubernetes/kubelet.conf 中的 server，将其写入 `controlPlaneEndpoint` 并重新生成计划；若 cluster-info 已过时，请用 `kubectl -n kube-public edit configmap cluster-info` 修正。"}
  - symptom: {en: "`the certificates are in …`, or `etcd is …`", zh: "`the certificates are in …` 或 `etcd is …`"}
    action: {en: "For another directory, copy the cluster's own configuration into `clusterConfiguration`. List the members of an external etcd as `etcd` of `source` and `target`, and none of a stacked one. Then compile again.", zh: "证书目录不同时，请将集群自身的配置复制到 `clusterConfiguration`。外部 etcd 须在 `source` 与 `target` 的 `etcd` 中列出成员，堆叠式 etcd 则不要列出。然后重新生成计划。"}
