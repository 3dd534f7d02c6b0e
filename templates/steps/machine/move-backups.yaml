# Included by the clean-up of a machine. Its backups hold keys and snapshots of the cluster, which must not leave with the machine.
run:
  - note: {en: "Move the backups of all plans to the workstation, and delete the snapshots of etcd among them", zh: "将所有计划在本机留下的备份移至工作机，并删除其中的 etcd 快照"}
    on: workstation
    call: backup_move_to_workstation {{ here.name }}
    timeoutSeconds: 900
