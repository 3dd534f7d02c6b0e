# Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master2/remove.
# Caused by /spec/source/controlPlane/1 of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: centos-to-ubuntu-68-centos-master2-remove-services
  namespace: kubean-system
data:
  gather-services.yml: |
    # Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master2/remove.
    # Caused by /spec/source/controlPlane/1 of the spec. Change the spec, not this file.
    - name: Look at the services of a machine that is removed
      hosts: '{{ node }}'
      gather_facts: false
      tasks:
      - name: Gather the facts of services
        ansible.builtin.service_facts: null
# +argocd:skip-file-rendering
