# Before the Node object of a failed machine is deleted without a playbook.
run:
  - include: playbooks/use-own-api-server
  - when: comes_back
    note: {en: "Save its labels and taints (annotations are not saved: write down those that you need)", zh: "保存其标签与污点（不含注解：需要的注解请自行记录）"}
    on: workstation
    call: kubespray_save_labels {{ here.name }}
    timeoutSeconds: 60
