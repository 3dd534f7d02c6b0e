# Made by replank 0.3.0 for step 25-recover-failed/worker-2.
# Caused by /spec/source/workers/1 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-25-worker-2
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: remove-node.yml
  extraArgs: '-e node=worker-2 -e reset_nodes=false -e ''{"allow_ungraceful_removal": true}'' -e drain_timeout=20s'
# +argocd:skip-file-rendering
