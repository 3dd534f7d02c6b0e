# shellcheck shell=bash
# The checkout of kubespray on the workstation, and the environment in which Ansible runs there.

# kubespray_path PATH: expands a leading `~/`.
kubespray_path() { case $1 in \~/*) echo "$HOME${1#\~}" ;; *) echo "$1" ;; esac; }

# kubespray_enter: changes to the checkout, and puts its Ansible first in PATH. Call it in a subshell. Ansible ignores the ansible.cfg of a
# directory that is world-writable unless ANSIBLE_CONFIG names it, and refuses a locale without UTF-8 (ansible, lib/ansible/cli/__init__.py).
kubespray_enter() {
  local checkout
  checkout=$(kubespray_path "${REPLANK_CHECKOUT:-$PLAN_KUBESPRAY_CHECKOUT}")
  [ -f "$checkout/cluster.yml" ] || fail "kubespray in $checkout" 'no cluster.yml there' 'correct checkout in the spec, or export REPLANK_CHECKOUT'
  cd "$checkout" || exit
  if [ -n "${REPLANK_VIRTUAL_ENV:-$PLAN_KUBESPRAY_VIRTUAL_ENV}" ]; then
    VIRTUAL_ENV=$(kubespray_path "${REPLANK_VIRTUAL_ENV:-$PLAN_KUBESPRAY_VIRTUAL_ENV}")
    [ -x "$VIRTUAL_ENV/bin/ansible-playbook" ] || fail "bin/ansible-playbook in $VIRTUAL_ENV" 'none' 'install requirements.txt of the checkout there'
    export VIRTUAL_ENV PATH=$VIRTUAL_ENV/bin:$PATH
  fi
  assert_programs ansible-playbook ansible-inventory python3
  export ANSIBLE_CONFIG=${ANSIBLE_CONFIG:-$checkout/ansible.cfg} ANSIBLE_NOCOLOR=1 ANSIBLE_FORCE_COLOR=0 PYTHONUNBUFFERED=1
  case ${LC_ALL:-${LC_CTYPE:-${LANG:-}}} in *[Uu][Tt][Ff]*8*) ;; *) export LC_ALL=C.UTF-8 ;; esac
}

# kubespray_release_of_files: in the checkout, prints its release as far as the files show it. galaxy.yml exists from v2.22.0, and has the number
# of the release before in four of them. Until then, v2.N has Kubernetes v1.(N+4) as its default.
kubespray_release_of_files() {
  local version
  if [ ! -f galaxy.yml ]; then
    version=$(sed -n 's/^kube_version: v1\.\([0-9]*\)\..*/\1/p' roles/kubespray-defaults/defaults/main.yaml)
    case $PLAN_KUBESPRAY_RELEASE in "v2.$((version - 4))."*) echo "$PLAN_KUBESPRAY_RELEASE" ;; *) echo "v2.$((version - 4))" ;; esac
    return
  fi
  version=v$(sed -n 's/^version: *\([0-9.]*\).*/\1/p' galaxy.yml)
  case $version/$PLAN_KUBESPRAY_RELEASE in v2.21.0/v2.22.[01] | v2.22.1/v2.23.[01]) echo "$PLAN_KUBESPRAY_RELEASE" ;; *) echo "$version" ;; esac
}

# kubespray_assert_checkout: it has the release of the spec. A copy without its own git repository, or without tags, is judged by its files.
kubespray_assert_checkout() (
  local found=''
  kubespray_enter
  if [ -e .git ] && command -v git > /dev/null; then found=$(git describe --tags --match 'v2.[0-9]*' 2> /dev/null) || found=''; fi
  if [ -z "$found" ]; then found=$(kubespray_release_of_files); fi
  case $found in
    "$PLAN_KUBESPRAY_RELEASE" | "$PLAN_KUBESPRAY_RELEASE"-*) echo "the checkout is kubespray $found" ;;
    *) fail "kubespray $PLAN_KUBESPRAY_RELEASE in $PWD" "$found" 'use the checkout that deployed the cluster, or correct version in the spec' ;;
  esac
)

# kubespray_run_playbooks INVENTORY FILES: runs playbooks.sh of that directory. Facts and ssh connections of earlier runs are not used: the
# ansible.cfg of kubespray keeps them for 24 hours and 30 minutes, also those of a machine that has been reinstalled since.
kubespray_run_playbooks() (
  local private status=0
  kubespray_enter
  private=$(mktemp -d /tmp/replank.XXXXXX) || exit
  export INVENTORY=$1 FILES=$2 ANSIBLE_CACHE_PLUGIN=jsonfile ANSIBLE_CACHE_PLUGIN_CONNECTION=$private/facts ANSIBLE_SSH_CONTROL_PATH_DIR=$private/ssh
  bash "$2/playbooks.sh" < /dev/null || status=$?
  kubespray_close_connections "$private/ssh"
  delete_temporary "$private"
  return "$status"
)

# kubespray_close_connections DIRECTORY: ends the ssh processes that have their control sockets there.
kubespray_close_connections() {
  local socket
  for socket in "$1"/*; do
    if [ -S "$socket" ]; then ssh -o "ControlPath=$socket" -O exit unused 2> /dev/null || true; fi
  done
}

# kubespray_assert_login INVENTORY: Ansible reaches the machines of this step at their addresses, and becomes root.
kubespray_assert_login() {
  local log
  log=$(kubespray_run_playbooks "$1" "$PWD/steps/$PLAN_STEP" 2>&1) && [[ $log != *'no hosts matched'* ]] && return
  operation_show_failure <<< "$log"
  fail 'Ansible to be root on the machine of the spec' 'the failure above' 'correct the variables of the host, or arguments in the spec'
}

# kubespray_assert_login_of_all
kubespray_assert_login_of_all() { kubespray_assert_login "$(kubespray_inventory)"; }

# kubespray_try_machine: with a copy of the inventory that lists the machine. The copy is beside the inventory, where group_vars apply to it.
kubespray_try_machine() (
  local file copy
  file=$(kubespray_inventory)
  copy=${file%/*}/.replank-$$-${file##*/}
  trap 'rm -f -- "$copy"' EXIT
  (umask 077; kubespray_patched "$(kubespray_original)" trial.diff > "$copy")
  kubespray_assert_digest "$copy" "$(kubespray_digest_in trial.diff +++)"
  kubespray_assert_member_names "$copy"
  kubespray_assert_login "$copy"
)

# kubespray_back_up_settings: the inventory with its variables, and the credentials that kubespray has generated beside it.
kubespray_back_up_settings() {
  local file
  file=$(kubespray_inventory)
  save_output "$(record_directory)/inventory.tar.gz" archive_paths "$file" "${file%/*}/group_vars" "${file%/*}/host_vars" "${file%/*}/credentials"
}

# kubespray_assert_settings_saved
kubespray_assert_settings_saved() { assert_files "$(record_directory)/inventory.tar.gz"; }
