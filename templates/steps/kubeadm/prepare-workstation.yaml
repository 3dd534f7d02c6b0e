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
  - note: {en: "All kubelets are of {{ kubeadm.version }}, or at most two minor releases older", zh: "所有 kubelet 均为 {{ kubeadm.version }}，或最多低两个次版本"}
    on: workstation
    call: kubeadm_assert_node_versions
    timeoutSeconds: 60
    retryEverySeconds: 5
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
  - when: writes_manifests
    note: {en: "The spec describes the patches of {{ api.machine.name }}", zh: "spec 已描述 {{ api.machine.name }} 的补丁"}
    on: "{{ api.machine.name }}"
    call: kubeadm_assert_patches_are_known
trouble:
  - when: writes_manifests
    symptom: {en: "A control plane runs with other flags than the spec has (`not in the spec`, `only in the spec`)", zh: "控制平面的运行参数与 spec 不一致（`not in the spec`、`only in the spec`）"}
    action: {en: "If `kubeadm` was run with patches, write their directory as `patches` in the spec. Otherwise the manifest in /etc/kubernetes/manifests was edited, and new control planes would run without these flags, for example without the encryption of Secrets. Add each flag to `extraArgs` in the cluster's own configuration, and the files that it names to `extraVolumes`; upload the configuration with `kubeadm init phase upload-config kubeadm --config FILE`, copy it into the spec, and compile again. The plan copies the files. If a flag is not needed, remove it from the manifest instead.", zh: "若执行 `kubeadm` 时使用了补丁，请在 spec 中将其目录写为 `patches`。否则说明 /etc/kubernetes/manifests 中的清单被修改过，新的控制平面将缺少这些参数，例如不再加密 Secret。请把每个参数加入集群自身配置的 `extraArgs`，把其引用的文件加入 `extraVolumes`；用 `kubeadm init phase upload-config kubeadm --config FILE` 上传配置，复制到 spec 中并重新生成计划。这些文件由计划负责复制。若某个参数并不需要，请改为从清单中删除。"}
  - symptom: {en: "`expected the ClusterConfiguration of the spec`", zh: "`expected the ClusterConfiguration of the spec`（配置不一致）"}
    action: {en: "Copy the cluster's own configuration into `clusterConfiguration` in the spec and compile again. If the cluster's own configuration is out of date because static pods were edited by hand, correct it first: `kubeadm init phase upload-config kubeadm --config`.", zh: "将集群自身的配置复制到 spec 的 `clusterConfiguration`，再重新生成计划。若因手工修改过静态 Pod 而使集群自身的配置过时，请先用 `kubeadm init phase upload-config kubeadm --config` 更正。"}
