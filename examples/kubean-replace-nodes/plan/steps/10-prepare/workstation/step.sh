#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/workstation
title 'Check the plan, the machines and the cluster'
setting PLAN_API_SERVER https://10.8.0.13:6443

precondition on=workstation within=120 note='The files of the plan are unchanged since it was compiled' \
  -- workstation_assert_plan_unchanged
precondition on=workstation within=60 note='This release of kubectl supports the options that the plan uses' \
  -- workstation_assert_kubectl
precondition on=workstation within=1800 note='ssh and sudo work on every machine, and it has its address' \
  -- workstation_assert_machines
precondition on=workstation within=60 every=5 note='The nodes of the cluster are those in the spec, and all are Ready' \
  -- workstation_assert_nodes worker-2
precondition on=workstation expect='two clusters' within=60 every=5 note='The operator does not run in the cluster that is migrated' <<'COMMAND'
set -euo pipefail
theirs=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get namespace kube-system -o jsonpath='{.metadata.uid}')
ours=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get namespace kube-system -o jsonpath='{.metadata.uid}')
if [ -z "$theirs" ] || [ -z "$ours" ]; then echo 'a cluster does not say who it is' >&2; exit 1; fi
[ "$theirs" != "$ours" ] || { echo 'both kubeconfigs lead to one cluster: an operation that drains the node of its own pod fails' >&2; exit 1; }
echo 'two clusters'
COMMAND
precondition on=workstation expect='the objects are those of the spec' within=60 every=5 \
  note='The operator'\''s objects for this cluster are those of the spec' <<'COMMAND'
set -euo pipefail
found=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusters.kubean.io 'billing' -o jsonpath='{.spec.hostsConfRef.namespace}/{.spec.hostsConfRef.name} {.spec.varsConfRef.namespace}/{.spec.varsConfRef.name} {.spec.sshAuthRef.namespace}/{.spec.sshAuthRef.name}')
expected='kubean-system/billing-hosts-conf kubean-system/billing-vars-conf kubean-system/billing-ssh-auth'
[ "$found" = "$expected" ] || { echo "billing names $found, and the spec says $expected" >&2; exit 1; }
# Only its size is looked at.
size=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get secret 'billing-ssh-auth' -o jsonpath='{.data.ssh-privatekey}' | wc -c)
[ "$size" -gt 0 ] || { echo 'no key ssh-privatekey in the Secret billing-ssh-auth' >&2; exit 1; }
echo 'the objects are those of the spec'
COMMAND
precondition on=workstation expect='the operator is' within=60 every=5 note='The version of the operator is v0.34.0' <<'COMMAND'
set -euo pipefail
images=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get deployments -o jsonpath='{range .items[*]}{.spec.template.spec.containers[*].image}{"\n"}{end}')
found=$(tr ' ' '\n' <<< "$images" | sed -n 's|.*kubean-operator:\([^@]*\).*|\1|p' | sort -u)
[ -n "$found" ] || { echo 'no deployment in kubean-system runs an image called kubean-operator with a tag: the version of the operator is not known' >&2; exit 1; }
case $found in
  'v0.34.0' | 'v0.34.0'-* | '0.34.0') echo "the operator is $found" ;;
  *) echo "the operator is $found, and the spec says v0.34.0" >&2; exit 1 ;;
esac
COMMAND
precondition on=workstation expect='^all run' within=60 every=5 note='The API server and all kubelets run v1.33.8' <<'COMMAND'
set -euo pipefail
server=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get --raw=/version | tr -d ' ' | sed -n 's/^"gitVersion":"\([^"]*\)".*/\1/p')
kubelets=$(kubectl --server=https://10.8.0.13:6443 --request-timeout=20s get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.nodeInfo.kubeletVersion}{"\n"}{end}')
{ echo "the-api-server $server"; echo "$kubelets"; } |
  awk '{ version = $2; sub(/\+.*/, "", version) } version != "v1.33.8" { bad = 1; print $1 " runs " $2 } END { print (bad ? "not " : "") "all run v1.33.8"; exit bad }'
COMMAND
precondition on=workstation expect='no operation is under way' within=60 every=5 note='The last operation used the same image, and no operation is running' \
  <<'COMMAND'
set -euo pipefail
operations=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
others=$(awk '$2 == "billing" && $3 != "Succeeded" && $3 != "Failed" { print $1 }' <<< "$operations")
if [ -n "$others" ]; then echo "operations of billing that have not finished: ${others//$'\n'/, }" >&2; exit 1; fi
images=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.creationTimestamp} {.spec.cluster} {.spec.image}{"\n"}{end}')
last=$(sort <<< "$images" | awk '$2 == "billing" { image = $3 } END { print image }')
case $last in
  '') echo 'no operation is left to compare the image with' ;;
  'ghcr.io/kubean-io/spray-job:v0.34.0') echo 'the image is that of the last operation' ;;
  *) echo "the last operation ran $last, and the spec says ghcr.io/kubean-io/spray-job:v0.34.0" >&2; exit 1 ;;
esac
echo 'no operation is under way'
COMMAND
precondition on=workstation expect='nothing is deleted too early' within=60 every=5 note='The operator keeps at least as many operations as this plan needs' \
  <<'COMMAND'
set -euo pipefail
limit=$(kubectl --kubeconfig=/root/.kube/management.yaml --request-timeout=20s -n kubean-system get configmap kubean-config --ignore-not-found -o jsonpath='{.data.CLUSTER_OPERATIONS_BACKEND_LIMIT}')
# Without one kubean keeps 30 (api/constants/constants.go).
case ${limit:=30} in
  *[!0-9]*) echo "CLUSTER_OPERATIONS_BACKEND_LIMIT of kubean-config is $limit, and should be a number" >&2; exit 1 ;;
esac
if [ "$limit" -lt 50 ]; then
  echo "the operator keeps $limit operations, and the spec counts on 50: set CLUSTER_OPERATIONS_BACKEND_LIMIT of the ConfigMap kubean-config in kubean-system to that; it is read again each time" >&2
  exit 1
fi
echo "the limit is $limit: nothing is deleted too early"
COMMAND

run on=workstation within=120 note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' \
  -- record_start
run on=workstation within=1800 note='Create the backup directory of this run on every machine' \
  -- record_start_on_machines

verify on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready https://10.8.0.13:6443

rollback on=workstation within=120 note='Nothing in the cluster was changed; the record may stay' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
