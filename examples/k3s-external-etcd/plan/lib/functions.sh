# Made by replank 0.3.0. Change the spec, not this file.
# The functions that this plan uses, by name. templates/lib in the sources of replank has them by subject, with all comments.
# shellcheck shell=bash disable=SC2016,SC2034,SC2088,SC2154,SC2209,SC2317

add_file() {
  local new
  if [ -e "$2" ] || [ -L "$2" ]; then return; fi
  new=$(staged_path "$2")
  (umask 022; mkdir -p "${2%/*}/")
  cp -p "$1" "$new"
  sync "$new"
  mv -n "$new" "$2"
}

address_responds() {
  local output
  output=$(LC_ALL=C ping -c "${2:-2}" -W 2 "$1" 2>&1) && return 0
  case $?:$output in 1:* | 2:*' transmitted'* | 2:*'Network is unreachable'* | 2:*'No route to host'*) return 1 ;; esac
  fail "the result of a ping to $1" "${output:-no output}"
}

# api_assert_certificate_covers HOST PORT
api_assert_certificate_covers() {
  certificate_covers "$1" <<< "$(api_certificate "$2")" || fail "a certificate for $1 at port $2" 'none, or one for other names'
}

# api_assert_endpoints ADDRESS...: the `kubernetes` Service has exactly these addresses.
api_assert_endpoints() {
  local found
  found=$(api_endpoints)
  assert_same_lines 'the endpoints of the kubernetes Service' "$(printf '%s\n' "$@")" "$found"
}

# api_assert_ready URL [TLS_NAME]: on the workstation. An API server refuses requests until it has loaded its authorization rules.
api_assert_ready() {
  local answer
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then
    answer=$(curl --globoff --noproxy '*' --silent --show-error --fail --max-time 20 "$1/healthz" 2>&1) || true
  else
    answer=$(kube_at "$1" ${2:+"--tls-server-name=$2"} get --raw=/readyz 2>&1) || true
  fi
  case $answer in *Forbidden*) answer='an API server that is starting, or credentials that it refuses' ;; esac
  grep -qx ok <<< "$answer" || fail "a ready API at $1" "${answer:-no response}"
}

# api_assert_responds URL [CA]: on a machine. With a CA certificate, the certificate of the API server must cover the address.
api_assert_responds() { api_responds "$@" || fail "a ready API at $1" "the response ${API_STATUS%$'\n'000}"; }

api_certificate() { openssl s_client -connect "$(machine_host "$THIS_HOST"):$1" < /dev/null 2> /dev/null || true; }

api_endpoints() {
  kube get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2> /dev/null | tr ' ' '\n' | grep . ||
    fail 'endpoints of the kubernetes Service' 'none'
}

api_groups() { remembered 60 api-groups kube api-versions | grep . || fail 'the API groups of the cluster' 'an error, or none'; }

api_responds() {
  API_STATUS=$(api_status "$@")
  [ "$API_STATUS" = 200 ] || [ "$API_STATUS$PLAN_API_REFUSES_ANONYMOUS" = 401yes ]
}

api_status() {
  local trust=--insecure
  if [ -n "${2:-}" ]; then trust=--cacert; fi
  curl --globoff --noproxy '*' --silent --show-error "$trust" ${2:+"$2"} --max-time 5 --output /dev/null --write-out '%{http_code}' "$1/readyz" 2>&1 || true
}

archive_paths() { existing_paths "$@" | sed 's|^/||' | tar -C / -czf - -T -; }

# assert_clock NAMES: on the workstation. The clock of each machine differs from this one by at most two seconds.
assert_clock() {
  local name theirs skew
  for name in ${1//,/ }; do
    theirs=$(on_machine "$name" date +%s)
    assert_number "the time of $name" "$theirs"
    skew=$((theirs - $(date +%s)))
    [ "${skew#-}" -le 2 ] || fail "a clock skew of at most 2 s on $name" "${skew#-} s" 'use the same time servers on all machines'
  done
}

# assert_files PATH...: the files exist and are not empty.
assert_files() (
  local file
  for file in "$@"; do [ -s "$file" ] || soft fail "the file $file" 'none, or an empty one'; done
)

assert_free_space() {
  local free
  free=$(df -Pk "$1" | awk 'NR == 2 { print $4 }')
  assert_number "the free space in $1" "$free"
  [ "$free" -ge "$2" ] || fail "$((($2 + 1023) / 1024)) MiB free in $1${3:+ for $3}" "$((free / 1024)) MiB" 'free some space'
}

assert_host() {
  export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
  THIS_HOST=$1 THIS_ADDRESS=${PLAN_MACHINES[$1]%% *}
  holds_address "$THIS_ADDRESS" || fail "to run on $THIS_HOST ($THIS_ADDRESS)" 'a machine without that address'
}

# assert_no_cluster_services PORT...: nothing of the cluster listens here, or starts at the next boot.
assert_no_cluster_services() {
  assert_ports_free "$@"
  if service_is_enabled etcd; then fail 'etcd.service to be disabled' 'it enabled'; fi
}

assert_number() { [[ $2 =~ ^(0|[1-9][0-9]{0,17})$ ]] || fail "$1 as a number" "${2:-no output}"; }

# assert_ports_free PORT...
assert_ports_free() (
  local port listener
  for port in "$@"; do
    listener=$(ss -ltnp "sport = :$port" | sed 1d)
    [ -z "$listener" ] || soft fail "port $port to be free" "the listener $listener" 'stop that service'
  done
)

assert_programs() {
  local program missing=''
  for program in "$@"; do command -v "$program" > /dev/null || missing+=" $program"; done
  [ -z "$missing" ] || fail "the programs $*" "no$missing in PATH" 'install what is missing'
}

# assert_reaches HOST PORT
assert_reaches() { tcp_connects "$1" "$2" || fail "a TCP connection from $THIS_HOST to $1 port $2" 'none' 'check routes and firewalls'; }

# assert_reaches_machines NAMES PORT...
assert_reaches_machines() (
  local name port
  for name in ${1//,/ }; do
    for port in "${@:2}"; do soft assert_reaches "$(machine_address "$name")" "$port"; done
  done
)

# assert_resolves NAME ADDRESS
assert_resolves() {
  local found
  found=$(resolve_name "$1")
  grep -qxF "$2" <<< "$found" || fail "$1 to resolve to $2" "${found:-no address}"
}

assert_same_lines() {
  local missing surplus
  missing=$(lines_without "$2" "$3")
  surplus=$(lines_without "$3" "$2")
  [ -z "$missing$surplus" ] || fail "$1 as in the plan" "a difference.${missing:+ Missing: $missing.}${surplus:+ Not in the plan: $surplus.}"
}

assert_same_settings() {
  local setting unknown missing
  unknown=$(lines_without "$3" "$4")
  missing=$(lines_without "$4" "$3")
  [ -n "$unknown$missing" ] || return 0
  while IFS= read -r setting; do
    [ -z "$setting" ] || echo "not in the spec: $setting$({ grep -Hns -d skip '' -- "${@:5}" || true; } | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }')" >&2
  done <<< "$unknown"
  [ -z "$missing" ] || echo "only in the spec: ${missing//$'\n'/$'\n'only in the spec: }" >&2
  fail "$1 to run with the settings of the spec" 'the differences above' "correct $2 in the spec, or the settings on the machine"
}

assert_variable() { [ -n "${!1:-}" ] || fail "$2 in the variable $1" 'none' 'export it, and run this step again'; }

backup_assert_no_other_run() {
  local directory directories begun holder what
  directories=$(backup_open_runs "$1")
  for directory in $directories; do
    begun=$(tail -n 1 "$directory/run") what="unfinished migration of this cluster"
    if grep -qxF "$1" "$directory/run"; then
      if [ "$(cat "$directory/run")" = "$2" ]; then continue; fi
      what='run of this plan'
    fi
    grep -qxF -- "$begun" <<< "$3" || fail "no other $what" "one $begun (${directory##*/})" 'continue there, or run: bash run.sh take-over'
    holder=$(shared_lock_holder "$directory/shared" -)
    [ -z "$holder" ] || fail 'no step of another plan to run' "$holder" 'wait until it has ended'
  done
}

backup_directory() { echo "/var/backups/replank/$PLAN_MIGRATION"; }

backup_file() { echo "$(backup_directory)/${PLAN_STEP//\//.}.$1"; }

# backup_move_to_workstation NAME: the backups on a machine contain keys of the cluster, which must not leave with it. Snapshots are not copied.
backup_move_to_workstation() {
  if is_workstation "$1"; then return; fi
  on_machine "$1" mkdir -p /var/backups/replank
  save_once "$(record_file backups.tar.gz)" on_machine "$1" tar -C /var/backups/ -czf - --exclude='*.db' --exclude='*.db.part' \
    --exclude='replank/*/shared' replank
  tar -tzf "$(record_file backups.tar.gz)" > /dev/null
  on_machine "$1" delete_tree /var/backups/replank
  echo "the backups of $1 are in $(record_file backups.tar.gz)"
}

backup_open_runs() {
  local file
  for file in /var/backups/replank/*/run; do
    if [[ ! -e $file || $file == *.before-* ]] || grep -qx ended "$file"; then continue; fi
    if grep -qxF "$1" "$file" || { [ -d "${file%/*}/shared" ] && [ ! -e "${file%/*}/shared/finished" ]; }; then echo "${file%/*}"; fi
  done
}

backup_paths() { save_once "$(backup_file "$1")" archive_paths "${@:2}"; }

backup_print_open_runs() {
  local directory directories
  directories=$(backup_open_runs "$1")
  for directory in $directories; do tail -n 1 "$directory/run"; done
}

backup_start() {
  local directory found other
  directory=$(backup_directory)
  mkdir -p /var/backups/replank
  exec 8< /var/backups/replank
  flock 8
  found=$(cat "$directory/run" 2> /dev/null || true)
  if [ "$found" != "$1" ]; then
    [[ $found != "$1"* ]] || fail "no other migration on $THIS_HOST since this run began" 'one' "move $3 aside on the workstation, and run this step again"
    backup_assert_no_other_run "$(sed -n 2p <<< "$1")" "$1" "$2"
    if [ -e "$directory" ]; then mv "$directory" "$directory.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"; fi
    save_output "$directory/run" echo "$1"
  fi
  save_output "$directory/machine" echo "$THIS_HOST"
  if [[ " $PLAN_RECORD_MACHINES " == *" $THIS_HOST "* ]]; then mkdir -p "$directory/shared"; fi
  for other in /var/backups/replank/*/run; do
    if [ "$other" != "$directory/run" ] && ! grep -qx ended "$other"; then echo ended >> "$other"; fi
  done
  machine_id
  echo
}

balancer_assert_responds() {
  local hosts host
  hosts=$(ss -ltn "sport = :$PLAN_BALANCER_PORT" | awk 'NR > 1 { sub(/:[0-9]+$/, "", $4); sub(/%.*/, "", $4); gsub(/[][]/, "", $4); print $4 }')
  [ -n "$hosts" ] || fail "$PLAN_BALANCER to listen on port $PLAN_BALANCER_PORT" 'no listener'
  while read -r host; do
    case $host in '*' | 0.0.0.0 | ::) host=$THIS_ADDRESS ;; esac
    holds_address "$host" || continue
    if [[ $host == *:* ]]; then host="[$host]"; fi
    api_assert_responds "https://$host:$PLAN_BALANCER_PORT"
    return
  done <<< "$hosts"
}

# bootstrap_revoke_token NAME: the token would let any machine join for the rest of its hour.
bootstrap_revoke_token() {
  local id ids
  ids=$(kube -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token --no-headers \
    -o custom-columns=NAME:.metadata.name,DESCRIPTION:.data.description |
    awk -v own="$(printf %s "replank $PLAN_MIGRATION $1" | base64 | tr -d '\n')" '$2 == own && sub(/^bootstrap-token-/, "") { print $1 }')
  for id in $ids; do kube -n kube-system delete secret "bootstrap-token-$id" --ignore-not-found; done
}

certificate_covers() {
  local check=-checkhost
  if [[ $1 == *:* || $1 =~ ^[0-9.]+$ ]]; then check=-checkip; fi
  [[ $(openssl x509 -noout "$check" "$1") == *'does match certificate'* ]]
}

# check_certificates: those of Kubernetes and etcd on this machine.
check_certificates() {
  local file found severity
  command -v openssl > /dev/null || return 0
  for file in "$PLAN_CERTIFICATES"/{,etcd/}*.crt /etc/kubernetes/ssl/*.crt /var/lib/kubelet/pki/kubelet-client-current.pem; do
    if [ ! -s "$file" ] || found=$(openssl x509 -noout -checkend 2592000 -in "$file" 2>&1); then continue; fi
    severity=problem
    if [[ $found == *'will expire'* ]] && openssl x509 -noout -checkend 172800 -in "$file" > /dev/null 2>&1; then severity=note; fi
    finding "$severity" "certificate/$THIS_HOST$file" \
      "expected 30 more days of validity, found $(openssl x509 -noout -enddate -in "$file" 2>&1 || true); renew it before the migration"
  done
}

check_programs() {
  local entry
  for entry in "$@"; do
    type -P "${entry%:*}" > /dev/null || finding problem "program/${entry%:*}" "expected ${entry%:*} in PATH, found none; install the package ${entry#*:}"
  done
}

check_selinux_boolean() {
  local found
  found=$(selinux_mode)
  if [ "$found" != Enforcing ]; then return; fi
  # A policy without the boolean does not confine the program.
  found=$(LC_ALL=C getsebool "$2" 2>&1) || [[ $found == *'Error getting active value'* ]] || fail "the SELinux boolean $2" "$found"
  if [[ $found != *' off' ]]; then return; fi
  finding problem "selinux/$THIS_HOST/$2" "expected SELinux to let $1 connect to the API, found $2 off; run: setsebool -P $2 on"
}

checksum() { sha256sum "${1:--}" | cut -d ' ' -f 1; }

cluster_assert_identity() {
  local found
  [ -e "$(record_directory)/cluster-uid" ] || return 0
  found=$(cluster_uid "$1") || exit
  cluster_compare_uid "$found"
}

cluster_assert_identity_if_ready() {
  local found
  [ -e "$(record_directory)/cluster-uid" ] || return 0
  if found=$(cluster_uid "$1" 2> /dev/null); then
    cluster_compare_uid "$found"
  elif (api_assert_ready "$1") 2> /dev/null; then
    cluster_assert_identity "$1"
  fi
}

cluster_compare_uid() {
  local noted
  noted=$(exec cat "$(record_directory)/cluster-uid") || exit 97
  if [ "$noted" = unknown ]; then save_output "$(record_directory)/cluster-uid" echo "$1"; return; fi
  [ "$1" = "$noted" ] || fail "the cluster of this run (UID $noted)" "another one (UID $1)" 'check the kubeconfig, its context and the network that you are in'
}

cluster_uid() {
  local uid namespace=kube-system
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then namespace=default; fi
  uid=$(kube_at "$1" get namespace "$namespace" -o jsonpath='{.metadata.uid}' < /dev/null) || fail "the UID of the namespace $namespace at $1" 'the error above'
  [[ $uid =~ ^[A-Za-z0-9-]+$ ]] || fail "the UID of the namespace $namespace at $1" "${uid:-none}"
  echo "$uid"
}

coalesce() {
  local directory=${REPLANK_SCRATCH:-/none}/wave key own began=$SECONDS
  if [ ! -d "$directory" ]; then "$@"; return "$?"; fi
  key=$directory/$(checksum <<< "$PLAN_API_SERVER $*") own=$key.$BASHPID.$RANDOM
  echo > "$own.request" || fail "space in $directory" 'none'
  until [ -e "$own.result" ]; do
    if turn_try "$key.lock"; then coalesce_run "$key" "$own" "$@" || return "$?"; else turn_pause "$began" "$key.lock"; fi
  done
  cat "$own.result" && rm -f "$own.result"
}

coalesce_run() {
  local request requests=("$1".*.request) status=0
  if [ -e "$2.result" ]; then rm -f "$1.lock"; return 0; fi
  ("${@:3}") > "$2.output" || status=$?
  for request in "${requests[@]}"; do
    if [ "$status" = 0 ]; then { ln -f "$2.output" "${request%.request}.result" && rm -f "$request"; } || status=$?; fi
  done
  rm -f "$2.output" "$2.request" "$1.lock"
  return "$status"
}

commit_file() {
  local new
  new=$(staged_path "$1")
  [ -L "$new" ] || sync "$new"
  mv -fT "$new" "$1"
}

configuration_archive() {
  local files status=0
  files=$(recipe_files "$1" | sed -n 's/^[a-z]* [0-9a-f]\{64\} [0-7]* //p'
    find -L /etc/{kubernetes,rancher,containerd,crio,cni,docker,etcd,keepalived,haproxy,nginx,crictl.yaml} /etc/{default,sysconfig}/{kubelet,k3s*} \
      /etc/systemd/system/{kubelet,k3s,containerd}* /var/lib/kubelet/{*.yaml,*.env} -path /etc/kubernetes/tmp -prune -o -type f -print 2> /dev/null || true)
  # tar exits with 1 if a file, such as a log, changes while it is read.
  sort -u <<< "$files" | sed '/^$/d; s|^/||' | tar -C / -czhf - --hard-dereference --no-unquote -T - || status=$?
  [ "$status" -le 1 ] || fail "an archive of the configuration of $THIS_HOST" 'the error above'
}

# configuration_check: of all machines that the plan resets.
configuration_check() { for_each_machine "steps/$PLAN_STEP/resets" configuration_check_machine; }

configuration_check_machine() {
  local role copied peers peer files
  read -r role copied peers <<< "$(models_entry resets "$1")"
  files=$(on_machine "$1" recipe_files "$role")
  files=$(awk -v copied="$copied" '$2 != "-" && (copied == "none" || $1 == "archived" || $1 == "specific" && copied != "all")' <<< "$files")
  for peer in $peers; do
    [ -n "$files" ] || return 0
    models_add_row "$peer"
    files=$(into_machine "$peer" configuration_lacking <<< "$files")
  done
  awk -v name="$1" 'NF {
    sub(/^[^\/]*/, ""); gsub(/ /, "?")
    print "note only-copy/" name $0, "no machine that stays or joins will have this file; the plan archives it on the workstation before the reset"
  }' <<< "$files" | report_findings
}

configuration_describe() {
  local units files
  units=$(k3s_units)
  if [ -n "$units" ] || [ -e /etc/kubernetes/kubelet.conf ]; then echo "role $1"; fi
  machine_networks
  files=$(recipe_files "$1")
  echo "$files"
  sed -n 's/^[a-z]* [0-9a-f]\{64\} [0-7]* //p' <<< "$files" | private_directories
  if [ -n "$PLAN_RECIPE_FACTS" ]; then "${PLAN_RECIPE_FACTS}_facts" "$1"; fi
  if grep -rqs kube-vip /etc/kubernetes/manifests "${PLAN_CERTIFICATES%/server/tls}/agent/pod-manifests"; then return; fi
  kube_vip_describe | sed -n 's/^interface /kube-vip-interface /p'
}

configuration_facts() {
  on_machine "$1" configuration_describe "$2" || exit
  kube get node "$1" --ignore-not-found -o go-template='{{range $key, $value := .metadata.labels}}label {{$key}}={{$value}}{{"\n"}}{{end}}
    {{- range .spec.taints}}taint {{.key}}={{or .value ""}}:{{.effect}}{{"\n"}}{{end}}'
}

configuration_file() { echo "$(record_directory)/configuration/$1.$2"; }

# configuration_forget NAMES: after a rollback the machine runs again, and its files may be edited.
configuration_forget() {
  local name
  for name in ${1//,/ }; do mark_restored "$(configuration_file "$name" facts)"; mark_restored "$(configuration_file "$name" tar.gz)"; done
}

configuration_lacking() {
  local kind sum mode path
  while read -r kind sum mode path; do
    if [ ! -f "$path" ] || { [ "$kind" != specific ] && [ "$(checksum "$path")" != "$sum" ]; }; then echo "$kind $sum $mode $path"; fi
  done
}

# configuration_save NAMES ROLE
configuration_save() {
  local name
  for name in ${1//,/ }; do
    save_once "$(configuration_file "$name" tar.gz)" on_machine "$name" configuration_archive "$2"
    tar -tzf "$(configuration_file "$name" tar.gz)" > /dev/null
    save_once "$(configuration_file "$name" facts)" configuration_facts "$name" "$2"
    echo "the configuration of $name is in $(configuration_file "$name" tar.gz)"
  done
}

copy_file() {
  local sum
  sum=$(on_machine "$1" checksum "$3")
  on_machine "$1" cat "$3" | into_machine "$2" write_file "${5:-$3}" root:root "$4" "$sum"
}

create_private_directories() {
  local kind owner mode directory
  while read -r kind owner mode directory; do
    if [ "$kind" != private ] || [[ $2 != "$directory"/* ]] || [ -e "$directory" ]; then continue; fi
    (umask 022; mkdir -p "${directory%/*}/")
    mkdir -m "$mode" "$directory"
    chown "$owner" "$directory" || echo "$directory belongs to $owner on the model, and to root here" >&2
  done <<< "$1"
}

delete_entry() {
  local mounts entry
  mounts=$(mount_table "$1" below)
  if [ -z "$mounts" ] && ! is_mount_point "$1"; then rm -rf -- "$1"; return; fi
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ ! -e "$entry" ] && [ ! -L "$entry" ]; then continue; fi
    if is_mount_point "$entry"; then echo "note: $entry is a mount, and is not deleted"; else delete_entry "$entry"; fi
  done
}

delete_temporary() { rm -rf -- "$1"; }

delete_tree() {
  local path parent
  for path in "$@"; do
    [[ $path == /?*/*[!/] && $path/ != */../* ]] || fail 'an absolute path of two parts or more to delete' "'$path'"
    if [ ! -e "$path" ] && [ ! -L "$path" ]; then continue; fi
    parent=$(readlink -f "${path%/*}")
    path=${parent%/}/${path##*/}
    if is_on_shared_storage "$path"; then echo "note: $path is on shared storage, and is not deleted"; continue; fi
    if [ -L "$path" ] && [ -d "$path" ]; then echo "note: $path was a link to $(readlink "$path"), which is not deleted"; fi
    delete_entry "$path"
  done
}

deletion_assert_safe() {
  local path real found
  for path in "$@"; do
    [ -e "$path" ] || continue
    real=$(readlink -f "$path")
    if is_on_shared_storage "$real"; then fail "$path, which is deleted, on a local disk" 'it on shared storage' 'unmount it first'; fi
    found=$(mount_table "$real" below |
      awk '$2 !~ /^(tmpfs|shm|overlay|nsfs|proc)$/ && $1 != "overlay" && $3 !~ /\/pods\/[0-9a-f-]+\/|\/plugins\/|\/overlay2$/ { print $2 " at " $3 }')
    [ -z "$found" ] || fail "no mount below $path, which is deleted" "$found" 'unmount it first'
  done
}

drain_for() { kube --request-timeout=0 drain "$1" --ignore-daemonsets --delete-emptydir-data --timeout="$2s"; }

drain_for_a_turn() {
  local began=$SECONDS errors status=0
  local timeout='context deadline|global timeout reached|^There are pending (pods|nodes)|^(pod.| )[^ ]*$|Waited .* client-side throttling'
  { errors=$(drain_for "$1" "$2" 2>&1 >&3); } 3>&1 || status=$((SECONDS - began >= $2 ? 75 : 1))
  if [ "$status" = 1 ]; then printf '%s\n' "$errors" >&2; else sed -E -e '/Internal error/b' -e "/^\$|$timeout/d" <<< "$errors" >&2; fi
  return "$status"
}

drain_in_turns() {
  local status deadline=$((SECONDS + $2))
  while :; do
    status=0
    in_turn drains "$((deadline - SECONDS))" drain_for_a_turn "$1" 60 || status=$?
    [ "$status" = 75 ] || return "$status"
    [ "$SECONDS" -lt "$deadline" ] || fail "a drained node $1 within $2 s" 'pods that are left' "see kubectl get pods -A --field-selector spec.nodeName=$1"
    echo "$1 still has pods; its drain continues after those of other workers"
    sleep 3
  done
}

# etcd_add_member NAME MEMBERS MEMBER_NAME [--learner]: does nothing if it is registered already. The v2 client has no option for the URL.
etcd_add_member() {
  local state option=--peer-urls= deadline=$((SECONDS + 120))
  [ "$PLAN_ETCD_CLIENT" = etcd ] || option=''
  while :; do
    state=$(etcd_member_state "$1" "$2")
    [ -z "$state" ] || break
    etcd_try_change "$deadline" "$2" add "${@:3}" "$option$(etcd_url "$1" "$PLAN_ETCD_PEER_PORT")"
  done
}

# etcd_assert_can_start PROGRAM: the data directory is empty, unless an earlier attempt of this step has started the member.
etcd_assert_can_start() {
  if "${PLAN_ETCD_RUNNER}_was_started"; then echo 'an earlier attempt of this step has started etcd'; return; fi
  etcd_assert_no_data
  assert_programs "$PLAN_ETCD_BIN/$1"
}

# etcd_assert_data_directory: the running member keeps its data where the spec has it.
etcd_assert_data_directory() {
  local pid
  pid=$("${PLAN_ETCD_RUNNER}_pid")
  etcd_assert_data_used_by "$pid" cluster.etcd.dataDir
}

etcd_assert_data_unused() {
  local link
  while IFS= read -r link; do
    if etcd_is_data_file "$link"; then
      fail "no process with data in $PLAN_ETCD_DATA_DIR" "$(tr '\0' ' ' < "${link%/fd/*}/cmdline" | cut -c 1-200)" 'nothing was deleted there'
    fi
  done <<< "$(find /proc/[0-9]*/fd \( -lname '*/member/wal/*' -o -lname '*/member/snap/db' \) 2> /dev/null || true)"
}

etcd_assert_data_used_by() {
  local link
  for link in "/proc/$1/fd/"*; do if etcd_is_data_file "$link"; then return; fi; done
  fail "the data of etcd in $PLAN_ETCD_DATA_DIR" 'no open file there' "set $2 in the spec"
}

# etcd_assert_flags [NAME=VALUE]...: the member runs with the flags that new members will get. After a recovery by hand, the running process
# still has force-new-cluster, which matters only at a start.
etcd_assert_flags() {
  local pid running files forced
  if [ -n "$PLAN_ETCD_MANIFEST" ]; then assert_files "$PLAN_ETCD_MANIFEST"; runtime_assert_responds; fi
  pid=$("${PLAN_ETCD_RUNNER}_pid")
  running=$(etcd_settings "$pid" | etcd_without_defaults | sed '/^force-new-cluster=/d')
  files=("$PLAN_ETCD_MANIFEST" {/usr/lib,/etc}/systemd/system/etcd.service{,.d/*} /etc/{default/etcd,etcd.env} "$(etcd_configuration_file "$pid")")
  forced=$({ grep -His -d skip '^[^#]*force.new.cluster' -- "${files[@]}" || true; } |
    awk -F : 'tolower($0) !~ /force.new.cluster[=:" \047]*false/ { print $1 }')
  [ -z "$forced" ] || fail 'no force-new-cluster in the configuration of etcd' "it in $forced" 'remove it: at its next start, etcd would drop all other members'
  assert_same_settings "etcd on $THIS_HOST" cluster.etcd.flags "$running" "$(printf '%s\n' "$@" | etcd_without_defaults)" "${files[@]}"
}

# etcd_assert_healthy MEMBERS [IGNORED]: the check before every membership change. The voters are of one cluster, healthy and without alarms.
etcd_assert_healthy() {
  local found
  etcd_assert_voters "$@"
  etcd_ctl "$1" endpoint health || fail "healthy etcd members on $1" 'the errors above'
  found=$(etcd_status_field "$1" ClusterID)
  [ "$(wc -w <<< "$found")" = 1 ] || fail 'one etcd cluster ID' "${found:-none}"
  found=$(etcd_ctl "$1" alarm list)
  [ -z "$found" ] || fail 'no etcd alarm' "$found" 'remove its cause, then run etcdctl alarm disarm'
}

etcd_assert_no_data() {
  local found
  [ -e "$PLAN_ETCD_DATA_DIR" ] || return 0
  found=$(find "$PLAN_ETCD_DATA_DIR/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank')
  [ -z "$found" ] || fail "an empty etcd data directory $PLAN_ETCD_DATA_DIR" "$found"
}

# etcd_assert_not_member NAME MEMBERS
etcd_assert_not_member() {
  local list
  list=$("${PLAN_ETCD_CLIENT}_members" "$2")
  case $list in
    '') fail 'the member list of etcd' 'no output' ;;
    *"//$(machine_host "$1"):$PLAN_ETCD_PEER_PORT"[!0-9]*) fail "$1 not to be an etcd member" 'it in the member list' ;;
  esac
}

# etcd_assert_registered MEMBERS NAME=PEER_URL...: new members are given these names and URLs.
etcd_assert_registered() {
  local member registered
  registered=$("${PLAN_ETCD_CLIENT}_members" "$1" | awk -F ', ' '{ print $3 "=" $4 }')
  for member in "${@:2}"; do
    grep -qxF -e "$member" <<< "$registered" ||
      fail "the etcd member $member" "$registered" 'correct cluster.etcd.memberNames, cluster.etcd.peerPort or the address in the spec'
  done
}

# etcd_assert_safe_version MEMBERS [accepted]: from etcd's CHANGELOG-3.5. 3.5.0 revives removed members (pull 13348); the spec can accept that risk.
# Up to 3.5.2 a killed member can lose writes (pull 13908). Up to 3.5.25 an upgrade to 3.6 can undo membership changes.
etcd_assert_safe_version() {
  local version versions
  versions=$(etcd_status_field "$1" Version)
  [ -n "$versions" ] || fail 'the etcd version in endpoint status' 'none'
  for version in $versions; do
    case $version in
      3.5.0 | 3.5.0[-+]*)
        [ -n "${2:-}" ] || fail 'an etcd version that does not revive removed members' "$version" 'upgrade to 3.5.3 or later first'
        echo "etcd $version can revive removed members when it restarts: check the member list after each restart" ;;
      3.5.[12] | 3.5.[12][-+]*) echo "etcd $version may lose writes of a member that is killed under load: upgrade it to 3.5.3 or later soon" ;;
      3.5.? | 3.5.1? | 3.5.2[0-5]) echo "upgrade etcd $version to 3.5.26 or later before 3.6, which may otherwise undo membership changes" ;;
    esac
  done
}

# etcd_assert_same_data MEMBERS: all have the same hash of their keys up to one revision.
etcd_assert_same_data() {
  local revision hashes
  revision=$(etcd_status_field "$1" Revision | sort -n | sed -n 1p)
  hashes=$(etcd_ctl "$1" endpoint hashkv --rev="$revision")
  echo "$hashes"
  [ "$(cut -d , -f 2 <<< "$hashes" | sort -u | wc -w)" = 1 ] || fail "one hash of all etcd members at revision $revision" 'the hashes above'
}

# etcd_assert_same_version MEMBER NAME MINIMUM PROGRAM ARGUMENT: on the workstation.
etcd_assert_same_version() {
  local theirs ours
  theirs=$(on_machine "$1" "$PLAN_ETCD_BIN/$4" "$5" | sed -n 1p)
  ours=$(on_machine "$2" "$PLAN_ETCD_BIN/$4" "$5" | sed -n 1p)
  [ "$theirs" = "$ours" ] || fail "$theirs on $2, as on $1" "$ours"
  is_at_least "${ours##* }" "$3" || fail "etcd $3 or later" "${ours##* }"
}

etcd_assert_snapshot() {
  local program=$PLAN_ETCD_BIN/etcdutl
  [ -x "$program" ] || program=$PLAN_ETCD_BIN/etcdctl
  ETCDCTL_API=3 "$program" snapshot status "$1" -w table | grep -A 3 'TOTAL KEYS' || fail "a valid snapshot in $1" 'the error above'
}

# etcd_assert_snapshot_fetched NAME [FILE]: on the workstation.
etcd_assert_snapshot_fetched() {
  local theirs ours
  theirs=$(on_machine "$1" checksum "$(backup_directory)/${2:-etcd-latest.db}")
  ours=$(checksum "$(record_directory)/${2:-etcd-latest.db}")
  [ "$theirs" = "$ours" ] || fail "the checksum $theirs for the copy of the snapshot" "$ours"
}

etcd_assert_snapshot_space() {
  local directory
  directory=$(backup_directory)
  while [ ! -d "$directory/" ]; do directory=${directory%/*}; done
  assert_free_space "$directory/" "$(($1 * $2 * 5 / 4 + 131072))" 'etcd snapshots'
}

# etcd_assert_snapshot_tool: from 3.6 on, `snapshot status` is only in etcdutl (CHANGELOG-3.6, pull 13809).
etcd_assert_snapshot_tool() {
  [ -x "$PLAN_ETCD_BIN/etcdutl" ] || grep -q 'snapshot status' <<< "$(ETCDCTL_API=3 "$PLAN_ETCD_BIN/etcdctl" help 2>&1)" ||
    fail 'a program that checks snapshots' 'none' "put etcdutl of the running etcd release into $PLAN_ETCD_BIN"
}

etcd_assert_voters() {
  local found
  found=$("${PLAN_ETCD_CLIENT}_members" "$1" |
    awk -F ', ' -v expected="$(etcd_urls "$1" "$PLAN_ETCD_PEER_PORT")" -v ignored=",$(etcd_urls "${2:-}" "$PLAN_ETCD_PEER_PORT")," '
      BEGIN { split(expected, list, ","); for (i in list) missing[list[i]] = 1 }
      !($4 in missing) { if (!index(ignored, "," $4 ",")) print "the unknown member " $1 " at " $4; next }
      $2 == "started" && NF == 5 { if (!is_old++) print "a member list without learners: plans need etcd and etcdctl 3.4 or later"; $6 = "false" }
      $2 != "started" || $6 != "false" { print "the " ($2 != "started" ? "unstarted member " : "learner ") $1 " at " $4 }
      { delete missing[$4] }
      END { for (url in missing) print "no member at " url }')
  [ -z "$found" ] || fail "the started etcd voters $1" "$found"
}

# etcd_assert_writable MEMBERS [IGNORED]: the check after every membership change. A member with a smaller quota raises its alarm at the first write,
# and etcd refuses the second.
etcd_assert_writable() {
  local key=replank/$PLAN_MIGRATION
  etcd_assert_healthy "$@"
  { etcd_ctl "$1" put "$key" "$PLAN_STEP" && etcd_ctl "$1" put "$key" "$PLAN_STEP" && etcd_ctl "$1" del "$key"; } > /dev/null ||
    fail 'etcd to accept writes' 'the error above'
  etcd_assert_healthy "$@" > /dev/null
}

# etcd_back_up: takes the snapshot at the start of a migration, and checks it.
etcd_back_up() {
  local file old
  file=$(backup_directory)/etcd-$(date -u +%Y%m%dT%H%M%SZ).db
  etcd_snapshot "$file"
  etcd_assert_snapshot "$file"
  ln -sfn "$file" "$(backup_directory)/etcd-latest.db"
  for old in "$(backup_directory)"/etcd-[0-9]*Z.db; do if [ "$old" != "$file" ]; then rm -f "$old"; fi; done
}

etcd_backup_program() {
  [ -e "$PLAN_ETCD_BIN/$1" ] || return 0
  if [ "$(checksum "$PLAN_ETCD_BIN/$1")" = "$2" ]; then echo same; else save_once "$(backup_directory)/$1.before" cat "$PLAN_ETCD_BIN/$1"; fi
}

# etcd_check_snapshot_space MEMBER NAMES: on the workstation. A member keeps the first snapshot and the newest, and writes the next beside them.
etcd_check_snapshot_space() {
  local size name
  size=$(on_machine "$1" etcd_database_size)
  assert_number "the size of the etcd database on $1" "$size"
  for name in ${2//,/ }; do soft with_prefix "on $name: " on_machine "$name" etcd_assert_snapshot_space "$size" 3; done
}

etcd_configuration_file() { process_flags "$1" | sed -n 's/^config-file=//p'; }

# etcd_copy_programs MEMBER NAME PROGRAM...: on the workstation.
etcd_copy_programs() {
  local program sum state
  for program in "${@:3}"; do
    sum=$(on_machine "$1" checksum "$PLAN_ETCD_BIN/$program")
    state=$(on_machine "$2" etcd_backup_program "$program" "$sum")
    [ "$state" = same ] || copy_file "$1" "$2" "$PLAN_ETCD_BIN/$program" 0755
  done
}

# etcd_create_data_directory
etcd_create_data_directory() { install -d -o "$PLAN_ETCD_USER" -g "$(id -gn "$PLAN_ETCD_USER")" -m 0700 "$PLAN_ETCD_DATA_DIR"; }

# etcd_ctl NAMES ARGUMENT...: etcdctl with these members as endpoints. It refuses an option that is also in its environment.
etcd_ctl() {
  local prefix='' options=(--command-timeout=10s "--endpoints=$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")")
  if [ -n "$PLAN_ETCD_CA" ]; then
    options+=("--cacert=$(etcd_file "$PLAN_ETCD_CA")" "--cert=$(etcd_file "$PLAN_ETCD_CLIENT_CERT")" "--key=$(etcd_file "$PLAN_ETCD_CLIENT_KEY")")
  fi
  if [ ! -e "$PLAN_ETCD_BIN/etcdctl" ]; then echo "expected etcdctl in $PLAN_ETCD_BIN, found none; copy it there from the release of the cluster" >&2; fi
  # Releases before 3.4 need the variable, and 3.6 warns about it at each call. etcdutl came with 3.5.
  if [ -e "$PLAN_ETCD_BIN/etcdutl" ]; then prefix=UNUSED_; fi
  env -i "${prefix}ETCDCTL_API=3" "$PLAN_ETCD_BIN/etcdctl" "${options[@]}" "${@:2}"
}

etcd_database_size() { if [ -e "$PLAN_ETCD_DATA_DIR/member/snap/db" ]; then du -kL "$PLAN_ETCD_DATA_DIR/member/snap/db" | cut -f 1; else echo 0; fi; }

etcd_delete_data() {
  etcd_assert_data_unused
  delete_tree "${PLAN_ETCD_DATA_DIR:?}/member"
}

# etcd_fetch_snapshot NAME [FILE]: on the workstation.
etcd_fetch_snapshot() { save_output "$(record_directory)/${2:-etcd-latest.db}" on_machine "$1" cat "$(backup_directory)/${2:-etcd-latest.db}"; }

etcd_file() { echo "${1//\{machine\}/$THIS_HOST}"; }

etcd_is_data_file() {
  local path
  path=$(readlink "$1") && [[ $path == */member/* ]] && [ "$1" -ef "$PLAN_ETCD_DATA_DIR/member/${path##*/member/}" ]
}

etcd_member_state() {
  local list
  list=$("${PLAN_ETCD_CLIENT}_members" "$2") || fail 'the member list of etcd' 'the error above'
  [ -n "$list" ] || fail 'the member list of etcd' 'no output'
  awk -F ', ' -v url="$(etcd_url "$1" "$PLAN_ETCD_PEER_PORT")" '$4 == url { print $1, $2, $6 }' <<< "$list"
}

etcd_members() { etcd_ctl "$1" member list; }

# etcd_move_leader NAME MEMBERS SUCCESSOR: moves the leadership away from NAME. Removing the leader stops all writes for about seven seconds.
etcd_move_leader() {
  local leader successor deadline=$((SECONDS + 60))
  while :; do
    leader=$({ etcd_ctl "$2,$1" endpoint status -w fields 2> /dev/null || true; } |
      awk -F ' : ' '/^"MemberID"/ { member = $2 } /^"Leader"/ { leader = $2 } /^"Endpoint"/ { gsub(/"/, "", $2); if (member "" == leader "") print $2 }')
    if [ -n "$leader" ] && [ "$leader" != "$(etcd_url "$1" "$PLAN_ETCD_CLIENT_PORT")" ]; then echo "the leader is $leader"; return; fi
    [ "$SECONDS" -lt "$deadline" ] || fail "another etcd leader than $1 within a minute" "${leader:-no leader}"
    successor=$(etcd_member_state "$3" "$2")
    if [ -n "$leader" ]; then etcd_ctl "$1" move-leader "${successor%% *}" || true; fi
    sleep 2
  done
}

# etcd_promote_member NAME MEMBERS: etcd refuses that until the learner has caught up.
etcd_promote_member() {
  local state deadline=$((SECONDS + 600))
  while :; do
    state=$(etcd_member_state "$1" "$2")
    case $state in
      *' started false') return 0 ;;
      *' started true') etcd_try_change "$deadline" "$2" promote "${state%% *}" ;;
      '') fail "the etcd member of $1" 'none' ;;
      *) [ "$SECONDS" -lt "$deadline" ] || fail "the etcd member of $1 to start within 10 minutes" "$state"; sleep 5 ;;
    esac
  done
}

