# Checks a worker that joins again as a control plane, while it still runs. Its second preparation repeats this.
why:
  en: "A later step drains and resets the machine, and it then joins as a control plane."
  zh: "后续步骤会排空并重置该机器，之后它将作为控制平面加入。"
preconditions:
  - note: {en: "Its kubelet has the cluster's release", zh: "其 kubelet 与集群版本一致"}
    on: "{{ here.name }}"
    call: kubelet_assert_version
  - note: {en: "Its kubelet can get the settings of its model", zh: "其 kubelet 可获得参照机器的配置"}
    on: workstation
    call: kubelet_assert_like {{ here.name }} {{ role }} {{ api.machine.name }} {{ kubelet_flags | map('quoted') | join(' ') }}
