# shellcheck shell=bash
# A control plane whose programs run as systemd units. UNITS is a list with commas. The plan writes /etc/systemd/system/UNIT.service and
# /etc/sysconfig/UNIT for each.

# binaries_assert_context URL...: on the workstation. The context of kubectl, which a later step changes, has one of these addresses.
binaries_assert_context() {
  local server name=$PLAN_CLUSTER
  kubectl config current-context | grep . || fail 'a context for kubectl' 'none' \
    "run kubectl config set-cluster $name --server=$1; kubectl config set-context $name --cluster=$name; kubectl config use-context $name"
  server=$(kubeconfig_server)
  grep -qxF -e "${server%/}" <<< "$(printf '%s\n' "$@")" ||
    fail "a context for $1" "one for ${server:-no server}" 'select another with kubectl config use-context'
}

# binaries_assert_flags UNIT stays|moves ADDRESS_FLAG [NAME=VALUE]...: the program runs with these flags, and with no others except ADDRESS_FLAG,
# which the plan sets. If it moves, a flag that names this machine would be wrong on the new one, and is left out. Of an unknown flag only the name
# is printed. The defaults are from --help of flannel, and of the API server up to v1.19.
binaries_assert_flags() {
  local pid file flags flag name planned running=''
  file=$(unit_property "$1" FragmentPath)
  pid=$(unit_pid "$1")
  flags=$(process_flags "$pid" | awk -F = -v OFS== '{ gsub(/_/, "-", $1); print }')
  planned=$(printf '%s\n' "${@:4}")
  for flag in insecure-port=8080 etcd-prefix=/coreos.com/network; do
    if grep -qxF "$flag" <<< "$planned" && ! grep -q "^${flag%%=*}=" <<< "$flags"; then flags+=$'\n'$flag; fi
  done
  while IFS= read -r flag; do
    name=${flag%%=*}
    case $2:${flag#*=} in
      "moves:$THIS_ADDRESS" | "moves:$THIS_HOST" | "moves:$(uname -n)")
        echo "not compared, because it names this machine: $flag"
        planned=$(awk -F = -v name="$name" '$1 != name' <<< "$planned") ;;
      *) if [[ $'\n'$planned == *$'\n'"$name="* ]]; then running+=$flag$'\n'; elif [ "$name" != "$3" ]; then running+=$name$'\n'; fi ;;
    esac
  done <<< "$flags"
  assert_same_settings "$1" "the flags of $1" "$running" "$planned" "$file"
}

# binaries_assert_no_drop_ins UNIT...: they would apply to the new units too.
binaries_assert_no_drop_ins() {
  local unit found
  for unit in "$@"; do
    found=$(unit_property "$unit" DropInPaths)
    [ -z "$found" ] || fail "no drop-ins for $unit.service" "$found"
  done
}

# binaries_assert_readable [FILE]...: the files that flags name, which may be empty.
binaries_assert_readable() {
  local file
  for file in "$@"; do [ -r "$file" ] || fail "the file $file" 'none'; done
}

