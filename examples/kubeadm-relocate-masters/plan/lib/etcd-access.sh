# shellcheck shell=bash
# The certificates and the user of a new etcd member.

# etcd_assert_certificates: the member certificate is valid for 30 more days, for this address, and for both directions.
etcd_assert_certificates() {
  local ca certificate client purpose
  ca=$(etcd_file "$PLAN_ETCD_CA") certificate=$(etcd_file "$PLAN_ETCD_CERT") client=$(etcd_file "$PLAN_ETCD_CLIENT_CERT")
  assert_files "$ca" "$certificate" "$(etcd_file "$PLAN_ETCD_KEY")" "$client" "$(etcd_file "$PLAN_ETCD_CLIENT_KEY")"
  openssl verify -CAfile "$ca" "$certificate" "$client" || fail "certificates that $ca has signed" 'the error above'
  openssl x509 -noout -checkend 2592000 -in "$certificate" || fail "$certificate to be valid for 30 days" 'an earlier expiry' 'issue a new one'
  certificate_covers "$THIS_ADDRESS" < "$certificate" || fail "$certificate to cover $THIS_ADDRESS" 'other names' 'issue a new one'
  for purpose in client server; do
    grep -q "SSL $purpose : Yes" <<< "$(openssl x509 -noout -purpose -in "$certificate")" ||
      fail "$certificate to be a $purpose certificate" 'another key usage' 'peers need both usages'
  done
}

# etcd_ca_checksum
etcd_ca_checksum() { checksum "$(etcd_file "$PLAN_ETCD_CA")"; }

# etcd_assert_same_ca MEMBER NAME: on the workstation.
etcd_assert_same_ca() {
  local theirs ours
  theirs=$(on_machine "$1" etcd_ca_checksum)
  ours=$(on_machine "$2" etcd_ca_checksum)
  [ "$theirs" = "$ours" ] || fail "the etcd CA certificate of $1 on $2" 'another one'
}

# etcd_create_user
etcd_create_user() {
  local file
  id -u "$PLAN_ETCD_USER" > /dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin "$PLAN_ETCD_USER"
  for file in $PLAN_ETCD_CA $PLAN_ETCD_CERT $PLAN_ETCD_KEY; do
    runuser -u "$PLAN_ETCD_USER" -- test -r "$(etcd_file "$file")" || fail "the user $PLAN_ETCD_USER to read $(etcd_file "$file")" 'no permission'
  done
}
