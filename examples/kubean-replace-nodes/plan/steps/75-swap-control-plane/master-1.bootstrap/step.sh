#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/source/controlPlane/0. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 75-swap-control-plane/master-1.bootstrap
title 'Point joining machines at master-3'

precondition on=workstation expect='^ok' within=60 every=5 note='The API server of master-3 is available' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/readyz
COMMAND
precondition on=workstation expect='one certificate authority' within=60 every=5 note='`cluster-info` contains the CA certificate of the cluster' \
  <<'COMMAND'
set -euo pipefail
theirs=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | sed -n 's/^ *certificate-authority-data: *//p' | base64 -d)
ours=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')
[ -n "$ours" ] || { echo 'no authority in kube-root-ca.crt' >&2; exit 1; }
[ "$theirs" = "$ours" ] || { echo 'the certificate authority in cluster-info is not the one of the cluster' >&2; exit 1; }
echo 'one certificate authority'
COMMAND

run on=workstation expect='both are as they must be' within=180 \
  note='Back up both ConfigMaps, then change the address where it is that of another machine of this plan' <<'COMMAND'
set -euo pipefail
text() { kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" get configmap "$2" -o jsonpath="{.data.$3}"; }
names_another() {
  local host other
  while read -r host; do
    for other in '10.8.0.21' '10.8.0.22' '10.8.0.23' '10.8.0.24' '10.8.0.25' '10.8.0.11' '10.8.0.12' '10.8.0.14' '10.8.0.15' '10.8.0.31' '10.8.0.32' '10.8.0.33' '10.8.0.34' '10.8.0.35'; do
      if [ "$host" = "$other" ]; then return 0; fi
    done
  done < <(sed -n "s|^ *$2: *\"*||p" <<< "$1" | sed -e 's|^https://||' -e 's|"*$||' -e 's|:[0-9]*$||' | tr -d '[]')
  return 1
}
repointed() { sed "s|^\( *$1: *\)\"*\(https://\)*.*|\1\"\210.8.0.13:6443\"|"; }
put() {
  kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" create configmap "$2" --from-literal="$3=$4"$'\n' --dry-run=client -o yaml |
    kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" apply --server-side --force-conflicts -f -
}
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
umask 077
mkdir -p "$notes"
change() {
  local found wanted
  found=$(text "$1" "$2" "$3")
  if ! names_another "$found" "$4"; then echo "$2 stays as it is"; return 0; fi
  [ -e "$notes/$5" ] || { printf '%s\n' "$found" > "$notes/$5.part"; mv "$notes/$5.part" "$notes/$5"; }
  wanted=$(repointed "$4" <<< "$found")
  put "$1" "$2" "$3" "$wanted"
  [ "$(text "$1" "$2" "$3")" = "$wanted" ] || { echo "$2 does not hold what was written" >&2; exit 1; }
  echo "$2 names 10.8.0.13:6443"
}
change kube-public cluster-info kubeconfig server '75-swap-control-plane.master-1.bootstrap.cluster-info'
change kube-system kubeadm-config ClusterConfiguration controlPlaneEndpoint '75-swap-control-plane.master-1.bootstrap.kubeadm-config'
echo 'both are as they must be'
COMMAND

verify on=workstation expect='are sent to one that is there' within=60 every=5 note='Neither ConfigMap points to another machine of this plan' <<'COMMAND'
set -euo pipefail
text() { kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" get configmap "$2" -o jsonpath="{.data.$3}"; }
names_another() {
  local host other
  while read -r host; do
    for other in '10.8.0.21' '10.8.0.22' '10.8.0.23' '10.8.0.24' '10.8.0.25' '10.8.0.11' '10.8.0.12' '10.8.0.14' '10.8.0.15' '10.8.0.31' '10.8.0.32' '10.8.0.33' '10.8.0.34' '10.8.0.35'; do
      if [ "$host" = "$other" ]; then return 0; fi
    done
  done < <(sed -n "s|^ *$2: *\"*||p" <<< "$1" | sed -e 's|^https://||' -e 's|"*$||' -e 's|:[0-9]*$||' | tr -d '[]')
  return 1
}
repointed() { sed "s|^\( *$1: *\)\"*\(https://\)*.*|\1\"\210.8.0.13:6443\"|"; }
put() {
  kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" create configmap "$2" --from-literal="$3=$4"$'\n' --dry-run=client -o yaml |
    kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" apply --server-side --force-conflicts -f -
}
info=$(text kube-public cluster-info kubeconfig)
config=$(text kube-system kubeadm-config ClusterConfiguration)
if names_another "$info" server || names_another "$config" controlPlaneEndpoint; then echo 'one of them still names another machine' >&2; exit 1; fi
theirs=$(sed -n 's/^ *certificate-authority-data: *//p' <<< "$info" | base64 -d)
ours=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n kube-system get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')
[ "$theirs" = "$ours" ] || { echo 'the certificate authority in cluster-info is not the one of the cluster' >&2; exit 1; }
grep -E '^ *server:' <<< "$info"
echo 'machines that join are sent to one that is there'
COMMAND

rollback on=workstation within=120 note='Restore the previous content' <<'COMMAND'
set -euo pipefail
text() { kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" get configmap "$2" -o jsonpath="{.data.$3}"; }
names_another() {
  local host other
  while read -r host; do
    for other in '10.8.0.21' '10.8.0.22' '10.8.0.23' '10.8.0.24' '10.8.0.25' '10.8.0.11' '10.8.0.12' '10.8.0.14' '10.8.0.15' '10.8.0.31' '10.8.0.32' '10.8.0.33' '10.8.0.34' '10.8.0.35'; do
      if [ "$host" = "$other" ]; then return 0; fi
    done
  done < <(sed -n "s|^ *$2: *\"*||p" <<< "$1" | sed -e 's|^https://||' -e 's|"*$||' -e 's|:[0-9]*$||' | tr -d '[]')
  return 1
}
repointed() { sed "s|^\( *$1: *\)\"*\(https://\)*.*|\1\"\210.8.0.13:6443\"|"; }
put() {
  kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" create configmap "$2" --from-literal="$3=$4"$'\n' --dry-run=client -o yaml |
    kubectl --server=https://10.8.0.13:6443 --request-timeout=20s -n "$1" apply --server-side --force-conflicts -f -
}
notes="${REPLANK_RECORD:-$HOME/replank-backups}/new-racks/kubean"
put_back() {
  [ -e "$notes/$4" ] || return 0
  put "$1" "$2" "$3" "$(cat "$notes/$4")"
  rm -f "$notes/$4"
}
put_back kube-public cluster-info kubeconfig '75-swap-control-plane.master-1.bootstrap.cluster-info'
put_back kube-system kubeadm-config ClusterConfiguration '75-swap-control-plane.master-1.bootstrap.kubeadm-config'
COMMAND
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
