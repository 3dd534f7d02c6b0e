#!/usr/bin/env bash
# Made by `replank collect`. Saves what a spec needs into one directory, without secrets. It changes nothing in the cluster or on its machines.
# shellcheck disable=SC2317 # functions that run on the machines are called by name
if [ -z "${BASH_VERSION:-}" ] || [ "$((BASH_VERSINFO * 100 + BASH_VERSINFO[1]))" -lt 402 ]; then
  echo "expected bash 4.2 or later, found ${BASH_VERSION:-another shell}; on macOS, install bash with Homebrew" >&2
  exit 64
fi
declare -A COLLECT=() PLAN_MACHINES=()

usage() {
  cat << 'USAGE'
bash collect.sh DIRECTORY [OPTION]... [NAME=ADDRESS]...

Reads the nodes with kubectl, and their settings over ssh, as root or with sudo. Machines that run only etcd are found. Name
machines that run only a load balancer as NAME=ADDRESS.

  --user NAME                    the ssh user; default: that of your ssh configuration
  --port NUMBER                  the ssh port
  --identity-file FILE           the ssh key
  --jump [USER@]HOST[:PORT]      the jump host
  --kubeconfig FILE              the kubeconfig of the cluster
  --context NAME                 its context
  --management-kubeconfig FILE   with kubean: the kubeconfig of the cluster in which the operator runs
  --kubean-cluster NAME          with kubean: the Cluster object, if there are several
USAGE
}

wrong_usage() { printf '%s; bash collect.sh --help shows the options\n' "$1" >&2; exit 64; }

main() {
  local key machines=()
  while [ "$#" -gt 0 ]; do
    case $1 in
      -h | --help) usage; exit ;;
      --*=*) set -- "${1%%=*}" "${1#*=}" "${@:2}"; continue ;;
      --user | --port | --identity-file | --jump | --kubeconfig | --context | --management-kubeconfig | --kubean-cluster)
        [ -n "${2:-}" ] || wrong_usage "expected a value after $1, found none"
        COLLECT[${1#--}]=$2
        shift ;;
      -*) wrong_usage "expected an option of collect.sh, found $1" ;;
      *)
        if [ -z "${COLLECT[directory]:-}" ]; then COLLECT[directory]=$1; elif [[ $1 == ?*=?* ]]; then machines+=("$1"); else
          wrong_usage "expected NAME=ADDRESS after the directory, found $1"
        fi ;;
    esac
    shift
  done
  [ -n "${COLLECT[directory]:-}" ] || wrong_usage 'expected the directory to write, found none'
  [[ ${COLLECT[identity-file]:-}${COLLECT[jump]:-} != *[[:space:]]* ]] || wrong_usage 'expected a key and a jump host without blanks, found one'
  for key in identity-file kubeconfig management-kubeconfig; do
    if [[ ${COLLECT[$key]:-/} != [/~]* ]]; then COLLECT[$key]=$PWD/${COLLECT[$key]#./}; fi
  done
  unset TMOUT 2> /dev/null
  strict_mode
  [ -z "$(ls -A "${COLLECT[directory]}" 2> /dev/null || true)" ] || fail 'a new or empty directory' "files in ${COLLECT[directory]}" 'choose another'
  export REPLANK_ATTEMPT=read-only
  export PLAN_SSH_OPTIONS="${COLLECT[identity-file]:+-i ${COLLECT[identity-file]}} ${COLLECT[jump]:+-o ProxyJump=${COLLECT[jump]}}"
  collect_cluster ${machines[@]+"${machines[@]}"}
  echo "next: replank import $(print_words "${COLLECT[directory]}") --replace OLD=NEW:ADDRESS -o migration.yaml" >&2
}

# ---- The functions of replank's library ----

main "$@"; exit
