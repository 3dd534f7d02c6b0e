# Made by replank 0.3.0 for step 60-add-workers/worker-5.
# Caused by /spec/target/workers/2 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-60-worker-5
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: scale.yml
  extraArgs: --limit=worker-5
  preHook:
  - actionType: playbook
    action: ping.yml
    extraArgs: --limit=worker-5
  - actionType: playbook
    action: disable-firewalld.yml
    extraArgs: --limit=worker-5
  - actionType: playbook
    action: facts.yml
# +argocd:skip-file-rendering