# etcd_remove_member NAME MEMBERS: does nothing if it is removed already.
etcd_remove_member() {
  local state deadline=$((SECONDS + 120))
  while :; do
    state=$(etcd_member_state "$1" "$2")
    [ -n "$state" ] || break
    etcd_try_change "$deadline" "$2" remove "${state%% *}"
  done
  echo "$1 is not an etcd member"
}

# etcd_restore_programs: the rollback of etcd_copy_programs.
etcd_restore_programs() {
  local program backup
  for program in etcd etcdctl; do
    backup=$(backup_directory)/$program.before
    [ -e "$backup" ] || continue
    place_file "$backup" "$PLAN_ETCD_BIN/$program" 0755
    mark_restored "$backup"
  done
}

# etcd_service_assert_program: the program that new members get is the one that runs.
etcd_service_assert_program() {
  local pid running installed
  pid=$(etcd_service_pid)
  running=$("/proc/$pid/exe" --version | sed -n 1p)
  installed=$({ "$PLAN_ETCD_BIN/etcd" --version 2> /dev/null || true; } | sed -n 1p)
  [ "$running" = "$installed" ] || fail "$running in $PLAN_ETCD_BIN, as in the running $(readlink "/proc/$pid/exe")" "${installed:-no etcd}" \
    'set cluster.etcd.binaryDirectory in the spec, or restart a member that was upgraded'
}

# etcd_service_assert_program_unused MEMBER NAME: on the workstation.
etcd_service_assert_program_unused() {
  local sum users
  sum=$(on_machine "$1" checksum "$PLAN_ETCD_BIN/etcd")
  users=$(on_machine "$2" etcd_service_program_users "$sum")
  [ -z "$users" ] || fail "no other user of $PLAN_ETCD_BIN/etcd on $2, which gets another release" "$users" 'give them a program of their own'
}

# etcd_service_assert_replaceable: a unit from the spec would use the same data, as the same user, without drop-ins.
etcd_service_assert_replaceable() {
  local found
  etcd_assert_data_directory
  found=$(stat -c %U "$PLAN_ETCD_DATA_DIR/member")
  [ "$found" = "$PLAN_ETCD_USER" ] || fail "etcd data that belongs to $PLAN_ETCD_USER" "the owner $found"
  found=$(unit_property etcd DropInPaths)
  [ -z "$found" ] || fail 'no drop-ins for etcd.service' "$found"
}

# etcd_service_assert_unit: the unit is enabled, runs, and has the cluster state `existing`.
etcd_service_assert_unit() {
  local file
  file=$(unit_property etcd FragmentPath)
  grep -qE -e '-initial-cluster-state existing' "$file" || fail 'the cluster state existing in etcd.service' 'none'
  service_is_enabled etcd || fail 'etcd.service to be enabled' 'it disabled'
  unit_wait_active etcd 0
}

# etcd_service_backup_unit
etcd_service_backup_unit() {
  local file
  file=$(unit_property etcd FragmentPath)
  save_once "$(backup_directory)/etcd.service" cat "$file"
}

# etcd_service_enable_unit: nothing restarts.
etcd_service_enable_unit() { systemctl daemon-reload; systemctl reenable etcd; }

etcd_service_pid() { unit_pid etcd; }

etcd_service_program_users() {
  local program=$PLAN_ETCD_BIN/etcd own link
  if [ ! -e "$program" ] || [ "$(checksum "$program")" = "$1" ]; then return; fi
  own=$(unit_property etcd MainPID)
  for link in /proc/[0-9]*/exe; do
    if [ "$link" -ef "$program" ] && [ "$link" != "/proc/$own/exe" ]; then tr '\0' ' ' < "${link%exe}cmdline" | cut -c 1-200; fi
  done
  grep -lsE "(^|[^A-Za-z0-9_./-])$program([^A-Za-z0-9_./-]|\$)" {/etc,/usr/local/lib,/usr/lib,/lib}/systemd/system/*.service |
    grep -v '/etcd[.]service$' || true
}

# etcd_service_restore_unit
etcd_service_restore_unit() {
  [ -e "$(backup_directory)/etcd.service" ] || return 0
  place_file "$(backup_directory)/etcd.service" /etc/systemd/system/etcd.service 0644
  systemctl daemon-reload
  mark_restored "$(backup_directory)/etcd.service"
}

etcd_service_retire() {
  local unit directory
  install -d -m 0700 "$(backup_directory)"
  if unit_exists etcd; then
    unit=$(unit_property etcd FragmentPath)
    systemctl disable --now etcd || systemctl stop etcd
    mv --backup=numbered "$unit" "$(backup_directory)/etcd.service.$1"
  fi
  for directory in {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d; do
    if [ -d "$directory" ]; then mv -T --backup=numbered "$directory" "$(backup_directory)/etcd.service.d.$1"; fi
  done
  systemctl daemon-reload
}

# etcd_service_start
etcd_service_start() {
  systemctl daemon-reload
  systemctl enable etcd
  systemctl start --no-block etcd
  unit_wait_active etcd 120
}

etcd_service_undo_start() {
  if ! made_in_this_run /etc/systemd/system/etcd.service; then echo 'this step has started no etcd here: nothing is deleted'; return; fi
  systemctl disable --now etcd
  etcd_delete_data
  rm -f /etc/systemd/system/etcd.service
  systemctl daemon-reload
}

etcd_service_was_started() {
  local state
  made_in_this_run /etc/systemd/system/etcd.service || return 1
  state=$(unit_state etcd) || exit
  [[ $state == activ* ]]
}

# etcd_set_aside: stops an older etcd. Its data may be large, and is renamed on its own disk.
etcd_set_aside() {
  "${PLAN_ETCD_RUNNER}_retire" before-replank
  etcd_assert_data_unused
  if [ -e "$PLAN_ETCD_DATA_DIR/member" ]; then mv -T "$PLAN_ETCD_DATA_DIR/member" "$PLAN_ETCD_DATA_DIR/member.$(date -u +%Y%m%dT%H%M%SZ).before-replank"; fi
}

etcd_settings() {
  local file
  file=$(etcd_configuration_file "$1")
  if [ -n "$file" ]; then
    sed -n -E 's/[[:space:]]+#.*//; s/^([a-z][a-z0-9-]*):[[:space:]]+["\x27]?([^"\x27]*[^"\x27[:space:]])["\x27]?[[:space:]]*$/\1=\2/p' "/proc/$1/root$file"
    return
  fi
  {
    tr '\0' '\n' < "/proc/$1/environ" | awk '/^ETCD_[A-Z0-9_]*=[^-]/ && !/^[A-Z0-9_]*(PASSWORD|SECRET)/ {
      at = index($0, "="); name = tolower(substr($0, 6, at - 6)); gsub(/_/, "-", name); print name substr($0, at) }'
    process_flags "$1"
  } | awk -F = '{ last[$1] = $0 } END { for (name in last) print last[name] }'
}

# etcd_snapshot [FILE]: takes a snapshot from the member on this machine. Without FILE, it is the one before a membership change, and replaces the last.
etcd_snapshot() {
  local size old file=${1:-$(backup_directory)/etcd-before-${PLAN_STEP//\//.}.db}
  install -d -m 0700 "$(backup_directory)"
  rm -f "$(backup_directory)"/etcd-*.part
  size=$(etcd_database_size)
  etcd_assert_snapshot_space "$size" 1
  etcd_ctl "$THIS_HOST" --command-timeout=300s snapshot save "$file.part" || fail "an etcd snapshot in $file" 'the error above'
  chmod 0600 "$file.part"
  mv -f "$file.part" "$file"
  for old in "$(backup_directory)"/etcd-before-*.db; do if [ -z "${1:-}" ] && [ "$old" != "$file" ]; then rm -f "$old"; fi; done
}

etcd_status_field() { etcd_ctl "$1" endpoint status -w fields | awk -F ' : ' -v name="\"$2\"" '$1 == name { gsub(/"/, "", $2); print $2 }' | sort -u; }

etcd_try_change() {
  local message
  if message=$("${PLAN_ETCD_CLIENT}_ctl" "$2" member "${@:3}" 2>&1); then return; fi
  case $message in
    *'unhealthy cluster'* | *'member not found'* | *'in sync with leader'* | *'timed out'* | *'deadline exceeded'* | *misconfigured* | *timeout*)
      if [ "$SECONDS" -lt "$1" ]; then echo "waiting: ${message##*$'\n'}" >&2; sleep 5; return; fi ;;
  esac
  fail "etcd to accept member ${*:3}" "${message##*$'\n'}"
}

# etcd_undo_start MEMBERS: removes what this step has started in this run, and nothing else.
etcd_undo_start() {
  etcd_assert_not_member "$THIS_HOST" "$1"
  "${PLAN_ETCD_RUNNER}_undo_start"
}

# etcd_uninstall MEMBERS: a removed member that starts by accident can form a separate, empty cluster.
etcd_uninstall() {
  etcd_assert_not_member "$THIS_HOST" "$1"
  "${PLAN_ETCD_RUNNER}_retire" removed-by-replank
  etcd_delete_data
}

etcd_url() { echo "$PLAN_ETCD_SCHEME://$(machine_host "$1"):$2"; }

etcd_urls() {
  local name urls=''
  for name in ${1//,/ }; do urls+=,$(etcd_url "$name" "$2"); done
  echo "${urls#,}"
}

etcd_without_defaults() {
  awk -F = -v own=" $PLAN_ETCD_OWN_FLAGS " -v pod="$PLAN_ETCD_MANIFEST" '
    { sub(/=(True|TRUE)$/, "=true"); sub(/=(False|FALSE)$/, "=false") }
    !index(own, " " $1 " ") && !/^(enable-v2=false|metrics=basic)$/ && !(pod != "" && $0 == "listen-metrics-urls=http://127.0.0.1:2381")'
}

evicted_compare() {
  awk -v by="$3" '{ key = $1 " " $2 " " $3 } list == "pods" { ready[key]++ } list == "states" { wanted[key] = $4; if (by == "status") ready[key] = $5 }
    list == "before" { least = wanted[key] + 0 < $5 + 0 ? wanted[key] + 0 : $5 + 0 }
    list == "before" && ready[key] + 0 < least { print $2, $1 "/" $3 ":", ready[key] + 0, "of", least, "pods are Ready" }' \
    list=pods - list=states <(echo "$2") list=before <(echo "$1")
}

evicted_owners() {
  local name columns='NAMESPACE:.metadata.namespace,KIND:.metadata.ownerReferences[0].kind,OWNER:.metadata.ownerReferences[0].name'
  for name in ${1//,/ }; do
    kube get pods -A --field-selector="spec.nodeName=$name" --no-headers -o "custom-columns=$columns,HASH:.metadata.labels.pod-template-hash" || exit
  done | awk 'NF == 4 && $2 ~ /^(ReplicaSet|StatefulSet|ReplicationController)$/ && $3 ~ /^[a-z0-9.-]+$/ && !seen[$1, $2, $3]++ { print $1, $2, $3, $4 }'
}

evicted_ready_pods() {
  local query queries template='{{if and .metadata.ownerReferences (not .metadata.deletionTimestamp)}}{{$pod := .metadata}}{{range .status.conditions}}
    {{- if and (eq .type "Ready") (eq .status "True")}}{{with index $pod.ownerReferences 0}}{{$pod.namespace}} {{.kind}} {{.name}}{{"\n"}}
    {{- end}}{{end}}{{end}}{{end}}'
  queries=$(awk '$4 != "<none>" { hashes = hashes "," $4; next } !seen[$1]++ { print "namespaces/" $1 "/pods?labelSelector=!pod-template-hash" }
    END { if (hashes != "") print "pods?labelSelector=pod-template-hash+in+(" substr(hashes, 2) ")" }' <<< "$1")
  while read -r query; do pods_list "$query" "$template" < /dev/null || exit; done <<< "$queries"
}

evicted_states() {
  local columns=NAMESPACE:.metadata.namespace,KIND:.kind,NAME:.metadata.name,WANTED:.spec.replicas,READY:.status.readyReplicas
  [ -n "$1" ] || return 0
  awk '{ printf "{\"apiVersion\":\"%sv1\",\"kind\":\"%s\",\"metadata\":{\"namespace\":\"%s\",\"name\":\"%s\"}}\n", ($2 ~ /Set$/ ? "apps/" : ""), $2, $1, $3 }' \
    <<< "$1" | kube get -f - --ignore-not-found --no-headers -o "custom-columns=$columns"
}

evicted_unready() {
  local states missing
  states=$(evicted_states "$1") || exit
  missing=$(evicted_compare "$1" "$states" status < /dev/null) || exit
  if [ -n "$missing" ]; then echo "$missing"; else evicted_ready_pods "$1" | evicted_compare "$1" "$states" pods; fi
}

existing_paths() {
  local path
  for path in "$@"; do if [ -e "$path" ]; then echo "$path"; fi; done
}

fail() {
  echo "expected $1, found ${2//$'\n'/, }${3:+; $3}" >&2
  exit 97
}

fence_assert_no_response() {
  local address port open
  if grep -qsx 'its address belongs to another machine' "$(fence_file "$1")"; then return; fi
  address=$(machine_address "$1")
  open=$(for port in "${PLAN_MACHINES[$1]##* }" 10250 6443 2379 2380; do
    if tcp_connects "$address" "$port" 2> /dev/null; then echo "$port"; fi &
  done; wait)
  [ -z "$open" ] || fail "$1 to be off" "a response from $address at port $open"
  if address_responds "$address"; then fail "$1 to be off" "a response from $address to a ping"; fi
}

fence_file() { echo "$(record_directory)/$1.is-off"; }

fence_is_confirmed() { [ "$(head -n 1 "$(fence_file "$1")" 2> /dev/null || true)" = "$1" ]; }

fence_wait_for_confirmation() {
  local file
  file=$(fence_file "$1")
  (umask 077; mkdir -p "${file%/*}")
  if [ -n "$(find "$file" -mmin +10 2> /dev/null || true)" ]; then rm -f "$file"; fi
  echo "Make sure now that $1 ($(machine_address "$1")) is off and stays off:"
  echo '  * power it off at its management board or hypervisor and check the state there, or unplug it'
  echo '  * disable automatic power-on, and restarts by the hypervisor'
  echo '  * do not put its disk into another machine before it is wiped'
  printf 'Then, on this workstation, in another terminal:\n  echo %s > %q\n' "$1" "$file"
  printf "If another machine has its address now, confirm that too:\n  echo 'its address belongs to another machine' >> %q\n" "$file"
  wait_until 14400 5 fence_is_confirmed "$1" || fail 'a confirmation within 4 hours' 'none' 'run this step again'
}

finding() { soft report_findings <<< "$1 $2 ${3//$'\n'/, }"; }

findings_are_cleared() {
  local found
  found=$("$@") || exit
  findings_report_with_record <<< "$found"
}

findings_report_with_record() {
  local file more
  file=$(record_directory)/accepted-findings
  more=$({ cat "$file" 2> /dev/null || true; } | tr '\r\n' '  ')
  PLAN_ACCEPTED_FINDINGS="$PLAN_ACCEPTED_FINDINGS $more" report_findings ||
    fail 'no problem' 'those above' "repair each; or accept it under acceptFindings in the spec, and during a run with its name as a line of $file"
}

findings_wait() {
  if wait_until 30 1 findings_are_cleared "${@:2}" 2> /dev/null; then return; fi
  wait_until "$(($1 - 30))" 5 findings_are_cleared "${@:2}" 2>&1 | print_new_lines >&2 || exit 97
}

flatten_config() {
  awk -v ends="$1" '
    function flush() { if (pending != "") print path pending; pending = "" }
    function take() { gsub(/[ \t\r]+/, " ", text); sub(/^ /, "", text); sub(/ $/, "", text); if (text != "") { flush(); pending = text } text = "" }
    {
      for (i = 1; i <= length($0); i++) {
        c = substr($0, i, 1)
        if (quote != "") { if (c == quote) quote = ""; else text = text c; continue }
        if (ends == ";" ? c == "#" && text ~ /(^|[ \t])$/ : c ~ /[#!]/) break
        if (c == "\"" || c == "\047" && ends == ";") quote = c
        else if (c == "{" && text ~ /[$]$/ || c == "}" && text ~ /[$][{][^ ]*$/) text = text c
        else if (c == "{") { take(); above[++depth] = path; path = path pending "\t"; pending = ""; print path }
        else if (c == "}") { take(); flush(); if (depth) path = above[depth--] }
        else if (c == ends) { take(); flush() }
        else text = text c
      }
      if (ends == ";") text = text " "; else { quote = ""; take() }
    }
    END { take(); flush() }'
}

for_each_machine() {
  local name row rows entry running=() failed='' REPLANK_SSH_SOCKETS=${REPLANK_SSH_SOCKETS:-}
  mapfile -t rows < "$1"
  if [ "${#rows[@]}" -gt 32 ]; then REPLANK_SSH_SOCKETS=''; fi
  for row in ${rows[@]+"${rows[@]}"}; do
    read -r name row <<< "$row"
    case $name in '#'*) continue ;; esac
    PLAN_MACHINES["$name"]=$row
    with_prefix "on $name: " "$2" "$name" "${@:3}" < /dev/null &
    running+=("$! $name")
    if [ "${#running[@]}" -lt "${MACHINES_AT_ONCE:-8}" ]; then continue; fi
    wait "${running[0]% *}" || failed+=" ${running[0]#* }"
    running=("${running[@]:1}")
  done
  for entry in ${running[@]+"${running[@]}"}; do wait "${entry% *}" || failed+=" ${entry#* }"; done
  [ -z "$failed" ] || fail "$2 to succeed for all machines" "failures for$failed" 'see the messages above'
}

# handover_assert_done [retired]
handover_assert_done() {
  if "${PLAN_KEEPALIVED_RUNNER}_is_enabled" keepalived; then fail 'keepalived to be disabled' 'it enabled'; fi
  if [ -n "${1:-}" ]; then
    assert_ports_free "$PLAN_BALANCER_PORT"
  elif [ -n "$PLAN_BALANCER" ]; then
    "${PLAN_BALANCER_RUNNER}_runs" "$PLAN_BALANCER" || fail "$PLAN_BALANCER to run" 'it stopped'
  elif [ -n "$PLAN_API_UNIT" ]; then
    service_runs "$("${PLAN_API_UNIT}_unit")" || fail "$PLAN_API_UNIT to run" 'it stopped'
  else
    service_runs kubelet || api_assert_responds "$PLAN_VIP_LOCAL_URL"
  fi
}

# handover_assert_ready
handover_assert_ready() {
  if made_by_plan /etc/keepalived/check_apiserver.sh; then /etc/keepalived/check_apiserver.sh || fail 'check_apiserver.sh to succeed' 'a failure'; fi
  if [ -n "$PLAN_BALANCER_SERVERS" ]; then balancer_assert_responds; else api_assert_responds "$PLAN_VIP_LOCAL_URL"; fi
  keepalived_assert_no_fault
}

# handover_finish_rollback STAYING: on the workstation. When the step is repeated, another machine may be the holder.
handover_finish_rollback() {
  on_machines "$1" handover_restart_candidate
  mark_restored "$(record_file holder)"
}

handover_has_no_connections() { local found; found=$(ss -tn state established "sport = :$PLAN_BALANCER_PORT" | sed 1d) && [ -z "$found" ]; }

# handover_record_holder NAMES: on the workstation.
handover_record_holder() { save_once "$(record_file holder)" vip_assert_holder "$1"; }

handover_release() {
  local pid=0
  if [ -n "$PLAN_BALANCER" ]; then
    if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then pid=$(service_pid keepalived); fi
    "${PLAN_BALANCER_RUNNER}_kill" "$PLAN_BALANCER"
    wait_until 10 0.01 handover_has_no_connections || true
    if [ "$pid" -gt 1 ]; then kill -TERM "$pid" || true; fi
  elif [ -n "$PLAN_API_UNIT" ]; then
    systemctl stop "$("${PLAN_API_UNIT}_unit")"
  fi
  "${PLAN_KEEPALIVED_RUNNER}_stop" keepalived
}

handover_restart_candidate() {
  if [ -n "$PLAN_BALANCER" ]; then "${PLAN_BALANCER_RUNNER}_start" "$PLAN_BALANCER"; fi
  "${PLAN_KEEPALIVED_RUNNER}_start" keepalived
}

# handover_restore_candidate [COMMAND...]: an old configuration may begin as the holder for an instant, so the command that starts the load balancer
# runs only after keepalived has settled.
handover_restore_candidate() {
  if ! "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived; then
    if [ -n "$PLAN_BALANCER" ]; then "${PLAN_BALANCER_RUNNER}_kill" "$PLAN_BALANCER"; fi
    "${PLAN_KEEPALIVED_RUNNER}_start" keepalived
    keepalived_settle
  fi
  "${PLAN_KEEPALIVED_RUNNER}_enable" keepalived
  "$@"
  keepalived_assert_runs
}

# handover_return LEAVING STAYING: on the workstation. Gives the address back to its earlier holder, which must respond before it is released. With
# nopreempt, the first candidate that starts keeps it.
handover_return() {
  local holder
  [ -e "$(record_file holder)" ] || return 0
  holder=$(cat "$(record_file holder)")
  if [[ ,$1, != *",$holder,"* ]]; then echo "the address was on $holder, which stays"; return; fi
  on_machines "$1" true
  on_machines "$2" handover_step_back
  on_machine "$holder" handover_take_address
}

handover_start_api_unit() {
  if [ -z "$PLAN_BALANCER" ] && [ -n "$PLAN_API_UNIT" ]; then systemctl start --no-block "$("${PLAN_API_UNIT}_unit")"; fi
}

handover_step_back() {
  if holds_address "$PLAN_VIP"; then handover_release; else "${PLAN_KEEPALIVED_RUNNER}_stop" keepalived; fi
  handover_start_api_unit
}

# handover_stop_backup: the holder stops last.
handover_stop_backup() { holds_address "$PLAN_VIP" || "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived; }

# handover_stop_holder [COMMAND...]: the command retires the load balancer. Without one, it is started again.
handover_stop_holder() {
  if "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived; then handover_release; fi
  "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived
  handover_start_api_unit
  if [ "$#" -gt 0 ]; then "$@"; elif [ -n "$PLAN_BALANCER" ]; then "${PLAN_BALANCER_RUNNER}_enable" "$PLAN_BALANCER" restart; fi
}

handover_take_address() {
  "${PLAN_KEEPALIVED_RUNNER}_start" keepalived
  wait_until 10 0.2 holds_address "$PLAN_VIP" || true
}

has_backup() {
  if [ ! -e "$(backup_file "$1")" ]; then echo 'nothing to restore: the step stopped before it changed the files'; return 1; fi
  tar -tzf "$(backup_file "$1")" > /dev/null || fail "a readable archive in $(backup_file "$1")" 'a damaged one'
}

holds_address() {
  local found
  found=$(ip -o addr show to "$1") || fail 'the addresses of this machine' 'an error of ip'
  [ -n "$found" ]
}

home_move_kubeconfigs() {
  local file
  for file in /root/.kube/config /home/*/.kube/config; do
    if [ -L "$file" ] || ! grep -qsF -- "$1" "$file"; then continue; fi
    if [ "$(grep -c server: "$file" || true)" != 1 ]; then echo "$file stays, because it has other clusters too: remove this one from it"; continue; fi
    place_file "$file" "$(backup_directory)/kubeconfigs$file" 0600
    rm -f -- "$file"
    echo "moved: $file"
  done
}

# hosts_write_block [FILE]: replaces the block of this cluster in /etc/hosts with the file, or removes it.
# shellcheck disable=SC2016 # an awk program
hosts_write_block() {
  replace_file /etc/hosts awk -v mark="# replank $PLAN_CLUSTER: " '
    FILENAME != "/etc/hosts" { print; next } $0 == mark "begin" { skip = 1 } !skip { print } $0 == mark "end" { skip = 0 }' /etc/hosts ${1:+"$1"}
  rm -f /etc/hosts.replank
}

# images_check SERVER FILTER own|copied [ARCHIVE|DIRECTORY]...: on the workstation.
images_check() {
  local in_use
  if [ -n "${REPLANK_REHEARSAL:-}" ]; then echo 'a rehearsal has no images'; return; fi
  in_use=$(images_in_use)
  for_each_machine "steps/$PLAN_STEP/joining" images_report_machine "$1" "$in_use" "${@:2}" | sort | awk '
    !seen[$1, $4]++ && ++count[$1] <= 3 { names[$1] = names[$1] (count[$1] > 1 ? ", " : "") $4 }
    $2 == "Always" { is_pulled[$1] = 1 }
    END { for (image in names) print "problem image/" image, names[image] (count[image] > 3 ? " and more" : ""), "cannot get it: push it to your registry" \
      (image in is_pulled ? "; a pod has imagePullPolicy Always" : ", or load it there") }' | sort | report_findings
}

images_ctr() { if [ -S /run/k3s/containerd/containerd.sock ]; then /usr/local/bin/k3s ctr -n k8s.io "$@"; else ctr -n k8s.io "$@"; fi; }

images_in_full() {
  awk 'NF {
    if ($1 !~ /\//) $1 = "library/" $1
    if ($1 !~ /^([^\/]*[.:][^\/]*|localhost)\//) $1 = "docker.io/" $1
    if ($1 ~ /^docker[.]io\/[^\/]*$/) sub(/\//, "/library/", $1)
    if ($1 ~ /@/) sub(/:[^\/@]*@/, "@", $1); else if ($1 !~ /:[^\/]*$/) $1 = $1 ":latest"
    print
  }'
}

images_in_use() {
  local container='{{.image}} {{.imagePullPolicy}} {{or $pod.spec.nodeName "<none>"}} {{with $pod.metadata.ownerReferences}}{{(index . 0).kind}}
    {{- else}}<none>{{end}}{{"\n"}}{{end}}'
  pods_list 'pods?fieldSelector=status.phase!%3DSucceeded,status.phase!%3DFailed' \
    "{{\$pod := .}}{{range .spec.containers}}$container{{range .spec.initContainers}}$container" | images_in_full | sort -u
}

images_is_served() {
  local base status path=${1#*/} origin=${1%%/*}
  if [[ $path == *@* ]]; then path=${path/@//manifests/}; else path=${path%:*}/manifests/${path##*:}; fi
  for base in "${@:2}" "https://${origin/#docker.io/registry-1.docker.io}"; do
    if [[ $base != http* || $IMAGES_SILENT == *" $base "* ]]; then continue; fi
    if [[ $base == */v2* ]]; then status=${base%/}; else status=${base%/}/v2; fi
    status=$(images_status "$status/$path?ns=$origin")
    case $status in 0) IMAGES_SILENT+="$base " ;; 2?? | 401 | 403 | 429) return ;; 404) if [[ " $* " == *' rewrite: '* ]]; then return; fi ;; esac
  done
  return 1
}

images_list() {
  local images others helpers spec='.items[*].spec.jobTemplate.spec.template.spec' PLAN_API_SERVER=$1
  images=$(images_in_use)
  others=$(kube get cronjobs -A -o "jsonpath={$spec.containers[*].image} {$spec.initContainers[*].image}")
  helpers=$(kube get nodes -o 'jsonpath={.items[*].status.images[*].names[*]}' | tr ' ' '\n' | awk '/(pause|busybox)[^\/@]*$/')
  { cut -d ' ' -f 1 <<< "$images"; tr ' ' '\n' <<< "$others $helpers"; } | images_in_full | LC_ALL=C sort -u | awk -v form="${2:-}" '
    BEGIN { if (form == "hauler") print "apiVersion: content.hauler.cattle.io/v1\nkind: Images\nmetadata: {name: cluster}\nspec:\n  images:" }
    form != "skopeo" { print (form == "hauler" ? "    - name: \"" $0 "\"" : $0); next }
    {
      registry = substr($0, 1, index($0, "/") - 1); name = substr($0, length(registry) + 2); match(name, /@.*|:[^:]*$/)
      tag = substr(name, RSTART + 1); name = registry " " substr(name, 1, RSTART - 1)
      if (!(name in tags)) order[++count] = name
      tags[name] = tags[name] (tags[name] == "" ? "" : ", ") "\"" tag "\""
    }
    END { for (i = 1; i <= count; i++) {
      split(order[i], part, " "); if (part[1] != last) print "\"" (last = part[1]) "\":\n  images:"
      print "    \"" part[2] "\": [" tags[order[i]] "]"
    } }'
}

images_missing() {
  local kind word policy node present='' mirrors=() IMAGES_SILENT=' '
  if [ "$1" = kept ]; then present=$(images_present "${@:2}"); fi
  while read -r kind word policy node; do
    case $kind in
      unknown) echo "note: image/$THIS_HOST: CRI-O and the embedded registry of k3s are not checked" >&2; return ;;
      mirror) mirrors+=("$word") ;;
      proxy) export "${word%%=*}=${word#*=}" ;;
      image)
        if [ "$policy" != Always ] && grep -qxF "$word" <<< "$present"; then continue; fi
        command -v curl > /dev/null || { echo "note: image/$THIS_HOST: without curl, registries are not checked" >&2; return; }
        if [ "$policy" = Never ] || ! images_is_served "$word" ${mirrors[@]+"${mirrors[@]}"}; then echo "$word $policy $node"; fi ;;
    esac
  done
}

