# shellcheck shell=bash disable=SC2016,SC2034
# What would keep a drain from ending, or be lost with a node. These run on the workstation, and only read.
# Each check is an awk program over records whose fields are separated by `|`: those of the step's file node-changes, and those of the objects.

# workloads_template: defines `object`, which prints kind, namespace, name, labels and selector, and then the fields of that kind. The pods in a page
# have no kind.
workloads_template() {
  printf %s '
    {{- define "map"}}{{range $key, $value := .}}{{$key}}={{$value}},{{end}}{{end}}
    {{- define "rules"}}{{range .}}{{.key}} {{.operator}}{{range .values}} {{.}}{{end}},{{end}}{{end}}
    {{- define "terms"}}{{range .}}{{template "rules" .matchExpressions}}{{template "rules" .matchFields}};{{end}}{{end}}
    {{- define "object"}}{{$kind := or .kind "Pod"}}{{$kind}}|{{or .metadata.namespace ""}}|{{.metadata.name}}|{{template "map" .metadata.labels}}|
    {{- if eq $kind "Node"}}|{{or .spec.unschedulable ""}}|{{.status.allocatable.cpu}}|{{.status.allocatable.memory}}|
      {{- range .spec.taints}}{{.key}}:{{.effect}},{{end}}|{{range $key, $value := .metadata.annotations}}{{$key}},{{end}}
    {{- else if eq $kind "Pod"}}{{template "map" .spec.nodeSelector}}|{{or .spec.nodeName ""}}|{{.status.phase}}|
      {{- if index (or .metadata.annotations .metadata) "kubernetes.io/config.mirror"}}Node {{end}}
      {{- range .metadata.ownerReferences}}{{.kind}} {{.name}} {{end}}|
      {{- template "terms" .spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms}}|
      {{- range .spec.tolerations}}{{or .key "*"}},{{end}}|
      {{- range .spec.containers}}{{or .resources.requests.cpu 0}} {{or .resources.requests.memory 0}},{{end}}|
      {{- range .spec.volumes}}{{$volume := .}}{{range $type, $source := .}}{{if eq $type "hostPath" "emptyDir" "persistentVolumeClaim"}}
      {{- $type}} {{or $source.path $source.claimName $volume.name}},{{end}}{{end}}{{end}}
    {{- else if eq $kind "Service"}}{{template "map" .spec.selector}}|{{.spec.type}}|{{range .status.loadBalancer.ingress}}{{or .ip ""}},{{end}}|
      {{- range .spec.ports}}{{.port}},{{end}}
    {{- else if eq $kind "Job"}}|{{.spec.backoffLimit}}|{{or .status.failed 0}}|
      {{- range .spec.podFailurePolicy.rules}}{{if eq .action "Ignore"}}{{range .onPodConditions}}{{.type}},{{end}}{{end}}{{end}}
    {{- else if eq $kind "PodDisruptionBudget"}}{{template "map" .spec.selector.matchLabels}}{{template "rules" .spec.selector.matchExpressions}}|
      {{- or .status.disruptionsAllowed 0}}|{{or .status.expectedPods 0}}|{{or .status.desiredHealthy 0}}
    {{- else if eq $kind "PersistentVolume"}}{{template "terms" .spec.nodeAffinity.required.nodeSelectorTerms}}|
      {{- or .spec.claimRef.namespace ""}}/{{or .spec.claimRef.name ""}}|{{or .spec.hostPath.path .spec.local.path ""}}
    {{- else}}|{{range .webhooks}}{{.failurePolicy}} {{.clientConfig.service.namespace}}/{{.clientConfig.service.name}}
      {{- range .rules}}{{range .resources}} {{.}}{{end}}{{end}},{{end}}
    {{- end}}{{"\n"}}{{end}}'
}

# workloads_list KINDS: prints their records.
workloads_list() { kube_list "$1" -A -o go-template="$(workloads_template)"'{{range .items}}{{template "object" .}}{{end}}'; }

