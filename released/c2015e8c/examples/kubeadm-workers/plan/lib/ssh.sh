# shellcheck shell=bash
# Runs functions on other machines, and copies files between them. The workstation calls these.

# link_definitions TEXT: prints the settings and functions that the text names, and those that they name. A setting directly before a word with a
# leading underscore selects a function, as in "${PLAN_BALANCER}_check".
link_definitions() {
  local name
  {
    for name in "${!PLAN_@}"; do if [ "$name" != PLAN_MACHINES ]; then printf '%s=%q\n' "$name" "${!name}"; fi; done
    declare -f
    printf '%s\n' '-- text --' "$1"
  } | awk '
    is_text { pending[++count] = $0; next }
    $0 == "-- text --" { is_text = 1; next }
    /^[A-Za-z0-9_.:-]+ \(\) $/ { name = $1 }
    name == "" { setting[substr($0, 1, index($0, "=") - 1)] = substr($0, index($0, "=") + 1); next }
    { body[name] = body[name] $0 "\n" }
    END {
      for (at = 1; at <= count; at++) for (i = split(pending[at], words, /[^A-Za-z0-9_.-]+/); i > 0; i--) {
        word = words[i]
        if (word ~ /^_/ && words[i - 1] in setting) word = setting[words[i - 1]] word
        if (word ~ /^PLAN_/) sub(/[.-].*/, "", word)
        if (seen[word]++) continue
        if (word in setting) print word "=" setting[word]; else if (word in body) printf "%s", pending[++count] = body[word]
      }
    }'
}

# print_words WORD...: as a line of shell. `printf %q` would write escapes that depend on the locale.
print_words() {
  local word line='' quote=\'\"\'\"\'
  for word in "$@"; do
    if [[ -z $word || $word == *[![:alnum:]_@%+=:,./-]* ]]; then word=\'${word//\'/$quote}\'; fi
    line+=" $word"
  done
  printf '%s\n' "${line# }"
}

# link_call MACHINE COMMAND...: prints a script that runs the command on the machine, or on the `workstation`, without any other file.
link_call() {
  local on=$1 name start=strict_mode
  shift
  if [ "$on" != workstation ]; then start+=$'\n'"assert_host $on"; elif kubeconfig_is_chosen; then start+=$'\n'kubeconfig_select; fi
  echo 'declare -A PLAN_MACHINES=()'
  for name in $(tr -cs 'A-Za-z0-9.-' '\n' <<< "$on $*"); do
    if [ -n "${PLAN_MACHINES[$name]:-}" ]; then printf "PLAN_MACHINES[%s]='%s'\n" "$name" "${PLAN_MACHINES[$name]}"; fi
  done
  link_definitions "$start $*"
  echo "$start"
  print_words "$@"
}

# ssh_options_for HOST: a machine that is the last jump host is reached without that hop, which ssh refuses (OpenSSH, ssh.c: "jumphost loop").
ssh_options_for() {
  local given=${PLAN_SSH_OPTIONS:-} last
  last=${given##*[=,@]}
  if [[ $given != *ProxyJump=* || ${last%:*} != "$1" ]]; then echo "$given"; return; fi
  case ${given##*=} in *,*) echo "${given%,*}" ;; *) echo "${given%=*}=none" ;; esac
}

# ssh_to NAME COMMAND: never prompts, and never waits indefinitely. All connections to a machine at one address share a socket in the directory
# that run.sh provides (ssh_config(5), ControlMaster).
ssh_to() {
  local login port options
  read -r _ login port <<< "${PLAN_MACHINES[$1]}"
  read -r -a options <<< "-o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 ${PLAN_SSH_OPTIONS:+$(ssh_options_for "${login#*@}")}"
  if [ -n "${REPLANK_SSH_SOCKETS:-}" ]; then
    options+=(-o ControlMaster=auto -o ControlPersist=600)
    options+=(-o "ControlPath=$REPLANK_SSH_SOCKETS/$(cksum <<< "$1" | cut -d ' ' -f 1)-$(cksum <<< "$login" | cut -d ' ' -f 1)")
  fi
  ssh "${options[@]}" -p "$port" "$login" "$2"
}

# into_machine NAME COMMAND...: runs a function or a program as root on the machine, and passes standard input to it. The script is sent before
# that input and ends with a NUL, so no argument appears in a process list, and a script that arrives in part does not run.
into_machine() {
  local script status=0 sudo='sudo -n -H '
  case ${PLAN_MACHINES[$1]} in *' root@'*) sudo='' ;; esac
  script=$(link_call "$@")
  { printf '%s\0' "$script"; cat; } | ssh_to "$1" "${sudo}bash -c 'IFS= read -r -d \"\" script && eval \"\$script\"'" || status=${PIPESTATUS[1]}
  case $status in
    0 | 97) return "$status" ;;
    255) fail "an ssh connection to $1" 'none' 'see the message of ssh above' ;;
    *) fail "$2 to run as root on $1" "exit status $status" "${sudo:+sudo must need neither a password nor a terminal (requiretty)}" ;;
  esac
}

