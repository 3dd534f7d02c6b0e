# shellcheck shell=bash
# The files that flags, volumes and settings name. A machine that joins gets those of a running node. ROLE is `control-plane` or `worker`.
# Its entries are `file:PATH`, `optional:PATH`, `own:PATH` for a file that differs between machines, `directory:PATH` for one that a program
# writes to, and `mount:PATH_IN_POD:PATH`.

# recipe_entries ROLE
recipe_entries() { if [ "$1" = worker ]; then echo "$PLAN_RECIPE_WORKER"; else echo "$PLAN_RECIPE_CONTROL_PLANE"; fi; }

# recipe_is_generated PATH: logs, files of the system, and those that kubeadm or k3s write themselves.
recipe_is_generated() {
  local entry
  case $1 in
    /proc/* | /sys/* | /dev/* | /run/* | /var/run/* | /var/log/* | *.log | /etc/hosts | /etc/hostname | /etc/resolv.conf | /etc/machine-id) return ;;
    */ca-certificates.crt | */ca-bundle.crt | /etc/kubernetes/admin.conf | /etc/kubernetes/kubelet.conf | /var/lib/kubelet/pki/*) return ;;
    /etc/kubernetes/scheduler.conf | /etc/kubernetes/controller-manager.conf) return ;;
  esac
  for entry in $PLAN_RECIPE_GENERATED; do if [[ $1 == "$entry" || $1 == "$entry"/* ]]; then return 0; fi; done
  return 1
}

# recipe_references FILE ROLE: prints the paths in a file as they are on this machine, such as the policy that an admission configuration names.
recipe_references() {
  { grep -Iv '^ *#' "$1" || true; } | awk -v entries="$(recipe_entries "$2")" -v directory="${1%/*}" '
    { for (i = split($0, words, /[^A-Za-z0-9._+\/-]+/); i > 0; i--) {
      path = words[i]; sub(/^\/+/, "/", path)
      if (path !~ /^\//) { if (path ~ /[.](ya?ml|json|crt|pem|key|conf|kubeconfig)$/) print directory "/" path; continue }
      for (j = split(entries, list, " "); j > 0; j--) if (split(list[j], mount, ":") == 3 && index(path "/", mount[2] "/") == 1) break
      print j ? mount[3] substr(path, length(mount[2]) + 1) : path
    } }' | sort -u
}

# recipe_describe KIND PATH ROLE [DEPTH]: prints kind, checksum, mode and path of a file, and of the files that it names, three levels deep.
recipe_describe() {
  local path
  if [ -S "$2" ]; then echo "own - - $2"; return; fi
  if [ ! -f "$2" ] || recipe_is_generated "$2"; then return; fi
  echo "$1 $(checksum "$2") $(stat -L -c %a "$2") $2"
  if [ "$1" != file ] || [ "${4:-0}" -ge 3 ]; then return; fi
  for path in $(recipe_references "$2" "$3"); do recipe_describe file "$path" "$3" "$((${4:-0} + 1))"; done
}

# recipe_files ROLE: on a running node. A file that it lacks must be on the new machine.
recipe_files() {
  local entry kind path file
  for entry in $(recipe_entries "$1"); do
    kind=${entry%%:*} path=${entry#*:}
    case $kind in
      own) echo "own - - $path" ;;
      directory) echo "directory - $(stat -L -c %a "$path" 2> /dev/null || echo 700) $path" ;;
      file | optional)
        if [ "$kind" = file ] && [ ! -e "$path" ] && ! recipe_is_generated "$path"; then echo "own - - $path"; fi
        while IFS= read -r file; do recipe_describe "$kind" "$file" "$1"; done < <(find -L "$path" -type f -o -type s 2> /dev/null || true) ;;
    esac
  done | sort -u
}

# recipe_missing NODE: on the new machine. Reads the list of the node, and prints what is to be copied. No file is replaced.
recipe_missing() {
  local kind sum mode path
  while read -r kind sum mode path; do
    if [ ! -e "$path" ] && [ "$kind" = own ]; then
      finding problem "file$path" "expected $path, which a setting names, found none; it cannot be copied from $1, so create it on $THIS_HOST"
    elif [ ! -e "$path" ]; then
      echo "$kind $mode $path"
    elif [ "$kind" = file ] && [ "$(checksum "$path")" != "$sum" ]; then
      finding problem "file$path" "expected the same content as on $1, found another on $THIS_HOST; delete it there, and the plan copies it"
    fi
  done
}

# recipe_compare NODE NAME ROLE: on the workstation. Prints what is to be copied.
recipe_compare() {
  local files
  files=$(on_machine "$1" recipe_files "$3")
  if [ -n "$files" ]; then into_machine "$2" recipe_missing "$1" <<< "$files"; fi
}

# recipe_assert_compatible NODE NAME ROLE: on the workstation.
recipe_assert_compatible() { recipe_compare "$@" > /dev/null; }

# recipe_incoming: prints where a file arrives on a machine.
recipe_incoming() { echo "$(backup_directory)/incoming"; }

# recipe_place PATH: puts the file that has arrived there, unless one exists.
recipe_place() {
  add_file "$(recipe_incoming)" "$1"
  rm -f "$(recipe_incoming)"
}

# recipe_copy NODE NAME ROLE: on the workstation.
recipe_copy() {
  local missing kind mode path
  missing=$(recipe_compare "$@")
  while read -r kind mode path; do
    case $kind in
      directory) on_machine "$2" install -d -m "$mode" "$path" ;;
      file | optional)
        echo "$2 gets $path from $1"
        copy_file "$1" "$2" "$path" "$mode" "$(recipe_incoming)"
        on_machine "$2" recipe_place "$path" ;;
    esac
  done <<< "$missing"
}

# recipe_archive PATH...: prints an archive of these paths, and of the files of a control plane.
recipe_archive() {
  local files
  mapfile -t files < <(recipe_files control-plane | sed -n 's/^\(file\|optional\) [^ ]* [^ ]* //p')
  archive_paths "$@" ${files[@]+"${files[@]}"}
}
