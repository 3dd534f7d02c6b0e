# Included by every step that resets a machine with kubeadm, which follows links and enters mounts when it deletes.
run:
  - note: {en: "No directory that kubeadm deletes contains a mount", zh: "kubeadm 将删除的目录中没有挂载点"}
    on: "{{ here.name }}"
    call: kubeadm_assert_can_reset
    inAdvance: always
    timeoutSeconds: 60
