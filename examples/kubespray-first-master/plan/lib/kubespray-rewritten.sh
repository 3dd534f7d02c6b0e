# shellcheck shell=bash
# Finds settings that kubespray would overwrite in the DNS of the cluster and in containerd. The workstation calls these.

# dns_configmap NAME JSONPATH: prints nothing if there is no such ConfigMap.
dns_configmap() { kube -n kube-system get configmap "$1" --ignore-not-found -o jsonpath="$2"; }

# dns_assert_as_applied CONFIGMAP...: kubespray writes them with `kubectl apply`, which records the applied text in an annotation.
dns_assert_as_applied() {
  local name found applied difference changed=''
  for name in "$@"; do
    found=$(dns_configmap "$name" '{.data.Corefile}')
    if [ -z "$found" ]; then continue; fi
    applied=$(dns_configmap "$name" '{.metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration}')
    if [ -n "$applied" ]; then applied=$(kube create --dry-run=client -o jsonpath='{.data.Corefile}' -f - <<< "$applied"); fi
    if difference=$(diff -bB <(printf '%s\n' "$applied") <(printf '%s\n' "$found")); then continue; fi
    printf 'ConfigMap %s in kube-system (< as it was applied, > as it is):\n%s\n' "$name" "$difference" >&2
    changed+=" $name"
  done
  [ -z "$changed" ] || fail 'the DNS configuration as it was applied' "the changes above in$changed"
}

# dns_back_up CONFIGMAP...
dns_back_up() {
  local name
  for name in "$@"; do save_once "$(operation_record "$name.Corefile")" dns_configmap "$name" '{.data.Corefile}'; done
}

# containerd_names: on a machine. Prints its registries, without ports, and its runtimes, each before the name of the machine. In certs.d, kubespray
# writes only the registries of its variables, and docker.io by default (`containerd_registries_mirrors`); others stay.
containerd_names() {
  local file
  for file in /etc/containerd/config.toml /etc/containerd/certs.d/docker.io/hosts.toml; do
    if [ -e "$file" ]; then cat "$file"; fi
  done | awk -v host="$THIS_HOST" '
    function emit(name) { sub(/:[0-9]*$/, "", name); if (name != "") print name, host }
    /^ *#/ { next }
    {
      for (rest = $0; match(rest, /https?:\/\/[^\/"\047]+/); rest = substr(rest, RSTART + RLENGTH)) {
        name = substr(rest, RSTART, RLENGTH); sub(/^https?:\/\//, "", name); emit(name)
      }
    }
    match($0, /registry\.(mirrors|configs)\.["\047][^"\047]+/) { name = substr($0, RSTART, RLENGTH); sub(/^[^"\047]*["\047]/, "", name); emit(name) }
    match($0, /containerd\.runtimes\.["\047]?[A-Za-z0-9_-]+/) { name = substr($0, RSTART, RLENGTH); sub(/.*\.["\047]?/, "", name); emit(name) }' | sort -u
}

# containerd_assert_settings_kept: the variables contain the registries and runtimes of all machines of this step, except kubespray's defaults.
# Variables that refer to others are not evaluated, so with those it only warns.
containerd_assert_settings_kept() {
  local variables found name machine lost=''
  variables=$("${PLAN_RUNNER}_variables")
  found=$(for_each_machine "steps/$PLAN_STEP/machines" on_machine containerd_names)
  while read -r name machine; do
    case $name in '' | docker.io | registry-1.docker.io | runc | kata-qemu | runsc) continue ;; esac
    grep -qF -- "$name" <<< "$variables" || lost+=", $name on $machine"
  done <<< "$found"
  [ -n "$lost" ] || return 0
  awk '/^[^ #-]/ { on = /^containerd_/ } on && /[{][{]/ { found = 1 } END { exit !found }' <<< "$variables" ||
    fail 'only registries and runtimes of the variables in containerd' "${lost#, }"
  echo "the variables of containerd refer to other variables; check by hand that they contain ${lost#, }" >&2
}

# containerd_save_configuration: on a machine.
containerd_save_configuration() { if [ -e /etc/containerd ]; then save_once "$(backup_directory)/containerd.tar.gz" archive_paths /etc/containerd; fi; }

# containerd_back_up: on all machines of this step.
containerd_back_up() { for_each_machine "steps/$PLAN_STEP/machines" on_machine containerd_save_configuration; }
