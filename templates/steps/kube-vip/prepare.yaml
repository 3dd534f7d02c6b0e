# Checks a machine that will get the manifest of kube-vip.
preconditions:
  - note: {en: "The machine has the network interface that kube-vip uses, in the network of its address", zh: "具有 kube-vip 使用的网卡，且与其地址位于同一网络"}
    on: workstation
    call: kube_vip_assert_possible {{ api.machine.name }} {{ here.name }}
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`expected a direct route from …`", zh: "`expected a direct route from …`（地址不在直连网络中）"}
    action: {en: "Connect {{ here.name }} to that network. If its interface has another name, rename it; or remove `vip_interface` from every manifest, so that kube-vip takes the interface of the default route.", zh: "请将 {{ here.name }} 接入该网络。若其网卡名称不同，请重命名；或从所有清单中删除 `vip_interface`，让 kube-vip 使用默认路由所在的网卡。"}
