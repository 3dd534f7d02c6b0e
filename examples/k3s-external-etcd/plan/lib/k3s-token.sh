# shellcheck shell=bash
# The tokens with which k3s nodes join (docs.k3s.io/cli/token). An agent never gets a stronger one than its model has. The workstation calls these,
# unless a comment differs.

# k3s_print_token UNIT: on a server. Where the cluster has a token for agents, they do not get the one that opens the CA keys. The hash of the CA
# stays before it (docs.k3s.io/cli/token).
k3s_print_token() {
  local settings='' password file
  if [ "$1" != k3s ]; then settings=$(k3s_running_settings k3s); fi
  password=$(sed -n 's/^agent-token=//p' <<< "$settings" | tail -n 1) file=$(sed -n 's/^agent-token-file=//p' <<< "$settings" | tail -n 1)
  if [ -n "$file" ]; then password=$(cat "$file"); fi
  case $password in
    '') cat "$PLAN_K3S_DATA_DIR/server/token" ;;
    K10*::*) echo "$password" ;;
    *) echo "$(sed -n 's/^\(K10[0-9a-f]*\)::.*/\1::node:/p' "$PLAN_K3S_DATA_DIR/server/token")$password" ;;
  esac
}

# k3s_accept_token UNIT: on a machine. A token may have the hash of the CA before its password. A server with another password does not start.
k3s_accept_token() {
  local file new=$PLAN_K3S_TOKEN_FILE.new
  for file in "$PLAN_K3S_TOKEN_FILE" "$PLAN_K3S_DATA_DIR/server/token"; do
    if [ "$1" = k3s ] && [ -s "$file" ] && [ "$(sed 's/.*://' "$file")" != "$(sed 's/.*://' "$new")" ]; then
      rm -f "$new"
      fail "the token of the cluster in $file" 'another one' 'this server would not start'
    fi
  done
  if [ -s "$PLAN_K3S_TOKEN_FILE" ]; then rm -f "$new"; else mv -f "$new" "$PLAN_K3S_TOKEN_FILE"; fi
}

# k3s_own_token: on an agent. Prints the token with which it runs, if it has one.
k3s_own_token() {
  local file
  unit_exists "$(k3s_unit k3s-agent)" || return 0
  file=$(k3s_running_setting k3s-agent token-file)
  if [ -s "$file" ]; then cat "$file"; else k3s_running_setting k3s-agent 'token\|t\|cluster-secret'; fi
}

# k3s_is_bootstrap_token TOKEN
k3s_is_bootstrap_token() { [[ $1 =~ ^(K10[0-9a-f]+::)?[a-z0-9]{6}\.[a-z0-9]{16}$ ]]; }

# k3s_facts ROLE: on a node. An agent with a bootstrap token, or with none, authenticates with its client certificate.
k3s_facts() {
  local token
  echo "selinux $(k3s_selinux_state)"
  [ "$1" = worker ] || return 0
  token=$(k3s_own_token)
  if [ -z "$token" ] || k3s_is_bootstrap_token "$token"; then echo 'token bootstrap'; else echo 'token static'; fi
}

# k3s_create_token NAME: on a server. Prints a bootstrap token for one hour.
k3s_create_token() {
  local token
  token=$(KUBECONFIG=$PLAN_K3S_DATA_DIR/server/cred/admin.kubeconfig /usr/local/bin/k3s token create --data-dir "$PLAN_K3S_DATA_DIR" --ttl 1h \
    --description "replank $PLAN_MIGRATION $1")
  k3s_is_bootstrap_token "$token" || fail 'a bootstrap token from k3s' 'another output'
  echo "$token"
}

# k3s_delete_bootstrap_token: on an agent. That of an earlier attempt may have expired. Any other token in the file stays.
k3s_delete_bootstrap_token() {
  if [ -s "$PLAN_K3S_TOKEN_FILE" ] && k3s_is_bootstrap_token "$(cat "$PLAN_K3S_TOKEN_FILE")"; then rm -f "$PLAN_K3S_TOKEN_FILE"; fi
}

