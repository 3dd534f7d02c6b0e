# shellcheck shell=bash
# Findings have names, by which the spec can accept them. A `problem` must be settled, and makes the command fail. A `note` is only to be known.

# report_findings: reads lines of `problem|note NAME TEXT`, and prints each name once. Of one kind it prints at most 30.
report_findings() {
  accepted=$PLAN_ACCEPTED_FINDINGS awk '
    BEGIN { count = split(ENVIRON["accepted"], accepted, " ") }
    NF < 3 || seen[$2]++ { next }
    {
      for (i = 1; i <= count; i++) if (index($2 "/", accepted[i] "/") == 1) next
      if ($1 == "problem") status = 97
      kind = $1 ": " substr($2, 1, index($2 "/", "/") - 1)
      if (++found[kind] <= 30) print $1 ": " $2 ":" substr($0, length($1 $2) + 2)
    }
    END { for (kind in found) if (found[kind] > 30) print kind ": " found[kind] - 30 " more of this kind"; exit status }' >&2
}

# finding problem|note NAME TEXT: the function that calls it goes on.
finding() { soft report_findings <<< "$1 $2 ${3//$'\n'/, }"; }

# findings_report_with_record: report_findings for a step that runs, when the spec cannot be changed. The file `accepted-findings` of the record has
# further names.
findings_report_with_record() {
  local file more
  file=$(record_directory)/accepted-findings
  more=$({ cat "$file" 2> /dev/null || true; } | tr '\r\n' '  ')
  PLAN_ACCEPTED_FINDINGS="$PLAN_ACCEPTED_FINDINGS $more" report_findings ||
    fail 'no problem' 'those above' "repair each; or accept it under acceptFindings in the spec, and during a run with its name as a line of $file"
}

# findings_are_cleared COMMAND...: the command prints no problem.
findings_are_cleared() {
  local found
  found=$("$@") || exit
  findings_report_with_record <<< "$found"
}

# findings_wait SECONDS COMMAND...: waits until the command prints no problem. Those of the first half minute are not shown.
findings_wait() {
  if wait_until 30 1 findings_are_cleared "${@:2}" 2> /dev/null; then return; fi
  wait_until "$(($1 - 30))" 5 findings_are_cleared "${@:2}" 2>&1 | print_new_lines >&2 || exit 97
}

# check_programs PROGRAM:PACKAGE...
check_programs() {
  local entry
  for entry in "$@"; do
    type -P "${entry%:*}" > /dev/null || finding problem "program/${entry%:*}" "expected ${entry%:*} in PATH, found none; install the package ${entry#*:}"
  done
}

# check_certificates: those of Kubernetes and etcd on this machine.
check_certificates() {
  local file found severity
  command -v openssl > /dev/null || return 0
  for file in "$PLAN_CERTIFICATES"/{,etcd/}*.crt /etc/kubernetes/ssl/*.crt /var/lib/kubelet/pki/kubelet-client-current.pem; do
    if [ ! -s "$file" ] || found=$(openssl x509 -noout -checkend 2592000 -in "$file" 2>&1); then continue; fi
    severity=problem
    if [[ $found == *'will expire'* ]] && openssl x509 -noout -checkend 172800 -in "$file" > /dev/null 2>&1; then severity=note; fi
    finding "$severity" "certificate/$THIS_HOST$file" \
      "expected 30 more days of validity, found $(openssl x509 -noout -enddate -in "$file" 2>&1 || true); renew it before the migration"
  done
}
