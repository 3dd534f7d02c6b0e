# Made by replank 0.3.0 for step 30-grow-etcd/etcd-4.
# Caused by /spec/target/etcd/1 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: new-racks-30-etcd-4
spec:
  cluster: billing
  image: ghcr.io/kubean-io/spray-job:v0.34.0
  actionType: playbook
  action: cluster.yml
  extraArgs: --limit=etcd,kube_control_plane -e ignore_assert_errors=yes
  preHook:
  - actionType: playbook
    action: ping.yml
    extraArgs: --limit=etcd-4
  - actionType: playbook
    action: disable-firewalld.yml
    extraArgs: --limit=etcd-4
  - actionType: playbook
    action: facts.yml
    extraArgs: -e ignore_assert_errors=yes
  postHook:
  - actionType: playbook
    action: upgrade-cluster.yml
    extraArgs: '--limit=etcd,kube_control_plane -e ''{"drain_nodes": false}'' -e ignore_assert_errors=yes'
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
