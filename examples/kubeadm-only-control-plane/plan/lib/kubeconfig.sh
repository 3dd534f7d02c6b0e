# shellcheck shell=bash
# Changes the address of the API in kubeconfigs.

# kubeconfig_server [OPTION]: prints the address in the current context.
kubeconfig_server() { kubectl config view "$@" --minify -o jsonpath='{.clusters[0].cluster.server}'; }

# kubeconfig_set_server URL [OPTION]: changes the address in the current context.
kubeconfig_set_server() {
  local cluster files=${KUBECONFIG:-}
  cluster=$(kubectl config view "${@:2}" --minify -o jsonpath='{.clusters[0].name}')
  # kubectl locks every file of the list, and the plan directory may be read-only.
  KUBECONFIG=${files#*/kube-context.yaml:} kubectl config set-cluster "$cluster" --server="$1" "${@:2}"
}

# kubeconfig_repoint_files URL FILE...: changes the address in those that exist.
kubeconfig_repoint_files() {
  local file
  for file in "${@:2}"; do if [ -e "$file" ]; then kubeconfig_set_server "$1" --kubeconfig="$file"; fi; done
}

# kubeconfig_repoint URL: backs up the kubeconfig of the workstation, and changes its address.
kubeconfig_repoint() {
  save_once "$(record_file kubeconfig)" kubectl config view --raw
  kubeconfig_set_server "$1"
}

# kubeconfig_assert_works URL: the kubeconfig of the workstation has this address, and the API accepts it.
kubeconfig_assert_works() {
  local found
  found=$(kubeconfig_server)
  [ "$found" = "$1" ] || fail "the server $1 in the kubeconfig" "$found"
  timeout 60 kubectl get nodes > /dev/null || fail "the API at $1 to list the nodes" 'the error above'
}

# kubeconfig_restore: the rollback of kubeconfig_repoint.
kubeconfig_restore() {
  local server
  [ -e "$(record_file kubeconfig)" ] || return 0
  server=$(kubeconfig_server --kubeconfig="$(record_file kubeconfig)")
  kubeconfig_set_server "$server"
}
