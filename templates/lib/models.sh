# shellcheck shell=bash
# The model of a machine that joins: itself, the machine that it replaces, or another one of its role. lower/shared/models.rs writes the list.
# A model is read from the machine, or from the record once it has been reset. The workstation calls these.

# models_entry KIND NAME: prints the rest of that line of the list.
models_entry() { awk -v kind="$1" -v name="$2" '$1 == kind && $2 == name { sub(/^[^ ]* [^ ]* /, ""); print; exit }' steps/10-prepare/workstation/models; }

# models_add_row NAME
models_add_row() { if [ -z "${PLAN_MACHINES[$1]:-}" ]; then PLAN_MACHINES["$1"]=$(models_entry row "$1"); fi; }

# models_unfinished_save NAME ROLE: prints the facts that an unfinished run in this cluster has saved. In a plan of `replank continue`, a machine that
# has left to be rebuilt is a new one, and one that was replaced is no part of the source.
models_unfinished_save() {
  local record file uid=''
  record=$(record_directory)
  for file in "${record%/*}"/*/configuration/"$1".facts; do
    if [ -e "${file%/*/*}/finished" ] || ! grep -qsx "role $2" "$file"; then continue; fi
    [ -n "$uid" ] || uid=$(cluster_uid "$PLAN_API_SERVER") || exit
    if grep -qsxF "$uid" "${file%/*/*}/cluster-uid"; then echo "$file"; fi
  done | sed -n '$p'
}

# model_select NAME ROLE SERVER: sets MODEL, its MODEL_FACTS, and MODEL_ARCHIVE if it has been reset. The first worker of a cluster gets from SERVER only
# what the settings of workers name, and the registry configuration.
model_select() {
  local saved='' earlier role=$2
  MODEL=$(models_entry model "$1") earlier=$(models_entry replaced "$1")
  earlier=${earlier:-$1}
  if [ "$MODEL" != "$1" ]; then saved=$(models_unfinished_save "$earlier" "$2"); fi
  if [ -n "$saved" ]; then
    MODEL=$earlier
  elif [ -z "$MODEL" ]; then
    MODEL=$3 role=${2/#worker/first-worker}
  elif grep -qsx "$(record_plan)" "$(record_directory)/run"; then
    saved=$(configuration_file "$MODEL" facts)
  fi
  if [ -e "$saved" ]; then
    MODEL_FACTS=$(cat "$saved") MODEL_ARCHIVE=${saved%facts}tar.gz
  else
    models_add_row "$MODEL"
    MODEL_FACTS=$(remembered 120 "$PLAN_STEP.$MODEL.$role" configuration_facts "$MODEL" "$role") MODEL_ARCHIVE=''
  fi
  grep -qx "role $role" <<< "$MODEL_FACTS" || fail "the configuration of $MODEL, the model of $1" 'a machine that has been reset, and no archive of it' \
    "copy the directory $(record_directory)/configuration from the workstation that has run the earlier steps"
}

# model_fact KIND: after model_select. Prints the values of these facts.
model_fact() { sed -n "s/^$1 //p" <<< "$MODEL_FACTS"; }

# model_read PATH: after model_select. The tar of macOS takes every name as a pattern.
model_read() {
  if [ -z "$MODEL_ARCHIVE" ]; then on_machine "$MODEL" cat "$1"; return; fi
  case $(tar --version) in
    *GNU*) tar -xzOf "$MODEL_ARCHIVE" --no-unquote --no-wildcards "${1#/}" ;;
    *) tar -xzOf "$MODEL_ARCHIVE" "$(printf %s "${1#/}" | sed 's/[][*?\\]/\\&/g')" ;;
  esac
}

# model_missing_metadata label|taint NAME: after model_select. Prints those that users have set on the model, and whose key the node lacks.
# shellcheck disable=SC2016 # a template of kubectl
model_missing_metadata() {
  local own
  own=$(kube get node "$2" -o go-template='{{range $key, $_ := .metadata.labels}}label {{$key}}{{"\n"}}{{end}}
    {{- range .spec.taints}}taint {{.key}}{{"\n"}}{{end}}' | grep .) || fail "the labels of $2" 'none'
  awk -v kind="$1" 'list == "own" { own[$1, $2] = 1; next }
    { key = $2; sub(/=.*/, "", key) }
    key ~ /^(node|(beta|feature[.]node)[.])[.]?kubernetes[.]io\/|^node-role.*\/(control-plane|master|etcd)$|(^|[.])(k3s|kube-vip|cilium)[.]io\// { next }
    $1 == kind && !((kind, key) in own) && key !~ /^node[.]cloudprovider|^nvidia[.]com\/(cuda|gpu[.]|mig)/ { sub(/=:/, ":"); print $2 }' \
    list=own <(echo "$own") list=model - <<< "$MODEL_FACTS"
}

# model_apply_metadata NAME ROLE SERVER: a node that joins again gets its labels and taints back. kubeadm excludes every control plane from load
# balancers, and MetalLB then announces no address from it (v0.16.1, speaker/layer2_controller.go), so that label follows the model.
model_apply_metadata() {
  local kind entry entries label=node.kubernetes.io/exclude-from-external-load-balancers
  model_select "$@"
  if [ "$2" != worker ] && grep -q '^label ' <<< "$MODEL_FACTS" && ! grep -q "^label $label=" <<< "$MODEL_FACTS"; then kube label nodes "$1" "$label-"; fi
  [ "$MODEL" = "$1" ] || return 0
  for kind in taint label; do
    entries=$(model_missing_metadata "$kind" "$1")
    for entry in $entries; do node_set "$kind" "$1" "$entry"; done
  done
}
