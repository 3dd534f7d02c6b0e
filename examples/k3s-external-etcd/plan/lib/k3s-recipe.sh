# shellcheck shell=bash
# What a new k3s node needs besides config.yaml: the secret settings of a running server, and the kernel settings of a hardened one.

# k3s_secret_settings: on a server. Prints them as a drop-in for config.yaml.
k3s_secret_settings() {
  unit_exists "$(k3s_unit)" || return 0
  k3s_running_settings k3s | awk -F = '
    $1 ~ /^(agent-token|etcd-s3-(access-key|secret-key|session-token))$/ { found[$1] = substr($0, length($1) + 2) }
    END { for (key in found) { gsub(/\047/, "\047\047", found[key]); print key ": \047" found[key] "\047" } }' | sort
}

# k3s_copy_secret_settings SERVER NAME: on the workstation. A server that is reconfigured keeps its own.
k3s_copy_secret_settings() {
  local settings
  [ -n "$PLAN_K3S_COPIES_SECRETS" ] || return 0
  settings=$(on_machine "$2" k3s_secret_settings)
  [ -n "$settings" ] || settings=$(on_machine "$1" k3s_secret_settings)
  if [ -n "$settings" ]; then install_text "$2" /etc/rancher/k3s/config.yaml.d/replank-secrets.yaml "$settings"; fi
}

# k3s_assert_kernel_defaults: with protect-kernel-defaults the kubelet exits unless these are set (pkg/kubelet/cm/container_manager_linux.go).
k3s_assert_kernel_defaults() {
  local entry key found
  for entry in vm.panic_on_oom=0 vm.overcommit_memory=1 kernel.panic=10 kernel.panic_on_oops=1 kernel.keys.root_maxkeys=1000000 \
    kernel.keys.root_maxbytes=25000000; do
    key=${entry%=*} found=$(cat "/proc/sys/$(tr . / <<< "${entry%=*}")")
    [ "$found" = "${entry#*=}" ] || soft fail "$entry, for protect-kernel-defaults" "$key=$found" 'set it in /etc/sysctl.d, and run sysctl --system'
  done
}

# k3s_check_etcd_with_input ARGUMENT...: runs etcd_check with the programs in the archive on standard input, and deletes them again.
k3s_check_etcd_with_input() {
  local status=0 PLAN_ETCD_BIN
  PLAN_ETCD_BIN=$(mktemp -d "$PLAN_K3S_DATA_DIR/replank.XXXXXX")
  { tar -C "$PLAN_ETCD_BIN" -xf - && etcd_check "$@"; } <&0 &
  wait "$!" || status=97
  delete_temporary "$PLAN_ETCD_BIN"
  return "$status"
}

# k3s_check_etcd MEMBER SUPPLIERS ARGUMENT...: on the workstation. Until the first step has run, only a machine that joins may have etcdctl.
k3s_check_etcd() {
  local name found programs
  for name in "$1" ${2//,/ }; do
    found=$(on_machine "$name" existing_paths "$PLAN_ETCD_BIN"/{etcdctl,etcdutl} | sed 's|.*/||' | tr '\n' ' ')
    read -r -a programs <<< "$found"
    if [ "${programs[0]:-}" != etcdctl ]; then continue; fi
    if [ "$name" = "$1" ]; then on_machine "$1" etcd_check "${@:3}"; return; fi
    on_machine "$name" tar -C "$PLAN_ETCD_BIN" -chf - "${programs[@]}" | into_machine "$1" k3s_check_etcd_with_input "${@:3}"
    return
  done
}
