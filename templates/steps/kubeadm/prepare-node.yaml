# Checks a machine that becomes a node: kubelet and kubeadm, a container runtime, no leftovers of an older cluster.
why:
  en: "The machine becomes a node of the cluster. Its kubelet and kubeadm must have the cluster's release, {{ kubeadm.version }}, and there must be no leftovers of an older cluster."
  zh: "该机器将成为集群节点：kubelet 与 kubeadm 必须与集群同为 {{ kubeadm.version }}，且不能有旧集群的残留。"
checks:
  - note: {en: "No proxy is in the way to the API", zh: "访问 API 不经过代理"}
    on: "{{ here.name }}"
    call: network_check_proxy {{ direct_hosts | join(' ') }}
preconditions:
  - note: {en: "The cluster has no node of this name", zh: "集群中没有同名节点"}
    on: workstation
    call: node_assert_absent {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!removes_node"
    note: {en: "kubelet, kubeadm and the container runtime are ready, and there are no leftovers of an older cluster", zh: "kubelet、kubeadm 与容器运行时就绪，且没有旧集群的残留"}
    on: "{{ here.name }}"
    call: kubeadm_assert_can_be_node{{ ' crictl' if kubeadm.calls_crictl }}
    timeoutSeconds: 60
  - when: kubeadm.endpoint_name
    note: {en: "The host name of the API resolves to the virtual IP", zh: "API 的域名可解析到虚拟 IP"}
    on: "{{ here.name }}"
    call: assert_resolves {{ kubeadm.endpoint_name }} {{ kubeadm.endpoint_address }}
    timeoutSeconds: 60
  - note: {en: "The preflight checks of `kubeadm join` pass", zh: "`kubeadm join` 的预检全部通过"}
    on: "{{ here.name }}"
    call: kubeadm_assert_preflight
  - note: {en: "Its kubelet can get the settings of its model", zh: "其 kubelet 可获得参照机器的配置"}
    on: workstation
    call: kubelet_assert_like {{ here.name }} {{ role }} {{ api.machine.name }} {{ kubelet_flags | map('quoted') | join(' ') }}
run:
  - note: {en: "Save the flags of its model's kubelet that the spec lacks, for the join", zh: "保存参照机器的 kubelet 中 spec 未列出的参数，供加入时使用"}
    on: workstation
    call: kubelet_copy_flags {{ here.name }} {{ role }} {{ api.machine.name }} {{ kubelet_flags | map('quoted') | join(' ') }}
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`expected no pod network of an older cluster`", zh: "`expected no pod network of an older cluster`（残留旧集群的 Pod 网络）"}
    action: {en: "A reset leaves it behind, and no pod would start on the node. Delete the files that the message names, reboot {{ here.name }}, and run this step again.", zh: "重置不会清除这些内容，节点上将无法启动 Pod。请删除消息中列出的文件，重启 {{ here.name }}，然后重新执行本步骤。"}
  - when: kubeadm.endpoint_name
    symptom: {en: "`expected {{ kubeadm.endpoint_name }} to resolve to …`", zh: "`expected {{ kubeadm.endpoint_name }} to resolve to …`（API 的主机名未解析到虚拟 IP）"}
    action: {en: "kube-proxy connects to the API at `controlPlaneEndpoint`, {{ kubeadm.endpoint_name }}, and would not find it from {{ here.name }}. If today's nodes have the name in /etc/hosts, add the same line on {{ here.name }}: `{{ kubeadm.endpoint_address }} {{ kubeadm.endpoint_name }}`. Otherwise correct its DNS. Then run this step again.", zh: "kube-proxy 通过 `controlPlaneEndpoint`（{{ kubeadm.endpoint_name }}）访问 API，在 {{ here.name }} 上将无法连接。若现有节点把该域名写在 /etc/hosts 中，请在 {{ here.name }} 上写入同一行：`{{ kubeadm.endpoint_address }} {{ kubeadm.endpoint_name }}`；否则请修正其 DNS。然后重新执行本步骤。"}
  - symptom: {en: "`expected no files of an older cluster`", zh: "`expected no files of an older cluster`（机器上有旧集群的残留）"}
    action: {en: "If `kubectl get nodes -o wide` or the etcd member list has this machine, it is a member of this cluster: do not reset it. Otherwise make sure that nothing of the older cluster is still needed. Then declare `leftovers: remove` for it and compile again, or run on this machine: `kubeadm reset --skip-phases=remove-etcd-member --cert-dir=\"$(mktemp -d)\"`, and run this step again. Never run `kubeadm reset` without these options on a machine with an etcd member: it deletes the data in /var/lib/etcd and the certificates in /etc/kubernetes/pki/etcd, even if another cluster uses them. A member that runs as a static pod is stopped in any case: remove it from its cluster first.", zh: "若 `kubectl get nodes -o wide` 或 etcd 成员列表中有该机器，它就是本集群的成员：请勿重置。否则，确认该旧集群的内容不再需要后，为其声明 `leftovers: remove` 并重新生成计划，或在该机器上执行：`kubeadm reset --skip-phases=remove-etcd-member --cert-dir=\"$(mktemp -d)\"`，再重新执行本步骤。若机器上有 etcd 成员，切勿省略这两个选项：否则即使其他集群仍在使用，/var/lib/etcd 中的数据与 /etc/kubernetes/pki/etcd 中的证书也会被删除。以静态 Pod 运行的成员无论如何都会停止：请先将其移出所在集群。"}
