#!/usr/bin/env bash
# shellcheck disable=SC2016,SC2088
# Made by replank 0.3.0 for step 68-rebuild-control-plane/node2/remove.
# Caused by /spec/source/controlPlane/1 of the spec. Change the spec, not this file.
# The step runs this in the checkout of kubespray. INVENTORY is the inventory file, and FILES a directory with the files of the step.
set -eux
ansible-playbook -i "$INVENTORY" -e kube_version=v1.28.14 \
  "$FILES/gather-services.yaml" -e node=node2
ansible-playbook -i "$INVENTORY" -e kube_version=v1.28.14 -e skip_confirmation=true \
  remove-node.yml -e node=node2 -e '{"reset_restart_network": false}'
ansible-playbook -i "$INVENTORY" -e kube_version=v1.28.14 \
  "$FILES/clean-kube-apiserver.yaml" -e node=node2
