# shellcheck shell=bash
# A server that ocboot installs or rewrites. These run on it. MANIFEST is that of the keepalived pod.

# ocboot_assert_requirements: those of its role `common`, which would stop ocboot in the middle of a run.
ocboot_assert_requirements() {
  local processors memory name
  processors=$(nproc)
  [ "$processors" -ge 4 ] || fail '4 processors, which ocboot requires' "$processors"
  memory=$(awk '$1 == "MemTotal:" { print int($2 / 1024) }' /proc/meminfo)
  [ "$memory" -ge 5600 ] || fail '6 GB of memory, which ocboot requires' "$memory MiB"
  name=$(hostname)
  [[ $name != localhost* ]] || fail 'a host name that ocboot accepts' "$name"
  assert_programs python3
}

# ocboot_assert_no_keepalived_service: it would run beside the pod.
ocboot_assert_no_keepalived_service() { if service_runs keepalived; then fail 'keepalived.service to be stopped' 'it active'; fi; }

# ocboot_assert_absent
ocboot_assert_absent() { k3s_assert_absent; ocboot_assert_no_keepalived_service; }

# ocboot_assert_interface INTERFACE: it has the address of this machine, directly or through its bridge.
ocboot_assert_interface() {
  local found
  ip -o link show dev "$1" > /dev/null || fail "the interface $1" 'none'
  found=$(ip -o addr show to "$THIS_ADDRESS" | awk '{ print $2 }')
  [ "$found" = "$1" ] || [ "$found" = br0 ] || fail "$THIS_ADDRESS on $1 or br0" "it on $found"
}

# ocboot_assert_host_network INTERFACE: the host service of Cloudpods is also configured with that interface.
ocboot_assert_host_network() {
  ocboot_assert_interface "$1"
  [ -e /etc/yunion/host.conf ] || return 0
  awk -v own="$1/br0/$THIS_ADDRESS/" '$1 == "-" { gsub(/["\047]/, "", $2); if (index($2 "/", own) == 1) found = 1 } END { exit !found }' \
    /etc/yunion/host.conf || fail "the network $1/br0/$THIS_ADDRESS in /etc/yunion/host.conf" 'none'
}

# ocboot_assert_token FILE TOKEN: prints neither token. The full form begins with K10 and a hash, and has the password after `server:`.
ocboot_assert_token() {
  local token
  token=$(cat "$1")
  case $token in K10*:server:*) token=${token#*:server:} ;; esac
  [ "$token" = "$2" ] || fail 'the token that ocboot writes into every unit' 'another one' 'ocboot has no setting for the token'
}