# workloads_objects KINDS: the same for kinds that include nodes.
workloads_objects() { workloads_list "$1" | awk '/^Node[|]/ { found = 1 } { print } END { exit !found }' || fail "the $1" 'an error, or no node'; }

# workloads_new_nodes: prints the machines that join as Node records. The first ten are measured, and the others count like the tenth.
# A successor is not at its address yet.
workloads_new_nodes() {
  local name row labels taints annotations size='1000 1000000000' count=0
  while IFS='|' read -r _ name row labels taints annotations; do
    PLAN_MACHINES["$name"]=$row
    if [ "$((count += 1))" -le 10 ] && ! size=$(on_machine "$name" machine_size 2> /dev/null); then
      size='1000 1000000000'
      if grep -qs "^$name " "steps/$PLAN_STEP/machines"; then echo "unmeasured|$name"; fi
    fi
    echo "Node||$name|${labels}kubernetes.io/hostname=$name,|new||${size% *}|${size#* }Ki|$taints|$annotations"
  done < <(grep '^joins|' "steps/$PLAN_STEP/node-changes" || true)
}

# workloads_query PROGRAM: runs it after the rules that read nodes and pods from RECORDS. A pod `moves` if a drain evicts it. New nodes get the
# labels that every kubelet sets.
workloads_query() {
  awk -F '|' '
    function matches(selector, labels,   rules, word, i, j, is_in) {
      for (i = split(selector, rules, ",") - 1; i > 0; i--) {
        if (rules[i] !~ / /) { if (!index(labels, "," rules[i] ",")) return 0; continue }
        is_in = 0
        for (j = split(rules[i], word, " "); j > 2; j--) if (index(labels, "," word[1] "=" word[j] ",")) is_in = 1
        if (word[2] ~ /Exist/) is_in = index(labels, "," word[1] "=") > 0
        if (word[2] !~ /^(Gt|Lt)$/ && is_in == (word[2] ~ /Not/)) return 0
      }
      return 1
    }
    function matches_any(terms, labels,   list, i) {
      for (i = split(terms, list, ";") - 1; i > 0; i--) if (matches(list[i], labels)) return 1
      return terms == ""
    }
    $1 == "drained" { drained[$2] = 1 }
    $1 == "leaves" { away[$2] = leaves[$2] = 1 }
    $1 == "closes" { away[$2] = 1 }
    $1 == "opens" { opens[$2] = 1 }
    $1 == "Node" {
      if (!nodes) for (i = split($4, list, ","); i > 0; i--) if (list[i] ~ /kubernetes[.]io\/(os|arch|instance-type)=/) usual = usual list[i] ","
      node[++nodes] = $3; node_labels[$3] = "," $4 "metadata.name=" $3 "," ($5 == "new" ? usual : ""); taints[$3] = $9
      if ($6 == "true" && !($3 in drained)) away[$3] = 1
      if ($9 ~ /node[.]kubernetes[.]io\/unreachable:/) down[$3] = 1
    }
    $1 == "Pod" && $7 != "Succeeded" && $7 != "Failed" {
      pod = ++pods; in_namespace[$2] = in_namespace[$2] " " pod; pod_labels[pod] = "," $4; host[pod] = $6
      split($8, owner, " "); if (owner[1] == "ReplicaSet") sub(/-[^-]*$/, "", owner[2])
      workload[pod] = $2 "/" ($8 == "" ? $3 : owner[2]); moves[pod] = $6 in drained && owner[1] != "DaemonSet" && owner[1] != "Node"
    }
    $1 == "Pod" { is_live = $7 != "Succeeded" && $7 != "Failed" }'"$1" <<< "$RECORDS"
}

