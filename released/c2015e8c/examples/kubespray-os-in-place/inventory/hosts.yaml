all:
  vars:
    ansible_user: root
    etcd_deployment_type: kubeadm
  hosts:
    # Rack 1
    node1:
      ansible_host: 10.50.0.11
      ip: 10.50.0.11
    node2:
      ansible_host: 10.50.0.12
      ip: 10.50.0.12
    # Rack 2
    node3:
      ansible_host: 10.50.0.13
      ip: 10.50.0.13
    node4:
      ansible_host: 10.50.0.14
      ip: 10.50.0.14
      node_labels:
        example.org/accelerator: gpu
  children:
    kube_control_plane:
      hosts:
        node1:
        node2:
        node3:
    kube_node:
      hosts:
        node1:
        node2:
        node3:
        node4:
    etcd:
      hosts:
        node1:
        node2:
        node3:
    k8s_cluster:
      children:
        kube_control_plane:
        kube_node:
    gpu:
      hosts:
        node4:
