#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/virtualIp/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/server-1
title 'Prepare server-1'

precondition on=workstation within=30 note='The clocks of server-1 and the workstation differ by at most 2 s' \
  -- assert_clock server-1
precondition on=server-1 within=120 note='keepalived is installed, recent enough and not in use' \
  -- keepalived_assert_unused
precondition on=server-1 within=120 note='Its address is on the interface eth0, and curl is installed' \
  -- keepalived_assert_interface
precondition on=server-1 within=120 note='The password file is in place: up to 8 letters and digits, the same on every candidate' \
  -- assert_files /etc/keepalived/vrrp-password

run on=workstation within=120 note='Copy hosts to server-1' \
  -- install_file hosts server-1 /etc/hosts.replank root:root 0644
run on=server-1 within=120 note='Write the names of the machines to /etc/hosts, as one block that can be replaced' \
  -- hosts_write_block /etc/hosts.replank
run on=server-1 within=120 note='Back up the previous configuration of keepalived, including its password' \
  -- keepalived_backup
run on=server-1 within=120 note='Write the authentication block that keepalived.conf includes' \
  -- keepalived_write_authentication

verify on=server-1 within=120 note='Its name resolves to its address' \
  -- assert_resolves server-1 10.30.0.11

rollback on=server-1 within=120 note='Remove the block from /etc/hosts' \
  -- hosts_write_block
rollback on=server-1 within=120 note='Restore the previous configuration of keepalived' \
  -- keepalived_restore_files
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
