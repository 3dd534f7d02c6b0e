# Sets up another control plane with kubeadm's own phases and the cluster's own configuration.
title: {en: "{% if was_worker %}Promote {{ here.name }} to control plane{% else %}Add {{ here.name }} as a control plane{% endif %}", zh: "{% if was_worker %}将 {{ here.name }} 提升为控制平面节点{% else %}将 {{ here.name }} 作为控制平面节点加入{% endif %}"}
why:
  en: "{% if was_worker %}{{ here.name }} is a worker today. Its pods move to other nodes first, because it will not run them any more. {% else %}{{ here.name }} joins the cluster. {% endif %}It gets the CA certificates and keys and the service account key, and no other file, from {{ api.machine.name }}; kubeadm issues new certificates for the machine's own names and the API endpoint. Its API server uses these etcd members, which are all part of the target: {{ datastore }}."
  zh: "{% if was_worker %}{{ here.name }} 目前是工作节点。它今后不再运行这些 Pod，因此先将其迁移到其他节点。{% else %}{{ here.name }} 加入集群。{% endif %}只从 {{ api.machine.name }} 复制 CA 证书与私钥以及 service account 密钥，不复制其他文件；kubeadm 会为该机器自身的名称与 API 地址签发新证书。其 API server 使用以下 etcd 成员，它们均不会下线：{{ datastore }}。"
