# Checks that kube-vip runs on every control plane, with a manifest that fits another machine.
preconditions:
  - each: servers
    note: {en: "kube-vip on {{ item.name }} announces {{ kubeadm.kube_vip.address }} by ARP, and its manifest can be copied", zh: "{{ item.name }} 上的 kube-vip 通过 ARP 通告 {{ kubeadm.kube_vip.address }}，且其清单可以复制"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      manifest=$(cat {{ kubeadm.kube_vip.manifest }})
      {{ kube_vip.setting() }}
      wrong() { echo "kube-vip is not as the plan expects: $1" >&2; exit 1; }
      {{ kube_vip.runs() }} || wrong 'it does not run'
      grep -qixF '{{ kubeadm.kube_vip.address }}' <<< "$(setting address; setting vip_address)" || wrong 'it has another address'
      for name in vip_arp cp_enable vip_leaderelection; do
        value=$(setting "$name")
        [ "${value,,}" = true ] || wrong "$name is not true"
      done
      if [ -n "$(setting vip_nodename)" ] || grep -qwF '{{ item.address }}' <<< "$manifest"; then wrong 'its manifest names this machine'; fi
      grep -qE 'path: "?/etc/kubernetes/(super-)?admin\.conf' <<< "$manifest" || wrong 'it does not use admin.conf'
      echo 'kube-vip is as the plan expects'
    expect: is as the plan expects
    timeoutSeconds: 60
  - note: {en: "Exactly one control plane holds the address of kube-vip, and the API responds there", zh: "恰有一个控制平面节点持有 kube-vip 的地址，且可通过该地址访问 API"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.holders(servers, kubeadm.kube_vip.address) }}
      kubectl --server=https://{{ kubeadm.kube_vip.host }}:{{ api.port }} --tls-server-name=kubernetes --request-timeout=20s get --raw=/readyz > /dev/null
      echo "held by:$holders"
    expect: "^held by: [a-z0-9.-]+$"
    timeoutSeconds: 120
    retryEverySeconds: 5
trouble:
  - symptom: {en: "`kube-vip is not as the plan expects`", zh: "`kube-vip is not as the plan expects`"}
    action: {en: "Nothing has been changed yet. The plan supports ARP mode with leader election, and one manifest for all control planes: `vip_nodename` comes from `spec.nodeName`. Correct `kubeVip` in the spec, or the manifest. BGP is not supported.", zh: "尚未变更任何内容。计划只支持带 leader 选举的 ARP 模式，且所有控制平面节点使用同一份清单：`vip_nodename` 须取自 `spec.nodeName`。请更正 spec 中的 `kubeVip` 或清单。不支持 BGP。"}
