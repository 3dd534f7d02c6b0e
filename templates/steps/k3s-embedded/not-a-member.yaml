# Before a machine joins, or its older k3s is removed. k3s promotes a learner whether or not its kubelet has registered, so a machine without a Node
# object can be a voter (k3s-io/k3s#2306).
preconditions:
  - note: {en: "{{ here.name }} is not an etcd member", zh: "{{ here.name }} 不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      if [ -x {{ etcd.bin }}/etcdctl ]; then
        members=$({{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' member list)
      else
        # Before the first step has copied etcdctl. etcd lists its members on the peer port too (server/etcdserver/api/etcdhttp/peer.go).
        tls=/var/lib/rancher/k3s/server/tls/etcd
        # The peer port of etcd offers HTTP/2 (client/pkg/transport/listener.go, `ServerConfig`) and serves only HTTP/1.1.
        # A curl without HTTP/2 may not know the option.
        http1=
        case $(curl --version) in *HTTP2*) http1=--http1.1 ;; esac
        members=$(curl --globoff ${http1:+"$http1"} --silent --show-error --fail --noproxy '*' --max-time 10 --cacert $tls/peer-ca.crt --cert $tls/peer-server-client.crt --key $tls/peer-server-client.key https://{{ etcd.witness.host }}:{{ etcd.peer_port }}/members)
      fi
      case $members in
        *'//{{ here.host }}:{{ etcd.peer_port }}'*) echo '{{ here.name }} is a member of the etcd of this cluster, and may count for its quorum' >&2; exit 1 ;;
      esac
      echo '{{ here.name }} is not a member'
    expect: is not a member
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`is a member of the etcd of this cluster`", zh: "`is a member of the etcd of this cluster`（该机器已是本集群的 etcd 成员）"}
    action: {en: "An earlier attempt to join has left a member. Do not stop or uninstall k3s on {{ here.name }} yet: etcd could lose its quorum. Find the ID of the member with `etcdctl member list` on {{ etcd.witness.name }}, remove it with `etcdctl member remove ID`, stop k3s on {{ here.name }} at once, and run this step again.", zh: "先前的加入尝试留下了一个成员。暂时不要在 {{ here.name }} 上停止或卸载 k3s，否则 etcd 可能失去多数。请在 {{ etcd.witness.name }} 上用 `etcdctl member list` 查到其 ID，用 `etcdctl member remove ID` 移除，随即停止 {{ here.name }} 上的 k3s，然后重新执行本步骤。"}
