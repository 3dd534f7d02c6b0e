# Part of the preparation of a machine on which kubeadm will apply patches.
run:
  - note: {en: "Copy the patches of {{ model.name }}, with the address of this machine", zh: "复制 {{ model.name }} 的补丁，并替换为本机地址"}
    on: workstation
    call: kubeadm_copy_patches {{ model.name }} {{ here.name }}
leaves:
  - "{{ kubeadm.patches }}"
