# Made by replank 0.3.0 for step 62-rebuild-workers/centos-worker1/remove.
# Caused by /spec/source/workers/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: centos-to-ubuntu-62-centos-worker1-remove
spec:
  cluster: centos
  image: ghcr.io/kubean-io/spray-job:v0.12.2
  actionType: playbook
  action: remove-node.yml
  extraArgs: '-e node=centos-worker1 -e ''{"reset_restart_network": false}'''
  preHook:
  - actionType: playbook
    action: gather-services.yml
    actionSource: configmap
    actionSourceRef:
      name: centos-to-ubuntu-62-centos-worker1-remove-services
      namespace: kubean-system
    extraArgs: -e node=centos-worker1
# +argocd:skip-file-rendering
