# shellcheck shell=bash
# kube2sky and SkyDNS as replication controllers. The workstation calls these.

# skydns_controllers NAMESPACE: prints the names of the replication controllers.
skydns_controllers() { kube --namespace "$1" get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}'; }

# skydns_field NAMESPACE CONTROLLER PATH
skydns_field() { kube --namespace "$1" get rc "$2" -o jsonpath="{$3}"; }

# skydns_assert_as_specified NAMESPACE VERSION CONTROLLER=IMAGE...
skydns_assert_as_specified() {
  local entry found
  for entry in "${@:3}"; do
    found=$(skydns_field "$1" "${entry%%=*}" '.spec.template.spec.containers[*].image')
    [ "$found" = "${entry#*=}" ] || fail "the image ${entry#*=} in ${entry%%=*}, as in the spec" "${found:-none}"
    found=$(skydns_field "$1" "${entry%%=*}" .spec.selector.version)
    [ "$found" = "$2" ] || fail "the version $2 in the selector of ${entry%%=*}, as in the spec" "${found:-none}"
  done
}

# skydns_assert_rolling_update VERSION
skydns_assert_rolling_update() {
  kubectl rolling-update --help > /dev/null 2>&1 || fail 'a kubectl with rolling-update' 'one without it' "use kubectl $1"
}

# skydns_assert_either NAMESPACE OLD NEW
skydns_assert_either() {
  local names
  names=$(skydns_controllers "$1")
  grep -qxF -e "$2" -e "$3" <<< "$names" || fail "the replication controller $2 or $3" 'neither'
}

# skydns_export NAMESPACE CONTROLLER: prints it without the fields that the API server adds, and would refuse in a new object.
skydns_export() {
  local object
  object=$(kube --namespace "$1" get rc "$2" -o yaml | sed -E -e '/^status:/,$d' -e '/^  (resourceVersion|uid|creationTimestamp|selfLink|generation):/d')
  grep -q '^  name: ' <<< "$object" || fail "the replication controller $2 as YAML" 'an object without a name'
  echo "$object"
}

# skydns_selected_version NAMESPACE SERVICE: an old kubectl fails if a JSONPath names a label that does not exist.
skydns_selected_version() {
  kube --namespace "$1" get svc "$2" -o yaml |
    awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
}

# skydns_back_up NAMESPACE SERVICE CONTROLLER...: saves the controllers that still exist, and the version in the selector of the Service.
skydns_back_up() {
  local name names
  names=$(skydns_controllers "$1")
  for name in "${@:3}"; do
    if grep -qxF -e "$name" <<< "$names"; then save_once "$(record_directory)/rc.$name.yaml" skydns_export "$1" "$name"; fi
  done
  save_once "$(record_directory)/svc.$2.version" skydns_selected_version "$1" "$2"
}

# skydns_select_all_versions NAMESPACE SERVICE
skydns_select_all_versions() {
  local version
  kube --namespace "$1" patch svc "$2" -p '{"spec":{"selector":{"version":null}}}'
  version=$(skydns_selected_version "$1" "$2")
  [ -z "$version" ] || fail "no version in the selector of $2" "$version"
}

# skydns_restore_selector NAMESPACE SERVICE: the rollback of skydns_select_all_versions.
skydns_restore_selector() {
  local backup version
  backup=$(record_directory)/svc.$2.version
  if [ ! -s "$backup" ]; then echo 'no version was removed from the selector'; rm -f "$backup"; return; fi
  version=$(cat "$backup")
  kube --namespace "$1" patch svc "$2" -p '{"spec":{"selector":{"version":"'"$version"'"}}}'
  mark_restored "$backup"
}

# skydns_rolling_update NAMESPACE OLD FILE: without --foreground, an interruption would end only the shell, and kubectl would keep running beside
# the next attempt.
skydns_rolling_update() {
  local names
  names=$(skydns_controllers "$1")
  grep -qxF -e "$2" <<< "$names" || return 0
  cluster_assert_identity "$PLAN_API_SERVER"
  timeout --foreground 600 kubectl --server="$PLAN_API_SERVER" --namespace "$1" rolling-update "$2" -f "steps/$PLAN_STEP/$3" --update-period=10s ||
    fail "a rolling update of $2 within 10 minutes" 'the error above'
}

# skydns_is_ready NAMESPACE CONTROLLER REPLICAS
skydns_is_ready() { [ "$(skydns_field "$1" "$2" .status.readyReplicas)" = "$3" ]; }

# skydns_delete NAMESPACE CONTROLLER
skydns_delete() {
  kube --namespace "$1" scale rc "$2" --replicas=0
  kube --namespace "$1" delete rc "$2"
}

# skydns_replace NAMESPACE OLD FILE NEW REPLICAS: for releases without rolling-update. The old controller is deleted when the new one is ready.
skydns_replace() {
  local names
  names=$(skydns_controllers "$1")
  grep -qxF -e "$2" <<< "$names" || return 0
  kube --namespace "$1" apply -f "steps/$PLAN_STEP/$3"
  wait_until 300 5 skydns_is_ready "$1" "$4" "$5" || fail "$5 Ready pods of $4 within 5 minutes" 'fewer' "$2 stays"
  skydns_delete "$1" "$2"
}

# skydns_pods_run NAMESPACE LABELS REPLICAS
skydns_pods_run() {
  [ "$(kube --namespace "$1" get pods -l "$2" -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -cx Running)" -ge "$3" ]
}

# skydns_assert_rolled NAMESPACE NEW LABELS REPLICAS FLAG MEMBERS: the controller has these etcd members in that flag, and its pods run.
skydns_assert_rolled() {
  local found expected
  expected=$5=$(etcd_urls "$6" "$PLAN_ETCD_CLIENT_PORT")
  found=$(skydns_field "$1" "$2" '.spec.template.spec.containers[0].args')
  [[ $found == *"$expected"* ]] || fail "$expected in the arguments of $2" "$found"
  skydns_pods_run "$1" "$3" "$4" || fail "$4 running pods of $2" 'fewer'
}

# skydns_assert_endpoints NAMESPACE SERVICE
skydns_assert_endpoints() {
  kube --namespace "$1" get endpoints "$2" -o jsonpath='{.subsets[*].addresses[*].ip}' | grep . || fail "endpoints of the Service $2" 'none'
}

# skydns_restore NAMESPACE OLD NEW LABELS REPLICAS: creates the old controller from its backup. The new one is deleted when the old pods run.
skydns_restore() {
  local backup names
  backup=$(record_directory)/rc.$2.yaml
  names=$(skydns_controllers "$1")
  if grep -qxF -e "$3" <<< "$names"; then
    assert_files "$backup"
    grep -qxF -e "$2" <<< "$names" || kube --namespace "$1" create -f "$backup"
    kube --namespace "$1" scale rc "$2" --replicas="$5"
    wait_until 300 5 skydns_pods_run "$1" "$4" "$5" || fail "$5 running pods of $2 within 5 minutes" 'fewer' "$3 stays"
    skydns_delete "$1" "$3"
  fi
  mark_restored "$backup"
}
