# shellcheck shell=bash
# The directory of a local volume, on its machine. CLAIM is `namespace/name`. Only a directory that is empty, or that this run has noted as a copy of
# the claim, is written or deleted. The caller makes sure that the PersistentVolume points to another node.

# local_data_notes CLAIM: prints the directory with the notes of this run about the claim.
local_data_notes() { echo "$(backup_directory)/volumes/$1"; }

# local_data_is_empty PATH: also if it does not exist.
local_data_is_empty() {
  local found
  [ -e "$1" ] || [ -L "$1" ] || return 0
  [ -d "$1" ] || return 1
  found=$(find "$1/" -mindepth 1 -maxdepth 1 ! \( -name lost+found -empty \) -print -quit) || fail "to read $1" 'the error above'
  [ -z "$found" ]
}

# local_data_is_noted CLAIM PATH
local_data_is_noted() { grep -qsxF -- "$2" "$(local_data_notes "$1")/path"; }

# local_data_note CLAIM PATH [served]: `served` marks a copy that pods may have written to.
local_data_note() {
  save_output "$(local_data_notes "$1")/path" echo "$2"
  if [ -n "${3:-}" ]; then save_output "$(local_data_notes "$1")/served" true; fi
}

# local_data_tools: prints which of rsync, getfattr and selinux the machine has. Protocol 31 is rsync 3.1, the first with nanoseconds (NEWS.md of rsync).
local_data_tools() {
  local found=''
  if command -v rsync > /dev/null; then found=$(rsync --version); fi
  if [[ $found =~ protocol\ version\ (3[1-9]|[4-9][0-9]) && $found != *'no xattrs'* && $found != *'no ACLs'* ]]; then echo rsync; fi
  if command -v getfattr > /dev/null; then echo getfattr; fi
  found=$(selinux_mode)
  if [ "$found" != Disabled ]; then echo selinux; fi
}

# local_data_size PATH OPTION: with `-k`, prints the allocated KiB; with `-b`, the bytes of the files. du fails for a file that a pod deletes meanwhile.
local_data_size() {
  local found
  found=$({ du -sx "$2" "$1/" 2> /dev/null || true; } | cut -f 1)
  assert_number "the size of $1" "$found"
  echo "$found"
}

# local_data_count PATH: prints the number of its entries.
local_data_count() { { find "$1/" -xdev -printf . 2> /dev/null || true; } | wc -c; }

# local_data_has_attributes PATH: tar marks the mode of a file with extended attributes with `*` (GNU tar, src/xattrs.c: xattrs_print_char).
local_data_has_attributes() {
  local found
  found=$({ tar -C "$1" --xattrs --xattrs-include='*' --xattrs-exclude=security.selinux -cvvf /dev/null . 2> /dev/null || true; } |
    awk '$1 ~ /[*]$/ { count++ } END { print NR ? count + 0 : "" }')
  assert_number "the files with extended attributes in $1" "$found"
  [ "$found" != 0 ]
}

# local_data_inspect CLAIM PATH [attributes]: on the source. Prints findings, and `size KIB ENTRIES`. OpenEBS enforces a quota with a project ID
# (openebs/dynamic-localpv-provisioner, helper_hostpath.go).
local_data_inspect() {
  local real found count
  real=$(readlink -m "$2")
  if [ ! -d "$real" ]; then echo "problem volume-directory/$1 expected its directory $2 on $THIS_HOST, found none; correct its node in the spec"; return; fi
  if is_on_shared_storage "$real"; then echo "problem volume-kind/$1 $2 of $THIS_HOST is on shared storage; give the volume another node affinity"; return; fi
  found=$(mount_table "$real" below)
  if [ -n "$found" ]; then echo "problem volume-mount/$1 $2 of $THIS_HOST contains the mount ${found##* }, which is not copied; unmount it"; fi
  found=$(lsattr -pd "$real" 2> /dev/null || true)
  if [[ $found =~ ^\ *[1-9] ]]; then echo "problem volume-quota/$1 $2 has a project quota, and its copy gets none; move it with your own tools"; fi
  if [ -n "${3:-}" ] && local_data_has_attributes "$real"; then
    echo "problem volume-attributes/$1 its extended attributes cannot be compared; install rsync, or the package attr, on both machines"
  fi
  found=$(local_data_size "$real" -k) count=$(local_data_count "$real")
  echo "size $found $count"
}

