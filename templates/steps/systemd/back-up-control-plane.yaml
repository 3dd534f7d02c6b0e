# Backs up what a restore needs in addition to the data of etcd: units, the files that they read, keys, and the main objects of the cluster.
title: {en: Back up the units and files of the control plane, zh: 备份控制平面的 unit 与配置文件}
why:
  en: "The data of etcd can only be used together with the units, addresses and keys that belong to it. The backup may contain keys, so only root and you can read it."
  zh: "没有对应的 unit、地址与密钥，etcd 的数据无法使用。备份可能含有密钥，仅 root 与你本人可读。"
preconditions:
  - note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    call: api_assert_ready {{ api.url | quoted }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Copy the units and the files that they read", zh: "复制 unit 及其读取的文件"}
    on: workstation
    call: binaries_back_up {{ here.name }} {{ systemd.units | join(',') }} {{ systemd.files | map('quoted') | join(' ') }}
    timeoutSeconds: 300
  - note: {en: "Save the nodes, Services, endpoints and replication controllers of the cluster", zh: "保存集群的 Node、Service、Endpoints 与 ReplicationController 对象"}
    on: workstation
    call: binaries_back_up_objects
    timeoutSeconds: 300
verify:
  - note: {en: "The copy can be read, and has the unit of the API server", zh: "副本可读，且包含 API server 的 unit"}
    on: workstation
    call: binaries_assert_backup {{ here.name }} {{ systemd.api }}
rollback:
  - on: workstation
    call: nothing_to_undo
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "`expected the file …, found none`", zh: "`expected the file …, found none`"}
    action: {en: "A flag in the spec refers to a file that does not exist on {{ here.name }}. Check the unit there, and correct `flags` in the spec.", zh: "spec 文件中的某个参数引用了 {{ here.name }} 上不存在的文件。请检查该机器上的 unit，并更正 spec 文件的 `flags`。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Writing down the DNS configuration, and backing up nothing else. Without its units, addresses and keys, the control plane cannot be restored."
  zh: "只记录 DNS 的配置，不备份其他内容。没有 unit、地址与密钥，就无法恢复控制平面。"
