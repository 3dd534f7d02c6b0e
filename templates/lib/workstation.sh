# shellcheck shell=bash
# The first step of a plan: the plan files, and the access to the machines and the API.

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

# workstation_assert_nodes [FAILED [STATUS]]: the nodes are those of the spec, and Ready or in that status. Failed machines may be listed or not.
workstation_assert_nodes() {
  local nodes
  nodes=$(kube get nodes --no-headers | awk -v failed=",${1:-}," -v other="${2:-}" '!index(failed, "," $1 ",") { print $1, ($2 == other ? "Ready" : $2) }')
  assert_same_lines 'the nodes' "$(sed '/^#/d' "steps/$PLAN_STEP/nodes")" "$nodes"
}
