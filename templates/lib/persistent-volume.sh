# shellcheck shell=bash disable=SC2016
# The PersistentVolume objects of local volumes, and the pods that mount them. The workstation calls these.

# pv_template: prints the template of kubectl whose output pv_describe reads.
pv_template() {
  # shellcheck disable=SC2016 # a template of kubectl
  printf %s '{{- define "rules"}}{{range .}}{{.key}} {{.operator}}{{range .values}} {{.}}{{end}},{{end}}{{end}}
    {{- range .items}}{{.kind}}|{{.metadata.name}}|
    {{- if eq .kind "Node"}}{{range $key, $value := .metadata.labels}}{{$key}} In {{$value}},{{end}}
    {{- else if eq .kind "PersistentVolumeClaim"}}{{.metadata.namespace}}|{{range .metadata.ownerReferences}}{{.kind}}{{end}}
    {{- else}}{{or .spec.claimRef.namespace ""}}/{{or .spec.claimRef.name ""}}|{{if .metadata.deletionTimestamp}}Terminating{{else}}{{.status.phase}}{{end}}|
      {{- .spec.persistentVolumeReclaimPolicy}}|{{or .spec.csi.driver ""}}|{{or .spec.volumeMode ""}}|
      {{- printf "%q" (or (index (or .metadata.annotations .metadata) "pv.kubernetes.io/provisioned-by") "")}}|
      {{- range .spec.nodeAffinity.required.nodeSelectorTerms}}{{template "rules" .matchExpressions}}{{template "rules" .matchFields}};{{end}}|
      {{- printf "%q" (or .spec.hostPath.path .spec.local.path "")}}
    {{- end}}{{"\n"}}{{end}}'
}

