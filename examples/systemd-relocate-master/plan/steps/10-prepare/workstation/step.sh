#!/usr/bin/env bash
# Made by replank 0.3.0 from /spec/target. Change the spec, not this file.
# shellcheck disable=SC2016
commands() {
step 10-prepare/workstation
title 'Check the plan, the machines and the cluster'
setting PLAN_API_SERVER http://10.17.33.30:8080

precondition on=workstation within=120 note='The files of the plan are unchanged since it was compiled' \
  -- workstation_assert_plan_unchanged
precondition on=workstation within=1800 note='ssh and sudo work on every machine, and each has its address and the programs that the plan runs' \
  -- workstation_assert_programs
precondition on=workstation within=1800 note='No machine has an unfinished run from another workstation' \
  -- record_assert_no_other_run
precondition on=workstation within=60 every=5 note='The nodes of the cluster are those in the spec, and all are Ready' \
  -- workstation_assert_nodes
precondition on=workstation within=120 note='kubectl has a context, which the plan will point to the new control plane' \
  -- binaries_assert_context http://10.17.33.30:8080 http://10.17.33.20:8080
precondition on=workstation within=300 every=5 note='The cluster DNS matches the spec' \
  -- skydns_assert_as_specified default v9 kube2sky=pub.domeos.org/domeos/kube2sky:0.4 skydns=pub.domeos.org/domeos/skydns:1.5
precondition on=workstation within=120 note='kubectl supports `rolling-update`' \
  -- skydns_assert_rolling_update v1.2.4

run on=workstation within=120 note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' \
  -- record_start
run on=workstation within=1800 note='Note the ID of every machine, and create the backup directory of this run there' \
  -- record_start_on_machines

verify on=workstation within=60 every=5 note='The API responds' \
  -- api_assert_ready http://10.17.33.30:8080

rollback on=workstation within=120 note='Nothing in the cluster was changed; the record is kept' \
  -- nothing_to_undo
}
# shellcheck source=/dev/null
source "$(dirname "$0")/../../../lib/load.sh" || ! echo 'expected the plan around this file; elsewhere, use: bash step.sh standalone > FILE' >&2