# on_machine NAME COMMAND...: the same without input.
on_machine() { into_machine "$@" < /dev/null; }

# on_machines NAMES COMMAND...: on one machine after the other.
on_machines() {
  local name
  for name in ${1//,/ }; do on_machine "$name" "${@:2}"; done
}

# with_prefix TEXT COMMAND...: puts the text before each line of its standard error.
with_prefix() { { "${@:2}" 2>&1 >&3 | sed "s/^/$1/" >&2; } 3>&1; }

# for_each_machine FILE FUNCTION [ARGUMENT]...: calls `FUNCTION NAME ARGUMENT...` for every machine that the file lists, eight at a time: a jump
# host drops connections from the tenth on that is still logging in (sshd_config(5), MaxStartups). A caller may set MACHINES_AT_ONCE.
for_each_machine() {
  local name row entry running=() failed='' REPLANK_SSH_SOCKETS=''
  while read -r name row; do
    case $name in '#'*) continue ;; esac
    PLAN_MACHINES["$name"]=$row
    with_prefix "on $name: " "$2" "$name" "${@:3}" < /dev/null &
    running+=("$! $name")
    if [ "${#running[@]}" -lt "${MACHINES_AT_ONCE:-8}" ]; then continue; fi
    wait "${running[0]% *}" || failed+=" ${running[0]#* }"
    running=("${running[@]:1}")
  done < "$1"
  for entry in ${running[@]+"${running[@]}"}; do wait "${entry% *}" || failed+=" ${entry#* }"; done
  [ -z "$failed" ] || fail "$2 to succeed for all machines" "failures for$failed" 'see the messages above'
}

# checksum [PATH]: prints the SHA-256 of a file, or of standard input.
checksum() { sha256sum "${1:--}" | cut -d ' ' -f 1; }

# write_file PATH OWNER MODE CHECKSUM: writes standard input to the file with one rename, if all of it has arrived.
write_file() {
  (umask 022; mkdir -p "${1%/*}/")
  rm -f "$1.replank-new"
  (umask 077; cat > "$1.replank-new")
  if [ "$(checksum "$1.replank-new")" != "$4" ]; then rm -f "$1.replank-new"; fail "all of $1 to arrive" 'another checksum'; fi
  chown "$2" "$1.replank-new"
  chmod "$3" "$1.replank-new"
  mv -f "$1.replank-new" "$1"
}

# install_file FILE MACHINE PATH OWNER MODE: copies a file of this step to a machine.
install_file() {
  local file="steps/$PLAN_STEP/$1" sum
  sum=$(checksum "$file")
  into_machine "$2" write_file "$3" "$4" "$5" "$sum" < "$file"
}

# install_text MACHINE PATH TEXT: writes lines that may be secret to a file that only root can read.
install_text() { printf '%s\n' "$3" | into_machine "$1" write_file "$2" root:root 0600 "$(printf '%s\n' "$3" | checksum)"; }

# copy_file FROM TO PATH MODE [DESTINATION]: copies a file from one machine to another, without printing it.
copy_file() {
  local sum
  sum=$(on_machine "$1" checksum "$3")
  on_machine "$1" cat "$3" | into_machine "$2" write_file "${5:-$3}" root:root "$4" "$sum"
}

# assert_variable NAME WHAT: the environment of the workstation contains a secret.
assert_variable() { [ -n "${!1:-}" ] || fail "$2 in the variable $1" 'none' 'export it, and run this step again'; }
