# Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master1/add.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: centos-to-ubuntu-68-centos-master1-add
spec:
  cluster: centos
  image: ghcr.io/kubean-io/spray-job:v0.12.2
  actionType: playbook
  action: cluster.yml
  extraArgs: --limit=etcd,kube_control_plane --skip-tags=multus
  preHook:
  - actionType: playbook
    action: ping.yml
    extraArgs: --limit=centos-master1
  - actionType: playbook
    action: enable-repo.yml
    extraArgs: '--limit=centos-master1 -e "{repo_list: [''deb [trusted=yes] http://10.6.0.5:9000/kubean/ubuntu jammy main'', ''deb [trusted=yes] http://10.6.0.5:9000/kubean/ubuntu-iso jammy main restricted'']}"'
  - actionType: playbook
    action: disable-firewalld.yml
    extraArgs: --limit=centos-master1
  - actionType: playbook
    action: gather-facts.yml
    actionSource: configmap
    actionSourceRef:
      name: centos-to-ubuntu-68-centos-master1-add-facts
      namespace: kubean-system
  postHook:
  - actionType: playbook
    action: cluster-info.yml
# +argocd:skip-file-rendering
