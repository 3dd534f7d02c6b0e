# shellcheck shell=bash
# What kubeadm was given on today's nodes and kubeadm-config does not contain: flags of the kubelet, and patches. Also its preflight checks.

# kubelet_flags_with FILE: prints the flags in that file and in the other environment files of the kubelet as `name=value`, and `swap` or `serving`
# where its configuration allows swap or requests a serving certificate.
kubelet_flags_with() {
  { cat "$1" /etc/default/kubelet /etc/sysconfig/kubelet 2> /dev/null || true; } | sed -n 's/^ *KUBELET_[A-Z_]*=//p' |
    tr -d "\"'" | awk '{ for (i = 1; i <= NF; i++) if (sub(/^--/, "", $i)) print $i ($i ~ /=/ ? "" : "=" (i < NF && $(i + 1) !~ /^-/ ? $(i + 1) : "true")) }'
  sed -n 's/^failSwapOn: false.*/swap/p; s/^serverTLSBootstrap: true.*/serving/p' /var/lib/kubelet/config.yaml 2> /dev/null || true
}

# kubelet_flags: with the file that `kubeadm join` writes.
kubelet_flags() { kubelet_flags_with /var/lib/kubelet/kubeadm-flags.env; }

# kubelet_compare_flags NODE KEY [FLAG VALUE]...: on the new machine. Standard input has the flags of the node, and the arguments are those of the
# spec. The first pattern has those that kubeadm sets itself (cmd/kubeadm/app/phases/kubelet/flags.go).
kubelet_compare_flags() {
  local theirs ours flag swap
  theirs=$(cat) ours=$(kubelet_flags_with /dev/null; printf '%s=%s\n' "${@:3}")
  for flag in $theirs; do
    case ${flag%%=*} in
      cgroup-driver | container-runtime* | hostname-override | network-plugin | pod-infra-container-image | register-with-taints | resolv-conf) ;;
      node-ip | node-labels | provider-id | swap | v) ;;
      serving) finding note "serving-certificate/$THIS_HOST" 'its kubelet will request a certificate; if no controller approves that, approve it by hand' ;;
      *) grep -qxF -e "$flag" <<< "$ours" || finding problem "kubelet-flag/${flag%%=*}" \
        "expected the kubelet flags of $1 in the spec, found no $flag; add it under kubeletExtraArgs.$2 of kubeadm" ;;
    esac
  done
  swap=$(swapon --show --noheadings)
  if [ -n "$swap" ] && ! grep -qxE 'swap|fail-swap-on=false' <<< "$theirs"; then
    soft fail 'no swap' 'an active one' 'the kubelet refuses to start with it: run swapoff -a, and remove it from /etc/fstab'
  fi
}

# kubelet_assert_like NODE NAME KEY [FLAG VALUE]...: on the workstation.
kubelet_assert_like() {
  local theirs
  theirs=$(on_machine "$1" kubelet_flags)
  into_machine "$2" kubelet_compare_flags "$1" "${@:3}" <<< "$theirs"
}

# kubeadm_assert_preflight: kubeadm checks the machine before it reads the discovery file, which is empty here (cmd/kubeadm/app/cmd/phases/join).
# The join stops the kubelet first, and other checks report the files of an older cluster.
kubeadm_assert_preflight() {
  local output
  type -P kubeadm > /dev/null || return 0
  cri_detect
  output=$(kubeadm join phase preflight --discovery-file /dev/null --node-name "$THIS_HOST" ${CRI_SOCKET:+--cri-socket "$CRI_SOCKET"} \
    ${PLAN_KUBEADM_IGNORED_ERRORS:+--ignore-preflight-errors "$PLAN_KUBEADM_IGNORED_ERRORS"} < /dev/null 2>&1 || true)
  [[ $output == *'Running pre-flight checks'* ]] || fail 'kubeadm to run its preflight checks' "$output"
  output=$(sed -n '/\[ERROR \(Port-10250\|FileAvailable\|DirAvailable\)/d; s/^[[:space:]]*\(\[ERROR \)/\1/p' <<< "$output")
  [ -z "$output" ] || fail 'no preflight errors of kubeadm' "$output" 'fix them, or name them under ignorePreflightErrors of kubeadm'
}

# kubeadm_assert_size: the preflight checks NumCPU and Mem, which only control planes have (cmd/kubeadm/app/constants).
kubeadm_assert_size() {
  local ignored=,${PLAN_KUBEADM_IGNORED_ERRORS,,}, size cpus memory advice='use a larger machine, or name the check under ignorePreflightErrors of kubeadm'
  size=$(machine_size)
  read -r cpus memory <<< "$size"
  if [[ $ignored == *,all,* ]]; then return; fi
  if [ "$cpus" -lt 2 ] && [[ $ignored != *,numcpu,* ]]; then soft fail '2 processors (NumCPU)' "$cpus" "$advice"; fi
  if [ "$memory" -lt 1740800 ] && [[ $ignored != *,mem,* ]]; then soft fail '1700 MiB of memory (Mem)' "$((memory / 1024)) MiB" "$advice"; fi
}

# kubeadm_patch_files [DIRECTORY]
kubeadm_patch_files() { find "${1:-$PLAN_KUBEADM_PATCHES}/" -maxdepth 1 ! -type d \( -name '*.yaml' -o -name '*.json' \) 2> /dev/null || true; }

# kubeadm_without_patched: filters the lines of `name=value` whose flag a patch sets.
kubeadm_without_patched() {
  local names=''
  if [ -n "$PLAN_KUBEADM_PATCHES" ]; then names=$(kubeadm_patch_files | xargs -r -d '\n' grep -ohE -e '--[a-z0-9-]+' | tr '\n' ' ' || true); fi
  awk -v names=" $names" '{ name = $0; sub(/=.*/, "", name); sub(/.* /, "", name) } !index(names, " --" name " ")'
}

# kubeadm_assert_recipe_is_known MANIFEST...: on a control plane. The manifests are those that the plan copies.
kubeadm_assert_recipe_is_known() {
  local file
  if [ -z "$PLAN_KUBEADM_PATCHES" ] && [ -n "$(kubeadm_patch_files /etc/kubernetes/patches)" ]; then
    finding problem patches 'expected the patches in /etc/kubernetes/patches in the spec, found none; write that directory as patches of kubeadm'
  elif [ -n "$PLAN_KUBEADM_PATCHES" ] && [ ! -d "$PLAN_KUBEADM_PATCHES" ]; then
    finding problem patches "expected the directory $PLAN_KUBEADM_PATCHES, found none; correct patches of kubeadm in the spec"
  fi
  for file in $(existing_paths /etc/kubernetes/manifests/*); do
    case ${file##*/} in etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) continue ;; esac
    [[ " $* " == *" $file "* ]] || finding note "static-pod/${file##*/}" 'new control planes do not get this static pod; copy it after the join, with a hook'
  done
}

# kubeadm_copy_patches NODE NAME: on the workstation. A patch may contain the address of its machine. Patches that the new machine has stay.
kubeadm_copy_patches() {
  local file files text
  files=$(on_machine "$1" kubeadm_patch_files)
  on_machine "$2" mkdir -p "$PLAN_KUBEADM_PATCHES"
  for file in $files; do
    text=$(on_machine "$2" existing_paths "$file")
    if [ -n "$text" ]; then continue; fi
    text=$(on_machine "$1" cat "$file" | sed "s/\b$(machine_address "$1" | sed 's/[.]/[.]/g')\b/$(machine_address "$2")/g")
    install_text "$2" "$(recipe_incoming)" "$text"
    on_machine "$2" recipe_place "$file"
  done
}
