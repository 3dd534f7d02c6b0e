# Made by replank 0.3.0 for step 75-swap-control-plane/master-1.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-75-master-1
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: remove-node.yml
  extraArgs: '-e node=master-1 -e ''{"reset_restart_network": false}'''
  postHook:
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
