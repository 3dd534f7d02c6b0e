# shellcheck shell=bash
# How each node really reaches the API: the servers in its kubeconfigs, resolved on that node. LEAVING are control planes.

# assert_not_using CLIENT TEXT LEAVING: the text contains the URL of none of them, except the client's own.
assert_not_using() {
  local name
  for name in ${3//,/ }; do
    if [ "$name" != "$1" ] && grep -qF -e "//$name:" -e "//$(machine_host "$name"):" <<< "$2"; then
      soft fail "$1 to use a lasting API address" "that of $name"
    fi
  done
}

# kubeadm_api_host: prints the host to which the kubelet connects, or will connect after its join.
kubeadm_api_host() {
  { grep -hs server: /etc/kubernetes/kubelet.conf || echo "$PLAN_KUBEADM_ENDPOINT"; } | sed -E 's|.*//||; s|:[0-9]+[^]:]*$||; s|[]["]||g; q'
}

# kubeadm_assert_route LEAVING GONE [now]: GONE do not come back, so a proxy on a worker would lose them (sealos, KubeKey, kubespray). Others may
# change a DNS name during the plan: until `now`, only /etc/hosts counts.
kubeadm_assert_route() {
  local host address addresses name
  assert_not_using "$THIS_HOST" "$(grep -hs server: /etc/kubernetes/{kubelet,admin,controller-manager,scheduler}.conf || true)" "$1"
  host=$(kubeadm_api_host)
  addresses=$(resolve_name "$host")
  for address in $addresses; do
    for name in ${1//,/ }; do
      if [ "$name" = "$THIS_HOST" ] || [ "$address" = "$host" ] || [ "$address" != "$(machine_address "$name")" ]; then continue; fi
      if [ -z "${3:-}" ] && ! grep -v '^ *#' /etc/hosts | grep -wF "$host" > /dev/null; then continue; fi
      finding problem "api-route/$THIS_HOST" "expected $host to resolve to a lasting address, found that of $name; correct /etc/hosts or DNS"
    done
    if [ -z "$2" ] || [ "$address" = "$PLAN_VIP" ] || [ ! -e /etc/kubernetes/kubelet.conf ] || [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]; then
      continue
    fi
    if [[ $address == 127.* || $address == ::1 || $address == "$THIS_ADDRESS" ]] || grep -rqsF "$address:" /etc/kubernetes/manifests; then
      finding problem "api-route/$THIS_HOST" "expected a shared address of the API, found a proxy on this node at $host ($address), whose list of control \
planes the plan does not update; give the nodes a shared address first, or update the list with hooks and accept this finding"
    fi
  done
}

# kubeadm_assert_no_clients LEAVING GONE: on the workstation. Neither its kubeconfig, kube-proxy nor a node depends on these control planes.
kubeadm_assert_no_clients() {
  local servers
  servers=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
  assert_not_using 'the workstation' "$servers" "$1"
  servers=$(kube -n kube-system get configmap kube-proxy --ignore-not-found -o jsonpath='{.data.kubeconfig\.conf}')
  assert_not_using kube-proxy "$servers" "$1"
  for_each_machine "steps/$PLAN_STEP/machines" on_machine kubeadm_assert_route "$1" "$2"
}

# kubeadm_assert_unused NAME GONE LEAVING: on the workstation, right before a control plane stops. LEAVING are the nodes that are not checked. The
# step lists the machines whose address has changed since the first step.
kubeadm_assert_unused() {
  local rows lists
  mapfile -t lists < <(existing_paths "steps/$PLAN_STEP/machines" steps/10-prepare/workstation/machines)
  rows=$(node_list --no-headers | awk -v leaving=",$1,$3," '
    list == "" { if ($2 ~ /^Ready/ && !index(leaving, "," $1 ",")) stays[$1] = 1; next }
    $1 in stays && !seen[$1]++' - list=machines "${lists[@]}")
  [ -z "$rows" ] || for_each_machine <(echo "$rows") on_machine kubeadm_assert_route "$1" "$2" now
}
