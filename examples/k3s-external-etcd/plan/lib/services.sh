# shellcheck shell=bash
# What responds before the plan must respond before each step without rollback: the ports of virtual IPs, and the addresses of LoadBalancer Services.
# An entry is `NAME ADDRESS PORT NODE`. NODE is the node that has the address as its own, or `-`. The workstation calls these, unless a comment differs.

# services_file: has the entries at the start of the run, each followed by `up` or `down`.
services_file() { echo "$(record_directory)/services"; }

# services_of_load_balancers: prints an entry for each address and port of each Service. A port that is not TCP is 0.
# shellcheck disable=SC2016 # a template of kubectl
services_of_load_balancers() {
  local found
  found=$(kube_list nodes,services -A -o go-template='{{range .items}}{{$item := .}}
    {{- if eq .kind "Node"}}{{range .status.addresses}}node {{.address}} {{$item.metadata.name}}{{"\n"}}{{end}}
    {{- else}}{{range .status.loadBalancer.ingress}}{{$host := or .ip .hostname}}{{range $item.spec.ports -}}
      service/{{$item.metadata.namespace}}/{{$item.metadata.name}} {{$host}} {{if eq (or .protocol "TCP") "TCP"}}{{.port}}{{else}}0{{end}}{{"\n"}}
    {{- end}}{{end}}{{end}}{{end}}') || fail 'the Services' 'the error above'
  grep -q '^node ' <<< "$found" || fail 'the addresses of the nodes' 'none'
  awk '$1 == "node" { owner[$2] = $3; next } NF == 3 { print $0, ($2 in owner ? owner[$2] : "-") }' <<< "$found"
}

# services_virtual_ips HOST: on a machine. Prints the addresses that it holds for the endpoint HOST, or for keepalived.
services_virtual_ips() {
  local held wanted
  held=$(ip -o addr show scope global | awk '$2 != "kube-ipvs0" { sub(/\/.*/, "", $4); print $4 }') || fail 'the addresses of this machine' 'an error of ip'
  wanted=$(resolve_name "$1")
  if [ -f /etc/keepalived/keepalived.conf ]; then
    wanted+=$'\n'$(keepalived_with_includes /etc/keepalived/keepalived.conf | flatten_config '' |
      awk -F '\t' '$2 ~ /^virtual_ipaddress/ { sub(/[ \/].*/, "", $3); print tolower($3) }')
  fi
  awk -v own="$THIS_ADDRESS" 'list == "held" { held[$1] = 1; next } $1 in held && $1 != own && !seen[$1]++' \
    list=held <(echo "$held") list=wanted - <<< "$wanted"
}

# services_listeners ADDRESS: on a machine. Prints port and program of the TCP listeners at the address. One at all addresses does not count if its
# program belongs to the system, to Kubernetes or to the pod network.
services_listeners() {
  ss -ltnp | awk -v address="$1" '
    NR > 1 {
      host = port = $4; sub(/:[0-9]+$/, "", host); sub(/%.*/, "", host); gsub(/[][]/, "", host); sub(/.*:/, "", port)
      program = match($0, /[(][(]"[^"]*/) ? substr($0, RSTART + 3, RLENGTH - 3) : "kernel"; gsub(/ /, "-", program)
      is_own = program ~ /^(kernel|sshd|systemd.*|rpc.*|kube.*|k3s.*|etcd|.*exporter|prometheus.*|bird6?|cali.*|cilium.*|flanneld|speaker)$/
      if ((host == address || host ~ /^([*]|0[.]0[.]0[.]0|::)$/ && !is_own) && !seen[port]++) print port, program
    }' || fail 'the listeners of this machine' 'an error of ss'
}

# services_of_virtual_ips HOST PORT: on a machine. Prints entries, without the API at PORT. A host port of a pod has no listener, so 80 and 443 are tried.
services_of_virtual_ips() {
  local address addresses listeners
  addresses=$(services_virtual_ips "$1")
  for address in $addresses; do
    listeners=$(services_listeners "$address")
    printf '%s\n' "$listeners" 0 80 443 | awk -v address="$address" -v api=" $2 $PLAN_API_PORT " '
      NF && !index(api, " " $1 " ") && !seen[$1]++ { print "virtual-ip/" address, address, $1, "-" }'
  done
}

# services_probe: filters entries, and adds `up` or `down` to each. Fifty connections are tried at a time.
services_probe() (
  local name address port node count=0
  while read -r name address port node _; do
    [ -n "$name" ] || continue
    if [ "$port" != 0 ] && tcp_connects "$address" "$port" 2> /dev/null; then
      echo "$name $address $port $node up"
    else
      echo "$name $address $port $node down"
    fi &
    if [ "$((count += 1))" = 50 ]; then wait; count=0; fi
  done
  wait
)

# services_survey [HOST PORT NAMES]: prints all entries with their state. NAMES are the machines that may hold a virtual IP.
services_survey() {
  local entries more=''
  entries=$(services_of_load_balancers)
  if [ -n "${3:-}" ]; then more=$(on_machines "$3" services_of_virtual_ips "$1" "$2"); fi
  printf '%s\n' "$entries" "$more" | sort -u | services_probe | sort
}

# services_record [HOST PORT NAMES]
services_record() {
  save_once "$(services_file)" services_survey "$@"
  awk '$5 == "up" { count++ } END { print "ports that respond now, and are tried again before each step without rollback:", count + 0 }' "$(services_file)"
}

# services_check [HOST PORT NAMES]
services_check() {
  local entries
  entries=$(services_survey "$@")
  awk '$3 != 0 && $1 ~ /^service/ { address[$1] = $2 } $5 == "up" { up[$1] = 1 }
    END { for (name in address) if (!(name in up)) print "note", name, "it does not respond to the workstation at " address[name] ", so no step tests it" }' \
    <<< "$entries" | sort | report_findings
}

# services_lost: prints a finding for each entry that does not respond any more. The address of a node may leave, if the Service responds at another.
services_lost() {
  local lost now
  lost=$(awk '$5 == "up"' "$(services_file)" | services_probe | awk '$5 == "down"')
  [ -n "$lost" ] || return 0
  now=$(services_of_load_balancers) || exit
  now=$(awk 'list == "lost" { lost[$1, $3] = 1; next } ($1, $3) in lost' list=lost <(echo "$lost") list=now - <<< "$now" | services_probe)
  awk 'list == "now" { listed[$1, $2] = 1; if ($5 == "up") responds[$1, $3] = 1; next }
    $4 == "-" || ($1, $2) in listed || !(($1, $3) in responds) {
      print "problem", $1 "/" $3, "expected a TCP connection to " $2 " port " $3 ", as at the start of the run, found none"
    }' list=now <(echo "$now") list=lost - <<< "$lost"
}

# services_assert_respond: a step that has passed this once may have stopped half-way, and must be able to end.
services_assert_respond() {
  if [ -e "$(record_file services)" ]; then return; fi
  # A hook may precede the first step, and another workstation may have taken the run over.
  save_once "$(services_file)" services_survey
  findings_wait 120 services_lost
  save_output "$(record_file services)" true
}

# services_unserved ADDRESS EXCEPT: on a machine. Reads lines of port and program, and prints a finding for each port that has no listener here.
services_unserved() {
  local port program
  while read -r port program; do
    if [ -z "$port" ] || [[ " $2 " == *" $port "* || " $2 " == *" $program "* ]] || port_is_served "$port"; then continue; fi
    finding problem "virtual-ip/$1/$port" "expected a listener on port $port of $THIS_HOST, because $program serves it at the virtual IP today; found none"
  done
}

# services_assert_candidate CANDIDATES NAME ADDRESS [PORT|PROGRAM]...: the machine serves the ports that the holder of the address serves, but these.
services_assert_candidate() {
  local name found
  for name in ${1//,/ }; do
    found=$(on_machine "$name" ip -o addr show to "$3")
    [ -n "$found" ] || continue
    found=$(on_machine "$name" services_listeners "$3")
    into_machine "$2" services_unserved "$3" "$PLAN_API_PORT ${*:4}" <<< "$found"
  done
}

# services_exclude_node NAME: after its drain. MetalLB moves the addresses of a node with this label at once, but needs seconds to notice a speaker that
# was killed (v0.16.1, speaker/main.go: SetNode). The label is not needed where every address of a Service is that of a node.
services_exclude_node() {
  local found label=node.kubernetes.io/exclude-from-external-load-balancers
  grep -qs '^service/.* - [a-z]*$' "$(services_file)" || return 0
  found=$(kube get nodes --field-selector="metadata.name=$1" -l "!$label" -o name)
  [ -n "$found" ] || return 0
  save_output "$(record_file excluded)" true
  kube label nodes "$1" "$label="
  sleep 2
}

# services_include_node NAME: the rollback of that.
services_include_node() {
  [ -e "$(record_file excluded)" ] || return 0
  kube label nodes "$1" node.kubernetes.io/exclude-from-external-load-balancers-
  rm -f "$(record_file excluded)"
}

# services_delete_addresses ADDRESS...: on a machine.
services_delete_addresses() {
  local address
  for address in "$@"; do
    if [ "$address" = "$THIS_ADDRESS" ] || ! holds_address "$address"; then continue; fi
    echo "$THIS_HOST still had the address $address of the cluster, which is deleted now"
    ip addr flush to "$address"
  done
}

# services_release_addresses NAMES: of machines that have left. An address of kube-vip has no lifetime, and stays if its process is killed (kube-vip#996).
services_release_addresses() {
  local name login found addresses
  for name in ${1//,/ }; do
    [ -e "$(record_file "$name.kube-vip")" ] || continue
    read -r _ login _ <<< "${PLAN_MACHINES[$name]}"
    found=$(services_of_load_balancers)
    found=$({ cat "$(services_file)" 2> /dev/null || true; echo "$found"; } | awk -v login="${login#*@}" '
      $4 != "-" { own[$2] = 1 } $2 ~ /^[0-9.]+$|:/ { all[$2] = 1 } END { for (at in all) if (!(at in own) && at != login) print at }')
    mapfile -t addresses <<< "$found"
    if [ -n "$found" ]; then on_machine "$name" services_delete_addresses "${addresses[@]}"; fi
  done
}
