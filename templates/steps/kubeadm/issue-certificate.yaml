# Replaces the serving certificate of an API server, which reloads it within a minute (kubernetes/kubernetes#84200, since v1.17).
title: {en: "Issue a new certificate for the API server of {{ here.name }}", zh: "为 {{ here.name }} 的 API server 签发新证书"}
why:
  en: "The new certificate covers the machine's own names{% for name in names %}, `{{ name }}`{% endfor %}.{% if dropped %} It no longer covers `{{ dropped | join('`, `') }}`: clients that use such a name will fail.{% endif %} It is issued beside the old one, and replaces it only if no other name is lost. The API server reloads it without a restart."
  zh: "新证书包含该机器自身的名称{% for name in names %}、`{{ name }}`{% endfor %}。{% if dropped %}不再包含 `{{ dropped | join('`、`') }}`：使用这些名称的客户端将无法连接。{% endif %}新证书先在别处签发，确认没有丢失其他名称后才替换旧证书。API server 无需重启即可重新加载。"
preconditions:
  - note: {en: "Its API server is ready, and the CA key is there", zh: "其 API server 就绪，且 CA 私钥存在"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      test -s {{ kubeadm.certificates }}/ca.key
      curl --globoff --silent --show-error --insecure --max-time 5 https://{{ here.host }}:{{ api.port }}/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current certificate", zh: "备份当前证书"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      umask 077
      mkdir -p /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
      if [ ! -e "$archive" ]; then
        tar -C / -czf "$archive.part" {{ kubeadm.certificates[1:] }}/apiserver.crt {{ kubeadm.certificates[1:] }}/apiserver.key
        mv "$archive.part" "$archive"
      fi
  - ship: kubeadm.yaml
  - note: {en: "Issue the certificate, compare its names, and put it in place", zh: "签发证书，比对名称后替换"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      rm -rf -- {{ issued }}
      install -d -m 0700 {{ issued }}
      ln -s {{ kubeadm.certificates }}/ca.crt {{ kubeadm.certificates }}/ca.key {{ issued }}
      {{ master.tell_runtime(kubeadm, kubeadm.configuration) }}
      kubeadm init phase certs apiserver --config {{ kubeadm.configuration }}
      names() { openssl x509 -in "$1" -noout -text | grep -oE '(DNS|IP Address):[^, ]+' | cut -d : -f 2-; }
      old=$(names {{ kubeadm.certificates }}/apiserver.crt)
      new=$(names {{ issued }}/apiserver.crt)
      lost=$(grep -vxF -e "$new"{% for name in dropped %} -e '{{ name }}'{% endfor %} <<< "$old" || true)
      [ -z "$lost" ] || { printf 'the new certificate would lose these names:\n%s\n' "$lost" >&2; exit 1; }
      cp -p {{ issued }}/apiserver.key {{ issued }}/apiserver.crt {{ kubeadm.certificates }}/
      rm -rf -- {{ issued }} {{ kubeadm.configuration }}
      echo 'the new certificate is in place'
    expect: is in place
verify:
  - note: {en: "The API server presents the certificate that is on its disk", zh: "API server 已使用磁盘上的证书"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ master.serves_its_certificate(here, api, kubeadm) }}
    expect: presents this certificate
    timeoutSeconds: 150
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous certificate", zh: "恢复原有证书"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      rm -rf -- {{ issued }} {{ kubeadm.configuration }}
      rmdir /etc/kubernetes/replank 2> /dev/null || true
      {{ shell.kept(migration, step) }}
      tar -C / -xzpf "$archive"
      {{ shell.brought_back('"$archive"') }}
  - note: {en: "The API server presents the certificate that is on its disk", zh: "API server 已使用磁盘上的证书"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ master.serves_its_certificate(here, api, kubeadm) }}
    expect: presents this certificate
    timeoutSeconds: 150
    retryEverySeconds: 5
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`the new certificate would lose these names`", zh: "`the new certificate would lose these names`"}
    action: {en: "They were added without the cluster's configuration. The old certificate is still in use. Add them to `target.certSANs` under `kubeadm`, and compile again.", zh: "这些名称当初没有写入集群配置。旧证书仍在使用。请将其加入 `kubeadm` 下的 `target.certSANs`，并重新生成计划。"}
  - symptom: {en: "`the API server presents another certificate`", zh: "`the API server presents another certificate`"}
    action: {en: "It has not reloaded the file. Stop its container with `crictl stop`; the kubelet starts it again. Then run this step again.", zh: "API server 没有重新加载该文件。请用 `crictl stop` 停止其容器，kubelet 会重新启动它。然后重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Using `kubeadm certs renew`. It copies the names of the old certificate, whatever the configuration says."
  zh: "使用 `kubeadm certs renew`。无论配置如何，它都会沿用旧证书中的名称。"
