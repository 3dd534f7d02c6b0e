# Checks a machine on which kubeadm will start a member. One that the others cannot reach costs etcd its quorum (kubernetes/kubeadm#2275).
preconditions:
  - note: {en: "It has no etcd data, its etcd ports are free, and it reaches every control plane", zh: "没有 etcd 数据，etcd 端口空闲，且可连接所有控制平面节点"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ stacked.has_no_data(etcd) }}
      {{ server.ports_are_free(etcd, api) }}
      for place in{% for m in etcd.others.list %} {{ m.machine.address }}/{{ '{' }}{{ etcd.client_port }},{{ etcd.peer_port }},{{ api.port }}}{% endfor %}; do
        timeout 5 bash -c ": </dev/tcp/$place" || { echo "it does not reach $place" >&2; exit 1; }
      done
      echo 'it can be a member of etcd'
    expect: it can be a member
    timeoutSeconds: 120
  - each: etcd.others.list
    note: {en: "No firewall keeps {{ item.machine.name }} from its etcd ports", zh: "{{ item.machine.name }} 到其 etcd 端口的连接未被防火墙拦截"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      for port in {{ etcd.client_port }} {{ etcd.peer_port }}; do
        # Nothing listens there yet: a machine that is reached refuses the connection.
        answer=$(LC_ALL=C timeout 5 bash -c ": </dev/tcp/{{ here.address }}/$port" 2>&1 || true)
        case $answer in *'Connection refused'*) ;; *) echo "it does not reach {{ here.address }}/$port: ${answer:-no refusal}" >&2; exit 1 ;; esac
      done
      echo 'its ports can be reached'
    expect: can be reached
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`it does not reach …`", zh: "`it does not reach …`"}
    action: {en: "Open the ports {{ etcd.client_port }}, {{ etcd.peer_port }} and {{ api.port }} between all control planes, in both directions, and check again.", zh: "请在所有控制平面节点之间双向放行端口 {{ etcd.client_port }}、{{ etcd.peer_port }} 与 {{ api.port }}，然后重新检查。"}
