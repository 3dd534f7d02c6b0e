# shellcheck shell=bash
# Control planes of kubeadm with an external etcd. They are set up by phases of `kubeadm init`, from /etc/kubernetes/replank/kubeadm.yaml.

# control_plane_assert_can_start MEMBERS
control_plane_assert_can_start() {
  local found
  if made_in_this_run /etc/kubernetes/replank/kubeadm.yaml; then echo 'an earlier attempt of this step has begun here'; return; fi
  found=$(existing_paths /etc/kubernetes/manifests/{kube-apiserver,kube-controller-manager,kube-scheduler}.yaml)
  [ -z "$found" ] || fail 'no control plane on this machine yet' "$found"
  assert_reaches_machines "$1" "$PLAN_ETCD_CLIENT_PORT"
}

# control_plane_wait_ready
control_plane_wait_ready() {
  local log url
  url=https://$(machine_host "$THIS_HOST"):$PLAN_API_PORT
  if wait_until 300 2 api_responds "$url"; then return; fi
  for log in /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log; do if [ -e "$log" ]; then tail -n 20 "$log" >&2; fi; done
  unit_fail kubelet 'a ready API server within 5 minutes' "the response $(api_status "$url")"
}

# control_plane_start ENDPOINT_HOST: controller manager and scheduler use the API server of this machine, which has their release. From v1.20 on
# kubeadm sets that itself (kubernetes/kubernetes#94398).
control_plane_start() {
  local name config=/etc/kubernetes/replank/kubeadm.yaml
  cri_configure_kubeadm "$config"
  for name in apiserver apiserver-kubelet-client front-proxy-client; do kubeadm init phase certs "$name" --config "$config"; done
  certificate_covers "$1" < "$PLAN_KUBEADM_PKI/apiserver.crt" || fail "an apiserver.crt that covers $1" 'an older one'
  for name in admin controller-manager scheduler; do kubeadm init phase kubeconfig "$name" --config "$config"; done
  kubeconfig_repoint_files "https://$(machine_host "$THIS_HOST"):$PLAN_API_PORT" /etc/kubernetes/{controller-manager,scheduler}.conf
  kubeadm init phase control-plane all --config "$config"
  control_plane_wait_ready
}

# control_plane_etcd_servers: prints the --etcd-servers of the running API server.
control_plane_etcd_servers() {
  local pid pids
  pids=$(process_ids -x kube-apiserver) || exit
  for pid in $pids; do { process_flags "$pid" 2> /dev/null || true; } | sed -n 's/^etcd-servers=//p'; done
}

# control_plane_uses MEMBERS
control_plane_uses() { [ "$(control_plane_etcd_servers)" = "$(etcd_urls "$1" "$PLAN_ETCD_CLIENT_PORT")" ]; }

# control_plane_assert_uses MEMBERS [SECONDS]
control_plane_assert_uses() {
  wait_until "${2:-0}" 2 control_plane_uses "$1" || fail "an API server with the etcd members $1" "--etcd-servers=$(control_plane_etcd_servers)"
}

# control_plane_remove: stops the static pods, then deletes the keys. The CA certificate stays, because the kubelet reads it.
control_plane_remove() {
  local name
  control_plane_stop
  if control_plane_runs; then fail 'the control plane to stop within 2 minutes' 'a running component'; fi
  rm -f /etc/kubernetes/{admin,super-admin,controller-manager,scheduler}.conf
  for name in $PLAN_KUBEADM_CONTROL_PLANE_FILES; do kubeadm_delete_pki "$name"; done
}

# control_plane_undo_start kubeadm_reset|kubelet_restore: the function undoes the join, or the new address of a node that was a worker.
control_plane_undo_start() {
  if ! made_in_this_run /etc/kubernetes/replank/kubeadm.yaml; then echo 'nothing to undo: the step had not begun here'; return; fi
  control_plane_remove
  "$1"
  delete_tree /etc/kubernetes/replank
}

# control_plane_backup_server
control_plane_backup_server() { backup_paths tar.gz /etc/kubernetes/manifests/kube-apiserver.yaml "$PLAN_KUBEADM_PKI"/apiserver.{crt,key}; }

# control_plane_repoint MEMBERS ENDPOINT_HOST [COMMAND...]: writes the manifest again, after the command. kubeadm never overwrites a certificate, and
# `certs renew` keeps its names. Until the kubelet has read the manifest, a ready API server may be the old one.
control_plane_repoint() {
  local config=/etc/kubernetes/replank/kubeadm.yaml
  cri_configure_kubeadm "$config"
  if [ ! -e "$PLAN_KUBEADM_PKI/apiserver.crt" ] || ! certificate_covers "$2" < "$PLAN_KUBEADM_PKI/apiserver.crt"; then
    kubeadm_delete_pki apiserver.crt apiserver.key
  fi
  kubeadm init phase certs apiserver --config "$config"
  "${@:3}"
  kubeadm init phase control-plane apiserver --config "$config"
  cri_restart_container kube-apiserver
  control_plane_assert_uses "$1" 120
  control_plane_wait_ready
}

