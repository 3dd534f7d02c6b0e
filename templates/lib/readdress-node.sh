# shellcheck shell=bash
# The part of readdress.sh that runs on the nodes. Every function can be repeated: no machine gets an address that another one gives up.

# readdress_filter MOVES [PATTERN]: replaces the IPv4 addresses that are whole words, in all lines or in those that match.
readdress_filter() {
  awk -v moves="$1" -v pattern="${2:-^}" '
    BEGIN { for (i = split(moves, list, ","); i > 0; i--) { split(list[i], pair, "="); to[pair[1]] = pair[2] } }
    $0 !~ pattern { print; next }
    {
      for (line = ""; match($0, /[0-9A-Za-z]+([.][0-9A-Za-z]+)+/); $0 = substr($0, RSTART + RLENGTH)) {
        word = substr($0, RSTART, RLENGTH)
        line = line substr($0, 1, RSTART - 1) (word in to ? to[word] : word)
      }
      print line $0
    }'
}

# readdress_files MOVES: saves and changes the configuration of the node, /etc/hosts, and the kubeconfig of root.
readdress_files() {
  local file found files after
  found=$("${PLAN_READDRESS}_files"; existing_paths /etc/hosts /root/.kube/config)
  mapfile -t files <<< "$found"
  backup_paths tar.gz "${files[@]}"
  for file in "${files[@]}"; do
    [ -f "$file" ] || continue
    after=$(readdress_filter "$1" < "$file")
    if [ "$after" != "$(cat "$file")" ]; then replace_file "$file" printf '%s\n' "$after"; echo "changed $file on $THIS_HOST"; fi
  done
  systemctl daemon-reload
}

# readdress_assert_server MOVES: there is room for a copy of the data, and etcd has no other member. The bucket `members` of its database has them as JSON
# (etcd, server/storage/schema/membership.go); a page that is free may still have a removed one.
readdress_assert_server() {
  local found paths size address database=$PLAN_ETCD_DATA_DIR/member/snap/db
  "${PLAN_READDRESS}_assert_server" "$1"
  found=$("${PLAN_READDRESS}_data")
  mapfile -t paths <<< "$found"
  size=$(du -skc "${paths[@]}" | awk 'END { print $1 }')
  assert_number 'the size of the data' "$size"
  etcd_assert_snapshot_space "$size" 1
  [ -e "$database" ] || return 0
  for address in $({ grep -aoE '"peerURLs":\["https?://[0-9.]+' "$database" || true; } | sed 's|.*/||' | readdress_filter "$1" | sort -u); do
    if [[ ,$1, == *"=$address,"* || $address == 127.* ]]; then continue; fi
    finding problem "etcd-member/$address" "expected one member in the database of etcd, found another at $address; accept this only if it was removed"
  done
}

# readdress_control_plane MOVES
readdress_control_plane() {
  local found paths
  "${PLAN_READDRESS}_stop"
  found=$("${PLAN_READDRESS}_data")
  mapfile -t paths <<< "$found"
  backup_paths data.tar.gz "${paths[@]}"
  readdress_files "$1"
  "${PLAN_READDRESS}_start" "$1"
}

# readdress_worker MOVES
readdress_worker() {
  readdress_files "$1"
  "${PLAN_READDRESS}_restart_worker"
}

# readdress_kubeadm_authority
readdress_kubeadm_authority() { cat "$PLAN_KUBEADM_PKI/ca.crt"; }

