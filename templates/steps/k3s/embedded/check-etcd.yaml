# Part of the first step. The backup has the same checks, with the etcdctl that this step copies.
checks:
  - note: {en: "All etcd members are healthy and hold the same data, and their release can change members safely", zh: "所有 etcd 成员均健康且数据一致，其版本可安全变更成员"}
    on: workstation
    call: k3s_check_etcd {{ etcd.witness.name }} {{ (servers + suppliers) | names }} {{ etcd.voters | names }} {{ etcd.failed | names }}{{ ' accepted' if revives_members }}
    timeoutSeconds: 300
    retryEverySeconds: 5
