# Made by replank 0.3.0 for step 25-recover-failed/worker-2.
# Caused by /spec/source/workers/1 of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: billing-hosts-conf
  namespace: kubean-system
data:
  hosts.yml: |
    # Made by replank 0.3.0 for step 25-recover-failed/worker-2.
    # Caused by /spec/source/workers/1 of the spec. Change the spec, not this file.
    all:
      hosts:
        master-1:
          ip: 10.8.0.11
          access_ip: 10.8.0.11
          ansible_host: 10.8.0.11
          ansible_connection: ssh
          ansible_user: root
        master-2:
          ip: 10.8.0.12
          access_ip: 10.8.0.12
          ansible_host: 10.8.0.12
          ansible_connection: ssh
          ansible_user: root
        master-3:
          ip: 10.8.0.13
          access_ip: 10.8.0.13
          ansible_host: 10.8.0.13
          ansible_connection: ssh
          ansible_user: root
        worker-1:
          ip: 10.8.0.31
          access_ip: 10.8.0.31
          ansible_host: 10.8.0.31
          ansible_connection: ssh
          ansible_user: root
        worker-3:
          ip: 10.8.0.33
          access_ip: 10.8.0.33
          ansible_host: 10.8.0.33
          ansible_connection: ssh
          ansible_user: root
        etcd-1:
          ip: 10.8.0.21
          access_ip: 10.8.0.21
          ansible_host: 10.8.0.21
          ansible_connection: ssh
          ansible_user: root
        etcd-2:
          ip: 10.8.0.22
          access_ip: 10.8.0.22
          ansible_host: 10.8.0.22
          ansible_connection: ssh
          ansible_user: root
        etcd-3:
          ip: 10.8.0.23
          access_ip: 10.8.0.23
          ansible_host: 10.8.0.23
          ansible_connection: ssh
          ansible_user: root
      children:
        kube_control_plane:
          hosts:
            master-1: null
            master-2: null
            master-3: null
        kube_node:
          hosts:
            worker-1: null
            worker-3: null
        etcd:
          hosts:
            etcd-1: null
            etcd-2: null
            etcd-3: null
        k8s_cluster:
          children:
            kube_control_plane: null
            kube_node: null
        calico_rr:
          hosts: {}
# +argocd:skip-file-rendering
