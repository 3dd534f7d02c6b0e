# shellcheck shell=bash
# Error handling, deadlines and machine addresses, for all other files. Variables named PLAN_* are in settings.sh, or in the step.
# A list of machines is one argument, with commas between the names.

# strict_mode: ends the script at the first command that fails, also inside $(...). bash suspends that in the condition of an `if`, so a function
# that is called there must not rely on it.
strict_mode() {
  set -Eeuo pipefail
  trap 'report_error "$?" "$BASH_COMMAND"' ERR
}

# report_error STATUS COMMAND: reports a failure that no function has described. Status 97 marks one that is reported already.
report_error() {
  [ "$1" = 97 ] || echo "expected exit status 0, found $1: ${2%%$'\n'*} (in ${FUNCNAME[*]:1})" >&2
  exit 97
}

# fail EXPECTED FOUND [ADVICE]: ends the script with a message.
fail() {
  echo "expected $1, found ${2//$'\n'/, }${3:+; $3}" >&2
  exit 97
}

# soft COMMAND...: for checks. If the command fails, the script goes on, and fails at its end. In the background, strict mode holds inside of it.
soft() {
  "$@" <&0 &
  wait "$!" || trap 'exit 97' EXIT
}

# wait_until SECONDS INTERVAL CONDITION...: repeats the condition until it holds. Returns 1 at the deadline. Strict mode is suspended in a condition,
# so it tests the status of each query itself. A `fail` in it ends only that attempt.
wait_until() {
  local began=$SECONDS limit=$1 interval=$2
  shift 2
  until ("$@"); do
    [ "$((SECONDS - began))" -lt "$limit" ] || return 1
    wait_pause "$began" "$interval"
  done
}

# wait_pause BEGAN INTERVAL: most waits end within seconds, so the pauses grow to the interval. A fraction of a second stays as it is.
wait_pause() {
  local quarter=$(((SECONDS - $1) / 4))
  if [[ $2 == *.* ]] || [ "$quarter" -ge "$2" ]; then sleep "$2"; elif [ "$quarter" -lt 2 ]; then sleep 0.5; else sleep "$quarter"; fi
}

# negate PREDICATE...: succeeds if the result is no. See query.sh for the third result.
negate() { if "$@"; then return 1; fi; }

# lines_without LINES OTHERS: prints the lines that are not among the others, sorted. The comm of uutils compares bytes while its sort follows the
# locale, and before 0.6 it loses piped input (uutils/coreutils#12253, commit 75f45e87e5).
lines_without() {
  awk 'list == "others" { other[$0] = 1; next } NF && !($0 in other)' list=others <(printf '%s\n' "$2") list=own - <<< "$1" | LC_ALL=C sort -u
}

# assert_same_lines WHAT EXPECTED FOUND: compares two lists with one entry per line, in any order.
assert_same_lines() {
  local missing surplus
  missing=$(lines_without "$2" "$3")
  surplus=$(lines_without "$3" "$2")
  [ -z "$missing$surplus" ] || fail "$1 as in the plan" "a difference.${missing:+ Missing: $missing.}${surplus:+ Not in the plan: $surplus.}"
}

# assert_programs PROGRAM...
assert_programs() {
  local program missing=''
  for program in "$@"; do command -v "$program" > /dev/null || missing+=" $program"; done
  [ -z "$missing" ] || fail "the programs $*" "no$missing in PATH" 'install what is missing'
}

# assert_files PATH...: the files exist and are not empty.
assert_files() (
  local file
  for file in "$@"; do [ -s "$file" ] || soft fail "the file $file" 'none, or an empty one'; done
)

# existing_paths PATH...: prints those that exist.
existing_paths() {
  local path
  for path in "$@"; do if [ -e "$path" ]; then echo "$path"; fi; done
}

# nonempty_path PATH: prints it if the file exists and is not empty.
nonempty_path() { if [ -s "$1" ]; then echo "$1"; fi; }

# is_at_least VERSION MINIMUM
is_at_least() { [ "$(printf '%s\n' "$1" "$2" | sort -V | sed -n 1p)" = "$2" ]; }

# assert_number WHAT TEXT: bash runs commands that it finds in an operand of $((...)), so the output of a machine is checked first.
assert_number() { [[ $2 =~ ^(0|[1-9][0-9]{0,17})$ ]] || fail "$1 as a number" "${2:-no output}"; }

# machine_address NAME
machine_address() { echo "${PLAN_MACHINES[$1]%% *}"; }

# machine_host NAME: prints the address as a URL contains it.
machine_host() { machine_address "$1" | sed 's/.*:.*/[&]/'; }

# holds_address ADDRESS: succeeds if an interface of this machine has the address.
holds_address() {
  local found
  found=$(ip -o addr show to "$1") || fail 'the addresses of this machine' 'an error of ip'
  [ -n "$found" ]
}

# assert_host NAME: comes before every call that runs on a machine. The PATH of a login lacks /usr/sbin on Enterprise Linux 7, and that of sudo
# lacks /usr/local/bin.
assert_host() {
  export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
  THIS_HOST=$1 THIS_ADDRESS=${PLAN_MACHINES[$1]%% *}
  holds_address "$THIS_ADDRESS" || fail "to run on $THIS_HOST ($THIS_ADDRESS)" 'a machine without that address'
}

# kubeconfig_is_chosen: succeeds if the spec names a kubeconfig or a context.
kubeconfig_is_chosen() { [ -n "${PLAN_KUBECONFIG:-}${PLAN_KUBE_CONTEXT:-}" ]; }

# kubeconfig_select: then comes before every command on the workstation. kubectl ignores a missing file in the list.
kubeconfig_select() {
  export KUBECONFIG=${PLAN_KUBECONFIG:-${KUBECONFIG:-$HOME/.kube/config}}
  if [[ $KUBECONFIG == \~/* ]]; then KUBECONFIG=$HOME${KUBECONFIG#\~}; fi
  if [ -n "$PLAN_KUBECONFIG" ] && [ ! -r "$KUBECONFIG" ]; then fail "the kubeconfig $KUBECONFIG" 'none' 'correct kubeconfig.file in the spec'; fi
  [ -n "$PLAN_KUBE_CONTEXT" ] || return 0
  KUBECONFIG=$PWD/kube-context.yaml:$KUBECONFIG
  [ -f "${KUBECONFIG%%:*}" ] || fail 'kube-context.yaml of the plan in the current directory' "none in $PWD" 'use the plan directory, at a path without a colon'
}

# nothing_to_undo: the rollback of a step that does not change the cluster.
nothing_to_undo() { echo 'this step did not change the cluster'; }