images_missing_on() {
  local settings sandboxes
  settings=$(on_machine "$IMAGES_SOURCE" images_settings)
  sandboxes=$(sed -n 's/^sandbox //p' <<< "$settings")
  if [ "$2 $IMAGES_DISK" = 'own kept' ]; then settings=$(on_machine "$1" images_settings); fi
  { echo "$settings"; images_in_full <<< "$sandboxes" | sed "s/.*/image & IfNotPresent $IMAGES_SOURCE/"; echo "$3"; } |
    into_machine "$1" images_missing "$IMAGES_DISK" "${@:4}"
}

images_needed() {
  local taints=''
  if [ "$IMAGES_ROLE" != worker ]; then taints=$(kube get node "$IMAGES_SOURCE" -o 'jsonpath={.spec.taints[*].key}'); fi
  awk -F '[ |]' -v source="$IMAGES_SOURCE" -v is_peer="$IMAGES_IS_PEER" -v taints="$taints" '
    list == "changes" { if ($1 == "drained" && (taints !~ /node-role/ || $2 == source)) drained[$2] = 1; next }
    ($4 == "Node" ? is_peer && $3 == source : $4 == "DaemonSet" ? $3 == source : $3 in drained) && !seen[$1, $2]++ { print "image", $1, $2, $3 }' \
    list=changes <(cat steps/10-prepare/workstation/node-changes 2> /dev/null || true) list=images - <<< "$1"
}

images_present() {
  local file
  {
    images_ctr images ls -q || docker images --format '{{.Repository}}:{{.Tag}}' || true
    for file in "$@"; do
      find -L "$file" -maxdepth 1 -type f -exec tar -xOf {} manifest.json index.json ';' | tr '"' '\n' || true
    done
  } 2> /dev/null | images_in_full
}

images_report_machine() {
  local needed
  images_select "$1" "$2"
  needed=$(images_needed "$3")
  images_missing_on "$1" "$5" "$needed" "${@:6}" | "$4" | sed "s/\$/ $1/"
}

images_select() {
  read -r IMAGES_ROLE IMAGES_SOURCE IMAGES_DISK <<< "$(models_entry joins "$1")"
  IMAGES_IS_PEER=yes
  if [ "$IMAGES_SOURCE" = - ]; then IMAGES_SOURCE=$2 IMAGES_IS_PEER=${IMAGES_ROLE/worker/}; fi
  models_add_row "$IMAGES_SOURCE"
}

images_settings() {
  local process files=(/etc/rancher/k3s/registries.yaml /etc/containerd/{config.toml,certs.d/*/hosts.toml} /etc/docker/daemon.json)
  { cat "${files[@]}" 2> /dev/null || true; } | sed -nE '/^ *#/d; s/^ *rewrite.*/rewrite:/; p' |
    { grep -oE "https?://[^]\"', ]+|^rewrite:" || true; } | sort -u | sed 's/^/mirror /'
  if [ -S /var/run/crio/crio.sock ] || grep -qs '127[.]0[.]0[.]1' /var/lib/rancher/k3s/agent/etc/containerd/certs.d/*/hosts.toml; then echo unknown; fi
  for process in $(grep -lsxE 'containerd|dockerd' /proc/[0-9]*/comm || true); do
    tr '\0' '\n' < "${process%comm}environ" | awk 'tolower($0) ~ /^(https?|no)_proxy=/ { print "proxy", $0 }'
  done
  { images_ctr containers ls 2> /dev/null || true; } | awk '$2 ~ /pause|sandbox/ && !seen[$2]++ { print "sandbox", $2 }'
}

images_status() {
  local head realm token types=application/vnd.oci.image.index.v1+json,application/vnd.oci.image.manifest.v1+json
  local options=(--globoff --silent --insecure --location --connect-timeout 5 --max-time 30)
  types+=,application/vnd.docker.distribution.manifest.list.v2+json,application/vnd.docker.distribution.manifest.v2+json
  head=$(curl "${options[@]}" --head -H "Accept: $types" "$1") || head=''
  realm=$(tr -d '"\r' <<< "$head" | sed -nE '/^[Ww]{3}-[Aa]uthenticate: Bearer realm=http/{ s/.*realm=//; s/,/?/; s/,/\&/g; p; }')
  if [ -n "$realm" ] && token=$(curl "${options[@]}" "$realm" | sed -nE 's/.*"(access_)?token" *: *"([^"]*)".*/\2/p'); then
    head=$(curl "${options[@]}" --head -H "Accept: $types" -H "Authorization: Bearer $token" "$1") || head=''
  fi
  awk '/^HTTP\// && !/Connection established/ { status = $2 } END { print status + 0 }' <<< "$head"
}

in_turn() {
  local TURN='' lock locks=("$REPLANK_SCRATCH/turns/$1".{1..8}) began=$SECONDS status=0
  case $1 in queries) locks=("${locks[@]:0:6}") ;; lists) locks=("${locks[@]:0:2}") ;; esac
  until [ -n "$TURN" ]; do
    for lock in "${locks[@]}"; do if turn_try "$lock"; then TURN=$lock; break 2; fi; done
    if [ "$((SECONDS - began))" -ge "$2" ]; then TURN=$lock.none; else turn_pause "$began" "${locks[@]}"; fi
  done
  ("${@:3}") || status=$?
  rm -f "$TURN"
  return "$status"
}

# install_file FILE MACHINE PATH OWNER MODE: copies a file of this step to a machine.
install_file() {
  local file="steps/$PLAN_STEP/$1" sum
  sum=$(checksum "$file")
  into_machine "$2" write_file "$3" "$4" "$5" "$sum" < "$file"
}

install_text() { printf '%s\n' "$3" | into_machine "$1" write_file "$2" root:root 0600 "$(printf '%s\n' "$3" | checksum)"; }

into_machine() (
  local identity script
  identity=$(machine_identity "$1") || exit
  script=$(link_call "$1" machine_serve "${REPLANK_ATTEMPT:-$HOSTNAME.$$}" "$identity" "$(print_words "${@:2}")") || exit
  machine_run_script "$1" "$2" machine_send "$script"
)

is_at_least() { [ "$(printf '%s\n' "$1" "$2" | sort -V | sed -n 1p)" = "$2" ]; }

is_mount_point() {
  local found parent
  found=$(mount_table "$1" above) && parent=$(mount_table "${1%/*}" above) || exit
  [ "${found##* }" != "${parent##* }" ]
}

