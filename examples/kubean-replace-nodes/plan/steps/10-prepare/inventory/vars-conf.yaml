# Made by replank 0.3.0 for step 10-prepare/inventory.
# Caused by /spec/source of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: billing-vars-conf
  namespace: kubean-system
data:
  group_vars.yml: |
    # Made by replank 0.3.0 for step 10-prepare/inventory.
    # Caused by /spec/source of the spec. Change the spec, not this file.
    kube_version: 1.33.8
    etcd_deployment_type: host
    kubelet_max_pods: 110
    container_manager: containerd
    kube_network_plugin: calico
# +argocd:skip-file-rendering