# local_data_room CLAIM PATH: on the target. Prints findings, and `room DEVICE KIB INODES`. On its own disk the kubelet evicts pods below 10 % of free
# space, or 5 % of free inodes (kubernetes.io, "Node-pressure Eviction"). A file system such as Btrfs has no fixed number of inodes.
local_data_room() {
  local path=$2 found own size=0 count=0 devices
  while [ ! -e "$path" ]; do path=$(dirname "$path"); done
  if is_on_shared_storage "$(readlink -f "$path")"; then echo "problem volume-target/$1 $2 of $THIS_HOST is on shared storage; choose another node"; fi
  if [ -d "$2" ] && local_data_is_noted "$1" "$2"; then
    size=$(local_data_size "$2" -k) count=$(local_data_count "$2")
  elif ! local_data_is_empty "$2"; then
    echo "problem volume-target/$1 expected no files in $2 of $THIS_HOST, found some; move them away, or choose another node"
  fi
  own=/var/lib/kubelet
  [ -e "$own" ] || own=/var/lib
  devices=$(stat -L -c %d "$path" "$own" | paste -s -d ' ' -) found=$(stat -f -c '%S %b %a %c %d' "$path")
  awk '{ is_own = $1 == $2; printf "room %s %.0f %.0f\n", $1, ($5 - is_own * $4 / 10) * $3 / 1024 + $8, $6 ? $7 - is_own * $6 / 20 + $9 : 1e15 }' \
    <<< "$devices $found $size $count"
}

# local_data_parents PATH: prints owner, group and mode of each directory above the path, from the root down.
local_data_parents() {
  local parent=${1%/*}
  if [ -n "$parent" ]; then local_data_parents "$parent"; stat -L -c %u:%g:%a "$parent"; fi
}

# local_data_close CLAIM: ends the writers of an earlier attempt, whose connection may have been lost unnoticed. Each holds its token open, and cannot
# start without it.
local_data_close() {
  local notes found
  notes=$(local_data_notes "$1")
  [ -d "$notes" ] || return 0
  notes=$(readlink -f "$notes")
  rm -f "$notes"/writer-*
  while found=$({ find /proc/[0-9]*/fd -lname "$notes/writer-*" 2> /dev/null || true; } | cut -d / -f 3 | sort -u) && [ -n "$found" ]; do
    xargs kill -KILL <<< "$found" 2> /dev/null || true
    sleep 0.1
  done
}

# local_data_create PATH OPTION...: creates a missing directory with the options of install, and with its default SELinux label.
local_data_create() {
  [ ! -e "$1" ] || return 0
  install -d "${@:2}" "$1"
  if command -v restorecon > /dev/null; then restorecon "$1"; fi
}

