#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 69-roll-dns/dns
title 'Switch the cluster DNS to the new addresses by a rolling update'
setting PLAN_API_SERVER http://10.17.33.20:8080

precondition on=workstation within=120 every=5 note='kube2sky exists, or has been replaced by kube2sky-v10 already' \
  -- skydns_assert_either default kube2sky kube2sky-v10
precondition on=workstation within=120 every=5 note='skydns exists, or has been replaced by skydns-v10 already' \
  -- skydns_assert_either default skydns skydns-v10

run on=workstation within=240 note='Back up the replication controllers and the selector of the Service' \
  -- skydns_back_up default skydns-svc kube2sky skydns
run on=workstation within=180 note='Remove the version from the selector of the Service' \
  -- skydns_select_all_versions default skydns-svc
run on=workstation within=900 note='Replace kube2sky by kube2sky-v10' \
  -- skydns_rolling_update default kube2sky kube2sky.yaml
run on=workstation within=900 note='Replace skydns by skydns-v10' \
  -- skydns_rolling_update default skydns skydns.yaml

verify on=workstation within=300 every=10 note='kube2sky-v10 runs with the new addresses' \
  -- skydns_assert_rolled default kube2sky-v10 app=kube2sky,version=v10 1 --etcd-server etcd-new-1
verify on=workstation within=300 every=10 note='skydns-v10 runs with the new addresses' \
  -- skydns_assert_rolled default skydns-v10 app=skydns,version=v10 1 --machines etcd-new-1,etcd-new-2,etcd-new-3
verify on=workstation within=180 every=5 note='The DNS Service has endpoints' \
  -- skydns_assert_endpoints default skydns-svc

rollback on=workstation within=900 note='Restore kube2sky from its backup' \
  -- skydns_restore default kube2sky kube2sky-v10 app=kube2sky,version=v9 1
rollback on=workstation within=900 note='Restore skydns from its backup' \
  -- skydns_restore default skydns skydns-v10 app=skydns,version=v9 1
rollback on=workstation within=120 note='Restore the selector of the Service' \
  -- skydns_restore_selector default skydns-svc
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
