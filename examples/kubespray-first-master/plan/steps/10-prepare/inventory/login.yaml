# Made by replank 0.3.0 for step 10-prepare/inventory.
# Caused by /spec/source of the spec. Change the spec, not this file.
- name: Log in
  hosts: kube_control_plane,etcd,kube_node
  gather_facts: false
  vars:
    replank_address: '{{ replank_addresses[inventory_hostname] }}'
    replank_addresses:
      master-1: 10.40.0.11
      master-2: 10.40.0.12
      master-3: 10.40.0.13
      worker-1: 10.40.0.21
      worker-2: 10.40.0.22
  tasks:
  - name: Tasks run as root
    shell: id -u
    register: found
    changed_when: false
    failed_when: found.stdout | default('') != '0'
  - name: The host has the address from the spec
    shell: PATH=$PATH:/usr/sbin:/sbin ip -o addr show to {{ replank_address }}
    register: found
    changed_when: false
    failed_when: not found.stdout
  - name: The variable ip is that address
    assert:
      that: ''':'' in replank_address or ip | default(replank_address) == replank_address'