# local_data_open CLAIM PATH TOKEN [PARENT]...: prepares the directory for one writer, and prints the tools of the machine. Missing parents get owner,
# group and mode of those on the source.
local_data_open() {
  local parent='' rest=${2#/} entry
  local_data_close "$1"
  local_data_is_noted "$1" "$2" || local_data_is_empty "$2" || fail "no files in $2 of $THIS_HOST" 'some' 'move them away, and run this step again'
  local_data_note "$1" "$2"
  for entry in "${@:4}"; do
    [[ $entry =~ ^([0-9]+):([0-9]+):([0-7]+)$ ]] || fail 'the owner and the mode of a directory' "$entry"
    parent+=/${rest%%/*} rest=${rest#*/}
    local_data_create "$parent" -o "${BASH_REMATCH[1]}" -g "${BASH_REMATCH[2]}" -m "${BASH_REMATCH[3]}"
  done
  local_data_create "$2" -m 0700
  : > "$(local_data_notes "$1")/writer-$3"
  local_data_tools
}

# local_data_flush PATH: sync has no -f before coreutils 8.24.
local_data_flush() { sync -f "$1" 2> /dev/null || sync; }

# local_data_fingerprint PATH: prints a checksum that changes with every write, and the MiB of holes in large files. ZFS counts compression as holes.
local_data_fingerprint() {
  local found type
  found=$(find "$1/" -xdev -printf '%i %C@ %s %b %y\n' | awk '{ print $1, $2, $3 | "cksum" }
    $5 == "f" && $3 > 1048576 && $3 > $4 * 512 { holes += $3 - $4 * 512 } END { close("cksum"); printf "%.0f", holes / 1048576 }')
  [[ $found =~ ^([0-9]+)\ ([0-9]+)$'\n'([0-9]+)$ ]] || fail "a checksum of the files in $1" "${found:-none}"
  type=$(stat -f -c %T "$1/")
  if [ "$type" = zfs ]; then found=0; else found=${BASH_REMATCH[3]}; fi
  echo "${BASH_REMATCH[1]}-${BASH_REMATCH[2]} $found"
}

# local_data_describe_source CLAIM PATH: before the last pass, and in one connection, because the pods are stopped. Prints `FINGERPRINT|PARENTS|TOOLS`.
local_data_describe_source() {
  local fingerprint parents tools
  fingerprint=$(local_data_fingerprint "$2")
  parents=$(local_data_parents "$2")
  tools=$(local_data_tools)
  local_data_note "$1" "$2" served
  echo "$fingerprint|$parents|$tools"
}

# local_data_seal CLAIM PATH: after the comparison.
local_data_seal() {
  local_data_close "$1"
  local_data_flush "$2"
  local_data_note "$1" "$2" served
}

# local_data_assert_served CLAIM PATH
local_data_assert_served() {
  if [ ! -d "$2" ] || ! local_data_is_noted "$1" "$2" || [ ! -e "$(local_data_notes "$1")/served" ]; then
    fail "the copy of $1 that this run has compared, in $2 of $THIS_HOST" 'none' 'keep the old copy, and find out where the data of the pod is'
  fi
}

# local_data_clear CLAIM PATH: deletes the directory, or empties it if it is a mount point or the target of a link.
local_data_clear() {
  local real
  local_data_is_empty "$2" || local_data_is_noted "$1" "$2" || fail "a copy of $1 from this run in $2 of $THIS_HOST" 'other files' 'they are not deleted'
  real=$(readlink -m "$2")
  if [ "$real" = / ] || is_on_shared_storage "$real"; then fail "$2 on a local disk" "$real" 'it is not deleted'; fi
  [ -d "$real" ] || return 0
  delete_entry "$real"
  if [ -L "$2" ]; then mkdir -p "$real"; fi
}

# local_data_empty CLAIM PATH: before tar writes it.
local_data_empty() {
  local_data_clear "$1" "$2"
  local_data_create "$2" -m 0700
}

# local_data_delete CLAIM PATH
local_data_delete() {
  local size=0
  local_data_close "$1"
  if [ -d "$2" ]; then size=$(local_data_size "$2" -k); fi
  echo "deleting $2 of $THIS_HOST ($((size / 1024)) MiB)"
  local_data_clear "$1" "$2"
  rm -f "$(local_data_notes "$1")"/{served,path}
}

# local_data_discard CLAIM PATH: deletes a copy that no pod has used.
local_data_discard() {
  local_data_is_noted "$1" "$2" || return 0
  if [ -e "$(local_data_notes "$1")/served" ]; then echo "note: $2 of $THIS_HOST is an old copy now, and is not deleted"; else local_data_delete "$@"; fi
}

# local_data_assert_deleted NAMESPACE CLAIMS
local_data_assert_deleted() {
  local claim path
  for claim in ${2//,/ }; do
    path=$(local_data_notes "$1/$claim")/path
    [ -e "$path" ] || continue
    path=$(cat "$path")
    local_data_is_empty "$path" || fail "no old copy of $claim" "files in $path"
  done
}
