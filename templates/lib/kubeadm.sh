# shellcheck shell=bash
# Joins and resets the nodes of a kubeadm cluster. The plan's own files on a node are in /etc/kubernetes/replank.

# kubeadm_assert_no_cluster [PATH]...
kubeadm_assert_no_cluster() {
  local found
  found=$(existing_paths /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf "$@")
  [ -z "$found" ] || fail 'no files of an older cluster' "$found"
}

# kubelet_assert_own_identity: a disk that was cloned from another machine may still have its address or name.
kubelet_assert_own_identity() {
  local flags flag value address advice='see /etc/default/kubelet or /etc/sysconfig/kubelet'
  flags=$(cat /etc/default/kubelet /etc/sysconfig/kubelet {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/kubelet.service.d/*.conf 2> /dev/null |
    sed '/^ *#/d' | grep -oE -e '--(node-ip|hostname-override)[= ][^" ]+' || true)
  while IFS='= ' read -r flag value; do
    case $flag=$value in
      = | --node-ip=0.0.0.0 | --node-ip=:: | "--hostname-override=$THIS_HOST") ;;
      --node-ip=*) for address in ${value//,/ }; do holds_address "$address" || fail "a kubelet with an address of $THIS_HOST" "$flag=$value" "$advice"; done ;;
      *) fail "a kubelet with the node name $THIS_HOST" "$flag=$value" "$advice" ;;
    esac
  done <<< "$flags"
}

# kubelet_assert_version
kubelet_assert_version() {
  local found
  found=$(kubelet --version 2> /dev/null || echo none)
  [ "$found" = "Kubernetes $PLAN_KUBEADM_VERSION" ] || fail "kubelet $PLAN_KUBEADM_VERSION" "$found" 'install that release'
}

# kubeadm_assert_can_be_node [crictl]
kubeadm_assert_can_be_node() {
  local found
  soft kubeadm_assert_version
  soft kubelet_assert_version
  soft cri_assert_running "$@"
  soft kubeadm_assert_no_cluster /var/lib/kubelet/config.yaml
  found=$(pod_network_interfaces; existing_paths /etc/cni/net.d/{10-flannel,10-calico,10-canal,05-cilium}.conflist)
  [ -z "$found" ] || soft fail 'no pod network of an older cluster' "$found"
  kubelet_assert_own_identity
}

# kubeadm_print_discovery NAME: on a control plane. Prints a kubeconfig with a token that is valid for an hour. Without --kubeconfig, `kubeadm token`
# prefers ~/.kube/config, which may belong to another cluster (cmd/kubeadm/app/cmd/util, GetKubeConfigPath).
kubeadm_print_discovery() {
  local token authority
  token=$(kubeadm token create --kubeconfig /etc/kubernetes/admin.conf --ttl 1h --description "replank $PLAN_MIGRATION $1")
  [[ $token =~ ^[a-z0-9]{6}\.[a-z0-9]{16}$ ]] || fail 'a bootstrap token from kubeadm' 'another output'
  authority=$(base64 < "$PLAN_KUBEADM_PKI/ca.crt" | tr -d '\n')
  # printf is a builtin, so the token is in the arguments of no process.
  printf '%s\n' 'apiVersion: v1' 'kind: Config' 'current-context: joiner' \
    'clusters:' "- name: \"$PLAN_KUBEADM_CLUSTER_NAME\"" '  cluster:' "    server: $PLAN_KUBEADM_ENDPOINT" "    certificate-authority-data: $authority" \
    'users:' '- name: joiner' '  user:' "    token: $token" \
    'contexts:' '- name: joiner' '  context:' "    cluster: \"$PLAN_KUBEADM_CLUSTER_NAME\"" '    user: joiner'
}

# kubeadm_send_discovery NAME SERVER: on the workstation.
kubeadm_send_discovery() {
  local kubeconfig
  kubeconfig=$(on_machine "$2" kubeadm_print_discovery "$1")
  install_text "$1" /etc/kubernetes/replank/discovery.conf "$kubeconfig"
}

# pod_network_forget_subnet: the CNI plugin of flannel reads this file, which lasts until a reboot. A pod that starts before flanneld has replaced it gives
# the bridge the subnet of the earlier node, and then no later pod starts.
pod_network_forget_subnet() { process_exists -x flanneld || rm -f /run/flannel/subnet.env; }

# kubeadm_run_join [TIMEOUT]: kubeadm only warns about a kubelet that is not enabled. It logs each try to promote an etcd learner as a warning.
kubeadm_run_join() {
  local file=/etc/kubernetes/replank/join.yaml
  if grep -qs . "$(backup_directory)/kubelet-flags"; then replace_file "$file" kubelet_with_further_flags "$file"; fi
  cri_configure_kubeadm "$file"
  pod_network_forget_subnet
  systemctl stop kubelet
  systemctl enable kubelet
  ${1:+timeout "$1"} kubeadm join --config /etc/kubernetes/replank/join.yaml < /dev/null 2>&1 |
    sed -u '/can only promote a learner member which is in sync with leader/d' || fail 'kubeadm join to succeed' 'the error above'
  rm -f /etc/kubernetes/replank/discovery.conf
}

# kubeadm_clear_interrupted_join: the preflight checks FileAvailable and Port-10250 fail on what it leaves.
kubeadm_clear_interrupted_join() {
  systemctl stop kubelet
  rm -f /etc/kubernetes/bootstrap-kubelet.conf "$PLAN_KUBEADM_PKI/ca.crt"
}

# kubeadm_join NAME SERVER: on the workstation. Joins a worker, unless it has joined.
kubeadm_join() {
  local joined
  joined=$(on_machine "$1" existing_paths /etc/kubernetes/kubelet.conf)
  if [ -n "$joined" ]; then echo "$1 has joined before"; return; fi
  on_machine "$1" kubeadm_clear_interrupted_join
  kubeadm_send_discovery "$1" "$2"
  on_machine "$1" kubeadm_run_join
}

# kubeadm_remove_pod_network: with the old bridge no pod starts after another join, and with the old CNI configuration the node is Ready too early.
# Files of other tools stay, and so do those from before a join of this plan. iptables gets one transaction for each table, as from kube-proxy.
kubeadm_remove_pod_network() {
  local file tables
  for file in /etc/cni/net.d/*; do
    case ${file##*/} in '*' | *podman* | nerdctl* | *crio* | *loopback*) continue ;; esac
    if [ /etc/kubernetes/replank/join.yaml -nt "$file" ]; then continue; fi
    mkdir -p "$(backup_directory)/cni"
    cp -a "$file" "$(backup_directory)/cni/"
    delete_tree "$file"
  done
  pod_network_delete_interfaces
  for tables in iptables ip6tables; do
    command -v "$tables-save" > /dev/null || continue
    "$tables-save" | awk -v own='^(KUBE-|cali-|FLANNEL-|CILIUM_)' '
      /^\*/ { print; chains = "" }
      /^:/ && substr($1, 2) ~ own { print $1, "- [0:0]"; chains = chains "-X " substr($1, 2) "\n" }
      $1 == "-A" && $2 !~ own && $(NF - 1) ~ /^-[jg]$/ && $NF ~ own { sub(/^-A/, "-D"); print }
      /^COMMIT/ { print chains $0 }' | "$tables-restore" --noflush || echo "rules of the cluster are left in $tables: a reboot removes them" >&2
  done
}