# workloads_bound_volumes: prints name, claim and node of each PersistentVolume whose data is on a node that is drained or leaves. The check and the
# steps both use it. A volume that its affinity allows on a node that stays is replicated, unless it has a path on the nodes that it names. An
# affinity to a zone binds only a volume with such a path. The labels of a deleted node are unknown, so its name counts.
workloads_bound_volumes() {
  workloads_query '
    function is_named(terms, name,   rules, i) {
      for (i = split(terms, rules, /[,;]/); i > 0; i--) if (rules[i] ~ /^[^ ]* In / && index(rules[i] " ", " " name " ")) return 1
    }
    $1 == "drained" || $1 == "leaves" { going[$2] = 1 }
    $1 == "recreated" { recreated[$2] = 1 }
    $1 == "PersistentVolume" && !($6 in recreated) && ($5 ~ /(hostname|node|name) In / || $5 != "" && $7 != "") {
      bound = named = ""; others = 0
      for (name in going) {
        if (name in node_labels ? !matches_any($5, node_labels[name]) : !is_named($5, name)) continue
        bound = name; if (is_named($5, name)) named = name
      }
      for (i = 1; bound != "" && i <= nodes && !others; i++) others = !(node[i] in going) && matches_any($5, node_labels[node[i]])
      if (bound != "" && !others) print $3, $6, bound; else if (named != "" && $7 != "") print $3, $6, named
    }'
}

# workloads_check_drains: Longhorn and Rook release their own budgets when a node is cordoned and the data is safe. A pod on a failed node is
# replaced when the plan has deleted that node, which it does before any drain.
workloads_check_drains() {
  workloads_query '
    $1 == "Pod" && is_live && moves[pod] && $8 == "" {
      print "problem bare-pod/" workload[pod], "this pod on " $6 " has no controller, so the drain refuses it; delete it, or give it a controller"
    }
    $1 == "PodDisruptionBudget" && ($5 != "" || $7 > 0) && $3 !~ /^(instance-manager-|rook-ceph-)/ {
      failed = ""
      for (i = split(in_namespace[$2], list, " "); i > 0; i--) if (host[p = list[i]] in down && matches($5, pod_labels[p])) failed = host[p]
      for (i = split(in_namespace[$2], list, " "); i > 0; i--) if (moves[p = list[i]] && matches($5, pod_labels[p])) {
        if ($6 == 0 && failed != "" && $7 > $8) print "note budget/" $2 "/" $3, "the drain of " host[p] " waits until its pod on " failed " has been replaced"
        else if ($6 == 0) print "problem budget/" $2 "/" $3, "it allows no disruption, so the drain of " host[p] " cannot end; add a replica, or relax it"
        if (p in budget) print "problem budgets/" workload[p], "both " budget[p] " and " $3 " select its pods, which cannot be evicted then; delete one"
        budget[p] = $3
      }
    }'
}

# workloads_check_jobs: an evicted pod counts as a failure of its Job (kubernetes.io, "Handling retriable and non-retriable pod failures").
workloads_check_jobs() {
  workloads_query '
    $1 == "Pod" && is_live && moves[pod] && owner[1] == "Job" { runs_on[workload[pod]] = $6 }
    $1 == "Job" && ($2 "/" $3) in runs_on && $6 ~ /^[0-9]+$/ && $7 >= $6 && $8 !~ /DisruptionTarget/ {
      print "problem job/" $2 "/" $3, "it has no retry left (backoffLimit " $6 "), so the drain of " runs_on[$2 "/" $3] " makes it fail;",
        "wait until it has ended"
    }'
}