is_on_shared_storage() {
  local found type source point
  found=$(mount_table "$1" above) || exit
  read -r type source point <<< "$found"
  [ "${point:-/}" != / ] && [[ ! $type =~ ^(ext[234]|xfs|btrfs|zfs|f2fs|bcachefs|jfs|reiserfs|overlay|tmpfs|ramfs)$ || $source =~ ^(//|[^/]*:) ]]
}

is_workstation() {
  command -v ip > /dev/null && holds_address "$(machine_address "$1")" || return 1
  echo "$1 is the workstation: after the migration, delete ~/.kube/config, /var/backups/replank and $(record_directory), which contain keys"
}

k3s_accept_token() {
  local file new=$PLAN_K3S_TOKEN_FILE.new
  for file in "$PLAN_K3S_TOKEN_FILE" "$PLAN_K3S_DATA_DIR/server/token"; do
    if [ "$1" = k3s ] && [ -s "$file" ] && [ "$(sed 's/.*://' "$file")" != "$(sed 's/.*://' "$new")" ]; then
      rm -f "$new"
      fail "the token of the cluster in $file" 'another one' 'this server would not start'
    fi
  done
  if [ -s "$PLAN_K3S_TOKEN_FILE" ]; then rm -f "$new"; else mv -f "$new" "$PLAN_K3S_TOKEN_FILE"; fi
}

k3s_archive() { recipe_archive "$PLAN_K3S_DATA_DIR"/server/{token,tls,cred} "$(k3s_unit_file k3s)"{,.env} /etc/rancher; }

# k3s_assert_backup NAME: on the workstation.
k3s_assert_backup() {
  local name paths
  paths=$(tar -tzf "$(record_directory)/$1.tar.gz")
  for name in server/token server/tls/ server/cred/ '[^/]*[.]service'; do
    grep -q "/$name\$" <<< "$paths" || fail "$name in the backup of $1" 'no such path'
  done
}

# k3s_assert_cluster_version: on the workstation.
k3s_assert_cluster_version() {
  local found
  found=$(kube get nodes --no-headers -o custom-columns=VERSION:.status.nodeInfo.kubeletVersion | sort -u)
  grep -qxF "$PLAN_K3S_VERSION" <<< "$found" || fail "nodes with $PLAN_K3S_VERSION" "$found"
}

k3s_assert_config_is_replaceable() {
  local variables
  variables=$(k3s_variables "$1")
  if [ "$(k3s_unit "$1")" != "$1" ] && grep -q '^K3S_CONFIG_FILE=' <<< "$variables"; then
    fail 'k3s to read /etc/rancher/k3s/config.yaml, which the plan writes' 'K3S_CONFIG_FILE in its unit' 'move the file there, and remove the variable'
  fi
}

# k3s_assert_datastore MEMBERS
k3s_assert_datastore() {
  local file
  assert_reaches_machines "$1" "$PLAN_ETCD_CLIENT_PORT"
  for file in $PLAN_ETCD_CA $PLAN_ETCD_CLIENT_CERT $PLAN_ETCD_CLIENT_KEY; do assert_files "$(etcd_file "$file")"; done
  k3s_assert_no_etcd_data
}

k3s_assert_disks_remount() {
  local device disk
  grep -qsE '^ *do_unmount.*(/var/lib/rancher/k3s|K3S_DATA_DIR)' /usr/local/bin/k3s-killall.sh || return 0
  while read -r device disk _; do
    if [[ $device != /dev/* || $disk/ != /var/lib/rancher/k3s/* ]]; then continue; fi
    [ -e "/etc/systemd/system/$(systemd-escape -p --suffix=mount "$disk")" ] || awk -v disk="$disk" '$2 == disk { found = 1 } END { exit !found }' /etc/fstab ||
      fail "a line in /etc/fstab for $disk, which k3s-killall.sh unmounts" 'none'
  done < /proc/self/mounts
}

k3s_assert_external_etcd() {
  case $1 in
    http://* | https://*) ;;
    '') fail "a datastore-endpoint on $THIS_HOST" 'none, so SQLite or embedded etcd' 'the spec has datastore: external' ;;
    *) fail "etcd as the datastore of $THIS_HOST" "${1%%:*}" 'plans support only etcd and SQLite' ;;
  esac
}

k3s_assert_install_script() {
  [ -n "$PLAN_K3S_INSTALL_SCRIPT" ] || return 0
  assert_files "$PLAN_K3S_INSTALL_SCRIPT"
  bash -n "$PLAN_K3S_INSTALL_SCRIPT" || fail "a shell script in $PLAN_K3S_INSTALL_SCRIPT" 'the errors above'
}

k3s_assert_join_address() {
  local host=${1#*://} port known
  [ -n "$host" ] || return 0
  host=${host%%/*}
  port=${host##*:}
  case $port in *[!0-9]* | '') port=443 ;; *) host=${host%:*} ;; esac
  host=${host#[} host=${host%]}
  for known in $2 localhost 127.0.0.1 ::1; do case $host in "$known" | "$known".*) return 0 ;; esac; done
  if tcp_connects "$host" "$port" 2> /dev/null; then fail "$THIS_HOST to join at an address of the spec" "$1" "$3"; fi
}

# k3s_assert_killall_is_safe: k3s-killall.sh stops every unit called k3s*, and removes the network of every container that uses CNI.
k3s_assert_killall_is_safe() {
  local unit others own
  own=$(k3s_units | cut -d ' ' -f 3)
  for unit in /etc/systemd/system/k3s*.service $own; do
    case ${unit##*/} in k3s.service | k3s-agent.service | 'k3s*.service') continue ;; esac
    if [ "$unit" -ef "$own" ]; then continue; fi
    if service_runs "${unit##*/}"; then
      fail 'no other unit that k3s-killall.sh would stop' "${unit##*/}" 'stop or rename it; if it is the unit of this node, delete the other units of k3s'
    fi
  done
  others=$(ps -eo args= | awk '/^[^ ]*containerd-shim/ && !/\/run\/k3s\// && !/-namespace moby/')
  [ -z "$others" ] || fail 'no other containers whose network k3s-killall.sh would remove' "$others" 'stop or move them first'
  k3s_assert_disks_remount
  deletion_assert_safe /var/lib/cni
  if [[ $PLAN_ETCD_DATA_DIR != */var/lib/rancher/k3s/* && $(readlink -f "$PLAN_ETCD_DATA_DIR" || true) == /var/lib/rancher/k3s/* ]]; then
    fail 'the data of etcd outside of /var/lib/rancher/k3s, which is deleted' "$PLAN_ETCD_DATA_DIR linked into it" 'move it first'
  fi
}

# k3s_assert_media BINARY [IMAGE]...
k3s_assert_media() {
  local route
  soft assert_files "$@"
  k3s_assert_install_script
  route=$(ip -4 route show default)
  [ -n "$route" ] || route=$(ip -6 route show default)
  [ -n "$route" ] || fail 'a default route, which k3s needs' 'none'
  if [ -n "$PLAN_K3S_DOCKER" ]; then docker info > /dev/null || fail 'a response of docker' 'the error above'; fi
}

k3s_assert_no_etcd_data() { [ ! -e "$PLAN_K3S_DATA_DIR/server/db/etcd" ] || fail "no $PLAN_K3S_DATA_DIR/server/db/etcd" 'data of an older cluster'; }

# k3s_assert_reconfigurable
k3s_assert_reconfigurable() { k3s_assert_install_script; k3s_assert_version; }

k3s_assert_registry_files() {
  local file files
  [ -s /etc/rancher/k3s/registries.yaml ] || return 0
  files=$(awk '$1 ~ /^"?(ca|cert|key)_file"?:$/ { gsub(/["\047\r]/, "", $2); print $2 }' /etc/rancher/k3s/registries.yaml)
  for file in $files; do [ -s "$file" ] || fail "the file $file, which registries.yaml names" 'none' 'copy it from another node'; done
}

# k3s_assert_selinux_like NAME ROLE SERVER: on the workstation.
k3s_assert_selinux_like() {
  local ours
  model_select "$@"
  ours=$(on_machine "$1" k3s_selinux_state)
  [ "$(model_fact selinux) $ours" != 'installed missing' ] || fail "the package k3s-selinux on $1, as on $MODEL" 'none' 'install it, and run this step again'
}

# k3s_assert_settings NAME UNIT [leaves|joins]: on the workstation.
k3s_assert_settings() { into_machine "$1" k3s_compare_settings "${@:2}" < steps/20-back-up/control-plane/k3s-settings; }

k3s_assert_sqlite() {
  local db=$PLAN_K3S_DATA_DIR/server/db endpoint
  endpoint=$(k3s_running_setting k3s datastore-endpoint)
  [ -z "$endpoint" ] || fail "SQLite on $THIS_HOST" 'a datastore-endpoint' 'correct datastore in the spec'
  [ ! -d "$db/etcd/member" ] || fail "SQLite on $THIS_HOST" "etcd data in $db/etcd" 'write datastore: embedded'
  assert_files "$db/state.db"
}

k3s_assert_stopped() {
  local units
  read -r -a units <<< "$(k3s_units | cut -d ' ' -f 1 | tr '\n' ' ')"
  units_assert_stopped ${units[@]+"${units[@]}"}
}

k3s_assert_unit() {
  local unit other
  unit=$(k3s_unit "$1")
  unit_exists "$unit" || fail "a unit that runs k3s as $([ "$1" = k3s ] && echo a server || echo an agent)" 'none' 'check the role of the machine in the spec'
  for other in $(k3s_units | cut -d ' ' -f 1); do
    if [ "$other" != "$unit" ] && { service_runs "$other" || service_is_enabled "$other"; }; then
      fail 'one unit that runs k3s' "$unit and $other" 'delete the file of the one that is not used'
    fi
  done
}

k3s_assert_version() {
  local found
  found=$(/usr/local/bin/k3s --version)
  [[ $found == *"$PLAN_K3S_VERSION"* ]] || fail "k3s $PLAN_K3S_VERSION" "$found"
}

# k3s_back_up NAME: on the workstation.
k3s_back_up() { save_output "$(record_directory)/$1.tar.gz" on_machine "$1" k3s_archive; }

# k3s_backup_configuration UNIT
k3s_backup_configuration() { backup_paths tar.gz "$(k3s_unit_file "$1")"{,.env} /etc/rancher; }

k3s_canonical() {
  awk -v name="$THIS_HOST" -v address="$THIS_ADDRESS" -v mode="$1" -v copies_secrets="$PLAN_K3S_COPIES_SECRETS" '
    BEGIN {
      split("c config d data-dir i node-ip l log o write-kubeconfig s server t token no-deploy disable " \
        "kube-controller-arg kube-controller-manager-arg kube-cloud-controller-arg kube-cloud-controller-manager-arg", words, " ")
      for (i = 1; i in words; i += 2) long[words[i]] = words[i + 1]
    }
    function emit(value) {
      if (key == "node-ip" && value == address) return
      if (key == "tls-san" && (value == address || value == name || value ~ /^(localhost|127[.]0[.]0[.]1|::1)$/)) return
      if (key == "advertise-address" && value == address && !("node-external-ip" in all)) return
      if (key == "https-listen-port" && value == 6443) return
      if (key == "data-dir") { sub(/\/+$/, "", value); if (value == "/var/lib/rancher/k3s") return }
      if (key == "disable-selinux" && value == "true") return
      if (key == "no-flannel" && value == "true") { key = "flannel-backend"; value = "none" }
      if (value == "" || value == "false" && key != "tls-san-security" || value == "true" && key == "tls-san-security") return
      if (key ~ /^(agent-token|etcd-s3-(access-key|secret-key|session-token))$/) { if (copies_secrets) return; value = "(not shown; this plan cannot copy it)" }
      if (key == "vpn-auth") value = "(not shown; move it into a file, and name that as vpn-auth-file)"
      if (key == "write-kubeconfig-mode") sub(/^0+/, "", value)
      if (key ~ /-arg$/) { sub(/^--?/, "", value); if (value !~ /=/) value = value "=true" }
      print key "=" value own()
    }
    # In serverConfig or agentConfig, such a key would give the value to all machines of the role.
    function own() {
      if (key ~ /^(with-node-id|container-runtime-endpoint|disable-(apiserver|agent|etcd))$/) return " (no plan supports this setting)"
      if (key == "node-ip" && !index(all[key], address)) return " (its `address` in the spec is " address ")"
      if (key !~ /^(bind-address|advertise-address|node-(ip|external-ip|internal-dns|external-dns))$/) return ""
      return " (if only this machine has it: `machineConfig`, under " name ")"
    }
    /^!/ { print substr($0, 3); next }
    !/=/ { next }
    {
      key = value = $0
      sub(/=.*/, "", key); sub(/^[^=]*=/, "", value)
      if (key in long) key = long[key]
      is_list = key ~ /-arg$|^(disable|tls-san|cluster-cidr|service-cidr|cluster-dns|node-(ip|external-ip|internal-dns|external-dns|label|taint))$/
      all[key] = is_list && key in all ? all[key] "\n" value : value
    }
    END {
      for (key in all) {
        if (key ~ /^(config|datastore-endpoint|server|token|token-file|cluster-secret|cluster-init|node-name)$/) continue
        is_address = key ~ /^(node-(ip|external-ip|internal-dns|external-dns)|advertise-address|bind-address)$/
        if (mode ~ /^(leaves|replaced)$/ && (is_address || key ~ /^(lb-server-port|write-kubeconfig.*)$/)) continue
        if (mode == "leaves" && key ~ /^(node-.*|flannel-iface)$/) continue
        if (mode == "moves" && is_address) { if (key ~ /external/) print key "=(its own value)" own(); continue }
        n = split(all[key], values, key ~ /-arg$/ ? "\n" : "[\n,][ ]*")
        if (key !~ /^(disable|tls-san|.*-cidr|cluster-dns|node-.*|.*-arg)$/) { n = 1; values[1] = all[key] }
        for (i = 1; i <= n; i++) emit(values[i])
      }
    }'
}

# k3s_clean_up [FILE]...: keeps these files, which the machine needs when it joins again.
k3s_clean_up() {
  local kept archive=/var/lib/replank-kept.tar
  k3s_assert_stopped
  mapfile -t kept < <(existing_paths "$@")
  if [ "${#kept[@]}" -gt 0 ] && [ ! -e "$archive" ]; then save_output "$archive" tar -cPf - "${kept[@]}"; fi
  k3s_uninstall
  if [ -e "$archive" ]; then tar -xPf "$archive"; rm "$archive"; fi
  rm -f -- "$PLAN_K3S_TOKEN_FILE"
  if [ -n "$PLAN_K3S_DOCKER" ]; then k3s_remove_docker_containers; fi
}

k3s_compare_settings() {
  local expected settings file running planned mode role=agent advice='if it is a load balancer, write it under loadBalancer of k3s'
  if [ "$1" = k3s ]; then role=server; else advice+='; if it is a server, write it as source.joinAddress'; fi
  expected=$(cat)
  mode=$(awk -v name="$THIS_HOST" '$1 == "mode" && $2 == name { print $3 }' <<< "$expected")
  mode=${mode:-${2:-}} mode=${mode/#model/replaced}
  k3s_assert_unit "$1"
  file=$(k3s_config_file "$1")
  settings=$(k3s_running_settings "$1")
  running=$(k3s_canonical "$mode" <<< "$settings")
  [ "${2:-}" = model ] ||
    k3s_assert_join_address "$(sed -n 's/^\(server\|s\)=//p' <<< "$settings" | tail -n 1)" "$(sed -n "s/^$role-joins //p" <<< "$expected")" "$advice"
  if [ "${2:-}" = joins ]; then return; fi
  if [ -z "${2:-}" ]; then k3s_assert_config_is_replaceable "$1"; fi
  if [ "$1" = k3s ] && grep -qx 'datastore external' <<< "$expected"; then
    k3s_assert_external_etcd "$(sed -n 's/^datastore-endpoint=//p' <<< "$settings" | tail -n 1)"
  fi
  if [ "$1" = k3s ] && grep -qx 'datastore sqlite' <<< "$expected"; then k3s_assert_sqlite; fi
  planned=$(awk -v role="$role" -v name="$THIS_HOST" '
    $1 == "machine" && $2 == name { sub(/^[^ ]* [^ ]* /, ""); print; sub(/=.*/, ""); replaced[$0] = 1; next }
    $1 == role { sub(/^[^ ]* /, ""); key = $0; sub(/=.*/, "", key); if (!(key in replaced)) print }' <<< "$expected" | k3s_canonical "$mode")
  if [ "$1" = k3s ]; then running+=$'\n'$(grep '^tls-san=' <<< "$planned" || true); fi
  assert_same_settings "k3s on $THIS_HOST" "${role}Config" "$running" "$planned" "$file"{,.d/*} "$(k3s_unit_file "$1")"{,.env,.d/*}
}

k3s_config_file() {
  { k3s_variables "$1" | k3s_variables_as_settings; k3s_unit_settings "$1" arguments; echo config=/etc/rancher/k3s/config.yaml; } |
    sed -n 's/^\(config\|c\)=//p' | sed -n 1p
}

k3s_copy_secret_settings() {
  local settings
  [ -n "$PLAN_K3S_COPIES_SECRETS" ] || return 0
  settings=$(on_machine "$2" k3s_secret_settings)
  [ -n "$settings" ] || settings=$(on_machine "$1" k3s_secret_settings)
  if [ -n "$settings" ]; then install_text "$2" /etc/rancher/k3s/config.yaml.d/replank-secrets.yaml "$settings"; fi
}

# k3s_copy_skip_files SERVER NAME: on the workstation. Without them, the new server would deploy the disabled components.
k3s_copy_skip_files() {
  local found files
  found=$(on_machine "$1" find "$PLAN_K3S_DATA_DIR/server" -maxdepth 3 -path '*/manifests/*.skip')
  [ -n "$found" ] || return 0
  mapfile -t files <<< "$found"
  on_machine "$2" k3s_create_skip_files "${files[@]}"
}

k3s_create_skip_files() {
  local file
  install -d -m 0700 "$PLAN_K3S_DATA_DIR/server"
  for file in "$@"; do mkdir -p "$(dirname "$file")"; install -m 0600 /dev/null "$file"; done
}

k3s_create_token() {
  local token
  token=$(KUBECONFIG=$PLAN_K3S_DATA_DIR/server/cred/admin.kubeconfig /usr/local/bin/k3s token create --data-dir "$PLAN_K3S_DATA_DIR" --ttl 1h \
    --description "replank $PLAN_MIGRATION $1")
  k3s_is_bootstrap_token "$token" || fail 'a bootstrap token from k3s' 'another output'
  echo "$token"
}

k3s_delete_bootstrap_token() {
  if [ -s "$PLAN_K3S_TOKEN_FILE" ] && k3s_is_bootstrap_token "$(cat "$PLAN_K3S_TOKEN_FILE")"; then rm -f "$PLAN_K3S_TOKEN_FILE"; fi
}

k3s_delete_data() {
  local signs=("$1"/{server/token,agent/client-ca.crt,agent/etc/k3s-agent-load-balancer.json,.replank-deleting})
  if [[ $1 != /?* ]] || [ ! -d "$1" ]; then return; fi
  if [ "$1" != /var/lib/rancher/k3s ] && [ -z "$(existing_paths "${signs[@]}")" ]; then return; fi
  : > "$1/.replank-deleting"
  k3s_delete_server_data "$1"
  delete_tree "$1/agent"
  if [ "$1" = /var/lib/rancher/k3s ] || [ -e "$1/data/.lock" ]; then delete_tree "$1/data"; fi
  rm -f "$1/.replank-deleting"
}

k3s_delete_server_data() { delete_tree "$1"/server/{db/etcd,db/state.db*,db,tls,cred,token} "$1/server"; }

k3s_environment_files() {
  local unit
  unit=$(k3s_unit "$1")
  {
    printf '%s\n' "/etc/default/$unit" "/etc/sysconfig/$unit" "/etc/systemd/system/$unit.service.env"
    systemctl cat "$unit" | sed -n "s/%N/$unit/g; s/%n/$unit.service/g; s/^EnvironmentFile=-\?//p"
  } | awk '!seen[$0]++'
}

k3s_facts() {
  local token
  echo "selinux $(k3s_selinux_state)"
  [ "$1" = worker ] || return 0
  token=$(k3s_own_token)
  if [ -z "$token" ] || k3s_is_bootstrap_token "$token"; then echo 'token bootstrap'; else echo 'token static'; fi
}

k3s_file_settings() {
  local file files=()
  for file in "$1" "$1".d/*; do
    if [ -f "$file" ] && { [ "$file" = "$1" ] || [[ ${file,,} =~ \.ya?ml$ ]]; }; then files+=("$file"); fi
  done
  [ -n "${files[*]-}" ] || return 0
  awk '
    function is_blank(text) { return text ~ /^[ \t]*(#.*)?$/ }
    function take(ends,   first, i, c, found) {
      sub(/^[ \t]+/, "", rest)
      first = substr(rest, 1, 1)
      if (first == "\"" || first == "\047") {
        for (i = 2; i <= length(rest); i++) {
          c = substr(rest, i, 1)
          if (first == "\"" && c == "\\") c = substr(rest, ++i, 1)
          else if (c == first && first == "\047" && substr(rest, i + 1, 1) == c) i++
          else if (c == first) break
          found = found c
        }
        if (i > length(rest)) strange = 1
        rest = substr(rest, i + 1)
        return found
      }
      if (first ~ /[|>&*!{[]/) strange = 1
      i = match(rest, ends) ? RSTART : length(rest) + 1
      found = substr(rest, 1, i - 1); rest = substr(rest, i)
      sub(/[ \t]+$/, "", found)
      if (found ~ /^(true|True|TRUE|yes|Yes|YES|on|On|ON)$/) return "true"
      if (found ~ /^(false|False|FALSE|no|No|NO|off|Off|OFF)$/) return "false"
      return found ~ /^(~|null|Null|NULL)$/ ? "" : found
    }
    function add(value) { all[key] = all[key] key "=" value "\n" }
    function ended() { if (strange || !is_blank(rest)) print "! line " FNR " of " FILENAME ", which is more than a value or a list"; strange = 0 }
    FNR == 1 { key = ""; held = "" }
    { sub(/\r$/, ""); line = held $0; held = "" }
    is_blank(line) || line ~ /^(---|[.][.][.])[ \t]*$/ { next }
    line ~ /^[ \t]*-([ \t]|$)/ && is_list { rest = line; sub(/^[ \t]*-/, "", rest); add(take("[ \t]#")); ended(); next }
    line ~ /^["\047]?[A-Za-z][A-Za-z0-9_-]*[+]?["\047]?[ \t]*:([ \t]|$)/ {
      rest = line; sub(/^[^:]*:[ \t]*/, "", rest)
      if (rest ~ /^\[/ && rest !~ /\][ \t]*(#.*)?$/) { sub(/[ \t]#.*/, "", line); held = line " "; next }
      key = line; sub(/[ \t]*:.*/, "", key); gsub(/["\047]/, "", key)
      if (!sub(/[+]$/, "", key)) all[key] = ""
      is_list = is_blank(rest)
      if (is_list) next
      if (rest !~ /^\[/) { add(take("[ \t]#")); ended(); next }
      for (rest = substr(rest, 2); rest !~ /^[ \t,]*\]/ && rest != "" && !strange; sub(/^[ \t]*,?/, "", rest)) add(take("[],]"))
      sub(/^[ \t,]*\]/, "", rest); ended(); next
    }
    { rest = "more"; ended() }
    END { if (held != "") print "! the end of " FILENAME; for (key in all) printf "%s", all[key] }' "${files[@]}"
}

k3s_file_state() { if [ -e "$1" ]; then echo "has $(uname -m)"; else echo "lacks $(uname -m)"; fi; }

# k3s_free_node_name NAME: on the workstation. k3s keeps the password of a deleted node for a while, and refuses another machine with that name.
k3s_free_node_name() {
  local names
  names=$(node_names)
  grep -qxF "$1" <<< "$names" || kube -n kube-system delete secret "$1.node-password.k3s" --ignore-not-found
}

# k3s_give_agent_token SERVER NAME [VARIABLE]: for a join. The first agent of a cluster gets a bootstrap token, if the release has them.
k3s_give_agent_token() {
  local token kind
  model_select "$2" worker "$1"
  kind=$(model_fact token)
  if [ -z "$PLAN_K3S_CREATES_TOKENS" ] || [ "$kind" = static ] || { [ -z "$kind" ] && [ -n "${3:-}" ]; }; then
    token=$(k3s_static_token "$1" k3s-agent "${@:3}")
  else
    token=$(on_machine "$1" k3s_create_token "$2")
    on_machine "$2" k3s_delete_bootstrap_token
  fi
  k3s_place_token "$2" k3s-agent "$token"
}

# k3s_give_server_token SERVER NAME [VARIABLE]
k3s_give_server_token() {
  local token
  token=$(k3s_static_token "$1" k3s "${@:3}")
  k3s_place_token "$2" k3s "$token"
  k3s_copy_secret_settings "$1" "$2"
}

# k3s_install_binary PATH
k3s_install_binary() {
  [ "$1" -ef /usr/local/bin/k3s ] || place_file "$1" /usr/local/bin/k3s 0755
  install -d -m 0755 /etc/rancher/k3s
  k3s_assert_version
}

k3s_install_unit() {
  local name file=/etc/systemd/system/$1.service role=agent
  if [ "$1" = k3s ]; then role=server; fi
  for name in kubectl crictl ctr; do type -P "$name" > /dev/null || ln -sfn k3s "/usr/local/bin/$name"; done
  if command -v restorecon > /dev/null; then restorecon /usr/local/bin/k3s; fi
  place_file /dev/null "$file.env" 0600
  replace_file "$file" printf '%s\n' '[Unit]' "Description=k3s $role" {Wants,After}=network-online.target '[Service]' Type=notify \
    EnvironmentFile=-{/etc/{default,sysconfig}/%N,"$file.env"} 'ExecStartPre=-/sbin/modprobe -a br_netfilter overlay' "ExecStart=/usr/local/bin/k3s $role" \
    KillMode=process Delegate=yes LimitNOFILE=1048576 {LimitNPROC,LimitCORE,TasksMax}=infinity TimeoutStartSec=0 Restart=always RestartSec=5s \
    '[Install]' WantedBy=multi-user.target
  systemctl enable "$file"
}

k3s_is_bootstrap_token() { [[ $1 =~ ^(K10[0-9a-f]+::)?[a-z0-9]{6}\.[a-z0-9]{16}$ ]]; }

k3s_kill_containers() {
  ps -eo pid=,ppid=,args= | awk '
    { parent[$1] = $2 }
    $3 ~ /containerd-shim/ && /\/run\/k3s\// { is_shim[$1] = 1 }
    END { for (pid in parent) for (at = pid; at in parent; at = parent[at]) if (at in is_shim) { print pid; break } }' |
    { xargs -r kill -KILL 2> /dev/null || true; }
}

# k3s_load_images DATA_DIR ARCHIVE...: with docker, k3s does not read agent/images.
k3s_load_images() {
  local archive target
  for archive in "${@:2}"; do
    target=$1/agent/images/${archive##*/}
    if [ -n "$PLAN_K3S_DOCKER" ]; then docker load -i "$archive"; elif [ ! "$archive" -ef "$target" ]; then place_file "$archive" "$target" 0644; fi
  done
}

k3s_mounts() { awk '$2 ~ /^\/run\/(k3s\/|netns\/cni-)|\/pods\/[0-9a-f-]+\/volume|\/plugins\/kubernetes[.]io\// { print $2 }' /proc/self/mounts | sort -r; }

k3s_node_is_registered() { node_names | grep -xF "$1" > /dev/null; }

k3s_own_token() {
  local file
  unit_exists "$(k3s_unit k3s-agent)" || return 0
  file=$(k3s_running_setting k3s-agent token-file)
  if [ -s "$file" ]; then cat "$file"; else k3s_running_setting k3s-agent 'token\|t\|cluster-secret'; fi
}

k3s_place_token() {
  install_text "$1" "$PLAN_K3S_TOKEN_FILE.new" "$3"
  on_machine "$1" k3s_accept_token "$2"
}

k3s_print_token() {
  local settings='' password file
  if [ "$1" != k3s ]; then settings=$(k3s_running_settings k3s); fi
  password=$(sed -n 's/^agent-token=//p' <<< "$settings" | tail -n 1) file=$(sed -n 's/^agent-token-file=//p' <<< "$settings" | tail -n 1)
  if [ -n "$file" ]; then password=$(cat "$file"); fi
  case $password in
    '') cat "$PLAN_K3S_DATA_DIR/server/token" ;;
    K10*::*) echo "$password" ;;
    *) echo "$(sed -n 's/^\(K10[0-9a-f]*\)::.*/\1::node:/p' "$PLAN_K3S_DATA_DIR/server/token")$password" ;;
  esac
}

# k3s_provide_file check|copy PATH script|program|optional SERVERS SUPPLIERS: on the workstation. Servers that lack the file get it from any machine
# that has it; an existing file is never replaced. `curl | sh` leaves no install script, and k3s contains no etcdctl.
k3s_provide_file() {
  local name state lacking='' source='' architectures=''
  for name in ${4//,/ } ${5//,/ }; do
    state=$(on_machine "$name" k3s_file_state "$2")
    if [[ $state == lacks* && ,$4, == *",$name,"* ]]; then lacking+=" $name"; elif [[ $state == has* && -z $source ]]; then source=$name; else continue; fi
    architectures+="${state#* }"$'\n'
  done
  if [ -z "$source" ] && [ "$3" = optional ]; then echo "no machine has $2, which only etcd 3.6 and later needs"; return; fi
  [ -n "$source" ] || fail "$2 on one of $4${5:+,$5}" 'it on none'
  [ "$3" = script ] || [ "$(sort -u <<< "$architectures" | wc -w)" = 1 ] || fail 'one architecture' "${architectures%?}" "put $2 on each server"
  for name in $lacking; do
    echo "$name gets $2 from $source"
    [ "$1" = copy ] || continue
    copy_file "$source" "$name" "$2" 0755 "$2.replank-part"
    on_machine "$name" mv -n "$2.replank-part" "$2"
  done
}

# k3s_reconfigure UNIT: files in config.yaml.d would override config.yaml. Their settings were compared with the spec, and are backed up.
k3s_reconfigure() {
  if [ -d /etc/rancher/k3s/config.yaml.d ]; then
    find /etc/rancher/k3s/config.yaml.d -maxdepth 1 ! -type d -iregex '.*\.ya?ml' ! -name replank-secrets.yaml -exec rm -f {} +
  fi
  k3s_write_unit "$1"
}

k3s_remount() {
  local disk disks
  disks=$(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2> /dev/null || true)
  for disk in $disks; do if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi; done
  for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi; done
}

k3s_remove_cilium() {
  local name names tables
  names=$(pod_network_interfaces | sed -n '/^cilium_/p')
  for name in $names; do ip link delete "$name"; done
  for tables in iptables ip6tables; do
    if ! command -v "$tables-save" > /dev/null || ! "$tables-save" | grep CILIUM > /dev/null; then continue; fi
    "$tables-save" | sed '/CILIUM/d; /cilium/d' | "$tables-restore"
  done
}

k3s_remove_docker_containers() { docker ps -aq --filter 'name=^k8s_' | xargs -r docker rm -f > /dev/null; }

k3s_remove_files() {
  local name
  for name in /usr/local/bin/{kubectl,crictl,ctr}; do if [ -L "$name" ] && [ "$name" -ef /usr/local/bin/k3s ]; then rm -f "$name"; fi; done
  if [ -L /var/lib/kubelet ]; then delete_tree /var/lib/kubelet/{pods,plugins}; else delete_tree /var/lib/kubelet; fi
  delete_tree /etc/rancher/k3s /run/k3s /run/flannel "/etc/systemd/system/$1.service.d"
  rm -f -- /usr/local/bin/{k3s,k3s-killall.sh,"$1-uninstall.sh"} "$2.env" "$2"
  systemctl daemon-reload
  systemctl reset-failed "$1" 2> /dev/null || true
}

# k3s_remove_leftovers: the older k3s may have used docker, whatever the new one does.
k3s_remove_leftovers() {
  if [ -d /etc/rancher ]; then backup_paths etc-rancher.tar.gz /etc/rancher; fi
  k3s_uninstall
  if docker info > /dev/null 2>&1; then k3s_remove_docker_containers; fi
  delete_tree /etc/rancher/k3s
}

k3s_remove_network() {
  pod_network_delete_interfaces
  delete_tree /var/lib/cni
  if command -v iptables-save > /dev/null; then iptables-save | sed -E '/(KUBE|CNI|FLANNEL)-/d' | iptables-restore; fi
}

# k3s_restart UNIT [COMMAND...]: the command gets the name of the unit, and releases the virtual IP first.
k3s_restart() {
  local unit
  unit=$(k3s_unit "$1")
  if [ "$#" -gt 1 ]; then "${@:2}" "$unit"; fi
  unit_restart "$unit"
  k3s_wait "$1" 300
}

# k3s_restore_configuration [COMMAND...]: the command restarts k3s.
k3s_restore_configuration() {
  has_backup tar.gz || return 0
  rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
  restore_paths tar.gz
  systemctl daemon-reload
  "$@"
  mark_restored "$(backup_file tar.gz)"
}

# k3s_restore_cordons NAME: on the workstation. A deleted node registers again as schedulable, even if it was cordoned before the step.
k3s_restore_cordons() {
  wait_until 180 5 k3s_node_is_registered "$1" || fail "$1 to register its node within 3 minutes" 'no Node object'
  if [ -e "$(record_file cordoned)" ] && ! grep -qxF "$1" "$(record_file cordoned)"; then kube cordon "$1"; fi
  node_uncordon
}

k3s_running_setting() { k3s_running_settings "$1" | sed -n "s/^\($2\)=//p" | tail -n 1; }

k3s_running_settings() {
  local file
  file=$(k3s_config_file "$1")
  k3s_variables "$1" | k3s_variables_as_settings
  k3s_file_settings "$file"
  k3s_unit_settings "$1" arguments
}

k3s_secret_settings() {
  unit_exists "$(k3s_unit)" || return 0
  k3s_running_settings k3s | awk -F = '
    $1 ~ /^(agent-token|etcd-s3-(access-key|secret-key|session-token))$/ { found[$1] = substr($0, length($1) + 2) }
    END { for (key in found) { gsub(/\047/, "\047\047", found[key]); print key ": \047" found[key] "\047" } }' | sort
}

k3s_selinux_state() {
  local mode
  if [ -e /usr/share/selinux/packages/k3s.pp ]; then echo installed; return; fi
  mode=$(selinux_mode)
  if [ "$mode" = Disabled ]; then echo off; else echo missing; fi
}

k3s_server_is_ready() { [ "$(/usr/local/bin/k3s kubectl --request-timeout=5s get --raw=/readyz 2> /dev/null || true)" = ok ]; }

# k3s_start UNIT SECONDS
k3s_start() {
  k3s_assert_registry_files
  k3s_write_unit "$1"
  systemctl restart --no-block "$1"
  k3s_wait "$1" "$2"
}

k3s_static_token() {
  if [ -z "${3:-}" ]; then on_machine "$1" k3s_print_token "$2"; return; fi
  assert_variable "$3" 'the join token'
  echo "${!3}"
}

# k3s_stop UNIT: also stops its containers, which outlive it. The exit status of k3s-killall.sh is that of its last command, which fails without IPv6.
# It traces its commands, so its output is shown only after a failure.
k3s_stop() {
  local unit output
  unit=$(k3s_unit "$1")
  if unit_exists "$unit"; then systemctl disable --now "$unit"; fi
  if service_runs "$unit"; then fail "$unit to be stopped" 'it active'; fi
  kube_vip_terminate
  k3s_kill_containers
  k3s_remove_cilium
  if [ -x /usr/local/bin/k3s-killall.sh ]; then
    output=$(/usr/local/bin/k3s-killall.sh 2>&1) || echo "k3s-killall.sh ended with an error, after: ${output##*$'\n'}" >&2
  elif unit_exists "$unit"; then
    k3s_remove_network
  fi
  k3s_remount
  if [ -n "$PLAN_K3S_DOCKER" ]; then k3s_remove_docker_containers; fi
  if unit_exists "$unit"; then k3s_unmount; fi
}

# k3s_undo_start UNIT: removes what this step has installed. install.env marks that, and is deleted last, so that an interrupted rollback can continue.
# The data of a server contains the CA keys.
k3s_undo_start() {
  rm -f /etc/rancher/k3s/config.yaml.d/replank-secrets.yaml
  if ! made_in_this_run /etc/rancher/k3s/install.env; then
    echo 'this step has installed no k3s here: no unit is stopped or deleted'
    if made_in_this_run /etc/rancher/k3s/config.yaml; then rm -f /etc/rancher/k3s/config.yaml; fi
    return
  fi
  k3s_stop "$1"
  rm -f "/etc/systemd/system/$1.service" "/etc/systemd/system/$1.service.env"
  systemctl daemon-reload
  rm -f "/usr/local/bin/$1-uninstall.sh" /usr/local/bin/k3s-killall.sh /etc/rancher/k3s/k3s.yaml
  if [ "$1" = k3s ]; then k3s_delete_server_data "$PLAN_K3S_DATA_DIR"; fi
  rm -f /etc/rancher/k3s/config.yaml /etc/rancher/k3s/install.env
}

# k3s_undo_stop UNIT
k3s_undo_stop() { k3s_remount; systemctl enable "$(k3s_unit "$1")"; systemctl start --no-block "$(k3s_unit "$1")"; }

k3s_uninstall() {
  local unit directory
  for unit in k3s k3s-agent; do
    [ -e "$(k3s_unit_file "$unit")" ] || continue
    k3s_stop "$unit"
    directory=$(k3s_running_setting "$unit" 'data-dir\|d')
    k3s_delete_data "${directory%/}"
  done
  k3s_remount
  k3s_delete_data /var/lib/rancher/k3s
  rmdir /var/lib/rancher/k3s/storage /var/lib/rancher/k3s 2> /dev/null || true
  if [ -d /var/lib/rancher/k3s/storage ]; then echo 'note: /var/lib/rancher/k3s/storage has data of volumes, and is not deleted'; fi
  for unit in k3s k3s-agent; do while [ -e "$(k3s_unit_file "$unit")" ]; do k3s_remove_files "$(k3s_unit "$unit")" "$(k3s_unit_file "$unit")"; done; done
  for unit in k3s k3s-agent; do
    if [ -n "$(existing_paths "/usr/local/bin/$unit-uninstall.sh")" ]; then k3s_remove_files "$unit" "/etc/systemd/system/$unit.service"; fi
  done
  rm -f /usr/local/bin/k3s*-uninstall.sh
}

k3s_unit() {
  k3s_units | awk -v usual="${1:-k3s}" '$2 == usual && (found == "" || $1 == usual) { found = $1 } END { print found == "" ? usual : found }'
}

k3s_unit_file() {
  local unit
  unit=$(k3s_unit "$1")
  k3s_units | awk -v unit="$unit" '$1 == unit { found = $3 } END { print found == "" ? "/etc/systemd/system/" unit ".service" : found }'
}

k3s_unit_files() { printf '%s\n' /etc/systemd/system/*.service {/usr,}/lib/systemd/system/*.service; }

k3s_unit_settings() {
  systemctl cat "$(k3s_unit "$1")" | awk -v want="$2" '
    function split_words(text,   i, c, quote, word, begun) {
      n = 0
      for (i = 1; i <= length(text); i++) {
        c = substr(text, i, 1)
        if (c == "\\") { word = word substr(text, ++i, 1); begun = 1 }
        else if (quote != "") { if (c == quote) quote = ""; else word = word c }
        else if (c == "\"" || c == "\047") { quote = c; begun = 1 }
        else if (c != " " && c != "\t") { word = word c; begun = 1 }
        else if (begun) { words[++n] = word; word = ""; begun = 0 }
      }
      if (begun) words[++n] = word
      for (i = 1; i <= n; i++) { gsub(/%%/, "%", words[i]); gsub(/[$][$]/, "$", words[i]) }
    }
    function read_line(line,   i, word) {
      if (line ~ /^Environment=/ && want == "variables") {
        split_words(substr(line, 13))
        for (i = 1; i <= n; i++) if (words[i] ~ /^K3S_/) print words[i]; else if (!extra) { sub(/=.*/, "", words[i]); print "! " words[i] " in " file }
      }
      if (line !~ /^ExecStart=/ || want != "arguments") return
      split_words(substr(line, 11))
      if (n == 0) { found = ""; return }
      if (extra) found = found "! ExecStart in " file "\n"
      for (i = words[2] ~ /^(server|agent)$/ ? 3 : 2; i <= n; i++) {
        word = words[i]
        if (word !~ /^--?[A-Za-z]/) { found = found "! " word "\n"; continue }
        sub(/^--?/, "", word)
        if (word !~ /=/) word = word "=" (i < n && (words[i + 1] !~ /^-/ || word ~ /-arg$/) ? words[++i] : "true")
        found = found word "\n"
      }
    }
    /^# \// { file = $2; extra = file ~ /[.]d\//; next }
    /^[ \t]*[#;]/ { next }
    /\\$/ { held = held substr($0, 1, length($0) - 1) " "; next }
    { read_line(held $0); held = "" }
    END { read_line(held); printf "%s", found }'
}

k3s_units() {
  local file
  k3s_unit_files | { xargs -r -d '\n' grep -lsE '^ExecStart=.*k3s' || true; } | while read -r file; do
    awk -v file="$(readlink -f "$file")" '
      /^[ \t]*[#;]/ { next }
      { line = line $0 }
      sub(/\\$/, " ", line) { next }
      line ~ /^ExecStart=[^ \t]*\/k3s[ \t]/ && match(line " ", /[ \t]["\047]?(server|agent)["\047]?[ \t]/) {
        name = file; sub(/.*\//, "", name); sub(/[.]service$/, "", name)
        print name, substr(line, RSTART, RLENGTH) ~ /server/ ? "k3s" : "k3s-agent", file
      }
      { line = "" }' "$file"
  done | awk '!seen[$1]++'
}

k3s_unmount() {
  local path
  for path in $(k3s_mounts); do umount "$(printf '%b' "$path")" || umount -l "$(printf '%b' "$path")" || true; done
  [ -z "$(k3s_mounts)" ] || fail 'no mounted volume of a pod' "$(k3s_mounts)" 'unmount them, and run this step again'
}

k3s_variables() {
  local file files
  k3s_unit_settings "$1" variables
  files=$(k3s_environment_files "$1")
  for file in $files; do
    if [ -e "$file" ]; then
      awk -v own="${file#*.service.}" '
        { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, "") }
        !/^[A-Za-z_][A-Za-z0-9_]*=/ { next }
        /^K3S_CONFIG_FILE=/ && own != "env" { print "! K3S_CONFIG_FILE in " FILENAME; next }
        /^K3S_/ { print; next }
        own == "env" && !/=(""|\047\047)?$/ { sub(/=.*/, ""); print "! " $0 " in " FILENAME }' "$file"
    fi
  done
}

k3s_variables_as_settings() {
  awk '
    BEGIN {
      named["url"] = "server"; named["kubeconfig-mode"] = "write-kubeconfig-mode"; named["kubeconfig-output"] = "write-kubeconfig"
      named["kubeconfig-group"] = "write-kubeconfig-group"; named["config-file"] = "config"
    }
    /^!/ { print; next }
    {
      key = value = $0
      sub(/=.*/, "", key); sub(/^[^=]*=/, "", value)
      if (value ~ /^".*"$/ || value ~ /^\047.*\047$/) value = substr(value, 2, length(value) - 2)
      key = tolower(substr(key, 5)); gsub(/_/, "-", key)
      if (value != "") print (key in named ? named[key] : key) "=" value
    }'
}

k3s_wait() {
  local unit
  unit=$(k3s_unit "$1")
  if [ "$1" != k3s ]; then k3s_wait_for_agent "$unit" "$2"; return; fi
  wait_until "$2" 2 k3s_server_is_ready || unit_fail "$unit" "a ready API server within $2 s" "the unit $(systemctl is-active "$unit" || true)"
}

k3s_wait_for_agent() {
  if wait_until "$2" 2 service_runs "$1"; then return; fi
  if ! tcp_connects 127.0.0.1 10248 2> /dev/null; then
    unit_fail "$1" "$1 to be active within $2 s" "the state $(systemctl is-active "$1" || true), and no kubelet at its health port"
  fi
  echo "the kubelet runs, and $1 waits for its next status report; that can take eight minutes"
  unit_wait_active "$1" 480
}

k3s_without_flags() {
  awk -v command="$([ "$1" = k3s ] && echo server || echo agent)" '
    is_continued { if (!/^[ \t]*[#;]/) is_continued = /\\$/; next }
    /^ExecStart=[^ \t]/ { is_continued = /\\$/; sub(/\\$/, ""); print $1, command; next }
    { print }'
}

k3s_write_unit() {
  local file
  assert_files "$PLAN_K3S_TOKEN_FILE"
  if [ "$(k3s_unit "$1")" = "$1" ] && [ -z "$PLAN_K3S_INSTALL_SCRIPT" ]; then
    k3s_install_unit "$1"
  elif [ "$(k3s_unit "$1")" = "$1" ]; then
    env -i PATH="$PATH" HOME=/root sh -c "set -a; . /etc/rancher/k3s/install.env; set +a; exec sh $PLAN_K3S_INSTALL_SCRIPT"
  else
    file=$(k3s_unit_file "$1")
    # shellcheck disable=SC2094 # the output goes to another file first
    replace_file "$file" k3s_without_flags "$1" < "$file"
  fi
  systemctl daemon-reload
}

keepalived_accept_files() {
  local next=/etc/keepalived/keepalived.conf.replank
  if [ "$PLAN_KEEPALIVED_RUNNER" = pod ] && [ -n "$PLAN_KEEPALIVED_PASSWORD_FILE" ]; then
    assert_files /etc/keepalived/auth.conf
    chmod 0600 "$next"
    sed -i -e '/^ *include /{ r /etc/keepalived/auth.conf' -e 'd; }' "$next"
  fi
  "${PLAN_KEEPALIVED_RUNNER}_accept" /etc/keepalived/check_apiserver.sh 0755
  "${PLAN_KEEPALIVED_RUNNER}_accept" /etc/keepalived/keepalived.conf 0600
}

# keepalived_assert_interface: the health check needs curl.
keepalived_assert_interface() {
  [ -n "$(ip -o addr show dev "$PLAN_KEEPALIVED_INTERFACE" to "$THIS_ADDRESS" || true)" ] ||
    fail "$THIS_ADDRESS on the interface $PLAN_KEEPALIVED_INTERFACE" "it on $(ip -o addr show to "$THIS_ADDRESS" | awk '{ print $2 }')"
  assert_programs curl
}

keepalived_assert_no_fault() {
  local state
  keepalived_assert_runs
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then
    state=$(journalctl --no-pager -q -u keepalived -n 200 -o cat | sed -n 's/.*Entering \([A-Z]*\) STATE.*/\1/p' | tail -n 1) ||
      fail 'the log of keepalived' 'an error of journalctl'
    [[ $state != *FAULT* ]] || fail 'keepalived to pass its health check' 'the state FAULT' 'see journalctl -u keepalived'
  elif made_by_plan /etc/keepalived/check_apiserver.sh; then
    "${PLAN_KEEPALIVED_RUNNER}_run" keepalived /etc/keepalived/check_apiserver.sh || fail 'the health check to pass in the pod of keepalived' 'a failure'
  fi
}

keepalived_assert_password() {
  local running
  if [ -n "$PLAN_KEEPALIVED_PASSWORD_VARIABLE" ] || [ ! -s "$PLAN_KEEPALIVED_PASSWORD_FILE" ]; then return; fi
  running=$(keepalived_with_includes /etc/keepalived/keepalived.conf |
    awk '$1 == "auth_pass" { gsub(/"/, "", $2); own = substr($2, 1, 8) } END { print own }')
  [ "$running" = "$(head -n 1 "$PLAN_KEEPALIVED_PASSWORD_FILE" | cut -c 1-8)" ] ||
    fail "keepalived to use the password in $PLAN_KEEPALIVED_PASSWORD_FILE" 'another one' 'two machines would hold the address'
}

keepalived_assert_priority() {
  local priority
  priority=$(sed -n 's/^priority=//p' <<< "$1")
  case $2 in
    =*) [ "${priority:=100}" = "${2#=}" ] || fail "the priority ${2#=} from sourcePriorities" "$priority" ;;
    *) [ "${priority:=100}" -lt "${2#<}" ] || fail "a priority below ${2#<}" "$priority" 'declare it under virtualIp.sourcePriorities in the spec' ;;
  esac
}

keepalived_assert_runs() { "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived || fail 'keepalived to run' 'it stopped'; }

keepalived_assert_service() {
  local pid file
  keepalived_runs_anywhere || fail 'an active keepalived.service' 'no keepalived'
  service_runs keepalived || fail 'an active keepalived.service' 'keepalived in a pod, or started by hand'
  pid=$(service_pid keepalived)
  file=$(process_flags "$pid" | sed -nE 's/^(f|use-file)=//p')
  [ "${file:-/etc/keepalived/keepalived.conf}" = /etc/keepalived/keepalived.conf ] || fail 'keepalived to read /etc/keepalived/keepalived.conf' "$file"
}

# keepalived_assert_settings stays|stops PRIORITY_RULE [nopreempt]: a candidate that stops may have another instance name and interface.
keepalived_assert_settings() {
  local found running planned interface authentication=${PLAN_KEEPALIVED_PASSWORD_FILE:+PASS}
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then keepalived_assert_service; fi
  found=$(keepalived_settings)
  running=$(grep -vE '^(priority|nopreempt)=' <<< "$found")
  planned=$(printf '%s\n' "virtual_ipaddress=$PLAN_VIP" "virtual_router_id=$PLAN_KEEPALIVED_ROUTER_ID" advert_int=1 "auth_type=${authentication:-none}")
  if [ "$1" = stays ]; then
    planned+=$'\n'"interface=$PLAN_KEEPALIVED_INTERFACE"$'\n'"vrrp_instance=$PLAN_KEEPALIVED_INSTANCE"
  else
    running=$(grep -v '^vrrp_instance=' <<< "$running") interface=$(sed -n 's/^interface=//p' <<< "$found")
    if [ -n "$(ip -o addr show dev "$interface" to "$THIS_ADDRESS" || true)" ]; then running=$(grep -vxF "interface=$interface" <<< "$running"); fi
  fi
  if [ "$1" = stays ] || [ "$PLAN_KEEPALIVED_RUNNER" = pod ]; then keepalived_assert_version; fi
  assert_same_settings keepalived virtualIp "$running" "$planned" /etc/keepalived/*
  keepalived_assert_password
  [ -z "${3:-}" ] || grep -q '^nopreempt=' <<< "$found" || fail 'nopreempt in keepalived.conf' 'none' 'the address would move when a priority is lowered'
  keepalived_assert_priority "$found" "$2"
}

# keepalived_assert_unused: an unused file of the package is no obstacle, and neither is one of this run.
keepalived_assert_unused() {
  soft keepalived_assert_version
  if [ ! -s /etc/keepalived/keepalived.conf ] || made_in_this_run /etc/keepalived/keepalived.conf '.*'; then return; fi
  if keepalived_runs_anywhere; then fail 'no other keepalived' 'one that runs' 'stop it, or give this role to another machine'; fi
  if service_is_enabled keepalived; then fail 'no other keepalived' 'one that starts at boot' 'disable it, or give this role to another machine'; fi
}

keepalived_assert_version() {
  local version
  version=$("${PLAN_KEEPALIVED_RUNNER}_run" keepalived keepalived --version 2>&1 | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n '1s/^v//p' || true)
  is_at_least "$version" "$PLAN_KEEPALIVED_OLDEST" || fail "keepalived $PLAN_KEEPALIVED_OLDEST or later" "${version:-none}"
}

# keepalived_assert_vrrp CANDIDATE NAME: on the workstation. The new candidate receives the advertisements of today's, unless those are unicast.
keepalived_assert_vrrp() {
  local unicast
  unicast=$(on_machine "$1" keepalived_unicast_files)
  if [ -z "$unicast" ]; then on_machine "$2" network_check_vrrp; fi
}

# keepalived_backup: saves the whole configuration, including the password.
keepalived_backup() {
  (umask 022; mkdir -p /etc/keepalived)
  backup_paths keepalived.tar.gz /etc/keepalived
}

keepalived_check() {
  local file
  file=$("${PLAN_KEEPALIVED_RUNNER}_configuration" keepalived /etc/keepalived/keepalived.conf)
  "${PLAN_KEEPALIVED_RUNNER}_run" keepalived keepalived --config-test --use-file "$file" || fail 'a valid keepalived.conf' 'the errors above'
}

# keepalived_check_scripts: the file of the plan has its own health check, and no other.
keepalived_check_scripts() {
  if made_by_plan /etc/keepalived/keepalived.conf; then return; fi
  keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' | awk -F '\t' '
    NF == 3 && $2 ~ /^track_(script|process)$/ && $3 != "" { sub(/ .*/, "", $3); found[$2 "-" $3] = 1 }
    NF == 2 && $2 ~ /^(notification_email|smtp_|preempt_delay|garp_|vrrp_garp|vrrp_gna)/ { sub(/ .*/, "", $2); found[$2] = 1 }
    END { for (name in found) print "note keepalived-statement/" name, "the plan replaces keepalived.conf; to keep this, set `configuration: edited`" }' |
    sort | report_findings
}

keepalived_check_selinux() {
  case $PLAN_VIP_LOCAL_URL in *:443 | *:8443 | *:9000) ;; *) check_selinux_boolean keepalived keepalived_connect_any ;; esac
}

# keepalived_check_step_file NAME: on the workstation.
keepalived_check_step_file() { into_machine "$1" keepalived_check_text < "steps/$PLAN_STEP/keepalived.conf"; }

keepalived_check_text() {
  local file status=0
  keepalived_check_selinux
  type -P keepalived > /dev/null || return 0
  file=$(mktemp)
  sed '/^ *include /d; /^vrrp_script /,/}/d; /^ *track_script /,/}/d' > "$file"
  keepalived --config-test --use-file "$file" || status=$?
  rm -f "$file"
  [ "$status" = 0 ] || fail 'keepalived to accept the configuration of the plan' 'the errors above'
}

# keepalived_clean_up [keep-password]: deletes a configuration with the address of the cluster, after a backup. Files that another keepalived may read stay.
keepalived_clean_up() {
  if grep -rqswF "$PLAN_VIP" /etc/keepalived; then
    if service_runs keepalived; then fail 'keepalived to be stopped' 'it running'; fi
    if keepalived_runs_anywhere; then echo 'another keepalived runs here: the files in /etc/keepalived stay'; return; fi
    keepalived_backup
    rm -f /etc/keepalived/{keepalived.conf,auth.conf,check_apiserver.sh}
  fi
  if [ -z "${1:-}" ] && [ -n "$PLAN_KEEPALIVED_PASSWORD_FILE" ] && ! keepalived_runs_anywhere; then rm -f -- "$PLAN_KEEPALIVED_PASSWORD_FILE"; fi
}

# keepalived_copy_password FROM TO: on the workstation. A password that the machine has already stays.
keepalived_copy_password() {
  local found password
  found=$(on_machine "$2" nonempty_path "$PLAN_KEEPALIVED_PASSWORD_FILE")
  if [ -n "$found" ]; then return; fi
  password=$(on_machine "$1" keepalived_print_password)
  [ -n "$password" ] || fail "a VRRP password on $1" 'none'
  install_text "$2" "$PLAN_KEEPALIVED_PASSWORD_FILE" "$password"
}

# keepalived_pause [UNIT]: releases the address before the API server restarts. Its unit stops first, so that no connection hangs.
keepalived_pause() {
  if ! "${PLAN_KEEPALIVED_RUNNER}_runs" keepalived || ! holds_address "$PLAN_VIP"; then return; fi
  touch /run/replank-let-go
  if [ -n "${1:-}" ]; then systemctl stop "$1"; fi
  "${PLAN_KEEPALIVED_RUNNER}_stop" keepalived
}

keepalived_print_password() {
  if [ -s "$PLAN_KEEPALIVED_PASSWORD_FILE" ]; then head -n 1 "$PLAN_KEEPALIVED_PASSWORD_FILE"; return; fi
  awk '$1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' /etc/keepalived/*.conf
}

# keepalived_restore_files
keepalived_restore_files() {
  has_backup keepalived.tar.gz || return 0
  restore_paths keepalived.tar.gz
  mark_restored "$(backup_file keepalived.tar.gz)"
}

# keepalived_resume: after keepalived_pause, unless a later run has begun since.
keepalived_resume() {
  [ -e /run/replank-let-go ] || return 0
  if [ -z "$(find /var/backups/replank/*/run -newer /run/replank-let-go 2> /dev/null || true)" ]; then "${PLAN_KEEPALIVED_RUNNER}_start" keepalived; fi
  rm -f /run/replank-let-go
}

keepalived_runs_anywhere() { service_runs keepalived || grep -qsx keepalived /proc/[0-9]*/comm; }

keepalived_settings() {
  keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' | awk -F '\t' -v address="$PLAN_VIP" '
    function first(text) { sub(/ .*/, "", text); return text }
    function rest(text) { return sub(/^[^ ]* /, "", text) ? text : "true" }
    function place(text, interface,   words, count, i, device) {
      count = split(text, words, " ")
      sub(/\/.*/, "", words[1])
      for (i = 2; i < count; i++) if (words[i] == "dev" && words[i + 1] != interface) device = " dev " words[i + 1]
      return tolower(words[1]) device
    }
    { kind = first($1) }
    kind ~ /^vrrp_(script|track_process)$/ { next }
    $NF == "" { if (NF == 2 && kind !~ /^(global_defs|vrrp_instance|vrrp_sync_group)$/) print kind "=" rest($1); next }
    NF == 1 { sub(/[ =].*/, ""); print "a definition of its own=" $0; next }
    kind !~ /^(global_defs|vrrp_instance|vrrp_sync_group)$/ { next }
    { name = first($2); value = NF == 2 ? rest($2) : $3 }
    name ~ /^(vrrp_strict|strict_mode)$/ { strict = value !~ /^(false|off|no)$/; next }
    name ~ /^(vrrp_version|version)$/ && value == (address ~ /:/ ? 3 : 2) { next }
    name == "vrrp_mcast_group4" && value == "224.0.0.18" { next }
    name ~ /^(track_script|track_process|notification_email|notification_email_from|smtp_server|smtp_helo_name|smtp_connect_timeout|debug)$/ { next }
    kind == "vrrp_instance" { of[++count] = rest($1); names[count] = name; values[count] = value; if (name == "interface") interface[rest($1)] = value; next }
    kind == "vrrp_sync_group" && name == "group" { next }
    name ~ /^(router_id|lvs_id|script_user|enable_script_security|dynamic_interfaces|process_names|max_auto_priority|use_symlink_paths)$/ { next }
    name ~ /^vrrp_(garp|gna|min|lower|higher|skip|check|down|rx|priority|no_swap|rt|rlimit|cpu|iptables|ipsets|process_name)/ { next }
    { print kind " " name "=" value }
    END {
      for (i = 1; i <= count; i++) if (names[i] == "virtual_ipaddress") {
        values[i] = place(values[i], interface[of[i]])
        held[of[i]] = held[of[i]] " " values[i]
        if (own == "" && first(values[i]) == address) own = of[i]
      }
      for (i = 1; i <= count; i++) {
        name = names[i]; value = values[i]
        if (of[i] != own) { if (!seen[of[i]]++) print "another vrrp_instance=" of[i] " with" held[of[i]]; continue }
        if (name == "authentication") { if (first(value) == "auth_type") type = rest(value); continue }
        if (name == "track_interface" && first(value) == interface[own]) continue
        if (name ~ /^(state|preempt|preempt_delay|garp_.*|mcast_src_ip|track_src_ip|dont_track_primary|native_ipv6|accept|skip_check_adv_addr)$/) continue
        if (name ~ /^(linkbeat_use_polling|lower_prio_no_advert|higher_prio_send_advert|down_timer_adverts|promote_secondaries)$/) continue
        if (name == "advert_int") interval = value; else if (name != "notify_priority_changes") print name "=" value
      }
      print "advert_int=" (interval == "" ? 1 : interval + 0)
      print "auth_type=" (strict || type == "" ? "none" : type)
      print "vrrp_instance=" own
    }'
}

keepalived_settle() { sleep 5s; }

# keepalived_start
keepalived_start() {
  keepalived_accept_files
  keepalived_wait_healthy
  if [ "$PLAN_KEEPALIVED_RUNNER" = service ]; then keepalived_check; fi
  "${PLAN_KEEPALIVED_RUNNER}_enable" keepalived restart
  keepalived_settle
  keepalived_assert_no_fault
}

# keepalived_undo_start
keepalived_undo_start() {
  if made_in_this_run /etc/keepalived/keepalived.conf; then
    "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived
    rm -f /etc/keepalived/keepalived.conf
  fi
  if made_in_this_run /etc/keepalived/check_apiserver.sh; then rm -f /etc/keepalived/check_apiserver.sh; fi
  rm -f /etc/keepalived/{check_apiserver.sh,keepalived.conf}.replank
  keepalived_restore_files
}

keepalived_unicast_files() { grep -rlsE '^[^#!]*unicast_peer' /etc/keepalived || true; }

keepalived_wait_healthy() {
  wait_until 60 2 "$@" /etc/keepalived/check_apiserver.sh ||
    fail '/etc/keepalived/check_apiserver.sh to succeed within a minute' "the response $(api_status "$PLAN_VIP_LOCAL_URL") at $PLAN_VIP_LOCAL_URL"
}

keepalived_with_includes() (
  cd "$(dirname "$1")" || exit
  while IFS= read -r line || [ -n "$line" ]; do
    read -r word names <<< "$line"
    case $word in
      include | include[rmwba]) for file in $names; do if [ -f "$file" ]; then keepalived_with_includes "$file"; fi; done ;;
      *) printf '%s\n' "$line" ;;
    esac
  done < "$(basename "$1")"
)