# binaries_assert_reach_etcd MEMBERS
binaries_assert_reach_etcd() {
  local name
  for name in ${1//,/ }; do
    curl --globoff --noproxy '*' --silent --show-error --fail --max-time 10 --output /dev/null "$(etcd_url "$name" "$PLAN_ETCD_CLIENT_PORT")/version" ||
      fail "a response from etcd on $name" 'the error above'
  done
}

# binaries_checksum PATH: prints nothing if the file does not exist.
binaries_checksum() { if [ -e "$1" ]; then checksum "$1"; fi; }

# binaries_copy FROM TO MODE PATH...: on the workstation. Copies the files that differ.
binaries_copy() {
  local file theirs ours
  for file in "${@:4}"; do
    theirs=$(on_machine "$1" binaries_checksum "$file")
    [ -n "$theirs" ] || fail "the file $file on $1" 'none'
    ours=$(on_machine "$2" binaries_checksum "$file")
    [ "$theirs" = "$ours" ] || copy_file "$1" "$2" "$file" "$3"
  done
}

# binaries_archive UNITS [FILE]...: prints an archive of the units, the files that they read, and these files. An environment file may be optional.
binaries_archive() {
  local unit files found=''
  binaries_assert_readable "${@:2}"
  for unit in ${1//,/ }; do
    found+=$(systemctl show -p FragmentPath -p DropInPaths -p EnvironmentFiles "$unit" | sed 's/^[A-Za-z]*=//' | tr ' ' '\n' | sed -n '/^\//p')$'\n'
  done
  mapfile -t files <<< "$found"
  archive_paths "${files[@]}" "${@:2}"
}

# binaries_back_up NAME UNITS [FILE]...: on the workstation.
binaries_back_up() { save_output "$(record_directory)/$1.tar.gz" on_machine "$1" binaries_archive "${@:2}"; }

# binaries_back_up_objects: on the workstation.
binaries_back_up_objects() {
  local kind
  for kind in nodes services endpoints rc; do save_output "$(record_directory)/$kind.yaml" kube get "$kind" --all-namespaces -o yaml; done
}

# binaries_assert_backup NAME UNIT: on the workstation.
binaries_assert_backup() {
  local names
  names=$(tar -tzf "$(record_directory)/$1.tar.gz")
  grep -qF -e "$2" <<< "$names" || fail "$2 in $(record_directory)/$1.tar.gz" 'only other files'
}

# binaries_assert_installed STEP UNIT...: that step has written the units in this run.
binaries_assert_installed() {
  local unit
  for unit in "${@:2}"; do made_in_this_run "/etc/systemd/system/$unit.service" "$1" || fail "the $unit.service of step $1" 'none, or another one'; done
}

# binaries_undo_install UNIT...: not every system has /etc/sysconfig. If it is empty, the step has created it.
binaries_undo_install() {
  local unit file
  for unit in "$@"; do
    for file in "/etc/systemd/system/$unit.service" "/etc/sysconfig/$unit"; do if made_in_this_run "$file"; then rm -f "$file"; fi; done
  done
  rmdir /etc/sysconfig 2> /dev/null || true
  systemctl daemon-reload
}

# binaries_reload_units
binaries_reload_units() { systemctl daemon-reload; }

# binaries_api_is_ready URL
binaries_api_is_ready() { (api_assert_ready "$1") 2> /dev/null; }

# binaries_wait_for_api URL UNIT
binaries_wait_for_api() { wait_until 120 1 binaries_api_is_ready "$1" || unit_fail "$2" "a ready API at $1 within 2 minutes" 'none'; }

# binaries_assert_can_hand_over NAME URL CONTROLLER: on the workstation. The controller manager is the first unit that binaries_retire moves.
binaries_assert_can_hand_over() {
  local found
  if binaries_api_is_ready "$2"; then return; fi
  found=$(on_machine "$1" existing_paths "$(backup_file "$3.service")")
  [ -n "$found" ] || fail "a ready API at $2" 'none' "this step has changed nothing on $1: find the cause first"
}

# binaries_retire CONTROLLER SCHEDULER API [UNIT]...: stops the control plane permanently, the API server last. No unit stops before all are checked.
# The further units may serve others on this machine: without flannel, docker would not start at the next boot.
binaries_retire() {
  local unit dependents
  units_assert_movable "$@"
  unit_retire "$1"
  unit_retire "$2"
  for unit in "${@:4}"; do
    dependents=$(unit_dependents "$unit" "$(IFS=,; echo "$*")")
    if [ -n "$dependents" ]; then echo "$unit keeps running: it is required by ${dependents//$'\n'/, }"; else unit_retire "$unit"; fi
  done
  unit_retire "$3"
  assert_ports_free "$PLAN_API_PORT"
}

# binaries_reinstate URL CONTROLLER SCHEDULER API [UNIT]...: the rollback of binaries_retire. The controllers start last.
binaries_reinstate() {
  local unit
  unit_reinstate "$4"
  binaries_wait_for_api "$1" "$4"
  for unit in "${@:5}" "$2" "$3"; do unit_reinstate "$unit"; done
  for unit in "${@:2}"; do mark_restored "$(backup_file "$unit.service")"; done
}

# binaries_start_api URL API [FLANNEL]
binaries_start_api() {
  local unit
  systemctl daemon-reload
  for unit in "${@:3}" "$2"; do
    systemctl enable "$unit"
    systemctl start --no-block "$unit"
  done
  binaries_wait_for_api "$1" "$2"
}

# binaries_assert_api_moved OLD_URL NEW_URL: on the workstation. The new API server lists the nodes in the file of the step.
binaries_assert_api_moved() {
  local names status=0
  names=$(kube_at "$2" get nodes --no-headers | awk '{ print $1 }')
  assert_same_lines 'the nodes' "$(binaries_listed nodes)" "$names"
  curl --globoff --noproxy '*' --silent --max-time 5 --output /dev/null "$1/healthz" || status=$?
  # No connection, or none in time (curl(1), "Exit codes").
  case $status in 7 | 28) ;; 0) fail "no API server at $1" 'a response' ;; *) fail "no API server at $1" "exit status $status of curl" ;; esac
}

