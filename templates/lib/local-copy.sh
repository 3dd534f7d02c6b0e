# shellcheck shell=bash
# Copies and compares a directory through the workstation, so that the nodes need no connection to each other. `local_copy_*` run on the workstation,
# `local_stream_*` on the machines. With these options rsync and tar keep owners, modes, links, holes, ACLs and extended attributes.

# local_stream_progress BYTES: reads the reports of dd, and prints one every five seconds, and the last.
local_stream_progress() {
  local text bytes=0 began=$SECONDS shown=$SECONDS rate
  while IFS= read -r -d $'\r' text || [ -n "$text" ]; do
    if [[ $text =~ (^|.*$'\n')([0-9]+)\ bytes ]]; then bytes=${BASH_REMATCH[2]}; fi
    if [ "$((SECONDS - shown))" -lt 5 ]; then continue; fi
    shown=$SECONDS rate=$((bytes / (SECONDS - began) + 1))
    echo "$((bytes >> 20)) of $(($1 >> 20)) MiB, $((rate >> 20)) MiB/s, about $(($1 > bytes ? ($1 - bytes) / rate : 0)) s left"
  done
  echo "$((bytes >> 20)) MiB sent in $((SECONDS - began)) s"
}

# local_stream_meter BYTES: a filter that changes nothing, and shows the progress unless BYTES is 0.
local_stream_meter() {
  if [ "$1" = 0 ]; then cat; return; fi
  { LC_ALL=C dd bs=256k status=progress 2>&1 >&6 | local_stream_progress "$1" >&2; } 6>&1
}

# local_stream_relay BYTES HOST PROGRAM OPTION...: the remote shell of rsync. Descriptors 3 and 4 lead to local_stream_receive.
local_stream_relay() {
  echo "${*:4}" >&4
  local_stream_meter "$1" <&0 >&4 &
  cat <&3
}

# local_stream_send PATH live|quick|checksum|compare: rsync exits with 23 or 24 for files that a pod changes or deletes, and with 0 despite differences
# (rsync(1), "EXIT VALUES").
local_stream_send() {
  local bytes=0 allocated found status=0 options=(-aHAXS --numeric-ids --delete --one-file-system --blocking-io)
  case $2 in checksum) options+=(--checksum) ;; compare) options+=(--checksum --dry-run --itemize-changes) ;; esac
  if [ "$2" != compare ]; then bytes=$(local_data_size "$1" -b); fi
  if [ "$2" = live ]; then
    # rsync sends a hole as zeros. Compression slows other data down, so it is used only if holes are most of the size.
    allocated=$(local_data_size "$1" -k)
    if [ "$bytes" -gt "$((allocated * 2048))" ]; then options+=(--compress) bytes=$((allocated * 1024 + 1)); fi
  fi
  cd "$1" || exit
  export -f local_stream_relay local_stream_meter local_stream_progress
  exec 3<&0 4>&1
  found=$(rsync "${options[@]}" -e "bash -c 'local_stream_relay \"\$@\"' relay $bytes" ./ target:. < /dev/null | sed -n 1,10p) || status=$?
  case $2:$status in *:0 | live:2[34]) ;; *) fail "rsync to read and send $1" "exit status $status" ;; esac
  [ "$2" != compare ] || [ -z "$found" ] || fail "an equal copy of $1" "these differences: $found"
}

# local_stream_receive CLAIM PATH TOKEN: the first line has the options of the server. They name no path.
local_stream_receive() {
  local line options status=0
  exec 8< "$(local_data_notes "$1")/writer-$3"
  read -r line || fail 'the options of rsync' 'none'
  [[ $line =~ ^--server(\ -[A-Za-z0-9.=%,-]+)+\ [.](\ [.])?$ ]] || fail 'the options of an rsync server' "$line"
  read -r -a options <<< "$line"
  cd "$2" || exit
  rsync "${options[@]}" || status=$?
  case $status in 0 | 23 | 24) ;; *) fail "rsync to write $2 of $THIS_HOST" "exit status $status" 'if the disk is full, free space or run the rollback' ;; esac
}

# local_stream_archive PATH: ACLs are copied as extended attributes, because --acls stores users by name.
local_stream_archive() {
  local size
  size=$(local_data_size "$1" -k)
  tar -C "$1" --format=posix --sparse --numeric-owner --xattrs --xattrs-include='*' --one-file-system -b 512 -cf - . | local_stream_meter "$((size * 1024))"
}

# local_stream_extract CLAIM PATH TOKEN
local_stream_extract() {
  exec 8< "$(local_data_notes "$1")/writer-$3"
  tar -C "$2" --numeric-owner --xattrs --xattrs-include='*' --warning=no-timestamp -B -b 512 -xpf - ||
    fail "tar to write $2 of $THIS_HOST" 'the errors above' 'if the disk is full, free space or run the rollback'
}

# local_stream_manifest PATH [attributes]: prints what two copies must have in common. tar omits sockets. sha256sum escapes a carriage return since
# coreutils 9.0.
local_stream_manifest() {
  export LC_ALL=C
  cd "$1" || exit
  find . -xdev -type d -printf '%p: d %m %U %G %Ts\0' -o ! -type s -printf '%p: %y %m %U %G %Ts %s %l\0' | tr '\n\0' '\1\n' | sort
  find . -xdev -type f -print0 | xargs -0 -r sha256sum | sed 's/^\\//; s/\r/\\r/g' | sort
  find . -xdev -type f -links +1 -printf '%i %p\0' | tr '\n\0' '\1\n' | sort -t ' ' -k 2 |
    awk '{ inode = $1; sub(/^[^ ]* /, "") } inode in first { print $0 ": a hard link to " first[inode]; next } { first[inode] = $0 }'
  [ -n "${2:-}" ] || return 0
  getfattr -R -P -h -d -m - -e hex . | awk 'sub(/^# file: /, "") { file = $0; next } NF && !/^security[.]selinux=/ { print file ": " $0 }' | sort
}

