# Made by replank 0.3.0 for step 85-settle-control-plane/order.
# Caused by /spec/target of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: centos-hosts-conf
  namespace: kubean-system
data:
  hosts.yml: |
    # Made by replank 0.3.0 for step 85-settle-control-plane/order.
    # Caused by /spec/target of the spec. Change the spec, not this file.
    all:
      hosts:
        centos-master1:
          ip: 10.6.1.11
          access_ip: 10.6.1.11
          ansible_host: 10.6.1.11
          ansible_connection: ssh
          ansible_user: root
        centos-master2:
          ip: 10.6.1.12
          access_ip: 10.6.1.12
          ansible_host: 10.6.1.12
          ansible_connection: ssh
          ansible_user: root
        centos-master3:
          ip: 10.6.1.13
          access_ip: 10.6.1.13
          ansible_host: 10.6.1.13
          ansible_connection: ssh
          ansible_user: root
        centos-worker1:
          ip: 10.6.1.21
          access_ip: 10.6.1.21
          ansible_host: 10.6.1.21
          ansible_connection: ssh
          ansible_user: root
        centos-worker2:
          ip: 10.6.1.22
          access_ip: 10.6.1.22
          ansible_host: 10.6.1.22
          ansible_connection: ssh
          ansible_user: root
      children:
        kube_control_plane:
          hosts:
            centos-master1: null
            centos-master2: null
            centos-master3: null
        kube_node:
          hosts:
            centos-master1: null
            centos-master2: null
            centos-master3: null
            centos-worker1: null
            centos-worker2: null
        etcd:
          hosts:
            centos-master1: null
            centos-master2: null
            centos-master3: null
        k8s_cluster:
          children:
            kube_control_plane: null
            kube_node: null
        calico_rr:
          hosts: {}
# +argocd:skip-file-rendering
