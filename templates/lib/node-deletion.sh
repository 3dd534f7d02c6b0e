# shellcheck shell=bash
# Deletes Node objects that controllers may hold with finalizers, such as that of k3s until the etcd member is removed.

# node_start_deletion NAME: does not wait, because a controller that fails would hold the node indefinitely.
node_start_deletion() { kube delete node "$1" --ignore-not-found --wait=false; }

# node_wait_deleted NAME: removes the finalizers after a minute. Nothing is lost by that: the etcd member is removed already.
node_wait_deleted() {
  local state started=$SECONDS
  while :; do
    state=$(kube get node "$1" --ignore-not-found -o jsonpath='{.metadata.deletionTimestamp}{" "}{.metadata.name}')
    case $state in
      '') return 0 ;;
      ' '*) fail "the node $1 to be deleted" 'it registered again' 'stop its kubelet' ;;
    esac
    [ "$((SECONDS - started))" -lt 120 ] || fail "the node $1 to be gone within 2 minutes" 'it still there'
    if [ "$((SECONDS - started))" -ge 60 ]; then kube patch node "$1" --type=merge -p '{"metadata":{"finalizers":null}}'; fi
    wait_pause "$started" 2
  done
}

# node_delete_with_password NAME: with the node-password Secret of k3s, no other machine could join under this name.
node_delete_with_password() {
  node_start_deletion "$1"
  kube -n kube-system delete secret "$1.node-password.k3s" --ignore-not-found
}