# k3s_static_token SERVER UNIT [VARIABLE]: from the environment of the workstation, if the spec names a variable.
k3s_static_token() {
  if [ -z "${3:-}" ]; then on_machine "$1" k3s_print_token "$2"; return; fi
  assert_variable "$3" 'the join token'
  echo "${!3}"
}

# k3s_place_token NAME UNIT TOKEN
k3s_place_token() {
  install_text "$1" "$PLAN_K3S_TOKEN_FILE.new" "$3"
  on_machine "$1" k3s_accept_token "$2"
}

# k3s_give_server_token SERVER NAME [VARIABLE]
k3s_give_server_token() {
  local token
  token=$(k3s_static_token "$1" k3s "${@:3}")
  k3s_place_token "$2" k3s "$token"
  k3s_copy_secret_settings "$1" "$2"
}

# k3s_give_agent_token SERVER NAME [VARIABLE]: for a join. The first agent of a cluster gets a bootstrap token, if the release has them.
k3s_give_agent_token() {
  local token kind
  model_select "$2" worker "$1"
  kind=$(model_fact token)
  if [ -z "$PLAN_K3S_CREATES_TOKENS" ] || [ "$kind" = static ] || { [ -z "$kind" ] && [ -n "${3:-}" ]; }; then
    token=$(k3s_static_token "$1" k3s-agent "${@:3}")
  else
    token=$(on_machine "$1" k3s_create_token "$2")
    on_machine "$2" k3s_delete_bootstrap_token
  fi
  k3s_place_token "$2" k3s-agent "$token"
}

# k3s_keep_agent_token SERVER NAME [VARIABLE]: for an agent that is reconfigured. One without any token gets an expired one, which k3s accepts
# beside its client certificate.
k3s_keep_agent_token() {
  local token
  token=$(on_machine "$2" k3s_own_token)
  if [ -z "$token" ] && [ -n "$PLAN_K3S_CREATES_TOKENS" ]; then token=$(on_machine "$1" k3s_create_token "$2"); bootstrap_revoke_token "$2"; fi
  if [ -z "$token" ]; then token=$(k3s_static_token "$1" k3s-agent "${@:3}"); fi
  k3s_place_token "$2" k3s-agent "$token"
}

# k3s_delete_refused_certificate: on a stopped agent. k3s v1.36.3 repeats a refused request with its token, but without the body, so it never
# succeeds (pkg/agent/config/config.go, "retrying without client certificate authentication").
k3s_delete_refused_certificate() {
  local directory
  directory=$(k3s_running_setting k3s-agent 'data-dir\|d')
  rm -f "${directory:-/var/lib/rancher/k3s}/agent/client-kubelet.crt"
}

# k3s_renew_token SERVER NAME: for the rollback of a removal. The certificate of a deleted node is refused, so its bootstrap token is made valid for
# one more hour (k3s, pkg/kubeadm/token.go).
k3s_renew_token() {
  local token found expiration
  token=$(on_machine "$2" k3s_own_token)
  k3s_is_bootstrap_token "$token" || return 0
  found=$(kube get node "$2" --ignore-not-found -o jsonpath='{.metadata.name}{.metadata.deletionTimestamp}')
  if [ "$found" = "$2" ]; then return; fi
  on_machine "$2" k3s_delete_refused_certificate
  token=${token##*:}
  found=$(kube -n kube-system get secret "bootstrap-token-${token%.*}" --ignore-not-found -o name)
  [ -z "$found" ] || return 0
  expiration=$(on_machine "$1" date -u -d '+1 hour' +%Y-%m-%dT%H:%M:%SZ)
  printf '%s\n' "token-id=${token%.*}" "token-secret=${token#*.}" "expiration=$expiration" usage-bootstrap-{authentication,signing}=true \
    auth-extra-groups=system:bootstrappers:k3s:default-node-token "description=replank $PLAN_MIGRATION $2" |
    kube -n kube-system create secret generic "bootstrap-token-${token%.*}" --type bootstrap.kubernetes.io/token --from-env-file /dev/stdin \
      --dry-run=client -o json | kube create -f -
}