# keepalived_write_authentication: keepalived uses eight characters, and its parser ends the value at others than letters and digits.
keepalived_write_authentication() {
  local password
  password=$(head -n 1 "$PLAN_KEEPALIVED_PASSWORD_FILE" | cut -c 1-8)
  [[ $password =~ ^[A-Za-z0-9]+$ ]] || fail "letters and digits in $PLAN_KEEPALIVED_PASSWORD_FILE" 'other characters, or none'
  save_output /etc/keepalived/auth.conf printf 'authentication {\n    auth_type PASS\n    auth_pass %s\n}\n' "$password"
}

kube() {
  case " $* " in
    *' get '* | *' wait '* | *' rollout status '* | *' api-versions '* | *' api-resources '* | *' --dry-run=client '*) ;;
    *) cluster_assert_identity "$PLAN_API_SERVER" ;;
  esac
  kube_at "${REPLANK_CHECK_API:-$PLAN_API_SERVER}" "$@"
}

kube_at() {
  local collect=400 kind=queries
  case " $* " in *' --field-selector=spec.nodeName='*) ;; *' --request-timeout=0 '*) kind=waits ;; *' -A '* | *' get nodes '*) kind=lists ;; esac
  if [ "$kind" != waits ] && turn_is_needed; then in_turn "$kind" 240 kube_at "$@"; return "$?"; fi
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then timeout 60 kubectl --server="$1" "${@:2}"; return "$?"; fi
  if [ -n "${TURN:-}" ]; then collect=50; elif [ "$kind" != queries ]; then collect=100; fi
  GOGC=$collect kubectl --server="$1" --request-timeout=20s "${@:2}"
}

kube_get_again() {
  local output _
  for _ in ${PLAN_FAILED_MACHINES:+${1//,/ }}; do
    if output=$(kube get "${@:2}" 2> /dev/null); then printf '%s\n' "$output"; return 0; fi
  done
  kube get "${@:2}"
}

kube_list() { coalesce kube_get_again "$1" "$@"; }

kube_vip_describe() {
  local pid pids
  pids=$(kube_vip_pids) || exit
  for pid in $pids; do
    { tr '\0' '\n' < "/proc/$pid/environ" || true; } 2> /dev/null | awk -F = '
      { value[$1] = $2 }
      END {
        print "runs"
        if (value["vip_interface"] != "") print "interface", value["vip_interface"]
        if (tolower(value["svc_enable"]) == "true") print "lease svc_enable", (value["svc_leasename"] == "" ? "plndr-svcs-lock" : value["svc_leasename"])
        if (tolower(value["cp_enable"]) != "true") exit
        print "lease cp_enable", (value["vip_leasename"] == "" ? "plndr-cp-lock" : value["vip_leasename"])
        print "address", (value["address"] == "" ? value["vip_address"] : value["address"])
        print "port", (value["port"] == "" ? 6443 : value["port"])
      }'
  done
}

kube_vip_hand_over() {
  local successor state
  successor=$(kube_vip_successor "$1" "$2" "$3" "$5")
  [ -n "$successor" ] || return 0
  echo "kube-vip: the Lease $4 moves from $1 to $successor"
  state=$(kube -n "$3" patch lease "$4" --type merge -p "{\"spec\":{\"holderIdentity\":\"$successor\"}}" -o jsonpath='{.spec.holderIdentity} {.spec.renewTime}')
  wait_until 8 0.2 kube_vip_has_renewed "$3" "$4" "$state" || echo "kube-vip on $successor has not renewed the Lease $4 yet" >&2
}

kube_vip_has_renewed() { local now; now=$(kube_vip_lease_state "$1" "$2") && [ "$now" != "$3" ]; }

kube_vip_have_ended() {
  local pid
  for pid in $1; do if [ -e "/proc/$pid" ]; then return 1; fi; done
}

kube_vip_held_leases() {
  local leases
  leases=$(kube get leases -A --field-selector='metadata.namespace!=kube-node-lease' \
    -o jsonpath='{range .items[*]}{.metadata.namespace} {.metadata.name} {.spec.holderIdentity}{"\n"}{end}') || fail 'the Leases' 'the error above'
  awk -v node="$1" 'list == "own" { if ($1 == "lease") variable[$3] = $2; next }
    ($3 == node || index(node, $3 ".") == 1) && ($2 in variable || $2 ~ /^kubevip-/) { print $1, $2, ($3 == node ? variable[$2] : "") }' \
    list=own <(echo "$2") list=leases - <<< "$leases"
}

kube_vip_lease_state() { kube -n "$1" get lease "$2" -o jsonpath='{.spec.holderIdentity} {.spec.renewTime}'; }

# kube_vip_move NAMES PREFERRED: on the workstation.
kube_vip_move() {
  local name
  for name in ${1//,/ }; do kube_vip_move_from "$name" "$2"; done
}

kube_vip_move_from() {
  local description held namespace lease variable pids=() pid
  description=$(on_machine "$1" kube_vip_describe)
  [ -n "$description" ] || return 0
  save_output "$(record_file "$1.kube-vip")" true
  held=$(kube_vip_held_leases "$1" "$description")
  [ -n "$held" ] || return 0
  while read -r namespace lease variable; do
    if [ -n "$variable" ]; then kube_vip_hand_over "$1" "$2" "$namespace" "$lease" "$variable" < /dev/null & pids+=("$!"); fi
  done <<< "$held"
  for pid in ${pids[@]+"${pids[@]}"}; do wait "$pid"; done
  # The new holder adds the addresses after it has renewed the Lease.
  sleep 1
  on_machine "$1" kube_vip_terminate
}

kube_vip_pids() { process_ids -f '^([^ ]*/)?kube-vip .*manager'; }

kube_vip_successor() {
  local columns='{.spec.nodeName}|{.status.conditions[?(@.type=="Ready")].status}|{.spec.containers[*].env[?(@.name=="'$4'")].value}'
  kube -n "$3" get pods -o jsonpath="{range .items[*]}$columns{\"\\n\"}{end}" | awk -F '|' -v own="$1" -v preferred="$2" '
    $1 != own && $2 == "True" && tolower($3) == "true" && (found == "" || $1 == preferred) { found = $1 } END { print found }'
}

kube_vip_terminate() {
  local pid pids
  pids=$(kube_vip_pids)
  for pid in $pids; do kill -TERM "$pid" || true; done
  wait_until 15 0.2 kube_vip_have_ended "$pids" || echo 'kube-vip has not ended within 15 s' >&2
}

# kubeconfig_assert_works URL: the kubeconfig of the workstation has this address, and the API accepts it.
kubeconfig_assert_works() {
  local found
  found=$(kubeconfig_server)
  [ "$found" = "$1" ] || fail "the server $1 in the kubeconfig" "$found"
  timeout 60 kubectl get nodes | grep . > /dev/null || fail "the API at $1 to list the nodes" 'the error above'
}

kubeconfig_cluster() { kubectl config view "$@" --minify -o jsonpath='{.clusters[0].name}'; }

kubeconfig_is_chosen() { [ -n "${PLAN_KUBECONFIG:-}${PLAN_KUBE_CONTEXT:-}" ]; }

# kubeconfig_repoint URL: saves the name and the address of the cluster entry of the workstation, without credentials, and changes the address.
kubeconfig_repoint() {
  local cluster server saved
  cluster_assert_identity "$1"
  cluster=$(kubeconfig_cluster)
  server=$(kubeconfig_server)
  save_once "$(record_file kubeconfig)" echo "$server $cluster"
  read -r _ saved < "$(record_file kubeconfig)"
  [ "$cluster" = "$saved" ] || fail "a context for the cluster entry $saved" "one for $cluster" 'select it with kubectl config use-context'
  kubeconfig_set_entry "$cluster" "$1"
}

# kubeconfig_restore: the rollback of kubeconfig_repoint. It changes the saved entry, whichever context is current now.
kubeconfig_restore() {
  local server cluster
  [ -e "$(record_file kubeconfig)" ] || return 0
  read -r server cluster < "$(record_file kubeconfig)"
  kubeconfig_set_entry "$cluster" "$server"
  mark_restored "$(record_file kubeconfig)"
}

kubeconfig_select() {
  export KUBECONFIG=${PLAN_KUBECONFIG:-${KUBECONFIG:-$HOME/.kube/config}}
  if [[ $KUBECONFIG == \~/* ]]; then KUBECONFIG=$HOME${KUBECONFIG#\~}; fi
  if [ -n "$PLAN_KUBECONFIG" ] && [ ! -r "$KUBECONFIG" ]; then fail "the kubeconfig $KUBECONFIG" 'none' 'correct kubeconfig.file in the spec'; fi
  [ -n "$PLAN_KUBE_CONTEXT" ] || return 0
  KUBECONFIG=$PWD/kube-context.yaml:$KUBECONFIG
  [ -f "${KUBECONFIG%%:*}" ] || fail 'kube-context.yaml of the plan in the current directory' "none in $PWD" 'use the plan directory, at a path without a colon'
}

kubeconfig_server() { kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}'; }

kubeconfig_set_entry() {
  local files=${KUBECONFIG:-}
  KUBECONFIG=${files#*/kube-context.yaml:} kubectl config set-cluster "$1" --server="$2" "${@:3}"
}

kubelet_print_signs() {
  local unit units state
  units=$(k3s_units | cut -d ' ' -f 1)
  for unit in kubelet $units; do
    state=$(unit_state "$unit")
    case $state in inactive | failed | unknown) ;; *) echo "$unit is $state" ;; esac
  done
  if port_is_served 10250; then echo 'a process listens on port 10250'; fi
}

lines_without() {
  awk 'list == "others" { other[$0] = 1; next } NF && !($0 in other)' list=others <(printf '%s\n' "$2") list=own - <<< "$1" | LC_ALL=C sort -u
}

link_call() {
  local on=$1 name start=strict_mode
  shift
  if [ "$on" != workstation ]; then start+=$'\n'"assert_host $on"; elif kubeconfig_is_chosen; then start+=$'\n'kubeconfig_select; fi
  echo 'declare -A PLAN_MACHINES=()'
  for name in $(exec tr -cs 'A-Za-z0-9.-' '\n' <<< "$on $*"); do
    if [ -n "${PLAN_MACHINES[$name]:-}" ]; then printf "PLAN_MACHINES[%s]='%s'\n" "$name" "${PLAN_MACHINES[$name]}"; fi
  done
  link_definitions "$start $*"
  echo "$start"
  print_words "$@"
}

link_definitions() {
  local name
  {
    for name in "${!PLAN_@}"; do if [ "$name" != PLAN_MACHINES ]; then printf '%s=%q\n' "$name" "${!name}"; fi; done
    declare -f
    printf '%s\n' '-- text --' "$1"
  } | awk '
    is_text { pending[++count] = $0; next }
    $0 == "-- text --" { is_text = 1; next }
    /^[A-Za-z0-9_.:-]+ \(\) $/ { name = $1 }
    name == "" { setting[substr($0, 1, index($0, "=") - 1)] = substr($0, index($0, "=") + 1); next }
    { body[name] = body[name] $0 "\n" }
    END {
      for (at = 1; at <= count; at++) for (i = split(pending[at], words, /[^A-Za-z0-9_.-]+/); i > 0; i--) {
        word = words[i]
        if (word ~ /^_/ && words[i - 1] in setting) word = setting[words[i - 1]] word
        if (word ~ /^PLAN_/) sub(/[.-].*/, "", word)
        if (seen[word]++) continue
        if (word in setting) print word "=" setting[word]; else if (word in body) printf "%s", pending[++count] = body[word]
      }
    }'
}

# longhorn_evict NAME: before the drain, which the last replica of a volume would block.
longhorn_evict() {
  local found
  found=$(longhorn_node "$1")
  if [ -z "$found" ]; then echo "$1 is no node of Longhorn"; return; fi
  save_once "$(record_file longhorn)" echo "$found"
  longhorn_set "$1" "${found%% *}" false true
  findings_wait 43200 longhorn_findings "$1"
}

longhorn_findings() {
  workloads_replicas | awk -F '|' -v name="$1" '$1 == "Replica" && $3 == name && $4 == "" {
    print "problem longhorn-replica/" $2, "its replica is still on " name "; Longhorn needs time, and a node with room and without another replica of it"
  }'
}

longhorn_node() {
  local groups
  groups=$(api_groups) || exit
  grep -q '^longhorn\.io/' <<< "$groups" || return 0
  kube get nodes.longhorn.io -A --field-selector="metadata.name=$1" \
    -o go-template='{{range .items}}{{.metadata.namespace}} {{or .spec.allowScheduling false}} {{or .spec.evictionRequested false}}{{end}}'
}

longhorn_set() { kube -n "$2" patch nodes.longhorn.io "$1" --type merge -p '{"spec":{"allowScheduling":'"$3"',"evictionRequested":'"$4"'}}'; }

# longhorn_undo_evict NAME: replicas that have moved stay where they are.
longhorn_undo_evict() {
  local file namespace allowed requested found
  file=$(record_file longhorn)
  [ -e "$file" ] || return 0
  read -r namespace allowed requested < "$file"
  found=$(longhorn_node "$1")
  if [ -n "$found" ]; then longhorn_set "$1" "$namespace" "$allowed" "$requested"; fi
  rm "$file"
}

machine_adapt() {
  local replacements
  replacements=$(machine_replacements "$1") || exit
  list=$replacements awk -v keeps_servers="${2:-}" '
    function applies(i, before, after) {
      if (old[i] == new[i] || before ~ /[A-Za-z0-9._]$|[A-Za-z0-9]-$/) return 0
      if (after ~ (old[i] ~ /:/ ? "^[0-9A-Fa-f:]" : "^([A-Za-z0-9_-]|[.][0-9])")) return 0
      return kind[i] != "name" || tolower(previous " " before) ~ /node.?name|hostname|router_id/
    }
    function adapted(text,   done, i) {
      while (text != "") {
        for (i = 1; i <= count; i++) if (index(text, old[i]) == 1 && applies(i, done, substr(text, length(old[i]) + 1))) break
        if (i <= count && new[i] == "-") lacking = old[i]
        done = done (i <= count ? new[i] : substr(text, 1, 1)); text = substr(text, i <= count ? length(old[i]) + 1 : 2)
      }
      return done
    }
    BEGIN {
      count = split(ENVIRON["list"], lines, "\n")
      for (i = 1; i <= count; i++) { split(lines[i], word, " "); kind[i] = word[1]; old[i] = word[2]; new[i] = word[3] }
    }
    {
      for (i = 1; i <= count && !index($0, old[i]);) i++
      is_server = /(^|[ \t{;])(real_)?server[ \t]+[^ \t{]|^[ \t]*(unicast_peer|[0-9A-Fa-f]*[.:][0-9A-Fa-f.:]*[ \t\r]*([#!].*)?$)/
      print (i > count || keeps_servers && is_server ? $0 : adapted($0)); previous = $0
    }
    END { if (lacking != "") { print "a file has the address " lacking > "/dev/stderr"; exit 1 } }' ||
    fail "an address of $THIS_HOST in the same network" 'none' 'connect the machine to that network'
}

machine_adapt_file() { machine_adapt "$1" "${3:-}" < "$2"; }

machine_address() { echo "${PLAN_MACHINES[$1]%% *}"; }

machine_assert_identity() {
  local found directory advice='the address now leads to another machine: nothing was run there'
  [ -n "$2" ] || return 0
  directory=$(backup_directory) found=$(machine_id) || exit 97
  [ -z "${2#*:}" ] || [ "$found" = "${2#*:}" ] || fail "$1 with the machine ID ${2#*:}" "${found:-none} on $HOSTNAME" \
    "$advice. If $1 was reinstalled on purpose, write the new ID into the file machine-ids of the record"
  if [ -e "$directory/machine" ]; then found=$(< "$directory/machine"); [ "$found" = "$1" ] || fail "the machine $1" "$found" "$advice"; fi
  [ -e "$directory/run" ] || return 0
  found=$(< "$directory/run") found=${found##*$'\n'}
  [[ $found == *", run ${2%%:*}" ]] || fail "this run on $1" "that it was replaced by another (${found/#ended/a later migration})" \
    'its backups are no longer those of this plan: compile a new plan from the state of the cluster'
}

machine_counterpart() {
  local own inside
  own=$(machine_networks) || exit
  if [ "$1" = address ]; then awk '$1 == "address" { print $2, $3; exit }' <<< "$own"; return; fi
  inside=$(ip -o addr show to "$2") || fail "the addresses of this machine in $2" 'an error of ip'
  awk 'list == "own" { own[$3] = 1; next } $4 in own { print $2, $4; exit }' list=own <(echo "$own") list=inside - <<< "$inside"
}

machine_describe() {
  local id addresses
  id=$(machine_id)
  addresses=$(ip -o addr show | awk '$2 != "kube-ipvs0" { sub(/\/.*/, "", $4); printf "%s ", $4 }')
  echo "$THIS_HOST|$id| $addresses"
}

machine_evaluate() {
  if [ "$MACHINE_INPUT" = . ]; then eval "$1" < /dev/null; else eval "$1" < <(printf '%s\n' "${MACHINE_INPUT%.}" | base64 -d 2> /dev/null || true); fi
}

machine_host() { machine_address "$1" | sed 's/.*:.*/[&]/'; }

machine_id() {
  local file id
  for file in /etc/machine-id /var/lib/dbus/machine-id; do
    if [ -s "$file" ]; then id=$(< "$file") && printf %s "${id//[!A-Za-z0-9]/}"; return "$?"; fi
  done
}

machine_identity() {
  local record identity
  if [ "${REPLANK_ATTEMPT:-}" = read-only ] || [ "${2:-${PLAN_STEP:-}}" = 10-prepare/workstation ] || [ -n "${MACHINE_IS_NEW:-}" ]; then return; fi
  record=$(record_directory)
  [ -e "$record/machine-ids" ] || return 0
  identity=$(exec awk -v name="$1" 'list == "run" && /^begun by .*, run [0-9]*$/ { run = run (runs++ ? " " : "") $NF }
    list == "ids" && $1 == name { id = $2 } END { print run ":" id }' list=run "$record/run" list=ids "$record/machine-ids") || exit 97
  [[ $identity =~ ^[0-9]+:[A-Za-z0-9]*$ ]] || fail "a run and a machine ID in $record" 'damaged files'
  echo "$identity"
}

machine_lock() {
  local file=/run/replank.${PLAN_MIGRATION:-}.lock deadline=$((SECONDS + 90))
  if [ "$1" = read-only ] || [ ! -w /run ] || ! type -P flock > /dev/null; then return 0; fi
  exec 9>> "$file" || return 1
  while [ "$SECONDS" -lt "$deadline" ]; do
    if flock -s -n 9 && [ "$(< "$file")" = "$1" ]; then return 0; fi
    flock -u 9
    # If /run is full, the lock stays exclusive.
    if flock -x -n 9; then echo "$1" > "$file" || return 0; else sleep 0.3; fi
  done
  echo 'stop: a command of a plan still runs on this machine, from an attempt whose connection was lost: wait for it' >&2
  return 1
}

machine_networks() {
  echo "machine $THIS_HOST"
  ip -o addr show | awk -v own="$THIS_ADDRESS" '
    index($4 "/", own "/") == 1 { print "address", $2, $4; next }
    / scope global / && !/ (secondary|temporary|deprecated|nodad) / && $4 ~ /\// && $4 !~ /[.].*\/32$|\/128$/ { print "network", $2, $4 }' ||
    fail 'the addresses of this machine' 'an error of ip'
}

machine_noted_id() { awk -v name="$1" '$1 == name { id = $2 } END { print id }' "$(record_directory)/machine-ids"; }

machine_print_if_silent() {
  local message
  if message=$(ssh_to "$1" true 2>&1); then return; fi
  case $message in *'timed out'* | *'No route to host'* | *'Host is down'*) echo "$1" ;; esac
}

machine_replacements() {
  local kind name network found address
  while read -r kind name network; do
    if [ "$kind" = machine ]; then echo "name $name $THIS_HOST"; fi
    if [ "$kind" != address ] && [ "$kind" != network ]; then continue; fi
    found=$(machine_counterpart "$kind" "$network") || exit
    address=${found#* } address=${address%/*}
    echo "address ${network%/*} ${address:--}"
    if [ -n "$found" ]; then echo "interface $name ${found% *}"; fi
  done <<< "$1"
}

machine_run_script() (
  local sender status=0 sudo='sudo -n -H '
  case ${PLAN_MACHINES[$1]} in *' root@'*) sudo='' ;; esac
  exec 7<&0
  exec < <("$3" "$4" <&7) 7<&-
  sender=$!
  ssh_to "$1" "${sudo}bash -c 'IFS= read -r -d \"\" script && eval \"\$script\"'" || status=$?
  kill "$sender" 2> /dev/null || true
  case $status in
    0 | 97) exit "$status" ;;
    143 | 255) fail "an ssh connection to $1" 'none, or one that was lost' 'when the machine responds, run this step again' ;;
    *) fail "$2 to run as root on $1" "exit status $status" "${sudo:+sudo must need neither a password nor a terminal (requiretty)}" ;;
  esac
)

machine_send() {
  set +eE
  trap - ERR
  trap 'kill $(jobs -p) 2> /dev/null; exit' TERM
  printf '%s\0' "$1" && base64 && echo . || exit
  while printf .; do command sleep 8 > /dev/null & wait "$!"; done 2> /dev/null
}

machine_serve() {
  assert_programs base64 head timeout
  MACHINE_INPUT=$(exec sed '/^[.]$/q')
  [[ $MACHINE_INPUT == *. ]] || fail 'the whole input of the command' 'a part'
  machine_assert_identity "$THIS_HOST" "$2"
  machine_lock "$1" || exit 97
  export REPLANK_ATTEMPT=$1
  exec 5<&0
  process_run 60 machine_evaluate "$3"
  exit "$PROCESS_STATUS"
}

machine_size() {
  local processors
  processors=$(nproc)
  awk -v processors="$processors" '$1 == "MemTotal:" { print processors, $2 }' /proc/meminfo
}

machines_compare_with_nodes() {
  local nodes columns='{.metadata.name}|{.status.nodeInfo.machineID}|{.status.addresses[?(@.type=="InternalIP")].address}'
  nodes=$(node_list -o jsonpath="{range .items[*]}$columns"'{"\n"}{end}')
  awk -F '|' -v failed=" $PLAN_FAILED_MACHINES " '
    function node_at(addresses, id,   list, i) {
      for (i = split(addresses, list, " "); i > 0; i--) if (holders[list[i]] == 1 && !differ(id, ids[holder[list[i]]])) return holder[list[i]]
    }
    function differ(one, other) { return one != "" && other != "" && one != other }
    function holds_one(addresses, wanted,   list, i) { for (i = split(wanted, list, " "); i > 0; i--) if (index(addresses, " " list[i] " ")) return 1 }
    part == "expected" { sub(/ .*/, ""); expected[$0] = 1; next }
    part == "nodes" && !index(failed, " " $1 " ") {
      gsub(/[^A-Za-z0-9]/, "", $2); ids[$1] = $2; sharing[$2]++; at[$1] = $3
      for (i = split($3, list, " "); i > 0; i--) { holder[list[i]] = $1; holders[list[i]]++ }
    }
    part != "machines" || NF != 3 { next }
    { other = node_at($3, $2) }
    !($1 in expected) && (other != "" || $1 in at) {
      print "problem member/" $1, "expected a machine that is no node, found the node " ($1 in at ? $1 : other) " of this cluster; do not reset it"
    }
    $1 in expected && $1 in at && (differ($2, ids[$1]) || ($2 == "" || sharing[$2] != 1) && !holds_one($3, at[$1])) {
      print "problem identity/" $1, "expected the machine of the node " $1 " (" at[$1] ") at its address in the spec, found",
        (other != "" && other != $1 ? "that of " other : "one with the machine ID " $2) "; correct the addresses under machines in the spec"
    }' part=expected "$1" part=nodes <(echo "$nodes") part=machines -
}

made_by_plan() { grep -qs '^# Made by replank ' "$1"; }

made_in_this_run() { grep -qs "^# Made by replank .* for step ${2:-$PLAN_STEP}\.\$" "$1" && [ ! "$(backup_directory)/run" -nt "$1" ]; }

mark_restored() { if [ -e "$1" ]; then mv -f "$1" "$1.brought-back"; fi; }

# model_apply_metadata NAME ROLE SERVER: a node that joins again gets its labels and taints back. kubeadm excludes every control plane from load
# balancers, and MetalLB then announces no address from it (v0.16.1, speaker/layer2_controller.go), so that label follows the model.
model_apply_metadata() {
  local kind entry entries label=node.kubernetes.io/exclude-from-external-load-balancers
  model_select "$@"
  if [ "$2" != worker ] && grep -q '^label ' <<< "$MODEL_FACTS" && ! grep -q "^label $label=" <<< "$MODEL_FACTS"; then kube label nodes "$1" "$label-"; fi
  [ "$MODEL" = "$1" ] || return 0
  for kind in taint label; do
    entries=$(model_missing_metadata "$kind" "$1")
    for entry in $entries; do node_set "$kind" "$1" "$entry"; done
  done
}

model_fact() { sed -n "s/^$1 //p" <<< "$MODEL_FACTS"; }

model_missing_metadata() {
  local own
  own=$(kube get node "$2" -o go-template='{{range $key, $_ := .metadata.labels}}label {{$key}}{{"\n"}}{{end}}
    {{- range .spec.taints}}taint {{.key}}{{"\n"}}{{end}}' | grep .) || fail "the labels of $2" 'none'
  awk -v kind="$1" 'list == "own" { own[$1, $2] = 1; next }
    { key = $2; sub(/=.*/, "", key) }
    key ~ /^(node|(beta|feature[.]node)[.])[.]?kubernetes[.]io\/|^node-role.*\/(control-plane|master|etcd)$|(^|[.])(k3s|kube-vip|cilium)[.]io\// { next }
    $1 == kind && !((kind, key) in own) && key !~ /^node[.]cloudprovider|^nvidia[.]com\/(cuda|gpu[.]|mig)/ { sub(/=:/, ":"); print $2 }' \
    list=own <(echo "$own") list=model - <<< "$MODEL_FACTS"
}

model_read() {
  if [ -z "$MODEL_ARCHIVE" ]; then on_machine "$MODEL" cat "$1"; return; fi
  case $(tar --version) in
    *GNU*) tar -xzOf "$MODEL_ARCHIVE" --no-unquote --no-wildcards "${1#/}" ;;
    *) tar -xzOf "$MODEL_ARCHIVE" "$(printf %s "${1#/}" | sed 's/[][*?\\]/\\&/g')" ;;
  esac
}

model_select() {
  local saved='' earlier role=$2
  MODEL=$(models_entry model "$1") earlier=$(models_entry replaced "$1")
  earlier=${earlier:-$1}
  if [ "$MODEL" != "$1" ]; then saved=$(models_unfinished_save "$earlier" "$2"); fi
  if [ -n "$saved" ]; then
    MODEL=$earlier
  elif [ -z "$MODEL" ]; then
    MODEL=$3 role=${2/#worker/first-worker}
  elif grep -qsx "$(record_plan)" "$(record_directory)/run"; then
    saved=$(configuration_file "$MODEL" facts)
  fi
  if [ -e "$saved" ]; then
    MODEL_FACTS=$(cat "$saved") MODEL_ARCHIVE=${saved%facts}tar.gz
  else
    models_add_row "$MODEL"
    MODEL_FACTS=$(remembered 120 "$PLAN_STEP.$MODEL.$role" configuration_facts "$MODEL" "$role") MODEL_ARCHIVE=''
  fi
  grep -qx "role $role" <<< "$MODEL_FACTS" || fail "the configuration of $MODEL, the model of $1" 'a machine that has been reset, and no archive of it' \
    "copy the directory $(record_directory)/configuration from the workstation that has run the earlier steps"
}

models_add_row() { if [ -z "${PLAN_MACHINES[$1]:-}" ]; then PLAN_MACHINES["$1"]=$(models_entry row "$1"); fi; }

models_entry() { awk -v kind="$1" -v name="$2" '$1 == kind && $2 == name { sub(/^[^ ]* [^ ]* /, ""); print; exit }' steps/10-prepare/workstation/models; }

models_unfinished_save() {
  local record file uid=''
  record=$(record_directory)
  for file in "${record%/*}"/*/configuration/"$1".facts; do
    if [ -e "${file%/*/*}/finished" ] || ! grep -qsx "role $2" "$file"; then continue; fi
    [ -n "$uid" ] || uid=$(cluster_uid "$PLAN_API_SERVER") || exit
    if grep -qsxF "$uid" "${file%/*/*}/cluster-uid"; then echo "$file"; fi
  done | sed -n '$p'
}

mount_table() {
  local path=${1//\\/\\134}
  path=${path// /\\040} path=${path//$'\t'/\\011}
  path=${path//$'\n'/\\012} awk -v wanted="$2" '
    { for (at = 7; at < NF && $at != "-"; at++); line = $(at + 1) " " $(at + 2) " " $5 }
    wanted == "below" && index($5, ENVIRON["path"] "/") == 1 { print line }
    ($5 == "/" || index(ENVIRON["path"] "/", $5 "/") == 1) && length($5) >= longest { longest = length($5); above = line }
    END { if (wanted == "above") print above; exit !NR }' /proc/self/mountinfo || fail 'the mounts of this machine' 'an error'
}

network_assert_open() {
  local port answer
  for port in "${@:2}"; do
    if answer=$(LC_ALL=C tcp_connects "$(machine_address "$1")" "$port" 2>&1) || [[ $answer == *'Connection refused'* ]]; then continue; fi
    finding problem "port/$1/$port" "expected a TCP connection from $THIS_HOST to $1 port $port to be accepted or refused, found it filtered; open $port/tcp"
  done
}

# network_check NODE NAME PORT...: on the workstation.
network_check() {
  local mtu
  soft on_machine "$1" network_assert_open "${@:2}"
  soft network_check_vxlan "$1" "$2"
  mtu=$(on_machine "$1" network_mtu "$2")
  on_machine "$2" network_check_packet_size "$1" "$mtu"
}

network_check_interface() {
  local names
  names=$(ip -o link show | awk -F '[:@] *' '{ print $2 }')
  grep -qxF "$1" <<< "$names" || finding problem "interface/$THIS_HOST/$1" \
    "expected the interface $1, which $2 names, found only $names; change that setting, or rename the interface"
}

network_check_packet_size() {
  local address headers=28
  address=$(machine_address "$1")
  if [[ $address == *:* ]]; then headers=48; fi
  assert_number "the MTU of $1" "$2"
  command -v ping > /dev/null && address_responds "$address" 1 || return 0
  ping -c 1 -w 3 -M 'do' -s "$(($2 - headers))" "$address" > /dev/null 2>&1 || finding problem "mtu/$THIS_HOST" \
    "expected packets of $2 bytes, the MTU of $1, to reach it, found no reply (the MTU here is $(network_mtu "$1")); correct the MTU of interface or switch"
}

network_check_vrrp() {
  local python
  python=$(type -P python3 /usr/libexec/platform-python python | sed -n 1p || true)
  if [ -z "$python" ]; then finding note "vrrp/$THIS_HOST" 'VRRP was not tested, which needs Python; make sure that the IP protocol 112 is open'; return; fi
  timeout 5 "$python" -c 'import socket as s, struct, sys
address, index, router = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
is_v6 = ":" in address
raw = s.socket(s.AF_INET6 if is_v6 else s.AF_INET, s.SOCK_RAW, 112)
if is_v6: raw.setsockopt(s.IPPROTO_IPV6, s.IPV6_JOIN_GROUP, s.inet_pton(s.AF_INET6, "ff02::12") + struct.pack("I", index))
else: raw.setsockopt(s.IPPROTO_IP, s.IP_ADD_MEMBERSHIP, s.inet_aton("224.0.0.18") + s.inet_aton(address))
while bytearray(raw.recv(512))[1 if is_v6 else 21] != router: pass' \
    "$THIS_ADDRESS" "$(ip -o addr show to "$THIS_ADDRESS" | sed -n '1s/:.*//p')" "$PLAN_KEEPALIVED_ROUTER_ID" || finding problem "vrrp/$THIS_HOST" \
    "expected a VRRP advertisement for the router id $PLAN_KEEPALIVED_ROUTER_ID within 5 s, found none; open the IP protocol 112 for multicast"
}

network_check_vxlan() {
  local port ports own before after
  ports=$(on_machine "$1" network_vxlan_ports)
  if [ -z "$ports" ]; then return; fi
  own=$(on_machine "$2" network_vxlan_ports)
  if [ -n "$own" ]; then return; fi
  for port in $ports; do
    before=$(on_machine "$2" network_unclaimed_datagrams)
    on_machine "$1" network_send_datagrams "$2" "$port"
    after=$(on_machine "$2" network_unclaimed_datagrams)
    assert_number "the UDP counter of $2" "$before"
    assert_number "the UDP counter of $2" "$after"
    [ "$((after - before))" -ge 15 ] ||
      finding problem "port/$2/$port" "expected UDP from $1 to $2 port $port, which the pod network uses, found it filtered; open $port/udp"
  done
}

network_interface() { ip -o route get "$1" | sed -n 's/.* dev \([^ ]*\).*/\1/p'; }

network_mtu() {
  local interface
  interface=$(network_interface "$(machine_address "$1")")
  ip -o link show dev "$interface" | sed -n 's/.* mtu \([0-9]*\).*/\1/p'
}

network_send_datagrams() {
  local address _
  address=$(machine_address "$1")
  for _ in {1..20}; do echo replank > "/dev/udp/$address/$2"; done
}

network_unclaimed_datagrams() { cat /proc/net/snmp* | awk '$1 == "Udp:" && $3 + 0 { n += $3 } $1 == "Udp6NoPorts" { n += $2 } END { print n + 0 }'; }

network_vxlan_ports() { ip -d -o link show type vxlan | sed -n 's/.* dstport \([0-9]*\).*/\1/p' | sort -u; }

node_assert_absent() {
  local names
  names=$(node_names)
  if grep -qxF "$1" <<< "$names"; then fail "no Node object called $1" 'one'; fi
}

# node_assert_all_report: every kubelet still reaches the API, after a control plane has stopped.
node_assert_all_report() {
  local before
  before=$(node_leases)
  wait_until 120 2 node_leases_changed "$before" ||
    fail 'every kubelet to renew its Lease within 2 minutes' "none of $(node_stale_leases "$before" || echo 'the nodes')" \
      'on these nodes, see which server the kubelet connects to'
}

# node_assert_capacity NAME LEAVING: the other nodes can take the pods of this one.
node_assert_capacity() {
  local pods moving room
  pods=$(node_running_pods)
  moving=$(node_count_moving "$1" <<< "$pods")
  room=$(node_capacities "$1" "$2" <<< "$pods" | awk '{ sum += $1 } END { print sum + 0 }')
  [ "$moving" -le "$room" ] || fail "capacity for the $moving pods of $1 on other nodes" "capacity for $room"
  echo "$moving pods move; the other nodes have capacity for $room"
}

# node_assert_gone NAME: of a machine that responds. Without a kubelet, nothing registers the node again.
node_assert_gone() {
  local signs
  signs=$(on_machine "$1" kubelet_print_signs)
  if [ -n "$signs" ]; then node_assert_stays_absent "$1"; else node_assert_absent "$1"; fi
}

node_assert_identity() {
  local noted found=${2:-}
  [ -e "$(record_directory)/machine-ids" ] || return 0
  if [ "$#" = 1 ]; then found=$(kube get node "$1" -o jsonpath='{.status.nodeInfo.machineID}'); fi
  noted=$(machine_noted_id "$1") found=${found//[!A-Za-z0-9]/}
  if [ -z "$noted" ] || [ -z "$found" ] || [ "$noted" = "$found" ]; then return; fi
  report_findings <<< "problem identity/$1 expected the node $1 with the machine ID $noted, found $found; the node is another machine than at the first step"
}

# node_assert_no_volumes NAME [CLAIMS]: no PersistentVolume is bound to the node, except those of the claims (`namespace/name`).
node_assert_no_volumes() {
  local RECORDS bound
  # shellcheck disable=SC2034 # workloads_query reads it
  RECORDS=$(echo "drained|$1"; tr , '\n' <<< "${2:-}" | sed 's/^/recreated|/'; workloads_objects nodes,persistentvolumes)
  bound=$(workloads_bound_volumes | cut -d ' ' -f 1)
  [ -z "$bound" ] || fail "no local PersistentVolume on $1" "$bound"
}

# node_assert_pod_starts NAME: and reaches another node.
node_assert_pod_starts() {
  local status=0
  wait_until 30 1 node_host_pods_are_ready "$1" || true
  node_start_probe "$1"
  findings_wait 90 node_isolation "$1" "$PROBE_ADDRESS" &
  wait "$!" || status=97
  node_delete_probe "$1"
  return "$status"
}

node_assert_stays_absent() { sleep 10; node_assert_absent "$1"; }

# node_assert_unknown NAME: no node has its name or its address.
node_assert_unknown() {
  local nodes found
  nodes=$(node_list --no-headers -o 'custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address')
  found=$(awk -v name="$1" '$1 == name' <<< "$nodes")
  [ -z "$found" ] || fail "no Node object called $1" 'one'
  found=$(awk -v own=",$(machine_address "$1")," 'index("," $2 ",", own) { print $1 }' <<< "$nodes")
  [ -z "$found" ] || fail "no node with the address of $1" "$found" "$1 is a member of this cluster: do not reset it"
}

node_capacities() {
  local nodes
  nodes='{range .items[*]}{.metadata.name} {.status.allocatable.pods} {.spec.unschedulable}{range .spec.taints[*]} {.key}:{.effect}{end}{"\n"}{end}'
  nodes=$(node_list -o jsonpath="$nodes" < /dev/null)
  awk -v own="$(awk -v name="$1" '$1 == name' <<< "$nodes") " -v leaving=",$2," '
    list == "nodes" && !index(leaving, "," $1 ",") && $3 != "true" {
      for (i = 3; i <= NF; i++) if ($i ~ /:(NoSchedule|NoExecute)$/ && !index(own, " " $i " ")) next
      room[$1] = $2
    }
    list == "pods" && ($1 in room) { room[$1]-- }
    END { for (name in room) if (room[name] > 0) print room[name] }' list=nodes <(echo "$nodes") list=pods -
}

# node_cordon NAMES: records which of them were schedulable, so that the rollback uncordons no others.
node_cordon() {
  local open names file
  file=$(record_file cordoned)
  open=$(node_list --no-headers -o custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable |
    awk -v names=",$1," '$2 != "true" && index(names, "," $1 ",") { print $1 }')
  save_output "$file" sort -u <<< "$(cat "$file" 2> /dev/null || true)"$'\n'"$open"
  mapfile -t names <<< "$open"
  if [ -n "$open" ]; then kube cordon "${names[@]}"; fi
}

node_cordoned_of() {
  node_list --no-headers -o custom-columns=NAME:.metadata.name,CORDONED:.spec.unschedulable |
    awk 'list == "file" { listed[$1] = 1; next } $1 in listed && $NF == "true" { print $1 }' list=file "$1" list=nodes -
}

node_count_moving() { awk -v names=",$1," 'index(names, "," $1 ",") && $2 != "DaemonSet" && $2 != "Node" { n++ } END { print n + 0 }'; }

# node_delete NAME
node_delete() { kube delete node "$1" --ignore-not-found; }

node_delete_probe() { kube -n kube-system delete pod "$(node_probe_name "$1")" --ignore-not-found > /dev/null; }

# node_drain NAME [SECONDS]
node_drain() {
  local found
  found=$(kube get node "$1" --ignore-not-found -o jsonpath='{.metadata.name}={.status.nodeInfo.machineID}')
  [ -n "$found" ] || return 0
  node_assert_identity "$1" "${found#*=}"
  if turn_is_needed; then drain_in_turns "$1" "${2:-900}"; else drain_for "$1" "${2:-900}"; fi || fail "a drained node $1" 'the error above'
}

node_host_pods_are_ready() {
  local pods columns='{.spec.hostNetwork}|{.metadata.ownerReferences[0].kind}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}'
  pods=$(kube get pods -A --field-selector="spec.nodeName=$1" -o jsonpath="{range .items[*]}$columns{end}") || fail "the pods on $1" 'the error above'
  awk -F '|' '$1 == "true" && $2 == "DaemonSet" && $3 != "True" { exit 1 }' <<< "$pods"
}

node_isolation() {
  local found targets
  found=$(node_remote_pods "$1" dns) || exit
  if [ -z "$found" ]; then found=$(node_remote_pods "$1" all) || exit; fi
  if [ -z "$found" ]; then echo "note pod-network/$1 no pod with the pod network runs on another node, so the way there is not tested"; return; fi
  mapfile -t targets <<< "$found"
  on_machine "$1" pod_print_isolation "$2" "${targets[@]}"
}

node_lease() { kube -n kube-node-lease get lease "$1" --ignore-not-found -o jsonpath='{.spec.renewTime}'; }

node_lease_changed() { local now; now=$(node_lease "$1") && [ -n "$now" ] && [ "$now" != "$2" ]; }

node_leases() {
  local names
  names=$(node_names) || exit
  kube -n kube-node-lease get leases --no-headers -o custom-columns=NAME:.metadata.name,TIME:.spec.renewTime |
    awk -v failed=" $PLAN_FAILED_MACHINES " 'list == "nodes" { nodes[$1] = 1; next } $1 in nodes && !index(failed, " " $1 " ") { print $1, $2 }' \
      list=nodes <(echo "$names") list=leases - | sort | grep . || fail 'the Leases of the nodes' 'an error, or none'
}

node_leases_changed() { local stale; stale=$(node_stale_leases "$1") && [ -z "$stale" ]; }

node_list() {
  local found
  found=$(coalesce kube get nodes "$@") || fail 'the list of nodes' 'the error above'
  [ -n "$found" ] || fail 'the list of nodes' 'an empty response'
  echo "$found"
}

node_movable_workloads() {
  awk -v accepted=" $PLAN_ACCEPTED_FINDINGS " '
    { name = $3; if ($2 == "ReplicaSet") sub(/-[^-]*$/, "", name) }
    index(accepted, " pinned/" $1 "/" name " ") || index(accepted, " pinned/" $1 " ") || name ~ /^rook-ceph-(osd|mon|crashcollector|exporter)-/ { next }
    NF' | sort
}

# node_move_kubeconfigs NAME: the guides of kubeadm and k3s have users copy the admin kubeconfig to their home directory.
node_move_kubeconfigs() {
  local authority
  if is_workstation "$1"; then return; fi
  authority=$(kubectl config view --raw --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}')
  if [ -z "$authority" ]; then echo 'the kubeconfig of the workstation has no CA certificate to compare them with'; return; fi
  on_machine "$1" home_move_kubeconfigs "$authority"
}

node_names() { node_list --no-headers -o custom-columns=NAME:.metadata.name; }

node_probe_has_failed() {
  local reasons
  reasons=$(kube -n kube-system get events --field-selector "involvedObject.uid=$1" -o jsonpath='{.items[*].reason}' 2> /dev/null) || return 1
  [[ $reasons == *FailedCreatePodSandBox* ]]
}

node_probe_name() { echo "replank-probe-$(cksum <<< "$1" | cut -d ' ' -f 1)"; }

node_remote_pods() {
  local pod='{{or .spec.nodeName ""}}|{{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}|{{or .spec.hostNetwork ""}}|
    {{- or .status.podIP ""}}|{{or .status.hostIP ""}}{{"\n"}}'
  case $2 in
    dns) kube -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running -o go-template="{{range .items}}$pod{{end}}" ;;
    *) pods_list 'pods?fieldSelector=status.phase%3DRunning' "$pod" ;;
  esac |
    awk -F '|' -v own="$1" '$1 != own && $2 == "True" && $3 != "true" && $4 != "" && $5 != "" && ++count <= 3 { print $4 }'
}

node_running_pods() {
  pods_list 'pods?fieldSelector=status.phase%3DRunning' '{{.spec.nodeName}}{{range .metadata.ownerReferences}} {{.kind}}{{end}}{{"\n"}}'
}

# node_save_workloads NAME: saves how many Ready pods the workloads on the node have before the drain.
node_save_workloads() {
  local workloads
  workloads=$(node_workloads "$1" | node_movable_workloads)
  save_once "$(record_file workloads)" echo "$workloads"
}

node_set() { kube "$1" nodes "$2" --overwrite "${@:3}"; }

node_stale_leases() { node_leases | awk 'list == "before" { old[$0] = 1; next } $0 in old { print $1 }' list=before <(echo "$1") list=now -; }

node_start_probe() {
  local pod image start state='' spec='"tolerations":[{"operator":"Exists"}],"automountServiceAccountToken":false,"terminationGracePeriodSeconds":0'
  local columns='IP:.status.podIP,PHASE:.status.phase,REASON:.status.containerStatuses[0].state.waiting.reason,UID:.metadata.uid' began=$SECONDS
  pod=$(node_probe_name "$1")
  image=$(kube get node "$1" -o jsonpath='{.status.images[*].names[*]}' | tr ' ' '\n' | awk '/pause:[^@]*$/ && !seen++')
  start=(kube -n kube-system run "$pod" --image="${image:-registry.k8s.io/pause:3.10}" --image-pull-policy=Never --restart=Never
    --overrides='{"apiVersion":"v1","spec":{"nodeName":"'"$1"'","activeDeadlineSeconds":600,'"$spec}}")
  if ! ("${start[@]}" > /dev/null 2>&1); then node_delete_probe "$1"; "${start[@]}" > /dev/null; fi
  while [ "$((SECONDS - began))" -lt 180 ]; do
    state=$(kube -n kube-system get pod "$pod" --no-headers -o "custom-columns=$columns" || true)
    case $state in '<none>'*) ;; *Running* | *Image*) PROBE_ADDRESS=${state%% *}; return ;; esac
    if [ "$((SECONDS - began))" -lt 30 ] && node_probe_has_failed "${state##* }"; then node_delete_probe "$1"; "${start[@]}" > /dev/null; fi
    wait_pause "$began" 2
  done
  kube -n kube-system get events --field-selector "involvedObject.name=$pod" --no-headers -o custom-columns=REASON:.reason,MESSAGE:.message |
    tail -n 3 >&2 || true
  node_delete_probe "$1"
  fail "a pod with the pod network to start on $1 within 3 minutes" "the state ${state:-unknown}" 'see its events above'
}

node_uncordon() {
  local found names file
  file=$(record_file cordoned)
  [ -e "$file" ] || return 0
  found=$(node_names | awk 'list == "file" { listed[$1] = 1; next } $1 in listed' list=file "$file" list=nodes -)
  mapfile -t names <<< "$found"
  if [ -n "$found" ]; then kube uncordon "${names[@]}"; fi
  found=$(node_cordoned_of "$file")
  [ -z "$found" ] || fail 'to uncordon all nodes that this step cordoned' "that these are left: $found" 'run the rollback'
  rm -f "$file"
}

node_unready_daemons() {
  local pods sets='' columns='{.metadata.ownerReferences[0].kind}|{.metadata.namespace}|{.metadata.ownerReferences[0].name}|{.metadata.name}|'
  columns+='{.metadata.labels.tier}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}'
  pods=$(kube get pods -A --field-selector="spec.nodeName=$1" -o jsonpath="{range .items[*]}$columns{end}") || fail "the pods on $1" 'the error above'
  pods=$(awk -F '|' '$6 != "True" && ($1 == "DaemonSet" || $1 == "Node" && $5 != "control-plane")' <<< "$pods")
  [ -n "$pods" ] || return 0
  columns='{.metadata.namespace}|{.metadata.name}|{.status.desiredNumberScheduled}|{.status.numberReady}{"\n"}'
  sets=$(kube get daemonsets -A -o jsonpath="{range .items[*]}$columns{end}") || fail 'the DaemonSets' 'the error above'
  awk -F '|' -v node="$1" 'list == "sets" { if ($3 > 1 && $4 == 0) is_broken[$1, $2] = 1; next }
    !(($2, $3) in is_broken) {
      print "problem", ($1 == "Node" ? "static-pod/" $4 : "daemonset/" $2 "/" $3), "expected a Ready pod on " node ", found one that is not;",
        "see kubectl -n " $2 " describe pod " $4
    }' list=sets <(echo "$sets") list=pods - <<< "$pods"
}

node_unready_disks() {
  local groups disks
  groups=$(api_groups) || exit
  grep -q '^longhorn\.io/' <<< "$groups" || return 0
  disks=$(kube get nodes.longhorn.io -A --field-selector="metadata.name=$1" -o go-template='{{range .items}}{{range $name, $disk := .status.diskStatus}}
    {{- range $disk.conditions}}{{$name}} {{.type}} {{.status}} {{.reason}}{{"\n"}}{{end}}{{end}}{{end}}') || fail 'the disks of Longhorn' 'the error above'
  awk -v node="$1" '$2 == "Ready" && $3 != "True" {
    print "problem longhorn-disk/" node "/" $1, "expected it Ready, found " $4 "; after a reinstallation, remove the disk from that node in Longhorn,",
      "and add it again"
  }' <<< "$disks"
}

# node_wait_for_daemons NAME: and for its disks of Longhorn.
node_wait_for_daemons() {
  findings_wait 480 node_unready_daemons "$1"
  findings_wait 120 node_unready_disks "$1"
}

# node_wait_for_workloads NAME [SECONDS]: waits until each saved workload has as many Ready pods as before, or as it wants now if that is less.
node_wait_for_workloads() {
  local file entries='' missing shown='' began=$SECONDS
  file=$(record_file workloads)
  if [ -e "$file" ]; then entries=$(cat "$file"); fi
  while [ -n "$entries" ]; do
    if missing=$(evicted_unready "$entries"); then
      [ -n "$missing" ] || break
      [ "$missing" = "$shown" ] || echo "$missing"
      shown=$missing
    fi
    [ "$((SECONDS - began))" -lt "${2:-600}" ] ||
      fail 'the evicted workloads to be as ready as before' "${shown:-no response}" "the earlier numbers are in $file"
    wait_pause "$began" 10
  done
  rm -f "$file"
}

# node_wait_ready NAME
node_wait_ready() {
  kube --request-timeout=0 wait --for=condition=Ready "node/$1" --timeout=60s || fail "the node $1 to be Ready" 'the error above'
}

# node_wait_reported NAME: a node stays Ready for 40 s after the last report of its kubelet. A renewed Lease shows that the running kubelet
# reaches the API.
node_wait_reported() {
  local before
  before=$(node_lease "$1")
  wait_until 120 2 node_lease_changed "$1" "$before" || fail "the kubelet of $1 to renew its Lease within 2 minutes" "the time ${before:-none}"
  node_wait_ready "$1"
}

node_workloads() {
  local owners states
  owners=$(evicted_owners "$1") || exit
  states=$(evicted_states "$owners") || exit
  awk 'list == "states" { ready[$1, $2, $3] = $5 } list == "owners" && NF { print $0, ready[$1, $2, $3] + 0 }' \
    list=states <(echo "$states") list=owners - <<< "$owners"
}

nonempty_path() { if [ -s "$1" ]; then echo "$1"; fi; }

# nothing_to_undo: the rollback of a step that does not change the cluster.
nothing_to_undo() { echo 'this step did not change the cluster'; }

on_machine() { into_machine "$@" < /dev/null; }

# on_machines NAMES COMMAND...: on one machine after the other.
on_machines() {
  local name
  for name in ${1//,/ }; do on_machine "$name" "${@:2}"; done
}

overwrite_file() {
  cat "$1" > "$2"
  sync "$2"
}

place_file() {
  local new
  new=$(staged_path "$2")
  (umask 022; mkdir -p "${2%/*}/")
  rm -f "$new"
  if [ -n "${3:-}" ]; then install -m "$3" "$1" "$new"; else cp -p "$1" "$new"; fi
  commit_file "$2"
}

pod_network_delete_interfaces() {
  local name names
  names=$(pod_network_interfaces)
  for name in $names; do ip link delete "$name"; done
}

pod_network_interfaces() {
  ip -o link show | awk -F '[:@] *' '
    $2 ~ /^(cni0|flannel[.]1|flannel-(v6[.]1|wg|wg-v6)|vxlan(-v6)?[.]calico|cilium_(host|vxlan)|weave|kube-(bridge|dummy-if|ipvs0))$/ { print $2 }'
}

pod_network_namespace() {
  local pid pids namespace
  pids=$(process_ids -x pause)
  for namespace in /run/netns/* /run/docker/netns/* $(for pid in $pids; do echo "/proc/$pid/ns/net"; done); do
    if { nsenter --net="$namespace" ip -o addr show to "$1" 2> /dev/null || true; } | grep . > /dev/null; then echo "$namespace"; return; fi
  done
}

pod_print_isolation() {
  local namespace target answer
  namespace=$(pod_network_namespace "$1")
  if [ -z "$namespace" ]; then echo "problem pod-network/$THIS_HOST expected a network namespace with the address $1 of the test pod, found none"; return; fi
  for target in "${@:2}"; do
    answer=$(LC_ALL=C nsenter --net="$namespace" timeout 3 bash -c ': < "/dev/tcp/$0/53"' "$target" 2>&1) && return 0
    if [[ $answer == *'Connection refused'* ]]; then return 0; fi
  done
  echo "problem pod-network/$THIS_HOST expected a pod on this node to reach one on another node, found no response from ${*:2};" \
    'open the ports of the pod network between the nodes (VXLAN, WireGuard, or BGP and IP-in-IP)'
}

pods_in_pages() {
  local page next='' template=$3'{{range .page.items}}'$2'{{end}}{{"\n"}}{{.page.kind}}={{or .page.metadata.continue ""}}'
  while :; do
    page=$(kube_get_again pods --raw="/api/v1/$1&limit=1000${next:+&continue=$next}") || fail 'the list of pods' 'the error above'
    page=$(printf '{"apiVersion":"v1","kind":"Page","metadata":{"name":"page"},"page":%s}' "$page" |
      kubectl annotate --local -f - page= -o go-template="$template") || fail 'a list of pods' 'the error above'
    next=${page##*$'\n'}
    [[ $next == PodList=* ]] || fail 'a list of pods' 'another response'
    printf %s "${page%$'\n'*}" || exit
    next=${next#*=}
    [ -n "$next" ] || return 0
  done
}

pods_in_turn() { if turn_is_needed; then in_turn lists 240 pods_in_pages "$@"; else pods_in_pages "$@"; fi; }

pods_list() { coalesce pods_in_turn "$1" "$2" "${3:-}"; }

port_is_served() {
  local found
  found=$(ss -ltn "sport = :$1" | sed 1d) || fail "the listeners on port $1" 'an error of ss'
  [ -n "$found" ]
}

print_new_lines() {
  local line
  local -A seen=()
  while IFS= read -r line; do if [ -z "${seen[.$line]:-}" ]; then seen[.$line]=yes; echo "$line"; fi; done
}

print_words() {
  local word line='' quote=\'\"\'\"\'
  for word in "$@"; do
    if [[ -z $word || $word == *[![:alnum:]_@%+=:,./-]* ]]; then word=\'${word//\'/$quote}\'; fi
    line+=" $word"
  done
  printf '%s\n' "${line# }"
}

private_directories() {
  awk '{ while (sub(/\/[^\/]*$/, "") && $0 != "" && !seen[$0]++) print }' | LC_ALL=C sort | xargs -r -d '\n' stat -L -c 'private %U:%G %a %n' |
    awk '$3 ~ /[0246]$/'
}

process_abort() {
  trap '' TERM HUP INT PIPE
  process_stop_watch
  if [ -n "$PROCESS_ID" ]; then process_end_tree "$PROCESS_ID" 2> /dev/null; fi
  echo 'ended, because the connection or run.sh has ended' >&2
  exit 143
}

process_end_tree() {
  local group groups deadline=$((SECONDS + 10))
  groups=$(process_groups "$1") || groups=-$1
  for group in $groups; do kill -TERM -- "$group" 2> /dev/null || true; done
  for group in $groups; do
    while kill -0 -- "$group" 2> /dev/null && [ "$SECONDS" -lt "$deadline" ]; do sleep 0.1; done
    kill -KILL -- "$group" 2> /dev/null || true
  done
}

process_flags() {
  tr '\0' '\n' < "/proc/$1/cmdline" | awk '
    NR == 1 { next }
    /^--?[a-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }'
}

process_groups() {
  if [ -d /proc/self ]; then { cat /proc/[0-9]*/stat 2> /dev/null || true; } | sed 's/ (.*) [A-Za-z] / /'; else ps -A -o pid= -o ppid= -o pgid=; fi |
    awk -v leader="$1" '
      { parent[$1] = $2; group[$1] = $3 }
      END {
        for (more = found[leader] = 1; more--;) for (pid in parent) if (group[parent[pid]] in found && !(group[pid] in found)) more = found[group[pid]] = 1
        for (id in found) print "-" id
      }'
}

process_ids() { pgrep "$@" || [ "$?" = 1 ] || fail "a list of processes from: pgrep $*" 'the error above'; }

process_run() {
  PROCESS_ID='' PROCESS_WATCH='' PROCESS_STATUS=0
  trap process_abort TERM HUP INT
  set -m
  "${@:2}" < /dev/null 5<&- 9>&- &
  PROCESS_ID=$!
  if [ -n "$1" ]; then
    process_watch "$1" "$PROCESS_ID" <&5 > /dev/null 2>&1 &
    PROCESS_WATCH=$!
    disown "$!"
  fi
  set +m
  # shellcheck disable=SC2034 # the caller reads it
  wait "$PROCESS_ID" || PROCESS_STATUS=$?
  PROCESS_ID=''
  process_stop_watch
}

process_stop_watch() { if [ -n "$PROCESS_WATCH" ]; then kill -KILL -- "-$PROCESS_WATCH" 2> /dev/null || true; fi; PROCESS_WATCH=''; }

process_watch() {
  while [ -n "$(exec timeout --foreground "$1" head -c 1)" ]; do :; done
  if kill -TERM "$$"; then sleep 1; fi
  process_end_tree "$2"
}

recipe_archive() {
  local found paths
  found=$(recipe_files control-plane | sed -n 's/^\(file\|optional\|adapted\|specific\|pod\) [^ ]* [^ ]* //p')
  mapfile -t paths <<< "$found"
  archive_paths "$@" ${found:+"${paths[@]}"}
}

# recipe_assert_compatible NAME ROLE SERVER: on the workstation.
recipe_assert_compatible() {
  model_select "$@"
  into_machine "$1" recipe_missing "$MODEL" <<< "$MODEL_FACTS" > /dev/null
}

# recipe_copy NAME ROLE SERVER: on the workstation, before the join.
recipe_copy() { recipe_copy_kinds 'own directory file optional adapted specific' "$@"; }

recipe_copy_kinds() {
  local missing private networks kind sum mode path
  model_select "${@:2}"
  missing=$(awk -v kinds=" $1 " 'index(kinds, " " $1 " ")' <<< "$MODEL_FACTS")
  [ -n "$missing" ] || return 0
  missing=$(into_machine "$2" recipe_missing "$MODEL" <<< "$missing")
  private=$(sed -n '/^private /p' <<< "$MODEL_FACTS")
  while read -r kind sum mode path; do
    case $kind in
      '') continue ;;
      directory) on_machine "$2" install -d -m "$mode" "$path"; continue ;;
      adapted | pod) networks=$(sed -nE '/^(machine|address|network) /p' <<< "$MODEL_FACTS") ;;
      *) networks='' ;;
    esac
    echo "$2 gets $path from $MODEL"
    model_read "$path" | into_machine "$2" write_file "$(recipe_incoming)" root:root "$mode" "$sum"
    on_machine "$2" recipe_place "$path" "$networks" "$private"
  done <<< "$missing"
}

