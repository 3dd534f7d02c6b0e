# shellcheck shell=bash
# The first step of a plan: the plan files, the access to the machines, and the record of the run.

# workstation_assert_plan_unchanged: no command reads the runbook, whose boxes may be ticked.
workstation_assert_plan_unchanged() {
  grep -vE '  (RUNBOOK|runbook/)' SHA256SUMS | sha256sum --check --quiet ||
    fail 'the files of the plan as they were compiled' 'the changes above' 'compile the plan again'
}

# workstation_assert_kubectl: `drain --delete-emptydir-data` and `patch --patch-file` came with v1.20. v1.22.0 and v1.22.1 stop printing at a missing
# field of a JSONPath (kubernetes/kubernetes#104172).
workstation_assert_kubectl() {
  local version
  assert_programs kubectl
  version=$(kubectl version --client 2> /dev/null | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p || true)
  case $version in
    '' | v1.[0-9].* | v1.1[0-9].* | v1.22.[01]) fail 'kubectl v1.20 or later, except v1.22.0 and v1.22.1' "${version:-no version}" 'install a later one' ;;
  esac
}

# workstation_assert_api
workstation_assert_api() {
  assert_programs kubectl
  [ -n "$(kubectl config current-context 2> /dev/null || true)" ] ||
    fail 'a kubeconfig with a current context' 'none' 'put that of an administrator into ~/.kube/config, or export KUBECONFIG'
  api_assert_ready "$PLAN_API_SERVER"
}

# workstation_programs NAME: prints what the plan needs on the machine.
workstation_programs() { { grep -m 1 -F ",$1," steps/programs || true; } | cut -s -d ' ' -f 2-; }

# workstation_assert_programs_on NAME
workstation_assert_programs_on() {
  local programs
  read -r -a programs <<< "$(workstation_programs "$1")"
  if [ "$1" = workstation ]; then check_programs "${programs[@]}"; else on_machine "$1" check_programs ${programs[@]+"${programs[@]}"}; fi
}

# workstation_assert_programs: ssh and sudo work on every machine, and it has its address and its programs.
workstation_assert_programs() {
  soft workstation_assert_programs_on workstation
  for_each_machine "steps/$PLAN_STEP/machines" workstation_assert_programs_on
}

# workstation_assert_machines: ssh and sudo work on every machine, and it has its address.
workstation_assert_machines() { for_each_machine "steps/$PLAN_STEP/machines" on_machine true; }

# workstation_assert_nodes [FAILED]: the nodes are those of the spec, and Ready. Failed machines may be listed or not.
workstation_assert_nodes() {
  local nodes
  nodes=$(kube get nodes --no-headers | awk -v failed=",${1:-}," '!index(failed, "," $1 ",") { print $1, $2 }')
  assert_same_lines 'the nodes' "$(sed '/^#/d' "steps/$PLAN_STEP/nodes")" "$nodes"
}

# record_start: starts the record of this run. Backups of another plan, or of a run that has ended, are moved aside: no rollback may restore them.
record_start() {
  local record plan aside other now
  umask 077
  record=$(record_directory) plan="plan $(checksum SHA256SUMS | cut -c 1-12)" now="$(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ)"
  other=$(find "$record" -mindepth 1 -maxdepth 1 ! -name log ! -name 'steps-*' 2> /dev/null || true)
  if [ -n "$other" ] && { ! grep -qsx "$plan" "$record/run" || grep -qx ended "$record/run"; }; then
    aside="$record.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"
    mv "$record" "$aside"
    mkdir "$record"
    if [ -e "$aside/log" ]; then cp -p "$aside/log" "$record/log"; fi
    echo "the record of the earlier run is in $aside"
  fi
  save_once "$record/run" printf '%s\n' "cluster $PLAN_CLUSTER" "$plan" "begun by $now, run $RANDOM$RANDOM"
  for other in "${record%/*}"/*/run; do
    if [ "$other" != "$record/run" ] && grep -qx "cluster $PLAN_CLUSTER" "$other" && ! grep -qx ended "$other"; then echo ended >> "$other"; fi
  done
  echo "$PLAN_MIGRATION: $(tail -n 1 "$record/run"), $plan; now $now" | tee -a "$record/log"
}

# record_start_on_machines: creates the backup directory of this run on every machine.
record_start_on_machines() {
  local record run earlier
  record=$(record_directory)
  run=$(cat "$record/run")
  earlier=$(cat "$record".before-*/run 2> /dev/null || true)
  for_each_machine "steps/$PLAN_STEP/machines" on_machine backup_start "$run" "$earlier" "$record"
}

# backup_start RUN EARLIER RECORD: on a machine. RUN is the file `run` of the RECORD, and EARLIER those of earlier runs from the same workstation.
backup_start() {
  local directory found other
  directory=$(backup_directory)
  found=$(cat "$directory/run" 2> /dev/null || true)
  if [ "$found" != "$1" ]; then
    case $found in
      "$1"*) fail "no other migration on $THIS_HOST since this run began" 'one' "move $3 aside on the workstation, and run this step again" ;;
      *ended) ;;
      *"$(sed -n 2p <<< "$1")"*)
        grep -qxF -- "${found##*$'\n'}" <<< "$2" || fail 'no other run of this plan' "one ${found##*$'\n'}" "continue there, or copy $3 from there" ;;
    esac
    if [ -e "$directory" ]; then mv "$directory" "$directory.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"; fi
    save_output "$directory/run" echo "$1"
  fi
  for other in /var/backups/replank/*/run; do
    if [ "$other" != "$directory/run" ] && ! grep -qx ended "$other"; then echo ended >> "$other"; fi
  done
}
