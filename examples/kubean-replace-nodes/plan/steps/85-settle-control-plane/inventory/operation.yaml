# Made by replank 0.3.0 for step 85-settle-control-plane/inventory.
# Caused by /spec/target of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-85-inventory
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: cluster.yml
  postHook:
  - actionType: playbook
    action: upgrade-cluster.yml
    extraArgs: '--limit=etcd,kube_control_plane -e ''{"drain_nodes": false}'''
  - actionType: playbook
    action: kubeconfig.yml
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
