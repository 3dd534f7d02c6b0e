# Checks a machine that will get the manifest of kube-vip.
preconditions:
  - note: {en: "The machine is in the network of the address of kube-vip", zh: "该机器位于 kube-vip 地址所在的网络"}
    on: workstation
    call: kube_vip_assert_possible {{ api.machine.name }} {{ here.name }}
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`expected a direct route from …`", zh: "`expected a direct route from …`（地址不在直连网络中）"}
    action: {en: "Connect {{ here.name }} to that network.", zh: "请将 {{ here.name }} 接入该网络。"}
