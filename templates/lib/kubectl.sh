# shellcheck shell=bash
# Access to the Kubernetes API.

# kube_at URL ARGUMENT...: kubectl with a time limit. Releases before v1.5 have no --request-timeout. A short call spends a quarter of its time in the
# garbage collector of Go, unless GOGC is higher; that would cost too much memory for a list, and in a large wave.
kube_at() {
  local collect=400 kind=queries
  case " $* " in *' --field-selector=spec.nodeName='*) ;; *' --request-timeout=0 '*) kind=waits ;; *' -A '* | *' get nodes '*) kind=lists ;; esac
  if [ "$kind" != waits ] && turn_is_needed; then in_turn "$kind" 240 kube_at "$@"; return "$?"; fi
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then timeout 60 kubectl --server="$1" "${@:2}"; return "$?"; fi
  if [ -n "${TURN:-}" ]; then collect=50; elif [ "$kind" != queries ]; then collect=100; fi
  GOGC=$collect kubectl --server="$1" --request-timeout=20s "${@:2}"
}

# kube ARGUMENT...: kubectl with the API server of this step, which runs throughout the step. Before a change, it compares the UID of the cluster.
kube() {
  case " $* " in
    *' get '* | *' wait '* | *' rollout status '* | *' api-versions '* | *' api-resources '* | *' --dry-run=client '*) ;;
    *) cluster_assert_identity "$PLAN_API_SERVER" ;;
  esac
  kube_at "${REPLANK_CHECK_API:-$PLAN_API_SERVER}" "$@"
}

# configmap_set NAMESPACE NAME KEY: on the workstation. Sets one key to standard input.
configmap_set() {
  kube -n "$1" create configmap "$2" --dry-run=client -o json --from-file="$3=/dev/stdin" |
    kube -n "$1" patch configmap "$2" --type merge --patch-file /dev/stdin
}

# api_assert_ready URL [TLS_NAME]: on the workstation. An API server refuses requests until it has loaded its authorization rules.
api_assert_ready() {
  local answer
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then
    answer=$(curl --globoff --noproxy '*' --silent --show-error --fail --max-time 20 "$1/healthz" 2>&1) || true
  else
    answer=$(kube_at "$1" ${2:+"--tls-server-name=$2"} get --raw=/readyz 2>&1) || true
  fi
  case $answer in *Forbidden*) answer='an API server that is starting, or credentials that it refuses' ;; esac
  grep -qx ok <<< "$answer" || fail "a ready API at $1" "${answer:-no response}"
}

# api_status URL [CA]: prints the HTTP status of /readyz without credentials, after the error of curl if there is one.
api_status() {
  local trust=--insecure
  if [ -n "${2:-}" ]; then trust=--cacert; fi
  curl --globoff --noproxy '*' --silent --show-error "$trust" ${2:+"$2"} --max-time 5 --output /dev/null --write-out '%{http_code}' "$1/readyz" 2>&1 || true
}

# api_responds URL [CA]: k3s answers 503 until its API server runs, which then refuses the request (k3s, pkg/server/handlers/handlers.go).
api_responds() {
  API_STATUS=$(api_status "$@")
  [ "$API_STATUS" = 200 ] || [ "$API_STATUS$PLAN_API_REFUSES_ANONYMOUS" = 401yes ]
}

# api_assert_responds URL [CA]: on a machine. With a CA certificate, the certificate of the API server must cover the address.
api_assert_responds() { api_responds "$@" || fail "a ready API at $1" "the response ${API_STATUS%$'\n'000}"; }

# api_assert_servers_respond NAMES: on a machine.
api_assert_servers_respond() {
  local name
  for name in ${1//,/ }; do api_assert_responds "https://$(machine_host "$name"):$PLAN_API_PORT"; done
}

# api_endpoints: prints the addresses of the `kubernetes` Service, one per line. kubectl 1.33 warns that Endpoints are deprecated.
api_endpoints() {
  kube get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2> /dev/null | tr ' ' '\n' | grep . ||
    fail 'endpoints of the kubernetes Service' 'none'
}

# api_assert_endpoints ADDRESS...: the `kubernetes` Service has exactly these addresses.
api_assert_endpoints() {
  local found
  found=$(api_endpoints)
  assert_same_lines 'the endpoints of the kubernetes Service' "$(printf '%s\n' "$@")" "$found"
}

# api_assert_endpoint ADDRESS present|absent
api_assert_endpoint() {
  local found state=absent
  found=$(api_endpoints)
  if grep -qxF "$1" <<< "$found"; then state=present; fi
  [ "$state" = "$2" ] || fail "$1 to be $2 in the endpoints of the kubernetes Service" "$found"
}

# certificate_covers HOST: succeeds if the certificate on standard input is valid for the name or address. openssl before 3.2 exits with 0 in
# both cases (apps/x509.c).
certificate_covers() {
  local check=-checkhost
  if [[ $1 == *:* || $1 =~ ^[0-9.]+$ ]]; then check=-checkip; fi
  [[ $(openssl x509 -noout "$check" "$1") == *'does match certificate'* ]]
}

# api_certificate PORT: prints the certificate that this machine serves.
api_certificate() { openssl s_client -connect "$(machine_host "$THIS_HOST"):$1" < /dev/null 2> /dev/null || true; }

# api_assert_certificate_covers HOST PORT
api_assert_certificate_covers() {
  certificate_covers "$1" <<< "$(api_certificate "$2")" || fail "a certificate for $1 at port $2" 'none, or one for other names'
}
