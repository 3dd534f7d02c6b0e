# Part of the join of a machine that has got another container runtime.
verify:
  - note: {en: "Its kubelet uses the new container runtime", zh: "其 kubelet 使用新的容器运行时"}
    on: "{{ here.name }}"
    call: cri_assert_kubelet_uses {{ runtime.target }}
