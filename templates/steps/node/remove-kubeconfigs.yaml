# Included by the clean-up of a node. The guides of kubeadm and k3s have users copy the administrator's kubeconfig to their home directory.
run:
  - note: {en: "Move kubeconfigs of this cluster from the home directories to the backups", zh: "将各用户主目录中属于本集群的 kubeconfig 移入备份目录"}
    on: workstation
    call: node_move_kubeconfigs {{ here.name }}
    timeoutSeconds: 60
