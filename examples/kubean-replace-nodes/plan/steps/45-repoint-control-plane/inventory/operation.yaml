# Made by replank 0.3.0 for step 45-repoint-control-plane/inventory.
# Caused by /spec/target/controlPlane/1 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-45-inventory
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
