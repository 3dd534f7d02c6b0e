# Uninstalls k3s from a machine that has no role any more.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{{ here.name }} has no role any more. What is left on it could be started by accident later."
  zh: "{{ here.name }} 已不再承担任何角色。残留内容日后可能被误启动。"
preconditions:
  - note: {en: "The Node object is gone", zh: "集群中已无该节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      echo "nodes called {{ here.name }}: $found"
      [ "$found" = 0 ]
    expect: "nodes called {{ here.name }}: 0"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "Uninstalling k3s affects no other service on the machine", zh: "卸载 k3s 不会影响该机器上的其他服务"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.nobody_else_is_hit(etcd) }}
    expect: k3s alone is hit
    timeoutSeconds: 60
run:
  - note: {en: "Uninstall k3s and delete its data", zh: "卸载 k3s 并删除其数据"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.removed_with_data() }}
      rm -f -- '{{ k3s.token_file }}'
      {% if k3s.docker %}
      docker ps -aq --filter name=^k8s_ | xargs -r docker rm -f
      {% endif %}
    timeoutSeconds: 900
  - include: node/remove-kubeconfigs
