# shellcheck shell=bash
# Kubeconfigs in the home directories of a machine that leaves.

# node_move_kubeconfigs NAME: the guides of kubeadm and k3s have users copy the admin kubeconfig to their home directory.
node_move_kubeconfigs() {
  local authority
  if is_workstation "$1"; then return; fi
  authority=$(kubectl config view --raw --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}')
  if [ -z "$authority" ]; then echo 'the kubeconfig of the workstation has no CA certificate to compare them with'; return; fi
  on_machine "$1" home_move_kubeconfigs "$authority"
}

# home_move_kubeconfigs CA_DATA: on a machine. Moves the kubeconfigs with this CA certificate to the backups.
home_move_kubeconfigs() {
  local file
  for file in /root/.kube/config /home/*/.kube/config; do
    if [ -L "$file" ] || ! grep -qsF -- "$1" "$file"; then continue; fi
    if [ "$(grep -c server: "$file" || true)" != 1 ]; then echo "$file stays, because it has other clusters too: remove this one from it"; continue; fi
    place_file "$file" "$(backup_directory)/kubeconfigs$file" 0600
    rm -f -- "$file"
    echo "moved: $file"
  done
}