# local_copy_choose FROM_TOOLS TO_TOOLS: prints `rsync`, `tar attributes` or `tar`. Where only the target has SELinux, rsync would try to remove its labels.
local_copy_choose() {
  if [[ $1 == *rsync* && $2 == *rsync* && ($2 != *selinux* || $1 == *selinux*) ]]; then echo rsync; return; fi
  if [[ $1 == *getfattr* && $2 == *getfattr* ]]; then echo tar attributes; else echo tar; fi
}

# local_copy_method FROM TO
local_copy_method() {
  local from to
  from=$(on_machine "$1" local_data_tools)
  to=$(on_machine "$2" local_data_tools)
  local_copy_choose "$from" "$to"
}

# local_copy_open FROM TO CLAIM PATH TOKEN
local_copy_open() {
  local parents
  parents=$(on_machine "$1" local_data_parents "$4")
  # shellcheck disable=SC2086 # one word for each directory
  on_machine "$2" local_data_open "$3" "$4" "$5" $parents > /dev/null
}

# local_copy_rsync FROM TO CLAIM PATH TOKEN live|quick|checksum|compare
local_copy_rsync() (
  local directory
  directory=$(mktemp -d) && mkfifo "$directory/back" || exit
  # shellcheck disable=SC2064 # the variable is gone when the trap runs
  trap "delete_temporary $(print_words "$directory")" EXIT
  # shellcheck disable=SC2094 # a pipe
  stream_machine "$1" local_stream_send "$4" "$6" < "$directory/back" | stream_machine "$2" local_stream_receive "$3" "$4" "$5" > "$directory/back"
)

# local_copy_with_rsync FROM TO CLAIM PATH TOKEN: the quick pass misses a change that keeps the size and the second.
local_copy_with_rsync() {
  local_copy_rsync "$@" quick
  if local_copy_rsync "$@" compare; then return; fi
  echo 'copying the files whose checksums differ'
  local_copy_rsync "$@" checksum
  local_copy_rsync "$@" compare
}

# local_copy_with_tar FROM TO CLAIM PATH TOKEN [attributes]: the source computes its checksums during the copy.
local_copy_with_tar() (
  local directory reader found
  directory=$(mktemp -d)
  # shellcheck disable=SC2064 # the variable is gone when the trap runs
  trap "delete_temporary $(print_words "$directory")" EXIT
  on_machine "$2" local_data_empty "$3" "$4"
  on_machine "$1" local_stream_manifest "$4" "${6:-}" > "$directory/from" &
  reader=$!
  on_machine "$1" local_stream_archive "$4" | stream_machine "$2" local_stream_extract "$3" "$4" "$5"
  on_machine "$2" local_stream_manifest "$4" "${6:-}" > "$directory/to"
  wait "$reader"
  if [ -s "$directory/from" ] && [ "$(checksum "$directory/from")" = "$(checksum "$directory/to")" ]; then return; fi
  found=$(LC_ALL=C sort "$directory/from" "$directory/to" | LC_ALL=C uniq -u | sed -n 1,10p | LC_ALL=C tr -c '[:print:]\n' '?')
  fail "an equal copy of $4" "these differences: $found"
)

# local_copy_live FROM TO CLAIM PATH: the first pass, while pods write.
local_copy_live() {
  local method token=$$-$RANDOM$RANDOM
  method=$(local_copy_method "$1" "$2")
  if [ "$method" != rsync ]; then echo "note: without rsync on $1 and $2, all data of $3 is copied while its pods are stopped"; return; fi
  local_copy_open "$@" "$token"
  local_copy_rsync "$@" "$token" live
  on_machine "$2" local_data_flush "$4"
}

# local_copy_compare_holes TO CLAIM PATH MIB: file systems allocate blocks differently, so a tenth of the holes, and 2 MiB, may be missing.
local_copy_compare_holes() {
  local found
  assert_number "the holes in $3" "$4"
  [ "$4" -gt 2 ] || return 0
  found=$(on_machine "$1" local_data_fingerprint "$3")
  assert_number "the holes in its copy" "${found#* }"
  [ "$((${found#* } + 2))" -lt "$(($4 * 9 / 10))" ] || return 0
  findings_report_with_record <<< "problem volume-holes/$2 its files have $4 MiB of holes, and their copies ${found#* } MiB"
}

# local_copy_final FROM TO CLAIM PATH: copies, compares and syncs. Prints the fingerprint that the source had before.
local_copy_final() {
  local found before parents from to token=$$-$RANDOM$RANDOM
  found=$(on_machine "$1" local_data_describe_source "$3" "$4")
  IFS='|' read -r before parents from <<< "${found//$'\n'/ }"
  # shellcheck disable=SC2086 # one word for each directory
  to=$(on_machine "$2" local_data_open "$3" "$4" "$token" $parents)
  found=$(local_copy_choose "$from" "$to")
  case $found in
    rsync) local_copy_with_rsync "$@" "$token" ;;
    tar) local_copy_with_tar "$@" "$token" ;;
    *) local_copy_with_tar "$@" "$token" attributes ;;
  esac >&2
  on_machine "$2" local_data_seal "$3" "$4"
  local_copy_compare_holes "$2" "$3" "$4" "${before#* }"
  echo "${before% *}"
}
