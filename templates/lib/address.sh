# shellcheck shell=bash
# A machine outside the cluster gets another address, or that of its predecessor. The operator changes it, and the step waits.

# address_assert_route ADDRESS
address_assert_route() {
  ip route get "$1" > /dev/null || fail "a route from $THIS_HOST to $1" 'none' 'the old and the new network must reach each other during the whole plan'
}

# address_assert_free ADDRESS: on the machine that gets it. It may have the address already, on another interface.
address_assert_free() {
  if ! holds_address "$1" && address_responds "$1"; then
    fail "$1, the new address of $THIS_HOST, to be free" 'a response to a ping' 'choose another address'
  fi
}

# address_mark ADDRESS: leaves a file by which this machine is recognized at its new address. Clones share their machine ID.
address_mark() { replace_file /etc/replank-new-address echo "$PLAN_MIGRATION $THIS_HOST $1"; }

# address_unmark
address_unmark() { rm -f /etc/replank-new-address; }

# address_print_login NAME: ssh does not know a host key for a new address, and the plan accepts none.
address_print_login() {
  local login port
  read -r _ login port <<< "${PLAN_MACHINES[$1]}"
  printf '  ssh %s-p %s %s\n' "${PLAN_SSH_OPTIONS:+$(ssh_options_for "${login#*@}") }" "$port" "$login"
}

# address_wait NAME COMMAND OUTPUT OTHER: on the workstation. Waits until the command prints that on the machine, and the machine has its address.
# OTHER describes a machine on which it does not.
address_wait() {
  local address found state shown='' deadline=$((SECONDS + 14400))
  export REPLANK_SSH_SOCKETS=''
  address=$(machine_address "$1")
  while [ "$SECONDS" -lt "$deadline" ]; do
    if ! found=$(ssh_to "$1" "$2 2> /dev/null; PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to $address" < /dev/null 2> /dev/null); then
      state=$(os_login_problem "$1")
    elif ! grep -qxF "$3" <<< "$found"; then
      state=$4
    elif ! grep -qF " $address" <<< "$(grep -vxF "$3" <<< "$found" || true)"; then
      state="the machine without the address $address"
    else
      return 0
    fi
    if [ "$state" != "$shown" ]; then echo "waiting for $1, found $state"; shown=$state; fi
    sleep 5
  done
  fail "$1 at $address within 4 hours" "$shown" 'run this step again to keep waiting'
}

# address_wait_for_change NAME OLD_ADDRESS
address_wait_for_change() {
  local address
  address=$(machine_address "$1")
  echo "Change the address of $1 from $2 to $address now:"
  echo '  * in its network configuration or at the DHCP server, so that it lasts over a reboot'
  echo '  * in DNS, in /etc/hosts of all machines that list it, and in firewalls and security groups'
  echo 'Its host key stays the same. Connect once, so that ssh saves it for the new address:'
  address_print_login "$1"
  address_wait "$1" 'cat /etc/replank-new-address' "$PLAN_MIGRATION $1 $address" 'another machine, without the file /etc/replank-new-address'
}

# address_wait_for_successor NAME PREDECESSOR
address_wait_for_successor() {
  echo "Give $1 the address $(machine_address "$1") of $2 now, in one of these ways:"
  echo "  * switch $2 off for good, and start a new machine with this address and the host name $1"
  echo "  * reinstall $2 with the host name $1"
  echo "  * if $2 runs and was cleaned up, rename it: hostnamectl set-hostname $1"
  echo 'If the host key changes, compare it with the one that the console shows, remove the old one with ssh-keygen -R, and connect once:'
  address_print_login "$1"
  address_wait "$1" 'hostname | cut -d . -f 1' "${1%%.*}" 'another host name'
  machine_adopt "$1"
}

# address_assert_forgotten OLD_ADDRESS: the name of this machine and the flags of its kubelet do not have the old address.
address_assert_forgotten() {
  local files
  if ! holds_address "$1" &&
    awk -v old="$1" -v name="$THIS_HOST" '$1 == old { for (i = 2; i <= NF; i++) if ($i == name) found = 1 } END { exit !found }' /etc/hosts; then
    soft fail "no line for $THIS_HOST with $1 in /etc/hosts" 'one' 'write the new address there'
  fi
  files=$(grep -lswF -e "$1" /etc/{default,sysconfig}/kubelet /etc/systemd/system/kubelet.service.d/*.conf || true)
  [ -z "$files" ] || fail "no flag of the kubelet with $1" "that address in $files" 'write the new address there, and run systemctl daemon-reload'
}

# address_assert_reaches NAME PORT
address_assert_reaches() {
  tcp_connects "$(machine_address "$1")" "$2" ||
    fail "a TCP connection from $THIS_HOST to $1 port $2" 'none' 'the old and the new network must reach each other during the whole plan'
}
