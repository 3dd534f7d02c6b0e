# shellcheck shell=bash
# Gives the clients in a kubeadm cluster another address of the API.

# kubelet_set_server URL [OWN_URL]: a kubeconfig with OWN_URL, the API server of this machine, keeps it: kubeadm sets that from v1.33 on.
# bootstrap-kubelet.conf exists only until the first certificate is issued.
kubelet_set_server() {
  local file
  for file in /etc/kubernetes/{kubelet,bootstrap-kubelet}.conf; do
    [ -e "$file" ] || continue
    if [ -z "${2:-}" ] || ! grep -qF "server: $2" "$file"; then kubeconfig_replace_server "$1" "$file"; fi
  done
  unit_restart kubelet
}

# kubelet_repoint URL [OWN_URL]: the same after a backup.
kubelet_repoint() {
  backup_paths tar.gz /etc/kubernetes/{kubelet,bootstrap-kubelet}.conf
  kubelet_set_server "$@"
}

# kubelet_restore
kubelet_restore() {
  has_backup tar.gz || return 0
  restore_paths tar.gz
  unit_restart kubelet
  mark_restored "$(backup_file tar.gz)"
}

# kubeadm_upload_configuration [URL]: at that API server instead of the one in admin.conf, which may have failed.
kubeadm_upload_configuration() {
  local kubeconfig=/etc/kubernetes/replank/upload.conf
  cri_configure_kubeadm /etc/kubernetes/replank/kubeadm.yaml
  if [ -n "${1:-}" ]; then save_output "$kubeconfig" sed -E "s#^( *server: ).*#\\1$1#" /etc/kubernetes/admin.conf; fi
  kubeadm init phase upload-config kubeadm --config /etc/kubernetes/replank/kubeadm.yaml ${1:+"--kubeconfig=$kubeconfig"}
  rm -f "$kubeconfig"
}

# object_json NAMESPACE KIND NAME: on the workstation, as all that follow. The API refuses a patch with an older resourceVersion.
object_json() { kube -n "$1" get "$2" "$3" -o json | sed '/^ *"resourceVersion": /d'; }

# objects_backup NAMESPACE/KIND/NAME...
objects_backup() {
  local object namespace kind name
  for object in "$@"; do
    IFS=/ read -r namespace kind name <<< "$object"
    save_once "$(record_file "${object//\//.}.json")" object_json "$namespace" "$kind" "$name"
  done
}

# objects_restore NAMESPACE/KIND/NAME...
objects_restore() {
  local object file
  for object in "$@"; do
    file=$(record_file "${object//\//.}.json")
    if [ -e "$file" ]; then kube -n "${object%%/*}" patch "${object#*/}" --type merge --patch-file "$file"; mark_restored "$file"; fi
  done
}

# configmap_set_server NAMESPACE NAME KEY URL: changes the address in a kubeconfig. That of cluster-info has no cluster name for `kubectl config`.
configmap_set_server() {
  local kubeconfig
  kubeconfig=$(kube -n "$1" get configmap "$2" -o jsonpath="{.data.${3//./\\.}}" | sed -E "s#^( *server: ).*#\\1$4#")
  [ "$(grep -cE '^ *server: ' <<< "$kubeconfig" || true)" = 1 ] || fail "one server in the ConfigMap $2" 'none, or several'
  configmap_set "$1" "$2" "$3" <<< "$kubeconfig"
}

# kubeadm_assert_etcd_endpoints MEMBERS: kubeadm-config lists exactly these.
kubeadm_assert_etcd_endpoints() {
  local listed
  listed=$(kubeadm_configuration | { grep -oE "https?://[^ \"]+:$PLAN_ETCD_CLIENT_PORT" || true; })
  assert_same_lines 'the etcd endpoints in kubeadm-config' "$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT" | tr ',' '\n')" "$listed"
}

# endpoints_assert_one_subset NAMESPACE NAME
endpoints_assert_one_subset() {
  local count
  count=$(kube -n "$1" get endpoints "$2" -o jsonpath='{range .subsets[*]}subset{"\n"}{end}' | wc -l)
  [ "$count" -le 1 ] || fail "one list of addresses in the Endpoints $1/$2" "$count" 'the plan writes one'
}

# endpoints_set NAMESPACE NAME ADDRESSES PORTS: both as JSON. Labels stay, and so do the ports if the object has any.
endpoints_set() {
  local ports
  ports=$(kube -n "$1" get endpoints "$2" -o jsonpath='{.subsets[0].ports}')
  kube -n "$1" patch endpoints "$2" --type merge -p "{\"subsets\":[{\"addresses\":$3,\"ports\":${ports:-$4}}]}"
}

# endpoints_assert NAMESPACE NAME ADDRESS...
endpoints_assert() {
  local found
  found=$(kube -n "$1" get endpoints "$2" -o jsonpath='{.subsets[*].addresses[*].ip}' | tr ' ' '\n')
  assert_same_lines "the addresses of the Endpoints $1/$2" "$(printf '%s\n' "${@:3}")" "$found"
}

# daemonset_assert_rolling NAMESPACE NAME: with another strategy, a rollout restarts no pod.
daemonset_assert_rolling() {
  local strategy
  strategy=$(kube -n "$1" get daemonset "$2" --ignore-not-found -o jsonpath='{.spec.updateStrategy.type}')
  [ "${strategy:-RollingUpdate}" = RollingUpdate ] || fail "the update strategy RollingUpdate for $2" "$strategy" 'change it first'
}

# rollout_wait NAMESPACE KIND/NAME TIMEOUT
rollout_wait() { kube --request-timeout=0 -n "$1" rollout status "$2" --timeout="$3" || fail "all pods of $2 to be updated and Ready" 'the state above'; }

# kube_proxy_exists
kube_proxy_exists() {
  local found
  found=$(kube -n kube-system get daemonset kube-proxy --ignore-not-found -o name) || fail 'a response of the API' 'the error above'
  [ -n "$found" ] || { echo 'this cluster has no kube-proxy'; return 1; }
}

# kube_proxy_set_server URL
kube_proxy_set_server() {
  kube_proxy_exists || return 0
  objects_backup kube-system/configmap/kube-proxy
  configmap_set_server kube-system kube-proxy kubeconfig.conf "$1"
}

# kube_proxy_restart
kube_proxy_restart() {
  kube_proxy_exists || return 0
  kube -n kube-system rollout restart daemonset/kube-proxy
  rollout_wait kube-system daemonset/kube-proxy 30m
}

# kube_proxy_assert_server URL
kube_proxy_assert_server() {
  local server
  kube_proxy_exists || return 0
  server=$(kube -n kube-system get configmap kube-proxy -o jsonpath='{.data.kubeconfig\.conf}' | awk '$1 == "server:" { print $2 }')
  [ "$server" = "$1" ] || fail "the server $1 for kube-proxy" "${server:-none}"
}

# kube_proxy_restore: the backup is marked last, so that an interrupted rollback restarts the pods again.
kube_proxy_restore() {
  local file
  file=$(record_file kube-system.configmap.kube-proxy.json)
  [ -e "$file" ] || return 0
  kube -n kube-system patch configmap kube-proxy --type merge --patch-file "$file"
  kube_proxy_restart
  mark_restored "$file"
}
