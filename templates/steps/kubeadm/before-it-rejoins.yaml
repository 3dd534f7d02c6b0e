# Part of the removal of a machine that joins again with its own disk.
preconditions:
  - note: {en: "Its kubelet is of {{ kubeadm.version }}, with which it joins again", zh: "其 kubelet 为重新加入所需的 {{ kubeadm.version }}"}
    on: "{{ here.name }}"
    call: kubelet_assert_version
    inAdvance: always
