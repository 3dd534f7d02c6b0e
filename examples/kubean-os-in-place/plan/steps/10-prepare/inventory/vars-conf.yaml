# Made by replank 0.3.0 for step 10-prepare/inventory.
# Caused by /spec/source of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: centos-vars-conf
  namespace: kubean-system
data:
  group_vars.yml: |
    # Made by replank 0.3.0 for step 10-prepare/inventory.
    # Caused by /spec/source of the spec. Change the spec, not this file.
    kube_version: v1.27.5
    etcd_deployment_type: kubeadm
    kubelet_max_pods: 110
    container_manager: containerd
    files_repo: http://10.6.0.5:9000
    kube_image_repo: '{{ registry_host }}/registry.k8s.io'
    kube_network_plugin: calico
    kube_pods_subnet: 10.233.64.0/18
    kube_service_addresses: 10.233.0.0/18
    registry_host: 10.6.0.5
# +argocd:skip-file-rendering
