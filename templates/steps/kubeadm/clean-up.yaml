# Deletes what `kubeadm reset` leaves on a machine that has no role any more.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{{ here.name }} has no role in the cluster any more. Leftovers could be started again by accident."
  zh: "{{ here.name }} 在集群中已没有任何角色。残留内容日后可能被误启动。"
preconditions:
  - note: {en: "The Node object is gone", zh: "集群中已没有该节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      echo "nodes called {{ here.name }}: $found"
      [ "$found" = 0 ]
    expect: "nodes called {{ here.name }}: 0"
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Delete the keys and the configuration that the cluster left", zh: "删除集群留下的密钥与配置"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if has_own_kubelet %}
      [ -z "$(ls {{ etcd.pod.directory }} 2> /dev/null)" ] || { echo 'the kubelet has other static pods than etcd in {{ etcd.pod.directory }}' >&2; exit 1; }
      systemctl disable --now kubelet
      {% endif %}
      if systemctl is-active --quiet kubelet; then echo 'the kubelet still runs' >&2; exit 1; fi
      {{ master.delete(files) }}
      rm -rf -- /etc/kubernetes
      {% if balancer %}
      {{ shell.remove_if_made_by_plan(balancer.file) }}
      {% endif %}
    timeoutSeconds: 120
  - include: node/remove-kubeconfigs
