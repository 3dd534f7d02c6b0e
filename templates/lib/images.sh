# shellcheck shell=bash disable=SC2016,SC2034
# Which container images a machine that joins needs, and whether it can get them. No image is pulled. Its source is the running node in its line
# `joins NAME ROLE SOURCE DISK` of the list of models; SERVER takes the place of `-`.

# images_in_full: adds the default registry and tag to the first word of each line. A runtime stores NAME:TAG@DIGEST without the tag.
images_in_full() {
  awk 'NF {
    if ($1 !~ /\//) $1 = "library/" $1
    if ($1 !~ /^([^\/]*[.:][^\/]*|localhost)\//) $1 = "docker.io/" $1
    if ($1 ~ /^docker[.]io\/[^\/]*$/) sub(/\//, "/library/", $1)
    if ($1 ~ /@/) sub(/:[^\/@]*@/, "@", $1); else if ($1 !~ /:[^\/]*$/) $1 = $1 ":latest"
    print
  }'
}

# images_in_use: prints image, pull policy, node and kind of owner for the containers of all pods that have not ended.
# shellcheck disable=SC2016 # a template of kubectl
images_in_use() {
  local container='{{.image}} {{.imagePullPolicy}} {{or $pod.spec.nodeName "<none>"}} {{with $pod.metadata.ownerReferences}}{{(index . 0).kind}}
    {{- else}}<none>{{end}}{{"\n"}}{{end}}'
  pods_list 'pods?fieldSelector=status.phase!%3DSucceeded,status.phase!%3DFailed' \
    "{{\$pod := .}}{{range .spec.containers}}$container{{range .spec.initContainers}}$container" | images_in_full | sort -u
}

# images_ctr ARGUMENT...: on a node with containerd.
images_ctr() { if [ -S /run/k3s/containerd/containerd.sock ]; then /usr/local/bin/k3s ctr -n k8s.io "$@"; else ctr -n k8s.io "$@"; fi; }

# images_settings: on a machine. Prints the mirrors and proxies of its runtime, and the image of its sandboxes.
images_settings() {
  local process files=(/etc/rancher/k3s/registries.yaml /etc/containerd/{config.toml,certs.d/*/hosts.toml} /etc/docker/daemon.json)
  { cat "${files[@]}" 2> /dev/null || true; } | sed -nE '/^ *#/d; s/^ *rewrite.*/rewrite:/; p' |
    { grep -oE "https?://[^]\"', ]+|^rewrite:" || true; } | sort -u | sed 's/^/mirror /'
  if [ -S /var/run/crio/crio.sock ] || grep -qs '127[.]0[.]0[.]1' /var/lib/rancher/k3s/agent/etc/containerd/certs.d/*/hosts.toml; then echo unknown; fi
  for process in $(grep -lsxE 'containerd|dockerd' /proc/[0-9]*/comm || true); do
    tr '\0' '\n' < "${process%comm}environ" | awk 'tolower($0) ~ /^(https?|no)_proxy=/ { print "proxy", $0 }'
  done
  { images_ctr containers ls 2> /dev/null || true; } | awk '$2 ~ /pause|sandbox/ && !seen[$2]++ { print "sandbox", $2 }'
}

# images_select NAME SERVER: sets IMAGES_ROLE, IMAGES_SOURCE, IMAGES_DISK, and IMAGES_IS_PEER if the source has that role.
images_select() {
  read -r IMAGES_ROLE IMAGES_SOURCE IMAGES_DISK <<< "$(models_entry joins "$1")"
  IMAGES_IS_PEER=yes
  if [ "$IMAGES_SOURCE" = - ]; then IMAGES_SOURCE=$2 IMAGES_IS_PEER=${IMAGES_ROLE/worker/}; fi
  models_add_row "$IMAGES_SOURCE"
}

# images_needed IN_USE: after images_select. Prints those of the DaemonSets and static pods of the source, and of the pods that a drain may move to the
# machine. kubeadm's taint keeps the pods of workers from a control plane.
images_needed() {
  local taints=''
  if [ "$IMAGES_ROLE" != worker ]; then taints=$(kube get node "$IMAGES_SOURCE" -o 'jsonpath={.spec.taints[*].key}'); fi
  awk -F '[ |]' -v source="$IMAGES_SOURCE" -v is_peer="$IMAGES_IS_PEER" -v taints="$taints" '
    list == "changes" { if ($1 == "drained" && (taints !~ /node-role/ || $2 == source)) drained[$2] = 1; next }
    ($4 == "Node" ? is_peer && $3 == source : $4 == "DaemonSet" ? $3 == source : $3 in drained) && !seen[$1, $2]++ { print "image", $1, $2, $3 }' \
    list=changes <(cat steps/10-prepare/workstation/node-changes 2> /dev/null || true) list=images - <<< "$1"
}

# images_present [ARCHIVE|DIRECTORY]...: on a machine. Prints those in its runtime and in the archives, as `docker save` and `ctr images export` name them.
images_present() {
  local file
  {
    images_ctr images ls -q || docker images --format '{{.Repository}}:{{.Tag}}' || true
    for file in "$@"; do
      find -L "$file" -maxdepth 1 -type f -exec tar -xOf {} manifest.json index.json ';' | tr '"' '\n' || true
    done
  } 2> /dev/null | images_in_full
}

# images_status URL: prints the HTTP status of a manifest, with an anonymous token if the registry asks for one (CNCF Distribution, "Token
# Authentication Specification"). No credentials are sent, so certificates are not verified.
images_status() {
  local head realm token types=application/vnd.oci.image.index.v1+json,application/vnd.oci.image.manifest.v1+json
  local options=(--globoff --silent --insecure --location --connect-timeout 5 --max-time 30)
  types+=,application/vnd.docker.distribution.manifest.list.v2+json,application/vnd.docker.distribution.manifest.v2+json
  head=$(curl "${options[@]}" --head -H "Accept: $types" "$1") || head=''
  realm=$(tr -d '"\r' <<< "$head" | sed -nE '/^[Ww]{3}-[Aa]uthenticate: Bearer realm=http/{ s/.*realm=//; s/,/?/; s/,/\&/g; p; }')
  if [ -n "$realm" ] && token=$(curl "${options[@]}" "$realm" | sed -nE 's/.*"(access_)?token" *: *"([^"]*)".*/\2/p'); then
    head=$(curl "${options[@]}" --head -H "Accept: $types" -H "Authorization: Bearer $token" "$1") || head=''
  fi
  awk '/^HTTP\// && !/Connection established/ { status = $2 } END { print status + 0 }' <<< "$head"
}

# images_is_served IMAGE MIRROR...: succeeds unless each mirror and its own registry lack it or do not respond. One that wants credentials may have it.
images_is_served() {
  local base status path=${1#*/} origin=${1%%/*}
  if [[ $path == *@* ]]; then path=${path/@//manifests/}; else path=${path%:*}/manifests/${path##*:}; fi
  for base in "${@:2}" "https://${origin/#docker.io/registry-1.docker.io}"; do
    if [[ $base != http* || $IMAGES_SILENT == *" $base "* ]]; then continue; fi
    if [[ $base == */v2* ]]; then status=${base%/}; else status=${base%/}/v2; fi
    status=$(images_status "$status/$path?ns=$origin")
    case $status in 0) IMAGES_SILENT+="$base " ;; 2?? | 401 | 403 | 429) return ;; 404) if [[ " $* " == *' rewrite: '* ]]; then return; fi ;; esac
  done
  return 1
}

# images_missing kept|wiped [ARCHIVE|DIRECTORY]...: on a machine. Reads the lines of images_settings and images_needed, and prints image, policy and node
# of each image that it cannot get.
images_missing() {
  local kind word policy node present='' mirrors=() IMAGES_SILENT=' '
  if [ "$1" = kept ]; then present=$(images_present "${@:2}"); fi
  while read -r kind word policy node; do
    case $kind in
      unknown) echo "note: image/$THIS_HOST: CRI-O and the embedded registry of k3s are not checked" >&2; return ;;
      mirror) mirrors+=("$word") ;;
      proxy) export "${word%%=*}=${word#*=}" ;;
      image)
        if [ "$policy" != Always ] && grep -qxF "$word" <<< "$present"; then continue; fi
        command -v curl > /dev/null || { echo "note: image/$THIS_HOST: without curl, registries are not checked" >&2; return; }
        if [ "$policy" = Never ] || ! images_is_served "$word" ${mirrors[@]+"${mirrors[@]}"}; then echo "$word $policy $node"; fi ;;
    esac
  done
}

