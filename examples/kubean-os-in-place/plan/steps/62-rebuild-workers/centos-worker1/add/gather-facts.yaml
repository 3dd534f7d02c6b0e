# Made by replank 0.3.0 for step 62-rebuild-workers/centos-worker1/add.
# Caused by /spec/source/workers/0 of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: centos-to-ubuntu-62-centos-worker1-add-facts
  namespace: kubean-system
data:
  gather-facts.yml: |
    # Made by replank 0.3.0 for step 62-rebuild-workers/centos-worker1/add.
    # Caused by /spec/source/workers/0 of the spec. Change the spec, not this file.
    - name: Gather facts
      import_playbook: playbooks/facts.yml
# +argocd:skip-file-rendering
