# Part of the removal of a machine that gets another container runtime.
preconditions:
  - note: {en: "Its kubelet uses the container runtime that is to be replaced", zh: "其 kubelet 使用的是待更换的容器运行时"}
    on: "{{ here.name }}"
    call: cri_assert_kubelet_uses {{ runtime.source }}
    inAdvance: always
