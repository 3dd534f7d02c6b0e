# shellcheck shell=bash
# Sourced by every case. Restarts the case in new mount, network, PID and UTS namespaces, below a root in memory, so nothing outside can be
# changed or reached. Needs root, unshare, /usr/bin/python3, jq and a kubectl (in PATH, or REPLANK_KUBECTL).
# Exit status of a case: 0 right, 1 wrong, 2 the case could not be set up.
new_root() {
  local name
  mkdir -p "$1"; mount -t tmpfs none "$1" || exit 2
  mkdir -p "$1"/{usr,proc,dev,tmp,run,root,lab,var/lib,var/backups,etc/systemd/system}
  mount --bind -o ro /usr "$1/usr" && mount -t tmpfs none "$1/usr/local" && mount -t proc -o ro proc "$1/proc" || exit 2
  if [ -d "$1/usr/lib/systemd/system" ]; then mount -t tmpfs none "$1/usr/lib/systemd/system"; fi
  mkdir "$1/usr/local/bin"
  for name in bin sbin lib lib64; do ln -s "usr/$name" "$1/$name"; done
  for name in null zero urandom; do : > "$1/dev/$name"; mount --bind "/dev/$name" "$1/dev/$name"; done
  ln -s /proc/self/fd "$1/dev/fd"; ln -s fd/0 "$1/dev/stdin"; ln -s fd/1 "$1/dev/stdout"; ln -s fd/2 "$1/dev/stderr"; ln -s /run "$1/var/run"
  mkdir "$1/etc/alternatives"; ln -s "$(readlink -f /usr/bin/awk)" "$1/etc/alternatives/awk"
  echo 'root:x:0:0::/root:/bin/bash' > "$1/etc/passwd"; echo 'root:x:0:' > "$1/etc/group"; echo '127.0.0.1 localhost' > "$1/etc/hosts"; : > "$1/etc/fstab"
}
case ${LAB_STAGE:-} in
  '')
    [ -d "${1:-}/templates/lib" ] && [ -x "${2:-}" ] || { echo "usage: $0 CHECKOUT REPLANK" >&2; exit 2; }
    root=$(mktemp -d) || exit 2
    LAB_STAGE=mount LAB_ROOT=$root timeout -s KILL "${LAB_SECONDS:-900}" unshare -mnpu --fork --kill-child --mount-proc bash "$0" "$@" < /dev/null
    status=$?; rmdir "$root"; exit "$status" ;;
  mount)
    new_root "$LAB_ROOT"; ip link set lo up; hostname workstation
    mkdir "$LAB_ROOT"/{checkout,case}; mount --bind -o ro "$1" "$LAB_ROOT/checkout" || exit 2
    cp -r "${BASH_SOURCE[0]%/*}"/. "$LAB_ROOT/lab"; cp "$0" "$LAB_ROOT/case/case.sh"; ln -s /lab "$LAB_ROOT/case/lab"
    : > "$LAB_ROOT/kubectl"; mount --bind -o ro "${REPLANK_KUBECTL:-$(type -P kubectl)}" "$LAB_ROOT/kubectl" || exit 2
    : > "$LAB_ROOT/replank"; mount --bind -o ro "$2" "$LAB_ROOT/replank"
    exec env -i LAB_STAGE=inside ONLY="${ONLY:-}" HOME=/root PATH=/lab/bin:/usr/bin:/usr/sbin chroot "$LAB_ROOT" bash /case/case.sh ;;
esac
[ -d /checkout ] && [ -f /lab/world.sh ] && [ "$$" = 1 ] || exit 2

right() { echo "right: $*"; exit 0; }
wrong() { echo "WRONG: $*"; tail -n 25 /lab/out 2> /dev/null; exit 1; }
broken() { echo "cannot be set up: $*"; tail -n 25 /lab/out 2> /dev/null; exit 2; }

mkdir -p /lab/bin /root/.kube; : > /lab/calls; : > /lab/hooks; chmod +x /lab/mock
for name in ssh sudo kubectl systemctl journalctl ip ss ping getent hostname curl kubeadm kubelet crictl swapon ps sleep; do ln -s /lab/mock "/lab/bin/$name"; done
echo '{"apiVersion":"v1","kind":"Config","current-context":"own","clusters":[{"name":"own","cluster":{"server":"http://127.0.0.1:8001"}}],
"contexts":[{"name":"own","context":{"cluster":"own"}}]}' > /root/.kube/config
echo '[{"kind":"Namespace","metadata":{"name":"kube-system","uid":"uid-of-the-cluster"}}]' > /lab/objects.json
python3 /lab/api.py > /lab/api.log 2>&1 &

# hook CODE: runs before every mock, with $host and $call. It may exit.
hook() { printf '%s\n' "$1" >> /lab/hooks; }
unhook() { : > /lab/hooks; }
edit() { jq -c "$@" /lab/objects.json > /lab/objects.new && mv /lab/objects.new /lab/objects.json; }
add() { edit --argjson new "$1" '. + [$new]'; }
await() { local end=$((SECONDS + 200)); until "$@" 2> /dev/null; do [ "$SECONDS" -lt "$end" ] || broken "waited for $*"; /bin/sleep 0.2; done; }
called() { grep -qE -- "$1" /lab/calls; }

