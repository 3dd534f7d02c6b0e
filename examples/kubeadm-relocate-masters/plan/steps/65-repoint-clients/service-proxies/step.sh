#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 65-repoint-clients/service-proxies
title 'Point kube-proxy at https://10.200.20.241:443'
setting PLAN_API_SERVER https://10.200.20.101:6443

precondition on=workstation within=60 every=5 note='The API is available at the new address' \
  -- api_assert_ready https://10.200.20.241:443

run on=workstation within=120 note='Back up the ConfigMap, then change only the address in it' \
  -- kube_proxy_set_server https://10.200.20.241:443
run on=workstation within=1860 note='Restart kube-proxy (rolling update)' \
  -- kube_proxy_restart

verify on=workstation within=60 every=5 note='The ConfigMap has the new address' \
  -- kube_proxy_assert_server https://10.200.20.241:443

rollback on=workstation within=1920 note='Restore the ConfigMap, and restart kube-proxy' \
  -- kube_proxy_restore
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
