# Included by the clean-up of a node. The guides of kubeadm and k3s have users copy the administrator's kubeconfig to their home directory.
run:
  - note: {en: "Move kubeconfigs of this cluster from the home directories to the backups", zh: "将各用户主目录中属于本集群的 kubeconfig 移入备份目录"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.unless_it_is_the_workstation(here, migration) }}
      authority=$(kubectl config view --raw --minify --flatten -o jsonpath='{.clusters[0].cluster.certificate-authority-data}')
      [ -n "$authority" ] || { echo 'the kubeconfig of the workstation has no CA certificate to compare them with'; exit 0; }
      {{ here.ssh }} "{{ here.sudo }}bash -s -- $authority" <<'MOVE'
      set -euo pipefail
      {{ shell.full_path() }}
      {{ shell.here(here) }}
      for file in /root/.kube/config /home/*/.kube/config; do
        if [ -L "$file" ] || ! grep -qsF -- "$1" "$file"; then continue; fi
        if [ "$(grep -c 'server:' "$file")" != 1 ]; then echo "$file stays, because it has other clusters too: remove this one from it"; continue; fi
        install -D -m 0600 "$file" "/var/backups/replank/{{ migration }}/kubeconfigs$file"
        rm -f -- "$file"
        echo "moved: $file"
      done
      MOVE
    timeoutSeconds: 60
