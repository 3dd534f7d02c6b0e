# Turns a control plane that stays into a worker.
title: {en: "Demote {{ here.name }} to worker", zh: "将 {{ here.name }} 降级为工作节点"}
why:
  en: "{% if not kubeadm.kube_vip %}The endpoint of the API no longer routes to {{ here.name }}. {% endif %}Its API server still uses etcd members that leave next, so it is stopped before them. The node stays in the cluster, and its pods keep running. The keys of the cluster are deleted from the machine."
  zh: "{% if not kubeadm.kube_vip %}API 地址已不再指向 {{ here.name }}。{% endif %}它的 API server 仍在使用接下来要移除的 etcd 成员，因此先停止它。节点保留在集群中，其上的 Pod 继续运行。集群的密钥会从该机器上删除。"
preconditions:
  - note: {en: "The API is available without it", zh: "没有该节点时 API 仍可用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It is not a candidate of keepalived, and reaches the API at its endpoint", zh: "它不是 keepalived 的候选节点，且可通过 API 地址访问 API"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if {{ daemon.runs(keepalived) }}; then echo 'keepalived still runs here' >&2; exit 1; fi
      curl --globoff --silent --cacert {{ kubeadm.certificates }}/ca.crt --max-time 5 {{ join_url }}/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up its configuration to the workstation; the machine itself must not keep the keys", zh: "将现有配置备份到操作机（该机器上不得留下集群密钥）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ master.note_node(api.kubectl, here, migration, step) }}
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz"
      if [ ! -e "$kept" ]; then
        {{ here.ssh }} '{{ here.sudo }}bash -s' <<'KEEP' > "$kept.part"
      set -euo pipefail
      {{ shell.full_path() }}
      cd /
      test -s etc/kubernetes/manifests/kube-apiserver.yaml
      found=$(ls {{ master.own_files(kubeadm.certificates) }} 2>/dev/null || true)
      # shellcheck disable=SC2086
      tar -czf - $found
      KEEP
        tar -tzf "$kept.part" > /dev/null
        mv "$kept.part" "$kept"
      fi
      echo 'the current state is backed up'
    expect: the current state is backed up
    timeoutSeconds: 120
  - note: {en: "Point its kubelet at the endpoint of the API", zh: "其 kubelet 改用 API 地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ master.kubelet_goes_by(join_url) }}
      {{ shell.restart('kubelet') }}
      echo 'the kubelet goes by {{ join_url }}'
    expect: the kubelet goes by
    timeoutSeconds: 180
  - when: leads
    note: {en: "Stop its load balancer, to which the virtual IP never pointed", zh: "停止其负载均衡（虚拟 IP 从未指向该机器）"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ balancing.ended(balancer) }}
      echo 'it routes no requests any more'
    expect: it routes no requests any more
    timeoutSeconds: 60
  - note: {en: "Delete the static pod manifests, then the keys of the cluster", zh: "删除静态 Pod 清单，再删除集群密钥"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      rm -f /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml
      for _ in $(seq 60); do
        {{ master.parts_run() }} || break
        sleep 2
      done
      if {{ master.parts_run() }}; then echo 'a part of the control plane still runs' >&2; exit 1; fi
      rm -f /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf
      # The authority's certificate stays: the kubelet reads it.
      {{ master.delete(kubeadm.files.of_a_control_plane) }}
      echo 'the control plane is gone from here'
    timeoutSeconds: 180
    expect: is gone from here
  - note: {en: "Remove the labels and taints of a control plane, and uncordon the node", zh: "删除控制平面节点的标签与污点，并恢复调度"}
    on: workstation
    shell: |
      set -euo pipefail
      labels=$({{ api.kubectl }} get node '{{ here.name }}' --show-labels --no-headers)
      for label in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane node.kubernetes.io/exclude-from-external-load-balancers; do
        case $labels in *"$label="*) {{ api.kubectl }} label node '{{ here.name }}' "$label-" ;; esac
      done
      taints=$({{ api.kubectl }} get node '{{ here.name }}' -o jsonpath='{.spec.taints[*].key}')
      for taint in node-role.kubernetes.io/master node-role.kubernetes.io/control-plane; do
        case " $taints " in *" $taint "*) {{ api.kubectl }} taint node '{{ here.name }}' "$taint-" ;; esac
      done
      {{ api.kubectl }} uncordon '{{ here.name }}'
      echo 'it is a mere node'
    expect: it is a mere node
    timeoutSeconds: 60