# workloads_check_service_addresses: with ServiceLB of k3s, the addresses of a LoadBalancer Service are those of the nodes. It may also respond at the
# address in front of the API, which stays.
workloads_check_service_addresses() {
  local front name port staying going found
  front=$(sed -n 's/^front|//p' <<< "$RECORDS")
  found=$(workloads_query '
    $1 ~ /^(leaves|moves)$/ && $3 != "" { freed[$3] = $2 }
    $1 == "Service" {
      going = ""; staying = 0
      for (i = 1; i < split($7, list, ","); i++) if (list[i] in freed) going = going (going == "" ? "" : ", ") list[i]; else staying++
      if (going != "") print "service-address/" $2 "/" $3, $8 + 0, staying, going
    }')
  while read -r name port staying going; do
    [ -n "$name" ] || continue
    if [ "$staying" != 0 ]; then
      echo "note $name it loses the addresses $going, which belong to nodes; point DNS records and port forwards to a node that stays or joins"
    elif [ -n "$front" ] && tcp_connects "$front" "$port" 2> /dev/null; then
      echo "note $name it loses the addresses $going, which belong to nodes; clients must use $front, where it responds too"
    else
      echo "problem $name it loses all its addresses, $going, which belong to nodes; point DNS records and port forwards to a node that joins"
    fi
  done <<< "$found"
}

# workloads_check_data: on the disks of drained nodes. The spec may declare claims that the plan recreates.
workloads_check_data() {
  workloads_query '
    $1 == "recreated" { recreated[$2] = 1 }
    $1 == "Pod" && is_live && moves[pod] {
      for (i = split($12, list, ",") - 1; i > 0; i--) {
        type = value = list[i]; sub(/ .*/, "", type); sub(/^[^ ]* /, "", value)
        if (type == "persistentVolumeClaim") used_on[$2 "/" value] = $6
        if (type == "hostPath" && value !~ /^\/(proc|sys|dev|run|var\/run|var\/log|lib\/modules|etc\/(ssl|pki|localtime)|usr\/share)(\/|$)/)
          print "note host-path/" workload[pod], "it uses " value " of " $6 ", which does not move with the pod; copy the data if it is needed"
        if (type == "emptyDir" && owner[1] == "StatefulSet") print "note empty-dir/" workload[pod], "the drain deletes its volume " value
      }
    }
    $1 == "PersistentVolume" && !($6 in recreated) && $5 == "" && $7 != "" && $6 in used_on {
      print "note host-path/" $6, "the volume is " $7 " of " used_on[$6] ", and is empty on another node"
    }'
  workloads_bound_volumes |
    awk '{ print "problem local-volume/" ($2 == "/" ? $1 : $2),
      "its data is on " $3 "; declare it in the spec under localVolumes, to copy it, or under storage" }'
}