# images_missing_on NAME own|copied LINES [ARCHIVE|DIRECTORY]...: after images_select. The machine has its own registry settings, or gets those of the source.
images_missing_on() {
  local settings sandboxes
  settings=$(on_machine "$IMAGES_SOURCE" images_settings)
  sandboxes=$(sed -n 's/^sandbox //p' <<< "$settings")
  if [ "$2 $IMAGES_DISK" = 'own kept' ]; then settings=$(on_machine "$1" images_settings); fi
  { echo "$settings"; images_in_full <<< "$sandboxes" | sed "s/.*/image & IfNotPresent $IMAGES_SOURCE/"; echo "$3"; } |
    into_machine "$1" images_missing "$IMAGES_DISK" "${@:4}"
}

# images_report_machine NAME SERVER IN_USE FILTER own|copied [ARCHIVE|DIRECTORY]...: the function FILTER drops the images that the plan copies.
images_report_machine() {
  local needed
  images_select "$1" "$2"
  needed=$(images_needed "$3")
  images_missing_on "$1" "$5" "$needed" "${@:6}" | "$4" | sed "s/\$/ $1/"
}

# images_check SERVER FILTER own|copied [ARCHIVE|DIRECTORY]...: on the workstation.
images_check() {
  local in_use
  if [ -n "${REPLANK_REHEARSAL:-}" ]; then echo 'a rehearsal has no images'; return; fi
  in_use=$(images_in_use)
  for_each_machine "steps/$PLAN_STEP/joining" images_report_machine "$1" "$in_use" "${@:2}" | sort | awk '
    !seen[$1, $4]++ && ++count[$1] <= 3 { names[$1] = names[$1] (count[$1] > 1 ? ", " : "") $4 }
    $2 == "Always" { is_pulled[$1] = 1 }
    END { for (image in names) print "problem image/" image, names[image] (count[image] > 3 ? " and more" : ""), "cannot get it: push it to your registry" \
      (image in is_pulled ? "; a pod has imagePullPolicy Always" : ", or load it there") }' | sort | report_findings
}

