# The clients on a control plane besides its kubelet, when the endpoint changes.
why:
  en: "admin.conf gets the new address as well. Controller manager and scheduler use the API server of this machine, and are restarted if they did not before."
  zh: "admin.conf 也改用新地址。controller manager 与 scheduler 使用本机的 API server；若原先不是，则会重启。"
run:
  - note: {en: "Back up the other kubeconfigs, and change the addresses in them", zh: "备份其余 kubeconfig，并修改其中的地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      umask 077
      mkdir -p /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.kubeconfigs.tar.gz
      if [ ! -e "$archive" ]; then
        tar -C / --ignore-failed-read -czf "$archive.part" etc/kubernetes/{admin,super-admin,controller-manager,scheduler}.conf 2> /dev/null
        mv "$archive.part" "$archive"
      fi
      {{ master.ask_own_server('admin super-admin', join_url, kubeadm.cluster_name) }}
      {{ master.ask_own_server('controller-manager scheduler', own_url, kubeadm.cluster_name) }}
      {{ master.runtimes(kubeadm) }}
      for name in controller-manager scheduler; do
        if tar -xzOf "$archive" "etc/kubernetes/$name.conf" | grep -F 'server: {{ own_url }}' > /dev/null; then continue; fi
        id=$(crictl ps -q --name "^kube-$name\$" | sed -n 1p)
        if [ -n "$id" ]; then crictl stop --timeout 30 "$id" > /dev/null; fi
      done
    timeoutSeconds: 180
verify:
  - note: {en: "admin.conf reaches the API", zh: "通过 admin.conf 可访问 API"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the other kubeconfigs", zh: "恢复其余 kubeconfig"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.kept(migration, step ~ '.kubeconfigs') }}
      tar -C / -xzpf "$archive"
      {{ master.runtimes(kubeadm) }}
      for name in controller-manager scheduler; do
        if tar -xzOf "$archive" "etc/kubernetes/$name.conf" | grep -F 'server: {{ own_url }}' > /dev/null; then continue; fi
        id=$(crictl ps -q --name "^kube-$name\$" | sed -n 1p)
        if [ -n "$id" ]; then crictl stop --timeout 30 "$id" > /dev/null; fi
      done
      {{ shell.brought_back('"$archive"') }}
    timeoutSeconds: 180
