# Before a worker is reset that the spec may not describe completely: `kubeadm reset` ends all its static pods, and the machine goes away.
preconditions:
  - note: {en: "The machine runs no part of the control plane, and does not have the address of the API", zh: "其上没有控制平面组件，也不持有 API 的地址"}
    on: "{{ here.name }}"
    call: kubeadm_assert_only_worker {{ kubeadm.endpoint_address }}
    inAdvance: always
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`expected only a worker`", zh: "`expected only a worker`（该机器不只是工作节点）"}
    action: {en: "The cluster may depend on what the message names. Move it to a remaining machine, remove it from {{ here.name }}, and run this step again.", zh: "集群可能依赖消息中所指的组件。请将其迁到保留的机器上，从 {{ here.name }} 删除后再重新执行本步骤。"}