# recipe_copy_pods NAME ROLE SERVER: on the workstation, after the join. A static pod may need the kubeconfig of its node.
recipe_copy_pods() { recipe_copy_kinds pod "$@"; }

recipe_describe() {
  local path kind
  if [ -S "$2" ] && [ "$1" = file ]; then echo "own - - $2"; return; fi
  if [ ! -f "$2" ] || recipe_is_generated "$2"; then return; fi
  kind=$(recipe_kind "$1" "$2")
  echo "$kind $(checksum "$2") $(stat -L -c %a "$2") $2"
  case $kind in file) ;; adapted | pod) kind=adapted ;; *) return ;; esac
  [ "${4:-0}" -lt 3 ] || return 0
  for path in $(recipe_references "$2" "$3"); do
    if [ "$kind" = adapted ] && [[ $path =~ ^(/usr)?/(s?bin|lib[^/]*|share)/|^/etc/(localtime|passwd|group|shadow)$|/pki/ ]]; then continue; fi
    recipe_describe "$kind" "$path" "$3" "$((${4:-0} + 1))"
  done
}

recipe_entries() {
  case $1 in
    control-plane) echo "$PLAN_RECIPE_CONTROL_PLANE" ;;
    worker) echo "$PLAN_RECIPE_WORKER" ;;
    *) tr ' ' '\n' <<< "$PLAN_RECIPE_WORKER" | sed -nE '/^(file|own|directory|shared):/p' | tr '\n' ' ' ;;
  esac
}

recipe_files() {
  local entry kind path file
  for entry in $(recipe_entries "$1"); do
    kind=${entry%%:*} path=${entry#*:}
    case $kind in
      own) echo "own - - $path" ;;
      directory) echo "directory - $(stat -L -c %a "$path" 2> /dev/null || echo 700) $path" ;;
      mount) ;;
      *)
        if [ "$kind" = file ] && [ ! -e "$path" ] && ! recipe_is_generated "$path"; then echo "own - - $path"; fi
        while IFS= read -r file; do recipe_describe "$kind" "$file" "$1"; done < <(find -L "$path" -type f -o -type s 2> /dev/null || true) ;;
    esac
  done | awk '{ path = $0; sub(/^[^\/]*/, "", path) } !seen[path]++ && $1 != "ignored"' | sort
}

recipe_incoming() { echo "$(backup_directory)/incoming"; }

recipe_is_generated() {
  local entry
  case $1 in
    /proc/* | /sys/* | /dev/* | /run/* | /var/run/* | /var/log/* | *.log | /etc/hosts | /etc/hostname | /etc/resolv.conf | /etc/machine-id) return ;;
    */ca-certificates.crt | */ca-bundle.crt | /etc/kubernetes/admin.conf | /etc/kubernetes/kubelet.conf | /var/lib/kubelet/pki/*) return ;;
    /etc/kubernetes/scheduler.conf | /etc/kubernetes/controller-manager.conf | */.*.replank-new) return ;;
  esac
  for entry in $PLAN_RECIPE_GENERATED; do if [[ $1 == "$entry" || $1 == "$entry"/* ]]; then return 0; fi; done
  grep -qs '^# \(File generated by k3s\|Made by replank\)' "$1"
}

recipe_kind() {
  case $1 in
    tree)
      if [ "$(stat -L -c %s "$2")" -gt 8000000 ]; then echo archived; return; fi
      if grep -qswF -e 'PRIVATE KEY' -e client-key-data -e "$THIS_ADDRESS" "$2"; then echo specific; else echo optional; fi ;;
    pod) if grep -qsE 'image"?:.*(/etcd:|keepalived|kube-apiserver)' "$2"; then echo archived; else echo pod; fi ;;
    keys) if [[ $2 == *ca.key || $2 == *ca-key.pem ]]; then echo archived; else echo ignored; fi ;;
    shared) echo adapted ;;
    *) echo "$1" ;;
  esac
}

recipe_missing() {
  local kind sum mode path
  while read -r kind sum mode path; do
    if [ "$1" = "$THIS_HOST" ] && [ "$sum" != - ]; then kind=${kind/#specific/adapted}; fi
    case $kind in
      own) [ -e "$path" ] ||
        finding problem "file$path" "expected $path, which a setting names, found none; it cannot be copied from $1, so create it on $THIS_HOST" ;;
      file | optional | adapted | pod | directory)
        if [ ! -e "$path" ]; then
          echo "$kind $sum $mode $path"
        elif [ "$kind" = file ] && [ "$(checksum "$path")" != "$sum" ]; then
          finding problem "file$path" "expected the same content as on $1, found another on $THIS_HOST; delete it there, and the plan copies it"
        elif [ "$kind" = optional ] && [ "$(checksum "$path")" != "$sum" ]; then
          finding note "file$path" "$THIS_HOST keeps its own, which differs from that of $1"
        fi ;;
      kube-vip-interface) network_check_interface "$sum" 'the DaemonSet of kube-vip' ;;
    esac
  done
}

recipe_place() {
  local file
  file=$(recipe_incoming)
  if [ -n "${2:-}" ] && grep -Iq . "$file"; then replace_file "$file" machine_adapt_file "$2" "$file"; fi
  create_private_directories "${3:-}" "$1"
  add_file "$file" "$1"
  rm -f "$file"
}

recipe_references() {
  { grep -Iv '^ *#' "$1" || true; } | awk -v entries="$(recipe_entries "$2")" -v directory="${1%/*}" '
    { for (i = split($0, words, /[^A-Za-z0-9._+\/-]+/); i > 0; i--) {
      path = words[i]; sub(/^\/+/, "/", path)
      if (path !~ /^\//) { if (path ~ /[.](ya?ml|json|crt|pem|key|conf|kubeconfig)$/) print directory "/" path; continue }
      for (j = split(entries, list, " "); j > 0; j--) if (split(list[j], mount, ":") == 3 && index(path "/", mount[2] "/") == 1) break
      print j ? mount[3] substr(path, length(mount[2]) + 1) : path
    } }' | sort -u
}

# record_assert_no_other_run: no machine has an unfinished run from another workstation.
record_assert_no_other_run() {
  local own
  own=$(cat "$(record_directory)/run" 2> /dev/null || true)
  for_each_machine "steps/$PLAN_STEP/machines" on_machine backup_assert_no_other_run "$(record_plan)" "$own" "$(record_known_runs)"
}

record_directory() { echo "${REPLANK_RECORD:-$HOME/replank-backups}/$PLAN_MIGRATION"; }

record_file() { echo "$(record_directory)/${PLAN_STEP//\//.}.$1"; }

record_is_unfinished() { [ -e "$1/run" ] && [ ! -e "$1/finished" ] && ! grep -qx ended "$1/run"; }

record_known_runs() {
  local record
  record=$(record_directory)
  { cat "${record%/*}"/*/run 2> /dev/null || true; } | sed -n '/^begun by /p'
}

record_others() {
  local record file
  record=$(record_directory)
  for file in "${record%/*}"/*/cluster-uid; do
    if [[ ! -e $file || $file == "$record/cluster-uid" || ${file#"${record%/*}"} == *.before-* ]]; then continue; fi
    if [ -z "$1" ] || grep -qxF "$1" "$file"; then echo "${file%/*}"; fi
  done
}

record_plan() { printf 'plan %.12s\n' "$(exec sha256sum SHA256SUMS)"; }

record_prepare() {
  local uid
  uid=$(cluster_uid "$1" 2> /dev/null) || uid=''
  record_put_aside "$uid"
}

record_print_unfinished() {
  local uid other
  [ -n "$(record_others '')" ] || return 0
  uid=$(cluster_uid "$1" 2> /dev/null) || uid=''
  record_others "$uid" | while IFS= read -r other; do if record_is_unfinished "$other"; then echo "${other##*/}"; fi; done
}

record_put_aside() {
  local record aside other
  record=$(record_directory)
  other=$(find "$record" -mindepth 1 -maxdepth 1 ! -name log ! -name 'steps-*' ! -name finished 2> /dev/null || true)
  if [ -z "$other" ] || { grep -qsx "$(record_plan)" "$record/run" && ! grep -qx ended "$record/run"; }; then return; fi
  if [ -n "${1:-}" ] && [ -e "$record/cluster-uid" ] && record_is_unfinished "$record" && ! grep -qxF "$1" "$record/cluster-uid"; then
    fail "no unfinished run in $record" 'one for another cluster' 'give this migration another name, or export REPLANK_RECORD with another directory'
  fi
  aside="$record.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"
  mv "$record" "$aside"
  mkdir -m 0700 "$record"
  if [ -e "$aside/log" ]; then cp -p "$aside/log" "$record/log"; fi
  echo "the record of the earlier run is in $aside"
}

# record_start [unknown]: starts the record of this run. With the argument, the API does not respond yet.
record_start() {
  local record uid now
  umask 077
  record=$(record_directory) now="$(id -un) on $HOSTNAME at $(date -u +%Y-%m-%dT%H:%M:%SZ)"
  if [ -n "${1:-}" ]; then uid=$1; else uid=$(cluster_uid "$PLAN_API_SERVER"); fi
  record_put_aside "${uid#unknown}"
  save_once "$record/run" printf '%s\n' "cluster $PLAN_CLUSTER" "$(record_plan)" "begun by $now, run $RANDOM$RANDOM"
  save_once "$record/cluster-uid" echo "$uid"
  [ -n "${1:-}" ] || cluster_compare_uid "$uid"
  echo "$PLAN_MIGRATION: $(tail -n 1 "$record/run"), $(record_plan); now $now" | tee -a "$record/log"
}

