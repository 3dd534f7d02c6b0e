# Checks a machine that becomes a node: kubelet and kubeadm, a container runtime, no leftovers of an older cluster.
why:
  en: "The machine becomes a node of the cluster. Its kubelet and kubeadm must have the cluster's release, {{ kubeadm.version }}, and there must be no leftovers of an older cluster."
  zh: "该机器将成为集群节点：kubelet 与 kubeadm 必须与集群同为 {{ kubeadm.version }}，且不能有旧集群的残留。"
preconditions:
  - note: {en: "The cluster has no node of this name", zh: "集群中没有同名节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      echo "nodes called {{ here.name }}: $found"
      [ "$found" = 0 ]
    expect: "nodes called {{ here.name }}: 0"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "kubelet, kubeadm and the container runtime are ready, and there are no leftovers of an older cluster", zh: "kubelet、kubeadm 与容器运行时就绪，且没有旧集群的残留"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      [ "$(kubeadm version -o short)" = {{ kubeadm.version }} ] || { echo "kubeadm is $(kubeadm version -o short), the cluster runs {{ kubeadm.version }}" >&2; exit 1; }
      [ "$(kubelet --version)" = 'Kubernetes {{ kubeadm.version }}' ] || { echo "$(kubelet --version), the cluster runs {{ kubeadm.version }}" >&2; exit 1; }
      {{ master.runtimes(kubeadm) }}
      [ "$runtimes" -le 1 ] || [ -n "$socket" ] || { echo 'several container runtimes are here: name the one of the node in /etc/crictl.yaml, as `runtime-endpoint`, or in the spec, as `criSocket`' >&2; exit 1; }
      {% if kubeadm.knows_docker %}
      if [ "$socket" = /var/run/dockershim.sock ]; then
        docker ps > /dev/null || { echo 'docker does not answer' >&2; exit 1; }
      elif command -v crictl > /dev/null; then
      {% else %}
      if command -v crictl > /dev/null; then
      {% endif %}
        crictl info > /dev/null || { echo 'the container runtime does not answer to crictl' >&2; exit 1; }
      else
      {% if kubeadm.calls_crictl %}
        echo 'not installed: crictl, which this release of kubeadm calls (it is in the package cri-tools)' >&2
        exit 1
      {% else %}
        [ "$runtimes" != 0 ] || [ -S "${socket#unix://}" ] || { echo 'no container runtime is running: start containerd or CRI-O' >&2; exit 1; }
      {% endif %}
      fi
      found=$(ls -d /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /var/lib/kubelet/config.yaml 2>/dev/null || true)
      if [ -n "$found" ]; then printf 'an older cluster is here:\n%s\n' "$found" >&2; exit 1; fi
      found=$(ip -o link show | awk -F '[:@] *' '$2 ~ /{{ shell.pod_network_interfaces() }}/ { print "the interface " $2 }'; ls -d /etc/cni/net.d/{10-flannel.conflist,10-calico.conflist,10-canal.conflist,05-cilium.conflist} 2>/dev/null || true)
      if [ -n "$found" ]; then printf 'the pod network of an older cluster is here:\n%s\n' "$found" >&2; exit 1; fi
      # What a copy of another machine's disk has brought along.
      given=$(cat /etc/default/kubelet /etc/sysconfig/kubelet {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/kubelet.service.d/*.conf 2>/dev/null | sed '/^ *#/d' | grep -oE -e '--(node-ip|hostname-override)[= ][^" ]+' || true)
      while IFS='= ' read -r flag value; do
        case $flag=$value in
          = | --node-ip=0.0.0.0 | --node-ip=:: | --hostname-override={{ here.name }}) ;;
          --node-ip=*)
            for address in ${value//,/ }; do
              ip -o addr show to "$address" | grep -q . || { echo "the kubelet would start with $flag=$value, which is another machine's: see /etc/default/kubelet or /etc/sysconfig/kubelet" >&2; exit 1; }
            done ;;
          *) echo "the kubelet would start with $flag=$value, and its node is called {{ here.name }}: see /etc/default/kubelet or /etc/sysconfig/kubelet" >&2; exit 1 ;;
        esac
      done <<< "$given"
      [ -z "$(swapon --show --noheadings)" ] || { echo 'swap is on: the kubelet refuses to start' >&2; exit 1; }
      echo 'it can be a node'
    expect: it can be a node
    timeoutSeconds: 60
  - when: kubeadm.endpoint_name
    note: {en: "The host name of the API resolves to the virtual IP", zh: "API 的域名可解析到虚拟 IP"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      found=$(getent ahosts '{{ kubeadm.endpoint_name }}' | awk '{ print $1 }' | sort -u || true)
      grep -qxF '{{ kubeadm.endpoint_address }}' <<< "$found" || { echo "{{ kubeadm.endpoint_name }} resolves to ${found:-nothing} here, not to {{ kubeadm.endpoint_address }}" >&2; exit 1; }
      echo '{{ kubeadm.endpoint_name }} resolves to the virtual IP'
    expect: resolves to the virtual IP
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`the pod network of an older cluster is here`", zh: "`the pod network of an older cluster is here`（机器上残留旧集群的 Pod 网络）"}
    action: {en: "A reset leaves it behind, and no pod would start on the node. Delete the files that the message names, reboot {{ here.name }}, and run this step again.", zh: "重置不会清除这些内容，节点上将无法启动 Pod。请删除消息中列出的文件，重启 {{ here.name }}，然后重新执行本步骤。"}
  - when: kubeadm.endpoint_name
    symptom: {en: "The host name of the API does not resolve to the virtual IP (`… resolves to …, not to …`)", zh: "API 的域名未解析到虚拟 IP（`… resolves to …, not to …`）"}
    action: {en: "kube-proxy connects to the API at `controlPlaneEndpoint`, {{ kubeadm.endpoint_name }}, and would not find it from {{ here.name }}. If today's nodes have the name in /etc/hosts, add the same line on {{ here.name }}: `{{ kubeadm.endpoint_address }} {{ kubeadm.endpoint_name }}`. Otherwise correct its DNS. Then run this step again.", zh: "kube-proxy 通过 `controlPlaneEndpoint`（{{ kubeadm.endpoint_name }}）访问 API，在 {{ here.name }} 上将无法连接。若现有节点把该域名写在 /etc/hosts 中，请在 {{ here.name }} 上写入同一行：`{{ kubeadm.endpoint_address }} {{ kubeadm.endpoint_name }}`；否则请修正其 DNS。然后重新执行本步骤。"}
  - symptom: {en: "Leftovers of an older cluster are on the machine (`an older cluster is here`)", zh: "存在旧集群的残留（`an older cluster is here`）"}
    action: {en: "Make sure that nothing of that cluster is still needed. Then run on this machine: `kubeadm reset --skip-phases=remove-etcd-member --cert-dir=\"$(mktemp -d)\"`, and run this step again. Never run `kubeadm reset` without these options on a machine with an etcd member: it deletes the data in /var/lib/etcd and the certificates in /etc/kubernetes/pki/etcd, even if another cluster uses them. A member that runs as a static pod is stopped in any case: remove it from its cluster first.", zh: "确认该旧集群的内容不再需要后，在该机器上执行：`kubeadm reset --skip-phases=remove-etcd-member --cert-dir=\"$(mktemp -d)\"`，再重新执行本步骤。若机器上有 etcd 成员，切勿省略这两个选项：否则即使其他集群仍在使用，/var/lib/etcd 中的数据与 /etc/kubernetes/pki/etcd 中的证书也会被删除。以静态 Pod 运行的成员无论如何都会停止：请先将其移出所在集群。"}
