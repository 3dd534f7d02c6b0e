# shellcheck shell=bash
# The address of the API in the two ConfigMaps that `kubeadm join` reads. The workstation calls these. The file `machines` of the step lists the
# machines whose address is replaced; another address, such as that of a load balancer, stays.

# bootstrap_text NAMESPACE CONFIGMAP KEY
bootstrap_text() { kube -n "$1" get configmap "$2" -o jsonpath="{.data.${3//./\\.}}"; }

# bootstrap_listed_address FIELD: filters YAML. Prints the address in the field if it belongs to a listed machine.
bootstrap_listed_address() {
  awk -v field="$1:" '$1 == field { print $2 }' | tr -d '"[]' | sed -e 's|^https://||' -e 's|:[0-9]*$||' |
    awk 'NR == FNR { if ($1 !~ /^#/) listed[$2] = 1; next } NF && $0 in listed' "steps/$PLAN_STEP/machines" -
}

# bootstrap_set_field NAMESPACE CONFIGMAP KEY FIELD HOST:PORT: backs up the text, and replaces the address.
bootstrap_set_field() {
  local found wanted
  found=$(bootstrap_text "$1" "$2" "$3")
  grep -qE "^ *$4:" <<< "$found" || fail "the field $4 in $2" 'none'
  save_once "$(record_file "$2")" printf '%s\n' "$found"
  wanted=$(awk -v field="$4:" -v address="$5" '
    $1 == field { match($0, /^ *[^ ]+ */); $0 = substr($0, 1, RLENGTH) "\"" ($2 ~ /^"*https:/ ? "https://" : "") address "\"" }
    { print }' <<< "$found")
  configmap_set "$1" "$2" "$3" <<< "$wanted"
  found=$(bootstrap_text "$1" "$2" "$3")
  [ "$found" = "$wanted" ] || fail "the text that was written in $2" 'another one'
  echo "$2 now has the address $5"
}

# bootstrap_repoint_field NAMESPACE CONFIGMAP KEY FIELD HOST:PORT: the same, if the address is that of a listed machine.
bootstrap_repoint_field() {
  local address
  address=$(bootstrap_text "$1" "$2" "$3" | bootstrap_listed_address "$4")
  if [ -z "$address" ]; then echo "$2 stays as it is"; else bootstrap_set_field "$@"; fi
}

# bootstrap_publish URL: replaces any address.
bootstrap_publish() {
  bootstrap_set_field kube-public cluster-info kubeconfig server "${1#https://}"
  bootstrap_set_field kube-system kubeadm-config ClusterConfiguration controlPlaneEndpoint "${1#https://}"
}

# bootstrap_assert_published URL
bootstrap_assert_published() {
  local found
  found=$(bootstrap_text kube-public cluster-info kubeconfig | awk '$1 == "server:" { print $2 }' | tr -d '"')
  [ "$found" = "$1" ] || fail "$1 in cluster-info" "${found:-no server}"
  found=$(bootstrap_text kube-system kubeadm-config ClusterConfiguration | awk '$1 == "controlPlaneEndpoint:" { print $2 }' | tr -d '"')
  [ "$found" = "${1#https://}" ] || fail "${1#https://} in kubeadm-config" "${found:-no controlPlaneEndpoint}"
}

# bootstrap_repoint HOST:PORT
bootstrap_repoint() {
  bootstrap_repoint_field kube-public cluster-info kubeconfig server "$1"
  bootstrap_repoint_field kube-system kubeadm-config ClusterConfiguration controlPlaneEndpoint "$1"
}

# bootstrap_restore_text NAMESPACE CONFIGMAP KEY
bootstrap_restore_text() {
  local backup
  backup=$(record_file "$2")
  [ -e "$backup" ] || return 0
  configmap_set "$1" "$2" "$3" < "$backup"
  rm -f "$backup"
}

# bootstrap_restore: the rollback of bootstrap_repoint and bootstrap_publish.
bootstrap_restore() {
  bootstrap_restore_text kube-public cluster-info kubeconfig
  bootstrap_restore_text kube-system kubeadm-config ClusterConfiguration
}

# bootstrap_assert_ca: cluster-info contains the CA certificate of the cluster.
bootstrap_assert_ca() {
  local theirs ours
  theirs=$(bootstrap_text kube-public cluster-info kubeconfig | sed -n 's/^ *certificate-authority-data: *//p' | base64 -d)
  ours=$(bootstrap_text kube-system kube-root-ca.crt ca.crt)
  [ -n "$ours" ] || fail 'a CA certificate in kube-root-ca.crt' 'none'
  [ "$theirs" = "$ours" ] || fail 'the CA certificate of the cluster in cluster-info' 'another one'
}

# bootstrap_assert_repointed
bootstrap_assert_repointed() {
  local found
  found=$(bootstrap_text kube-public cluster-info kubeconfig | bootstrap_listed_address server)
  [ -z "$found" ] || fail 'no address of another machine in cluster-info' "$found"
  found=$(bootstrap_text kube-system kubeadm-config ClusterConfiguration | bootstrap_listed_address controlPlaneEndpoint)
  [ -z "$found" ] || fail 'no address of another machine in kubeadm-config' "$found"
  bootstrap_assert_ca
  bootstrap_text kube-public cluster-info kubeconfig | grep -E '^ *server:' || fail 'a server in cluster-info' 'none'
}
