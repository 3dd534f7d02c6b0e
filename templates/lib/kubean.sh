# shellcheck shell=bash
# kubean's operator in the management cluster, and its two ConfigMaps. The workstation calls these.
# KEY is `hosts.yml` for the inventory, or `group_vars.yml` for the variables.

# kubean_kubectl ARGUMENT...: kubectl for the namespace of the operator.
kubean_kubectl() { kubectl --kubeconfig="$PLAN_KUBEAN_KUBECONFIG" --request-timeout=20s -n "$PLAN_KUBEAN_NAMESPACE" "$@"; }

# kubean_configmap KEY: prints the name of the ConfigMap.
kubean_configmap() { if [ "$1" = hosts.yml ]; then echo "$PLAN_KUBEAN_HOSTS_CONF"; else echo "$PLAN_KUBEAN_VARS_CONF"; fi; }

# kubean_manifest KEY: prints the path of the ConfigMap in this step.
kubean_manifest() { if [ "$1" = hosts.yml ]; then echo "steps/$PLAN_STEP/hosts-conf.yaml"; else echo "steps/$PLAN_STEP/vars-conf.yaml"; fi; }

# kubean_live KEY: prints the text in the management cluster.
kubean_live() { kubean_kubectl get configmap "$(kubean_configmap "$1")" -o jsonpath="{.data.${1//./\\.}}"; }

# kubean_planned KEY: prints the text in this step.
kubean_planned() { kubean_kubectl create --dry-run=client -o jsonpath="{.data.${1//./\\.}}" -f "$(kubean_manifest "$1")"; }

# kubean_assert_applied KEY: the ConfigMap has the text of this step.
kubean_assert_applied() {
  local found wanted
  found=$(kubean_live "$1")
  wanted=$(kubean_planned "$1")
  [ "$found" = "$wanted" ] || fail "the $1 of this step in $(kubean_configmap "$1")" 'another text'
}

# kubean_apply KEY...: backs up each ConfigMap, replaces it with that of this step, and records what was written.
kubean_apply() {
  local key wanted found
  for key in "$@"; do
    wanted=$(kubean_planned "$key")
    found=$(kubean_live "$key")
    [ -n "$wanted" ] || fail "$key in $(kubean_manifest "$key")" 'none'
    [ -n "$found" ] || fail "$key in $(kubean_configmap "$key")" 'none'
    if [ "$found" != "$wanted" ]; then
      save_once "$(record_file "$key")" printf '%s\n' "$found"
      kubean_kubectl apply --server-side --force-conflicts -f "$(kubean_manifest "$key")"
      kubean_assert_applied "$key"
    fi
    save_output "$(operation_record "$key")" printf '%s\n' "$wanted"
  done
}

# kubean_restore KEY: the rollback of kubean_apply. Without a backup, nothing was changed.
kubean_restore() {
  local backup
  backup=$(record_file "$1")
  [ -e "$backup" ] || return 0
  kubean_kubectl create configmap "$(kubean_configmap "$1")" --from-file="$1=$backup" --dry-run=client -o yaml |
    kubean_kubectl apply --server-side --force-conflicts -f -
  save_output "$(operation_record "$1")" cat "$backup"
  rm -f "$backup"
}

# kubean_apply_inventory
kubean_apply_inventory() { kubean_apply hosts.yml; }

# kubean_restore_inventory
kubean_restore_inventory() { kubean_restore hosts.yml; }

# kubean_restore_originals: restores both ConfigMaps as they were before the plan.
kubean_restore_originals() {
  kubean_restore group_vars.yml
  kubean_restore hosts.yml
  rm -f "$(operation_record group_vars.yml)" "$(operation_record hosts.yml)"
}

# kubean_assert_recorded KEY [TEXT]: the ConfigMap has what the plan wrote last, or the text. Lines that may contain a secret are not shown.
kubean_assert_recorded() {
  local file found
  file=$(operation_record "$1")
  [ -e "$file" ] || fail "the file $file" 'none' "continue on the workstation where the plan was started, or copy ${file%/*} from there"
  found=$(kubean_live "$1")
  if [ "$found" = "$(cat "$file")" ] || { [ -n "${2:-}" ] && [ "$found" = "$2" ]; }; then return 0; fi
  { diff "$file" - <<< "$found" || true; } | { grep -viE 'pass|secret|token|key' || true; } >&2
  fail "$(kubean_configmap "$1") as the plan wrote it" 'the changes above (< written, > found)'
}

# kubean_assert_unchanged [own]: both ConfigMaps are as the plan wrote them. With the argument, the inventory of this step is accepted too: the
# step may have been interrupted.
kubean_assert_unchanged() {
  local own=''
  if [ -n "${1:-}" ]; then own=$(kubean_planned hosts.yml); fi
  kubean_assert_recorded hosts.yml "$own"
  kubean_assert_recorded group_vars.yml
}

