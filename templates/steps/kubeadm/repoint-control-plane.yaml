# Gives the API server of a control plane that stays other etcd members, and a certificate that covers the API endpoint.
title: {en: "Point the API server of {{ here.name }} at the etcd members of the target", zh: "将 {{ here.name }} 的 API server 指向保留的 etcd 成员"}
why:
  en: "{{ here.name }} remains a control plane, and its API server must use the etcd members of the target. The API servers are restarted with their new lists one at a time; {% if api.machine.name == here.name %}there is no other, so the API is unavailable during the restart{% else %}the others serve meanwhile{% endif %}. This one gets {{ datastore }}. kubeadm writes its manifest again from the cluster's configuration. The first step of the plan has compared the two; a flag that was added to the manifest by hand since then is lost."
  zh: "{{ here.name }} 保留，其 API server 须使用保留的 etcd 成员。各 API server 逐台重启并换用新的成员列表；{% if api.machine.name == here.name %}没有其他 API server，其间 API 不可用{% else %}其间由其他控制平面节点提供服务{% endif %}。本机改为使用 {{ datastore }}。kubeadm 会按集群自身的配置重新生成静态 Pod 清单。计划的第一步已比较过两者；此后手工添加到清单中的参数会丢失。"
preconditions:
  - note: {en: "{% if api.machine.name == here.name %}The API is available{% else %}Another API server is available{% endif %}", zh: "{% if api.machine.name == here.name %}API 可用{% else %}另有 API server 可用{% endif %}"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The machine has the manifest of an API server", zh: "其上有 API server 的清单"}
    on: "{{ here.name }}"
    call: assert_files /etc/kubernetes/manifests/kube-apiserver.yaml
  - note: {en: "The machine reaches the datastore", zh: "它可连接数据存储"}
    on: "{{ here.name }}"
    call: assert_reaches_machines {{ datastore_members | names }} {{ etcd.client_port }}
    timeoutSeconds: 60
run:
  - note: {en: "Back up the current manifest and certificate", zh: "备份当前的静态 Pod 清单与证书"}
    on: "{{ here.name }}"
    call: control_plane_backup_server
  - ship: kubeadm.yaml
  - include: load-balancer/take-out
  - note: {en: "Issue a new certificate if the current one does not cover the API endpoint, and write the manifest again", zh: "若证书不包含 API 地址则签发新证书，并重新生成静态 Pod 清单"}
    on: "{{ here.name }}"
    call: control_plane_repoint {{ datastore_members | names }} {{ certificate_address }}{{ ' keepalived_pause' if lets_go }}
    timeoutSeconds: 540
  - include: load-balancer/put-back
  - when: lets_go
    note: {en: "Make it a candidate for the virtual IP again, if it has released the address", zh: "若已释放虚拟 IP，则重新成为候选节点"}
    on: "{{ here.name }}"
    call: keepalived_resume
verify:
  - note: {en: "Its API server uses the etcd members of this step, and no others", zh: "其 API server 仅使用本步骤列出的 etcd 成员"}
    on: "{{ here.name }}"
    call: control_plane_assert_uses {{ datastore_members | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Its certificate covers the API endpoint", zh: "证书包含 API 地址"}
    on: "{{ here.name }}"
    call: api_assert_certificate_covers {{ certificate_address }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The `kubernetes` Service lists this API server again", zh: "`kubernetes` Service 已重新包含该 API server"}
    on: workstation
    call: api_assert_endpoint {{ here.address }} present
    timeoutSeconds: 120
    retryEverySeconds: 2
rollback:
  - include: load-balancer/take-out
  - note: {en: "Restore the previous manifest and certificate", zh: "恢复原有的静态 Pod 清单与证书"}
    on: "{{ here.name }}"
    call: control_plane_restore_server{{ ' keepalived_pause' if lets_go }}
    timeoutSeconds: 420
  - include: load-balancer/put-back
  - when: lets_go
    note: {en: "Make it a candidate for the virtual IP again, if it has released the address", zh: "若已释放虚拟 IP，则重新成为候选节点"}
    on: "{{ here.name }}"
    call: keepalived_resume
leaves:
  - "{% if lets_go %}{{ daemon.leaves(keepalived) }}{% endif %}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The API server does not become ready", zh: "API server 未就绪"}
    action: {en: "Run the rollback, which takes seconds; {% if api.machine.name == here.name %}the API is unavailable until then{% else %}the other API servers serve meanwhile{% endif %}. Then read `crictl logs` of the container that exited.", zh: "执行回滚（只需数秒，{% if api.machine.name == here.name %}没有其他 API server，其间 API 不可用{% else %}其间由其他控制平面节点提供服务{% endif %}），再用 `crictl logs` 查看已退出容器的日志。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again from its preconditions.", zh: "从前置检查开始重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: "{% if kubeadm.kube_vip %}apiInterrupted{% endif %}"
