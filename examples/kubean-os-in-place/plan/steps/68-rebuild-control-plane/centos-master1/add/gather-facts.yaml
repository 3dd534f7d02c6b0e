# Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master1/add.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: centos-to-ubuntu-68-centos-master1-add-facts
  namespace: kubean-system
data:
  gather-facts.yml: |
    # Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master1/add.
    # Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
    - name: Gather facts
      import_playbook: playbooks/facts.yml
# +argocd:skip-file-rendering
