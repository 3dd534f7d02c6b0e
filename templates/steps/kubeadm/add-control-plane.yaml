# Sets up another control plane with kubeadm's own phases and the cluster's own configuration.
title: {en: "{% if was_worker %}Promote {{ here.name }} to control plane{% else %}Add {{ here.name }} as a control plane{% endif %}", zh: "{% if was_worker %}将 {{ here.name }} 提升为控制平面节点{% else %}将 {{ here.name }} 作为控制平面节点加入{% endif %}"}
why:
  en: "{% if was_worker %}{{ here.name }} is a worker today. Its pods move to other nodes first, because it will not run them any more. {% else %}{{ here.name }} joins the cluster. {% endif %}It gets the CA certificates and keys and the service account key, and no other file, from {{ api.machine.name }}; kubeadm issues new certificates for the machine's own names and the endpoint of the API. Its API server uses these etcd members, which all stay: {{ datastore }}."
  zh: "{% if was_worker %}{{ here.name }} 目前是工作节点。它今后不再运行这些 Pod，因此先将其迁移到其他节点。{% else %}{{ here.name }} 加入集群。{% endif %}只从 {{ api.machine.name }} 复制 CA 证书与私钥以及 service account 密钥，不复制其他文件；kubeadm 会为该机器自身的名称与 API 地址签发新证书。其 API server 使用以下 etcd 成员，它们均不会下线：{{ datastore }}。"
preconditions:
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It is not a control plane yet, and reaches the datastore", zh: "它尚不是控制平面节点，且可连接数据存储"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if {{ shell.made_in_this_run(migration, step, kubeadm.configuration) }}; then
        echo 'the datastore is in reach: this step was begun before'
        exit 0
      fi
      for name in kube-apiserver kube-controller-manager kube-scheduler; do
        test ! -e /etc/kubernetes/manifests/$name.yaml || { echo "a $name is set up here already" >&2; exit 1; }
      done
      {% for member in datastore_members %}
      timeout 5 bash -c ': </dev/tcp/{{ member.machine.address }}/{{ etcd.client_port }}'
      {% endfor %}
      echo 'the datastore is in reach'
    expect: the datastore is in reach
    timeoutSeconds: 60
  - when: was_worker
    note: {en: "It reaches the API at its endpoint, and the certificate covers that address", zh: "它可通过 API 地址访问 API，且证书包含该地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      curl --globoff --silent --show-error --cacert {{ kubeadm.certificates }}/ca.crt --max-time 5 {{ kubeadm.endpoint }}/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: was_worker
    note: {en: "The other nodes have room for its pods", zh: "其余节点可容纳它的 Pod"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.room(api.kubectl, here, leaving) }}
    expect: pods move, and find room
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: was_worker
    note: {en: "No volume is bound to it", zh: "没有绑定到该节点的卷"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.no_volume(api.kubectl, here) }}
    expect: no volume is bound to it
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - when: was_worker
    note: {en: "Cordon the nodes that become control planes or leave", zh: "将即将成为控制平面或下线的节点设为禁止调度"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ master.note_node(api.kubectl, here, migration, step) }}
      {{ node.close(api.kubectl, migration, step, leaving) }}
    timeoutSeconds: 300
    expect: are cordoned
    retryEverySeconds: 5
  - when: was_worker
    include: node/drain
  - ship: kubeadm.yaml
  - when: joins
    ship: join.yaml
  - when: joins
    note: {en: "Join the cluster with a token that is valid for one hour", zh: "以一小时内有效的 token 加入集群"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ master.join(api.machine, here, kubeadm, migration) }}
    expect: it has joined
    timeoutSeconds: 600
  - when: joins
    include: kubeadm/revoke-token
  - note: {en: "Copy the CA certificates and keys and the service account key (their content is not shown)", zh: "复制 CA 证书与私钥以及 service account 密钥（不显示内容）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.machine.ssh }} '{{ api.machine.sudo }}tar -C {{ kubeadm.certificates }} -cf - ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key' </dev/null |
        {{ here.ssh }} '{{ here.sudo }}mkdir -p -m 0755 {{ kubeadm.certificates }} && {{ here.sudo }}tar -C {{ kubeadm.certificates }} --no-same-owner -xpf -'
      theirs=$({{ api.machine.ssh }} '{{ api.machine.sudo }}sha256sum {{ kubeadm.certificates }}/ca.key {{ kubeadm.certificates }}/sa.key' </dev/null)
      ours=$({{ here.ssh }} '{{ here.sudo }}sha256sum {{ kubeadm.certificates }}/ca.key {{ kubeadm.certificates }}/sa.key' </dev/null)
      [ "$theirs" = "$ours" ] || { echo 'the keys did not arrive whole' >&2; exit 1; }
      echo 'the keys are those of {{ api.machine.name }}'
    expect: the keys are those of
    timeoutSeconds: 120
  - note: {en: "Issue its certificates and kubeconfigs, and start its static pods", zh: "签发证书与 kubeconfig，启动静态 Pod"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      config={{ kubeadm.configuration }}
      {{ master.tell_runtime(kubeadm, '"$config"') }}
      for certificate in apiserver apiserver-kubelet-client front-proxy-client; do
        kubeadm init phase certs "$certificate" --config "$config"
      done
      # From v3.2 on openssl ends with 1 where the certificate does not cover the address (apps/x509.c).
      names=$(openssl x509 -in {{ kubeadm.certificates }}/apiserver.crt -noout {{ certificate_check }} {{ certificate_address }}) || [ -n "$names" ]
      case $names in *'does match certificate'*) ;; *) echo "its certificate does not cover {{ certificate_address }}; one of an earlier day lies there" >&2; exit 1 ;; esac
      for file in admin controller-manager scheduler; do
        kubeadm init phase kubeconfig "$file" --config "$config"
      done
      {{ master.ask_own_server('controller-manager scheduler', own_url, kubeadm.cluster_name) }}
      kubeadm init phase control-plane all --config "$config"
      {{ master.wait_ready(own_url, 300) }}
    timeoutSeconds: 420
    expect: the API server is ready
  - when: was_worker
    note: {en: "Point its kubelet at the endpoint of the API instead of a single control plane", zh: "将其 kubelet 改为使用 API 地址，不再依赖单个控制平面节点"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ master.keep_kubelet(migration, step) }}
      {{ master.kubelet_goes_by(kubeadm.endpoint) }}
      {{ shell.restart('kubelet') }}
      echo 'the kubelet goes by {{ kubeadm.endpoint }}'
    expect: the kubelet goes by
    timeoutSeconds: 180
  - note: {en: "Set the labels and taints of this Kubernetes release, and uncordon the node", zh: "按该 Kubernetes 版本的惯例设置标签与污点，并恢复调度"}
    on: workstation
    shell: |
      set -euo pipefail
      {% for label in kubeadm.labels %}
      {{ api.kubectl }} label --overwrite node '{{ here.name }}' '{{ label }}='
      {% endfor %}
      {% for taint in taints %}
      {{ api.kubectl }} taint --overwrite node '{{ here.name }}' '{{ taint.key }}=:{{ taint.effect }}'
      {% endfor %}
      {{ api.kubectl }} uncordon '{{ here.name }}'
      echo 'it is marked as a control plane'
    expect: is marked
    timeoutSeconds: 60
