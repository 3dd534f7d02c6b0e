# The first step: the plan is unchanged, every machine responds, and the cluster is the one in the spec.
title: {en: "Check the plan, the machines and the cluster", zh: 检查计划、机器与集群}
why:
  en: "The plan is valid only for the cluster that the spec describes, in the state that it describes. Before anything is changed, this step checks that the running cluster matches the spec."
  zh: "本计划只适用于 spec 所描述的集群及其当时的状态。做任何变更之前，先确认当前集群与之一致。"
preconditions:
  - note: {en: "The files of the plan are unchanged since it was compiled", zh: "计划自生成后未被改动"}
    on: workstation
    call: workstation_assert_plan_unchanged
  - when: kubectl_is_of_today
    note: {en: "This release of kubectl supports the options that the plan uses", zh: "kubectl 的版本支持本计划使用的选项"}
    on: workstation
    call: workstation_assert_kubectl
    timeoutSeconds: 60
  - note: {en: "ssh and sudo work on every machine, and each has its address and the programs that the plan runs", zh: "每台机器均可通过 ssh 与 sudo 访问，且具有其地址与本计划所用的程序"}
    on: workstation
    call: workstation_assert_programs
    timeoutSeconds: 1800
  - note: {en: "No machine has an unfinished run from another workstation", zh: "各机器上没有来自其他操作机的未完成执行"}
    on: workstation
    call: record_assert_no_other_run
    timeoutSeconds: 1800
  - when: has_current_api
    note: {en: "The workstation has a kubeconfig, and the API responds", zh: "操作机具有 kubeconfig，且 API 正常响应"}
    on: workstation
    call: workstation_assert_api
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: has_api
    note: {en: "The nodes of the cluster are those in the spec{% if not endpoint_has_failed %}, and all are Ready{% endif %}", zh: "集群节点与 spec 一致{% if not endpoint_has_failed %}，且全部就绪（Ready）{% endif %}"}
    on: workstation
    call: workstation_assert_nodes{% if failed_nodes %} {{ failed_nodes | names }}{{ ' NotReady' if endpoint_has_failed }}{% endif %}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: has_current_api
    note: {en: "At the address of each node is the machine of that node, and no other machine is a node", zh: "每个节点的地址上正是该节点的机器，其余机器都不是节点"}
    on: workstation
    call: workstation_assert_identities
    timeoutSeconds: 1800
  - when: snapshots
    note: {en: "The etcd members that take snapshots have space for them", zh: "负责生成快照的 etcd 成员有足够的磁盘空间"}
    on: workstation
    call: etcd_check_snapshot_space {{ snapshots.source }} {{ snapshots.members | names }}
    timeoutSeconds: 300
run:
  - note: {en: "Start the record of this run: backups, notes and confirmations from here on belong to this run only", zh: "开始本次执行的记录：此后的备份、记录与确认仅对本次执行有效"}
    on: workstation
    call: record_start{{ ' unknown' if not has_api }}
  - note: {en: "Note the ID of every machine, and create the backup directory of this run there", zh: "记录每台机器的 ID，并在其上创建本次执行的备份目录"}
    on: workstation
    call: record_start_on_machines
    timeoutSeconds: 1800
verify:
  - when: has_api
    note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!has_api"
    note: {en: "Every machine responds at its new address", zh: "每台机器均在其新地址上响应"}
    on: workstation
    call: workstation_assert_machines
    timeoutSeconds: 1800
rollback:
  - note: {en: "Nothing in the cluster was changed; the record is kept", zh: "集群未做任何变更；执行记录可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "~/replank-backups"
  - "/var/backups/replank"
trouble:
  - symptom: {en: "`Host key verification failed` or `Permission denied`", zh: "`Host key verification failed` 或 `Permission denied`"}
    action: {en: "Connect once by hand and compare the host key with the one that the machine shows. Install your public key on the machine. The plan never enters passwords.", zh: "先手工连接一次，与机器上显示的主机密钥核对，并部署你的公钥。计划不会输入任何密码。"}
  - symptom: {en: "`expected the files of the plan as they were compiled`", zh: "`expected the files of the plan as they were compiled`"}
    action: {en: "The plan was changed after it was compiled. Do not follow it: compile the plan again and have it reviewed.", zh: "计划在生成之后被改动。请勿执行：重新生成计划，并再次评审。"}
  - symptom: {en: "`expected no other run of this plan`, or `expected no other migration`", zh: "`expected no other run of this plan` 或 `expected no other migration`"}
    action: {en: "A rollback restores only the backups of its own run. Follow the message: the record on the workstation and the backups on the machines belong together.", zh: "回滚只会恢复本次执行所备份的内容。请按提示操作：同一次执行的备份在操作机与各机器上必须成套。"}
  - symptom: {en: "`expected the nodes as in the plan`", zh: "`expected the nodes as in the plan`"}
    action: {en: "The cluster does not match `source` in the spec. Correct the spec and compile the plan again.", zh: "集群与 spec 中的 `source` 不符。请更正 spec，并重新生成计划。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