# machine NAME ADDRESS: its root is /m/NAME.
machine() {
  new_root "/m/$1"; mount --bind /lab "/m/$1/lab"; mkdir -p /at "/m/$1/run/"{active,enabled}; ln -sfn "/m/$1" "/at/$2"
  : > "/m/$1/kubectl"; mount --bind /kubectl "/m/$1/kubectl"
  echo "$1" > "/m/$1/etc/hostname"; echo "$2" > "/m/$1/etc/addresses"; md5sum <<< "$1" | cut -c 1-32 > "/m/$1/etc/machine-id"
}
# unit MACHINE NAME COMMAND: a unit that is enabled and runs.
unit() { printf '[Service]\nExecStart=%s\n' "$3" > "/m/$1/etc/systemd/system/$2.service"; touch "/m/$1/run/"{active,enabled}"/$2"; }
node() {
  edit --arg n "$1" --arg a "$2" --arg v "$(cat /lab/version)" --arg id "$(md5sum <<< "$1" | cut -c 1-32)" '. + [{kind: "Node", spec: {},
    metadata: {name: $n, uid: $id, labels: ({"kubernetes.io/hostname": $n} + if $n | test("control") then {"node-role.kubernetes.io/control-plane": ""} else {} end)},
    status: {addresses: [{type: "InternalIP", address: $a}, {type: "Hostname", address: $n}], allocatable: {pods: "110", cpu: "8", memory: "32Gi"},
      conditions: [{type: "Ready", status: "True"}], nodeInfo: {kubeletVersion: $v, machineID: $id}}},
    {kind: "Lease", metadata: {name: $n, namespace: "kube-node-lease"}, spec: {renewTime: "NOW"}}]'
}
forget_node() { edit --arg n "$1" 'map(select(.metadata.name != $n))'; }

# plan EXAMPLE: compiles it to /plan, and creates its machines and nodes.
plan() {
  local name
  /replank compile "/checkout/examples/$1/migration.yaml" -o /plan > /lab/out 2>&1 && cd /plan || broken "the example $1"
  source <(sed 's/^declare -A/declare -gA/' settings.sh)
  echo "${PLAN_KUBEADM_VERSION:-${PLAN_K3S_VERSION:-v1.27.5}}" > /lab/version
  for name in $(printf '%s\n' "${!PLAN_MACHINES[@]}" | sort); do
    machine "$name" "${PLAN_MACHINES[$name]%% *}"
    grep -qs "^$name " steps/10-prepare/workstation/nodes || continue
    node "$name" "${PLAN_MACHINES[$name]%% *}"
    if [ -z "${PLAN_K3S_VERSION:-}" ]; then
      unit "$name" kubelet /usr/bin/kubelet; mkdir -p "/m/$name/etc/kubernetes/"{pki,manifests}; : > "/m/$name/etc/kubernetes/pki/ca.crt"
      echo "user: system:node:$name" > "/m/$name/etc/kubernetes/kubelet.conf"
    fi
  done
  add '{"kind":"ConfigMap","metadata":{"name":"cluster-info","namespace":"kube-public"},"data":{"kubeconfig":"server: '"${PLAN_KUBEADM_ENDPOINT:-}"'"}}'
  add '{"kind":"ConfigMap","metadata":{"name":"kubeadm-config","namespace":"kube-system"},"data":{"ClusterConfiguration":"etcd:\n  local: {}"}}'
  await test -e /lab/listening
}
resum() { local sums; sums=$(cut -c 67- SHA256SUMS | xargs sha256sum) && echo "$sums" > SHA256SUMS; }
run() { bash run.sh "$@" > /lab/out 2>&1; }

# at STEP: starts the record as the first step does, and records the steps before STEP as done.
at() {
  local id _
  command_of 10-prepare/workstation record_start && command_of 10-prepare/workstation record_start_on_machines || broken 'the record'
  while read -r id _; do
    case $id in '#') continue ;; "$1") return ;; esac
    echo "done $id 2020-01-01T00:00:00Z by root" >> "${REPLANK_RECORD:-$HOME/replank-backups}/$PLAN_MIGRATION/steps-$(sha256sum < SHA256SUMS | cut -c 1-12)"
  done < steps/index
}
# command_of STEP FUNCTION: runs the command of the step that calls it, on the workstation, with at most one repetition.
command_id() {
  jq -r --arg s "$1" --arg f "$2" 'first(.steps[] | select(.id == $s) | ("checks", "preconditions", "run", "verify", "rollback") as $p |
    (.[$p] // []) | to_entries[] | select(.value.call[0] == $f) | "\($p).\(.key + 1)")' plan.json | grep .
}
command_of() { local id; id=$(command_id "$@") || broken "$1 does not call $2"; bash "steps/$1/step.sh" once "$id" > /lab/out 2>&1; }
# call MACHINE|workstation FUNCTION ARGUMENT...: a function of templates/lib in strict mode, with the settings of the plan and those in $WITH.
call() { bash /lab/call.sh "$@" > /lab/out 2>&1; }

# watch PATTERN COUNT COMMAND...: ends the command, with status 124, when COUNT new calls match: it is waiting, and has not passed.
watch() {
  local pid before
  before=$(grep -cE -- "$1" /lab/calls); set -m; "${@:3}" & pid=$!; set +m
  while kill -0 "$pid" 2> /dev/null; do
    if [ "$(grep -cE -- "$1" /lab/calls)" -ge "$((before + $2))" ]; then { kill -- "-$pid"; wait "$pid"; } 2> /dev/null; return 124; fi
    /bin/sleep 0.3
  done
  wait "$pid"
}
# k3s_server MACHINE: the files of a server that the removal has stopped.
k3s_server() {
  unit "$1" k3s '/usr/local/bin/k3s server'; rm "/m/$1/run/"{active,enabled}/k3s
  data=/m/$1/var/lib/rancher/k3s; mkdir -p "$data"/{server/db,agent} "/m/$1/etc/rancher/k3s"; echo example > "$data/server/token"
}
