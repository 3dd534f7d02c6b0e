#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/etcd/1. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/etcd-new-2
title 'Prepare etcd-new-2'

precondition on=workstation within=30 note='The clocks of etcd-new-2 and the workstation differ by at most 2 s' \
  -- assert_clock etcd-new-2
precondition on=etcd-old-1 within=120 every=5 note='etcd-new-2 is not an etcd member' \
  -- etcd_assert_not_member etcd-new-2 etcd-old-1,etcd-old-2,etcd-old-3
precondition on=etcd-new-2 within=120 note='No etcd runs here, and the data directory is empty' \
  -- etcd_assert_absent
precondition on=etcd-old-1 within=120 note='The etcd program that will be copied is the one that the cluster runs' \
  -- etcd_service_assert_program
precondition on=workstation within=120 note='No other service on etcd-new-2 uses the program that will be replaced' \
  -- etcd_service_assert_program_unused etcd-old-1 etcd-new-2

run on=workstation within=120 note='Copy hosts to etcd-new-2' \
  -- install_file hosts etcd-new-2 /etc/hosts.replank root:root 0644
run on=etcd-new-2 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=workstation within=300 note='Copy the cluster'\''s own etcd and etcdctl' \
  -- etcd_copy_programs etcd-old-1 etcd-new-2 etcd etcdctl

verify on=etcd-new-2 within=120 note='Its name resolves to its address' \
  -- assert_resolves etcd-new-2 10.17.33.22
verify on=workstation within=120 every=5 note='The installed version of etcd is that of the cluster' \
  -- etcd_assert_same_version etcd-old-1 etcd-new-2 2.2.0 etcd --version

rollback on=etcd-new-2 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
rollback on=etcd-new-2 within=120 note='Restore the programs that were replaced' \
  -- etcd_restore_programs
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
