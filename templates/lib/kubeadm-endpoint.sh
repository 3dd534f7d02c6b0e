# shellcheck shell=bash
# What a kubeadm control plane needs when the endpoint of the cluster changes.

# certificate_names FILE
certificate_names() { openssl x509 -in "$1" -noout -text | grep -oE '(DNS|IP Address):[^, ]+' | cut -d : -f 2-; }

# control_plane_issue_certificate [DROPPED_NAME]...: issues the certificate beside the old one, and replaces that only if no other name is lost. The
# API server reloads it within a minute (kubernetes/kubernetes#84200).
control_plane_issue_certificate() {
  local old new lost directory=/etc/kubernetes/replank/pki config=/etc/kubernetes/replank/kubeadm.yaml
  delete_tree "$directory"
  install -d -m 0700 "$directory"
  ln -s "$PLAN_KUBEADM_PKI/ca.crt" "$PLAN_KUBEADM_PKI/ca.key" "$directory"
  cri_configure_kubeadm "$config"
  kubeadm init phase certs apiserver --config "$config"
  old=$(certificate_names "$PLAN_KUBEADM_PKI/apiserver.crt")
  new=$(certificate_names "$directory/apiserver.crt")
  lost=$(grep -vxF -e "$(printf '%s\n' "$new" "$@")" <<< "$old" || true)
  [ -z "$lost" ] || fail 'a new certificate with all names of the old one' "it without $lost"
  place_file "$directory/apiserver.key" "$PLAN_KUBEADM_PKI/apiserver.key"
  place_file "$directory/apiserver.crt" "$PLAN_KUBEADM_PKI/apiserver.crt"
  delete_tree "$directory" "$config"
}

# control_plane_assert_serves_certificate
control_plane_assert_serves_certificate() {
  local served stored
  stored=$(openssl x509 -in "$PLAN_KUBEADM_PKI/apiserver.crt" -noout -fingerprint) || fail "a certificate in $PLAN_KUBEADM_PKI/apiserver.crt" 'the error above'
  served=$(api_certificate "$PLAN_API_PORT" | openssl x509 -noout -fingerprint || true)
  [ "$served" = "$stored" ] || fail 'the API server to serve the certificate on its disk' "${served:-none}"
}

# control_plane_restore_certificate
control_plane_restore_certificate() {
  delete_tree /etc/kubernetes/replank/pki /etc/kubernetes/replank/kubeadm.yaml
  rmdir /etc/kubernetes/replank 2> /dev/null || true
  has_backup tar.gz || return 0
  restore_paths tar.gz
  mark_restored "$(backup_file tar.gz)"
}

# control_plane_restart_clients OWN_URL: restarts controller manager and scheduler, unless their saved kubeconfig has this address.
control_plane_restart_clients() {
  local name
  for name in controller-manager scheduler; do
    tar -xzOf "$(backup_file kubeconfigs.tar.gz)" --wildcards "*/$name.conf" | grep -F "server: $1" > /dev/null || cri_restart_container "kube-$name"
  done
}

# control_plane_repoint_kubeconfigs URL OWN_URL
control_plane_repoint_kubeconfigs() {
  backup_paths kubeconfigs.tar.gz /etc/kubernetes/{admin,super-admin,controller-manager,scheduler}.conf
  kubeconfig_repoint_files "$1" /etc/kubernetes/{admin,super-admin}.conf
  kubeconfig_repoint_files "$2" /etc/kubernetes/{controller-manager,scheduler}.conf
  control_plane_restart_clients "$2"
}

# control_plane_assert_admin_access
control_plane_assert_admin_access() {
  kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz || fail 'a ready API through admin.conf' 'the error above'
}

# control_plane_restore_kubeconfigs OWN_URL
control_plane_restore_kubeconfigs() {
  has_backup kubeconfigs.tar.gz || return 0
  restore_paths kubeconfigs.tar.gz
  control_plane_restart_clients "$1"
  mark_restored "$(backup_file kubeconfigs.tar.gz)"
}
