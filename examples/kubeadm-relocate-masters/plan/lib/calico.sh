# shellcheck shell=bash
# Calico with its data in the etcd of the cluster. The workstation calls these, except for those of calicoctl.

# calico_assert_ready NAMESPACE DAEMONSET DEPLOYMENT
calico_assert_ready() {
  rollout_wait "$1" "daemonset/$2" 60s
  rollout_wait "$1" "deployment/$3" 60s
  daemonset_assert_rolling "$1" "$2"
}

# calico_assert_uses_configmap NAMESPACE DAEMONSET DEPLOYMENT: the init container install-cni has a variable of its own (calico-etcd.yaml, v3.26.4).
calico_assert_uses_configmap() {
  local kind found
  for kind in containers initContainers; do
    found=$(kube -n "$1" get "daemonset/$2" "deployment/$3" \
      -o jsonpath='{range .items[*]}{.spec.template.spec.'"$kind"'[*].env[?(@.name=="ETCD_ENDPOINTS")].value}{"\n"}{end}' | awk NF)
    [ -z "$found" ] || fail 'ETCD_ENDPOINTS from the ConfigMap in all pods of Calico' "the value $found"
  done
}

# calico_set_endpoints NAMESPACE CONFIGMAP URLS
calico_set_endpoints() {
  objects_backup "$1/configmap/$2"
  kube -n "$1" patch configmap "$2" --type merge -p "{\"data\":{\"etcd_endpoints\":\"$3\"}}"
}

# calico_assert_endpoints NAMESPACE CONFIGMAP URLS
calico_assert_endpoints() {
  local found
  found=$(kube -n "$1" get configmap "$2" -o jsonpath='{.data.etcd_endpoints}')
  [ "$found" = "$3" ] || fail "the etcd_endpoints $3" "$found"
}

# calico_restart NAMESPACE DAEMONSET DEPLOYMENT
calico_restart() {
  kube -n "$1" rollout restart "daemonset/$2" "deployment/$3"
  rollout_wait "$1" "daemonset/$2" 60m
  rollout_wait "$1" "deployment/$3" 10m
}

# calico_restore NAMESPACE DAEMONSET DEPLOYMENT CONFIGMAP
calico_restore() {
  local file
  file=$(record_file "$1.configmap.$4.json")
  [ -e "$file" ] || return 0
  kube -n "$1" patch configmap "$4" --type merge --patch-file "$file"
  calico_restart "$1" "$2" "$3"
  mark_restored "$file"
}

# calicoctl_set_endpoints URLS: if the machine has a configuration file.
calicoctl_set_endpoints() {
  grep -qs '^ *etcdEndpoints:' /etc/calico/calicoctl.cfg || return 0
  backup_paths calicoctl.tar.gz /etc/calico/calicoctl.cfg
  sed -i -E "s|^( *etcdEndpoints:).*|\\1 '$1'|" /etc/calico/calicoctl.cfg
}

# calicoctl_restore
calicoctl_restore() {
  has_backup calicoctl.tar.gz || return 0
  restore_paths calicoctl.tar.gz
  mark_restored "$(backup_file calicoctl.tar.gz)"
}
