#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 40-add-control-plane/master-new
title 'Install the control plane on master-new without starting it'

precondition on=master-new expect='ready for its units' within=120 note='The programs and keys are in place' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
test -x /usr/sbin/domeos/k8s/current/kube-apiserver
test -x /usr/sbin/domeos/k8s/current/kube-controller-manager
test -x /usr/sbin/domeos/k8s/current/kube-scheduler
test -x /usr/sbin/domeos/k8s/current/kube-proxy
test -x /usr/sbin/domeos/flannel/current/flanneld
if systemctl is-active --quiet kube-apiserver; then echo 'kube-apiserver runs here' >&2; exit 1; fi
if systemctl is-active --quiet kube-controller; then echo 'kube-controller runs here' >&2; exit 1; fi
if systemctl is-active --quiet kube-scheduler; then echo 'kube-scheduler runs here' >&2; exit 1; fi
if systemctl is-active --quiet kube-proxy; then echo 'kube-proxy runs here' >&2; exit 1; fi
if systemctl is-active --quiet flanneld; then echo 'flanneld runs here' >&2; exit 1; fi
echo 'ready for its units'
COMMAND

run on=workstation within=120 note='Copy kube-apiserver.service to master-new' \
  -- install_file kube-apiserver.service master-new /etc/systemd/system/kube-apiserver.service root:root 0644
run on=workstation within=120 note='Copy kube-apiserver.env to master-new' \
  -- install_file kube-apiserver.env master-new /etc/sysconfig/kube-apiserver root:root 0644
run on=workstation within=120 note='Copy kube-controller-manager.service to master-new' \
  -- install_file kube-controller-manager.service master-new /etc/systemd/system/kube-controller.service root:root 0644
run on=workstation within=120 note='Copy kube-controller-manager.env to master-new' \
  -- install_file kube-controller-manager.env master-new /etc/sysconfig/kube-controller root:root 0644
run on=workstation within=120 note='Copy kube-scheduler.service to master-new' \
  -- install_file kube-scheduler.service master-new /etc/systemd/system/kube-scheduler.service root:root 0644
run on=workstation within=120 note='Copy kube-scheduler.env to master-new' \
  -- install_file kube-scheduler.env master-new /etc/sysconfig/kube-scheduler root:root 0644
run on=workstation within=120 note='Copy kube-proxy.service to master-new' \
  -- install_file kube-proxy.service master-new /etc/systemd/system/kube-proxy.service root:root 0644
run on=workstation within=120 note='Copy kube-proxy.env to master-new' \
  -- install_file kube-proxy.env master-new /etc/sysconfig/kube-proxy root:root 0644
run on=workstation within=120 note='Copy flanneld.service to master-new' \
  -- install_file flanneld.service master-new /etc/systemd/system/flanneld.service root:root 0644
run on=workstation within=120 note='Copy flanneld.env to master-new' \
  -- install_file flanneld.env master-new /etc/sysconfig/flanneld root:root 0644
run on=master-new within=120 note='Reload systemd' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl daemon-reload
COMMAND

verify on=master-new expect='ready, and nothing runs' within=120 note='The units are installed, none of them runs, and none starts at boot' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
systemctl cat kube-apiserver > /dev/null
if systemctl is-active --quiet kube-apiserver; then echo 'kube-apiserver runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-apiserver 2>/dev/null; then echo 'kube-apiserver would start at a boot' >&2; exit 1; fi
systemctl cat kube-controller > /dev/null
if systemctl is-active --quiet kube-controller; then echo 'kube-controller runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-controller 2>/dev/null; then echo 'kube-controller would start at a boot' >&2; exit 1; fi
systemctl cat kube-scheduler > /dev/null
if systemctl is-active --quiet kube-scheduler; then echo 'kube-scheduler runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-scheduler 2>/dev/null; then echo 'kube-scheduler would start at a boot' >&2; exit 1; fi
systemctl cat kube-proxy > /dev/null
if systemctl is-active --quiet kube-proxy; then echo 'kube-proxy runs' >&2; exit 1; fi
if systemctl is-enabled --quiet kube-proxy 2>/dev/null; then echo 'kube-proxy would start at a boot' >&2; exit 1; fi
systemctl cat flanneld > /dev/null
if systemctl is-active --quiet flanneld; then echo 'flanneld runs' >&2; exit 1; fi
if systemctl is-enabled --quiet flanneld 2>/dev/null; then echo 'flanneld would start at a boot' >&2; exit 1; fi
echo 'ready, and nothing runs'
COMMAND

rollback on=master-new within=120 <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.17.33.20' | grep -q . || { echo 'stop: this machine is not master-new (10.17.33.20)' >&2; exit 1; }
for file in /etc/systemd/system/kube-apiserver.service /etc/sysconfig/kube-apiserver; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/kube-controller.service /etc/sysconfig/kube-controller; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/kube-scheduler.service /etc/sysconfig/kube-scheduler; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/kube-proxy.service /etc/sysconfig/kube-proxy; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
for file in /etc/systemd/system/flanneld.service /etc/sysconfig/flanneld; do
  if grep -qs '^# Made by replank .* for step 40-add-control-plane/master-new\.$' "$file" && [ ! /var/backups/replank/relocate-master/run -nt "$file" ]; then rm -f "$file"; fi
done
# Not every system has this folder; one that is empty was made by the step.
rmdir /etc/sysconfig 2>/dev/null || true
systemctl daemon-reload
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
