# shellcheck shell=bash
# The transport: runs functions on other machines, and copies files between them. The workstation calls these, except where a comment differs.
# Every command passes through it, so it starts few processes: in strict mode, `$(exec PROGRAM)` is one, and `$(PROGRAM)` is two.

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
  local login port options of_name of_login
  read -r _ login port <<< "${PLAN_MACHINES[$1]}"
  read -r -a options <<< "-o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 ${PLAN_SSH_OPTIONS:+$(ssh_options_for "${login#*@}")}"
  if [ -n "${REPLANK_SSH_SOCKETS:-}" ]; then
    of_name=$(exec cksum <<< "$1") of_login=$(exec cksum <<< "$login")
    options+=(-o ControlMaster=auto -o ControlPersist=600 -o "ControlPath=$REPLANK_SSH_SOCKETS/${of_name%% *}-${of_login%% *}")
  fi
  ssh "${options[@]}" -p "$port" "$login" "$2"
}

# machine_lock ATTEMPT: on a machine. The commands of one run.sh share the lock, and wait for those of another. `read-only` takes none. A command whose
# connection was lost ends within 70 seconds.
machine_lock() {
  local file=/run/replank.${PLAN_MIGRATION:-}.lock deadline=$((SECONDS + 90))
  if [ "$1" = read-only ] || [ ! -w /run ] || ! type -P flock > /dev/null; then return 0; fi
  exec 9>> "$file" || return 1
  while [ "$SECONDS" -lt "$deadline" ]; do
    if flock -s -n 9 && [ "$(< "$file")" = "$1" ]; then return 0; fi
    flock -u 9
    # If /run is full, the lock stays exclusive.
    if flock -x -n 9; then echo "$1" > "$file" || return 0; else sleep 0.3; fi
  done
  echo 'stop: a command of a plan still runs on this machine, from an attempt whose connection was lost: wait for it' >&2
  return 1
}

# machine_evaluate LINE: with the input that machine_serve has received.
machine_evaluate() {
  if [ "$MACHINE_INPUT" = . ]; then eval "$1" < /dev/null; else eval "$1" < <(printf '%s\n' "${MACHINE_INPUT%.}" | base64 -d 2> /dev/null || true); fi
}

# machine_serve ATTEMPT IDENTITY LINE: on a machine. The other end of into_machine.
machine_serve() {
  assert_programs base64 head timeout
  MACHINE_INPUT=$(exec sed '/^[.]$/q')
  [[ $MACHINE_INPUT == *. ]] || fail 'the whole input of the command' 'a part'
  machine_assert_identity "$THIS_HOST" "$2"
  machine_lock "$1" || exit 97
  export REPLANK_ATTEMPT=$1
  exec 5<&0
  process_run 60 machine_evaluate "$3"
  exit "$PROCESS_STATUS"
}

# machine_send SCRIPT: prints the script, a NUL, standard input in base64 and a line with a dot. Then it prints a dot every eight seconds.
machine_send() {
  set +eE
  trap - ERR
  trap 'kill $(jobs -p) 2> /dev/null; exit' TERM
  printf '%s\0' "$1" && base64 && echo . || exit
  while printf .; do command sleep 8 > /dev/null & wait "$!"; done 2> /dev/null
}

# machine_run_script NAME WHAT SENDER SCRIPT: runs the script as root. `SENDER SCRIPT` prints it with a NUL, and then its input.
machine_run_script() (
  local sender status=0 sudo='sudo -n -H '
  case ${PLAN_MACHINES[$1]} in *' root@'*) sudo='' ;; esac
  exec 7<&0
  exec < <("$3" "$4" <&7) 7<&-
  sender=$!
  ssh_to "$1" "${sudo}bash -c 'IFS= read -r -d \"\" script && eval \"\$script\"'" || status=$?
  kill "$sender" 2> /dev/null || true
  case $status in
    0 | 97) exit "$status" ;;
    143 | 255) fail "an ssh connection to $1" 'none, or one that was lost' 'when the machine responds, run this step again' ;;
    *) fail "$2 to run as root on $1" "exit status $status" "${sudo:+sudo must need neither a password nor a terminal (requiretty)}" ;;
  esac
)

# into_machine NAME COMMAND...: runs a function or a program as root on the machine, and passes standard input to it. No argument appears in a process
# list, and nothing runs before script and input have arrived. The machine compares its identity with the record, takes its lock, and ends the command
# when the connection ends or is silent for a minute.
into_machine() (
  local identity script
  identity=$(machine_identity "$1") || exit
  script=$(link_call "$1" machine_serve "${REPLANK_ATTEMPT:-$HOSTNAME.$$}" "$identity" "$(print_words "${@:2}")") || exit
  machine_run_script "$1" "$2" machine_send "$script"
)

# machine_serve_stream IDENTITY COMMAND...: on a machine. The other end of stream_machine.
machine_serve_stream() { machine_assert_identity "$THIS_HOST" "$1"; "${@:2}"; }

# machine_send_stream SCRIPT
machine_send_stream() { printf '%s\0' "$1"; exec cat; }

# stream_machine NAME COMMAND...: the same for input of any size, which the command reads as it arrives. The machine compares its identity. It takes no
# lock, and does not notice a silent connection: a later attempt must end the command.
stream_machine() (
  local identity script
  identity=$(machine_identity "$1") || exit
  script=$(link_call "$1" machine_serve_stream "$identity" "${@:2}") || exit
  machine_run_script "$1" "$2" machine_send_stream "$script"
)

# on_machine NAME COMMAND...: into_machine without input.
on_machine() { into_machine "$@" < /dev/null; }

# on_machines NAMES COMMAND...: on one machine after the other.
on_machines() {
  local name
  for name in ${1//,/ }; do on_machine "$name" "${@:2}"; done
}

# with_prefix TEXT COMMAND...: puts the text before each line of its standard error.
with_prefix() { { "${@:2}" 2>&1 >&3 | sed "s/^/$1/" >&2; } 3>&1; }

# for_each_machine FILE FUNCTION [ARGUMENT]...: calls `FUNCTION NAME ARGUMENT...` for every machine that the file lists, eight at a time: a jump
# host drops connections from the tenth on that is still logging in (sshd_config(5), MaxStartups). A caller may set MACHINES_AT_ONCE. Connections to
# many machines are not kept, because each is a process.
for_each_machine() {
  local name row rows entry running=() failed='' REPLANK_SSH_SOCKETS=${REPLANK_SSH_SOCKETS:-}
  mapfile -t rows < "$1"
  if [ "${#rows[@]}" -gt 32 ]; then REPLANK_SSH_SOCKETS=''; fi
  for row in ${rows[@]+"${rows[@]}"}; do
    read -r name row <<< "$row"
    case $name in '#'*) continue ;; esac
    PLAN_MACHINES["$name"]=$row
    with_prefix "on $name: " "$2" "$name" "${@:3}" < /dev/null &
    running+=("$! $name")
    if [ "${#running[@]}" -lt "${MACHINES_AT_ONCE:-8}" ]; then continue; fi
    wait "${running[0]% *}" || failed+=" ${running[0]#* }"
    running=("${running[@]:1}")
  done
  for entry in ${running[@]+"${running[@]}"}; do wait "${entry% *}" || failed+=" ${entry#* }"; done
  [ -z "$failed" ] || fail "$2 to succeed for all machines" "failures for$failed" 'see the messages above'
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
