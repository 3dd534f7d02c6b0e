# Made by replank 0.3.0 for step 75-swap-control-plane/etcd-2.
# Caused by /spec/source/etcd/1 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-75-etcd-2
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: remove-node.yml
  extraArgs: '-e node=etcd-2 -e ''{"reset_restart_network": false}'''
# +argocd:skip-file-rendering
