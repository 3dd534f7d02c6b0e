# Made by replank 0.3.0 for step 62-rebuild-workers/centos-worker1/add.
# Caused by /spec/source/workers/0 of the spec. Change the spec, not this file.
apiVersion: kubean.io/v1alpha1
kind: ClusterOperation
metadata:
  name: centos-to-ubuntu-62-centos-worker1-add
spec:
  cluster: centos
  image: ghcr.io/kubean-io/spray-job:v0.12.2
  actionType: playbook
  action: scale.yml
  extraArgs: --limit=centos-worker1 --skip-tags=multus
  preHook:
  - actionType: playbook
    action: ping.yml
    extraArgs: --limit=centos-worker1
  - actionType: playbook
    action: enable-repo.yml
    extraArgs: '--limit=centos-worker1 -e "{repo_list: [''deb [trusted=yes] http://10.6.0.5:9000/kubean/ubuntu jammy main'', ''deb [trusted=yes] http://10.6.0.5:9000/kubean/ubuntu-iso jammy main restricted'']}"'
  - actionType: playbook
    action: disable-firewalld.yml
    extraArgs: --limit=centos-worker1
  - actionType: playbook
    action: gather-facts.yml
    actionSource: configmap
    actionSourceRef:
      name: centos-to-ubuntu-62-centos-worker1-add-facts
      namespace: kubean-system
# +argocd:skip-file-rendering