# kubeadm_assert_can_reset: `kubeadm reset` empties these directories (cmd/kubeadm/app/cmd/phases/reset/cleanupnode.go; the last three up to v1.26).
kubeadm_assert_can_reset() { deletion_assert_safe /etc/kubernetes/{manifests,tmp} /var/lib/kubelet /var/lib/{cni,dockershim} /var/run/kubernetes; }

# kubeadm_reset: resets the node, and nothing that an etcd member on the machine needs. From v1.26 on, the skipped phase empties /var/lib/etcd even if
# the member is not kubeadm's (kubernetes/kubeadm#3225). kubeadm also empties the certificate directory, so it is given an empty one. The reset deletes
# the files that name the runtime socket, which is saved for a second attempt.
kubeadm_reset() {
  local socket empty name
  kubeadm_assert_can_reset
  kube_vip_terminate
  kubelet_unmount_volumes
  socket=$(cri_kubelet_socket)
  if [ -n "$socket" ]; then save_output "$(backup_directory)/cri-socket" echo "$socket"; fi
  socket=$(cat "$(backup_directory)/cri-socket" 2> /dev/null || true)
  empty=$(mktemp -d)
  kubeadm reset --force --skip-phases=remove-etcd-member --cert-dir="$empty" ${socket:+"--cri-socket=$socket"}
  rmdir "$empty"
  kubeadm_remove_pod_network
  for name in $PLAN_KUBEADM_NODE_FILES; do kubeadm_delete_pki "$name"; done
}