verify:
  - when: joins
    include: node/joined
  - note: {en: "The node is Ready, and its own API server is available", zh: "节点就绪，且该机器自身的 API server 可用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.wait_reported_and_ready(api.kubectl, here) }}
      kubectl --server={{ own_url }} --request-timeout=20s get --raw=/readyz
    timeoutSeconds: 360
    expect: condition met
    retryEverySeconds: 5
  - note: {en: "Its certificate covers the endpoint of the API", zh: "证书已包含 API 地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      openssl s_client -connect {{ here.host }}:{{ api.port }} </dev/null 2>/dev/null | openssl x509 -noout {{ certificate_check }} {{ certificate_address }}
    expect: does match certificate
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Its API server uses the etcd members of this step, and no others", zh: "其 API server 仅使用本步骤列出的 etcd 成员"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      pid=$(pgrep -x kube-apiserver | sed -n 1p)
      tr '\0' '\n' < "/proc/$pid/cmdline" | grep -xF -- '--etcd-servers={{ datastore }}'
    expect: etcd-servers
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Stop its static pods, delete its keys{% if was_worker %}, and restore the previous address in its kubelet{% endif %}", zh: "停止静态 Pod，删除密钥{% if was_worker %}，并恢复 kubelet 原来使用的地址{% endif %}"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if {{ shell.made_in_this_run(migration, step, kubeadm.configuration) }}; then
        rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
        for _ in $(seq 60); do
          {{ master.parts_run() }} || break
          sleep 2
        done
        if {{ master.parts_run() }}; then echo 'a part of the control plane still runs' >&2; exit 1; fi
        rm -f /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf
        {{ master.delete(kubeadm.files.of_a_control_plane) }}
        {% if joins %}
        {{ master.reset(kubeadm, migration) | indent(2) }}
        {% else %}
        archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
        if [ -e "$archive" ]; then
          tar -tzf "$archive" > /dev/null
          tar -C / -xzpf "$archive"
          {{ shell.restart('kubelet') | indent(4) }}
          {{ shell.brought_back('"$archive"') }}
        fi
        {% endif %}
        rm -rf -- /etc/kubernetes/replank
      else
        echo 'nothing to take back: the step had not begun here'
      fi
      echo 'it is no control plane'
    expect: it is no control plane
    timeoutSeconds: 480
  - note: {en: "{% if joins %}Delete the Node object{% else %}Restore the node's previous labels and taints, and uncordon the nodes that this step has cordoned{% endif %}", zh: "{% if joins %}删除该节点{% else %}恢复节点原有的标签与污点，并恢复本步骤禁止调度的节点{% endif %}"}
    on: workstation
    shell: |
      set -euo pipefail
      {% if joins %}
      {{ api.kubectl }} delete node '{{ here.name }}' --ignore-not-found
      {% else %}
      {{ master.remark_node(api.kubectl, here, migration, step) }}
      {{ node.reopen(api.kubectl, migration, step) }}
      {% endif %}
    timeoutSeconds: 120
  - when: joins
    include: kubeadm/revoke-token
leaves:
  - "/etc/systemd/system/multi-user.target.wants/kubelet.service"
  - "{% if was_worker %}~/replank-backups/{{ migration }}{% endif %}"
  - "/var/backups/replank/{{ migration }}"
  - "{% if joins %}/var/lib/kubelet{% endif %}"
  - "{% if joins %}{{ kubeadm.certificates }}{% endif %}"
trouble:
  - symptom: {en: "`its certificate does not cover …`", zh: "`its certificate does not cover …`"}
    action: {en: "kubeadm never overwrites a certificate. Move apiserver.crt and apiserver.key out of {{ kubeadm.certificates }} on {{ here.name }}, and run this step again. `kubeadm certs renew` does not help: it keeps the old names.", zh: "kubeadm 不会覆盖已有证书。请将 {{ here.name }} 上 {{ kubeadm.certificates }} 中的 apiserver.crt 与 apiserver.key 移到别处，再重新执行本步骤。`kubeadm certs renew` 不起作用：它会沿用旧的名称。"}
  - symptom: {en: "The certificate at the endpoint of the API does not cover that address", zh: "通过 API 地址访问时，证书不包含该地址"}
    action: {en: "The certificates of the current control planes were issued without this address. On one control plane after the other: add {{ certificate_address }} to `apiServer.certSANs` in the cluster's own configuration, move apiserver.crt and apiserver.key out of {{ kubeadm.certificates }}, run `kubeadm init phase certs apiserver --config FILE`, and stop its kube-apiserver with `crictl stop`; the kubelet starts it again. Then run this step again.", zh: "现有控制平面节点的证书签发时不含该地址。请逐台处理：在集群自身配置的 `apiServer.certSANs` 中加入 {{ certificate_address }}，将 {{ kubeadm.certificates }} 中的 apiserver.crt 与 apiserver.key 移到别处，执行 `kubeadm init phase certs apiserver --config FILE`，再用 `crictl stop` 停止其 kube-apiserver，kubelet 会重新启动它。随后重新执行本步骤。"}
  - symptom: {en: "The API server does not become ready", zh: "API server 未就绪"}
    action: {en: "Read its log: `crictl ps -a --name kube-apiserver`, then `crictl logs <id>`. Usually the certificate files for etcd are the wrong ones, or the configuration names a file that this machine does not have (audit policy, encryption): copy it from {{ api.machine.name }}.", zh: "请查看其日志：`crictl ps -a --name kube-apiserver`，再 `crictl logs <id>`。常见原因是 etcd 证书文件不对，或配置中引用了该机器上没有的文件（审计策略、加密配置）：请从 {{ api.machine.name }} 复制。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again from its preconditions: kubeadm's phases keep what exists already, and files are replaced as a whole.", zh: "从前置检查开始重新执行本步骤：kubeadm 的各阶段会保留已有内容，文件则整体替换。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Copying the whole certificate directory from another control plane. kubeadm keeps certificates that exist, so the new API server uses those of the other machine, which do not contain its own name and address."
  zh: "从另一个控制平面节点复制整个证书目录。kubeadm 会保留已有证书，新的 API server 因此使用另一台机器的证书，其中没有它自己的名称与地址。"