# workloads_check_placement: puts each pod that moves on the next node that fits its selectors, its tolerations and its requests.
workloads_check_placement() {
  workloads_query '
    function amount(text,   unit, power) {
      unit = text; sub(/^[0-9.e+]*/, "", unit)
      if (unit == "m" || unit == "") return text * (unit == "m" ? 0.001 : 1)
      for (power = index("KMGTP", toupper(substr(unit, 1, 1))); power > 0; power--) text *= unit ~ /i/ ? 1024 : 1000
      return text
    }
    function is_allowed(p, name,   list, i, key) {
      if (p in follows && name != follows[p]) return 0
      if (name in away || name == host[p] || !matches(selector[p], node_labels[name]) || !matches_any(terms[p], node_labels[name])) return 0
      for (i = split(taints[name], list, ",") - 1; i > 0; i--) if (list[i] ~ /:No(Schedule|Execute)$/) {
        key = list[i]; sub(/[=:].*/, "", key)
        if (!index(tolerated[p], "," key ",") && !index(tolerated[p], ",*,") && !(name in opens && key ~ /^node-role/) && key !~ /unschedulable$/) return 0
      }
      return 1
    }
    $1 == "unmeasured" { print "problem size/" $2, "expected the processors and memory of " $2 ", found no response; check again when ssh works" }
    $1 == "copied" { copied_to[$2] = $3 }
    $1 == "Node" { cpu[$3] = amount($7); memory[$3] = amount($8) }
    $1 == "Pod" && is_live {
      selector[pod] = $5; terms[pod] = $9; tolerated[pod] = "," $10
      for (i = split($11, list, ",") - 1; i > 0; i--) { split(list[i], part, " "); pod_cpu[pod] += amount(part[1]); pod_memory[pod] += amount(part[2]) }
      for (i = split($12, list, ",") - 1; i > 0; i--)
        if (sub(/^persistentVolumeClaim /, $2 "/", list[i]) && list[i] in copied_to) follows[pod] = copied_to[list[i]]
      used_cpu[$6] += pod_cpu[pod]; used_memory[$6] += pod_memory[pod]
    }
    END {
      for (p = 1; p <= pods; p++) if (moves[p]) {
        if (workload[p] ~ /\/rook-ceph-osd-[0-9]/ && selector[p] ~ /hostname=/) print "problem ceph-osd/" host[p], "it has an OSD of Ceph on a local disk; " \
          "remove the OSD first (rook.io, \"Ceph OSD Management\"), or accept this finding if the disk returns with the machine"
        if (workload[p] ~ /\/rook-ceph-(osd|mon|crashcollector|exporter)-/ && selector[p] ~ /hostname=/) continue
        allowed = fits = 0
        for (i = 0; i < nodes && !fits; i++) if (is_allowed(p, name = node[at = at % nodes + 1])) {
          allowed = 1; fits = (!pod_cpu[p] || used_cpu[name] + pod_cpu[p] <= cpu[name]) && (!pod_memory[p] || used_memory[name] + pod_memory[p] <= memory[name])
        }
        if (fits && host[p] in away) { used_cpu[name] += pod_cpu[p]; used_memory[name] += pod_memory[p] }
        if (p in follows && !fits) print "problem " (allowed ? "capacity/" : "pinned/") workload[p], "its volume is copied to " follows[p] ", where its " \
          (allowed ? "requests do not fit" : "selectors and tolerations do not allow it") "; change them, or choose another node with `to` in localVolumes"
        else if (!allowed) print "problem pinned/" workload[p], "its selectors and tolerations allow no other node than " host[p] \
          " that stays; change them, or give a new machine the label under node in the spec"
        else if (!fits) print "problem capacity/" workload[p], "no node that stays has room for its requests of " pod_cpu[p] " CPU and " \
          int(pod_memory[p] / 1048576) " MiB; add a node, or lower the requests"
      }
    }'
}

# workloads_check_single_nodes: without the pod of a webhook for pods, its replacement may not be admitted.
workloads_check_single_nodes() {
  workloads_query '
    $1 ~ /WebhookConfiguration$/ {
      for (i = split($6, list, ","); i > 0; i--) if (split(list[i], part, " ") > 2 && part[1] == "Fail") {
        webhook[part[2]] = $3; if (list[i] ~ / (pods|[*])( |$)/) admits_pods[part[2]] = 1
      }
    }
    $1 == "Service" && $5 != "" { services[$2 "/" $3] = $5; if ($6 == "LoadBalancer" || $3 ~ /^(kube-dns|coredns)$|ingress/) is_shared[$2 "/" $3] = 1 }
    END {
      for (name in services) if (name in webhook || name in is_shared) {
        only = ""; split(name, part, "/")
        for (i = split(in_namespace[part[1]], list, " "); i > 0; i--) if (matches(services[name], pod_labels[p = list[i]]))
          if (host[p] != "" && !(host[p] in down)) only = only == "" || only == host[p] ? host[p] : "several nodes"
        if (only in drained) print (name in admits_pods ? "problem" : "note"), "single-node/" name, "all its pods are on " only ", so the drain interrupts " \
          (name in webhook ? "the webhook " webhook[name] ", without which the API refuses changes" : "it") "; run a replica on another node"
      }
    }'
}

