apiVersion: v1
kind: ConfigMap
metadata: {name: billing-hosts, namespace: kubean-system}
data:
  hosts.yml: |
    all:
      hosts:
        m1: &login {ip: 10.5.0.11, ansible_user: ops, ansible_password: hunter2}
        w1: {<<: *login, ip: 10.5.0.21}
      children:
        kube_control_plane: {hosts: {m1: }}
        kube_node: {hosts: {m1: , w1: }}
        etcd: {children: {kube_control_plane: }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: billing-vars-conf, namespace: kubean-system}
data:
  group_vars.yml: |
    kube_version: v1.33.4
    etcd_deployment_type: kubeadm
    containerd_registry_auth:
    - {registry: registry.example.org, username: ops, password: hunter2}
    http_proxy: http://ops:hunter2@proxy.example.org:3128
---
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata: {name: install}
spec: {cluster: billing, image: "ghcr.io/kubean-io/spray-job:v0.34.0"}
