#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/source/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/virtual-ip
title 'Check which machine holds the virtual IP 192.168.0.66'

precondition on=cloud-node-2 within=60 note='cloud-node-2: keepalived is configured as ocboot configures it' \
  -- ocboot_assert_keepalived /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml ROUTER_ID=66 PASSWORD=MTkyLjE2 INTERFACE=eth0 PRIORITY=90 STATE=BACKUP
precondition on=cloud-node-3 within=60 note='cloud-node-3: keepalived is configured as ocboot configures it' \
  -- ocboot_assert_keepalived /var/lib/rancher/k3s/agent/pod-manifests/keepalived.yaml ROUTER_ID=66 PASSWORD=MTkyLjE2 INTERFACE=eth0 PRIORITY=90 STATE=BACKUP

run on=workstation within=60 every=5 note='Exactly one machine holds the address, on any interface' \
  -- vip_assert_holder cloud-node-2,cloud-node-3

verify on=workstation within=60 every=5 note='The API responds at the virtual IP' \
  -- api_assert_ready https://192.168.0.66:6443

rollback on=workstation within=120 note='Nothing to undo' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
