# Made by replank 0.3.0. Change the spec, not this file.
# The machines of the plan for ansible/plan.yml. The workstation has kubectl and ssh to the machines, and keeps the record: where the playbook runs
# elsewhere, as in AWX, give it an address of its own, and set replank_plan to the path of this plan there.
all:
  hosts:
    workstation:
      ansible_connection: local
      ansible_become: false
    phy-1:
      ansible_host: 10.20.0.21
      ansible_user: root
      ansible_port: 2222
      ansible_become: false
    phy-2:
      ansible_host: 10.20.0.22
      ansible_user: root
      ansible_port: 2222
      ansible_become: false
    phy-3:
      ansible_host: 10.20.0.23
      ansible_user: root
      ansible_port: 2222
      ansible_become: false
    phy-4:
      ansible_host: 10.20.0.24
      ansible_user: root
      ansible_port: 2222
      ansible_become: false
    phy-5:
      ansible_host: 10.20.0.25
      ansible_user: root
      ansible_port: 2222
      ansible_become: false
    phy-6:
      ansible_host: 10.20.0.26
      ansible_user: root
      ansible_port: 2222
      ansible_become: false
    vm-1:
      ansible_host: 10.20.0.11
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    vm-2:
      ansible_host: 10.20.0.12
      ansible_user: root
      ansible_port: 22
      ansible_become: false
    vm-3:
      ansible_host: 10.20.0.13
      ansible_user: root
      ansible_port: 22
      ansible_become: false
