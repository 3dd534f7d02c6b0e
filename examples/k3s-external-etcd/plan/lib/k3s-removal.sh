# shellcheck shell=bash
# Stops and uninstalls k3s: with the scripts that its install script writes, or without them. UNIT is `k3s` on a server, and `k3s-agent` on an agent.

# k3s_assert_disks_remount: k3s-killall.sh from before August 2024 unmounts disks with the data of k3s (k3s, install.sh).
k3s_assert_disks_remount() {
  local device disk
  grep -qsE '^ *do_unmount.*(/var/lib/rancher/k3s|K3S_DATA_DIR)' /usr/local/bin/k3s-killall.sh || return 0
  while read -r device disk _; do
    if [[ $device != /dev/* || $disk/ != /var/lib/rancher/k3s/* ]]; then continue; fi
    [ -e "/etc/systemd/system/$(systemd-escape -p --suffix=mount "$disk")" ] || awk -v disk="$disk" '$2 == disk { found = 1 } END { exit !found }' /etc/fstab ||
      fail "a line in /etc/fstab for $disk, which k3s-killall.sh unmounts" 'none'
  done < /proc/self/mounts
}

# k3s_assert_killall_is_safe: k3s-killall.sh stops every unit called k3s*, and removes the network of every container that uses CNI.
k3s_assert_killall_is_safe() {
  local unit others own
  own=$(k3s_units | cut -d ' ' -f 3)
  for unit in /etc/systemd/system/k3s*.service $own; do
    case ${unit##*/} in k3s.service | k3s-agent.service | 'k3s*.service') continue ;; esac
    if [ "$unit" -ef "$own" ]; then continue; fi
    if service_runs "${unit##*/}"; then
      fail 'no other unit that k3s-killall.sh would stop' "${unit##*/}" 'stop or rename it; if it is the unit of this node, delete the other units of k3s'
    fi
  done
  others=$(ps -eo args= | awk '/^[^ ]*containerd-shim/ && !/\/run\/k3s\// && !/-namespace moby/')
  [ -z "$others" ] || fail 'no other containers whose network k3s-killall.sh would remove' "$others" 'stop or move them first'
  k3s_assert_disks_remount
  deletion_assert_safe /var/lib/cni
  if [[ $PLAN_ETCD_DATA_DIR != */var/lib/rancher/k3s/* && $(readlink -f "$PLAN_ETCD_DATA_DIR" || true) == /var/lib/rancher/k3s/* ]]; then
    fail 'the data of etcd outside of /var/lib/rancher/k3s, which is deleted' "$PLAN_ETCD_DATA_DIR linked into it" 'move it first'
  fi
}

# k3s_remount: otherwise k3s would start without its data, and data that is deleted now would be back after a reboot.
k3s_remount() {
  local disk disks
  disks=$(awk '$2 ~ /^\/var\/lib\/rancher\/k3s(\/|$)/ && $1 !~ /^#/ && $4 !~ /noauto/ { print $2 }' /etc/fstab 2> /dev/null || true)
  for disk in $disks; do if ! mountpoint -q "$disk"; then mkdir -p "$disk"; mount "$disk"; fi; done
  for disk in /etc/systemd/system/var-lib-rancher-k3s*.mount; do if [ -e "$disk" ]; then systemctl start "${disk##*/}"; fi; done
}

# k3s_remove_docker_containers
k3s_remove_docker_containers() { docker ps -aq --filter 'name=^k8s_' | xargs -r docker rm -f > /dev/null; }

# k3s_kill_containers: the shims of its containerd, and all their descendants. k3s-killall.sh knows them only in the default data directory.
k3s_kill_containers() {
  ps -eo pid=,ppid=,args= | awk '
    { parent[$1] = $2 }
    $3 ~ /containerd-shim/ && /\/run\/k3s\// { is_shim[$1] = 1 }
    END { for (pid in parent) for (at = pid; at in parent; at = parent[at]) if (at in is_shim) { print pid; break } }' |
    { xargs -r kill -KILL 2> /dev/null || true; }
}

# k3s_mounts: prints those of pods, the innermost first. The kubelet may have another `root-dir`, also inside the data directory.
k3s_mounts() { awk '$2 ~ /^\/run\/(k3s\/|netns\/cni-)|\/pods\/[0-9a-f-]+\/volume|\/plugins\/kubernetes[.]io\// { print $2 }' /proc/self/mounts | sort -r; }

# k3s_unmount: the data of a volume that is still mounted would be deleted with that of k3s.
k3s_unmount() {
  local path
  for path in $(k3s_mounts); do umount "$(printf '%b' "$path")" || umount -l "$(printf '%b' "$path")" || true; done
  [ -z "$(k3s_mounts)" ] || fail 'no mounted volume of a pod' "$(k3s_mounts)" 'unmount them, and run this step again'
}

# k3s_remove_network: where there is no k3s-killall.sh. Removes the interfaces and packet filter rules of pods.
k3s_remove_network() {
  pod_network_delete_interfaces
  delete_tree /var/lib/cni
  if command -v iptables-save > /dev/null; then iptables-save | sed -E '/(KUBE|CNI|FLANNEL)-/d' | iptables-restore; fi
}

# k3s_remove_cilium: k3s-killall.sh leaves its interfaces and rules behind, and the machine can lose all connections (docs.k3s.io/networking/
# basic-network-options, "Custom CNI"; k3s-io/k3s#7618). Deleting cilium_host deletes its peer cilium_net.
k3s_remove_cilium() {
  local name names tables
  names=$(pod_network_interfaces | sed -n '/^cilium_/p')
  for name in $names; do ip link delete "$name"; done
  for tables in iptables ip6tables; do
    if ! command -v "$tables-save" > /dev/null || ! "$tables-save" | grep CILIUM > /dev/null; then continue; fi
    "$tables-save" | sed '/CILIUM/d; /cilium/d' | "$tables-restore"
  done
}

# k3s_stop UNIT: also stops its containers, which outlive it. The exit status of k3s-killall.sh is that of its last command, which fails without IPv6.
# It traces its commands, so its output is shown only after a failure.
k3s_stop() {
  local unit output
  unit=$(k3s_unit "$1")
  if unit_exists "$unit"; then systemctl disable --now "$unit"; fi
  if service_runs "$unit"; then fail "$unit to be stopped" 'it active'; fi
  kube_vip_terminate
  k3s_kill_containers
  k3s_remove_cilium
  if [ -x /usr/local/bin/k3s-killall.sh ]; then
    output=$(/usr/local/bin/k3s-killall.sh 2>&1) || echo "k3s-killall.sh ended with an error, after: ${output##*$'\n'}" >&2
  elif unit_exists "$unit"; then
    k3s_remove_network
  fi
  k3s_remount
  if [ -n "$PLAN_K3S_DOCKER" ]; then k3s_remove_docker_containers; fi
  if unit_exists "$unit"; then k3s_unmount; fi
}

# k3s_undo_stop UNIT
k3s_undo_stop() { k3s_remount; systemctl enable "$(k3s_unit "$1")"; systemctl start --no-block "$(k3s_unit "$1")"; }

# k3s_delete_server_data DIRECTORY: the datastore may have a disk of its own, or be linked to one.
k3s_delete_server_data() { delete_tree "$1"/server/{db/etcd,db/state.db*,db,tls,cred,token} "$1/server"; }

# k3s_delete_data DIRECTORY: a `data-dir` may hold the files of other programs too. Nothing is deleted unless k3s has run there, which a file shows
# until the end. k3s creates data/.lock where it unpacks itself (cmd/k3s/main.go). The volumes of local-path in `storage` stay.
k3s_delete_data() {
  local signs=("$1"/{server/token,agent/client-ca.crt,agent/etc/k3s-agent-load-balancer.json,.replank-deleting})
  if [[ $1 != /?* ]] || [ ! -d "$1" ]; then return; fi
  if [ "$1" != /var/lib/rancher/k3s ] && [ -z "$(existing_paths "${signs[@]}")" ]; then return; fi
  : > "$1/.replank-deleting"
  k3s_delete_server_data "$1"
  delete_tree "$1/agent"
  if [ "$1" = /var/lib/rancher/k3s ] || [ -e "$1/data/.lock" ]; then delete_tree "$1/data"; fi
  rm -f "$1/.replank-deleting"
}

# k3s_remove_files NAME FILE: what the uninstall script of k3s removes, except the package k3s-selinux. That script is not run: it empties mounts
# below the data directory (k3s, install.sh: clean_mounted_directory). The file of the unit is the last, so that an interrupted run can continue.
k3s_remove_files() {
  local name
  for name in /usr/local/bin/{kubectl,crictl,ctr}; do if [ -L "$name" ] && [ "$name" -ef /usr/local/bin/k3s ]; then rm -f "$name"; fi; done
  if [ -L /var/lib/kubelet ]; then delete_tree /var/lib/kubelet/{pods,plugins}; else delete_tree /var/lib/kubelet; fi
  delete_tree /etc/rancher/k3s /run/k3s /run/flannel "/etc/systemd/system/$1.service.d"
  rm -f -- /usr/local/bin/{k3s,k3s-killall.sh,"$1-uninstall.sh"} "$2.env" "$2"
  systemctl daemon-reload
  systemctl reset-failed "$1" 2> /dev/null || true
}

# k3s_uninstall: removes k3s with its data.
k3s_uninstall() {
  local unit directory
  for unit in k3s k3s-agent; do
    [ -e "$(k3s_unit_file "$unit")" ] || continue
    k3s_stop "$unit"
    directory=$(k3s_running_setting "$unit" 'data-dir\|d')
    k3s_delete_data "${directory%/}"
  done
  k3s_remount
  k3s_delete_data /var/lib/rancher/k3s
  rmdir /var/lib/rancher/k3s/storage /var/lib/rancher/k3s 2> /dev/null || true
  if [ -d /var/lib/rancher/k3s/storage ]; then echo 'note: /var/lib/rancher/k3s/storage has data of volumes, and is not deleted'; fi
  for unit in k3s k3s-agent; do while [ -e "$(k3s_unit_file "$unit")" ]; do k3s_remove_files "$(k3s_unit "$unit")" "$(k3s_unit_file "$unit")"; done; done
  for unit in k3s k3s-agent; do
    if [ -n "$(existing_paths "/usr/local/bin/$unit-uninstall.sh")" ]; then k3s_remove_files "$unit" "/etc/systemd/system/$unit.service"; fi
  done
  rm -f /usr/local/bin/k3s*-uninstall.sh
}

# k3s_assert_stopped: a k3s that runs after its removal has joined a cluster again.
k3s_assert_stopped() {
  local units
  read -r -a units <<< "$(k3s_units | cut -d ' ' -f 1 | tr '\n' ' ')"
  units_assert_stopped ${units[@]+"${units[@]}"}
}

# k3s_clean_up [FILE]...: keeps these files, which the machine needs when it joins again.
k3s_clean_up() {
  local kept archive=/var/lib/replank-kept.tar
  k3s_assert_stopped
  mapfile -t kept < <(existing_paths "$@")
  if [ "${#kept[@]}" -gt 0 ] && [ ! -e "$archive" ]; then save_output "$archive" tar -cPf - "${kept[@]}"; fi
  k3s_uninstall
  if [ -e "$archive" ]; then tar -xPf "$archive"; rm "$archive"; fi
  rm -f -- "$PLAN_K3S_TOKEN_FILE"
  if [ -n "$PLAN_K3S_DOCKER" ]; then k3s_remove_docker_containers; fi
}

# k3s_remove_leftovers: the older k3s may have used docker, whatever the new one does.
k3s_remove_leftovers() {
  if [ -d /etc/rancher ]; then backup_paths etc-rancher.tar.gz /etc/rancher; fi
  k3s_uninstall
  if docker info > /dev/null 2>&1; then k3s_remove_docker_containers; fi
  delete_tree /etc/rancher/k3s
}