# kubean_assert_order: the inventory is that of this step. Prints the groups whose order counts.
kubean_assert_order() {
  kubean_assert_applied hosts.yml
  kubean_planned hosts.yml | awk '
    /^ *(kube_control_plane|etcd): *$/ { group = $1; next }
    group && /^ *hosts: *$/ { match($0, /^ */); depth = RLENGTH; line = group; next }
    line { match($0, /^ */); if (RLENGTH > depth) { name = $1; sub(/:$/, "", name); line = line " " name; next } print line; line = group = "" }
    END { if (line) print line }'
}

# kubean_assert_no_passwords
kubean_assert_no_passwords() {
  local found
  found=$(kubean_live hosts.yml)
  found=$(grep -oE "(ansible_password|ansible_ssh_pass|ansible_become_pass(word)?|ansible_sudo_pass)[\"']? *:" <<< "$found" || true)
  [ -z "$found" ] || fail "no passwords in $PLAN_KUBEAN_HOSTS_CONF" "$(tr -d "\"' :" <<< "$found" | sort | uniq -c | awk '{ print $2 " (" $1 ")" }')"
}

# kubean_assert_other_cluster: an operation that drains the node of its own pod fails.
kubean_assert_other_cluster() {
  local theirs ours
  theirs=$(kubean_kubectl get namespace kube-system -o jsonpath='{.metadata.uid}')
  ours=$(cluster_uid "$PLAN_API_SERVER")
  [ -n "$theirs" ] || fail 'a UID of the namespace kube-system in both clusters' 'none'
  [ "$theirs" != "$ours" ] || fail 'the operator in another cluster' 'one cluster in both kubeconfigs' 'an operation would drain the node of its own pod'
}

# kubean_assert_objects SECRET: the Cluster object refers to the objects of the spec. Of the ssh key, only the size is read.
kubean_assert_objects() {
  local found size namespace=$PLAN_KUBEAN_NAMESPACE
  local expected="$namespace/$PLAN_KUBEAN_HOSTS_CONF $namespace/$PLAN_KUBEAN_VARS_CONF $namespace/$1"
  local columns='{.spec.hostsConfRef.namespace}/{.spec.hostsConfRef.name} {.spec.varsConfRef.namespace}/{.spec.varsConfRef.name}'
  found=$(kubean_kubectl get clusters.kubean.io "$PLAN_KUBEAN_CLUSTER" -o jsonpath="$columns {.spec.sshAuthRef.namespace}/{.spec.sshAuthRef.name}")
  [ "$found" = "$expected" ] || fail "$PLAN_KUBEAN_CLUSTER to refer to $expected" "$found"
  size=$(kubean_kubectl get secret "$1" -o jsonpath='{.data.ssh-privatekey}' | wc -c)
  [ "$size" -gt 0 ] || fail "the key ssh-privatekey in the Secret $1" 'none'
}

# kubean_assert_operator VERSION
kubean_assert_operator() {
  local found
  found=$(kubean_kubectl get deployments -o jsonpath='{range .items[*]}{.spec.template.spec.containers[*].image}{"\n"}{end}' |
    tr ' ' '\n' | sed -n 's|.*kubean-operator:\([^@]*\).*|\1|p' | sort -u)
  case $found in
    "$1" | "$1"-* | "${1#v}") echo "the operator is $found" ;;
    *) fail "the operator $1" "${found:-no Deployment in $PLAN_KUBEAN_NAMESPACE with a tagged image kubean-operator}" ;;
  esac
}

# kubean_assert_operations_limit MINIMUM: without the setting, the operator keeps 30 operations (kubean, api/constants/constants.go).
kubean_assert_operations_limit() {
  local limit setting="CLUSTER_OPERATIONS_BACKEND_LIMIT of the ConfigMap kubean-config in $PLAN_KUBEAN_NAMESPACE"
  limit=$(kubean_kubectl get configmap kubean-config --ignore-not-found -o jsonpath='{.data.CLUSTER_OPERATIONS_BACKEND_LIMIT}')
  case ${limit:=30} in *[!0-9]*) fail "a number in $setting" "$limit" ;; esac
  [ "$limit" -ge "$1" ] || fail "the operator to keep $1 operations" "a limit of $limit" "raise $setting; the operator needs no restart"
  echo "the limit is $limit"
}

# kubean_print_objects
kubean_print_objects() {
  local name
  kubean_kubectl get clusters.kubean.io "$PLAN_KUBEAN_CLUSTER" -o yaml
  echo ---
  kubean_kubectl get clusteroperations.kubean.io -o yaml
  for name in "$PLAN_KUBEAN_HOSTS_CONF" "$PLAN_KUBEAN_VARS_CONF"; do
    echo ---
    kubean_kubectl get configmap "$name" -o yaml
  done
}

# kubean_back_up_settings
kubean_back_up_settings() { save_output "$(record_directory)/kubean.yaml" kubean_print_objects; }

# kubean_assert_settings_saved
kubean_assert_settings_saved() {
  assert_files "$(record_directory)/kubean.yaml"
  grep -q '^kind: ' "$(record_directory)/kubean.yaml" || fail "the objects of the operator in $(record_directory)/kubean.yaml" 'none'
}

# kubean_variables: prints those of the plan.
kubean_variables() { kubean_planned group_vars.yml; }
