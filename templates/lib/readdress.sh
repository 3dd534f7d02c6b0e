# shellcheck shell=bash disable=SC2034 # the transport and kube read PLAN_MACHINES and PLAN_API_SERVER
# A cluster with one control plane gets other addresses in place (decision 39). The rollback is the same change in the other direction.
# SIDE is `new` or `old`: the addresses that the machines get. MOVES is a list of FROM=TO. PLAN_READDRESS selects the functions of readdress-node.sh.

# readdress_load SIDE: on the workstation, as all that follow. Reaches the machines at those addresses.
readdress_load() {
  local name row
  while read -r name row; do
    case $name in '#'*) ;; *) PLAN_MACHINES["$name"]=$row ;; esac
  done < "steps/$PLAN_STEP/$1-machines"
}

# readdress_use_api SIDE SERVER
readdress_use_api() {
  readdress_load "$1"
  PLAN_API_SERVER=https://$(machine_host "$2"):$PLAN_API_PORT
}

# readdress_moving SIDE: prints the name of each machine that changes its address, the address that it gives up, and the one that it gets.
readdress_moving() {
  awk -v side="$1" '/^#/ { next } list == "old" { old[$1] = $2; next } old[$1] != $2 { print $1, (side == "new" ? old[$1] " " $2 : $2 " " old[$1]) }' \
    list=old "steps/$PLAN_STEP/old-machines" list=new "steps/$PLAN_STEP/new-machines"
}

# readdress_moves SIDE: prints MOVES.
readdress_moves() { readdress_moving "$1" | awk '{ print $2 "=" $3 }' | paste -sd , -; }

# readdress_assert_possible SIDE SERVER: SIDE has the addresses of today. Without the API, only the CA shows that this is the cluster of the kubeconfig.
readdress_assert_possible() {
  local trusted authority
  readdress_load "$1"
  trusted=$(kubectl config view --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}' | base64 -d | tr -d '\r\n') ||
    fail 'a kubeconfig with the CA certificate of the cluster' 'the error above' 'put that of an administrator into ~/.kube/config, or export KUBECONFIG'
  authority=$(on_machine "$2" "${PLAN_READDRESS}_authority" | sed -n '/BEGIN/,/END/p; /END/q' | tr -d '\r\n')
  [[ -n $authority && $trusted == *"$authority"* ]] ||
    fail "the CA certificate of the kubeconfig on $2" 'another one' 'check the kubeconfig, its context, and the addresses in the spec'
  soft on_machine "$2" readdress_assert_server "$(readdress_moves new)"
  for_each_machine <(awk -v server="$2" '$1 != server' "steps/$PLAN_STEP/$1-machines") on_machine "${PLAN_READDRESS}_assert_worker"
}

# readdress_assert_free: the new addresses that the machines can reach today belong to no other machine.
readdress_assert_free() {
  local name address
  readdress_load old
  while read -r name _ address; do soft on_machine "$name" address_assert_free "$address"; done < <(readdress_moving new)
}

