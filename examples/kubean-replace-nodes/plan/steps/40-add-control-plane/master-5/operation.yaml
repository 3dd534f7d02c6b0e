# Made by replank 0.3.0 for step 40-add-control-plane/master-5.
# Caused by /spec/target/controlPlane/2 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-40-master-5
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: cluster.yml
  extraArgs: --limit=etcd,kube_control_plane
  preHook:
  - actionType: playbook
    action: ping.yml
    extraArgs: --limit=master-5
  - actionType: playbook
    action: disable-firewalld.yml
    extraArgs: --limit=master-5
  - actionType: playbook
    action: facts.yml
  postHook:
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
