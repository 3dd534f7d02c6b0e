#!/usr/bin/env bash
# shellcheck disable=SC2016,SC2088
# Made by replank 0.3.0 for step 85-settle-control-plane/inventory.
# Caused by /spec/target of the spec. Change the spec, not this file.
# The step runs this in the checkout of kubespray. INVENTORY is the inventory file, and FILES a directory with the files of the step.
set -eux
ansible-playbook -i "$INVENTORY" --become --vault-password-file '~/.vault-password' -e kube_version=1.34.3 \
  cluster.yml
ansible-playbook -i "$INVENTORY" --become --vault-password-file '~/.vault-password' -e kube_version=1.34.3 \
  upgrade-cluster.yml --limit=etcd,kube_control_plane -e '{"drain_nodes": false}'
