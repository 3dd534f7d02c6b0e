# What every step has that changes the members.
run:
  - when: unlists
    note: {en: "Remove it from the list of control planes, which this release keeps in kubeadm-config", zh: "将其从控制平面节点列表中删除（此版本将该列表保存在 kubeadm-config 中）"}
    on: workstation
    call: kubeadm_write_cluster_status
    timeoutSeconds: 60
rollback:
  - when: rollback_unlists
    note: {en: "Remove it from the list of control planes, which this release keeps in kubeadm-config", zh: "将其从控制平面节点列表中删除（此版本将该列表保存在 kubeadm-config 中）"}
    on: workstation
    call: kubeadm_write_cluster_status
    timeoutSeconds: 60
trouble:
  - symptom: {en: "etcd has lost its quorum: etcdctl times out, and the API does not respond", zh: "etcd 失去法定人数：etcdctl 超时，API 没有响应"}
    action: {en: "Do not reset any machine. First try to start the members that are down: `crictl ps -a --name etcd` and `crictl logs` show why they are down. {% if etcd.others.count == 1 %}If {{ here.name }} cannot be brought up, switch it off. On {{ etcd.witness.name }}, copy {{ etcd.data_dir }}, add `--force-new-cluster` to the command in /etc/kubernetes/manifests/etcd.yaml, and restart the kubelet, so that it starts the API server without delay. Remove the flag again as soon as the API responds. Then switch {{ here.name }} on and run this step again.{% else %}If half of them or more are lost permanently, run `bash run.sh recover`. It starts etcd again with the data of the newest member that is left; a snapshot would lose the writes since.{% endif %}", zh: "不要重置任何机器。先尝试启动已停止的成员：`crictl ps -a --name etcd` 与 `crictl logs` 会给出原因。{% if etcd.others.count == 1 %}若 {{ here.name }} 无法启动，请将其关机。在 {{ etcd.witness.name }} 上备份 {{ etcd.data_dir }}，向 /etc/kubernetes/manifests/etcd.yaml 的命令中加入 `--force-new-cluster`，并重启 kubelet，使其立即启动 API server。API 恢复响应后立即删除该参数。然后启动 {{ here.name }} 并重新执行本步骤。{% else %}若半数或更多成员永久丢失，请执行 `bash run.sh recover`。它使用剩余成员中最新的数据重新启动 etcd；从快照恢复则会丢失之后的写入。{% endif %}"}
