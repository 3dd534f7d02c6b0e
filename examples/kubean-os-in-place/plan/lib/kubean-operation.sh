# shellcheck shell=bash disable=SC2034
# Runs a ClusterOperation of kubean, and waits for it. The workstation calls these.
# The attempts of an OPERATION are called OPERATION, OPERATION-02, OPERATION-03 and so on.

# kubean_find_attempt OPERATION: sets ATTEMPT_NUMBER to the number of the last attempt, or 0, and ATTEMPT_STATUS to its status. Fails if another
# operation of this cluster has not finished; with an empty name, if any has not.
kubean_find_attempt() {
  local operations name cluster status number others=''
  ATTEMPT_NUMBER=0 ATTEMPT_STATUS=''
  operations=$(kubean_kubectl get clusteroperations.kubean.io -o jsonpath='{range .items[*]}{.metadata.name} {.spec.cluster} {.status.status}{"\n"}{end}')
  while read -r name cluster status; do
    [ "$cluster" = "$PLAN_KUBEAN_CLUSTER" ] || continue
    number=0
    case $name in
      "$1") number=1 ;;
      "$1"-0[2-9]) number=${name: -1} ;;
      *) case $status in Succeeded | Failed) ;; *) others+=", $name" ;; esac ;;
    esac
    if [ "$number" -gt "$ATTEMPT_NUMBER" ]; then ATTEMPT_NUMBER=$number ATTEMPT_STATUS=$status; fi
  done <<< "$operations"
  [ -z "$others" ] || fail "no unfinished operation of $PLAN_KUBEAN_CLUSTER" "${others#, }"
}

# kubean_assert_idle OPERATION [own]: the precondition of every operation. For `own`, see kubean_assert_unchanged.
kubean_assert_idle() {
  kubean_find_attempt "$1"
  kubean_assert_unchanged "${2:-}"
  if [ "$ATTEMPT_NUMBER" -gt 0 ]; then operation_describe_attempt; fi
}

# kubean_assert_last_image IMAGE: no operation runs, and the last one used this image.
kubean_assert_last_image() {
  local found columns='{range .items[*]}{.metadata.creationTimestamp} {.spec.cluster} {.spec.image}{"\n"}{end}'
  kubean_find_attempt ''
  found=$(kubean_kubectl get clusteroperations.kubean.io -o jsonpath="$columns" | sort |
    awk -v cluster="$PLAN_KUBEAN_CLUSTER" '$2 == cluster { image = $3 } END { print image }')
  if [ -z "$found" ]; then echo 'there is no operation to compare the image with'; return 0; fi
  [ "$found" = "$1" ] || fail "the image $1 in the last operation" "$found"
}

# kubean_renamed FILE OPERATION ATTEMPT: prints a file of this step with the name of the attempt.
kubean_renamed() {
  local text
  text=$(cat "steps/$PLAN_STEP/$1")
  printf '%s\n' "${text//"$2"/$3}"
}

# kubean_operate OPERATION SECONDS [PLAYBOOK_FILE]...: creates the operation, and waits until it finishes. An attempt that runs or has succeeded is
# not repeated. After a failed one, the next gets a new name: a finished operation never runs again, and the operator deletes playbooks together
# with the first operation that used them.
kubean_operate() {
  local file number attempt=$1
  kubean_find_attempt "$1"
  number=$ATTEMPT_NUMBER
  if operation_needs_attempt; then number=$((number + 1)); fi
  [ "$number" -le 9 ] || fail "at most nine attempts of $1" 'nine that have failed' 'find the cause, and delete those operations'
  if [ "$number" -gt 1 ]; then attempt=$1-0$number; fi
  if operation_needs_attempt; then
    for file in "${@:3}"; do kubean_renamed "$file" "$1" "$attempt" | kubean_kubectl apply -f -; done
    kubean_renamed operation.yaml "$1" "$attempt" | kubean_kubectl create -f -
  fi
  kubean_wait "$attempt" "$2"
}

# kubean_wait ATTEMPT SECONDS: reports the progress once a minute. A request that fails is repeated, and nothing is concluded from it.
kubean_wait() {
  local answer start=$SECONDS report=$((SECONDS + 60))
  echo "to follow its log: $(kubean_command logs "job/kubean-$1-job" -f)"
  while [ "$((SECONDS - start))" -lt "$2" ]; do
    if answer=$(kubean_kubectl get clusteroperations.kubean.io "$1" --ignore-not-found -o jsonpath='{.metadata.name} {.status.status}'); then
      case $answer in
        *' Succeeded') echo "$1 has succeeded"; return 0 ;;
        *' Failed') kubean_fail "$1" ;;
        '') fail "the operation $1" 'that it was deleted' 'whether it has finished is unknown' ;;
        *' ')
          [ "$((SECONDS - start))" -lt 300 ] || fail "the operator to start $1 within 5 minutes" 'no status' \
            "it does not run, or an object is missing: see its log, and $(kubean_command describe clusteroperations.kubean.io "$1")" ;;
        *) if [ "$SECONDS" -ge "$report" ]; then report=$((SECONDS + 60)); kubean_show_progress "$1" "$((SECONDS - start))"; fi ;;
      esac
    fi
    sleep 10
  done
  fail "$1 to finish within $2 s" 'it unfinished' 'run this step again to keep waiting'
}

# kubean_command ARGUMENT...: prints a kubectl command for a message.
kubean_command() { echo "kubectl --kubeconfig=$PLAN_KUBEAN_KUBECONFIG -n $PLAN_KUBEAN_NAMESPACE $*"; }

# kubean_job_log ATTEMPT LINES
kubean_job_log() { kubean_kubectl logs "job/kubean-$1-job" --tail="$2" || true; }

# kubean_job_pods ATTEMPT: prints the phase of each pod, and why it waits.
kubean_job_pods() {
  kubean_kubectl get pods -l "job-name=kubean-$1-job" \
    -o jsonpath='{range .items[*]}{.status.phase} {.status.containerStatuses[*].state.waiting.reason} {.status.conditions[*].message}{"\n"}{end}'
}

# kubean_show_progress ATTEMPT ELAPSED: the operator reports Running as soon as the Job exists, also while its pod is Pending (kubean,
# pkg/controllers/clusterops/controller.go).
kubean_show_progress() {
  local pods task
  pods=$(kubean_job_pods "$1") || return 0
  case $pods in
    *Running* | *Succeeded* | *Failed*)
      task=$(kubean_job_log "$1" 500 2> /dev/null | operation_last_task)
      echo "minute $(($2 / 60)), last in its log: ${task:-no task yet}" ;;
    *)
      echo "minute $(($2 / 60)): the pod of $1 does not run: ${pods:-the Job has no pod}"
      [ "$2" -lt 300 ] || fail "the pod of $1 to start within 5 minutes" "${pods:-no pod}" 'remove the cause, and run this step again to keep waiting' ;;
  esac
}

# kubean_fail ATTEMPT: fails after the tasks that have failed.
kubean_fail() {
  local pods log
  if pods=$(kubean_job_pods "$1") && [ -z "$pods" ]; then
    fail "$1 to succeed" 'the status Failed, and no pod' 'the operator rejected it (see its log), or the pod was deleted at an unknown task of the playbook'
  fi
  log=$(kubean_job_log "$1" 5000)
  operation_show_failure <<< "$log"
  fail "$1 to succeed" 'the status Failed' "its whole log: $(kubean_command logs "job/kubean-$1-job")"
}
