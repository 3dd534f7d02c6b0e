# shellcheck shell=bash
# The version, the configuration and the certificate directory of a kubeadm cluster.

# kubeadm_assert_version
kubeadm_assert_version() {
  local found
  found=$(kubeadm version -o short 2> /dev/null || echo none)
  [ "$found" = "$PLAN_KUBEADM_VERSION" ] || fail "kubeadm $PLAN_KUBEADM_VERSION" "$found" 'install that release'
}

# kubeadm_configuration: on the workstation. Prints the ClusterConfiguration.
kubeadm_configuration() { kube -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}{"\n"}'; }

# kubeadm_assert_cluster_info URL: on the workstation. Older releases of `kubeadm join` give the kubelet the server of cluster-info
# (cmd/kubeadm/app/discovery/file/file.go).
kubeadm_assert_cluster_info() {
  local server
  server=$(kube -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | tr -d "\"'" | awk '$1 == "server:" { print $2 }')
  [ "$server" = "$1" ] || fail "the server $1 in cluster-info" "${server:-none}"
}

# kubeadm_assert_control_planes NAMES: on the workstation. These are the control planes, with the version of the spec.
kubeadm_assert_control_planes() {
  local name found columns='{range .items[*]}{.metadata.name}{" "}{.status.nodeInfo.kubeletVersion}{"\n"}{end}'
  found=$(for name in control-plane master; do kube get nodes -l "node-role.kubernetes.io/$name" -o jsonpath="$columns"; done)
  assert_same_lines 'the control planes' "$(for name in ${1//,/ }; do echo "$name $PLAN_KUBEADM_VERSION"; done)" "$found"
}

# kubeadm_assert_layout [stacked|external]: on the workstation. The cluster has the certificate directory and the etcd topology of the spec.
kubeadm_assert_layout() {
  local configuration found
  configuration=$(kubeadm_configuration | tr -d "\"'")
  found=$(awk '/^certificatesDir:/ { print $2 }' <<< "$configuration")
  [ "${found:=/etc/kubernetes/pki}" = "$PLAN_KUBEADM_PKI" ] || fail "the certificatesDir $PLAN_KUBEADM_PKI" "$found"
  found=$(awk '/^[a-z]/ { inside = $1 == "etcd:" } inside && /[ {]external:/ { found = 1 } END { print found ? "external" : "stacked" }' <<< "$configuration")
  [ "$found" = "${1:-$found}" ] || fail "the etcd topology $1" "$found"
}

# kubeadm_delete_pki NAME...: deletes files by name. The directory may contain files of others, such as an etcd member.
kubeadm_delete_pki() {
  local name
  for name in "$@"; do delete_tree "$PLAN_KUBEADM_PKI/$name"; done
}
