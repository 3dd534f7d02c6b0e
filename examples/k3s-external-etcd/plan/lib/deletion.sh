# shellcheck shell=bash
# The only functions that delete directories. They follow no link at or below their path, and enter no mount below it.

# mount_table PATH above|below: prints type, source and mount point. `above` is the mount that contains the path, which may be mounted at it.
# Mount points have octal escapes for white space and backslashes (proc_pid_mountinfo(5)).
mount_table() {
  local path=${1//\\/\\134}
  path=${path// /\\040} path=${path//$'\t'/\\011}
  path=${path//$'\n'/\\012} awk -v wanted="$2" '
    { for (at = 7; at < NF && $at != "-"; at++); line = $(at + 1) " " $(at + 2) " " $5 }
    wanted == "below" && index($5, ENVIRON["path"] "/") == 1 { print line }
    ($5 == "/" || index(ENVIRON["path"] "/", $5 "/") == 1) && length($5) >= longest { longest = length($5); above = line }
    END { if (wanted == "above") print above; exit !NR }' /proc/self/mountinfo || fail 'the mounts of this machine' 'an error'
}

# is_on_shared_storage PATH: its file system is not one of the local ones. The root file system belongs to this machine in any case.
is_on_shared_storage() {
  local found type source point
  found=$(mount_table "$1" above) || exit
  read -r type source point <<< "$found"
  [ "${point:-/}" != / ] && [[ ! $type =~ ^(ext[234]|xfs|btrfs|zfs|f2fs|bcachefs|jfs|reiserfs|overlay|tmpfs|ramfs)$ || $source =~ ^(//|[^/]*:) ]]
}

# is_mount_point PATH: unlike mountpoint(1), it also finds a bind mount from the same file system.
is_mount_point() {
  local found parent
  found=$(mount_table "$1" above) && parent=$(mount_table "${1%/*}" above) || exit
  [ "${found##* }" != "${parent##* }" ]
}

# delete_entry PATH: the path has no link before its last part. Mounts below it stay, with the directories that lead to them.
delete_entry() {
  local mounts entry
  mounts=$(mount_table "$1" below)
  if [ -z "$mounts" ] && ! is_mount_point "$1"; then rm -rf -- "$1"; return; fi
  for entry in "$1"/* "$1"/.[!.]* "$1"/..?*; do
    if [ ! -e "$entry" ] && [ ! -L "$entry" ]; then continue; fi
    if is_mount_point "$entry"; then echo "note: $entry is a mount, and is not deleted"; else delete_entry "$entry"; fi
  done
}

# delete_tree PATH...: deletes files and directories of this node. A local disk that is mounted at the path is emptied. Shared storage is left alone.
delete_tree() {
  local path parent
  for path in "$@"; do
    [[ $path == /?*/*[!/] && $path/ != */../* ]] || fail 'an absolute path of two parts or more to delete' "'$path'"
    if [ ! -e "$path" ] && [ ! -L "$path" ]; then continue; fi
    parent=$(readlink -f "${path%/*}")
    path=${parent%/}/${path##*/}
    if is_on_shared_storage "$path"; then echo "note: $path is on shared storage, and is not deleted"; continue; fi
    if [ -L "$path" ] && [ -d "$path" ]; then echo "note: $path was a link to $(readlink "$path"), which is not deleted"; fi
    delete_entry "$path"
  done
}

# delete_temporary DIRECTORY: one that this command has created with mktemp.
delete_temporary() { rm -rf -- "$1"; }

# deletion_assert_safe PATH...: before a program of an installer deletes these directories, through links and into mounts. The volumes of pods are
# unmounted first, and the mounts of a container runtime have no data of others.
deletion_assert_safe() {
  local path real found
  for path in "$@"; do
    [ -e "$path" ] || continue
    real=$(readlink -f "$path")
    if is_on_shared_storage "$real"; then fail "$path, which is deleted, on a local disk" 'it on shared storage' 'unmount it first'; fi
    found=$(mount_table "$real" below |
      awk '$2 !~ /^(tmpfs|shm|overlay|nsfs|proc)$/ && $1 != "overlay" && $3 !~ /\/pods\/[0-9a-f-]+\/|\/plugins\/|\/overlay2$/ { print $2 " at " $3 }')
    [ -z "$found" ] || fail "no mount below $path, which is deleted" "$found" 'unmount it first'
  done
}

# kubelet_unmount_volumes: stops the kubelet, which would mount them again. If kubeadm cannot unmount a volume, it empties /var/lib/kubelet anyway
# (cmd/kubeadm/app/cmd/phases/reset/cleanupnode.go). A lazy unmount also detaches a volume whose server does not respond.
kubelet_unmount_volumes() {
  local directory path paths
  directory=$(readlink -m /var/lib/kubelet)
  paths=$(mount_table "$directory" below | awk '$2 != "tmpfs" && $3 ~ /\/pods\/[0-9a-f-]+\/|\/plugins\// { print $3 }' | sort -r)
  [ -n "$paths" ] || return 0
  systemctl stop kubelet
  for path in $paths; do umount -l "$(printf %b "${path//\\/\\0}")"; done
}
