# Made by replank 0.3.0 for step 75-swap-control-plane/master-1.aside/apply.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-75-master-1-aside-apply
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: cluster.yml
  postHook:
  - actionType: playbook
    action: kubeconfig.yml
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
