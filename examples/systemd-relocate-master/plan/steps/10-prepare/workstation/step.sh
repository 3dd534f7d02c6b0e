#!/usr/bin/env bash
# Made by replank 0.2.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/workstation
title 'Check the plan, the machines and the cluster'
setting PLAN_API_SERVER http://10.17.33.30:8080

precondition on=workstation within=120 note='The files of the plan are unchanged since it was compiled' \
  -- workstation_assert_plan_unchanged
precondition on=workstation within=1800 note='ssh and sudo work on every machine, and it has its address' \
  -- workstation_assert_machines
precondition on=workstation within=60 every=5 note='The nodes of the cluster are those in the spec, and all are Ready' \
  -- workstation_assert_nodes
precondition on=workstation expect='the context is' within=120 note='kubectl has a context, which the plan will point to the new control plane' <<'COMMAND'
set -euo pipefail
context=$(kubectl config current-context || true)
if [ -z "$context" ]; then
  echo "no context: make one, such as 'kubectl config set-cluster domeos --server=http://10.17.33.30:8080; kubectl config set-context domeos --cluster=domeos; kubectl config use-context domeos'" >&2
  exit 1
fi
server=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
if [ "${server%/}" != 'http://10.17.33.30:8080' ] && [ "${server%/}" != 'http://10.17.33.20:8080' ]; then
  echo "the context $context points to '$server', which is another cluster: 'kubectl config use-context' one that points to http://10.17.33.30:8080" >&2
  exit 1
fi
echo "the context is $context"
COMMAND
precondition on=workstation expect='the one of the spec' within=300 every=5 note='The cluster DNS matches the spec' <<'COMMAND'
set -euo pipefail
image=$(timeout 60 kubectl --server=http://10.17.33.30:8080 --namespace default get rc kube2sky -o jsonpath='{.spec.template.spec.containers[*].image}')
[ "$image" = 'pub.domeos.org/domeos/kube2sky:0.4' ] || { echo "kube2sky runs $image, and the spec says pub.domeos.org/domeos/kube2sky:0.4" >&2; exit 1; }
version=$(timeout 60 kubectl --server=http://10.17.33.30:8080 --namespace default get rc kube2sky -o jsonpath='{.spec.selector.version}')
[ "$version" = 'v9' ] || { echo "kube2sky selects version '$version', and the spec says v9" >&2; exit 1; }
image=$(timeout 60 kubectl --server=http://10.17.33.30:8080 --namespace default get rc skydns -o jsonpath='{.spec.template.spec.containers[*].image}')
[ "$image" = 'pub.domeos.org/domeos/skydns:1.5' ] || { echo "skydns runs $image, and the spec says pub.domeos.org/domeos/skydns:1.5" >&2; exit 1; }
version=$(timeout 60 kubectl --server=http://10.17.33.30:8080 --namespace default get rc skydns -o jsonpath='{.spec.selector.version}')
[ "$version" = 'v9' ] || { echo "skydns selects version '$version', and the spec says v9" >&2; exit 1; }
echo 'the DNS is the one of the spec'
COMMAND
precondition on=workstation expect='kubectl can do it' within=120 note='kubectl supports `rolling-update`' <<'COMMAND'
set -euo pipefail
kubectl rolling-update --help > /dev/null 2>&1 || { echo 'this kubectl has no rolling-update: use one of v1.2.4' >&2; exit 1; }
echo 'kubectl can do it'
COMMAND

run on=workstation within=120 note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' \
  -- record_start
run on=workstation within=1800 note='Create the backup directory of this run on every machine' \
  -- record_start_on_machines

verify on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready http://10.17.33.30:8080

rollback on=workstation within=120 note='Nothing in the cluster was changed; the record may stay' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh"
