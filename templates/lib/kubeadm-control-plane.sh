# shellcheck shell=bash
# Checks and backups of kubeadm control planes, with stacked or external etcd.

# yaml_plain_lines: filters comments, quotes and indentation.
yaml_plain_lines() { sed -e '/^#/d' -e "s/[\"']//g" -e 's/^ *//' -e '/^$/d'; }

# kubeadm_assert_configuration: on the workstation. The ClusterConfiguration is that of the spec.
kubeadm_assert_configuration() {
  local found
  found=$(kubeadm_configuration | yaml_plain_lines)
  diff <(yaml_plain_lines < "steps/$PLAN_STEP/cluster-configuration.yaml") - <<< "$found" >&2 ||
    fail 'the ClusterConfiguration of the spec (<)' 'another one in kubeadm-config (>)'
}

# kubeadm_assert_node_versions: on the workstation. A kubelet may be older than the API servers, by two minor releases in every release of Kubernetes
# (kubernetes.io, "Version Skew Policy").
kubeadm_assert_node_versions() {
  node_list --no-headers -o custom-columns=NAME:.metadata.name,VERSION:.status.nodeInfo.kubeletVersion | awk -v version="$PLAN_KUBEADM_VERSION" '
    $2 != version {
      split(version, wanted, "."); split($2, found, "."); behind = wanted[2] - found[2]
      if (behind >= 0 && behind <= 2) print "note kubelet-version/" $1, "its kubelet is " $2 "; machines that join get " version
      else print "problem kubelet-version/" $1, "expected a kubelet of " version " or of the two releases before, found " $2 "; upgrade it, or correct the spec"
    }' | report_findings
}

# control_plane_flags KEY PATTERN: prints the flags of a component, except those of this machine and the log level.
control_plane_flags() {
  local pid
  pid=$(pgrep -o -f "^([^ ]*/)?$2( |\$)") || fail "a running ${2%% *}" 'none'
  process_flags "$pid" | sed -E "s/^/$1.extraArgs: /" |
    sed -E '/^apiServer\.extraArgs: (advertise-address|etcd-(cafile|certfile|keyfile|servers))=/d; /^apiServer.*: secure-port='"$PLAN_API_PORT"'$/d' |
    sed -E '/^[A-Za-z]*\.extraArgs: [a-zA-Z]=/d; s/^apiServer[.]extraArgs: secure-port=/apiServerPort: /'
}

# control_plane_compare_flags: standard input has lines `spec FLAG`, which must be there, and `kubeadm FLAG`, which may.
control_plane_compare_flags() {
  local expected running
  expected=$(cat)
  running=$(control_plane_flags apiServer kube-apiserver; control_plane_flags controllerManager kube-controller-manager
    control_plane_flags scheduler 'kube-scheduler .*--kubeconfig=/etc/kubernetes/scheduler.conf')
  running=$(grep -vxF -f <(sed -n 's/^kubeadm //p' <<< "$expected") <<< "$running" | kubeadm_without_patched || true)
  assert_same_settings "the control plane of $THIS_HOST" cluster.distribution.kubeadm.clusterConfiguration "$running" \
    "$(sed -n 's/^spec //p' <<< "$expected" | kubeadm_without_patched)" /etc/kubernetes/manifests/kube-*.yaml
}

# control_plane_assert_flags NAME: on the workstation.
control_plane_assert_flags() { into_machine "$1" control_plane_compare_flags < "steps/$PLAN_STEP/control-plane-flags"; }

