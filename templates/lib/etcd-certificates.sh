# shellcheck shell=bash
# The certificates of a machine that joins an external etcd as a `member` or as a `client` (KIND). Those that it lacks are signed on a member that has
# the CA key. No key leaves its machine.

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

# etcd_add_user
etcd_add_user() { id -u "$PLAN_ETCD_USER" > /dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin "$PLAN_ETCD_USER"; }

# etcd_create_user
etcd_create_user() {
  local file
  etcd_add_user
  for file in $PLAN_ETCD_CA $PLAN_ETCD_CERT $PLAN_ETCD_KEY; do
    runuser -u "$PLAN_ETCD_USER" -- test -r "$(etcd_file "$file")" || fail "the user $PLAN_ETCD_USER to read $(etcd_file "$file")" 'no permission'
  done
}

# etcd_missing_certificates KIND: prints the paths of the spec for certificate and key, where this machine lacks the certificate.
etcd_missing_certificates() {
  local certificate key
  { if [ "$1" = member ]; then echo "$PLAN_ETCD_CERT $PLAN_ETCD_KEY"; fi; echo "$PLAN_ETCD_CLIENT_CERT $PLAN_ETCD_CLIENT_KEY"; } | uniq |
    while read -r certificate key; do
      if [ -s "$(etcd_file "$certificate")" ]; then assert_files "$(etcd_file "$key")"; else echo "$certificate $key"; fi
    done
}