# control_plane_restore_server [COMMAND...]: the rollback of control_plane_repoint.
control_plane_restore_server() {
  has_backup tar.gz || return 0
  "$@"
  restore_paths tar.gz
  cri_restart_container kube-apiserver
  sleep 5
  rm -f /etc/kubernetes/replank/kubeadm.yaml
  rmdir /etc/kubernetes/replank 2> /dev/null || true
  control_plane_wait_ready
  mark_restored "$(backup_file tar.gz)"
}

# control_plane_marks NAME: on the workstation. Prints the labels and taints that mark a control plane, and whether the node is cordoned.
control_plane_marks() {
  kube get node "$1" --show-labels --no-headers | awk '{ print $NF }' | tr ',' '\n' |
    awk '/^node-role\.kubernetes\.io\/(master|control-plane)=/ || /^node\.kubernetes\.io\/exclude-from-external-load-balancers=/ { print "label", $0 }'
  kube get node "$1" -o jsonpath='{range .spec.taints[*]}{.key}={.value}:{.effect}{"\n"}{end}' |
    awk '/^node-role\.kubernetes\.io\/(master|control-plane)=/ { print "taint", $0 }'
  kube get node "$1" -o jsonpath='cordoned {.spec.unschedulable}{"\n"}'
}

# control_plane_save_marks NAME: on the workstation.
control_plane_save_marks() { save_once "$(record_file node)" control_plane_marks "$1"; }

# control_plane_mark NAME [label MARK | taint MARK | cordoned true]...: on the workstation. Sets these, and uncordons the node unless it is listed as cordoned.
control_plane_mark() {
  local name=$1 action=uncordon
  shift
  while [ "$#" -gt 1 ]; do
    case $1 in label | taint) kube "$1" --overwrite node "$name" "$2" ;; *) [ "$2" != true ] || action=cordon ;; esac
    shift 2
  done
  kube "$action" "$name"
}

# control_plane_set_marks NAME [KIND MARK]...: on the workstation. The same, after removing all other marks of a control plane.
control_plane_set_marks() {
  local marks kind mark
  marks=$(control_plane_marks "$1")
  while read -r kind mark; do
    if [ "$kind" != cordoned ] && [[ " $* " != *" $kind ${mark%%=*}="* ]]; then kube "$kind" node "$1" "${mark%%=*}-" < /dev/null; fi
  done <<< "$marks"
  control_plane_mark "$@"
}

# control_plane_restore_marks NAME: on the workstation.
control_plane_restore_marks() {
  local marks
  [ -e "$(record_file node)" ] || return 0
  read -r -a marks <<< "$(tr '\n' ' ' < "$(record_file node)")"
  control_plane_set_marks "$1" "${marks[@]}"
  rm -f "$(record_file node)"
}

# control_plane_archive: prints the files that a demotion changes or deletes.
control_plane_archive() {
  assert_files /etc/kubernetes/manifests/kube-apiserver.yaml
  archive_paths /etc/kubernetes/manifests/{kube-apiserver,kube-controller-manager,kube-scheduler}.yaml \
    /etc/kubernetes/{kubelet,bootstrap-kubelet,admin,super-admin,controller-manager,scheduler}.conf "$PLAN_KUBEADM_PKI"/sa.{key,pub} \
    "$PLAN_KUBEADM_PKI"/{ca,front-proxy-ca,apiserver,apiserver-kubelet-client,front-proxy-client}.{crt,key}
}

# control_plane_backup_for_demotion NAME: on the workstation, because the machine must not keep the keys.
control_plane_backup_for_demotion() {
  control_plane_save_marks "$1"
  save_once "$(record_file tar.gz)" on_machine "$1" control_plane_archive
  tar -tzf "$(record_file tar.gz)" > /dev/null
}

# control_plane_restart: the kubelet starts the static pods that were restored.
control_plane_restart() { unit_restart kubelet; control_plane_wait_ready; }

# control_plane_unpack_backup: from standard input.
control_plane_unpack_backup() {
  save_output "$(recipe_incoming)" cat
  unpack_archive "$(recipe_incoming)"
  rm -f "$(recipe_incoming)"
}

# control_plane_undo_demotion NAME: on the workstation.
control_plane_undo_demotion() {
  if [ -e "$(record_file tar.gz)" ]; then
    tar -tzf "$(record_file tar.gz)" > /dev/null
    into_machine "$1" control_plane_unpack_backup < "$(record_file tar.gz)"
  fi
  on_machine "$1" control_plane_restart
  control_plane_restore_marks "$1"
  mark_restored "$(record_file tar.gz)"
}

# etcd_assert_member_files: a reset of the node has left the data and the certificates of the member on this machine.
etcd_assert_member_files() {
  local file
  for file in "$PLAN_ETCD_DATA_DIR/member/snap/db" $PLAN_ETCD_CA $PLAN_ETCD_CERT $PLAN_ETCD_KEY; do assert_files "$(etcd_file "$file")"; done
}
