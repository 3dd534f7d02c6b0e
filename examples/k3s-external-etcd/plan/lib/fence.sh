# shellcheck shell=bash disable=SC2034 # on_machine reads MACHINE_IS_NEW
# A machine that has failed. Nothing runs on it; the operator confirms that it is off. The workstation calls these.

# machine_print_if_silent NAME: a machine that refuses the connection or the login is running. The texts are those of strerror(3) and of OpenSSH.
machine_print_if_silent() {
  local message
  if message=$(ssh_to "$1" true 2>&1); then return; fi
  case $message in *'timed out'* | *'No route to host'* | *'Host is down'*) echo "$1" ;; esac
}

# fence_file NAME: prints the path of the confirmation.
fence_file() { echo "$(record_directory)/$1.is-off"; }

# fence_is_confirmed NAME
fence_is_confirmed() { [ "$(head -n 1 "$(fence_file "$1")" 2> /dev/null || true)" = "$1" ]; }

# fence_wait_for_confirmation NAME: a confirmation that is older than ten minutes was about an earlier failure.
fence_wait_for_confirmation() {
  local file
  file=$(fence_file "$1")
  (umask 077; mkdir -p "${file%/*}")
  if [ -n "$(find "$file" -mmin +10 2> /dev/null || true)" ]; then rm -f "$file"; fi
  echo "Make sure now that $1 ($(machine_address "$1")) is off and stays off:"
  echo '  * power it off at its management board or hypervisor and check the state there, or unplug it'
  echo '  * disable automatic power-on, and restarts by the hypervisor'
  echo '  * do not put its disk into another machine before it is wiped'
  printf 'Then, on this workstation, in another terminal:\n  echo %s > %q\n' "$1" "$file"
  printf "If another machine has its address now, confirm that too:\n  echo 'its address belongs to another machine' >> %q\n" "$file"
  wait_until 14400 5 fence_is_confirmed "$1" || fail 'a confirmation within 4 hours' 'none' 'run this step again'
}

# fence_withdraw NAME
fence_withdraw() { rm -f "$(fence_file "$1")"; }

# fence_assert_not_ready NAME: the workstation may have no route to a machine that runs. A node stays Ready for 50 seconds after its last report
# (--node-monitor-grace-period of kube-controller-manager). Clusters of binaries have no failed nodes.
fence_assert_not_ready() {
  local ready
  if [ -n "$PLAN_KUBECTL_IS_OLD" ]; then return; fi
  ready=$(kube get node "$1" --ignore-not-found -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}')
  [ "$ready" != True ] || fail "$1 to be off" 'its node Ready' 'the machine runs, but has the state failed in the spec'
}

# fence_assert_silent NAME
fence_assert_silent() { fence_assert_not_ready "$1"; fence_assert_no_response "$1"; }

# fence_assert_no_response NAME: nothing responds at its address: neither to a ping nor at the ports of ssh, the kubelet, the API server and etcd.
fence_assert_no_response() {
  local address port open
  if grep -qsx 'its address belongs to another machine' "$(fence_file "$1")"; then return; fi
  address=$(machine_address "$1")
  open=$(for port in "${PLAN_MACHINES[$1]##* }" 10250 6443 2379 2380; do
    if tcp_connects "$address" "$port" 2> /dev/null; then echo "$port"; fi &
  done; wait)
  [ -z "$open" ] || fail "$1 to be off" "a response from $address at port $open"
  if address_responds "$address"; then fail "$1 to be off" "a response from $address to a ping"; fi
}

# fence_assert_off NAME: the operator has confirmed it within the last day, and nothing responds.
fence_assert_off() {
  if ! fence_is_confirmed "$1" || [ -z "$(find "$(fence_file "$1")" -mmin -1440)" ]; then
    fail "a confirmation from the last 24 hours that $1 is off" 'none' "check that it is off, then run: echo $1 > $(fence_file "$1")"
  fi
  fence_assert_silent "$1"
}

# fence_assert_dropped_out NAME: the node is not Ready, and was on the machine that responds at its address. A node that was deleted has no machine ID.
fence_assert_dropped_out() {
  local registered found MACHINE_IS_NEW=yes
  fence_assert_not_ready "$1"
  registered=$(kube get node "$1" --ignore-not-found -o jsonpath='{.status.nodeInfo.machineID}' | tr -cd A-Za-z0-9)
  found=$(on_machine "$1" machine_id)
  [ "${registered:-$found}" = "$found" ] ||
    fail "the machine of the node $1 (ID $registered) at $(machine_address "$1")" "${found:-one without an ID}" 'correct its address in the spec'
}

# fence_stop_keepalived: on such a machine. Another candidate takes the address.
fence_stop_keepalived() { "${PLAN_KEEPALIVED_RUNNER}_disable" keepalived; }