# workloads_check_node_metadata: labels, taints and annotations that no remaining node has, or that a node loses when it joins again. Kubernetes and
# the pod network set some themselves.
workloads_check_node_metadata() {
  workloads_query '
    function has_key(record, kind, key,   field, text) {
      split(record, field, "|"); text = "," field[kind == "label" ? 3 : kind == "taint" ? 4 : 5]
      return index(field[6], kind) || index(text, "," key "=") || index(text, "," key ":") || index(text, "," key ",")
    }
    function collect(kind, text, automatic,   list, i, key) {
      for (i = split(text, list, ","); i > 0; i--) if (list[i] != "" && list[i] !~ automatic) {
        key = list[i]; sub(/[=:].*/, "", key)
        if ($3 in given && key !~ /^node-role[.]kubernetes[.]io\/(control-plane|master|etcd)$/ && !has_key(given[$3], kind, key))
          print "note", "node-" kind "/" $3 "/" key, $3 " loses " list[i] " when it joins again; to keep it, write it under node of that machine in the spec"
        key = kind "/" key
        if ($3 in leaves) { lost[key] = list[i]; holder[key] = $3 } else stays[key] = 1
      }
    }
    $1 == "rejoins" { given[$2] = $0 }
    $1 == "Node" {
      collect("label", $4, "kubernetes[.]io/(os|arch|instance-type|hostname|exclude-from-external-load-balancers)=|k3s[.]io/")
      collect("taint", $9, "^node(-role)?[.]kubernetes[.]io/")
      collect("annotation", $10, "(kubernetes[.]io|k8s[.]io|k3s[.]io|cattle[.]io|coreos[.]com|cilium[.]io)/|projectcalico[.]org/(IPv|Interfaces)")
    }
    END {
      for (key in lost) if (!(key in stays)) print "note", key, "only leaving nodes such as " holder[key] " have " lost[key] \
        "; to keep it, write it under node of a new machine in the spec"
    }' | sort
}

# workloads_check_storage: Longhorn holds a drain while the node has the last replica of a volume (node-drain-policy).
workloads_check_storage() {
  local health replicas
  health=$(workloads_health)
  awk '$1 ~ /^(volume|cephcluster)\// && $1 !~ /\/.*\/.*\/copies$/ && $2 {
    print "problem degraded/" $1, "it is " $3 ", and each removal takes a copy away; repair it first"
  }' <<< "$health"
  grep -q '^volume/' <<< "$health" || return 0
  replicas=$(workloads_replicas)
  RECORDS+=$'\n'$replicas
  workloads_query '
    $1 == "Replica" && $4 == "" { only[$2] = only[$2] == "" || only[$2] == $3 ? $3 : "several nodes" }
    $1 == "Replica" && $4 == "" && $3 in drained { going[$2] = $3 }
    $1 == "Volume" && $4 == "detached" { detached[$2] = 1 }
    END {
      for (name in only) if (only[name] in drained) print "problem last-replica/" name, "its only replica is on " only[name] "; add one on another node"
      for (name in detached) if (name in going) print "problem detached-volume/" name, "it has a replica on " going[name] \
        ", which Longhorn does not rebuild while the volume is detached; attach it, or enable offline-replica-rebuilding and accept this finding"
    }'
}

# workloads_findings
workloads_findings() {
  local RECORDS metadata kinds=jobs,services,persistentvolumes,poddisruptionbudgets,validatingwebhookconfigurations,mutatingwebhookconfigurations
  RECORDS=$(
    grep -v '^#' "steps/$PLAN_STEP/node-changes"
    workloads_objects nodes
    pods_list 'pods?' '{{template "object" .}}' "$(workloads_template)"
    workloads_list "$kinds" || fail "the $kinds" 'the error above'
    workloads_new_nodes
  )
  metadata=$(workloads_check_node_metadata)
  workloads_check_drains
  workloads_check_jobs
  workloads_check_data
  workloads_check_service_addresses
  workloads_check_placement
  workloads_check_single_nodes
  workloads_check_storage
  echo "$metadata"
  references_check "$(sed -n 's|^note label/\([^ ]*/[^ ]*\).*|\1|p' <<< "$metadata")"
}

# workloads_check
workloads_check() { workloads_findings | report_findings; }