# readdress_kubeadm_files
readdress_kubeadm_files() {
  existing_paths /etc/kubernetes/{*.conf,manifests/*} /var/lib/kubelet/{kubeadm-flags.env,config.yaml,instance-config.yaml} \
    /etc/{default,sysconfig}/kubelet /etc/systemd/system/kubelet.service.d/*.conf
}

# readdress_kubeadm_data
readdress_kubeadm_data() { printf '%s\n' "$PLAN_ETCD_DATA_DIR/member" "$PLAN_KUBEADM_PKI"; }

# readdress_kubeadm_assert_server MOVES
readdress_kubeadm_assert_server() {
  local found
  assert_files "$PLAN_KUBEADM_PKI"/{ca,apiserver,etcd/ca,etcd/server,etcd/peer}.{crt,key} /etc/kubernetes/manifests/{etcd,kube-apiserver}.yaml \
    "$PLAN_ETCD_DATA_DIR/member/snap/db"
  found=$(sed -n 's/.*--advertise-address=\([^"'\'' ]*\).*/\1/p' /etc/kubernetes/manifests/kube-apiserver.yaml)
  [[ ,$1, == *"=$(readdress_filter "$1" <<< "$found"),"* ]] ||
    fail "an address of the spec as --advertise-address of the API server" "${found:-none}" 'write that one as address.source of the machine'
}

# readdress_kubeadm_assert_worker
readdress_kubeadm_assert_worker() {
  assert_files /etc/kubernetes/kubelet.conf
  [ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || fail 'a worker' 'a control plane' 'correct the roles in the spec'
}

# readdress_kubeadm_stop: other pods keep running. A reboot must not start the control plane.
readdress_kubeadm_stop() {
  local names pids pid
  systemctl disable -q --now kubelet
  for names in 'kube-apiserver|kube-controller|kube-scheduler' etcd; do
    pids=$(process_ids --exact --ns 1 --nslist net "$names")
    for pid in $pids; do
      # An API server waits a minute for open watches before it exits.
      if [ "$names" != etcd ]; then kill -KILL "$pid" || true; elif grep -qsF -e "--data-dir=$PLAN_ETCD_DATA_DIR" "/proc/$pid/cmdline"; then kill "$pid"; fi
    done
  done
  wait_until 60 1 etcd_assert_data_unused 2> /dev/null || etcd_assert_data_unused
}

# readdress_certificate NAME CA MOVES: signs the same key and names again, for a year as kubeadm does. `kubeadm certs renew` cannot change a name.
readdress_certificate() {
  local file=$PLAN_KUBEADM_PKI/$1 ca=$PLAN_KUBEADM_PKI/$2 text before after request usage=serverAuth
  text=$(openssl x509 -noout -text -in "$file.crt")
  before=$(grep -oE '(DNS|IP Address):[^, ]+' <<< "$text" | sed 's/^IP Address/IP/' | sort -u)
  after=$(printf '%s\n' "$before" "IP:$THIS_ADDRESS" | readdress_filter "$3" | sort -u)
  if [ "$after" = "$before" ]; then return; fi
  if [[ $text == *'TLS Web Client Authentication'* ]]; then usage+=,clientAuth; fi
  request=$(openssl x509 -x509toreq -in "$file.crt" -signkey "$file.key")
  replace_file "$file.crt" openssl x509 -req -sha256 -CA "$ca.crt" -CAkey "$ca.key" -set_serial "0x$(openssl rand -hex 16)" -days 365 \
    -extfile <(printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature,keyEncipherment authorityKeyIdentifier=keyid \
      "extendedKeyUsage=$usage" "subjectAltName=$(paste -sd , - <<< "$after")") <<< "$request"
  echo "signed $file.crt again"
}

# readdress_kubeadm_update_member: etcd starts with the old peer URL in its member list, at which no second member could join.
readdress_kubeadm_update_member() {
  local members
  stacked_copy_etcdctl > /dev/null && members=$(etcd_members "$THIS_HOST") || return 1
  [ "$(wc -l <<< "$members")" = 1 ] || fail 'one etcd member' "$members"
  etcd_ctl "$THIS_HOST" member update "${members%%,*}" --peer-urls="$(etcd_url "$THIS_HOST" "$PLAN_ETCD_PEER_PORT")"
}

# readdress_kubeadm_start MOVES
readdress_kubeadm_start() {
  readdress_certificate apiserver ca "$1"
  readdress_certificate etcd/server etcd/ca "$1"
  readdress_certificate etcd/peer etcd/ca "$1"
  systemctl enable -q --now kubelet
  wait_until 300 1 port_is_served "$PLAN_ETCD_CLIENT_PORT" || fail 'etcd to start within 5 minutes' 'no listener' 'read journalctl -u kubelet'
  wait_until 120 2 readdress_kubeadm_update_member 2> /dev/null || readdress_kubeadm_update_member
}

# readdress_kubeadm_restart_worker
readdress_kubeadm_restart_worker() { unit_restart kubelet; }

# readdress_k3s_authority
readdress_k3s_authority() { cat "$PLAN_K3S_DATA_DIR/server/tls/server-ca.crt"; }

# readdress_k3s_files: k3s issues its certificates for the new address by itself.
readdress_k3s_files() {
  local unit file
  existing_paths /etc/rancher/k3s/config.yaml{,.d/*}
  k3s_units | while read -r unit _ file; do existing_paths "$file" "/etc/systemd/system/$unit".service{.env,.d/*.conf} /etc/{default,sysconfig}/"$unit"; done
}

# readdress_k3s_data
readdress_k3s_data() { existing_paths "$PLAN_K3S_DATA_DIR"/server/{token,cred,tls,db/etcd,db/state.db*}; }

# readdress_k3s_assert_server
readdress_k3s_assert_server() {
  k3s_assert_unit k3s
  [ -n "$(existing_paths "$PLAN_K3S_DATA_DIR"/server/db/{etcd/member,state.db})" ] ||
    fail "SQLite or etcd in $PLAN_K3S_DATA_DIR/server/db" 'neither' 'check datastore and data-dir in the spec'
}

# readdress_k3s_assert_worker
readdress_k3s_assert_worker() { k3s_assert_unit k3s-agent; }

# readdress_k3s_stop: pods keep running. A reboot must not start the control plane.
readdress_k3s_stop() {
  if unit_exists replank-k3s-reset; then systemctl stop replank-k3s-reset; fi
  systemctl disable -q --now "$(k3s_unit)"
}

# readdress_k3s_reset_unit UNIT: prints a unit that runs the same command once, with --cluster-reset. k3s refuses that while it has a server URL
# (k3s, pkg/cli/server/server.go).
readdress_k3s_reset_unit() {
  systemctl cat "$1" | awk '
    /^[ \t]*[#;]/ { next }
    { line = line $0 }
    sub(/\\$/, " ", line) { next }
    line ~ /^ExecStart=/ { command = line }
    line ~ /^(Environment|EnvironmentFile|WorkingDirectory|LimitNOFILE)=/ { settings = settings line "\n" }
    { line = "" }
    END { print "[Service]\nType=oneshot\nTimeoutStartSec=600\n" settings command " --cluster-reset --server=" }'
}

# readdress_k3s_start: --cluster-reset keeps the data, and gives the member the address of the machine (k3s issue 4296). Its flag file prevents a second one.
readdress_k3s_start() {
  local unit file=/run/systemd/system/replank-k3s-reset.service
  unit=$(k3s_unit)
  if [ -d "$PLAN_K3S_DATA_DIR/server/db/etcd/member" ]; then
    rm -f "$PLAN_K3S_DATA_DIR/server/db/reset-flag"
    save_output "$file" readdress_k3s_reset_unit "$unit"
    systemctl daemon-reload
    systemctl start replank-k3s-reset || fail 'k3s server --cluster-reset to succeed' 'an error' 'read journalctl -u replank-k3s-reset'
    rm -f "$file"
    systemctl daemon-reload
  fi
  systemctl enable -q "$unit"
  unit_restart "$unit"
}

# readdress_k3s_restart_worker
readdress_k3s_restart_worker() { unit_restart "$(k3s_unit k3s-agent)"; }
