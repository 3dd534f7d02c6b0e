# shellcheck shell=bash
# The only functions that write configuration files and programs: beside the old file, then with one rename. An interruption leaves the old or the new one.

# checksum [PATH]: prints the SHA-256 of a file, or of standard input.
checksum() { sha256sum "${1:--}" | cut -d ' ' -f 1; }

# staged_path PATH: prints where the new content waits. The kubelet, and patterns such as conf.d/*, skip a name with a leading dot.
staged_path() { echo "${1%/*}/.${1##*/}.replank-new"; }

# commit_file PATH: renames the staged file, after its data is on the disk.
commit_file() {
  local new
  new=$(staged_path "$1")
  [ -L "$new" ] || sync "$new"
  mv -fT "$new" "$1"
}

# write_file PATH OWNER MODE CHECKSUM: from standard input, if all of it has arrived.
write_file() {
  local new
  new=$(staged_path "$1")
  (umask 022; mkdir -p "${1%/*}/")
  rm -f "$new"
  (umask 077; cat > "$new")
  if [ "$(checksum "$new")" != "$4" ]; then rm -f "$new"; fail "all of $1 to arrive" 'another checksum'; fi
  chown "$2" "$new"
  chmod "$3" "$new"
  commit_file "$1"
}

# place_file SOURCE PATH [MODE]: a copy, with the owner of the source and the SELinux label of its new directory.
place_file() {
  local new
  new=$(staged_path "$2")
  (umask 022; mkdir -p "${2%/*}/")
  rm -f "$new"
  if [ -n "${3:-}" ]; then install -m "$3" "$1" "$new"; else cp -p "$1" "$new"; fi
  commit_file "$2"
}

# add_file SOURCE PATH: the same, unless the path exists.
add_file() {
  local new
  if [ -e "$2" ] || [ -L "$2" ]; then return; fi
  new=$(staged_path "$2")
  (umask 022; mkdir -p "${2%/*}/")
  cp -p "$1" "$new"
  sync "$new"
  mv -n "$new" "$2"
}

# private_directories: reads paths, and prints `private OWNER MODE PATH` for each directory above them that other users cannot enter.
private_directories() {
  awk '{ while (sub(/\/[^\/]*$/, "") && $0 != "" && !seen[$0]++) print }' | LC_ALL=C sort | xargs -r -d '\n' stat -L -c 'private %U:%G %a %n' |
    awk '$3 ~ /[0246]$/'
}

# create_private_directories FACTS PATH: those of another machine above the path. A key there may have no other protection than its directory.
create_private_directories() {
  local kind owner mode directory
  while read -r kind owner mode directory; do
    if [ "$kind" != private ] || [[ $2 != "$directory"/* ]] || [ -e "$directory" ]; then continue; fi
    (umask 022; mkdir -p "${directory%/*}/")
    mkdir -m "$mode" "$directory"
    chown "$owner" "$directory" || echo "$directory belongs to $owner on the model, and to root here" >&2
  done <<< "$1"
}

# replace_file PATH COMMAND...: with the output of the command. An existing file keeps its owner, mode and label, and a link to it stays a link.
replace_file() {
  local path new
  path=$(readlink -m "$1")
  new=$(staged_path "$path")
  rm -f "$new"
  if [ -e "$path" ]; then cp -a "$path" "$new"; else (umask 022; mkdir -p "${path%/*}/"; : > "$new"); fi
  "${@:2}" > "$new"
  if is_mount_point "$path"; then overwrite_file "$new" "$path"; rm -f "$new"; else commit_file "$path"; fi
}

# overwrite_file SOURCE PATH: in place, for a file that is mounted: a rename fails here, or a pod would still see the old file (mount(8), bind mounts).
# The source stays until the copy is complete, so that a repeated step writes it again.
overwrite_file() {
  cat "$1" > "$2"
  sync "$2"
}

# unpack_archive ARCHIVE: restores the absolute paths in a compressed archive. No file is replaced before all are unpacked. They are renamed in reverse
# order, so that a database appears after its write-ahead log.
unpack_archive() {
  local names name files directories
  names=$(tar -P -tzf "$1")
  directories=$(sed -n '\|/$|p' <<< "$names") files=$(sed '\|/$|d' <<< "$names" | LC_ALL=C sort -ru)
  if [ -n "$directories" ]; then tar -C / -xzpf "$1" --keep-directory-symlink --no-recursion -T - <<< "$directories"; fi
  [ -n "$files" ] || return 0
  tar -C / -xzpf "$1" --transform='s|[^/]*$|.&.replank-new|S' --no-recursion -T - <<< "$files"
  while IFS= read -r name; do commit_file "/${name#/}"; done <<< "$files"
}

# assert_free_space DIRECTORY KIB [PURPOSE]
assert_free_space() {
  local free
  free=$(df -Pk "$1" | awk 'NR == 2 { print $4 }')
  assert_number "the free space in $1" "$free"
  [ "$free" -ge "$2" ] || fail "$((($2 + 1023) / 1024)) MiB free in $1${3:+ for $3}" "$((free / 1024)) MiB" 'free some space'
}