# kubeadm_assert_endpoint_elsewhere HOST: this machine neither holds the address of the endpoint nor is configured to.
kubeadm_assert_endpoint_elsewhere() {
  local address addresses found
  addresses=$(resolve_name "$1")
  for address in $addresses; do
    if [ "$address" = "$THIS_ADDRESS" ]; then continue; fi
    found=$(ip -o addr show scope global to "$address" | awk '$2 != "kube-ipvs0" && $2 != "lo" { print $2 }'
      grep -rlswF "$address" /etc/keepalived /etc/kubernetes/manifests/*vip* || true)
    [ -z "$found" ] || fail "the API address $address to be independent of $THIS_HOST" "it in $found"
  done
}

# control_plane_shared_keys: prints the names of the files that all control planes have in common.
control_plane_shared_keys() { echo ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key; }

# control_plane_assert_keys
control_plane_assert_keys() {
  local name
  for name in $(control_plane_shared_keys); do assert_files "$PLAN_KUBEADM_PKI/$name"; done
  openssl x509 -in "$PLAN_KUBEADM_PKI/ca.crt" -noout -checkend 2592000 > /dev/null ||
    fail 'a CA certificate that is valid for 30 more days' "$(openssl x509 -in "$PLAN_KUBEADM_PKI/ca.crt" -noout -enddate)"
}

# control_plane_assert_same_keys NAMES: on the workstation.
control_plane_assert_same_keys() {
  local name first='' sums
  for name in ${1//,/ }; do
    sums=$(on_machine "$name" sha256sum "$PLAN_KUBEADM_PKI/ca.key" "$PLAN_KUBEADM_PKI/sa.key")
    [ "${first:=$sums}" = "$sums" ] || fail "the same ca.key and sa.key as on ${1%%,*}" "other keys on $name"
  done
}

# control_plane_back_up NAME: on the workstation. The certificate directory may be outside /etc/kubernetes.
control_plane_back_up() {
  local name paths=(/etc/kubernetes)
  if [[ $PLAN_KUBEADM_PKI != /etc/kubernetes/* ]]; then for name in $(control_plane_shared_keys); do paths+=("$PLAN_KUBEADM_PKI/$name"); done; fi
  save_output "$(record_directory)/$1.tar.gz" on_machine "$1" recipe_archive "${paths[@]}"
}

# control_plane_assert_backup NAME: on the workstation.
control_plane_assert_backup() {
  tar -tzf "$(record_directory)/$1.tar.gz" | grep '/ca\.key$' || fail "a readable backup of $1 with ca.key" 'none'
}

# control_plane_unpack_keys NAME...: from the archive on standard input.
control_plane_unpack_keys() {
  local name
  (umask 022; mkdir -p "$PLAN_KUBEADM_PKI")
  tar -C "$PLAN_KUBEADM_PKI" --no-same-owner --transform='s|[^/]*$|.&.replank-new|' -xpf -
  for name in "$@"; do commit_file "$PLAN_KUBEADM_PKI/$name"; done
}

# control_plane_copy_keys FROM TO [FILE]...: on the workstation. Other certificates would have the names of the other machine.
control_plane_copy_keys() {
  local names
  read -r -a names <<< "$(control_plane_shared_keys) ${*:3}"
  on_machine "$1" tar -C "$PLAN_KUBEADM_PKI" -chf - "${names[@]}" | into_machine "$2" control_plane_unpack_keys "${names[@]}"
  control_plane_assert_same_keys "$1,$2"
}

# control_plane_assert_possible: kubeadm would use a certificate that it finds, with the names of another machine (kubernetes/kubeadm#1321).
control_plane_assert_possible() {
  local found
  soft kubeadm_assert_version
  soft assert_ports_free "$PLAN_API_PORT" 10257 10259
  found=$(existing_paths "$PLAN_KUBEADM_PKI"/{apiserver,apiserver-kubelet-client,front-proxy-client}.crt)
  [ -z "$found" ] || fail 'no certificates of another control plane' "$found" 'delete them with their keys: the plan copies the authorities'
}

# control_plane_assert_mounts: the disk of etcd is mounted at boot, by /etc/fstab, a mount unit or ZFS. `findmnt --verify` came with util-linux 2.29.
control_plane_assert_mounts() {
  local help mount
  help=$(findmnt --help)
  if grep -qe --verify <<< "$help"; then findmnt --verify --tab-file /etc/fstab || fail 'a valid /etc/fstab' 'the errors above'; fi
  mount=$(findmnt -n -o TARGET --target "$(dirname "$PLAN_ETCD_DATA_DIR")")
  if mountpoint -q "$PLAN_ETCD_DATA_DIR"; then mount=$PLAN_ETCD_DATA_DIR; fi
  [ "$mount" = / ] || findmnt -n --fstab --target "$mount" > /dev/null || [ "$(findmnt -n -o FSTYPE --target "$mount")" = zfs ] ||
    service_is_enabled "$(systemd-escape -p --suffix=mount "$mount")" ||
    fail "a line for $mount in /etc/fstab" 'none' 'after a reboot etcd would find an empty directory'
}

# control_plane_pull_images REPOSITORY [ETCD_REPOSITORY ETCD_TAG]: empty values are the defaults of kubeadm. Without the last two, etcd is external.
control_plane_pull_images() {
  local image images missing=''
  cri_detect
  images=$(kubeadm config images list --kubernetes-version "$PLAN_KUBEADM_VERSION" ${1:+--image-repository "$1"})
  for image in $images; do
    case $image in
      *coredns*) continue ;;
      *etcd:*) [ "$#" = 3 ] || continue; image=${2:-${image%/*}}/etcd:${3:-${image##*:}} ;;
    esac
    cri_pull "$image" || missing+=" $image"
  done
  [ -z "$missing" ] || fail 'all images of the control plane' "errors for$missing"
}

# control_plane_runs: compares whole command lines, because the short name of Calico's kube-controllers is the same.
control_plane_runs() { process_exists -f '^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)'; }

# control_plane_listens: a load balancer may have the same port at another address.
control_plane_listens() {
  local found
  found=$(ss -ltnp "sport = :$PLAN_API_PORT") || fail "the listeners on port $PLAN_API_PORT" 'an error of ss'
  [[ $found == *'"kube-apiserver"'* ]]
}

# control_plane_end_watches: an API server that has closed its port keeps open watches until it is killed, 30 s later. A second signal ends it at once
# (k8s.io/apiserver, pkg/server/signal.go). Its last requests get twice the second in which Kubernetes aims to answer them.
control_plane_end_watches() {
  local pid pids
  sleep 2
  pids=$(process_ids -f '^([^ ]*/)?kube-apiserver( |$)')
  for pid in $pids; do kill -TERM "$pid" || true; done
}

# control_plane_stop: an API server that stops leaves the `kubernetes` Service, and then closes its port. What is left after the time limit ends with the reset.
control_plane_stop() {
  rm -f /etc/kubernetes/manifests/{kube-apiserver,kube-controller-manager,kube-scheduler}.yaml
  if wait_until 90 0.3 negate control_plane_listens && control_plane_runs; then control_plane_end_watches; fi
  wait_until 60 0.3 negate control_plane_runs || true
}

# kubeadm_write_cluster_status: on the workstation. Releases before v1.22 list the control planes in kubeadm-config.
kubeadm_write_cluster_status() { configmap_set kube-system kubeadm-config ClusterStatus < "steps/$PLAN_STEP/cluster-status.yaml"; }
