# Checks that nothing depends on a control plane that leaves: no client, and not the address of the API itself.
preconditions:
  - when: joins_by_cluster_info
    note: {en: "The cluster sends new nodes to {{ kubeadm.endpoint }}", zh: "集群让新节点连接 {{ kubeadm.endpoint }}"}
    on: workstation
    shell: |
      set -euo pipefail
      server=$({{ api.kubectl }} -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | tr -d "\"'" | awk '$1 == "server:" { print $2 }')
      [ "$server" = '{{ kubeadm.endpoint }}' ] || { echo "cluster-info names ${server:-no server}, and the spec {{ kubeadm.endpoint }}" >&2; exit 1; }
      echo 'the endpoint is the one in the spec'
    expect: the endpoint is the one in the spec
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: going
    note: {en: "No kubeconfig of the workstation, of kube-proxy or of a node names a control plane that leaves", zh: "操作机、kube-proxy 与各节点的 kubeconfig 均未指向即将下线的控制平面节点"}
    on: workstation
    shell: |
      set -euo pipefail
      uses() {
        while read -r name host; do
          if [ "$name" != "$1" ] && grep -qF -e "//$name:" -e "//$host:" <<< "$2"; then echo "$1 reaches the API at $name, which leaves" >&2; return 1; fi
        done <<'LEAVING'
      {% for m in going %}
      {{ m.name }} {{ m.host }}
      {% endfor %}
      LEAVING
      }
      one() {
        machine=$1 sudo='sudo -n '
        shift 2
        case "$*" in *' root@'*) sudo= ;; esac
        servers=$("$@" "${sudo}grep -hs server: /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf || true") && uses "$machine" "$servers"
      }
      export -f uses one
      servers=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
      uses 'the workstation' "$servers"
      servers=$({{ api.kubectl }} -n kube-system get configmap kube-proxy --ignore-not-found -o jsonpath='{.data.kubeconfig\.conf}')
      uses kube-proxy "$servers"
      grep -v '^#' 'steps/{{ step }}/machines' | xargs -P {{ at_once }} -L 1 bash -c 'one "$@"' one
      echo 'no client names a control plane that leaves'
    expect: no client names
    timeoutSeconds: 1800
  - each: behind_others
    note: {en: "The address of the API does not depend on {{ item.name }}", zh: "API 地址不依赖于 {{ item.name }}"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      addresses=$(getent ahosts '{{ kubeadm.endpoint_address }}' | awk '$1 != "{{ item.address }}" { print $1 }' | sort -u || true)
      for address in $addresses; do
        found=$(ip -o addr show scope global to "$address" | awk '$2 != "kube-ipvs0" && $2 != "lo" { print $2 }'; grep -rlswF "$address" /etc/keepalived /etc/kubernetes/manifests/*vip* || true)
        [ -z "$found" ] || { echo "the address of the API, $address, is held here: $found" >&2; exit 1; }
      done
      echo 'the address is held elsewhere'
    expect: held elsewhere
    timeoutSeconds: 60
trouble:
  - when: going
    symptom: {en: "`… reaches the API at …, which leaves`", zh: "`… reaches the API at …, which leaves`"}
    action: {en: "Point that client at {{ kubeadm.endpoint }}, and restart it. To let the plan do that for all clients, write the endpoint as `target.controlPlaneEndpoint` under `kubeadm`; with an external etcd, write that control plane as `source.joinAddress` instead.", zh: "请将该客户端指向 {{ kubeadm.endpoint }} 并重启。若要由计划修改所有客户端，请在 `kubeadm` 下将该地址写入 `target.controlPlaneEndpoint`；使用外部 etcd 时，则将该控制平面节点写入 `source.joinAddress`。"}
  - when: joins_by_cluster_info
    symptom: {en: "`cluster-info names …`", zh: "`cluster-info names …`"}
    action: {en: "New nodes would be sent there. Correct it with `kubectl -n kube-public edit configmap cluster-info`.", zh: "新节点会被指向该地址。请用 `kubectl -n kube-public edit configmap cluster-info` 修正。"}
  - when: behind_others
    symptom: {en: "`the address of the API, …, is held here`", zh: "`the address of the API, …, is held here`"}
    action: {en: "The spec takes it for an address that others manage, but it would go with the control planes. Describe keepalived as `cluster.virtualIp`, or the static pod of kube-vip as `kubeVip`, and compile again.", zh: "spec 将其视为由他人管理的地址，但它会随控制平面节点一起消失。请用 `cluster.virtualIp` 描述 keepalived，或用 `kubeVip` 描述 kube-vip 的静态 Pod，然后重新生成计划。"}