# readdress_note_references: prints a note for each object with an old address that neither the plan nor Kubernetes updates.
readdress_note_references() {
  local own='^(ConfigMap/kube-(system|public)/(kubeadm-config|kube-proxy|cluster-info|coredns|k3s-etcd-snapshots)|Endpoints/default/kubernetes)$'
  references_objects | { grep -wF -f <(readdress_moving new | cut -d ' ' -f 2) || true; } | awk -v own="$own" '
    $1 !~ own && !($1 ~ /^Endpoints\// && /targetRef/) {
      sub(/\/\//, "/", $1); print "note reference/" tolower($1), "it contains an old address of a machine; update it when the address has changed"
    }' | report_findings
}

# readdress_stop SERVER: at the address at which it responds. A controller manager that runs would evict the pods of the nodes that it cannot reach.
readdress_stop() {
  local side
  for side in old new; do
    readdress_load "$side"
    if (on_machine "$1" true) 2> /dev/null; then on_machine "$1" "${PLAN_READDRESS}_stop"; return; fi
  done
  echo "$1 responds at neither address: its control plane is stopped when it does"
}

# readdress_wait SIDE: the operator changes the addresses. The next command on a machine compares its identity.
readdress_wait() {
  local name from to moving
  readdress_load "$1"
  moving=$(readdress_moving "$1")
  echo 'Change these addresses now, so that they last over a reboot, and also in DNS, firewalls and load balancers:'
  while read -r name from to; do echo "  * $name: from $from to $to"; done <<< "$moving"
  echo 'The host keys stay the same. Connect once to each address that is new to ssh:'
  while read -r name _; do address_print_login "$name"; done <<< "$moving"
  while read -r name from _; do
    address_wait "$name" "{ PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to $from | grep -q . || echo released; }" released "the machine with $from too"
  done <<< "$moving"
}

# readdress_server SIDE SERVER
readdress_server() {
  readdress_load "$1"
  on_machine "$2" readdress_control_plane "$(readdress_moves "$1")"
}

# readdress_node_objects SIDE SERVER: k3s exits a few seconds after each start while its Node has an address that no interface has, and before its cloud
# controller has corrected that (k3s issue 12844). The API responds during those seconds.
readdress_node_objects() {
  local name before after moves keys='"(address|k3s.io/internal-ip|alpha.kubernetes.io/provided-node-ip)":'
  readdress_use_api "$1" "$2"
  moves=$(readdress_moves "$1")
  for name in $(readdress_moving "$1" | cut -d ' ' -f 1); do
    before=$(kube get node "$name" --ignore-not-found -o json)
    after=$(readdress_filter "$moves" "$keys" <<< "$before")
    [ "$after" = "$before" ] || kube replace --raw "/api/v1/nodes/$name/status" -f - <<< "$after" > /dev/null
  done
  # k3s skips its update of NodeHosts while its cache is empty, until the Node changes again (k3s, pkg/node/controller.go).
  readdress_configmap kube-system coredns "$moves"
}

# readdress_workers SIDE SERVER
readdress_workers() {
  for_each_machine <(awk -v server="$2" '$1 != server' "steps/$PLAN_STEP/$1-machines") on_machine readdress_worker "$(readdress_moves "$1")"
}

# readdress_configmap NAMESPACE NAME MOVES: the API refuses the change if the object has changed since it was read.
readdress_configmap() {
  local before after
  before=$(kube -n "$1" get configmap "$2" --ignore-not-found -o json) && after=$(readdress_filter "$3" <<< "$before") || return 1
  [ "$after" = "$before" ] || kube replace -f - <<< "$after"
}

# readdress_configmaps SIDE SERVER: those that kubeadm writes. kube-proxy reads its own only when it starts.
readdress_configmaps() {
  local object moves
  readdress_use_api "$1" "$2"
  moves=$(readdress_moves "$1")
  for object in kube-system/kubeadm-config kube-public/cluster-info kube-system/kube-proxy; do
    wait_until 60 3 readdress_configmap "${object%/*}" "${object#*/}" "$moves" || fail "the API to accept a change of $object" 'the errors above'
  done
  kube_proxy_restart
}

# readdress_assert_api SIDE SERVER
readdress_assert_api() {
  readdress_use_api "$1" "$2"
  api_assert_ready "$PLAN_API_SERVER"
}

# readdress_assert_nodes SIDE SERVER: neither a Node object nor the `kubernetes` Service has an address that a machine has given up.
readdress_assert_nodes() {
  local found columns='{.metadata.name}{" "}{.status.addresses[?(@.type=="InternalIP")].address}'
  readdress_use_api "$1" "$2"
  found=$(node_list -o jsonpath="{range .items[*]}$columns"'{"\n"}{end}'; api_endpoints | sed 's/^/the Service kubernetes /')
  found=$(grep -wF -f <(readdress_moving "$1" | cut -d ' ' -f 2) <<< "$found" || true)
  [ -z "$found" ] || fail 'no former address in the cluster' "$found" 'read the log of the kubelet or of k3s there'
}

# readdress_restart_pods SIDE SERVER: those in the host network of the machines that have moved. They keep the old address in their status, and a network
# plugin reads it when it starts (projectcalico/calico#8700, flannel-io/flannel#1978). A pod without a controller would not come back.
readdress_restart_pods() {
  local name namespace pod pods columns='{.metadata.namespace}{" "}{.metadata.name}{" "}{.spec.hostNetwork}{" "}{.metadata.ownerReferences[0].kind}'
  readdress_use_api "$1" "$2"
  for name in $(readdress_moving "$1" | cut -d ' ' -f 1); do
    pods=$(kube get pods -A --field-selector="spec.nodeName=$name,status.phase=Running" -o jsonpath="{range .items[*]}$columns"'{"\n"}{end}')
    while read -r namespace pod; do
      kube -n "$namespace" delete pod "$pod" --ignore-not-found --wait=false < /dev/null
    done < <(awk '$3 == "true" && $4 != "" && $4 != "Job" { print $1, $2 }' <<< "$pods")
  done
}

# readdress_kubeconfig SIDE: that of the workstation, if it has the address of the control plane.
readdress_kubeconfig() {
  local before after
  before=$(kubeconfig_server)
  after=$(readdress_filter "$(readdress_moves "$1")" <<< "$before")
  if [ "$after" = "$before" ]; then echo "the kubeconfig keeps the server $before"; else kubeconfig_set_server "$after"; fi
}

# readdress_assert_clients SIDE SERVER: the workstation and every kubelet reach the API.
readdress_assert_clients() {
  local server
  readdress_use_api "$1" "$2"
  server=$(kubeconfig_server)
  kubeconfig_assert_works "$server"
  node_assert_all_report
}
