#!/usr/bin/env bash
# shellcheck disable=SC2016,SC2088
# Made by replank 0.3.0 for step 62-rebuild-workers/node4/add.
# Caused by /spec/source/workers/0 of the spec. Change the spec, not this file.
# The step runs this in the checkout of kubespray. INVENTORY is the inventory file, and FILES a directory with the files of the step.
set -eux
ansible-playbook -i "$INVENTORY" -e kube_version=v1.28.14 \
  playbooks/facts.yml
ansible-playbook -i "$INVENTORY" -e kube_version=v1.28.14 \
  scale.yml --limit=node4
