# shellcheck shell=bash
# The preflight checks of kubeadm, and its patches.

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

# kubeadm_assert_patches_are_known: on a control plane.
kubeadm_assert_patches_are_known() {
  if [ -z "$PLAN_KUBEADM_PATCHES" ] && [ -n "$(kubeadm_patch_files /etc/kubernetes/patches)" ]; then
    finding problem patches 'expected the patches in /etc/kubernetes/patches in the spec, found none; write that directory as patches of kubeadm'
  elif [ -n "$PLAN_KUBEADM_PATCHES" ] && [ ! -d "$PLAN_KUBEADM_PATCHES" ]; then
    finding problem patches "expected the directory $PLAN_KUBEADM_PATCHES, found none; correct patches of kubeadm in the spec"
  fi
}