# etcd_ca_key: prints the path of the key that belongs to the CA certificate, if it is in the same directory, and has no passphrase.
etcd_ca_key() {
  local ca public file
  ca=$(etcd_file "$PLAN_ETCD_CA")
  public=$(openssl x509 -noout -pubkey -in "$ca")
  for file in "${ca%/*}"/*; do
    if [ -f "$file" ] && [ "$(openssl pkey -pubout -passin pass: -in "$file" 2> /dev/null || true)" = "$public" ]; then echo "$file"; return; fi
  done
}

# etcd_signer MEMBERS NAME MISSING: on the workstation. Prints the first member that has the CA key.
etcd_signer() {
  local name key
  for name in ${1//,/ }; do
    key=$(on_machine "$name" etcd_ca_key)
    if [ -n "$key" ]; then echo "$name"; return; fi
  done
  fail "the etcd certificate and key ${3//\{machine\}/$2}" 'none, and no CA key to issue them' \
    "put them on $2, or put the CA key into the directory of $PLAN_ETCD_CA on one of $1"
}

# etcd_assert_signer NAME [MEMBERS]: on the workstation, before NAME leaves. Without a certificate it could not return, and etcd would stay one short.
etcd_assert_signer() {
  local name key members=${2:-}
  for name in ${members//,/ }; do
    key=$(on_machine "$name" etcd_ca_key)
    [ -z "$key" ] || return 0
  done
  finding problem "etcd-ca-key/$1" "expected the CA key of etcd on ${members:+one of }${members:-a member that is not reinstalled}, for the next \
certificate of $1, found none; put it beside $PLAN_ETCD_CA there, or accept this and bring the key or a certificate when $1 is prepared"
}

# etcd_retire_certificate: the next preparation issues another one.
etcd_retire_certificate() {
  local certificate
  certificate=$(etcd_file "$PLAN_ETCD_CERT")
  if [ ! -e "$certificate" ] || certificate_covers "$THIS_ADDRESS" < "$certificate"; then return; fi
  install -d -m 0700 "$(backup_directory)"
  mv --backup=numbered "$certificate" "$(backup_directory)/etcd-certificate.old-address"
}

# etcd_assert_certificates_possible MEMBERS NAME KIND: on the workstation. The machine has valid certificates, or they can be issued.
etcd_assert_certificates_possible() {
  local missing ca
  missing=$(on_machine "$2" etcd_missing_certificates "$3")
  ca=$(on_machine "$2" nonempty_path "${PLAN_ETCD_CA//\{machine\}/$2}")
  if [ -n "$ca" ]; then etcd_assert_same_ca "${1%%,*}" "$2"; fi
  if [ -n "$missing" ]; then etcd_signer "$1" "$2" "$missing" > /dev/null; fi
  if [ -z "$missing" ] && [ -n "$ca" ] && [ "$3" = member ]; then on_machine "$2" etcd_assert_certificates; fi
}

# etcd_subject CERTIFICATE NAME: prints the subject of a certificate of this machine, with NAME in place of its name. etcd may require a common name.
etcd_subject() {
  local subject
  subject=$(openssl x509 -noout -subject -nameopt sep_multiline,sname,utf8 -in "$(etcd_file "$1")" | sed '1d; s|[/\\+]|\\&|g; s|^ *|/|' | tr -d '\n')
  subject=${subject//"$THIS_HOST"/$2}
  echo "${subject:-/CN=$2}"
}

# etcd_request_certificate KEY SUBJECT KIND: prints a signing request. The key is created unless it exists.
etcd_request_certificate() {
  local key
  key=$(etcd_file "$1")
  save_output "$(recipe_incoming)" openssl genrsa 2048
  recipe_place "$key"
  if [ "$3" = member ]; then etcd_add_user; chown "$PLAN_ETCD_USER" "$key"; fi
  openssl req -new -utf8 -key "$key" -subj "$2"
}

# etcd_sign CERTIFICATE NAME: signs the request on standard input. It gets the DNS names and the expiry of that certificate here, but at least a year.
etcd_sign() {
  local model names days
  model=$(etcd_file "$1")
  names=$(openssl x509 -noout -text -in "$model" | { grep -o 'DNS:[^, ]*' || true; } | { grep -vxF "DNS:$THIS_HOST" || true; })
  names=$(printf '%s\n' "$names" "DNS:$2" DNS:localhost "IP:$(machine_address "$2")" IP:127.0.0.1 IP:::1 | sed '/^$/d' | sort -u | paste -sd ,)
  days=$((($(date -d "$(openssl x509 -noout -enddate -in "$model" | cut -d = -f 2)" +%s) - $(date +%s)) / 86400))
  openssl x509 -req -sha256 -CA "$(etcd_file "$PLAN_ETCD_CA")" -CAkey "$(etcd_ca_key)" -set_serial "0x$(openssl rand -hex 16)" \
    -days "$((days > 365 ? days : 365))" -extfile <(printf '%s\n' basicConstraints=critical,CA:FALSE "subjectAltName=$names" \
      keyUsage=critical,digitalSignature,keyEncipherment extendedKeyUsage=serverAuth,clientAuth)
}

# etcd_issue_certificates MEMBERS NAME KIND: on the workstation. No file is replaced.
etcd_issue_certificates() {
  local missing signer certificate key text ca=${PLAN_ETCD_CA//\{machine\}/$2}
  text=$(on_machine "$2" nonempty_path "$ca")
  if [ -z "$text" ]; then
    copy_file "${1%%,*}" "$2" "${PLAN_ETCD_CA//\{machine\}/${1%%,*}}" 0644 "$(recipe_incoming)"
    on_machine "$2" recipe_place "$ca"
  fi
  missing=$(on_machine "$2" etcd_missing_certificates "$3")
  [ -n "$missing" ] || return 0
  signer=$(etcd_signer "$1" "$2" "$missing")
  while read -r certificate key; do
    text=$(on_machine "$signer" etcd_subject "$certificate" "$2")
    text=$(on_machine "$2" etcd_request_certificate "$key" "$text" "$3")
    text=$(into_machine "$signer" etcd_sign "$certificate" "$2" <<< "$text")
    into_machine "$2" write_file "$(recipe_incoming)" root:root 0644 "$(checksum <<< "$text")" <<< "$text"
    on_machine "$2" recipe_place "${certificate//\{machine\}/$2}"
    echo "$signer has signed ${certificate//\{machine\}/$2} of $2: $(on_machine "$2" openssl x509 -noout -enddate -in "${certificate//\{machine\}/$2}")"
  done <<< "$missing"
}
