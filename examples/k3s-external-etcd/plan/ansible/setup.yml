# Made by replank 0.3.0. Change the spec, not this file.
# The other playbooks import this file. With an inventory of your own, it adds the hosts that are missing there.
- name: Complete the inventory
  hosts: all:localhost
  gather_facts: false
  run_once: true
  vars:
    replank_hosts: "{{ (lookup('file', playbook_dir ~ '/inventory.yml') | from_yaml).all.hosts | dict2items }}"
  tasks:
    - name: Stop if --limit would leave out every step
      ansible.builtin.assert:
        that: ansible_limit is not defined or 'workstation' in ansible_play_hosts_all
        fail_msg: Expected no --limit, found one without the host workstation. Use -e last=STEP to run a part of the plan.
        quiet: true

    - name: Add the missing hosts
      ansible.builtin.add_host:
        name: "{{ item.key }}"
        ansible_connection: "{{ item.value.ansible_connection | default(omit) }}"
        ansible_host: "{{ item.value.ansible_host | default(omit) }}"
        ansible_user: "{{ item.value.ansible_user | default(omit) }}"
        ansible_port: "{{ item.value.ansible_port | default(omit) }}"
        ansible_become: "{{ item.value.ansible_become | default(omit) }}"
        ansible_ssh_common_args: "{{ item.value.ansible_ssh_common_args | default(omit) }}"
      loop: "{{ replank_hosts | rejectattr('key', 'in', groups.all) | list }}"
      changed_when: false

    - name: Mark those that get another address
      ansible.builtin.add_host: {name: "{{ item.key }}", replank_moved: "{{ item.value.replank_moved }}"}
      loop: "{{ replank_hosts | selectattr('value.replank_moved', 'defined') | list }}"
      changed_when: false