# kubeadm_leave: resets the node of a machine that leaves the cluster.
kubeadm_leave() {
  kubeadm_reset
  systemctl disable --now kubelet
}

# kubeadm_assert_can_remove_leftovers [crictl]
kubeadm_assert_can_remove_leftovers() {
  soft kubeadm_assert_version
  soft kubelet_assert_version
  soft cri_assert_running "$@"
  soft kubeadm_assert_can_reset
  kubelet_assert_own_identity
}

# kubeadm_remove_leftovers: the node of an older cluster. The certificate directory may have files for an external etcd, so only kubeadm's are deleted.
kubeadm_remove_leftovers() {
  local name
  backup_paths etc-kubernetes.tar.gz /etc/kubernetes
  delete_tree /etc/kubernetes/replank
  kubeadm_reset
  for name in $PLAN_KUBEADM_CONTROL_PLANE_FILES; do kubeadm_delete_pki "$name"; done
}

# kubeadm_undo_join
kubeadm_undo_join() {
  if ! made_in_this_run /etc/kubernetes/replank/join.yaml; then echo 'nothing to undo: the step had not begun here'; return; fi
  kubeadm_reset
  delete_tree /etc/kubernetes/replank
}

# kubelet_stop_standalone DIRECTORY: stops a kubelet that ran only the etcd pod.
kubelet_stop_standalone() {
  [ -z "$(existing_paths "$1"/*)" ] || fail "no other static pods than etcd in $1" "$(existing_paths "$1"/*)"
  systemctl disable --now kubelet
}

# kubeadm_save_authorities: this may be the only machine with the key of a CA, such as that of an external etcd. The backups move to the workstation.
kubeadm_save_authorities() {
  local found files
  found=$(existing_paths {/etc/kubernetes,/etc/kubernetes/{pki,ssl},"$PLAN_KUBEADM_PKI"}/{,etcd/}*ca{.key,-key.pem} | sort -u)
  [ -n "$found" ] || return 0
  mapfile -t files <<< "$found"
  backup_paths authorities.tar.gz "${files[@]}" "${files[@]/%.key/.crt}" "${files[@]/%-key.pem/.pem}"
  echo "note: the backups of $THIS_HOST contain ${found//$'\n'/, }; keep them, unless another machine has these keys"
}

# kubeadm_clean_up FILE...: deletes these files of the certificate directory, and /etc/kubernetes.
kubeadm_clean_up() {
  if service_runs kubelet; then fail 'a stopped kubelet' 'an active one'; fi
  kubeadm_save_authorities
  kubeadm_delete_pki "$@"
  delete_tree /etc/kubernetes
}

# kubeadm_assert_only_worker ENDPOINT_HOST: a reset ends all static pods, and the spec may not describe everything on the machine.
kubeadm_assert_only_worker() {
  local found address addresses
  found=$(grep -lsE 'image"?:.*(etcd|kube-apiserver|kube-vip|keepalived|haproxy)' /etc/kubernetes/manifests/* || true)
  [ -z "$found" ] || fail 'only a worker' "the static pod $found"
  if port_is_served "$PLAN_ETCD_PEER_PORT"; then fail 'only a worker' "a listener on the etcd peer port $PLAN_ETCD_PEER_PORT"; fi
  addresses=$(resolve_name "$1" | awk '$1 !~ /^(127\.|::1$)/')
  for address in $addresses; do
    found=$(ip -o addr show to "$address" | awk '$2 != "kube-ipvs0"')
    [ -z "$found" ] || fail 'only a worker' "$address, the address of the API"
    if grep -rqswF "$address" /etc/keepalived; then fail 'only a worker' "$address, the address of the API, in /etc/keepalived"; fi
  done
}
