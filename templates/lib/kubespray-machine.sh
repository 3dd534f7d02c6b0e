# shellcheck shell=bash
# What kubespray needs on a machine, and what it leaves there. These run on the machine.

# kubespray_assert_python
kubespray_assert_python() {
  command -v python3 || command -v python || ls /usr/libexec/platform-python 2> /dev/null || fail 'Python for Ansible' 'none' 'install python3'
}

# kubespray_assert_requirements: Python, and disk space for the images.
kubespray_assert_requirements() {
  local free
  kubespray_assert_python
  free=$(df -Pm /var/lib | awk 'NR == 2 { print $4 }')
  [ "$free" -ge 20480 ] || fail '20480 MiB of free space in /var/lib' "$free MiB"
}

# kubespray_assert_no_cluster: the machine has no files and no listeners of a cluster.
kubespray_assert_no_cluster() {
  local found
  found=$(existing_paths /etc/kubernetes/manifests/* /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /var/lib/kubelet/config.yaml \
    /var/lib/kubelet/pki /var/lib/etcd/member /etc/etcd.env /etc/rancher/k3s)
  [ -z "$found" ] || fail 'no files of an older cluster' "$found"
  assert_ports_free 6443 10250 10257 10259 2379 2380
}

# kubespray_assert_no_nginx: kubespray writes /etc/nginx/nginx.conf for its own nginx, which is a pod, and its reset deletes /etc/nginx.
kubespray_assert_no_nginx() {
  if service_runs nginx; then fail 'no nginx service' 'one that runs' 'kubespray would replace or delete its files in /etc/nginx'; fi
}

# kubespray_assert_can_reset: the reset removes all Docker containers with their volumes (roles/container-engine/docker/tasks/reset.yml), and deletes
# these directories (roles/reset/tasks/main.yml).
kubespray_assert_can_reset() {
  local all own others
  if command -v docker > /dev/null; then
    all=$(docker ps -aq --filter name=.) || fail 'a response of docker' 'the error above' 'start it, or uninstall it: the reset would delete its containers'
    own=$(docker ps -aq --filter name=^k8s_)
    others=$(grep -vxF -e "$own" <<< "$all" || true)
    [ -z "$others" ] || fail 'no Docker containers outside Kubernetes' "$others" 'the reset would delete them with their volumes (docker ps -a)'
  fi
  kubespray_assert_no_nginx
  deletion_assert_safe /etc/{kubernetes,cni,ssl/etcd,calico,nginx} /opt/cni /var/lib/{kubelet,cni,calico,containerd,docker} /var/log/pods "$PLAN_ETCD_DATA_DIR"
}

# kubespray_system_name
kubespray_system_name() {
  # shellcheck source=/dev/null
  . /etc/os-release
  echo "${PRETTY_NAME:-}"
}

# kubespray_assert_system is|is-not ID VERSION: the host name is not checked, because kubespray sets it.
kubespray_assert_system() {
  local found=is-not
  # shellcheck source=/dev/null
  . /etc/os-release
  if os_matches "$2" "$3" "${ID:-}" "${VERSION_ID:-}"; then found=is; fi
  case $1/$found in
    is/is-not) fail "the operating system $2 $3" "${PRETTY_NAME:-another one}" ;;
    is-not/is) fail 'the operating system that is to be replaced' "${PRETTY_NAME:-$2 $3}" 'the machine has been reinstalled already' ;;
  esac
}

# kubespray_print_host_settings: those that kubespray changes.
kubespray_print_host_settings() {
  local service
  echo "host name $(hostname)"
  for service in firewalld ufw; do echo "$service $(systemctl is-enabled "$service" 2> /dev/null || true)"; done
}

# kubespray_save_host_settings
kubespray_save_host_settings() {
  save_once "$(backup_directory)/before-kubespray" kubespray_print_host_settings
  cat "$(backup_directory)/before-kubespray"
}

# kubespray_use_own_api_server URL [OTHER_URL]...: kubeconfigs with one of the other URLs get that of this control plane, if it works. kubespray calls
# kubectl with admin.conf, which since kubernetes-sigs/kubespray#12870 keeps the `controlPlaneEndpoint` from the time of the join.
kubespray_use_own_api_server() {
  local file new
  umask 077
  for file in /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /root/.kube/config; do
    [ -f "$file" ] || continue
    new=$(staged_path "$file")
    awk -v others=" ${*:2} " -v own="$1" '
      { url = $2; gsub(/["\047]/, "", url) }
      $1 == "server:" && index(others, " " url " ") { sub(/server:.*/, "server: " own) }
      { print }' "$file" > "$new"
    if [ "$(cat "$new")" != "$(cat "$file")" ]; then
      kubespray_assert_kubeconfig "$new"
      place_file "$file" "$(backup_file kubeconfigs)$file" 0600
      replace_file "$file" echo "$(cat "$new")"
      echo "$file now has the server $1"
    fi
    rm -f -- "$new"
  done
  kubespray_assert_kubeconfig /etc/kubernetes/admin.conf
}