record_start_on() {
  local record id
  record=$(record_directory)
  id=$(on_machine "$1" backup_start "$(cat "$record/run")" "$(record_known_runs)" "$record" | tail -n 1)
  [[ $id =~ ^[A-Za-z0-9]*$ ]] || fail "the machine ID of $1" 'other output'
  (umask 077; echo "$1 $id" >> "$record/machine-ids")
}

# record_start_on_machines: first on those that keep the lock, in their order: of two runs that start at once, only one passes them. Then the other
# migrations of this cluster have ended.
record_start_on_machines() {
  local name other
  for name in $PLAN_RECORD_MACHINES; do
    for_each_machine <(awk -v name="$name" '$1 == name' "steps/$PLAN_STEP/machines") record_start_on
  done
  for_each_machine <(awk -v first=" $PLAN_RECORD_MACHINES " '!index(first, " " $1 " ")' "steps/$PLAN_STEP/machines") record_start_on
  sync "$(record_directory)/machine-ids"
  record_others "$(cat "$(record_directory)/cluster-uid")" | while IFS= read -r other; do grep -qx ended "$other/run" || echo ended >> "$other/run"; done
}

recovery_choose() {
  recovery_load "$1"
  grep -q '^member ' "$2" || fail 'an etcd member that responds to ssh' 'none' \
    "start one of their machines, or set up etcd on another one from the snapshot in $(record_directory)"
  if grep -q '^quorum ' "$2"; then
    if recovery_is_removed "$2"; then echo restored; else echo intact; fi
  elif grep -q '^data ' "$2"; then
    grep '^data ' "$2" | sort -s -k 3,3nr | sed -n 1p
  else
    grep '^snapshot ' "$2" | sort -s -k 3,3nr | sed -n 1p || fail 'data of etcd on a member, or a snapshot of this run' 'neither' \
      "copy a snapshot of your own to $(record_directory)/etcd-own.db, and run this again"
  fi
}

recovery_describe() {
  local revision copy
  if [[ $1 == *api* ]] && recovery_has_api_server; then echo server; fi
  if [[ $1 != *etcd* ]] || ! "${PLAN_RECOVERY}_is_configured"; then return 0; fi
  echo member
  [ -x "$PLAN_ETCD_BIN/etcdctl" ] || fail "etcdctl in $PLAN_ETCD_BIN" 'none' 'copy etcdctl and etcdutl there from another member'
  etcd_assert_snapshot_tool
  if etcd_ctl "$THIS_HOST" get replank > /dev/null 2>&1; then echo quorum; return; fi
  copy=$(backup_directory)/etcd-survey.part
  revision=$(recovery_save_data "$copy")
  rm -f "$copy"
  if [ -n "$revision" ]; then echo "data $revision"; fi
  recovery_snapshots "$(backup_directory)"
}

