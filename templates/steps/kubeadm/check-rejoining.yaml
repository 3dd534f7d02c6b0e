# Part of the first step: a machine that joins again is compared with the spec before it is reset.
preconditions:
  - each: rejoining
    note: {en: "The kubelets of the {{ 'workers' if item.role == 'worker' else 'control planes' }} that join again can keep their settings", zh: "重新加入的{{ '工作节点' if item.role == 'worker' else '控制平面节点' }}的 kubelet 可保留其配置"}
    on: workstation
    call: kubelet_check_rejoining {{ item.role }} {{ api.machine.name }} {{ item.flags | map('quoted') | join(' ') }}
    timeoutSeconds: 1800
