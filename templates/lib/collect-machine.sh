# shellcheck shell=bash
# What collect.sh reads on a machine. Each section begins with `== TITLE`; compiler/import/read/collected.rs reads them.

# collect_machine NAME: prints all sections. Without a name, the machine is no node, and its host name counts.
collect_machine() {
  local section name=${1:-${HOSTNAME%%.*}}
  printf '%s\n' '== machine' "name=${name,,}" "address=$THIS_ADDRESS"
  for section in collect_networks collect_endpoints collect_static_pods collect_kubelet collect_k3s collect_k3s_members collect_etcd; do soft "$section"; done
  for section in collect_keepalived collect_nginx collect_haproxy; do soft "$section"; done
  echo '== end'
}

# collect_networks: the virtual IP needs the prefix length of its network.
collect_networks() { ip -o addr show scope global | awk '{ print "network=" $4 }'; }

# collect_resolved KEY: filters URLs into `KEY=ADDRESS:PORT`, as this machine resolves them.
collect_resolved() {
  local url host address
  tr ', ' '\n' | tr -d "\"'" | { grep -E '^https?://' || true; } | sed 's|.*//||; s|.*@||; s|/.*||' | sort -u | while read -r url; do
    host=${url%:*} host=${host#[}
    address=$(resolve_name "${host%]}" | sed -n '1 { s/.*:.*/[&]/; p; }')
    if [ -n "$address" ]; then echo "$1=$address:${url##*:}"; fi
  done
}

# collect_endpoints: where this node reaches the API, and where its API server reaches etcd.
collect_endpoints() {
  local manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
  { grep -hs server: /etc/kubernetes/{kubelet,admin}.conf || true; } | collect_resolved api-address
  if [ -f "$manifest" ]; then
    sed -n 's/.*--secure-port=\([0-9]*\).*/api-port=\1/p' "$manifest"
    sed -n 's/.*--etcd-servers=//p' "$manifest" | collect_resolved etcd-address
  fi
  if service_runs "$(k3s_unit k3s)"; then k3s_running_setting k3s datastore-endpoint | collect_resolved etcd-address; fi
}

# collect_manifest PROGRAM: prints the static pod whose image has that name.
collect_manifest() { { grep -lsE "^[ -]*image: *[\"']?([^ ]*/)?$1[^/ ]*\$" /etc/kubernetes/manifests/* || true; } | sed -n 1p; }

# collect_static_pods
collect_static_pods() {
  local program PLAN_KUBE_VIP_MANIFEST
  for program in keepalived haproxy kube-vip; do collect_manifest "$program" | sed "s/^/$program-pod=/"; done
  PLAN_KUBE_VIP_MANIFEST=$(collect_manifest kube-vip)
  if [ -n "$PLAN_KUBE_VIP_MANIFEST" ] && kube_vip_runs; then { kube_vip_setting address; kube_vip_setting vip_address; } | sed 's/^/kube-vip=/'; fi
  kube_vip_describe | sed -n 's/^\(address\|port\) /kube-vip-\1=/p'
  if [ -n "$(kubeadm_patch_files /etc/kubernetes/patches)" ]; then echo patches=/etc/kubernetes/patches; fi
}

# collect_kubelet
collect_kubelet() {
  [ -e /var/lib/kubelet/kubeadm-flags.env ] || return 0
  echo '== kubelet'
  { cri_kubelet_socket | sed 's/^/container-runtime-endpoint=/'; kubelet_flags; } | awk '!seen[$0]++' | collect_hide_named_secrets
}

# collect_k3s: the address of an SQL database may contain a password in any form, so only its scheme stays.
collect_k3s() {
  local unit
  for unit in k3s k3s-agent; do
    if ! service_runs "$(k3s_unit "$unit")" || ! grep -q "^[^ ]* $unit " <<< "$(k3s_units)"; then continue; fi
    echo "== $unit"
    k3s_running_settings "$unit" | sed -E '/^!/d; s/^t=/token=/; s/^s=/server=/; /^datastore-endpoint=[^h]/s|(://).*|\1|' | collect_hide_named_secrets
  done
}

# collect_k3s_members: of an embedded etcd, which after a recovery lacks servers that are still nodes. Without the list, those count as members.
collect_k3s_members() {
  local directory tls settings
  service_runs "$(k3s_unit)" || return 0
  directory=$(k3s_running_setting k3s 'data-dir\|d') directory=${directory:-/var/lib/rancher/k3s} tls=$directory/server/tls/etcd
  [ -d "$directory/server/db/etcd/member" ] || return 0
  settings=$(printf '%s\n' "initial-advertise-peer-urls=https://$(machine_host "$THIS_HOST"):2380" "peer-trusted-ca-file=$tls/peer-ca.crt" \
    "peer-cert-file=$tls/peer-server-client.crt" "peer-key-file=$tls/peer-server-client.key")
  (collect_etcd_members '' "$settings") 2> /dev/null || true
}

# collect_etcd_pid: that of etcd.service, or of a static pod. Other pods have networks of their own.
collect_etcd_pid() {
  local pid
  if service_runs etcd; then pid=$(service_pid etcd); if grep -qsx etcd "/proc/$pid/comm"; then echo "$pid"; return; fi; fi
  for pid in $(pgrep -x etcd || true); do if [ "/proc/$pid/ns/net" -ef /proc/1/ns/net ]; then echo "$pid"; return; fi; done
}

# collect_etcd
collect_etcd() {
  local pid settings manifest
  pid=$(collect_etcd_pid) manifest=$(collect_manifest etcd)
  [ -n "$pid" ] || return 0
  settings=$(etcd_settings "$pid")
  echo '== etcd'
  sort <<< "$settings" | collect_hide_named_secrets
  if [ -n "$manifest" ]; then
    echo "@manifest=$manifest"
    sed -n 's/^[ -]*image: */@image=/p' "$manifest" | tr -d "\"'" | sed -n 1p
  else
    printf '%s\n' "@program=$(readlink "/proc/$pid/exe")" "@user=$(stat -c %U "/proc/$pid")"
  fi
  collect_etcd_members "/proc/$pid/root" "$settings"
}

# collect_etcd_members ROOT SETTINGS: from the peer port, which needs no etcdctl (etcd, server/etcdserver/api/etcdhttp/peer.go).
collect_etcd_members() {
  local key value url list options=(--globoff --silent --show-error --fail --noproxy '*' --max-time 10)
  while IFS='=' read -r key value; do
    case $key in
      initial-advertise-peer-urls) url=${value%%,*} ;;
      peer-trusted-ca-file) options+=(--cacert "$1$value") ;;
      peer-cert-file) options+=(--cert "$1$value") ;;
      peer-key-file) options+=(--key "$1$value") ;;
    esac
  done <<< "$2"
  [ -n "${url:-}" ] || return 0
  case $(curl --version) in *HTTP2*) options+=(--http1.1) ;; esac
  list=$(curl "${options[@]}" "$url/members") || fail 'the member list from the peer port of etcd' 'the error above'
  printf '%s\n' '== members' "$list"
}

