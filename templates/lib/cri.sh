# shellcheck shell=bash
# The container runtime of a kubeadm node.

# cri_kubelet_socket: prints the socket in the configuration of the kubelet. From v1.34 on it is in instance-config.yaml (KEP 4656). For docker, kubeadm
# writes --network-plugin instead (cmd/kubeadm/app/phases/kubelet/flags.go, up to v1.23).
cri_kubelet_socket() {
  {
    grep -oE -e '--container-runtime-endpoint=[^" ]+' /var/lib/kubelet/kubeadm-flags.env ||
      grep -hE '^containerRuntimeEndpoint: *"?[^" ]' /var/lib/kubelet/instance-config.yaml /var/lib/kubelet/config.yaml ||
      sed -n 's|.*--network-plugin=.*|socket=unix:///var/run/dockershim.sock|p' /var/lib/kubelet/kubeadm-flags.env || true
  } 2> /dev/null | sed -n '1{ s/^[^=:]*[=:] *//; s/"//g; p; }'
}

# cri_detect: sets CRI_COUNT to the number of runtimes that kubeadm finds (cmd/kubeadm/app/util/runtime), and CRI_SOCKET to that of the node, which
# crictl then uses. Up to v1.23 kubeadm prefers docker, under the name of a socket that exists only while the kubelet runs.
cri_detect() {
  local path found=''
  CRI_COUNT=0
  for path in ${PLAN_KUBEADM_KNOWS_DOCKER:+/var/run/docker.sock} /var/run/containerd/containerd.sock /var/run/crio/crio.sock /var/run/cri-dockerd.sock; do
    if [ -S "$path" ]; then CRI_COUNT=$((CRI_COUNT + 1)) found=unix://$path; fi
  done
  CRI_SOCKET=$(cri_kubelet_socket)
  [ -n "$CRI_SOCKET" ] || CRI_SOCKET=${PLAN_KUBEADM_CRI_SOCKET:-$(sed -n 's/^runtime-endpoint: *//p' /etc/crictl.yaml 2> /dev/null | tr -d "\"'" || true)}
  if [ -n "$CRI_SOCKET" ] || [ "$CRI_COUNT" != 1 ] || [[ $found == */docker.sock ]]; then found=$CRI_SOCKET; fi
  if [ -n "$found" ]; then export CONTAINER_RUNTIME_ENDPOINT=$found IMAGE_SERVICE_ENDPOINT=$found; fi
  # Without an endpoint or a configuration file, crictl prints warnings at each call (cri-tools v1.36, cmd/crictl/main.go).
  if [ ! -e /etc/crictl.yaml ]; then export CRI_CONFIG_FILE=/dev/null; fi
  if [ -n "$PLAN_KUBEADM_KNOWS_DOCKER" ] && [ -S /var/run/docker.sock ]; then
    case $CRI_SOCKET in '' | */dockershim.sock) CRI_SOCKET=/var/run/dockershim.sock ;; esac
  fi
}

# cri_configure_kubeadm FILE: with several runtimes, kubeadm needs `criSocket` in its configuration.
cri_configure_kubeadm() {
  cri_detect
  if [ -z "$CRI_SOCKET" ] || { [ "$CRI_COUNT" = 1 ] && [ "$CRI_SOCKET" != "$PLAN_KUBEADM_CRI_SOCKET" ]; }; then return; fi
  sed -i "/^ *criSocket:/d; s|^nodeRegistration:|&\n  criSocket: $CRI_SOCKET|" "$1"
}

# cri_assert_running [crictl]: with the argument, this release of kubeadm calls crictl.
cri_assert_running() {
  cri_detect
  [ "$CRI_COUNT" -le 1 ] || [ -n "$CRI_SOCKET" ] ||
    fail 'one container runtime' "$CRI_COUNT" 'name that of the node as runtime-endpoint in /etc/crictl.yaml, or as criSocket in the spec'
  if [ "$CRI_SOCKET" = /var/run/dockershim.sock ]; then
    docker ps > /dev/null || fail 'a response of docker' 'the error above'
  elif command -v crictl > /dev/null; then
    crictl info > /dev/null || fail 'a response of the container runtime to crictl' 'the error above'
  else
    [ -z "${1:-}" ] || fail 'crictl, which this release of kubeadm calls' 'none in PATH' 'install the package cri-tools'
    [ "$CRI_COUNT" != 0 ] || [ -S "${CRI_SOCKET#unix://}" ] || fail 'a running container runtime' 'none' 'start containerd or CRI-O'
  fi
}

# cri_assert_kubelet_uses SOCKET: /var/run is a link to /run.
cri_assert_kubelet_uses() {
  local found
  found=$(cri_kubelet_socket)
  found=${found#unix://}
  [ "${found#/var}" = "${1#/var}" ] || fail "the kubelet to use $1" "${found:-no socket}" 'compare criSocket of the machine in the spec'
}

# cri_assert_replaced OLD_SOCKET: the runtime of the step responds, and no flag would make the kubelet use the old one.
cri_assert_replaced() {
  local files
  [ -S "${PLAN_KUBEADM_CRI_SOCKET#unix://}" ] || fail "a container runtime at $PLAN_KUBEADM_CRI_SOCKET" 'no socket' 'install and start it'
  cri_assert_running ''
  files=$(grep -lsF -e "${1#/var}" /etc/{default,sysconfig}/kubelet /etc/systemd/system/kubelet.service.d/*.conf || true)
  [ -z "$files" ] || fail "no flag of the kubelet with $1" "that socket in $files" 'remove the flag, and run systemctl daemon-reload'
}

# cri_pull IMAGE: unless it is present; needs cri_detect. crictl reaches docker only through a running kubelet.
cri_pull() {
  if [ "$CRI_SOCKET" = /var/run/dockershim.sock ]; then
    docker image inspect "$1" > /dev/null 2>&1 || docker pull "$1"
  else
    crictl inspecti -q "$1" > /dev/null 2>&1 || crictl pull "$1"
  fi
}

# cri_restart_container NAME: stops the container of a static pod, and the kubelet starts it again.
cri_restart_container() {
  local id
  cri_detect
  id=$(crictl ps -q --name "^$1\$" | sed -n 1p)
  if [ -n "$id" ]; then crictl stop --timeout 30 "$id" > /dev/null; fi
}
