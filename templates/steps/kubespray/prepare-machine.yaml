# Follows `playbooks/prepare-machine`.
checks:
  - note: {en: "It has host_vars, if its model has some", zh: "若其参照机器有 host_vars，它也有"}
    on: workstation
    call: kubespray_check_host_variables {{ here.name }}
verify:
  - note: {en: "Ansible logs in to {{ here.name }} with the lines of `trial.diff`, and becomes root; the inventory is not changed", zh: "Ansible 可按 `trial.diff` 中的内容登录 {{ here.name }} 并切换为 root；主机清单不会被修改"}
    on: workstation
    call: kubespray_try_machine
    timeout: "{{ 300 + count_of_listed // 5 }}"
trouble:
  - symptom: {en: "Ansible cannot log in, does not become root, or reaches another machine (`expected Ansible to be root`)", zh: "Ansible 无法登录、无法切换为 root，或连到了其他机器（`expected Ansible to be root`）"}
    action: {en: "Put the variables that {{ here.name }} needs, such as `ansible_ssh_private_key_file`, into `host_vars/{{ here.name }}.yml` beside the inventory, and run this step again.", zh: "请把 {{ here.name }} 所需的变量（如 `ansible_ssh_private_key_file`）写入主机清单旁的 `host_vars/{{ here.name }}.yml`，再重新执行本步骤。"}
