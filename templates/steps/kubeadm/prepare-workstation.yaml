# Checks that the cluster's configuration is the one in the spec, from which kubeadm sets up new control planes.
why:
  en: "The spec contains the cluster's own `ClusterConfiguration`, and new control planes are set up from it. Any setting that the cluster has today and the spec does not would be missing on them."
  zh: "spec 中保存了集群自身的 `ClusterConfiguration`，新的控制平面节点按它部署。集群现有而 spec 中没有的设置，在新节点上会丢失。"
preconditions:
  - note: {en: "The cluster's configuration is the one in the spec", zh: "集群配置与 spec 一致"}
    on: workstation
    shell: |
      set -euo pipefail
      plain() { sed -e '/^#/d' -e "s/[\"']//g" -e 's/^ *//' -e '/^$/d'; }
      own=$({{ api.kubectl }} -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}{"\n"}')
      diff <(plain < 'steps/{{ step }}/cluster-configuration.yaml') <(plain <<< "$own") || { echo 'left: the spec, right: the cluster' >&2; exit 1; }
      echo 'the configuration is the one in the spec'
    expect: the configuration is the one in the spec
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All nodes run {{ kubeadm.version }}", zh: "所有节点均运行 {{ kubeadm.version }}"}
    on: workstation
    shell: |
      set -euo pipefail
      others=$({{ api.kubectl }} get nodes --no-headers -o custom-columns=NAME:.metadata.name,VERSION:.status.nodeInfo.kubeletVersion | awk '$2 != "{{ kubeadm.version }}"')
      if [ -n "$others" ]; then printf 'these run another release:\n%s\n' "$others" >&2; exit 1; fi
      echo 'every node runs {{ kubeadm.version }}'
    expect: every node runs
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: reconfigured_servers
    note: {en: "{{ item.name }} has the programs that later steps call", zh: "{{ item.name }} 上已安装后续步骤所需的程序"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.require_programs(['kubeadm', 'kubectl', 'crictl', 'curl', 'openssl', 'tar']) }}
    timeoutSeconds: 60
  - when: writes_manifests
    each: servers
    note: {en: "The control plane of {{ item.name }} runs with the flags of the spec, and no others", zh: "{{ item.name }} 的控制平面参数与 spec 一致，没有多余参数"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      flags() {
        pid=$(pgrep -o -f "^([^ ]*/)?$2( |\$)") || { echo "no $2 runs here" >&2; exit 1; }
        {{ settings.of_process() | indent(2) }} | sed "s/^/$1.extraArgs: /"
      }
      running=$(flags apiServer kube-apiserver; flags controllerManager kube-controller-manager; flags scheduler 'kube-scheduler .*--kubeconfig=/etc/kubernetes/scheduler.conf')
      # What each machine has for itself, and how much is logged (`-v`), is no difference.
      running=$(sed -E '/^apiServer\.extraArgs: (advertise-address|etcd-(cafile|certfile|keyfile|servers)|secure-port)=/d; /^[A-Za-z]*\.extraArgs: [a-zA-Z]=/d' <<< "$running")
      # What kubeadm gives by itself.
      words() { tr ' ' '\n' <<< "$2" | sed "s/^/$1.extraArgs: /"; }
      {% for own in flags.usual %}
      running=$(grep -vxF -f <(words {{ own.part }} '{{ own.words | replace("'", "'\\''") }}') <<< "$running" || true)
      {% endfor %}
      planned='{{ flags.named | replace("'", "'\\''") }}'
      {{ settings.agree('the control plane of ' ~ item.name, 'cluster.distribution.kubeadm.clusterConfiguration', '/etc/kubernetes/manifests/kube-*.yaml') }}
    expect: runs as the spec says
    timeoutSeconds: 60
  - when: monitoring
    note: {en: "The Endpoints objects of monitoring have one list of addresses each", zh: "监控使用的 Endpoints 对象各只有一份地址列表"}
    on: workstation
    shell: |
      set -euo pipefail
      {% for each in monitoring %}
      lists=$({{ api.kubectl }} -n {{ each.namespace }} get endpoints {{ each.name }} -o jsonpath='{range .subsets[*]}list{"\n"}{end}')
      [ "$(grep -c list <<< "$lists")" -le 1 ] || { echo 'the Endpoints {{ each.namespace }}/{{ each.name }} have several lists of addresses, each with ports of its own: the plan writes one' >&2; exit 1; }
      {% endfor %}
      echo 'monitoring has one list of API servers'
    expect: monitoring has one list
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: daemon_sets
    note: {en: "The DaemonSets that the plan restarts have the update strategy RollingUpdate", zh: "计划要重启的 DaemonSet 的更新策略为 RollingUpdate"}
    on: workstation
    shell: |
      set -euo pipefail
      {% for each in daemon_sets %}
      strategy=$({{ api.kubectl }} -n {{ each.namespace }} get daemonset {{ each.name }}{{ ' --ignore-not-found' if each.name == 'kube-proxy' }} -o jsonpath='{.spec.updateStrategy.type}')
      [ "${strategy:-RollingUpdate}" = RollingUpdate ] || { echo "{{ each.name }} has the strategy $strategy: its pods would not be started anew. Set RollingUpdate first" >&2; exit 1; }
      {% endfor %}
      echo 'the DaemonSets are rolled out'
    expect: are rolled out
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - when: writes_manifests
    symptom: {en: "A control plane runs with flags that the spec does not contain, or without flags that it contains (`… runs with this, and the spec does not say so …`)", zh: "控制平面的参数与 spec 不一致（`… runs with this, and the spec does not say so …`）"}
    action: {en: "Someone has edited its manifest in /etc/kubernetes/manifests, or `kubeadm` was run with `--patches`. kubeadm writes new manifests from the cluster's own configuration: new control planes would run without these flags, for example without the encryption of Secrets. Add each flag to `extraArgs` in the cluster's own configuration, and the files that it names to `extraVolumes`; upload the configuration with `kubeadm init phase upload-config kubeadm --config FILE`, copy it into the spec, and compile again. Copy the files themselves to every machine that becomes a control plane. If a flag is not needed, remove it from the manifest instead.", zh: "有人手工修改过 /etc/kubernetes/manifests 中的清单，或执行 `kubeadm` 时使用了 `--patches`。kubeadm 会按集群自身的配置生成新的静态 Pod 清单：新的控制平面节点将缺少这些参数，例如不再加密 Secret。请将每个参数写入集群自身配置的 `extraArgs`，并将其引用的文件写入 `extraVolumes`；用 `kubeadm init phase upload-config kubeadm --config FILE` 上传该配置，复制到 spec 后重新生成计划。引用的文件本身也要复制到每台将成为控制平面节点的机器。不再需要的参数则从清单中删除。"}
  - symptom: {en: "The configuration differs (`left: the spec, right: the cluster`)", zh: "配置不一致（`left: the spec, right: the cluster`）"}
    action: {en: "Copy the cluster's own configuration into `clusterConfiguration` in the spec and compile again. If the cluster's own configuration is out of date because static pods were edited by hand, correct it first: `kubeadm init phase upload-config kubeadm --config`.", zh: "将集群自身的配置复制到 spec 的 `clusterConfiguration`，再重新生成计划。若因手工修改过静态 Pod 而使集群自身的配置过时，请先用 `kubeadm init phase upload-config kubeadm --config` 更正。"}