# pv_describe: reads nodes, claims and volumes. Prints `name|claim|phase|policy|node|keys|provisioner|obstacle|path` of each volume. The keys are those
# of its node affinity. A volume can be copied unless it has an obstacle. The static provisioner would offer the copy as a new volume
# (kubernetes-sigs/sig-storage-local-static-provisioner, pkg/discovery).
pv_describe() {
  awk -F '|' '
    function locate(terms,   rules, count, word, names, i, j, found) {
      node = keys = ""; count = split(terms, rules, ",") - 1
      if (terms !~ /^([^ ,;]+ In [^ ,;]+,)+;$/) return
      for (i = 1; i <= count; i++) { split(rules[i], word, " "); keys = keys (i > 1 ? "," : "") word[1] }
      for (j = split(holders[rules[1]], names, " "); j > 0; j--) {
        for (i = count; i > 0 && index(labels[names[j]], "," rules[i] ","); i--);
        if (!i) node = found++ ? "" : names[j]
      }
    }
    $1 == "Node" {
      labels[$2] = ",metadata.name In " $2 "," $3
      for (i = split(labels[$2], list, ","); i > 0; i--) if (list[i] != "") holders[list[i]] = holders[list[i]] " " $2
    }
    $1 == "PersistentVolumeClaim" && $4 == "Pod" { is_ephemeral[$3 "/" $2] = 1 }
    $1 == "PersistentVolume" { volumes[++total] = $0 }
    END {
      for (at = 1; at <= total; at++) {
        $0 = volumes[at]; locate($9); path = $10; gsub(/^"|\/*"$/, "", path); gsub(/\/\/+/, "/", path); provisioner = $8; gsub(/"/, "", provisioner)
        obstacle = $6 != "" ? "a volume of the CSI driver " $6 : $7 == "Block" ? "a block device" : $10 == "\"\"" ? "not a directory of a node" : \
          $8 ~ /^"local-volume-provisioner/ ? "a disk of the static provisioner" : $9 == "" ? "a directory without a node affinity" : \
          NF != 10 || path !~ /^\/[^\\]+$/ || (path "/") ~ /\/[.][.]?\// ? "a directory with an unusual path" : \
          keys == "" ? "a directory whose node affinity has more than one value" : $3 in is_ephemeral ? "an ephemeral volume of a pod" : ""
        print $2 "|" $3 "|" $4 "|" $5 "|" node "|" keys "|" provisioner "|" obstacle "|" path
      }
    }'
}

# pv_list ARGUMENT...: describes the volumes among these objects of `kubectl get`. At least two must be named, so that kubectl prints a list.
pv_list() { kube get "$@" -o go-template="$(pv_template)" | pv_describe || fail 'the nodes and their PersistentVolumes' 'the error above'; }

# pv_names_of_claims NAMESPACE CLAIMS: prints `claim volume` for each.
pv_names_of_claims() {
  local claims found claim volume
  IFS=, read -r -a claims <<< "$2"
  found=$(kube -n "$1" get pvc "${claims[@]}" --no-headers -o custom-columns=NAME:.metadata.name,VOLUME:.spec.volumeName) ||
    fail "the PVCs $2 in the namespace $1" 'the error above'
  for claim in "${claims[@]}"; do
    volume=$(awk -v name="$claim" '$1 == name "" && $2 != "<none>" { print $2 }' <<< "$found")
    [ -n "$volume" ] || fail "a volume that is bound to the PVC $1/$claim" 'none' 'remove it from localVolumes in the spec'
    echo "$claim $volume"
  done
}

# pv_pods_template: prints the template for `pod|node|ready|deleted|workload|owner|traits|claims|namespace`, of pods that have not ended.
pv_pods_template() {
  printf %s '{{range .items}}{{if not (eq .status.phase "Succeeded" "Failed")}}{{.metadata.name}}|{{or .spec.nodeName ""}}|
    {{- range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}|{{or .metadata.deletionTimestamp ""}}||
    {{- range .metadata.ownerReferences}}{{if .controller}}{{.kind}}/{{.name}}{{end}}{{end}}|
    {{- range .spec.tolerations}}{{if and (eq (or .key "*") "*" "node.kubernetes.io/unschedulable") (eq (or .effect "NoSchedule") "NoSchedule")}}
    {{- "tolerates-cordon,"}}{{end}}{{end}}
    {{- range .spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution}}{{if eq .topologyKey "kubernetes.io/hostname"}}
    {{- "one-per-node,"}}{{end}}{{end}}|
    {{- range .spec.volumes}}{{if .persistentVolumeClaim}}{{.persistentVolumeClaim.claimName}},{{end}}{{end}}|{{.metadata.namespace}}{{"\n"}}{{end}}{{end}}'
}

# pv_name_workloads: a filter that fills in the workload of each pod, as workloads_health names it.
pv_name_workloads() {
  awk -F '|' -v OFS='|' 'NF {
    split($6 == "" ? "Pod/" $1 : $6, owner, "/")
    if (owner[1] == "ReplicaSet" && sub(/-[^-]*$/, "", owner[2])) owner[1] = "Deployment"
    $5 = tolower(owner[1]) "/" $9 "/" owner[2]; print
  }'
}

# pv_pods NAMESPACE [CLAIMS]: prints the pods that mount one of the claims. Without claims, all pods.
pv_pods() {
  kube -n "$1" get pods -o go-template="$(pv_pods_template)" | pv_name_workloads |
    awk -F '|' -v claims="${2:-}" '
      { for (i = split($8, list, ",") - 1; i > 0 && !index("," claims ",", "," list[i] ","); i--); }
      i > 0 || claims == ""' || fail "the pods of the namespace $1" 'the error above'
}

# pv_evict NAMESPACE POD: respects disruption budgets. The Eviction of policy/v1 exists since Kubernetes v1.22 (kubernetes.io, "API-initiated Eviction").
pv_evict() {
  local version message
  for version in v1 v1beta1; do
    message=$(printf '{"apiVersion":"policy/%s","kind":"Eviction","metadata":{"namespace":"%s","name":"%s"}}' "$version" "$1" "$2" |
      kube create --raw "/api/v1/namespaces/$1/pods/$2/eviction" -f - 2>&1) && return
    [[ $message == *'no kind'* ]] || break
  done
  echo "the pod $2 is not evicted yet: $message"
}

# pv_affinity NODE KEYS: prints a term of a node affinity that selects the node by these keys.
pv_affinity() {
  local labels key value rules='' fields=''
  labels=$(kube get node "$1" -o go-template='{{range $key, $value := .metadata.labels}}{{$key}} {{$value}}{{"\n"}}{{end}}') || exit
  for key in ${2//,/ }; do
    if [ "$key" = metadata.name ]; then fields='{"key":"metadata.name","operator":"In","values":["'$1'"]}'; continue; fi
    value=$(awk -v key="$key" '$1 == key { print $2 }' <<< "$labels")
    [ -n "$value" ] || fail "the label $key, by which the volume selects its node, on $1" 'none' "set it: kubectl label node $1 $key=VALUE"
    rules+=${rules:+,}'{"key":"'$key'","operator":"In","values":["'$value'"]}'
  done
  echo "{\"matchExpressions\":[$rules],\"matchFields\":[$fields]}"
}

# pv_manifest_for FILE NODE: prints the saved volume for another node. With the UID in its claimRef, the claim binds to it again (Kubernetes,
# pv_controller.go: syncBoundClaim). The first line of the file is that of pv_describe.
pv_manifest_for() {
  local keys term annotations=''
  keys=$(sed -n 1p "$1" | cut -d '|' -f 6)
  term=$(pv_affinity "$2" "$keys")
  if grep -qF '"local.path.provisioner/selected-node":' "$1"; then annotations=',"annotations":{"local.path.provisioner/selected-node":"'$2'"}'; fi
  sed 1d "$1" | kube patch --local -f - --type merge -o json -p '{"status":null,
    "metadata":{"uid":null,"resourceVersion":null,"creationTimestamp":null,"managedFields":null'"$annotations"'},
    "spec":{"persistentVolumeReclaimPolicy":"Retain","nodeAffinity":{"required":{"nodeSelectorTerms":['"$term"']}}}}'
}

# pv_set_policy VOLUME POLICY
pv_set_policy() {
  local found
  found=$(kube patch pv "$1" -p '{"spec":{"persistentVolumeReclaimPolicy":"'"$2"'"}}' -o jsonpath='{.spec.persistentVolumeReclaimPolicy}')
  [ "$found" = "$2" ] || fail "the reclaim policy $2 for the volume $1" "$found"
}

# pv_is_gone VOLUME: removes the finalizers of a volume whose deletion has begun. Before that, Kubernetes would add them again (pv_protection_controller.go).
pv_is_gone() {
  local found
  found=$(kube get pv "$1" --ignore-not-found -o jsonpath='{.metadata.name} {.metadata.deletionTimestamp}') || exit
  [ -n "$found" ] || return 0
  [ -n "${found#* }" ] || fail "the volume $1 to be deleted" 'that it was created again' 'suspend the tool that manages it, and run this step again'
  # The API server deletes the object with this update (k8s.io/apiserver, registry/generic/registry/store.go: ShouldDeleteDuringUpdate).
  found=$(kube patch pv "$1" --type merge -p '{"metadata":{"finalizers":null}}' -o jsonpath='{.metadata.deletionTimestamp}') && [ -n "$found" ]
}

# pv_mark_claims NAMESPACE CLAIMS =VALUE|-: sets or removes an annotation. Kubernetes binds a Lost claim again when the claim changes, and otherwise
# within 15 seconds (pv_controller.go: syncVolume queues no bound claim; --pvclaimbinder-sync-period). So a failure only costs time.
pv_mark_claims() {
  local claims
  IFS=, read -r -a claims <<< "$2"
  kube -n "$1" annotate --overwrite pvc "${claims[@]}" "replank/moved-to$3" > /dev/null || echo "note: the annotation replank/moved-to of $2 is unchanged"
}

# pv_is_bound NAMESPACE CLAIM VOLUME
pv_is_bound() {
  local found
  found=$(kube -n "$1" get "pvc/$2" "pv/$3" -o jsonpath='{.items[*].status.phase}') || exit
  [ "$found" = 'Bound Bound' ]
}
