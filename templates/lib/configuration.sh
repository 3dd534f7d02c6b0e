# shellcheck shell=bash
# Saves the configuration of a machine before it is reset, and reports what no other machine has. The workstation calls these, unless a comment differs.

# configuration_file NAME facts|tar.gz
configuration_file() { echo "$(record_directory)/configuration/$1.$2"; }

# configuration_archive ROLE: on a machine. Prints an archive with links replaced by their files. /etc/kubernetes/tmp has copies of the data of etcd.
configuration_archive() {
  local files status=0
  files=$(recipe_files "$1" | sed -n 's/^[a-z]* [0-9a-f]\{64\} [0-7]* //p'
    find -L /etc/{kubernetes,rancher,containerd,crio,cni,docker,etcd,keepalived,haproxy,nginx,crictl.yaml} /etc/{default,sysconfig}/{kubelet,k3s*} \
      /etc/systemd/system/{kubelet,k3s,containerd}* /var/lib/kubelet/{*.yaml,*.env} -path /etc/kubernetes/tmp -prune -o -type f -print 2> /dev/null || true)
  # tar exits with 1 if a file, such as a log, changes while it is read.
  sort -u <<< "$files" | sed '/^$/d; s|^/||' | tar -C / -czhf - --hard-dereference --no-unquote -T - || status=$?
  [ "$status" -le 1 ] || fail "an archive of the configuration of $THIS_HOST" 'the error above'
}

# configuration_describe ROLE: on a machine. Prints what a machine that joins gets from this one, or is compared with.
configuration_describe() {
  local units files
  units=$(k3s_units)
  if [ -n "$units" ] || [ -e /etc/kubernetes/kubelet.conf ]; then echo "role $1"; fi
  machine_networks
  files=$(recipe_files "$1")
  echo "$files"
  sed -n 's/^[a-z]* [0-9a-f]\{64\} [0-7]* //p' <<< "$files" | private_directories
  if [ -n "$PLAN_RECIPE_FACTS" ]; then "${PLAN_RECIPE_FACTS}_facts" "$1"; fi
  if grep -rqs kube-vip /etc/kubernetes/manifests "${PLAN_CERTIFICATES%/server/tls}/agent/pod-manifests"; then return; fi
  kube_vip_describe | sed -n 's/^interface /kube-vip-interface /p'
}

# configuration_facts NAME ROLE: the same, with the labels and taints of the node.
# shellcheck disable=SC2016 # a template of kubectl
configuration_facts() {
  on_machine "$1" configuration_describe "$2" || exit
  kube get node "$1" --ignore-not-found -o go-template='{{range $key, $value := .metadata.labels}}label {{$key}}={{$value}}{{"\n"}}{{end}}
    {{- range .spec.taints}}taint {{.key}}={{or .value ""}}:{{.effect}}{{"\n"}}{{end}}'
}

# configuration_save NAMES ROLE
configuration_save() {
  local name
  for name in ${1//,/ }; do
    save_once "$(configuration_file "$name" tar.gz)" on_machine "$name" configuration_archive "$2"
    tar -tzf "$(configuration_file "$name" tar.gz)" > /dev/null
    save_once "$(configuration_file "$name" facts)" configuration_facts "$name" "$2"
    echo "the configuration of $name is in $(configuration_file "$name" tar.gz)"
  done
}

# configuration_forget NAMES: after a rollback the machine runs again, and its files may be edited.
configuration_forget() {
  local name
  for name in ${1//,/ }; do mark_restored "$(configuration_file "$name" facts)"; mark_restored "$(configuration_file "$name" tar.gz)"; done
}

# configuration_lacking: on a machine. Filters a list of recipe_files: those that this machine lacks. A file for one machine may differ.
configuration_lacking() {
  local kind sum mode path
  while read -r kind sum mode path; do
    if [ ! -f "$path" ] || { [ "$kind" != specific ] && [ "$(checksum "$path")" != "$sum" ]; }; then echo "$kind $sum $mode $path"; fi
  done
}

# configuration_check_machine NAME: reports the files that the plan copies to no machine, and that its peers lack.
configuration_check_machine() {
  local role copied peers peer files
  read -r role copied peers <<< "$(models_entry resets "$1")"
  files=$(on_machine "$1" recipe_files "$role")
  files=$(awk -v copied="$copied" '$2 != "-" && (copied == "none" || $1 == "archived" || $1 == "specific" && copied != "all")' <<< "$files")
  for peer in $peers; do
    [ -n "$files" ] || return 0
    models_add_row "$peer"
    files=$(into_machine "$peer" configuration_lacking <<< "$files")
  done
  awk -v name="$1" 'NF {
    sub(/^[^\/]*/, ""); gsub(/ /, "?")
    print "note only-copy/" name $0, "no machine that stays or joins will have this file; the plan archives it on the workstation before the reset"
  }' <<< "$files" | report_findings
}

# configuration_check: of all machines that the plan resets.
configuration_check() { for_each_machine "steps/$PLAN_STEP/resets" configuration_check_machine; }