# collect_statements END NAMES: filters a configuration with braces. Only the statements with these names stay, and virtual addresses.
collect_statements() {
  flatten_config "$1" | awk -F '\t' -v ends="$1" -v known="^($2)( |\$)" '
    function line(level, text) { while (level-- > 0) text = "  " text; print text }
    function close_to(level) { while (depth > level) line(--depth, "}") }
    { for (i = 1; i <= NF; i++) if ($i != "" && $i !~ known && (i == 1 || $(i - 1) != "virtual_ipaddress")) next }
    $NF == "" { close_to(NF - 2); line(depth++, $(NF - 1) " {"); next }
    { close_to(NF - 1); line(depth, $NF ends) }
    END { close_to(0) }'
}

# collect_keepalived
collect_keepalived() {
  local names='vrrp_instance|interface|virtual_router_id|priority|virtual_ipaddress|virtual_server|real_server'
  if ! keepalived_runs_anywhere || [ ! -f /etc/keepalived/keepalived.conf ]; then return; fi
  echo '== keepalived'
  keepalived_with_includes /etc/keepalived/keepalived.conf | collect_statements '' "$names"
}

# collect_nginx
collect_nginx() {
  local file
  service_runs nginx || return 0
  nginx -T 2> /dev/null | sed -n 's/^# configuration file \(.*\):$/\1/p' | while IFS= read -r file; do
    if ! grep -q proxy_pass "$file"; then continue; fi
    echo "== nginx $file"
    collect_statements ';' 'events|stream|upstream|server|listen|proxy_pass' < "$file" | collect_hide_named_secrets
  done
}

# collect_haproxy: the files of the service, or the one that its static pod mounts.
collect_haproxy() {
  local file files='' manifest
  manifest=$(collect_manifest haproxy)
  if [ -n "$manifest" ]; then
    files=$(tr -d "\"'" < "$manifest" | sed -n 's|.*[ {]path: *\(/[^ ,}]*\).*|\1|p' |
      { xargs -r -I PLACE find PLACE -maxdepth 1 -name '*.cfg' 2> /dev/null || true; })
  elif service_runs haproxy; then
    files=$(tr '\0' '\n' < "/proc/$(service_pid haproxy)/cmdline" | sed -n '/^-f$/{ n; p; }' | xargs -r -I PLACE find PLACE -maxdepth 1 -name '*.cfg')
  fi
  for file in $files; do
    echo "== haproxy $file"
    awk '$1 == "server" { print " ", $1, $2, $3 } $1 ~ /^(bind|default_backend|use_backend)$/ { print " ", $1, $2 }
      $1 ~ /^(global|defaults|frontend|backend|listen|peers)$/ { print $1, $2 }' "$file"
  done
}
