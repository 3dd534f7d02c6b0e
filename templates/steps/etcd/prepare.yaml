# Prepares a machine that will become an etcd member: the programs of the cluster's own version, and an empty data directory.
why:
  en: "It will be an etcd member, so it gets exactly the {% if etcd.pod %}etcdctl and image{% else %}programs{% endif %} that the cluster runs, and its data directory must be empty. With old data in that directory, etcd starts as a separate cluster with one member, and looks healthy."
  zh: "它将成为 etcd 成员，因此使用与现有集群完全相同的{% if etcd.pod %} etcdctl 与镜像{% else %}程序{% endif %}，且数据目录必须为空。若目录中有旧数据，etcd 会以单成员集群启动，看上去却一切正常。"
preconditions:
  - note: {en: "{{ here.name }} is not an etcd member", zh: "{{ here.name }} 不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_not_member {{ here.name }} {{ etcd.voters | names }}
    retryEverySeconds: 5
  - when: "!remove_leftovers"
    note: {en: "No etcd runs here, and the data directory is empty", zh: "本机没有运行 etcd，数据目录为空"}
    on: "{{ here.name }}"
    call: etcd_assert_absent
  - when: "!etcd.pod"
    note: {en: "The etcd program that will be copied is the one that the cluster runs", zh: "将要复制的 etcd 程序正是集群正在运行的程序"}
    on: "{{ etcd.witness.name }}"
    call: etcd_service_assert_program
  - when: "!etcd.pod"
    note: {en: "No other service on {{ here.name }} uses the program that will be replaced", zh: "{{ here.name }} 上没有其他服务在使用将被替换的程序"}
    on: workstation
    call: etcd_service_assert_program_unused {{ etcd.witness.name }} {{ here.name }}
  - when: etcd.pod
    note: {en: "The kubelet runs, and reads the directory for the manifest", zh: "kubelet 正在运行，且会读取静态 Pod 清单所在的目录"}
    on: "{{ here.name }}"
    call: etcd_pod_assert_kubelet
    timeoutSeconds: 60
run:
  - when: remove_leftovers
    note: {en: "Stop and disable an old etcd; its data is renamed, not deleted", zh: "停用旧的 etcd；数据只改名，不删除"}
    on: "{{ here.name }}"
    call: etcd_set_aside
    timeout: "{% if etcd.pod %}240{% else %}120{% endif %}"
  - when: etcd.pod
    note: {en: "Pull the etcd image", zh: "拉取镜像"}
    on: "{{ here.name }}"
    call: etcd_pod_pull {{ etcd.pod.image }}
    timeoutSeconds: 900
  - note: {en: "Copy the cluster's own {% if not etcd.pod %}etcd and {% endif %}etcdctl", zh: "复制集群正在使用的 {% if not etcd.pod %}etcd 与 {% endif %}etcdctl"}
    on: workstation
    call: etcd_copy_programs {{ etcd.witness.name }} {{ here.name }}{{ ' etcd' if not etcd.pod }} etcdctl
    timeoutSeconds: 300
  - when: etcd.has_own_user
    note: {en: "Create the user that runs etcd, and check that it can read the keys", zh: "创建运行 etcd 的用户，并确认它能读取密钥"}
    on: "{{ here.name }}"
    call: etcd_create_user
verify:
  - when: etcd.tls
    note: {en: "The certificates are valid, and issued for this machine", zh: "证书有效，且签发给本机"}
    on: "{{ here.name }}"
    call: etcd_assert_certificates
  - when: remove_leftovers
    note: {en: "The ports of etcd are free", zh: "etcd 的端口空闲"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ etcd.client_port }} {{ etcd.peer_port }}
  - note: {en: "The installed version of etcd is that of the cluster", zh: "版本与集群一致"}
    on: workstation
    call: etcd_assert_same_version {{ etcd.witness.name }} {{ here.name }} {{ etcd.oldest }} {{ 'etcdctl version' if etcd.pod else 'etcd --version' }}
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the programs that were replaced", zh: "恢复被替换的程序"}
    on: "{{ here.name }}"
    call: etcd_restore_programs
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "{% if not etcd.pod %}{{ etcd.bin }}/etcd{% endif %}"
  - "{{ etcd.bin }}/etcdctl"
  - "{% if etcd.has_own_user %}/etc/passwd{% endif %}"
  - "{% if etcd.has_own_user %}/etc/group{% endif %}"
  - "{% if etcd.has_own_user %}/etc/shadow{% endif %}"
  - "{% if etcd.has_own_user %}/etc/gshadow{% endif %}"
