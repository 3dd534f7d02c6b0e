# shellcheck shell=bash
# Changes the address of the API in kubeconfigs.

# kubeconfig_server: prints the address in the current context.
kubeconfig_server() { kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}'; }

# kubeconfig_cluster [OPTION]: prints the name of the cluster entry of the current context.
kubeconfig_cluster() { kubectl config view "$@" --minify -o jsonpath='{.clusters[0].name}'; }

# kubeconfig_set_entry NAME URL [OPTION]: kubectl locks every file of the list, and the plan directory may be read-only.
kubeconfig_set_entry() {
  local files=${KUBECONFIG:-}
  KUBECONFIG=${files#*/kube-context.yaml:} kubectl config set-cluster "$1" --server="$2" "${@:3}"
}

# kubeconfig_set_server URL [OPTION]: changes the address in the current context.
kubeconfig_set_server() {
  local cluster
  cluster=$(kubeconfig_cluster "${@:2}")
  kubeconfig_set_entry "$cluster" "$@"
}

# kubeconfig_repoint_files URL FILE...: changes the address in those that exist.
kubeconfig_repoint_files() {
  local file
  for file in "${@:2}"; do if [ -e "$file" ]; then kubeconfig_set_server "$1" --kubeconfig="$file"; fi; done
}

# kubeconfig_replace_server URL FILE: of a file with one cluster, in YAML or JSON. A worker may have no kubectl.
kubeconfig_replace_server() {
  local count server="(server[\"']? *: *[\"']?)https?://[^\"', }[:space:]]+"
  count=$(sed -E "/^ *#/d; s#$server#\\n&#g" "$2" | awk '/^server["\047]? *:/ { count++ } END { print count + 0 }')
  [ "$count" = 1 ] || fail "one server in $2" "$count" 'keep only the cluster that the kubelet uses'
  replace_file "$2" sed -E "/^ *#/!s#$server#\\1$1#" "$2"
}

# kubeconfig_stays_valid NAME: succeeds if the kubeconfig has the address that kube-vip on this control plane announces.
kubeconfig_stays_valid() {
  local host found
  host=$(kubeconfig_server) || fail 'the server in the kubeconfig' 'the error above'
  host=${host#*://} host=${host%%/*} host=${host%:*} host=${host#[}
  found=$(on_machine "$1" kube_vip_announces "${host%]}") || exit
  [ -n "$found" ]
}

# kubeconfig_unless_valid NAME COMMAND...
kubeconfig_unless_valid() { if kubeconfig_stays_valid "$1"; then echo 'the kubeconfig has the address of kube-vip, which stays'; else "${@:2}"; fi; }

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

# kubeconfig_assert_works URL: the kubeconfig of the workstation has this address, and the API accepts it.
kubeconfig_assert_works() {
  local found
  found=$(kubeconfig_server)
  [ "$found" = "$1" ] || fail "the server $1 in the kubeconfig" "$found"
  timeout 60 kubectl get nodes | grep . > /dev/null || fail "the API at $1 to list the nodes" 'the error above'
}

# kubeconfig_restore: the rollback of kubeconfig_repoint. It changes the saved entry, whichever context is current now.
kubeconfig_restore() {
  local server cluster
  [ -e "$(record_file kubeconfig)" ] || return 0
  read -r server cluster < "$(record_file kubeconfig)"
  kubeconfig_set_entry "$cluster" "$server"
  mark_restored "$(record_file kubeconfig)"
}
