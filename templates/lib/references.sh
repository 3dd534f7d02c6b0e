# shellcheck shell=bash disable=SC2016
# Objects in the cluster that name a machine, an address or a label that leaves. `run.sh check` calls these on the workstation.

# references_objects: prints the name and the content of each object, except those that Kubernetes and the pod network keep current. An API group
# that is down makes kubectl fail after it has printed the others.
references_objects() {
  local kinds own='nodes|pods|events|leases|endpointslices|replicasets|controllerrevisions|jobs|csinodes|volumeattachments|certificatesigningrequests'
  own+='|componentstatuses|secrets|customresourcedefinitions|addons|etcdsnapshotfiles|cilium(nodes|endpoints|identities)|ipam.*|blockaffinities'
  kinds=$({ kube api-resources --verbs=list -o name 2> /dev/null || true; } | grep -vE "^($own)([.]|\$)|[.](metrics[.]k8s|longhorn)[.]io\$" | paste -sd , -)
  kube get "$kinds" -A -o jsonpath='{range .items[*]}{.kind}/{.metadata.namespace}/{.metadata.name} {.spec} {.data} {.subsets} {.webhooks}{"\n"}{end}' \
    2> /dev/null || echo 'unreadable'
  kube get secrets -A --field-selector=type=Opaque -o go-template='{{range .items}}Secret/{{.metadata.namespace}}/{{.metadata.name}}
    {{- range .data}} {{printf "%q" (base64decode .)}}{{end}}{{"\n"}}{{end}}' 2> /dev/null || echo 'unreadable'
}

# references_check LABELS: prints findings, and never the content of an object. An address must be settled; a name may be used for something else.
references_check() {
  references_objects | labels=$1 awk -v file="steps/$PLAN_STEP/node-changes" '
    function add(word, text, severity) { meaning[word] = text; level[word] = severity; if (word ~ /[:\/]/) long[word] = 1 }
    function consider(word) { if (word in meaning && level[found] != "problem") found = word }
    BEGIN {
      while ((getline line < file) > 0) {
        split(line, field, "|")
        if (field[1] == "leaves") add(field[2], "the machine " field[2], "note")
        if (field[1] ~ /^(leaves|moves)$/ && field[3] != "") add(field[3], field[3] ", the address of " field[2], "problem")
        if (field[1] == "endpoint") add(field[2], field[2] ", the former endpoint of the API", "note")
        if (field[1] == "updated") updated[field[2]] = 1
      }
      for (i = split(ENVIRON["labels"], list, "\n"); i > 0; i--) add(list[i], "the label " list[i], "note")
    }
    $0 == "unreadable" { print "problem reference-scan some kinds of objects could not be read; repair the APIService or webhook that is down"; next }
    { split($1, name, "/"); found = "" }
    (name[2] "/" name[3]) in updated || name[3] in meaning || name[1] == "Endpoints" && /targetRef/ || $1 ~ /^HostEndpoint.*-auto-hep$/ { next }
    {
      text = substr($0, length($1) + 1); gsub(/\\[nrt]/, " ", text)
      for (word in long) if (index(text, word) && substr(text, index(text, word) + length(word), 1) !~ /[A-Za-z0-9]/) consider(word)
      for (i = split(text, words, /[^A-Za-z0-9._-]+/); i > 0; i--) { consider(words[i]); if (sub(/[.][a-z].*/, "", words[i])) consider(words[i]) }
      if (found == "" || name[1] == "PersistentVolume" && level[found] == "note") next
      sub(/\/\//, "/", $1); print level[found], "reference/" tolower($1), "it contains " meaning[found] ", which leaves; update it"
    }'
}

# references_api_users NAME: prints a finding for each workload that is configured with the API server of this machine, which may keep its address.
# Cilium's `k8sServiceHost` is a variable of its pods, and Calico has a ConfigMap for it.
references_api_users() {
  local workloads endpoint name='{.kind}/{.metadata.namespace}/{.metadata.name}'
  local variable='{.spec.template.spec.containers[*].env[?(@.name=="KUBERNETES_SERVICE_HOST")].value}'
  workloads=$(kube_list daemonsets,deployments -A -o jsonpath="{range .items[*]}$name $variable{\"\\n\"}{end}") || fail 'the workloads' 'the error above'
  endpoint=$(kube_list configmaps -A --field-selector=metadata.name=kubernetes-services-endpoint \
    -o jsonpath="{range .items[*]}$name {.data.KUBERNETES_SERVICE_HOST}{\"\\n\"}{end}") || fail 'the ConfigMaps' 'the error above'
  awk -v name="$1" -v address="$(machine_address "$1")" '
    { for (i = 2; i <= NF; i++) if ($i == address || $i == name || index($i, name ".") == 1) {
      print "problem api-address/" tolower($1), "its KUBERNETES_SERVICE_HOST is " $i ", where the API server stops; set it to an endpoint that stays"
    } }' <<< "$workloads"$'\n'"$endpoint"
}

# references_assert_api_unused NAME
references_assert_api_unused() { findings_are_cleared references_api_users "$1"; }
