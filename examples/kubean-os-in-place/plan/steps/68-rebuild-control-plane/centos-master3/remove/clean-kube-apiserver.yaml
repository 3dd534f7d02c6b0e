# Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master3/remove.
# Caused by /spec/source/controlPlane/2 of the spec. Change the spec, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: centos-to-ubuntu-68-centos-master3-remove-clean
  namespace: kubean-system
data:
  clean-kube-apiserver.yml: |
    # Made by replank 0.3.0 for step 68-rebuild-control-plane/centos-master3/remove.
    # Caused by /spec/source/controlPlane/2 of the spec. Change the spec, not this file.
    - name: Clean up after a control plane that was removed
      hosts: '{{ node }}'
      gather_facts: false
      tasks:
      - name: End the API server that was left behind
        shell: ps -eo pid=,comm= | awk '$2 == "kube-apiserver" { print $1 }' | xargs -r kill -9
        changed_when: true
# +argocd:skip-file-rendering
