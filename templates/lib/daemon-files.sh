# shellcheck shell=bash
# With `configuration: edited`, a new machine gets the whole configuration of keepalived or of the load balancer from its model, and the files that it
# names. PROGRAM is `keepalived`, `haproxy` or `nginx`; its directory is /etc/PROGRAM.

# daemon_references FILE: prints the paths that a configuration or a script names. After `crt`, `root` and `alias`, a directory counts too.
daemon_references() {
  { grep -Iv '^[[:space:]]*[#!]' "$1" || true; } | tr -d "\"'\r" | tr ';,()=' ' ' | awk '
    $1 ~ /^(crt|ca)-base$/ { base[substr($1, 1, 2)] = $2 "/" }
    { for (i = 1; i <= NF && $i !~ /^#/; i++) {
      key = i > 1 ? $(i - 1) : ""; path = key ~ /^(crt|ca-file|crl-file)$/ && $i !~ /^\// ? base[key == "crt" ? "cr" : "ca"] $i : $i
      if (path ~ /^\/[^\/]/) print (key ~ /^(crt|root|alias)$/ ? "tree" : "file"), path
    } }' | sort -u
}

# daemon_named_files FILE [DEPTH]: prints the files that it names, three levels deep, except those of the system and of Kubernetes.
daemon_named_files() {
  local kind pattern path
  while read -r kind pattern; do
    case $pattern in /proc/* | /sys/* | /dev/* | /run/* | /var/run/* | /var/log/* | *.log | /tmp/* | /etc/kubernetes/* | /var/lib/rancher/*) continue ;; esac
    if [[ $pattern =~ ^(/usr)?/(s?bin|lib[^/]*)/|^/etc/(hosts|hostname|resolv.conf|passwd|group|shadow|ssl/certs/ca-cert.*)$ ]]; then continue; fi
    for path in $pattern; do
      if [ "$kind" = tree ] && [ -d "$path" ]; then find -L "$path" -type f; fi
      [ -f "$path" ] || continue
      echo "$path"
      if [ "${2:-0}" -lt 3 ]; then daemon_named_files "$path" "$((${2:-0} + 1))"; fi
    done
  done < <(daemon_references "$1")
}

# daemon_archive PROGRAM [FILE]: on a machine. Prints an archive of the directory, of FILE, of the settings of the unit, and of what they name.
daemon_archive() {
  local file files directory
  files=$({ find -L "/etc/$1" "/etc/systemd/system/$1.service.d" /etc/{default,sysconfig}/"$1" ${2:+"$2"} -type f 2> /dev/null || true; })
  files+=$'\n'$(while IFS= read -r file; do daemon_named_files "$file"; done <<< "$files")
  directory=$(mktemp -d)
  { machine_networks; grep -H 1 /proc/sys/net/ipv[46]/ip_nonlocal_bind || true; private_directories <<< "$files"; } > "$directory/replank-machine"
  sort -u <<< "$files" | sed '/^$/d; /keepalived[.]config-opts$/d; s|^/||' |
    tar -czhf - --hard-dereference --no-unquote -C "$directory" replank-machine -C / -T -
  delete_temporary "$directory"
}

# daemon_allow_foreign_addresses FACTS: a load balancer that binds a virtual IP starts only with ip_nonlocal_bind (ip-sysctl.rst of Linux).
daemon_allow_foreign_addresses() {
  local file files
  files=$(sed -n 's/:1$//p' <<< "$1" | sed -n '\|^/proc/sys/|p')
  for file in $files; do
    if grep -qsx 1 "$file"; then continue; fi
    replace_file "/etc/sysctl.d/90-replank-$(cut -d / -f 5 <<< "$file")-nonlocal-bind.conf" echo "$(tr / . <<< "${file#/proc/sys/}") = 1"
    echo 1 > "$file"
  done
}

# daemon_place PROGRAM FILE DIRECTORY PATH: installs one file of the unpacked archive. Of the files that the configuration only names, none is replaced.
daemon_place() {
  local source=$3$4
  if grep -Iq . "$source" && [[ $4 != *.pem && $4 != *.key && $4 != *.crt ]]; then
    replace_file "$source" machine_adapt_file "$(cat "$3/replank-machine")" "$source" keep-servers
  fi
  create_private_directories "$(cat "$3/replank-machine")" "$4"
  case $4 in
    "/etc/$1/"* | "$2" | "/etc/default/$1" | "/etc/sysconfig/$1") place_file "$source" "$4" ;;
    *) add_file "$source" "$4" ;;
  esac
}

# daemon_install PROGRAM [FILE]: on the new machine, from the archive on standard input. The files of the package go into a backup: a default site of
# nginx would collide with that of the model. keepalived.config-opts belongs to the build of Debian, which does not start without it.
daemon_install() {
  local path directory
  directory=$(backup_file "$1.incoming")
  backup_paths "$1.package.tar.gz" "/etc/$1" /etc/{default,sysconfig}/"$1" ${2:+"$2"}
  delete_tree "$directory"
  mkdir -m 0700 "$directory"
  tar -C "$directory" -xzpf -
  assert_files "$directory/replank-machine"
  if [ -e "/etc/$1/$1.config-opts" ]; then mkdir -p "$directory/etc/$1"; cp -p "/etc/$1/$1.config-opts" "$directory/etc/$1/"; fi
  delete_tree "/etc/$1"
  while IFS= read -r path; do daemon_place "$1" "${2:-}" "$directory" "/$path"; done < <(find "$directory" -mindepth 2 -type f -printf '%P\n')
  { grep -rhsE '^[[:space:]]*chroot[[:space:]]+/' "/etc/$1" || true; } | awk '{ print $2 }' | xargs -r mkdir -p
  daemon_allow_foreign_addresses "$(cat "$directory/replank-machine")"
  delete_tree "$directory"
  systemctl daemon-reload
}

# daemon_uninstall PROGRAM: the rollback of daemon_install. The files that the configuration names stay.
daemon_uninstall() {
  has_backup "$1.package.tar.gz" || return 0
  delete_tree "/etc/$1"
  restore_paths "$1.package.tar.gz"
  mark_restored "$(backup_file "$1.package.tar.gz")"
}

# daemon_save PROGRAM NAMES [FILE]: on the workstation, before these machines stop running it.
daemon_save() {
  local name
  for name in ${2//,/ }; do save_output "$(configuration_file "$name" "$1.tar.gz")" on_machine "$name" daemon_archive "$1" ${3:+"$3"}; done
}

# daemon_copy PROGRAM MODEL RUNNING NAME [FILE]: on the workstation. A model that has stopped is read from the record, or else RUNNING takes its place.
daemon_copy() {
  local saved
  saved=$(configuration_file "$2" "$1.tar.gz")
  if [ "$2" != "$3" ] && [ -e "$saved" ]; then
    echo "$4 gets the saved configuration of $1 from $2"
  else
    echo "$4 gets the configuration of $1 from $3"
    saved=$(record_file "$1.tar.gz")
    save_output "$saved" on_machine "$3" daemon_archive "$1" ${5:+"$5"}
  fi
  into_machine "$4" daemon_install "$1" ${5:+"$5"} < "$saved"
}
