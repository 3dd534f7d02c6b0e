# shellcheck shell=bash
# The OnecloudCluster of Cloudpods, which every run of ocboot applies again. These run on the workstation or on a server.

# onecloud_kube ARGUMENT...: a server uses the kubectl and the kubeconfig of k3s.
onecloud_kube() { if [ -n "${THIS_HOST:-}" ]; then /usr/local/bin/k3s kubectl --request-timeout=20s "$@"; else kube "$@"; fi; }

# onecloud_field PATH
onecloud_field() { onecloud_kube -n onecloud get onecloudclusters.onecloud.yunion.io default -o jsonpath="{.$1}"; }

# onecloud_assert_field PATH VALUE [DEFAULT]: DEFAULT is what an absent field means.
onecloud_assert_field() {
  local found
  found=$(onecloud_field "$1")
  [ "${found:-${3:-}}" = "$2" ] || fail "${1//\\/}=$2 in the OnecloudCluster, as ocboot writes it" "${found:-no value}"
}

# onecloud_assert_spec PATH=VALUE...
onecloud_assert_spec() {
  local field
  for field in "$@"; do onecloud_assert_field "spec.${field%%=*}" "${field#*=}"; done
}

# onecloud_assert_features MINIO: ocboot would enable and disable nothing; MINIO is `true` or `false`. `kubectl apply` removes the fields that were
# applied last and are not applied again. The text of that annotation contains the password.
onecloud_assert_features() {
  local field applied
  onecloud_assert_field spec.onecloudServiceOperator.disable true
  onecloud_assert_field 'metadata.annotations.onecloud\.yunion\.io/edition' ce ce
  onecloud_assert_field spec.minio.enable "$1" false
  if [ "$1" = true ]; then onecloud_assert_field spec.glance.switchToS3 true; fi
  applied=$(onecloud_field 'metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration')
  for field in clickhouse useHyperImage ipv6Cluster; do
    [[ $applied != *"\"$field\":"* ]] || fail 'no field in the OnecloudCluster that ocboot would remove' "$field"
  done
}

# onecloud_assert_resource_management: on the primary. ocboot disables it if that runs Kylin.
onecloud_assert_resource_management() {
  local disabled=false
  if grep -qiE '^ID=.*kylin' /etc/os-release; then disabled=true; fi
  onecloud_assert_field spec.disableResourceManagement "$disabled" false
}

# onecloud_password SOURCE: prints the database password. SOURCE is the absolute path of a file, or the name of a variable.
onecloud_password() {
  if [[ $1 == /* ]]; then assert_files "$1"; cat "$1"; else assert_variable "$1" 'the database password'; printf '%s\n' "${!1}"; fi
}

# onecloud_assert_password SOURCE: prints neither password.
onecloud_assert_password() {
  local ours theirs
  ours=$(onecloud_password "$1")
  theirs=$(onecloud_field spec.mysql.password)
  [ "$ours" = "$theirs" ] || fail "the database password of the OnecloudCluster in $1" 'another one'
}

# onecloud_assert_database HOST PORT [PASSWORD_SOURCE]
onecloud_assert_database() {
  if [ -n "${3:-}" ]; then onecloud_assert_password "$3"; fi
  tcp_connects "$1" "$2" || fail "a TCP connection to the database at $1 port $2" 'none'
}

# onecloud_idle_pods: prints the pods that neither run nor have succeeded.
onecloud_idle_pods() { kube -n onecloud get pods --field-selector='status.phase!=Running,status.phase!=Succeeded' --no-headers -o name; }

# onecloud_back_up: on the workstation. The list of idle pods is written last, and marks the backup as complete.
onecloud_back_up() {
  if [ ! -e "$(record_file idle)" ]; then
    save_output "$(record_file onecloudcluster.yaml)" kube -n onecloud get onecloudclusters.onecloud.yunion.io default -o yaml
    save_output "$(record_file calico.yaml)" kube -n kube-system get configmap/calico-config daemonset/calico-node -o yaml
    save_output "$(record_file idle)" onecloud_idle_pods
  fi
  echo "pods in onecloud that do not run: $(wc -l < "$(record_file idle)")"
  cat "$(record_file idle)"
}

# onecloud_assert_recovered PATH=VALUE...: on the workstation. Pods are compared by name, so that one that runs again does not hide one that has stopped.
onecloud_assert_recovered() {
  local idle stopped
  onecloud_assert_spec "$@"
  [ -e "$(record_file idle)" ] || fail "the pods that did not run before in $(record_file idle)" 'no such file'
  idle=$(onecloud_idle_pods)
  stopped=$(grep -vxF -f "$(record_file idle)" <<< "$idle" || true)
  [ -z "$stopped" ] || fail 'the pods in onecloud that ran before to run again' "$stopped"
}
