# Compares the members with what kubeadm would set up, and gets etcdctl.
preconditions:
  - each: servers
    note: {en: "etcd on {{ item.name }} runs with the data directory and the flags of the cluster's configuration", zh: "{{ item.name }} 上 etcd 的数据目录与参数与集群配置一致"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      test -s /etc/kubernetes/manifests/etcd.yaml || { echo 'kubeadm runs no etcd here' >&2; exit 1; }
      test -s {{ kubeadm.certificates }}/etcd/ca.key || { echo 'missing: {{ kubeadm.certificates }}/etcd/ca.key, which signs the certificates of new members' >&2; exit 1; }
      {{ stacked.pid(etcd) }}
      {{ runner.data_is_known(etcd) | replace('cluster.etcd.dataDir', 'etcd.local.dataDir') }}
      {% if writes_manifests %}
      further() { awk -F = -v own=' {{ member_flags.own | join(' ') }} ' -v usual=' {{ member_flags.usual | join(' ') }} ' '!index(own, " " $1 " ") && !index(usual, " " $0 " ")'; }
      running=$({{ settings.of_process() }} | further)
      planned=$(further <<< '{{ member_flags.named | replace("'", "'\\''") }}')
      {{ settings.agree('etcd on ' ~ item.name, 'clusterConfiguration.etcd.local.extraArgs', '/etc/kubernetes/manifests/etcd.yaml') }}
      {% endif %}
    expect: its data lies in
    timeoutSeconds: 60
run:
  - each: servers
    note: {en: "{{ item.name }}: copy etcdctl out of the pod, unless it is in {{ etcd.bin }}", zh: "{{ item.name }}：若 {{ etcd.bin }} 中没有 etcdctl，则从 Pod 中复制"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ stacked.programs(etcd) }}
    expect: etcdctl version
leaves:
  - "{{ etcd.bin }}"
trouble:
  - symptom: {en: "etcdctl is missing, or does not run", zh: "缺少 etcdctl，或无法运行"}
    action: {en: "Put etcdctl and etcdutl of the running etcd release into {{ etcd.bin }} on every control plane, old and new. `cluster.etcd.binaryDirectory` names another directory.", zh: "请将与所运行 etcd 同版本的 etcdctl 与 etcdutl 放入所有新旧控制平面节点的 {{ etcd.bin }}。可用 `cluster.etcd.binaryDirectory` 指定其他目录。"}
