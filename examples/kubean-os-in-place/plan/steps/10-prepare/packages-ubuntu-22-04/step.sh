#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/os. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/packages-ubuntu-22-04
title 'Import the packages of ubuntu-22.04 into http://10.6.0.5:9000'

precondition on=workstation expect='everything to import is there' within=300 every=5 note='The files to import and the import program are there' \
  <<'COMMAND'
set -euo pipefail
curl --globoff -fsS -o /dev/null --max-time 20 'http://10.6.0.5:9000/minio/health/live' || echo 'http://10.6.0.5:9000 does not answer as MinIO does: whether it serves packages is seen at the end' >&2
command -v curl
for file in '/home/airgap/os-pkgs-ubuntu2204-v0.16.0.tar.gz' '/home/iso/ubuntu-22.04.4-live-server-amd64.iso'; do
  test -s "$file" || { echo "missing: $file" >&2; exit 1; }
done
command -v dce5-installer
echo 'everything to import is there'
COMMAND

run on=workstation expect='the packages are' within=7200 note='Import the packages, unless they are there already' <<'COMMAND'
set -euo pipefail
served() {
  local urls url found missing=
  while read -r urls; do
    found=
    for url in $urls; do
      if curl --globoff -fsS -o /dev/null --max-time 20 "$url" 2>/dev/null; then found=$url; fi
    done
    if [ -n "$found" ]; then echo "served: $found"; else echo "not served: $urls" >&2; missing=yes; fi
  done <<'INDEXES'
http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-amd64/Packages.gz http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-arm64/Packages.gz
http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-amd64/Packages.gz http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-arm64/Packages.gz
INDEXES
  [ -z "$missing" ]
}
if served; then echo 'the packages are there'; exit 0; fi
dce5-installer import-artifact --os-pkgs-path='/home/airgap/os-pkgs-ubuntu2204-v0.16.0.tar.gz' --iso-path='/home/iso/ubuntu-22.04.4-live-server-amd64.iso'
echo 'the packages are imported'
COMMAND

verify on=workstation expect='every index is served' within=180 note='Every package index can be downloaded' <<'COMMAND'
set -euo pipefail
served() {
  local urls url found missing=
  while read -r urls; do
    found=
    for url in $urls; do
      if curl --globoff -fsS -o /dev/null --max-time 20 "$url" 2>/dev/null; then found=$url; fi
    done
    if [ -n "$found" ]; then echo "served: $found"; else echo "not served: $urls" >&2; missing=yes; fi
  done <<'INDEXES'
http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-amd64/Packages.gz http://10.6.0.5:9000/kubean/ubuntu/dists/jammy/main/binary-arm64/Packages.gz
http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-amd64/Packages.gz http://10.6.0.5:9000/kubean/ubuntu-iso/dists/jammy/main/binary-arm64/Packages.gz
INDEXES
  [ -z "$missing" ]
}
served
echo 'every index is served'
COMMAND

rollback on=workstation within=120 note='No running component was changed; the packages may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
