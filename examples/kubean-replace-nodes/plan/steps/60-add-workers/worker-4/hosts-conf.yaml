# Made by replank 0.3.0 for step 60-add-workers/worker-4.
# Caused by /spec/target/workers/1 of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: billing-hosts-conf
  namespace: kubean-system
data:
  hosts.yml: |
    # Made by replank 0.3.0 for step 60-add-workers/worker-4.
    # Caused by /spec/target/workers/1 of the spec. Change the spec, not this file.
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
        master-4:
          ip: 10.8.0.14
          access_ip: 10.8.0.14
          ansible_host: 10.8.0.14
          ansible_connection: ssh
          ansible_user: root
        master-5:
          ip: 10.8.0.15
          access_ip: 10.8.0.15
          ansible_host: 10.8.0.15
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
        worker-4:
          ip: 10.8.0.34
          access_ip: 10.8.0.34
          ansible_host: 10.8.0.34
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
        etcd-4:
          ip: 10.8.0.24
          access_ip: 10.8.0.24
          ansible_host: 10.8.0.24
          ansible_connection: ssh
          ansible_user: root
        etcd-5:
          ip: 10.8.0.25
          access_ip: 10.8.0.25
          ansible_host: 10.8.0.25
          ansible_connection: ssh
          ansible_user: root
      children:
        kube_control_plane:
          hosts:
            master-1: null
            master-2: null
            master-3: null
            master-4: null
            master-5: null
        kube_node:
          hosts:
            worker-1: null
            worker-3: null
            worker-4: null
        etcd:
          hosts:
            etcd-1: null
            etcd-2: null
            etcd-3: null
            etcd-4: null
            etcd-5: null
        k8s_cluster:
          children:
            kube_control_plane: null
            kube_node: null
        calico_rr:
          hosts: {}
# +argocd:skip-file-rendering
