# Made by replank 0.3.0 for step 70-remove-nodes/worker-1.
# Caused by /spec/source/workers/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-70-worker-1
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: remove-node.yml
  extraArgs: '-e node=worker-1 -e ''{"reset_restart_network": false}'''
# +argocd:skip-file-rendering
