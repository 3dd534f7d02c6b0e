# Before a worker is reset of which the spec may not say everything: `kubeadm reset` ends all its static pods, and the machine goes away.
preconditions:
  - note: {en: "It runs no part of the control plane, and does not have the address of the API", zh: "其上没有控制平面组件，也不持有 API 的地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      more() { echo "it is more than a worker: $1" >&2; exit 1; }
      pods=$(grep -lsE 'image"?:.*(etcd|kube-apiserver|kube-vip|keepalived|haproxy)' /etc/kubernetes/manifests/* || true)
      [ -z "$pods" ] || more "it has the static pod $pods"
      [ -z "$(ss -ltn 'sport = :{{ etcd.peer_port }}' | sed 1d)" ] || more 'something listens on the peer port of etcd, {{ etcd.peer_port }}'
      addresses=$(getent ahosts '{{ kubeadm.endpoint_address }}' | awk '$1 !~ /^(127\.|::1$)/ { print $1 }' | sort -u || true)
      for address in $addresses; do
        [ -z "$(ip -o addr show to "$address" | awk '$2 != "kube-ipvs0"')" ] || more "it has $address, the address of the API"
        if grep -rqswF "$address" /etc/keepalived; then more "its keepalived names $address, the address of the API"; fi
      done
      echo 'it is only a worker'
    expect: it is only a worker
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`it is more than a worker`", zh: "`it is more than a worker`"}
    action: {en: "The cluster may depend on what the message names. Move it to a machine that stays, remove it from {{ here.name }}, and run this step again.", zh: "集群可能依赖消息中所指的组件。请将其迁到保留的机器上，从 {{ here.name }} 删除后再重新执行本步骤。"}
