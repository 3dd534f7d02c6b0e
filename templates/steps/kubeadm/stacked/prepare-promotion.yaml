# Checks a worker that joins again as a control plane, while it still runs. Its second preparation repeats this.
why:
  en: "A later step drains and resets the machine, and it then joins as a control plane."
  zh: "后续步骤会排空并重置该机器，之后它将作为控制平面加入。"
preconditions:
  - note: {en: "Its kubelet has the cluster's release", zh: "其 kubelet 与集群版本一致"}
    on: "{{ here.name }}"
    call: kubelet_assert_version
  - note: {en: "Its kubelet will have the flags of that on {{ model.name }}", zh: "其 kubelet 的参数将与 {{ model.name }} 的一致"}
    on: workstation
    call: kubelet_assert_like {{ model.name }} {{ here.name }} controlPlane {{ kubelet_flags | map('quoted') | join(' ') }}