verify:
  - note: {en: "Nothing listens on the ports of a control plane any more", zh: "控制平面组件的端口上不再有进程监听"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for port in {{ api.port }}{% if has_balancer %} {{ balancer.port }}{% endif %} 10257 10259; do
        taken=$(ss -ltnp "sport = :$port" | sed 1d)
        [ -z "$taken" ] || { echo "something still listens on port $port: $taken" >&2; exit 1; }
      done
      echo 'nothing of the control plane is left'
    expect: nothing of the control plane is left
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Its kubelet has reported through the endpoint, and the node is Ready", zh: "其 kubelet 已通过 API 地址上报，节点就绪"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.wait_reported_and_ready(api.kubectl, here) }}
    timeoutSeconds: 360
    expect: condition met
    retryEverySeconds: 5
  - note: {en: "The endpoints of the `kubernetes` Service are exactly the running API servers, and the node is Ready", zh: "`kubernetes` Service 的 Endpoints 只包含仍在提供服务的 API server，且节点就绪"}
    on: workstation
    shell: |
      set -euo pipefail
      export LC_ALL=C
      published=$({{ api.kubectl }} get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
      published=$(tr ' ' '\n' <<< "$published" | sort | tr '\n' ' ')
      [ "$published" = '{{ serving | join(' ') }} ' ] || { echo "the endpoints are $published, expected {{ serving | join(' ') }}" >&2; exit 1; }
      {{ api.kubectl }} get node '{{ here.name }}' --no-headers | awk '$2 == "Ready" { found = 1 } END { exit !found }'
      echo 'the API is published where it is served'
    expect: the API is published where it is served
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - when: leads
    note: {en: "Start its load balancer again", zh: "重新启动其负载均衡"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ balancing.back(balancer) }}
      echo 'it leads again'
    expect: it leads again
    timeoutSeconds: 60
  - note: {en: "Restore all files that the step has deleted or changed", zh: "恢复本步骤删除或修改的全部文件"}
    on: workstation
    shell: |
      set -euo pipefail
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz"
      if [ ! -e "$kept" ]; then echo 'nothing to bring back: the step stopped before it changed a file'; exit 0; fi
      tar -tzf "$kept" > /dev/null
      {{ here.ssh }} '{{ here.sudo }}tar -C / -xzpf -' < "$kept"
      echo 'brought back'
    timeoutSeconds: 300
    expect: brought back|nothing to bring back
  - note: {en: "Restart the kubelet, so that it uses its previous address and starts the control plane", zh: "重启 kubelet，使其使用原来的地址并启动控制平面组件"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.restart('kubelet') }}
      {{ master.wait_ready(own_url, 300) }}
    timeoutSeconds: 480
    expect: the API server is ready
  - note: {en: "Restore the node's previous labels and taints", zh: "恢复节点原有的标签与污点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ master.remark_node(api.kubectl, here, migration, step) }}
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz"
      if [ -e "$kept" ]; then {{ shell.brought_back('"$kept"') }}; fi
      echo 'it is a control plane as before'
    expect: a control plane as before
    timeoutSeconds: 120
leaves:
  - "{% if leads %}{{ daemon.leaves(balancer.daemon) }}{% endif %}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - when: has_balancer
    symptom: {en: "A process still listens on port {{ balancer.port }} (`something still listens on port …`)", zh: "端口 {{ balancer.port }} 上仍有进程监听（`something still listens on port …`）"}
    action: {en: "{{ balancer.name }} was started again after the virtual IP had moved. No traffic should reach this {{ balancer.name }}: {% if balancer.daemon.pod %}remove {{ balancer.daemon.pod.manifest }}{% else %}run `systemctl disable --now {{ balancer.service }}`{% endif %}, then run the verification again.", zh: "虚拟 IP 切换之后，{{ balancer.name }} 又被启动。该机器上不应再有流量：{% if balancer.daemon.pod %}删除 {{ balancer.daemon.pod.manifest }}{% else %}执行 `systemctl disable --now {{ balancer.service }}`{% endif %}，再重新执行验证。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again: what has been removed already is skipped.", zh: "重新执行本步骤即可：已移除的内容会跳过。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Removing the API server, but not the keys and the taint. The machine then still holds the keys of the whole cluster, and most pods cannot be scheduled on it."
  zh: "只移除 API server，却留下密钥与污点。该机器上仍有整个集群的密钥，而大多数 Pod 无法调度到该节点。"