# binaries_backup_units UNIT...: the archive is written last, and marks the backup as complete.
binaries_backup_units() {
  local unit files=()
  if [ -e "$(backup_file tar.gz)" ]; then return; fi
  for unit in "$@"; do files+=("/etc/systemd/system/$unit.service" "/etc/sysconfig/$unit"); done
  save_output "$(backup_file enabled)" units_enabled "$@"
  backup_paths tar.gz "${files[@]}"
}

# binaries_restart_api URL API [FLANNEL]
binaries_restart_api() {
  unit_restart "$2"
  if [ -n "${3:-}" ]; then timeout 90 systemctl restart --job-mode=ignore-dependencies "$3" || unit_fail "$3" "$3 to restart" 'a failure'; fi
  binaries_wait_for_api "$1" "$2"
}

# binaries_apply_units UNITS URL API [FLANNEL]: enables the new units. Only the clients of etcd restart.
binaries_apply_units() {
  local units
  IFS=, read -r -a units <<< "$1"
  systemctl daemon-reload
  systemctl reenable "${units[@]}"
  binaries_restart_api "${@:2}"
}

# binaries_restore_units UNITS URL API [FLANNEL]: the rollback of binaries_apply_units.
binaries_restore_units() {
  local unit file enabled
  has_backup tar.gz || return 0
  enabled=$(cat "$(backup_file enabled)")
  for unit in ${1//,/ }; do
    grep -qxF -e "$unit" <<< "$enabled" || systemctl disable "$unit" 2> /dev/null || true
    for file in "/etc/systemd/system/$unit.service" "/etc/sysconfig/$unit"; do if made_by_plan "$file"; then rm -f "$file"; fi; done
  done
  restore_paths tar.gz
  systemctl daemon-reload
  binaries_restart_api "${@:2}"
  mark_restored "$(backup_file tar.gz)"
}

# binaries_assert_etcd_servers API MEMBERS
binaries_assert_etcd_servers() {
  local pid found expected
  pid=$(unit_pid "$1")
  found=$(process_flags "$pid" | sed -n 's/^etcd-servers=//p')
  expected=$(etcd_urls "$2" "$PLAN_ETCD_CLIENT_PORT")
  [ "$found" = "$expected" ] || fail "$1 to run with --etcd-servers=$expected" "${found:-no such flag}"
}

# binaries_assert_api_reads_etcd: on the workstation.
binaries_assert_api_reads_etcd() { kube get nodes | grep . > /dev/null || fail "the API at $PLAN_API_SERVER to list the nodes" 'none, or the error above'; }

# binaries_report_leftovers FLANNEL [FILE]...: FLANNEL may be empty.
binaries_report_leftovers() {
  if [ -n "$1" ] && service_runs "$1"; then echo "$1 keeps running for other services: its settings must list current etcd members"; fi
  existing_paths "${@:2}" | sed 's/^/not deleted, because other programs may read it: /'
}