# images_list SERVER [skopeo|hauler]: prints the images of all pods, of the templates of CronJobs, and the sandbox images that nodes report.
images_list() {
  local images others helpers spec='.items[*].spec.jobTemplate.spec.template.spec' PLAN_API_SERVER=$1
  images=$(images_in_use)
  others=$(kube get cronjobs -A -o "jsonpath={$spec.containers[*].image} {$spec.initContainers[*].image}")
  helpers=$(kube get nodes -o 'jsonpath={.items[*].status.images[*].names[*]}' | tr ' ' '\n' | awk '/(pause|busybox)[^\/@]*$/')
  { cut -d ' ' -f 1 <<< "$images"; tr ' ' '\n' <<< "$others $helpers"; } | images_in_full | LC_ALL=C sort -u | awk -v form="${2:-}" '
    BEGIN { if (form == "hauler") print "apiVersion: content.hauler.cattle.io/v1\nkind: Images\nmetadata: {name: cluster}\nspec:\n  images:" }
    form != "skopeo" { print (form == "hauler" ? "    - name: \"" $0 "\"" : $0); next }
    {
      registry = substr($0, 1, index($0, "/") - 1); name = substr($0, length(registry) + 2); match(name, /@.*|:[^:]*$/)
      tag = substr(name, RSTART + 1); name = registry " " substr(name, 1, RSTART - 1)
      if (!(name in tags)) order[++count] = name
      tags[name] = tags[name] (tags[name] == "" ? "" : ", ") "\"" tag "\""
    }
    END { for (i = 1; i <= count; i++) {
      split(order[i], part, " "); if (part[1] != last) print "\"" (last = part[1]) "\":\n  images:"
      print "    \"" part[2] "\": [" tags[order[i]] "]"
    } }'
}
