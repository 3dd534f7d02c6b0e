# Checks that the cluster's configuration is the one in the spec, from which kubeadm sets up new control planes.
why:
  en: "The spec contains the cluster's own `ClusterConfiguration`, and new control planes are set up from it. Any setting that the cluster has today and the spec does not would be missing on them."
  zh: "spec 中保存了集群自身的 `ClusterConfiguration`，新的控制平面节点按它部署。集群现有而 spec 中没有的设置，在新节点上会丢失。"
preconditions:
  - note: {en: "The cluster's configuration is the one in the spec", zh: "集群配置与 spec 一致"}
    on: workstation
    call: kubeadm_assert_configuration
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All nodes run {{ kubeadm.version }}", zh: "所有节点均运行 {{ kubeadm.version }}"}
    on: workstation
    call: kubeadm_assert_node_versions
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: reconfigured_servers
    note: {en: "{{ item.name }} has the programs that later steps call", zh: "{{ item.name }} 上已安装后续步骤所需的程序"}
    on: "{{ item.name }}"
    call: assert_programs kubeadm kubectl crictl curl openssl tar
    timeoutSeconds: 60
  - when: writes_manifests
    each: servers
    note: {en: "The control plane of {{ item.name }} runs with the flags of the spec, and no others", zh: "{{ item.name }} 的控制平面参数与 spec 一致，没有多余参数"}
    on: workstation
    call: control_plane_assert_flags {{ item.name }}
    timeoutSeconds: 60
  - each: monitoring
    note: {en: "The Endpoints {{ item.namespace }}/{{ item.name }} have one list of addresses", zh: "Endpoints {{ item.namespace }}/{{ item.name }} 只有一组地址"}
    on: workstation
    call: endpoints_assert_one_subset {{ item.namespace }} {{ item.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: daemon_sets
    note: {en: "The DaemonSet {{ item.name }}, which the plan restarts, has the update strategy RollingUpdate", zh: "计划将重启的 DaemonSet {{ item.name }} 采用 RollingUpdate 更新策略"}
    on: workstation
    call: daemonset_assert_rolling {{ item.namespace }} {{ item.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
trouble:
  - when: writes_manifests
    symptom: {en: "A control plane runs with other flags than the spec has (`not in the spec`, `only in the spec`)", zh: "控制平面的运行参数与 spec 不一致（`not in the spec`、`only in the spec`）"}
    action: {en: "Its manifest in /etc/kubernetes/manifests was edited, or `kubeadm` was run with `--patches`. kubeadm writes new manifests from the cluster's own configuration: new control planes would run without these flags, for example without the encryption of Secrets. Add each flag to `extraArgs` in the cluster's own configuration, and the files that it names to `extraVolumes`; upload the configuration with `kubeadm init phase upload-config kubeadm --config FILE`, copy it into the spec, and compile again. Copy the files themselves to every machine that becomes a control plane. If a flag is not needed, remove it from the manifest instead.", zh: "有人手工修改过 /etc/kubernetes/manifests 中的清单，或执行 `kubeadm` 时使用了 `--patches`。kubeadm 会按集群自身的配置生成新的静态 Pod 清单：新的控制平面节点将缺少这些参数，例如不再加密 Secret。请将每个参数写入集群自身配置的 `extraArgs`，并将其引用的文件写入 `extraVolumes`；用 `kubeadm init phase upload-config kubeadm --config FILE` 上传该配置，复制到 spec 后重新生成计划。引用的文件本身也要复制到每台将成为控制平面节点的机器。不再需要的参数则从清单中删除。"}
  - symptom: {en: "`expected the ClusterConfiguration of the spec`", zh: "`expected the ClusterConfiguration of the spec`（配置不一致）"}
    action: {en: "Copy the cluster's own configuration into `clusterConfiguration` in the spec and compile again. If the cluster's own configuration is out of date because static pods were edited by hand, correct it first: `kubeadm init phase upload-config kubeadm --config`.", zh: "将集群自身的配置复制到 spec 的 `clusterConfiguration`，再重新生成计划。若因手工修改过静态 Pod 而使集群自身的配置过时，请先用 `kubeadm init phase upload-config kubeadm --config` 更正。"}