recovery_fence() {
  local name lost
  lost=$(recovery_names "$1" lost)
  for name in ${lost//,/ }; do
    fence_wait_for_confirmation "$name"
    fence_assert_no_response "$name"
  done
}

recovery_file() { echo "$(backup_directory)/etcd-recovery.db"; }

recovery_has_api_server() { if [ -n "$PLAN_API_UNIT" ]; then recovery_k3s_is_configured; else [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; fi; }

recovery_is_removed() {
  local name state lost member
  lost=$(recovery_names "$1" lost) member=$(recovery_names "$1" quorum)
  for name in ${lost//,/ }; do
    state=$(on_machine "${member%%,*}" etcd_member_state "$name" "$member") || exit
    [ -z "$state" ] || return 1
  done
  [ -n "$lost" ]
}

recovery_k3s_is_configured() { unit_exists "$(k3s_unit)" && service_is_enabled "$(k3s_unit)"; }

recovery_load() {
  local name address login port
  PLAN_STEP=recover
  while read -r name address login port _; do PLAN_MACHINES["$name"]="$address $login $port"; done < "$1"
}

recovery_names() { awk -v kind="$2" '$1 == kind { printf "%s%s", count++ ? "," : "", $2 }' "$1"; }

recovery_program() { if [ -x "$PLAN_ETCD_BIN/etcdutl" ]; then echo "$PLAN_ETCD_BIN/etcdutl"; else echo "$PLAN_ETCD_BIN/etcdctl"; fi; }

recovery_provide() {
  local name sum
  for name in ${1//,/ }; do
    if [ "$2" = workstation ]; then
      sum=$(checksum "$3")
      into_machine "$name" write_file "$(recovery_file)" root:root 0600 "$sum" < "$3"
    elif [ "$2" != "$name" ]; then
      copy_file "$2" "$name" "$3" 0600 "$(recovery_file)"
    elif [ "$3" != "$(recovery_file)" ]; then
      on_machine "$name" place_file "$3" "$(recovery_file)" 0600
    fi
  done
}

recovery_replace_data() {
  local name cluster='' place=${2:-} file=${3:-$(recovery_file)}
  echo "Stopping etcd on $1"
  touch "$(record_directory)/recovering"
  on_machines "$1" "${PLAN_RECOVERY}_stop"
  [ -n "$place" ] || place=$(recovery_save_newest "$1")
  echo "Restoring the data of $place on $1"
  recovery_provide "$1" "$place" "$file"
  for name in ${1//,/ }; do cluster+=,$name=$(etcd_url "$name" "$PLAN_ETCD_PEER_PORT"); done
  on_machines "$1" recovery_restore "${cluster#,}" "recovered-$(date +%s)-$RANDOM"
}

recovery_restart_api() {
  local pid pids
  if [ "$PLAN_RECOVERY" = recovery_k3s ]; then return; fi
  if [ -n "$PLAN_API_UNIT" ]; then unit_restart "$(k3s_unit)"; return; fi
  pids=$(process_ids --exact --ns 1 --nslist net 'kube-apiserver|kube-controller|kube-scheduler')
  for pid in $pids; do kill -KILL "$pid" || true; done
  systemctl restart kubelet
}

recovery_restore() {
  local program message staged=$PLAN_ETCD_DATA_DIR/replank-restore options=(--skip-hash-check --name "$THIS_HOST" --initial-cluster "$1")
  program=$(recovery_program)
  options+=(--initial-cluster-token "$2" --initial-advertise-peer-urls "$(etcd_url "$THIS_HOST" "$PLAN_ETCD_PEER_PORT")" --data-dir "$staged")
  message=$(env -i ETCDCTL_API=3 "$program" snapshot restore --help 2>&1)
  if [[ $message == *--bump-revision* ]]; then options+=(--bump-revision 1000000000 --mark-compacted); fi
  etcd_assert_data_unused
  [ -d "$PLAN_ETCD_DATA_DIR" ] || install -d -m 0700 -o "$PLAN_ETCD_USER" "$PLAN_ETCD_DATA_DIR"
  delete_tree "$staged"
  message=$(env -i ETCDCTL_API=3 "$program" snapshot restore "$(recovery_file)" "${options[@]}" 2>&1) || fail 'etcd to restore its data' "${message##*$'\n'}"
  chown -R --reference="$PLAN_ETCD_DATA_DIR" "$staged"
  sync
  if [ -e "$PLAN_ETCD_DATA_DIR/member" ]; then mv -T --backup=numbered "$PLAN_ETCD_DATA_DIR/member" "$(backup_directory)/member.before-recovery"; fi
  mv -T "$staged/member" "$PLAN_ETCD_DATA_DIR/member"
  delete_tree "$staged"
}

recovery_run() {
  local members servers name
  recovery_load "$1"
  members=$(recovery_names "$2" member) servers=$(recovery_names "$2" server)
  case $3 in
    data) recovery_fence "$2"; recovery_replace_data "$members" ;;
    snapshot) recovery_fence "$2"; recovery_replace_data "$members" "$4" "$6" ;;
  esac
  # Also after an attempt that was interrupted.
  if [ -e "$(record_directory)/recovering" ]; then on_machines "$members" "${PLAN_RECOVERY}_start"; fi
  rm -f "$(record_directory)/recovering"
  if [ "$3" = intact ]; then return; fi
  echo "Waiting for etcd on $members"
  wait_until 300 3 on_machine "${members%%,*}" etcd_assert_writable "$members" > /dev/null 2>&1 ||
    on_machine "${members%%,*}" etcd_assert_writable "$members"
  save_output "$(record_directory)/recovered" grep -E '^(lost|member) ' "$2"
  echo "Waiting for the API on ${servers:-no machine}"
  for name in ${servers//,/ }; do
    if [ "$3" = restored ] && (api_assert_ready "https://$(machine_host "$name"):$PLAN_API_PORT" 2> /dev/null); then continue; fi
    on_machine "$name" recovery_restart_api
  done
  recovery_wait_for_api "$servers"
}

recovery_save_data() {
  local size status
  [ -s "$PLAN_ETCD_DATA_DIR/member/snap/db" ] || return 0
  [ -d "$PLAN_ETCD_DATA_DIR/member/wal" ] ||
    fail "the write-ahead log in $PLAN_ETCD_DATA_DIR/member/wal" 'none' 'recover by hand, as replank explain V201 describes'
  size=$(etcd_database_size)
  etcd_assert_snapshot_space "$size" 2
  save_output "$1.part" cat "$PLAN_ETCD_DATA_DIR/member/snap/db"
  if status=$(env -i ETCDCTL_API=3 "$(recovery_program)" snapshot status "$1.part" -w json 2> /dev/null) && [[ $status =~ \"revision\":([0-9]+) ]]; then
    mv -f "$1.part" "$1"
    echo "${BASH_REMATCH[1]}"
  else
    rm -f "$1.part"
    echo 'note: the database of etcd is damaged' >&2
  fi
}

recovery_save_newest() {
  local name revision newest='' highest=-1
  for name in ${1//,/ }; do
    revision=$(on_machine "$name" recovery_save_data "$(recovery_file)")
    if [ -z "$revision" ]; then continue; fi
    assert_number "the revision of $name" "$revision"
    if [ "$revision" -gt "$highest" ]; then newest=$name highest=$revision; fi
  done
  [ -n "$newest" ] || fail 'the data that a member had before it was stopped' 'none' 'run this again'
  echo "$newest"
}

recovery_service_is_configured() { unit_exists etcd; }

recovery_service_start() { systemctl reset-failed etcd 2> /dev/null || true; systemctl start --no-block etcd; }

recovery_service_stop() { systemctl stop etcd; }

recovery_snapshots() {
  local file
  for file in "$1"/etcd-*.db; do if [ -s "$file" ] && [ ! -L "$file" ]; then echo "snapshot $(date -r "$file" +%s) $file"; fi; done
}

recovery_survey() {
  local silent name roles found
  recovery_load "$1"
  silent=$(for_each_machine <(cut -d ' ' -f 1-4 "$1") machine_print_if_silent)
  while read -r name _ _ _ roles; do
    if grep -qxF "$name" <<< "$silent"; then
      if [[ $roles == *etcd* ]]; then echo "lost $name"; else echo "silent $name"; fi
      continue
    fi
    found=$(with_prefix "on $name: " on_machine "$name" recovery_describe "$roles") ||
      fail "the state of etcd on $name" 'the error above' 'if the machine is broken, switch it off, and run this again'
    awk -v name="$name" '$1 ~ /^(server|member|quorum|data|snapshot)$/ && (NF == 1 || $2 ~ /^[0-9]+$/) { print $1, name, $2, $3 }' <<< "$found"
  done < "$1"
  recovery_snapshots "$(record_directory)" | sed 's/^snapshot/& workstation/'
}

recovery_wait_for_api() {
  local name ready='' deadline=$((SECONDS + 300))
  for name in ${1//,/ }; do
    if wait_until "$((deadline - SECONDS))" 3 api_assert_ready "https://$(machine_host "$name"):$PLAN_API_PORT" 2> /dev/null; then ready=yes; continue; fi
    echo "note: the API server on $name is not ready"
  done
  [ -n "$ready" ] || fail 'a ready API server within 5 minutes' 'none' 'etcd works: give an API server its members as endpoints, and run this again'
}

references_api_users() {
  local workloads endpoint name='{.kind}/{.metadata.namespace}/{.metadata.name}'
  local variable='{.spec.template.spec.containers[*].env[?(@.name=="KUBERNETES_SERVICE_HOST")].value}'
  workloads=$(kube_list daemonsets,deployments -A -o jsonpath="{range .items[*]}$name $variable{\"\\n\"}{end}") || fail 'the workloads' 'the error above'
  endpoint=$(kube_list configmaps -A --field-selector=metadata.name=kubernetes-services-endpoint \
    -o jsonpath="{range .items[*]}$name {.data.KUBERNETES_SERVICE_HOST}{\"\\n\"}{end}") || fail 'the ConfigMaps' 'the error above'
  awk -v name="$1" -v address="$(machine_address "$1")" '
    { for (i = 2; i <= NF; i++) if ($i == address || $i == name || index($i, name ".") == 1) {
      print "problem api-address/" tolower($1), "its KUBERNETES_SERVICE_HOST is " $i ", where the API server stops; set it to an endpoint that stays"
    } }' <<< "$workloads"$'\n'"$endpoint"
}

# references_assert_api_unused NAME
references_assert_api_unused() { findings_are_cleared references_api_users "$1"; }

references_check() {
  references_objects | labels=$1 awk -v file="steps/$PLAN_STEP/node-changes" '
    function add(word, text, severity) { meaning[word] = text; level[word] = severity; if (word ~ /[:\/]/) long[word] = 1 }
    function consider(word) { if (word in meaning && level[found] != "problem") found = word }
    BEGIN {
      while ((getline line < file) > 0) {
        split(line, field, "|")
        if (field[1] == "leaves") add(field[2], "the machine " field[2], "note")
        if (field[1] ~ /^(leaves|moves)$/ && field[3] != "") add(field[3], field[3] ", the address of " field[2], "problem")
        if (field[1] == "endpoint") add(field[2], field[2] ", the former endpoint of the API", "note")
        if (field[1] == "updated") updated[field[2]] = 1
      }
      for (i = split(ENVIRON["labels"], list, "\n"); i > 0; i--) add(list[i], "the label " list[i], "note")
    }
    $0 == "unreadable" { print "problem reference-scan some kinds of objects could not be read; repair the APIService or webhook that is down"; next }
    { split($1, name, "/"); found = "" }
    (name[2] "/" name[3]) in updated || name[3] in meaning || name[1] == "Endpoints" && /targetRef/ || $1 ~ /^HostEndpoint.*-auto-hep$/ { next }
    {
      text = substr($0, length($1) + 1); gsub(/\\[nrt]/, " ", text)
      for (word in long) if (index(text, word) && substr(text, index(text, word) + length(word), 1) !~ /[A-Za-z0-9]/) consider(word)
      for (i = split(text, words, /[^A-Za-z0-9._-]+/); i > 0; i--) { consider(words[i]); if (sub(/[.][a-z].*/, "", words[i])) consider(words[i]) }
      if (found == "" || name[1] == "PersistentVolume" && level[found] == "note") next
      sub(/\/\//, "/", $1); print level[found], "reference/" tolower($1), "it contains " meaning[found] ", which leaves; update it"
    }'
}

references_objects() {
  local kinds own='nodes|pods|events|leases|endpointslices|replicasets|controllerrevisions|jobs|csinodes|volumeattachments|certificatesigningrequests'
  own+='|componentstatuses|secrets|customresourcedefinitions|addons|etcdsnapshotfiles|cilium(nodes|endpoints|identities)|ipam.*|blockaffinities'
  kinds=$({ kube api-resources --verbs=list -o name 2> /dev/null || true; } | grep -vE "^($own)([.]|\$)|[.](metrics[.]k8s|longhorn)[.]io\$" | paste -sd , -)
  kube get "$kinds" -A -o jsonpath='{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {.spec} {.data} {.subsets} {.webhooks}{"\n"}{end}' \
    2> /dev/null || echo 'unreadable'
  kube get secrets -A --field-selector=type=Opaque -o go-template='{{range .items}}Secret/{{.metadata.namespace}}/{{.metadata.name}}
    {{- range .data}} {{printf "%q" (base64decode .)}}{{end}}{{"\n"}}{{end}}' 2> /dev/null || echo 'unreadable'
}

remembered() {
  local file=${REPLANK_SCRATCH:-/none}/results/${2//\//.} now until output
  printf -v now '%(%s)T' -1
  if [ -e "$file" ] && output=$(< "$file") && until=${output%%$'\n'*} && [ "$now" -lt "$until" ] && [ "$now" -ge "$((until - $1))" ]; then
    printf '%s\n' "${output#*$'\n'}"
    return 0
  fi
  output=$("${@:3}") || exit
  if [ -d "${file%/*}" ] && [ -n "$output" ] && printf '%s\n' "$((now + $1))" "$output" > "$file.$BASHPID"; then mv -f "$file.$BASHPID" "$file"; fi
  printf '%s\n' "$output"
}

replace_file() {
  local path new
  path=$(readlink -m "$1")
  new=$(staged_path "$path")
  rm -f "$new"
  if [ -e "$path" ]; then cp -a "$path" "$new"; else (umask 022; mkdir -p "${path%/*}/"; : > "$new"); fi
  "${@:2}" > "$new"
  if is_mount_point "$path"; then overwrite_file "$new" "$path"; rm -f "$new"; else commit_file "$path"; fi
}

report_error() {
  [ "$1" = 97 ] || echo "expected exit status 0, found $1: ${2%%$'\n'*} (in ${FUNCNAME[*]:1})" >&2
  exit 97
}

report_findings() {
  accepted=$PLAN_ACCEPTED_FINDINGS awk '
    BEGIN { count = split(ENVIRON["accepted"], accepted, " ") }
    NF < 3 || seen[$2]++ { next }
    {
      for (i = 1; i <= count; i++) if (index($2 "/", accepted[i] "/") == 1) next
      if ($1 == "problem") status = 97
      kind = $1 ": " substr($2, 1, index($2 "/", "/") - 1)
      if (++found[kind] <= 30) print $1 ": " $2 ":" substr($0, length($1 $2) + 2)
    }
    END { for (kind in found) if (found[kind] > 30) print kind ": " found[kind] - 30 " more of this kind"; exit status }' >&2
}

resolve_name() {
  local found
  if command -v getent > /dev/null || ! command -v dscacheutil > /dev/null; then
    found=$(getent "${2:-ahosts}" "$1") || [ "$?" = 2 ] || fail "the result of a lookup of $1" 'an error of getent'
  elif [[ $1 =~ ^[0-9.]+$|: ]]; then
    found=$1
  else
    found=$(dscacheutil -q host -a name "$1" | sed -nE 's/^ip(v6)?_address: //p') || fail "the result of a lookup of $1" 'an error of dscacheutil'
  fi
  awk 'NF { print $1 }' <<< "$found" | sort -u
}

restore_paths() { unpack_archive "$(backup_file "$1")"; }

runtime_assert_responds() { crictl info > /dev/null || fail 'a response of the container runtime to crictl' 'the error above'; }

save_once() { [ -e "$1" ] || save_output "$@"; }

save_output() {
  [ -d "${1%/*}" ] || install -d -m 0700 "${1%/*}"
  (umask 077; : > "$1.part")
  "${@:2}" > "$1.part"
  # shellcheck disable=SC2181 # in the condition itself, the command would run without strict mode
  [ "$?" = 0 ] || return 1
  sync "$1.part"
  mv -f "$1.part" "$1"
}

selinux_mode() { if command -v getenforce > /dev/null; then getenforce || fail 'the mode of SELinux' 'the error above'; else echo Disabled; fi; }

service_accept() { assert_files "$1"; }

service_configuration() { echo "$2"; }

service_disable() { if unit_exists "$1"; then systemctl disable --now "$1"; fi; }

service_enable() { systemctl enable "$1"; systemctl "${2:-start}" "$1"; }

service_is_enabled() { systemd_query is-enabled --quiet "$1"; }

service_kill() {
  local pid
  pid=$(service_pid "$1")
  if [ "$pid" -gt 1 ]; then kill -TERM "$pid" || true; else systemctl kill --signal=TERM "$1" 2> /dev/null || true; fi
}

service_pid() { unit_property "$1" MainPID; }

service_run() { "${@:2}"; }

service_runs() { systemd_query is-active --quiet "$1"; }

service_start() { systemctl start "$1"; }

service_stop() { systemctl stop "$1"; }

# services_assert_candidate CANDIDATES NAME ADDRESS [PORT|PROGRAM]...: the machine serves the ports that the holder of the address serves, but these.
services_assert_candidate() {
  local name found
  for name in ${1//,/ }; do
    found=$(on_machine "$name" ip -o addr show to "$3")
    [ -n "$found" ] || continue
    found=$(on_machine "$name" services_listeners "$3")
    into_machine "$2" services_unserved "$3" "$PLAN_API_PORT ${*:4}" <<< "$found"
  done
}

# services_assert_respond: a step that has passed this once may have stopped half-way, and must be able to end.
services_assert_respond() {
  if [ -e "$(record_file services)" ]; then return; fi
  # A hook may precede the first step, and another workstation may have taken the run over.
  save_once "$(services_file)" services_survey
  findings_wait 120 services_lost
  save_output "$(record_file services)" true
}

# services_check [HOST PORT NAMES]
services_check() {
  local entries
  entries=$(services_survey "$@")
  awk '$3 != 0 && $1 ~ /^service/ { address[$1] = $2 } $5 == "up" { up[$1] = 1 }
    END { for (name in address) if (!(name in up)) print "note", name, "it does not respond to the workstation at " address[name] ", so no step tests it" }' \
    <<< "$entries" | sort | report_findings
}

services_delete_addresses() {
  local address
  for address in "$@"; do
    if [ "$address" = "$THIS_ADDRESS" ] || ! holds_address "$address"; then continue; fi
    echo "$THIS_HOST still had the address $address of the cluster, which is deleted now"
    ip addr flush to "$address"
  done
}

# services_exclude_node NAME: after its drain. MetalLB moves the addresses of a node with this label at once, but needs seconds to notice a speaker that
# was killed (v0.16.1, speaker/main.go: SetNode). The label is not needed where every address of a Service is that of a node.
services_exclude_node() {
  local found label=node.kubernetes.io/exclude-from-external-load-balancers
  grep -qs '^service/.* - [a-z]*$' "$(services_file)" || return 0
  found=$(kube get nodes --field-selector="metadata.name=$1" -l "!$label" -o name)
  [ -n "$found" ] || return 0
  save_output "$(record_file excluded)" true
  kube label nodes "$1" "$label="
  sleep 2
}

services_file() { echo "$(record_directory)/services"; }

# services_include_node NAME: the rollback of that.
services_include_node() {
  [ -e "$(record_file excluded)" ] || return 0
  kube label nodes "$1" node.kubernetes.io/exclude-from-external-load-balancers-
  rm -f "$(record_file excluded)"
}

services_listeners() {
  ss -ltnp | awk -v address="$1" '
    NR > 1 {
      host = port = $4; sub(/:[0-9]+$/, "", host); sub(/%.*/, "", host); gsub(/[][]/, "", host); sub(/.*:/, "", port)
      program = match($0, /[(][(]"[^"]*/) ? substr($0, RSTART + 3, RLENGTH - 3) : "kernel"; gsub(/ /, "-", program)
      is_own = program ~ /^(kernel|sshd|systemd.*|rpc.*|kube.*|k3s.*|etcd|.*exporter|prometheus.*|bird6?|cali.*|cilium.*|flanneld|speaker)$/
      if ((host == address || host ~ /^([*]|0[.]0[.]0[.]0|::)$/ && !is_own) && !seen[port]++) print port, program
    }' || fail 'the listeners of this machine' 'an error of ss'
}

services_lost() {
  local lost now
  lost=$(awk '$5 == "up"' "$(services_file)" | services_probe | awk '$5 == "down"')
  [ -n "$lost" ] || return 0
  now=$(services_of_load_balancers) || exit
  now=$(awk 'list == "lost" { lost[$1, $3] = 1; next } ($1, $3) in lost' list=lost <(echo "$lost") list=now - <<< "$now" | services_probe)
  awk 'list == "now" { listed[$1, $2] = 1; if ($5 == "up") responds[$1, $3] = 1; next }
    $4 == "-" || ($1, $2) in listed || !(($1, $3) in responds) {
      print "problem", $1 "/" $3, "expected a TCP connection to " $2 " port " $3 ", as at the start of the run, found none"
    }' list=now <(echo "$now") list=lost - <<< "$lost"
}

services_of_load_balancers() {
  local found
  found=$(kube_list nodes,services -A -o go-template='{{range .items}}{{$item := .}}
    {{- if eq .kind "Node"}}{{range .status.addresses}}node {{.address}} {{$item.metadata.name}}{{"\n"}}{{end}}
    {{- else}}{{range .status.loadBalancer.ingress}}{{$host := or .ip .hostname}}{{range $item.spec.ports -}}
      service/{{$item.metadata.namespace}}/{{$item.metadata.name}} {{$host}} {{if eq (or .protocol "TCP") "TCP"}}{{.port}}{{else}}0{{end}}{{"\n"}}
    {{- end}}{{end}}{{end}}{{end}}') || fail 'the Services' 'the error above'
  grep -q '^node ' <<< "$found" || fail 'the addresses of the nodes' 'none'
  awk '$1 == "node" { owner[$2] = $3; next } NF == 3 { print $0, ($2 in owner ? owner[$2] : "-") }' <<< "$found"
}

services_of_virtual_ips() {
  local address addresses listeners
  addresses=$(services_virtual_ips "$1")
  for address in $addresses; do
    listeners=$(services_listeners "$address")
    printf '%s\n' "$listeners" 0 80 443 | awk -v address="$address" -v api=" $2 $PLAN_API_PORT " '
      NF && !index(api, " " $1 " ") && !seen[$1]++ { print "virtual-ip/" address, address, $1, "-" }'
  done
}

services_probe() (
  local name address port node count=0
  while read -r name address port node _; do
    [ -n "$name" ] || continue
    if [ "$port" != 0 ] && tcp_connects "$address" "$port" 2> /dev/null; then
      echo "$name $address $port $node up"
    else
      echo "$name $address $port $node down"
    fi &
    if [ "$((count += 1))" = 50 ]; then wait; count=0; fi
  done
  wait
)

# services_record [HOST PORT NAMES]
services_record() {
  save_once "$(services_file)" services_survey "$@"
  awk '$5 == "up" { count++ } END { print "ports that respond now, and are tried again before each step without rollback:", count + 0 }' "$(services_file)"
}

# services_release_addresses NAMES: of machines that have left. An address of kube-vip has no lifetime, and stays if its process is killed (kube-vip#996).
services_release_addresses() {
  local name login found addresses
  for name in ${1//,/ }; do
    [ -e "$(record_file "$name.kube-vip")" ] || continue
    read -r _ login _ <<< "${PLAN_MACHINES[$name]}"
    found=$(services_of_load_balancers)
    found=$({ cat "$(services_file)" 2> /dev/null || true; echo "$found"; } | awk -v login="${login#*@}" '
      $4 != "-" { own[$2] = 1 } $2 ~ /^[0-9.]+$|:/ { all[$2] = 1 } END { for (at in all) if (!(at in own) && at != login) print at }')
    mapfile -t addresses <<< "$found"
    if [ -n "$found" ]; then on_machine "$name" services_delete_addresses "${addresses[@]}"; fi
  done
}

services_survey() {
  local entries more=''
  entries=$(services_of_load_balancers)
  if [ -n "${3:-}" ]; then more=$(on_machines "$3" services_of_virtual_ips "$1" "$2"); fi
  printf '%s\n' "$entries" "$more" | sort -u | services_probe | sort
}

services_unserved() {
  local port program
  while read -r port program; do
    if [ -z "$port" ] || [[ " $2 " == *" $port "* || " $2 " == *" $program "* ]] || port_is_served "$port"; then continue; fi
    finding problem "virtual-ip/$1/$port" "expected a listener on port $port of $THIS_HOST, because $program serves it at the virtual IP today; found none"
  done
}

services_virtual_ips() {
  local held wanted
  held=$(ip -o addr show scope global | awk '$2 != "kube-ipvs0" { sub(/\/.*/, "", $4); print $4 }') || fail 'the addresses of this machine' 'an error of ip'
  wanted=$(resolve_name "$1")
  if [ -f /etc/keepalived/keepalived.conf ]; then
    wanted+=$'\n'$(keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' |
      awk -F '\t' '$2 ~ /^virtual_ipaddress/ { sub(/[ \/].*/, "", $3); print tolower($3) }')
  fi
  awk -v own="$THIS_ADDRESS" 'list == "held" { held[$1] = 1; next } $1 in held && $1 != own && !seen[$1]++' \
    list=held <(echo "$held") list=wanted - <<< "$wanted"
}

shared_begin() {
  shared_write "$1" "$2"
  if [ -n "${3:-}" ]; then cluster_assert_identity_if_ready "$3"; fi
}

shared_disown_runs() { save_output "$(record_directory).before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM/run" cat "$1"; }

shared_install() {
  local record file
  record=$(record_directory)
  if [ -e "$record/run" ] && ! cmp -s "$record/run" "$1/run"; then echo ended >> "$record/run"; record_put_aside; fi
  mv "$1/progress" "$1/steps-$(record_plan | cut -d ' ' -f 2)"
  for file in "$1"/*; do
    if [ -f "$file" ] && [ ! -L "$file" ] && [ "$file" != "$1/run" ]; then save_output "$record/${file##*/}" cat "$file"; fi
  done
  save_output "$record/run" cat "$1/run"
}

shared_lock_holder() {
  local now
  [ -e "$1/lock" ] || return 0
  now=$(date +%s)
  awk -v owner="$2" -v now="$now" '$1 != owner && $2 > now { left = $2 - now; $1 = $2 = ""; print substr($0, 3) ", for " left " more seconds" }' "$1/lock"
}

shared_machines() {
  local name record
  record=$(record_directory)
  grep -qsx "$(record_plan)" "$record/run" || return 0
  for name in $PLAN_RECORD_MACHINES; do if grep -qs "^$name " "$record/machine-ids"; then echo "$name"; fi; done
}

shared_other_runs() {
  local REPLANK_ATTEMPT=read-only
  for_each_machine steps/10-prepare/workstation/machines on_machine backup_print_open_runs "$(record_plan)" | sort -u |
    awk 'list == "known" { known[$0] = 1; next } /^begun by / && !($0 in known)' list=known <(record_known_runs) list=found -
}

shared_owner() { echo "$HOSTNAME $(machine_id) $(ls -di "$(record_directory)")" | cksum | cut -d ' ' -f 1; }

shared_pack() {
  local record file plan files=()
  record=$(record_directory) plan=$(record_plan)
  mkdir "$1"
  cp "$record"/{run,cluster-uid,machine-ids} "$1"
  : >> "$record/steps-${plan#* }"
  cp "$record/steps-${plan#* }" "$1/progress"
  for file in "$record"/{health-before-the-first-removal,wave-*,*.cordoned,*.holder,*.node,*.workloads,*.longhorn,*.volume-*}; do
    if [ -f "$file" ]; then files+=("$file"); fi
  done
  # A worker may delete a file meanwhile, and there may be too many names for one command.
  if [ "${#files[@]}" != 0 ] && ! cp "${files[@]}" "$1" 2> /dev/null; then
    for file in "${files[@]}"; do cp "$file" "$1" 2> /dev/null || [ ! -e "$file" ]; done
  fi
  { ls "$record"; cat "$record/files-elsewhere" 2> /dev/null || true; } | sort -u > "$1/files-elsewhere"
  tar -C "$1" -czf - .
}

shared_print() {
  local directory
  directory=$(backup_directory)
  if [ -e "$directory/shared/record.tar.gz" ] && ! grep -qx ended "$directory/run"; then cat "$directory/shared/record.tar.gz"; fi
}

shared_read() {
  local name newest='' REPLANK_ATTEMPT=read-only
  for name in $PLAN_RECORD_MACHINES; do
    mkdir "$1.$name"
    { (on_machine "$name" shared_print > "$1.$name.tar.gz" 2> /dev/null) || echo "$name"; } &
  done
  wait
  for name in $PLAN_RECORD_MACHINES; do
    if [ ! -s "$1.$name.tar.gz" ] || ! tar -C "$1.$name" --no-same-owner -xzf "$1.$name.tar.gz" || ! grep -qx "$(record_plan)" "$1.$name/run"; then continue; fi
    if [ -z "$newest" ] || [ "$(wc -l < "$1.$name/progress")" -gt "$(wc -l < "$newest/progress")" ]; then newest=$1.$name; fi
  done
  if [ -n "$newest" ]; then mv "$newest" "$1"; fi
}

shared_results() { tar -xzOf "$1" ./progress | sed '/^begun /d'; }

shared_update() {
  local directory found='' new
  directory=$(backup_directory)/shared
  if [ ! -d "$directory" ]; then echo absent; return; fi
  exec 8< "$directory"
  flock 8
  if [ "$(cat "${directory%/*}/run")" != "$1" ]; then echo "refused another run has replaced this one on $THIS_HOST: compile a new plan"; return; fi
  found=$(shared_lock_holder "$directory" "$2")
  if [ -n "$found" ]; then echo "refused the cluster is locked: $found. Try again then; a run.sh that still runs renews its lock"; return; fi
  save_output "$directory/incoming" cat
  new=$(shared_results "$directory/incoming")
  if [ -e "$directory/record.tar.gz" ]; then found=$(shared_results "$directory/record.tar.gz"); fi
  if [ "$(grep -c . <<< "$found" || true)" -gt "$(grep -c . <<< "$new" || true)" ]; then
    echo "refused this record is out of date; the last line on $THIS_HOST is: ${found##*$'\n'}. To go on here, run: bash run.sh take-over"
    return
  fi
  mv -f "$directory/incoming" "$directory/record.tar.gz"
  if [ -n "$5" ]; then : > "$directory/finished"; else rm -f "$directory/finished"; fi
  if [ "$3" = 0 ]; then rm -f "$directory/lock"; else save_output "$directory/lock" echo "$2 $(($(date +%s) + $3)) $4"; fi
  echo accepted
}

shared_write() {
  local name names run owner finished refusal REPLANK_ATTEMPT=read-only
  names=$(shared_machines)
  [ -n "$names" ] || return 0
  if [ "$1" = 0 ] && [ -s "$(record_directory)/detached" ]; then set -- 90 "$(cat "$(record_directory)/detached")"; fi
  SHARED_FILES=$(mktemp -d)
  trap 'delete_temporary "$SHARED_FILES"' EXIT
  shared_pack "$SHARED_FILES/record" > "$SHARED_FILES/archive"
  run=$(cat "$(record_directory)/run") owner=$(shared_owner) finished=$(existing_paths "$(record_directory)/finished")
  for name in $names; do
    into_machine "$name" shared_update "$run" "$owner" "$1" "$2" "${finished:+yes}" < "$SHARED_FILES/archive" > "$SHARED_FILES/$name.result" 2>&1 &
  done
  wait
  refusal=$(cat "$SHARED_FILES"/*.result | sed -n '/^refused /{ s/^refused //p; q; }' || true)
  if [ -n "$refusal" ]; then echo "$refusal" >&2; exit 75; fi
  grep -qxE 'accepted|absent' "$SHARED_FILES"/*.result || fail "the lock of the cluster from one of $PLAN_RECORD_MACHINES" "$(cat "$SHARED_FILES"/*.result)"
}

soft() {
  "$@" <&0 &
  wait "$!" || trap 'exit 97' EXIT
}

ssh_options_for() {
  local given=${PLAN_SSH_OPTIONS:-} last
  last=${given##*[=,@]}
  if [[ $given != *ProxyJump=* || ${last%:*} != "$1" ]]; then echo "$given"; return; fi
  case ${given##*=} in *,*) echo "${given%,*}" ;; *) echo "${given%=*}=none" ;; esac
}

ssh_to() {
  local login port options of_name of_login
  read -r _ login port <<< "${PLAN_MACHINES[$1]}"
  read -r -a options <<< "-o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 ${PLAN_SSH_OPTIONS:+$(ssh_options_for "${login#*@}")}"
  if [ -n "${REPLANK_SSH_SOCKETS:-}" ]; then
    of_name=$(exec cksum <<< "$1") of_login=$(exec cksum <<< "$login")
    options+=(-o ControlMaster=auto -o ControlPersist=600 -o "ControlPath=$REPLANK_SSH_SOCKETS/${of_name%% *}-${of_login%% *}")
  fi
  ssh "${options[@]}" -p "$port" "$login" "$2"
}

staged_path() { echo "${1%/*}/.${1##*/}.replank-new"; }

strict_mode() {
  set -Eeuo pipefail
  trap 'report_error "$?" "$BASH_COMMAND"' ERR
}

systemd_query() {
  local message
  message=$(LC_ALL=C systemctl "$@" 2>&1 > /dev/null) && return 0
  case $1:$?:$message in
    *:[34]:* | is-enabled:1: | cat:1: | cat:1:*'No files found'* | cat:1:*'could not be found'*) return 1 ;;
    is-enabled:1:*'unit file state'*'No such file'* | is-enabled:1:*'not a native service'*) return 1 ;;
  esac
  fail "a response of systemd to: systemctl $*" "${message:-none}"
}

tcp_connects() { timeout 5 bash -c ': < "/dev/tcp/$0/$1"' "$1" "$2"; }

turn_is_needed() { [ -z "${TURN:-}" ] && [ -d "${REPLANK_SCRATCH:-/none}/turns" ]; }

turn_pause() {
  local holder index=$((RANDOM % ($# - 1) + 2))
  if [ "$((SECONDS - $1))" -lt 3 ]; then sleep 0.2; return 0; fi
  sleep "$((SECONDS - $1 < 10 ? 1 : 2))"
  if holder=$(exec readlink "${!index}") && ! kill -0 "$holder" 2> /dev/null && [ "$(exec readlink "${!index}")" = "$holder" ]; then rm -f "${!index}"; fi
}

turn_try() { [ ! -L "$1" ] && ln -s "$BASHPID" "$1" 2> /dev/null; }

unit_exists() { systemd_query cat "$1"; }

unit_fail() {
  journalctl --no-pager -u "$1" -n 40 >&2 || true
  fail "$2" "$3" 'see the log above'
}

unit_pid() { unit_property "$1" MainPID | grep -x '[1-9][0-9]*' || fail "a process of $1.service" 'none' 'the unit must have that name'; }

unit_property() { systemctl show -p "$2" "$1" | cut -d = -f 2-; }

unit_restart() {
  local before
  before=$(unit_property "$1" ExecMainStartTimestampMonotonic)
  systemctl restart --no-block "$1"
  wait_until 120 2 unit_started_since "$1" "$before" || fail "a new process of $1 within 2 minutes" 'the old one'
}

unit_started_since() {
  local now
  now=$(unit_property "$1" ExecMainStartTimestampMonotonic) || fail "the start time of $1" 'no response from systemd'
  [ "$now" != "$2" ]
}

unit_state() { { systemctl is-active "$1" || true; } | grep . || fail "the state of $1" 'no response from systemd'; }

unit_wait_active() {
  wait_until "$2" 2 service_runs "$1" || unit_fail "$1" "$1 to be active within $2 s" "the state $(systemctl is-active "$1" || true)"
}

units_assert_stopped() {
  local unit state
  for unit in "$@"; do
    state=$(unit_state "$unit")
    case $state in inactive | failed | unknown) ;; *) fail "$unit to be stopped on $THIS_HOST" "$state" ;; esac
  done
}

unpack_archive() {
  local names name files directories
  names=$(tar -P -tzf "$1")
  directories=$(sed -n '\|/$|p' <<< "$names") files=$(sed '\|/$|d' <<< "$names" | LC_ALL=C sort -ru)
  if [ -n "$directories" ]; then tar -C / -xzpf "$1" --keep-directory-symlink --no-recursion -T - <<< "$directories"; fi
  [ -n "$files" ] || return 0
  tar -C / -xzpf "$1" --transform='s|[^/]*$|.&.replank-new|S' --no-recursion -T - <<< "$files"
  while IFS= read -r name; do commit_file "/${name#/}"; done <<< "$files"
}

# vip_assert_holder NAMES [ALLOWED]: exactly one of the machines holds the address, and it is one of ALLOWED. Prints its name.
vip_assert_holder() {
  local holders
  holders=$(vip_holders "$1")
  if [ "$(wc -w <<< "$holders")" != 1 ] || [[ ,${2:-$1}, != *",$holders,"* ]]; then fail "one holder of $PLAN_VIP among ${2:-$1}" "${holders:-none}"; fi
  echo "$holders"
}

vip_holders() {
  local name found
  for name in ${1//,/ }; do
    found=$(on_machine "$name" ip -o addr show to "$PLAN_VIP")
    if [ -n "$found" ]; then echo "$name"; fi
  done
}

wait_pause() {
  local quarter=$(((SECONDS - $1) / 4))
  if [[ $2 == *.* ]] || [ "$quarter" -ge "$2" ]; then sleep "$2"; elif [ "$quarter" -lt 2 ]; then sleep 0.5; else sleep "$quarter"; fi
}

wait_until() {
  local began=$SECONDS limit=$1 interval=$2
  shift 2
  until ("$@"); do
    [ "$((SECONDS - began))" -lt "$limit" ] || return 1
    wait_pause "$began" "$interval"
  done
}

with_prefix() { { "${@:2}" 2>&1 >&3 | sed "s/^/$1/" >&2; } 3>&1; }

workloads_are_no_worse() { workloads_worse "$2" "$1" | report_findings; }

workloads_bound_volumes() {
  workloads_query '
    function is_named(terms, name,   rules, i) {
      for (i = split(terms, rules, /[,;]/); i > 0; i--) if (rules[i] ~ /^[^ ]* In / && index(rules[i] " ", " " name " ")) return 1
    }
    $1 == "drained" || $1 == "leaves" { going[$2] = 1 }
    $1 == "recreated" { recreated[$2] = 1 }
    $1 == "PersistentVolume" && !($6 in recreated) && ($5 ~ /(hostname|node|name) In / || $5 != "" && $7 != "") {
      bound = named = ""; others = 0
      for (name in going) {
        if (name in node_labels ? !matches_any($5, node_labels[name]) : !is_named($5, name)) continue
        bound = name; if (is_named($5, name)) named = name
      }
      for (i = 1; bound != "" && i <= nodes && !others; i++) others = !(node[i] in going) && matches_any($5, node_labels[node[i]])
      if (bound != "" && !others) print $3, $6, bound; else if (named != "" && $7 != "") print $3, $6, named
    }'
}

# workloads_check
workloads_check() { workloads_findings | report_findings; }

workloads_check_data() {
  workloads_query '
    $1 == "recreated" { recreated[$2] = 1 }
    $1 == "Pod" && is_live && moves[pod] {
      for (i = split($12, list, ",") - 1; i > 0; i--) {
        type = value = list[i]; sub(/ .*/, "", type); sub(/^[^ ]* /, "", value)
        if (type == "persistentVolumeClaim") used_on[$2 "/" value] = $6
        if (type == "hostPath" && value !~ /^\/(proc|sys|dev|run|var\/run|var\/log|lib\/modules|etc\/(ssl|pki|localtime)|usr\/share)(\/|$)/)
          print "note host-path/" workload[pod], "it uses " value " of " $6 ", which does not move with the pod; copy the data if it is needed"
        if (type == "emptyDir" && owner[1] == "StatefulSet") print "note empty-dir/" workload[pod], "the drain deletes its volume " value
      }
    }
    $1 == "PersistentVolume" && !($6 in recreated) && $5 == "" && $7 != "" && $6 in used_on {
      print "note host-path/" $6, "the volume is " $7 " of " used_on[$6] ", and is empty on another node"
    }'
  workloads_bound_volumes |
    awk '{ print "problem local-volume/" ($2 == "/" ? $1 : $2),
      "its data is on " $3 "; declare it in the spec under localVolumes, to copy it, or under storage" }'
}

workloads_check_drains() {
  workloads_query '
    $1 == "Pod" && is_live && moves[pod] && $8 == "" {
      print "problem bare-pod/" workload[pod], "this pod on " $6 " has no controller, so the drain refuses it; delete it, or give it a controller"
    }
    $1 == "PodDisruptionBudget" && ($5 != "" || $7 > 0) && $3 !~ /^(instance-manager-|rook-ceph-)/ {
      failed = ""
      for (i = split(in_namespace[$2], list, " "); i > 0; i--) if (host[p = list[i]] in down && matches($5, pod_labels[p])) failed = host[p]
      for (i = split(in_namespace[$2], list, " "); i > 0; i--) if (moves[p = list[i]] && matches($5, pod_labels[p])) {
        if ($6 == 0 && failed != "" && $7 > $8) print "note budget/" $2 "/" $3, "the drain of " host[p] " waits until its pod on " failed " has been replaced"
        else if ($6 == 0) print "problem budget/" $2 "/" $3, "it allows no disruption, so the drain of " host[p] " cannot end; add a replica, or relax it"
        if (p in budget) print "problem budgets/" workload[p], "both " budget[p] " and " $3 " select its pods, which cannot be evicted then; delete one"
        budget[p] = $3
      }
    }'
}

workloads_check_jobs() {
  workloads_query '
    $1 == "Pod" && is_live && moves[pod] && owner[1] == "Job" { runs_on[workload[pod]] = $6 }
    $1 == "Job" && ($2 "/" $3) in runs_on && $6 ~ /^[0-9]+$/ && $7 >= $6 && $8 !~ /DisruptionTarget/ {
      print "problem job/" $2 "/" $3, "it has no retry left (backoffLimit " $6 "), so the drain of " runs_on[$2 "/" $3] " makes it fail;",
        "wait until it has ended"
    }'
}

workloads_check_node_metadata() {
  workloads_query '
    function has_key(record, kind, key,   field, text) {
      split(record, field, "|"); text = "," field[kind == "label" ? 3 : kind == "taint" ? 4 : 5]
      return index(field[6], kind) || index(text, "," key "=") || index(text, "," key ":") || index(text, "," key ",")
    }
    function collect(kind, text, automatic,   list, i, key) {
      for (i = split(text, list, ","); i > 0; i--) if (list[i] != "" && list[i] !~ automatic) {
        key = list[i]; sub(/[=:].*/, "", key)
        if ($3 in given && key !~ /^node-role[.]kubernetes[.]io\/(control-plane|master|etcd)$/ && !has_key(given[$3], kind, key))
          print "note", "node-" kind "/" $3 "/" key, $3 " loses " list[i] " when it joins again; to keep it, write it under node of that machine in the spec"
        key = kind "/" key
        if ($3 in leaves) { lost[key] = list[i]; holder[key] = $3 } else stays[key] = 1
      }
    }
    $1 == "rejoins" { given[$2] = $0 }
    $1 == "Node" {
      collect("label", $4, "kubernetes[.]io/(os|arch|instance-type|hostname|exclude-from-external-load-balancers)=|k3s[.]io/")
      collect("taint", $9, "^node(-role)?[.]kubernetes[.]io/")
      collect("annotation", $10, "(kubernetes[.]io|k8s[.]io|k3s[.]io|cattle[.]io|coreos[.]com|cilium[.]io)/|projectcalico[.]org/(IPv|Interfaces)")
    }
    END {
      for (key in lost) if (!(key in stays)) print "note", key, "only leaving nodes such as " holder[key] " have " lost[key] \
        "; to keep it, write it under node of a new machine in the spec"
    }' | sort
}

workloads_check_placement() {
  workloads_query '
    function amount(text,   unit, power) {
      unit = text; sub(/^[0-9.e+]*/, "", unit)
      if (unit == "m" || unit == "") return text * (unit == "m" ? 0.001 : 1)
      for (power = index("KMGTP", toupper(substr(unit, 1, 1))); power > 0; power--) text *= unit ~ /i/ ? 1024 : 1000
      return text
    }
    function is_allowed(p, name,   list, i, key) {
      if (p in follows && name != follows[p]) return 0
      if (name in away || name == host[p] || !matches(selector[p], node_labels[name]) || !matches_any(terms[p], node_labels[name])) return 0
      for (i = split(taints[name], list, ",") - 1; i > 0; i--) if (list[i] ~ /:No(Schedule|Execute)$/) {
        key = list[i]; sub(/[=:].*/, "", key)
        if (!index(tolerated[p], "," key ",") && !index(tolerated[p], ",*,") && !(name in opens && key ~ /^node-role/) && key !~ /unschedulable$/) return 0
      }
      return 1
    }
    $1 == "unmeasured" { print "problem size/" $2, "expected the processors and memory of " $2 ", found no response; check again when ssh works" }
    $1 == "copied" { copied_to[$2] = $3 }
    $1 == "Node" { cpu[$3] = amount($7); memory[$3] = amount($8) }
    $1 == "Pod" && is_live {
      selector[pod] = $5; terms[pod] = $9; tolerated[pod] = "," $10
      for (i = split($11, list, ",") - 1; i > 0; i--) { split(list[i], part, " "); pod_cpu[pod] += amount(part[1]); pod_memory[pod] += amount(part[2]) }
      for (i = split($12, list, ",") - 1; i > 0; i--)
        if (sub(/^persistentVolumeClaim /, $2 "/", list[i]) && list[i] in copied_to) follows[pod] = copied_to[list[i]]
      used_cpu[$6] += pod_cpu[pod]; used_memory[$6] += pod_memory[pod]
    }
    END {
      for (p = 1; p <= pods; p++) if (moves[p]) {
        if (workload[p] ~ /\/rook-ceph-osd-[0-9]/ && selector[p] ~ /hostname=/) print "problem ceph-osd/" host[p], "it has an OSD of Ceph on a local disk; " \
          "remove the OSD first (rook.io, \"Ceph OSD Management\"), or accept this finding if the disk returns with the machine"
        if (workload[p] ~ /\/rook-ceph-(osd|mon|crashcollector|exporter)-/ && selector[p] ~ /hostname=/) continue
        allowed = fits = 0
        for (i = 0; i < nodes && !fits; i++) if (is_allowed(p, name = node[at = at % nodes + 1])) {
          allowed = 1; fits = (!pod_cpu[p] || used_cpu[name] + pod_cpu[p] <= cpu[name]) && (!pod_memory[p] || used_memory[name] + pod_memory[p] <= memory[name])
        }
        if (fits && host[p] in away) { used_cpu[name] += pod_cpu[p]; used_memory[name] += pod_memory[p] }
        if (p in follows && !fits) print "problem " (allowed ? "capacity/" : "pinned/") workload[p], "its volume is copied to " follows[p] ", where its " \
          (allowed ? "requests do not fit" : "selectors and tolerations do not allow it") "; change them, or choose another node with `to` in localVolumes"
        else if (!allowed) print "problem pinned/" workload[p], "its selectors and tolerations allow no other node than " host[p] \
          " that stays; change them, or give a new machine the label under node in the spec"
        else if (!fits) print "problem capacity/" workload[p], "no node that stays has room for its requests of " pod_cpu[p] " CPU and " \
          int(pod_memory[p] / 1048576) " MiB; add a node, or lower the requests"
      }
    }'
}

workloads_check_service_addresses() {
  local front name port staying going found
  front=$(sed -n 's/^front|//p' <<< "$RECORDS")
  found=$(workloads_query '
    $1 ~ /^(leaves|moves)$/ && $3 != "" { freed[$3] = $2 }
    $1 == "Service" {
      going = ""; staying = 0
      for (i = 1; i < split($7, list, ","); i++) if (list[i] in freed) going = going (going == "" ? "" : ", ") list[i]; else staying++
      if (going != "") print "service-address/" $2 "/" $3, $8 + 0, staying, going
    }')
  while read -r name port staying going; do
    [ -n "$name" ] || continue
    if [ "$staying" != 0 ]; then
      echo "note $name it loses the addresses $going, which belong to nodes; point DNS records and port forwards to a node that stays or joins"
    elif [ -n "$front" ] && tcp_connects "$front" "$port" 2> /dev/null; then
      echo "note $name it loses the addresses $going, which belong to nodes; clients must use $front, where it responds too"
    else
      echo "problem $name it loses all its addresses, $going, which belong to nodes; point DNS records and port forwards to a node that joins"
    fi
  done <<< "$found"
}

workloads_check_single_nodes() {
  workloads_query '
    $1 ~ /WebhookConfiguration$/ {
      for (i = split($6, list, ","); i > 0; i--) if (split(list[i], part, " ") > 2 && part[1] == "Fail") {
        webhook[part[2]] = $3; if (list[i] ~ / (pods|[*])( |$)/) admits_pods[part[2]] = 1
      }
    }
    $1 == "Service" && $5 != "" { services[$2 "/" $3] = $5; if ($6 == "LoadBalancer" || $3 ~ /^(kube-dns|coredns)$|ingress/) is_shared[$2 "/" $3] = 1 }
    END {
      for (name in services) if (name in webhook || name in is_shared) {
        only = ""; split(name, part, "/")
        for (i = split(in_namespace[part[1]], list, " "); i > 0; i--) if (matches(services[name], pod_labels[p = list[i]]))
          if (host[p] != "" && !(host[p] in down)) only = only == "" || only == host[p] ? host[p] : "several nodes"
        if (only in drained) print (name in admits_pods ? "problem" : "note"), "single-node/" name, "all its pods are on " only ", so the drain interrupts " \
          (name in webhook ? "the webhook " webhook[name] ", without which the API refuses changes" : "it") "; run a replica on another node"
      }
    }'
}

workloads_check_storage() {
  local health replicas
  health=$(workloads_health)
  awk '$1 ~ /^(volume|cephcluster)\// && $1 !~ /\/.*\/.*\/copies$/ && $2 {
    print "problem degraded/" $1, "it is " $3 ", and each removal takes a copy away; repair it first"
  }' <<< "$health"
  grep -q '^volume/' <<< "$health" || return 0
  replicas=$(workloads_replicas)
  RECORDS+=$'\n'$replicas
  workloads_query '
    $1 == "Replica" && $4 == "" { only[$2] = only[$2] == "" || only[$2] == $3 ? $3 : "several nodes" }
    $1 == "Replica" && $4 == "" && $3 in drained { going[$2] = $3 }
    $1 == "Volume" && $4 == "detached" { detached[$2] = 1 }
    END {
      for (name in only) if (only[name] in drained) print "problem last-replica/" name, "its only replica is on " only[name] "; add one on another node"
      for (name in detached) if (name in going) print "problem detached-volume/" name, "it has a replica on " going[name] \
        ", which Longhorn does not rebuild while the volume is detached; attach it, or enable offline-replica-rebuilding and accept this finding"
    }'
}

workloads_detached_volumes() {
  local nodes replicas
  nodes=$(node_names) || exit
  replicas=$(workloads_replicas) || exit
  nodes=$nodes awk -F '|' '
    BEGIN { for (i = split(ENVIRON["nodes"], list, "\n"); i > 0; i--) is_node[list[i]] = 1 }
    $1 == "Volume" && $4 == "detached" { wanted[$2] = $5; namespace[$2] = $3 }
    $1 == "Replica" && $4 == "" && $3 in is_node { found[$2]++ }
    END {
      for (name in wanted) print "detached-volume/" namespace[name] "/" name, (wanted[name] > found[name] ? wanted[name] - found[name] : 0),
        found[name] + 0, "of", wanted[name], "replicas; attach the volume, so that Longhorn rebuilds them"
    }' <<< "$replicas" | sort
}

workloads_findings() {
  local RECORDS metadata kinds=jobs,services,persistentvolumes,poddisruptionbudgets,validatingwebhookconfigurations,mutatingwebhookconfigurations
  RECORDS=$(
    grep -v '^#' "steps/$PLAN_STEP/node-changes"
    workloads_objects nodes
    pods_list 'pods?' '{{template "object" .}}' "$(workloads_template)"
    workloads_list "$kinds" || fail "the $kinds" 'the error above'
    workloads_new_nodes
  )
  metadata=$(workloads_check_node_metadata)
  workloads_check_drains
  workloads_check_jobs
  workloads_check_data
  workloads_check_service_addresses
  workloads_check_placement
  workloads_check_single_nodes
  workloads_check_storage
  echo "$metadata"
  references_check "$(sed -n 's|^note label/\([^ ]*/[^ ]*\).*|\1|p' <<< "$metadata")"
}

workloads_health() {
  local kinds=deployments,statefulsets,daemonsets groups
  groups=$(api_groups) || exit
  if grep -q '^longhorn\.io/' <<< "$groups"; then kinds+=,volumes.longhorn.io; fi
  if grep -q '^ceph\.rook\.io/' <<< "$groups"; then kinds+=,cephclusters.ceph.rook.io; fi
  kube_list "$kinds" -A -o go-template='{{range .items}}{{.kind}}/{{.metadata.namespace}}/{{.metadata.name}}
    {{- " "}}{{or .spec.replicas .status.desiredNumberScheduled 0}} {{or .status.readyReplicas .status.numberReady 0}}
    {{- " "}}{{or .status.robustness .status.ceph.health "-"}}{{range $name, $_ := .status.ceph.details}} {{$name}}{{end}}{{"\n"}}{{end}}' |
    awk '{ level = $4 ~ /^(faulted|HEALTH_ERR)$/ ? 2 : $4 ~ /^(degraded|HEALTH_WARN)$/ ? 1 : $2 > $3 ? $2 - $3 : 0 }
      { print tolower($1), level, ($4 == "-" ? $3 " of " $2 " pods ready" : $4) }
      /^CephCluster/ {
        count = 0; checks = ""
        for (i = 5; i <= NF; i++) if ($i ~ /^(PG_(AVAILABILITY|DEGRADED|DAMAGED)|OBJECT_UNFOUND|(MON|OSD.*)_DOWN|FS_DEGRADED)$/) {
          count++; checks = checks " " $i
        }
        print tolower($1) "/copies", count checks
      }' || fail 'the health of workloads and storage' 'the error above'
  if [[ $kinds == *longhorn* ]]; then workloads_detached_volumes; fi
}

workloads_list() { kube_list "$1" -A -o go-template="$(workloads_template)"'{{range .items}}{{template "object" .}}{{end}}'; }

workloads_new_nodes() {
  local name row labels taints annotations size='1000 1000000000' count=0
  while IFS='|' read -r _ name row labels taints annotations; do
    PLAN_MACHINES["$name"]=$row
    if [ "$((count += 1))" -le 10 ] && ! size=$(on_machine "$name" machine_size 2> /dev/null); then
      size='1000 1000000000'
      if grep -qs "^$name " "steps/$PLAN_STEP/machines"; then echo "unmeasured|$name"; fi
    fi
    echo "Node||$name|${labels}kubernetes.io/hostname=$name,|new||${size% *}|${size#* }Ki|$taints|$annotations"
  done < <(grep '^joins|' "steps/$PLAN_STEP/node-changes" || true)
}

workloads_objects() { workloads_list "$1" | awk '/^Node[|]/ { found = 1 } { print } END { exit !found }' || fail "the $1" 'an error, or no node'; }

workloads_query() {
  awk -F '|' '
    function matches(selector, labels,   rules, word, i, j, is_in) {
      for (i = split(selector, rules, ",") - 1; i > 0; i--) {
        if (rules[i] !~ / /) { if (!index(labels, "," rules[i] ",")) return 0; continue }
        is_in = 0
        for (j = split(rules[i], word, " "); j > 2; j--) if (index(labels, "," word[1] "=" word[j] ",")) is_in = 1
        if (word[2] ~ /Exist/) is_in = index(labels, "," word[1] "=") > 0
        if (word[2] !~ /^(Gt|Lt)$/ && is_in == (word[2] ~ /Not/)) return 0
      }
      return 1
    }
    function matches_any(terms, labels,   list, i) {
      for (i = split(terms, list, ";") - 1; i > 0; i--) if (matches(list[i], labels)) return 1
      return terms == ""
    }
    $1 == "drained" { drained[$2] = 1 }
    $1 == "leaves" { away[$2] = leaves[$2] = 1 }
    $1 == "closes" { away[$2] = 1 }
    $1 == "opens" { opens[$2] = 1 }
    $1 == "Node" {
      if (!nodes) for (i = split($4, list, ","); i > 0; i--) if (list[i] ~ /kubernetes[.]io\/(os|arch|instance-type)=/) usual = usual list[i] ","
      node[++nodes] = $3; node_labels[$3] = "," $4 "metadata.name=" $3 "," ($5 == "new" ? usual : ""); taints[$3] = $9
      if ($6 == "true" && !($3 in drained)) away[$3] = 1
      if ($9 ~ /node[.]kubernetes[.]io\/unreachable:/) down[$3] = 1
    }
    $1 == "Pod" && $7 != "Succeeded" && $7 != "Failed" {
      pod = ++pods; in_namespace[$2] = in_namespace[$2] " " pod; pod_labels[pod] = "," $4; host[pod] = $6
      split($8, owner, " "); if (owner[1] == "ReplicaSet") sub(/-[^-]*$/, "", owner[2])
      workload[pod] = $2 "/" ($8 == "" ? $3 : owner[2]); moves[pod] = $6 in drained && owner[1] != "DaemonSet" && owner[1] != "Node"
    }
    $1 == "Pod" { is_live = $7 != "Succeeded" && $7 != "Failed" }'"$1" <<< "$RECORDS"
}

workloads_replicas() {
  kube_list volumes.longhorn.io,replicas.longhorn.io -A -o go-template='{{range .items}}{{.kind}}|
    {{- if eq .kind "Volume"}}{{.metadata.name}}|{{.metadata.namespace}}|{{or .status.state ""}}|{{or .spec.numberOfReplicas 0}}
    {{- else}}{{.spec.volumeName}}|{{or .spec.nodeID ""}}|{{or .spec.failedAt ""}}{{end}}{{"\n"}}{{end}}' || fail 'the volumes of Longhorn' 'the error above'
}

workloads_stopped_for_volumes() { cat "$(record_directory)"/stopped.volume-* 2> /dev/null || true; }

workloads_template() {
  printf %s '
    {{- define "map"}}{{range $key, $value := .}}{{$key}}={{$value}},{{end}}{{end}}
    {{- define "rules"}}{{range .}}{{.key}} {{.operator}}{{range .values}} {{.}}{{end}},{{end}}{{end}}
    {{- define "terms"}}{{range .}}{{template "rules" .matchExpressions}}{{template "rules" .matchFields}};{{end}}{{end}}
    {{- define "object"}}{{$kind := or .kind "Pod"}}{{$kind}}|{{or .metadata.namespace ""}}|{{.metadata.name}}|{{template "map" .metadata.labels}}|
    {{- if eq $kind "Node"}}|{{or .spec.unschedulable ""}}|{{.status.allocatable.cpu}}|{{.status.allocatable.memory}}|
      {{- range .spec.taints}}{{.key}}:{{.effect}},{{end}}|{{range $key, $value := .metadata.annotations}}{{$key}},{{end}}
    {{- else if eq $kind "Pod"}}{{template "map" .spec.nodeSelector}}|{{or .spec.nodeName ""}}|{{.status.phase}}|
      {{- if index (or .metadata.annotations .metadata) "kubernetes.io/config.mirror"}}Node {{end}}
      {{- range .metadata.ownerReferences}}{{.kind}} {{.name}} {{end}}|
      {{- template "terms" .spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms}}|
      {{- range .spec.tolerations}}{{or .key "*"}},{{end}}|
      {{- range .spec.containers}}{{or .resources.requests.cpu 0}} {{or .resources.requests.memory 0}},{{end}}|
      {{- range .spec.volumes}}{{$volume := .}}{{range $type, $source := .}}{{if eq $type "hostPath" "emptyDir" "persistentVolumeClaim"}}
      {{- $type}} {{or $source.path $source.claimName $volume.name}},{{end}}{{end}}{{end}}
    {{- else if eq $kind "Service"}}{{template "map" .spec.selector}}|{{.spec.type}}|{{range .status.loadBalancer.ingress}}{{or .ip ""}},{{end}}|
      {{- range .spec.ports}}{{.port}},{{end}}
    {{- else if eq $kind "Job"}}|{{.spec.backoffLimit}}|{{or .status.failed 0}}|
      {{- range .spec.podFailurePolicy.rules}}{{if eq .action "Ignore"}}{{range .onPodConditions}}{{.type}},{{end}}{{end}}{{end}}
    {{- else if eq $kind "PodDisruptionBudget"}}{{template "map" .spec.selector.matchLabels}}{{template "rules" .spec.selector.matchExpressions}}|
      {{- or .status.disruptionsAllowed 0}}|{{or .status.expectedPods 0}}|{{or .status.desiredHealthy 0}}
    {{- else if eq $kind "PersistentVolume"}}{{template "terms" .spec.nodeAffinity.required.nodeSelectorTerms}}|
      {{- or .spec.claimRef.namespace ""}}/{{or .spec.claimRef.name ""}}|{{or .spec.hostPath.path .spec.local.path ""}}
    {{- else}}|{{range .webhooks}}{{.failurePolicy}} {{.clientConfig.service.namespace}}/{{.clientConfig.service.name}}
      {{- range .rules}}{{range .resources}} {{.}}{{end}}{{end}},{{end}}
    {{- end}}{{"\n"}}{{end}}'
}

workloads_unready_daemons() {
  local name columns='{.metadata.ownerReferences[0].kind}/{.metadata.namespace}/{.metadata.ownerReferences[0].name}'
  columns+=' {.status.conditions[?(@.type=="Ready")].status}{"\n"}'
  for name in ${1//,/ }; do
    kube get pods -A --field-selector="spec.nodeName=$name" -o jsonpath="{range .items[*]}$columns{end}" |
      awk '/^DaemonSet\// && $2 != "True" { print tolower($1) }' || fail "the pods on $name" 'the error above'
  done
}

# workloads_wait_no_worse [LEAVING]
workloads_wait_no_worse() { workloads_wait_until workloads_are_no_worse "${1:-}"; }

workloads_wait_until() {
  local file
  file=$(record_directory)/health-before-the-first-removal
  if [ ! -e "$file" ]; then save_output "$file" workloads_health; return; fi
  wait_until 1800 5 "$@" "$file" 2>&1 | print_new_lines ||
    fail 'workloads and storage as healthy as before the first removal' 'the findings above' "repair them, or delete their lines from $file"
}

workloads_worse() {
  local health excused=''
  health=$(workloads_health) || exit
  if grep -q '^daemonset/[^ ]* [1-9]' <<< "$health"; then excused=$(workloads_unready_daemons "$2") || exit; fi
  excused+=$'\n'$(workloads_stopped_for_volumes)
  awk 'list == "before" { before[$1] = $2 } list == "excused" { excused[$1]++ }
    list == "now" && $1 in before && $2 - excused[$1] > before[$1] {
      name = $1; $1 = $2 = ""; print "problem degraded/" name, "expected it as before the first removal, found" substr($0, 2)
    }' list=before "$1" list=excused <(echo "$excused") list=now - <<< "$health"
}

# workstation_assert_api
workstation_assert_api() {
  assert_programs kubectl
  [ -n "$(kubectl config current-context 2> /dev/null || true)" ] ||
    fail 'a kubeconfig with a current context' 'none' 'put that of an administrator into ~/.kube/config, or export KUBECONFIG'
  api_assert_ready "$PLAN_API_SERVER"
}

# workstation_assert_identities: each machine of the first step is the node of its name, or no node.
workstation_assert_identities() {
  for_each_machine "steps/$PLAN_STEP/machines" on_machine machine_describe | machines_compare_with_nodes "steps/$PLAN_STEP/nodes" | report_findings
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

# workstation_assert_nodes [FAILED [STATUS]]: the nodes are those of the spec, and Ready or in that status. Failed machines may be listed or not.
workstation_assert_nodes() {
  local nodes
  nodes=$(kube get nodes --no-headers | awk -v failed=",${1:-}," -v other="${2:-}" '!index(failed, "," $1 ",") { print $1, ($2 == other ? "Ready" : $2) }')
  assert_same_lines 'the nodes' "$(sed '/^#/d' "steps/$PLAN_STEP/nodes")" "$nodes"
}

# workstation_assert_plan_unchanged: no command reads the runbook, whose boxes may be ticked.
workstation_assert_plan_unchanged() {
  grep -vE '  (RUNBOOK|runbook/)' SHA256SUMS | sha256sum --check --quiet ||
    fail 'the files of the plan as they were compiled' 'the changes above' 'compile the plan again'
}

# workstation_assert_programs: ssh and sudo work on every machine, and it has its address and its programs.
workstation_assert_programs() {
  soft workstation_assert_programs_on workstation
  for_each_machine "steps/$PLAN_STEP/machines" workstation_assert_programs_on
}

workstation_assert_programs_on() {
  local programs
  read -r -a programs <<< "$(workstation_programs "$1")"
  if [ "$1" = workstation ]; then check_programs "${programs[@]}"; else on_machine "$1" check_programs ${programs[@]+"${programs[@]}"}; fi
}

workstation_programs() { { grep -m 1 -F ",$1," steps/programs || true; } | cut -s -d ' ' -f 2-; }

write_file() {
  local new
  new=$(staged_path "$1")
  (umask 022; mkdir -p "${1%/*}/")
  rm -f "$new"
  (umask 077; cat > "$new")
  if [ "$(checksum "$new")" != "$4" ]; then rm -f "$new"; fail "all of $1 to arrive" 'another checksum'; fi
  chown "$2" "$new"
  chmod "$3" "$new"
  commit_file "$1"
}
