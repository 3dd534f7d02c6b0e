# shellcheck shell=bash
# The settings of a kubelet that kubeadm-config does not contain. A machine that joins gets the flags of its model, beside those of the spec.

# kubelet_flags_with FILE: prints the flags in that file and in the other environment files of the kubelet as `name=value`, and `swap` or `serving`
# where its configuration allows swap or requests a serving certificate.
kubelet_flags_with() {
  { cat "$1" /etc/default/kubelet /etc/sysconfig/kubelet 2> /dev/null || true; } | sed -n 's/^ *KUBELET_[A-Z_]*=//p' |
    tr -d "\"'" | awk '{ for (i = 1; i <= NF; i++) if (sub(/^--/, "", $i)) print $i ($i ~ /=/ ? "" : "=" (i < NF && $(i + 1) !~ /^-/ ? $(i + 1) : "true")) }'
  sed -n 's/^failSwapOn: false.*/swap/p; s/^serverTLSBootstrap: true.*/serving/p' /var/lib/kubelet/config.yaml 2> /dev/null || true
}

# kubelet_flags: with the file that `kubeadm join` writes.
kubelet_flags() { kubelet_flags_with /var/lib/kubelet/kubeadm-flags.env; }

# kubelet_flatten: filters a KubeletConfiguration into lines of `path=value`, without zero values.
kubelet_flatten() {
  awk '
    { sub(/\r$/, ""); sub(/(^|[ \t])#.*/, "") } !NF { next }
    { match($0, /^[ -]*/); depth = RLENGTH; text = substr($0, depth + 1); key = ""; value = text }
    match(text, /^[^ ]*:( |$)/) { key = substr(text, 1, RLENGTH); sub(/: ?$/, "", key); value = substr(text, RLENGTH + 1) }
    {
      while (levels && indent[levels] >= depth) levels--
      path = levels ? above[levels] (key == "" ? "" : "." key) : key; gsub(/["\047]|^ +| +$/, "", value)
      if (value == "") { indent[++levels] = depth; above[levels] = path } else if (value !~ /^(0s?|[{][}]|\[\]|null)$/) print path "=" value
    }'
}

# kubelet_facts ROLE: on a node.
kubelet_facts() {
  local bridges
  kubelet_flags | if [ "$1" = first-worker ]; then sed -n '/=/!s/^/kubelet-flag /p'; else sed 's/^/kubelet-flag /'; fi
  bridges=$(pod_network_interfaces)
  if [ -e /proc/sys/net/bridge/bridge-nf-call-iptables ] && grep -qxE 'cni0|kube-bridge|weave' <<< "$bridges"; then echo 'module br_netfilter'; fi
  if [ "$1" = first-worker ] || [ ! -f /var/lib/kubelet/config.yaml ]; then return; fi
  kubelet_flatten < /var/lib/kubelet/config.yaml | sed 's/^/kubelet-setting /'
}

# kubelet_second_address NETWORKS ADDRESS: on the new machine. Prints its address in the family of this one, which its model has.
kubelet_second_address() {
  local own
  own=$(machine_replacements "$1" | awk -v old="$2" '$1 == "address" && $2 == old && $3 != "-" { print $3; exit }')
  if [ -n "$own" ]; then echo "$own"; return; fi
  machine_networks | awk -v old="$2" '
    $1 == "address" { interface = $2 } $1 == "network" && ($3 ~ /:/) == (old ~ /:/) { sub(/\/.*/, "", $3); count[$2]++; address[$2] = $3 }
    END { if (count[interface] == 1) print address[interface] }'
}

# kubelet_carry_flag MODEL NETWORKS KEY FLAG OURS: on the new machine. Prints the flag of the model as this machine needs it, unless OURS has it. The
# first pattern has those that kubeadm sets itself (cmd/kubeadm/app/phases/kubelet/flags.go).
kubelet_carry_flag() {
  local name=${4%%=*} second advice="add it under kubeletExtraArgs.$3 of kubeadm"
  case $name in cgroup-driver | container-runtime* | hostname-override | network-plugin | pod-infra-container-image | register-with-taints) return ;; esac
  case $4 in
    resolv-conf=* | node-labels=* | v=* | swap) ;;
    serving) finding note "serving-certificate/$THIS_HOST" 'its kubelet will request a certificate; if no controller approves that, approve it by hand' ;;
    node-ip=*,*)
      if grep -q '^node-ip=.*,' <<< "$5"; then return; fi
      second=$(kubelet_second_address "$2" "${4#*,}")
      if [ -n "$second" ]; then echo "node-ip=$THIS_ADDRESS,$second"; return; fi
      finding problem "kubelet-flag/node-ip/$THIS_HOST" \
        "expected one address of each IP family, as on $1, found no second one, or several; set --node-ip in /etc/default/kubelet" ;;
    node-ip=*) ;;
    *)
      if grep -qxF -e "$4" <<< "$5" || [[ " $PLAN_ACCEPTED_FINDINGS " =~ \ kubelet-flag(/"$name")?\  ]]; then return; fi
      if [ "$name" = provider-id ] && [ "$1" != "$THIS_HOST" ]; then
        grep -q ^provider-id= <<< "$5" ||
          finding problem kubelet-flag/provider-id "expected one, as on $1, found none; set it in /etc/default/kubelet of $THIS_HOST"
      elif cut -d = -f 1 <<< "$5" | grep -xF -e "$name" > /dev/null || [[ $4 == *=/* && $name != *cgroup* ]]; then
        finding problem "kubelet-flag/$name" "expected the kubelet flags of $1 in the spec, found no $4; $advice"
      else
        finding note "kubelet-flag/$name" "$THIS_HOST gets $4 from $1; the spec does not have it"
        machine_adapt "$2" <<< "$4"
      fi ;;
  esac
}

# kubelet_compare_flags MODEL KEY [FLAG VALUE]...: on the new machine. Standard input has the facts of the model, and the arguments are the flags of
# the spec. Prints the further flags for the join. A machine that is its own model may lose its environment files.
kubelet_compare_flags() {
  local facts networks ours='' flag swap
  facts=$(cat) networks=$(sed -nE '/^(machine|address|network) /p' <<< "$facts")
  if [ ! -e /etc/kubernetes/kubelet.conf ]; then ours=$(kubelet_flags_with /dev/null); fi
  ours+=$'\n'$(printf '%s=%s\n' "${@:3}")
  while read -r flag; do kubelet_carry_flag "$1" "$networks" "$2" "$flag" "$ours" < /dev/null; done < <(sed -n 's/^kubelet-flag //p' <<< "$facts")
  swap=$(swapon --show --noheadings)
  if [ -n "$swap" ] && ! grep -qxE 'kubelet-flag (swap|fail-swap-on=false)' <<< "$facts"; then
    soft fail 'no swap' 'an active one' 'the kubelet refuses to start with it: run swapoff -a, and remove it from /etc/fstab'
  fi
  # kubeadm has not tested this since v1.30, and flannel exits without it (flannel v0.28.9, main.go).
  if grep -qx 'module br_netfilter' <<< "$facts" && [ ! -e /proc/sys/net/bridge/bridge-nf-call-iptables ]; then
    finding problem "module/$THIS_HOST/br_netfilter" "expected it as on $1, found it not loaded; run modprobe br_netfilter, and add it to /etc/modules-load.d"
  fi
}

# kubelet_check_settings: on the workstation, after model_select. A join writes config.yaml of the kubelet from the ConfigMap of the cluster, and sets
# the keys of the pattern itself. With patches, a difference may be theirs.
kubelet_check_settings() {
  local common settings map=kubelet-config severity=problem
  settings=$(model_fact kubelet-setting | sed -E '/^(apiVersion|kind|containerRuntimeEndpoint|resolvConf|cgroupDriver|logging[.].*)=/d')
  [ -n "$settings" ] || return 0
  common=$(kube -n kube-system get configmap "$map" "$map-$(cut -d . -f 1,2 <<< "${PLAN_KUBEADM_VERSION#v}")" --ignore-not-found \
    -o jsonpath='{.items[*].data.kubelet}' | kubelet_flatten)
  [ -n "$common" ] || return 0
  if [ -n "$PLAN_KUBEADM_PATCHES" ]; then severity=note; fi
  lines_without "$settings" "$common" | awk -F = -v severity="$severity" -v model="$MODEL" '{
    print severity, "kubelet-setting/" model "/" $1, "its /var/lib/kubelet/config.yaml has " $0 ", and the ConfigMap kubelet-config does not,",
      "so a join loses it; move it into a flag in /etc/default/kubelet, or into a patch"
  }' | report_findings
}

# kubelet_further_flags NAME ROLE SERVER [FLAG VALUE]...: on the workstation, after model_select.
kubelet_further_flags() {
  local key=controlPlane
  if [ "$2" = worker ]; then key=workers; fi
  into_machine "$1" kubelet_compare_flags "$MODEL" "$key" "${@:4}" <<< "$MODEL_FACTS"
}

# kubelet_assert_like NAME ROLE SERVER [FLAG VALUE]...: on the workstation.
kubelet_assert_like() {
  model_select "${@:1:3}"
  soft kubelet_check_settings
  kubelet_further_flags "$@" > /dev/null
}

# kubelet_copy_flags NAME ROLE SERVER [FLAG VALUE]...: on the workstation. They stay among the backups, which the rollback of a join keeps.
kubelet_copy_flags() {
  local flags
  model_select "${@:1:3}"
  flags=$(kubelet_further_flags "$@")
  install_text "$1" "$(backup_directory)/kubelet-flags" "$flags"
}

# kubelet_with_further_flags FILE: prints the JoinConfiguration of the plan with those flags. From v1beta4 on, they are a list.
kubelet_with_further_flags() {
  awk 'function quoted(text) { gsub(/\047/, "\047\047", text); return "\047" text "\047" }
    list == "flags" { name = $0; sub(/=.*/, "", name); if (NF && !(name in value)) names[++count] = name; value[name] = substr($0, length(name) + 2); next }
    /^apiVersion: / { is_list = !/v1beta[23]/ }
    is_skipped { is_skipped = 0; next }
    /^  - name: / && $3 in value { is_skipped = 1; next }
    /^    [a-z0-9-]*: / && !is_list && in_flags && substr($1, 1, length($1) - 1) in value { next }
    /^ ? ?[a-zA-Z]/ { in_flags = $1 == "kubeletExtraArgs:" }
    { print }
    $1 == "kubeletExtraArgs:" {
      for (i = 1; i <= count; i++) print (is_list ? "  - name: " names[i] "\n    value: " : "    " names[i] ": ") quoted(value[names[i]])
    }' list=flags "$(backup_directory)/kubelet-flags" list=join "$1"
}

# kubelet_check_own_machine NAME ROLE SERVER [FLAG VALUE]...: on the workstation, if the machine has this role and is its own model.
kubelet_check_own_machine() { if [[ $(models_entry resets "$1") == "$2 all"* ]]; then kubelet_assert_like "$@"; fi; }

# kubelet_check_rejoining ROLE SERVER [FLAG VALUE]...: on the workstation, before any of them is reset.
kubelet_check_rejoining() { for_each_machine "steps/$PLAN_STEP/resets" kubelet_check_own_machine "$@"; }