preconditions:
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    call: api_assert_ready {{ api.url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The machine is not a control plane yet, and reaches the datastore", zh: "它尚不是控制平面节点，且可连接数据存储"}
    on: "{{ here.name }}"
    call: control_plane_assert_can_start {{ datastore_members | names }}
    timeoutSeconds: 60
  - when: was_worker
    note: {en: "The machine reaches the API at its endpoint, and the certificate covers that address", zh: "它可通过 API 地址访问 API，且证书包含该地址"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ kubeadm.endpoint }} {{ kubeadm.certificates }}/ca.crt
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: was_worker
    note: {en: "The other nodes have room for its pods", zh: "其余节点可容纳它的 Pod"}
    on: workstation
    call: node_assert_capacity {{ here.name }} {{ leaving | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: was_worker
    note: {en: "No local PersistentVolume is bound to the node", zh: "没有绑定到该节点的卷"}
    on: workstation
    call: node_assert_no_volumes {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: was_worker
    note: {en: "Save the labels and taints of the node", zh: "保存节点的标签与污点"}
    on: workstation
    call: control_plane_save_marks {{ here.name }}
    retryEverySeconds: 5
  - when: was_worker
    note: {en: "Cordon the nodes that become control planes or will be removed", zh: "将即将成为控制平面或下线的节点设为禁止调度"}
    on: workstation
    call: node_cordon {{ leaving | names }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - when: was_worker
    include: node/drain
  - ship: kubeadm.yaml
  - include: node/copy-recipe
  - when: joins
    ship: join.yaml
  - when: joins
    note: {en: "Join the cluster with a token that is valid for one hour", zh: "以一小时内有效的 token 加入集群"}
    on: workstation
    call: kubeadm_join {{ here.name }} {{ api.machine.name }}
    timeoutSeconds: 600
  - when: joins
    include: node/revoke-token
  - note: {en: "Copy the CA certificates and keys and the service account key (their content is not shown)", zh: "复制 CA 证书与私钥以及 service account 密钥（不显示内容）"}
    on: workstation
    call: control_plane_copy_keys {{ api.machine.name }} {{ here.name }}
    timeoutSeconds: 120
  - note: {en: "Issue its certificates and kubeconfigs, and start its static pods", zh: "签发证书与 kubeconfig，启动静态 Pod"}
    on: "{{ here.name }}"
    call: control_plane_start {{ certificate_address }}
    timeoutSeconds: 420
  - when: was_worker
    note: {en: "Point its kubelet at the API endpoint instead of a single control plane", zh: "将其 kubelet 改为使用 API 地址，不再依赖单个控制平面节点"}
    on: "{{ here.name }}"
    call: kubelet_repoint {{ kubeadm.endpoint }}
    timeoutSeconds: 180
  - note: {en: "Set the labels and taints of this Kubernetes release, and uncordon the node", zh: "按该 Kubernetes 版本的惯例设置标签与污点，并恢复调度"}
    on: workstation
    call: control_plane_mark {{ here.name }}{% for label in kubeadm.labels %} label {{ label }}={% endfor %}{% for taint in taints %} taint {{ taint.key }}=:{{ taint.effect }}{% endfor %}
    timeoutSeconds: 60
verify:
  - include: node/like-model
  - when: joins
    include: node/joined
  - note: {en: "The kubelet has reported, and the node is Ready", zh: "kubelet 已上报状态，节点就绪"}
    on: workstation
    call: node_wait_reported {{ here.name }}
    timeoutSeconds: 360
    retryEverySeconds: 5
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 就绪"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    retryEverySeconds: 5
  - note: {en: "Its certificate covers the API endpoint", zh: "证书已包含 API 地址"}
    on: "{{ here.name }}"
    call: api_assert_certificate_covers {{ certificate_address }} {{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Its API server uses the etcd members of this step, and no others", zh: "其 API server 仅使用本步骤列出的 etcd 成员"}
    on: "{{ here.name }}"
    call: control_plane_assert_uses {{ datastore_members | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Stop its static pods, delete its keys{% if was_worker %}, and restore the previous address in its kubelet{% endif %}", zh: "停止静态 Pod，删除密钥{% if was_worker %}，并恢复 kubelet 原来使用的地址{% endif %}"}
    on: "{{ here.name }}"
    call: control_plane_undo_start {{ 'kubeadm_reset' if joins else 'kubelet_restore' }}
    timeoutSeconds: 480
  - note: {en: "{% if joins %}Delete the Node object{% else %}Restore the previous labels and taints of the node{% endif %}", zh: "{% if joins %}删除节点{% else %}恢复节点原有的标签与污点{% endif %}"}
    on: workstation
    call: |-
      {{ 'node_delete' if joins else 'control_plane_restore_marks' }} {{ here.name }}
    timeoutSeconds: 120
  - when: was_worker
    note: {en: "Uncordon the nodes that this step has cordoned", zh: "对本步骤 cordon 的节点执行 uncordon"}
    on: workstation
    call: node_uncordon
  - when: joins
    include: node/revoke-token
leaves:
  - "/etc/systemd/system/multi-user.target.wants/kubelet.service"
  - "{% if was_worker %}~/replank-backups/{{ migration }}{% endif %}"
  - "/var/backups/replank/{{ migration }}"
  - "{% if joins %}/var/lib/kubelet{% endif %}"
  - "{% if joins %}{{ kubeadm.certificates }}{% endif %}"
  - "{{ recipe.control_plane | join('\\n') }}"
trouble:
  - symptom: {en: "`expected an apiserver.crt that covers …`", zh: "`expected an apiserver.crt that covers …`（证书不包含该地址）"}
    action: {en: "kubeadm never overwrites a certificate. Move apiserver.crt and apiserver.key out of {{ kubeadm.certificates }} on {{ here.name }}, and run this step again. `kubeadm certs renew` does not help: it keeps the old names.", zh: "kubeadm 不会覆盖已有证书。请将 {{ here.name }} 上 {{ kubeadm.certificates }} 中的 apiserver.crt 与 apiserver.key 移到别处，再重新执行本步骤。`kubeadm certs renew` 不起作用：它会沿用旧的名称。"}
  - symptom: {en: "The certificate at the API endpoint does not cover that address", zh: "通过 API 地址访问时，证书不包含该地址"}
    action: {en: "The certificates of the current control planes were issued without this address. On one control plane after the other: add {{ certificate_address }} to `apiServer.certSANs` in the cluster's own configuration, move apiserver.crt and apiserver.key out of {{ kubeadm.certificates }}, run `kubeadm init phase certs apiserver --config FILE`, and stop its kube-apiserver with `crictl stop`; the kubelet starts it again. Then run this step again.", zh: "现有控制平面节点的证书签发时不含该地址。请逐台处理：在集群自身配置的 `apiServer.certSANs` 中加入 {{ certificate_address }}，将 {{ kubeadm.certificates }} 中的 apiserver.crt 与 apiserver.key 移到别处，执行 `kubeadm init phase certs apiserver --config FILE`，再用 `crictl stop` 停止其 kube-apiserver，kubelet 会重新启动它。随后重新执行本步骤。"}
  - symptom: {en: "The API server does not become ready", zh: "API server 未就绪"}
    action: {en: "Read its log: `crictl ps -a --name kube-apiserver`, then `crictl logs <id>`. Usually the certificate files for etcd are the wrong ones, or the configuration names a file that this machine does not have (audit policy, encryption): copy it from {{ api.machine.name }}.", zh: "请查看其日志：`crictl ps -a --name kube-apiserver`，再 `crictl logs <id>`。常见原因是 etcd 证书文件不对，或配置中引用了该机器上没有的文件（审计策略、加密配置）：请从 {{ api.machine.name }} 复制。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again from its preconditions: kubeadm's phases keep what exists already, and files are replaced as a whole.", zh: "从前置检查开始重新执行本步骤：kubeadm 的各阶段会保留已有内容，文件则整体替换。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Copying the whole certificate directory from another control plane. kubeadm keeps certificates that exist, so the new API server uses those of the other machine, which do not contain its own name and address."
  zh: "从另一个控制平面节点复制整个证书目录。kubeadm 会保留已有证书，新的 API server 因此使用另一台机器的证书，其中没有它自己的名称与地址。"
