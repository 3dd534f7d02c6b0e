#!/usr/bin/env bash
# shellcheck disable=SC2016,SC2088
# Made by replank 0.3.0 for step 75-swap-control-plane/master-1.aside/apply.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
# The step runs this in the checkout of kubespray. INVENTORY is the inventory file, and FILES a directory with the files of the step.
set -eux
ansible-playbook -i "$INVENTORY" --become --vault-password-file '~/.vault-password' -e kube_version=1.34.3 \
  cluster.yml -e ignore_assert_errors=yes
