#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/centos-master1.aside/workstation
title 'Point the kubeconfig of the workstation at https://10.6.1.12:6443'

precondition on=workstation within=60 every=5 note='The API is available at the new address' \
  -- api_assert_ready https://10.6.1.12:6443

run on=workstation within=120 note='Back up the kubeconfig, and change the server address in it' \
  -- kubeconfig_repoint https://10.6.1.12:6443

verify on=workstation within=90 every=5 note='The kubeconfig has the new address, and the API responds through it' \
  -- kubeconfig_assert_works https://10.6.1.12:6443

rollback on=workstation within=120 note='Restore the previous server address' \
  -- kubeconfig_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
