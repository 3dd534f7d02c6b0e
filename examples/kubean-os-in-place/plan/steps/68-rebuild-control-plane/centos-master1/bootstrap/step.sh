#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 68-rebuild-control-plane/centos-master1/bootstrap
title 'Point joining machines at centos-master2'
setting PLAN_API_SERVER https://10.6.1.12:6443

precondition on=workstation within=60 every=5 note='The API server of centos-master2 is available' \
  -- api_assert_ready https://10.6.1.12:6443
precondition on=workstation within=60 every=5 note='`cluster-info` contains the CA certificate of the cluster' \
  -- bootstrap_assert_ca

run on=workstation within=180 note='Back up both ConfigMaps, then change the address where it is that of another machine of this plan' \
  -- bootstrap_repoint 10.6.1.12:6443

verify on=workstation within=60 every=5 note='Neither ConfigMap points to another machine of this plan' \
  -- bootstrap_assert_repointed

rollback on=workstation within=120 note='Restore both ConfigMaps' \
  -- bootstrap_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
