# shellcheck shell=bash
# The holder of the virtual IP, for keepalived and kube-vip. The workstation calls these.

# vip_holders NAMES: prints those that hold the address. Fails if a machine does not respond, because that proves nothing.
vip_holders() {
  local name found
  for name in ${1//,/ }; do
    found=$(on_machine "$name" ip -o addr show to "$PLAN_VIP")
    if [ -n "$found" ]; then echo "$name"; fi
  done
}

# vip_assert_holder NAMES [ALLOWED]: exactly one of the machines holds the address, and it is one of ALLOWED. Prints its name.
vip_assert_holder() {
  local holders
  holders=$(vip_holders "$1")
  if [ "$(wc -w <<< "$holders")" != 1 ] || [[ ,${2:-$1}, != *",$holders,"* ]]; then fail "one holder of $PLAN_VIP among ${2:-$1}" "${holders:-none}"; fi
  echo "$holders"
}

# vip_assert_released NAMES
vip_assert_released() {
  local holders
  holders=$(vip_holders "$1")
  [ -z "$holders" ] || fail "no holder of $PLAN_VIP" "$holders"
}
