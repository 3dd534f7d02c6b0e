# Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master1.aside/apply.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: centos-to-ubuntu-68-centos-master1-aside-apply
spec:
  cluster: centos
  image: ghcr.io/kubean-io/spray-job:v0.12.2
  actionType: playbook
  action: cluster.yml
  extraArgs: --skip-tags=multus
  postHook:
  - actionType: playbook
    action: kubeconfig.yml
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
