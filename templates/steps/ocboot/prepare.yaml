# Prepares a machine that ocboot will install as a server: the requirements of ocboot, and no older installation.
why:
  en: "ocboot will install it as a server, with k3s {{ k3s.version }}. Once ocboot runs, it changes every server. This step therefore checks beforehand for everything that would stop it in the middle."
  zh: "ocboot 将把它安装为 server，并安装 k3s {{ k3s.version }}。ocboot 一旦开始运行，就会改动所有 server，因此凡可能使它中途停止的问题，都提前检查。"
preconditions:
  - note: {en: "The cluster has no node with this name or address", zh: "集群中没有同名或同地址的节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      same=$({{ api.kubectl }} get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='{{ here.address }}' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
      if [ -n "$same" ]; then echo "{{ here.address }} is a node of the cluster already, called $same" >&2; exit 1; fi
      echo "nodes called {{ here.name }}: $found"
      [ "$found" = 0 ]
    expect: "nodes called {{ here.name }}: 0"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "No older Kubernetes is installed", zh: "没有旧的 Kubernetes 残留"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      found=$(ls -d /etc/systemd/system/k3s*.service /usr/local/bin/k3s*-uninstall.sh /var/lib/rancher/k3s/server /etc/rancher/k3s/config.yaml.d/* /etc/kubernetes/manifests/* 2>/dev/null || true)
      if [ -n "$found" ]; then printf 'an older installation is here:\n%s\n' "$found" >&2; exit 1; fi
      if systemctl is-active --quiet keepalived; then echo 'a keepalived runs here already' >&2; exit 1; fi
      echo 'nothing is in the way'
    expect: nothing is in the way
    timeoutSeconds: 60
  - note: {en: "The network interface in the spec has its address", zh: "spec 中指定的网卡持有其地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ cloud.holds(here, interface) }}
      echo 'the interface is right'
    expect: the interface is right
    timeoutSeconds: 60
  - note: {en: "The machine that runs ocboot can connect to it without a password", zh: "运行 ocboot 的机器可以免密连接它"}
    on: "{{ site.on }}"
    shell: |
      set -euo pipefail
      {{ cloud.reaches(listed) }}
      echo 'reached without a password'
    expect: reached without a password
    timeoutSeconds: 60
  - note: {en: "ocboot {{ ocboot.release }} is unpacked, and keeps the way in which pods are routed", zh: "ocboot {{ ocboot.release }} 已解压，且能保持 Pod 路由方式不变"}
    on: "{{ site.on }}"
    shell: |
      set -euo pipefail
      {% if site.machine %}
      {{ shell.here(site.machine) }}
      {% endif %}
      {{ cloud.unpacked(ocboot, k3s) }}
      {{ cloud.pod_routes(site.kubectl) }}
      echo "ocboot is there; routes of pods by BGP: $ipip"
    expect: "ocboot is there; routes of pods by BGP: (true|false)"
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "It meets the requirements of ocboot, and has the right host name", zh: "满足 ocboot 的要求，且主机名正确"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ cloud.fit() }}
      [ "$(hostname)" = '{{ here.name }}' ] || { echo "its name is $(hostname); the node would be called like that" >&2; exit 1; }
      echo 'fit for ocboot'
    expect: fit for ocboot
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`pods reach each other by routes that Calico spreads by BGP`", zh: "`pods reach each other by routes that Calico spreads by BGP`"}
    action: {en: "The ocboot releases from master-v3.11.12-0 to master-v4.0.2-5 disable the BGP mesh, on which the IPIP routes depend: pods on different machines could no longer reach each other. Change the file that the message names, in the directory where ocboot is unpacked, and start this step again.", zh: "master-v3.11.12-0 至 master-v4.0.2-5 的 ocboot 会关闭 BGP mesh，而 IPIP 的路由依赖它：不同机器上的 Pod 将无法互通。请在 ocboot 的解压目录中修改消息所指的文件，然后重做本步骤。"}
  - symptom: {en: "`an older installation is here`", zh: "`an older installation is here`：存在旧的安装"}
    action: {en: "ocboot would build on what it finds. Uninstall it with its data, or use a machine that is newly installed.", zh: "ocboot 会在旧安装的基础上继续。请将其连同数据一起卸载，或换用新安装的机器。"}
unlike:
  en: "Running ocboot on a machine that has not been checked. If it stops in the middle, it has already changed the servers that stay."
  zh: "对未经检查的机器直接运行 ocboot。它若中途停止，保留的 server 已被改动。"
