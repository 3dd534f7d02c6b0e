# Checks that kube-vip runs on every control plane, with a manifest that fits another machine.
preconditions:
  - each: servers
    note: {en: "kube-vip on {{ item.name }} announces {{ kubeadm.kube_vip.address }} by ARP, and its manifest can be copied", zh: "{{ item.name }} 上的 kube-vip 通过 ARP 通告 {{ kubeadm.kube_vip.address }}，且其清单可以复制"}
    on: "{{ item.name }}"
    call: kube_vip_assert_expected
    timeoutSeconds: 60
  - note: {en: "Exactly one control plane holds the address of kube-vip, and the API responds there", zh: "恰有一个控制平面节点持有 kube-vip 的地址，且可通过该地址访问 API"}
    on: workstation
    call: kube_vip_assert_serves {{ servers | names }} https://{{ kubeadm.kube_vip.host }}:{{ api.port }}
    timeoutSeconds: 120
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`expected kube-vip …`", zh: "`expected kube-vip …`（kube-vip 与计划的要求不符）"}
    action: {en: "Nothing has been changed yet. The plan supports ARP mode with leader election, and one manifest for all control planes: `vip_nodename` comes from `spec.nodeName`. Correct `kubeVip` in the spec. Never change the address in the running manifest: that cuts off every client. For a new address, copy the manifest on each control plane under another name, with the new address and its own pod name, `vip_leasename` and `prometheus_server`, and write that file as `kubeVip.manifest`. BGP is not supported.", zh: "尚未变更任何内容。计划只支持带 leader 选举的 ARP 模式，且所有控制平面节点使用同一份清单：`vip_nodename` 须取自 `spec.nodeName`。请更正 spec 中的 `kubeVip`。切勿修改正在使用的清单中的地址，否则所有客户端都会断开。若要启用新地址，请在每个控制平面上以另一个文件名复制该清单，写入新地址以及单独的 Pod 名称、`vip_leasename` 与 `prometheus_server`，并将该文件写为 `kubeVip.manifest`。不支持 BGP。"}
