# Adds a k3s server whose datastore is an external etcd.
title: {en: "Add {{ here.name }} as a control plane", zh: "将 {{ here.name }} 作为控制平面节点加入"}
why:
  en: "Its API server stores its data in {{ datastore }}: the client ports of etcd members that are part of the target. It gets the token of the running servers, because the CA keys of the cluster are encrypted with it.{% if certificate_address %} Its certificate includes the virtual IP before any client uses that address.{% endif %}"
  zh: "其 API server 的数据存放于 {{ datastore }}：使用 etcd 客户端端口，且只包含不会下线的成员。它使用现有 server 的 token，因为集群的 CA 私钥用该 token 加密。{% if certificate_address %}在客户端使用虚拟 IP 之前，其证书已包含该地址。{% endif %}"
preconditions:
  - note: {en: "The machine can reach the datastore", zh: "可以连接数据存储"}
    on: "{{ here.name }}"
    call: k3s_assert_datastore {{ datastore_members | names }}
    timeoutSeconds: 60
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - ship: config.yaml
  - ship: install.env
  - include: node/copy-recipe
  - note: {en: "Install and start k3s in a clean environment", zh: "清空环境变量后安装并启动 k3s"}
    on: "{{ here.name }}"
    call: k3s_start {{ service }} 300
    timeoutSeconds: 420
verify:
  - include: node/like-model
  - include: node/joined
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 已就绪"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: certificate_address
    note: {en: "Its certificate includes the virtual IP", zh: "其证书包含虚拟 IP"}
    on: "{{ here.name }}"
    call: api_assert_certificate_covers {{ certificate_address }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Stop and uninstall k3s", zh: "停止并卸载 k3s"}
    on: "{{ here.name }}"
    call: k3s_undo_start {{ service }}
    timeoutSeconds: 300
  - note: {en: "Delete the Node object", zh: "删除该节点"}
    on: workstation
    call: node_delete {{ here.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
leaves:
  - "{{ k3s.data_dir }}/agent"
  - "{{ k3s.data_dir }}/data"
  - "/var/lib/kubelet"
  - "/etc/rancher/node"
  - "/usr/local/bin/kubectl"
  - "/usr/local/bin/crictl"
  - "/usr/local/bin/ctr"
  - "{{ recipe.control_plane | join('\\n') }}"
trouble:
  - symptom: {en: "`bootstrap data already found and encrypted with different token`", zh: "`bootstrap data already found and encrypted with different token`"}
    action: {en: "The token in {{ k3s.token_file }} is not the token of the cluster. Compare it with {{ k3s.server_token }} on {{ api.machine.name }} without printing either, put the correct one in place, and run the step again.", zh: "{{ k3s.token_file }} 中的 token 与集群的不一致。请与 {{ api.machine.name }} 上的 {{ k3s.server_token }} 比对（不要打印内容），换成正确的 token，然后重做本步骤。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again from its preconditions. Files are replaced as a whole, and the install script can run twice.", zh: "从前置检查开始重新执行。文件会整体替换，安装脚本可以重复执行。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Starting the server without the token of the cluster, with the peer port of etcd, or with etcd members that are removed later. In each case it does not start, now or at its next restart."
  zh: "启动 server 时未指定集群的 token、误用 etcd 的 peer 端口，或指向之后会被移除的 etcd 成员。三种情况都会使它无法启动，或在下次重启时无法启动。"
