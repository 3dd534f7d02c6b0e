# Made by replank 0.2.0. Change the spec, not this file.
# The machines of the plan for ansible/plan.yml. The workstation has kubectl and ssh to the machines, and keeps the record: where the playbook runs
# elsewhere, as in AWX, give it an address of its own, and set replank_plan to the path of this plan there.
all:
  hosts:
    workstation:
      ansible_connection: local
      ansible_become: false
    control-1:
      ansible_host: 10.40.0.11
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    control-2:
      ansible_host: 10.40.0.12
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    control-3:
      ansible_host: 10.40.0.13
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    worker-1:
      ansible_host: 10.40.0.21
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    worker-2:
      ansible_host: 10.40.0.22
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    worker-3:
      ansible_host: 10.40.0.23
      ansible_user: root
      ansible_port: 22
      ansible_become: false
