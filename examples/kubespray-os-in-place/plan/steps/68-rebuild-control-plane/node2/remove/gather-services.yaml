# Made by replank 0.3.0 for step 68-rebuild-control-plane/node2/remove.
# Caused by /spec/source/controlPlane/1 of the spec. Change the spec, not this file.
- name: Look at the services of a machine that is removed
  hosts: '{{ node }}'
  gather_facts: false
  tasks:
  - name: Gather the facts of services
    ansible.builtin.service_facts: null
