# Included among the preconditions of a removal or a reinstallation.
run:
  - note: {en: "There is a backup from the last 24 hours", zh: "已有 24 小时内的备份"}
    on: workstation
    call: kubespray_assert_recent_backup {{ etcd.witness.name }}
trouble:
  - symptom: {en: "`expected an etcd snapshot from the last 24 hours`", zh: "提示 `expected an etcd snapshot from the last 24 hours`"}
    action: {en: "On {{ etcd.witness.name }}, as root, run `{{ etcd.ctl | replace('--command-timeout=10s', '--command-timeout=300s') }} --endpoints={{ etcd.witness_url }} snapshot save /root/etcd-latest.db`. Move that file to the path on the workstation that the message names, and run this step again.", zh: "在 {{ etcd.witness.name }} 上以 root 身份执行 `{{ etcd.ctl | replace('--command-timeout=10s', '--command-timeout=300s') }} --endpoints={{ etcd.witness_url }} snapshot save /root/etcd-latest.db`。将该文件移动到提示中给出的操作机路径，再重新执行本步骤。"}
