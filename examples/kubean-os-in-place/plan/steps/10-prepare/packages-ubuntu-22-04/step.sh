#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target/os. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/packages-ubuntu-22-04
title 'Import the packages of ubuntu-22.04 into http://10.6.0.5:9000'

precondition on=workstation within=300 every=5 note='The files to import and the import program exist' \
  -- packages_assert_can_import http://10.6.0.5:9000 dce5Installer /home/airgap/os-pkgs-ubuntu2204-v0.16.0.tar.gz \
  /home/iso/ubuntu-22.04.4-live-server-amd64.iso

run on=workstation within=7200 note='Import the packages, unless they are there already' \
  -- packages_import http://10.6.0.5:9000 dce5Installer /home/airgap/os-pkgs-ubuntu2204-v0.16.0.tar.gz /home/iso/ubuntu-22.04.4-live-server-amd64.iso \
  'http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-amd64/Packages.gz '\
'http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-arm64/Packages.gz' \
  'http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-amd64/Packages.gz '\
'http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-arm64/Packages.gz'

verify on=workstation within=180 note='Every package index can be downloaded' \
  -- packages_assert_served 'http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-amd64/Packages.gz '\
'http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-arm64/Packages.gz' \
  'http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-amd64/Packages.gz '\
'http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-arm64/Packages.gz'

rollback on=workstation within=120 note='No running component was changed; the packages are kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
