# Checks a machine that will get the manifest of kube-vip.
preconditions:
  - note: {en: "It has the network interface that kube-vip uses, in the network of its address", zh: "具有 kube-vip 使用的网卡，且与其地址位于同一网络"}
    on: workstation
    shell: |
      set -euo pipefail
      manifest=$({{ api.machine.ssh }} '{{ api.machine.sudo }}cat {{ kubeadm.kube_vip.manifest }}' </dev/null)
      {{ kube_vip.setting() }}
      interface=$(setting vip_interface)
      route=$({{ here.ssh }} "{{ shell.remote_ip() }} -o route get '{{ kubeadm.kube_vip.address }}'" </dev/null)
      case $route in
        *' via '*) ;;
        *" dev ${interface:+$interface }"*) echo 'it can hold the address'; exit 0 ;;
      esac
      echo "kube-vip needs its address directly on ${interface:-an interface}, and {{ here.name }} has the route $route" >&2
      exit 1
    expect: it can hold the address
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`kube-vip needs its address directly on …`", zh: "`kube-vip needs its address directly on …`"}
    action: {en: "Connect {{ here.name }} to that network. If its interface has another name, rename it; or remove `vip_interface` from every manifest, so that kube-vip takes the interface of the default route.", zh: "请将 {{ here.name }} 接入该网络。若其网卡名称不同，请重命名；或从所有清单中删除 `vip_interface`，让 kube-vip 使用默认路由所在的网卡。"}
