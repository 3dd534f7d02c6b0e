# shellcheck shell=bash
# A load balancer or DNS name that the plan does not manage. The workstation calls these.

# external_balancer_sample HOST PORT ADDRESS...: prints the API server that answered each of several new connections, spread over all addresses of
# the name. An API server returns its own address at /api (serverAddressByClientCIDRs).
external_balancer_sample() {
  local host=$1 database=ahostsv4 addresses targets request
  case $3 in *:*) database=ahostsv6 ;; esac
  addresses=$(resolve_name "$1" "$database" | sed 's/.*:.*/[&]/')
  mapfile -t targets <<< "$addresses"
  case $host in *:*) host="[$host]" ;; esac
  if [ -z "${targets[1]:-}" ]; then targets=("$host"); fi
  for request in $(seq "$((8 * ($# - 1)))"); do
    kube_at "https://${targets[request % ${#targets[@]}]}:$2" --tls-server-name="$1" get --raw=/api |
      sed -n 's/.*"serverAddress": *"\([^"]*\):[0-9]*".*/\1/p' | grep . || fail "an API server behind $1" 'no address in its response'
  done
}

# external_balancer_assert_routes SUFFIX HOST PORT ADDRESS...: no other API server answers. One that never answers may be a standby, or hidden by
# session affinity, which the operator can confirm.
external_balancer_assert_routes() {
  local seen others server
  seen=$(external_balancer_sample "${@:2}" | sort -u)
  others=$(grep -vxF -e "$(printf '%s\n' "${@:4}")" <<< "$seen" || true)
  [ -z "$others" ] || fail "routes only to ${*:4}" "a route to $others"
  for server in "${@:4}"; do
    if grep -qxF "$server" <<< "$seen"; then continue; fi
    [ -e "$(record_file "$1")" ] ||
      fail "a route to $server" 'no response from it' "if the list is ${*:4} and one is preferred, confirm that: touch $(printf %q "$(record_file "$1")")"
    echo "$server did not respond; the operator has confirmed the list"
  done
}

# external_balancer_await SUFFIX HOST PORT NAMES ADDRESS...: kube-vip has no list of servers. It must run on all of them, and the step that removes a
# machine moves its address.
external_balancer_await() {
  local candidates missing
  candidates=$(kube_vip_candidates "$2" "$4")
  if [ -z "$candidates" ]; then external_balancer_assert_routes "${@:1:3}" "${@:5}"; return; fi
  missing=$(lines_without "${4//,/$'\n'}" "$candidates")
  [ -z "$missing" ] || fail "kube-vip for $2 on $4" "none on $missing" 'see its pod on that node'
  echo "kube-vip holds $2, and runs on $4: there is nothing to change"
}

# external_balancer_withdraw
external_balancer_withdraw() { rm -f "$(record_file confirmed)" "$(record_file rollback.confirmed)"; }
