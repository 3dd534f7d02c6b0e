# Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master3/remove.
# Caused by /spec/source/controlPlane/2 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: centos-to-ubuntu-68-centos-master3-remove
spec:
  cluster: centos
  image: ghcr.io/kubean-io/spray-job:v0.12.2
  actionType: playbook
  action: remove-node.yml
  extraArgs: '-e node=centos-master3 -e ''{"reset_restart_network": false}'''
  preHook:
  - actionType: playbook
    action: gather-services.yml
    actionSource: configmap
    actionSourceRef:
      name: centos-to-ubuntu-68-centos-master3-remove-services
      namespace: kubean-system
    extraArgs: -e node=centos-master3
  postHook:
  - actionType: playbook
    action: clean-kube-apiserver.yml
    actionSource: configmap
    actionSourceRef:
      name: centos-to-ubuntu-68-centos-master3-remove-clean
      namespace: kubean-system
    extraArgs: -e node=centos-master3
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