# ocboot_keepalived_setting MANIFEST NAME
ocboot_keepalived_setting() {
  awk -v key="KEEPALIVED_$2" '$1 == "-" && $2 == "name:" { name = $3 }
    $1 == "value:" && name == key { sub(/^ *value: */, ""); gsub(/"/, ""); print; exit }' "$1"
}

# ocboot_assert_keepalived MANIFEST NAME=VALUE...: the pod has the virtual IP, and these variables with the prefix KEEPALIVED_.
ocboot_assert_keepalived() {
  local setting found
  assert_files "$1"
  for setting in "VIRTUAL_IPS=#PYTHON2BASH:['$PLAN_VIP']" "${@:2}"; do
    found=$(ocboot_keepalived_setting "$1" "${setting%%=*}")
    if [ "$found" = "${setting#*=}" ]; then continue; fi
    if [[ $setting == PASSWORD=* ]]; then fail 'the KEEPALIVED_PASSWORD that ocboot derives from the address' 'another one'; fi
    fail "KEEPALIVED_$setting in $1" "${found:-no value}"
  done
  ocboot_assert_no_keepalived_service
  echo "priority $(ocboot_keepalived_setting "$1" PRIORITY)"
}

# ocboot_stop_keepalived MANIFEST: the copy is in another directory, because the kubelet would run one beside the manifest.
ocboot_stop_keepalived() {
  install -d -m 0700 "$(backup_directory)"
  if [ -e "$1" ]; then cp -p "$1" "$(backup_file keepalived.yaml)"; rm -f "$1"; fi
  wait_until 120 2 negate holds_address "$PLAN_VIP" || fail "$PLAN_VIP to be released within 2 minutes" "it on $THIS_HOST"
}

# ocboot_assert_service_rules ADDRESS: the API responds at the address of its Service.
ocboot_assert_service_rules() {
  local answer
  answer=$(/usr/local/bin/k3s kubectl --server="https://$1:443" --request-timeout=10s get --raw=/readyz 2>&1) || true
  grep -qx ok <<< "$answer" || fail "a ready API at the Service address $1" "${answer:-no response}"
}

# ocboot_assert_pod_routes: this machine reaches every running pod of the cluster DNS.
ocboot_assert_pod_routes() {
  local pods address node
  pods=$(onecloud_kube -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running --no-headers \
    -o custom-columns=IP:.status.podIP,NODE:.spec.nodeName)
  [ -n "$pods" ] || fail 'running pods of the cluster DNS' 'none'
  while read -r address node; do
    tcp_connects "$address" 53 || fail "a TCP connection to the DNS pod at $address on $node" 'none'
  done <<< "$pods"
}

# ocboot_back_up_host DIRECTORY: saves what ocboot changes outside of k3s.
ocboot_back_up_host() {
  local file
  delete_tree "$1"
  install -d -m 0700 "$1/files"
  if command -v iptables-save > /dev/null; then iptables-save > "$1/iptables"; fi
  { systemctl is-enabled firewalld || true; systemctl is-active firewalld || true; } > "$1/firewalld" 2> /dev/null
  awk 'NR > 1 { print $1 }' /proc/swaps > "$1/swaps"
  { lsattr -d /etc/resolv.conf 2> /dev/null || true; } | awk '{ print $1 }' > "$1/attributes"
  if command -v getenforce > /dev/null; then getenforce > "$1/selinux"; fi
  for file in /etc/fstab /etc/resolv.conf /etc/sysconfig/iptables /etc/selinux/config /etc/default/grub; do
    if [ -e "$file" ]; then mkdir -p "$1/files${file%/*}"; cp -a "$file" "$1/files$file"; fi
  done
}

# ocboot_back_up MANIFEST [primary]: a second attempt does not save what the first has overwritten. The manifests of Calico and Traefik exist only
# on servers that have been the primary of a run.
ocboot_back_up() {
  local file files=(/etc/systemd/system/k3s.service /etc/systemd/system/k3s.service.env /etc/rancher/k3s/config.yaml "$1")
  if [ -e "$(backup_file tar.gz)" ]; then has_backup tar.gz; echo 'the backup of an earlier attempt stays'; return; fi
  for file in "${files[@]}"; do [ -e "$file" ] || fail "the file $file, which ocboot writes on every server" 'none'; done
  if [ -n "${2:-}" ]; then files+=(/var/lib/rancher/k3s/server/manifests/{calico,traefik-config,traefik-ds}.yaml); fi
  install -d -m 0700 "$(backup_directory)"
  umask 077
  ocboot_back_up_host "$(backup_file host)"
  backup_paths tar.gz "${files[@]}"
}

# ocboot_restore_files [primary]: manifests that did not exist are removed; k3s keeps the objects that it has deployed from them.
ocboot_restore_files() {
  local file files
  has_backup tar.gz || return 0
  restore_paths tar.gz
  files=$(tar -tzf "$(backup_file tar.gz)")
  if [ -n "${1:-}" ]; then
    for file in /var/lib/rancher/k3s/server/manifests/{calico,traefik-config,traefik-ds}.yaml; do grep -qxF "${file#/}" <<< "$files" || rm -f "$file"; done
  fi
  systemctl daemon-reload
}

# ocboot_restore_firewall FILE: restores the rules of the host itself. The saved rules of pods and Services are outdated, and their programs write them
# again. iptables-restore empties each user-defined chain that it is given, so those are written whole; built-in chains get only the missing rules.
ocboot_restore_firewall() {
  local current
  current=$(iptables-save)
  awk '/^\*/ { table = $0 }
    list == "current" { if (/^-A/) there[table, $0] = 1; next }
    /^#/ || /KUBE-|CNI-|cali[-:0-9]/ { next }
    /^:/ && $2 == "-" { own[table, substr($1, 2)] = 1 }
    /^-A/ && !((table, $2) in own) && ((table, $0) in there) { next }
    { print }' list=current - list=saved "$1" <<< "$current" | iptables-restore --noflush
}

# ocboot_restore_host: the rules come after the start of firewalld, which deletes those that it finds.
ocboot_restore_host() {
  local file unit saved
  has_backup tar.gz || return 0
  saved=$(backup_file host)
  chattr -i /etc/resolv.conf 2> /dev/null || true
  for file in /etc/fstab /etc/resolv.conf /etc/sysconfig/iptables /etc/selinux/config; do
    if [ -e "$saved/files$file" ] || [ -L "$saved/files$file" ]; then cp -a "$saved/files$file" "$(staged_path "$file")"; commit_file "$file"; fi
  done
  if grep -q i "$saved/attributes"; then chattr +i /etc/resolv.conf; fi
  if grep -qsx Enforcing "$saved/selinux"; then setenforce 1 || echo 'SELinux is enforcing again after the next reboot'; fi
  if grep -qx enabled "$saved/firewalld"; then systemctl enable firewalld; fi
  if grep -qx active "$saved/firewalld"; then systemctl start firewalld; fi
  if [ -s "$saved/iptables" ]; then ocboot_restore_firewall "$saved/iptables"; fi
  if [ -s "$saved/swaps" ]; then
    systemctl list-unit-files --type=swap --state=masked --no-legend --no-pager | awk '{ print $1 }' | while read -r unit; do systemctl unmask -- "$unit"; done
    systemctl daemon-reload
    swapon -a
  fi
  mark_restored "$(backup_file tar.gz)"
}

# ocboot_uninstall MANIFEST: removes what ocboot has installed on a new server.
ocboot_uninstall() {
  rm -f "$1"
  k3s_stop k3s
  k3s_uninstall
  k3s_allow_restart
}