# kubespray_issue_certificate NAME: with that name, and those of the current certificate. kubespray writes the configuration on every control plane
# (roles/kubernetes/control-plane/templates/kubeadm-config.*.j2).
kubespray_issue_certificate() {
  local names configuration=/etc/kubernetes/kubeadm-config.yaml
  assert_files "$configuration"
  grep -q '^  certSANs:' "$configuration" || fail "the list certSANs in $configuration" 'none' 'run cluster.yml with the old variables, which writes that file'
  names=$(certificate_names "$PLAN_KUBEADM_PKI/apiserver.crt" | tr '\n' ' ')
  install -d -m 0700 /etc/kubernetes/replank
  # shellcheck disable=SC2016 # a program of awk
  save_output /etc/kubernetes/replank/kubeadm.yaml awk -v names="$names$1" '
    /^certificatesDir:/ { $0 = "certificatesDir: /etc/kubernetes/replank/pki" }
    { print }
    /^  certSANs:/ { count = split(names, name, " "); for (i = 1; i <= count; i++) print "  - \"" name[i] "\"" }' "$configuration"
  control_plane_issue_certificate
}

# kubespray_assert_kubeconfig FILE
kubespray_assert_kubeconfig() {
  local answer
  answer=$(kubectl --kubeconfig="$1" --request-timeout=20s get --raw=/readyz) || answer=''
  [ "$answer" = ok ] || fail "kubectl to reach the API with $1" "${answer:-the error above}"
}

# kubespray_kubelet_state: prints `joined` if the kubelet runs with a kubeconfig.
kubespray_kubelet_state() { if [ -e /etc/kubernetes/kubelet.conf ] && service_runs kubelet; then echo joined; fi; }

# kubespray_member_data_state: prints `present` or `absent`.
kubespray_member_data_state() { if [ -e "$PLAN_ETCD_DATA_DIR/member/snap/db" ]; then echo present; else echo absent; fi; }

# kubespray_assert_member_data: a member whose files were deleted responds as before, until it restarts.
kubespray_assert_member_data() { [ "$(kubespray_member_data_state)" = present ] || fail "the data of the etcd member in $PLAN_ETCD_DATA_DIR" 'none'; }

# kubespray_delete_member_data: the data belongs to a member whose ID is never used again.
kubespray_delete_member_data() {
  if unit_exists etcd; then systemctl stop etcd; fi
  delete_tree "$PLAN_ETCD_DATA_DIR/member"
}

# kubespray_kill_pods: pods keep running after their kubelet has stopped.
kubespray_kill_pods() {
  local process
  for process in /proc/[0-9]*; do
    if grep -qs kubepods "$process/cgroup"; then kill -9 "${process##*/}" 2> /dev/null || true; fi
  done
}

# kubespray_stop_node: of a node that has dropped out.
kubespray_stop_node() {
  service_disable kubelet
  kubespray_kill_pods
  kubelet_unmount_volumes
}

# kubespray_is_stopping_pods: a kubelet that runs stops the pods whose manifests are gone.
kubespray_is_stopping_pods() { service_runs kubelet && port_is_served "$PLAN_API_PORT"; }

# kubespray_undo_join: deletes the leftovers of `kubeadm join`, and nothing of etcd. Since v1.26, `kubeadm reset` empties /var/lib/etcd even if a
# member runs there as a service (kubernetes/kubeadm#3225). config.yaml is deleted last, because it shows that there are leftovers.
kubespray_undo_join() {
  rm -f /etc/kubernetes/manifests/*
  wait_until 60 2 negate kubespray_is_stopping_pods || true
  if unit_exists kubelet; then systemctl stop kubelet; fi
  kubespray_kill_pods
  delete_tree /var/lib/kubelet/pki /etc/kubernetes/ssl/*
  rm -f /etc/kubernetes/admin.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf
  rm -f /etc/kubernetes/kubelet.conf /etc/kubernetes/bootstrap-kubelet.conf
  rm -f /var/lib/kubelet/config.yaml
}

# kubespray_undo_stacked_join: the same, with the data of an etcd member that was a pod of this join.
kubespray_undo_stacked_join() {
  kubespray_undo_join
  delete_tree "$PLAN_ETCD_DATA_DIR/member"
}

# kubespray_assert_stopped PORT...
kubespray_assert_stopped() {
  if service_runs kubelet; then fail 'the kubelet to be stopped' 'it running'; fi
  assert_ports_free "$@"
}

# kubespray_stop_leftovers: the reset deletes the interfaces of flannel, Calico, Cilium and kube-router only, and only if kubespray has installed
# that plugin (roles/network_plugin).
kubespray_stop_leftovers() {
  service_disable kubelet
  service_disable etcd
  kubespray_kill_pods
  pod_network_delete_interfaces
}

# kubespray_delete_snapshots DIRECTORY: kubespray takes one before each restart of etcd (roles/etcd/handlers/backup.yml), and its reset leaves them.
kubespray_delete_snapshots() { delete_tree "$1"/etcd-????-??-??_??:??:??; }

# kubespray_assert_clean
kubespray_assert_clean() {
  kubespray_assert_no_cluster
  if service_is_enabled kubelet; then fail 'kubelet.service to be disabled' 'it enabled'; fi
}
