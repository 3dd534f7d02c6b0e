# shellcheck shell=bash
# Imports the packages of an operating system into the repository of machines without internet access. The workstation calls these.
# INDEXES are the URLs of one package index for several processor architectures, with spaces between them.

# packages_are_served INDEXES...: succeeds if each index can be downloaded for at least one architecture.
packages_are_served() {
  local indexes urls url found missing=''
  for indexes in "$@"; do
    found=''
    read -r -a urls <<< "$indexes"
    for url in "${urls[@]}"; do
      if curl --globoff -fsS -o /dev/null --max-time 20 "$url" 2> /dev/null; then found=$url; fi
    done
    if [ -n "$found" ]; then echo "served: $found"; else echo "not served: $indexes" >&2; missing=yes; fi
  done
  [ -z "$missing" ]
}

# packages_assert_served INDEXES...
packages_assert_served() { packages_are_served "$@" || fail 'every package index to be served' 'that those above are not'; }

# packages_assert_can_import REPOSITORY [dce5Installer|kubeanScripts ARCHIVE ISO]: kubean's scripts are beside the archive. Its download contains
# the archive that they need, and is often taken for it.
packages_assert_can_import() {
  local script count
  assert_programs curl
  curl --globoff -fsS -o /dev/null --max-time 20 "$1/minio/health/live" || echo "$1 does not respond like MinIO; the verification checks its packages" >&2
  [ -n "${2:-}" ] || return 0
  assert_files "$3" "$4"
  if [ "$2" = dce5Installer ]; then assert_programs dce5-installer; return 0; fi
  for script in "${3%/*}/import_ospkgs.sh" "${3%/*}/import_iso.sh"; do [ -r "$script" ] || fail "the file $script" 'none, or an unreadable one'; done
  assert_programs mc
  assert_variable MINIO_USER 'the user of the object store'
  assert_variable MINIO_PASS 'the password of the object store'
  [ "$(id -u)" = 0 ] || sudo -n true || fail 'root, or sudo without a password' 'neither' 'import_iso.sh mounts the ISO image'
  count=$(tar -tf "$3" | awk '/(^|\/)resources\// { found++ } END { print found + 0 }')
  [ "$count" -gt 0 ] || fail "a directory resources in $3" 'none' 'use the archive inside it, os-pkgs-amd64.tar.gz or os-pkgs-arm64.tar.gz'
}

# packages_import REPOSITORY dce5Installer|kubeanScripts ARCHIVE ISO INDEXES...: unless they are served already. kubean's scripts unpack into the
# current directory, and mount the ISO image.
packages_import() {
  if packages_are_served "${@:5}"; then return 0; fi
  if [ "$2" = dce5Installer ]; then dce5-installer import-artifact --os-pkgs-path="$3" --iso-path="$4"; return 0; fi
  PACKAGES_DIRECTORY=$(mktemp -d)
  trap 'delete_temporary "$PACKAGES_DIRECTORY"' EXIT
  cd "$PACKAGES_DIRECTORY" || exit
  bash "${3%/*}/import_ospkgs.sh" "$1" "$3"
  if [ "$(id -u)" = 0 ]; then
    bash "${3%/*}/import_iso.sh" "$1" "$4"
  else
    sudo -n --preserve-env=MINIO_USER,MINIO_PASS bash "${3%/*}/import_iso.sh" "$1" "$4"
  fi
}
