# Replaces the serving certificate of an API server, which reloads it within a minute (kubernetes/kubernetes#84200, since v1.17).
title: {en: "Issue a new certificate for the API server of {{ here.name }}", zh: "为 {{ here.name }} 的 API server 签发新证书"}
why:
  en: "The new certificate covers the machine's own names{% for name in names %}, `{{ name }}`{% endfor %}.{% if dropped %} It no longer covers `{{ dropped | join('`, `') }}`: clients that use such a name will fail.{% endif %} It is issued beside the old one, and replaces it only if no other name is lost. The API server reloads it without a restart."
  zh: "新证书包含该机器自身的名称{% for name in names %}、`{{ name }}`{% endfor %}。{% if dropped %}不再包含 `{{ dropped | join('`、`') }}`：使用这些名称的客户端将无法连接。{% endif %}新证书先在别处签发，确认没有丢失其他名称后才替换旧证书。API server 无需重启即可重新加载。"
preconditions:
  - note: {en: "The machine has the CA key", zh: "其上有 CA 私钥"}
    on: "{{ here.name }}"
    call: assert_files {{ kubeadm.certificates }}/ca.key
  - note: {en: "Its API server is ready", zh: "其 API server 就绪"}
    on: "{{ here.name }}"
    call: api_assert_responds https://{{ here.host }}:{{ api.port }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current certificate", zh: "备份当前证书"}
    on: "{{ here.name }}"
    call: backup_paths tar.gz {{ kubeadm.certificates }}/apiserver.crt {{ kubeadm.certificates }}/apiserver.key
  - {when: "!has_own_configuration", ship: kubeadm.yaml}
  - note: {en: "Issue the certificate, compare its names, and put it in place", zh: "签发证书，比对名称后替换"}
    on: "{{ here.name }}"
    call: |-
      {{ 'kubespray_issue_certificate' if has_own_configuration else 'control_plane_issue_certificate' }} {{ (names if has_own_configuration else dropped) | map('quoted') | join(' ') }}
verify:
  - note: {en: "The API server presents the certificate that is on its disk", zh: "API server 已使用磁盘上的证书"}
    on: "{{ here.name }}"
    call: control_plane_assert_serves_certificate
    timeoutSeconds: 150
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous certificate", zh: "恢复原有证书"}
    on: "{{ here.name }}"
    call: control_plane_restore_certificate
  - note: {en: "The API server presents the certificate that is on its disk", zh: "API server 已使用磁盘上的证书"}
    on: "{{ here.name }}"
    call: control_plane_assert_serves_certificate
    timeoutSeconds: 150
    retryEverySeconds: 5
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - when: "!has_own_configuration"
    symptom: {en: "`expected a new certificate with all names of the old one`", zh: "`expected a new certificate with all names of the old one`（新证书会丢失名称）"}
    action: {en: "These names were added to the certificate without the cluster's configuration. The old certificate is still in use. Add them to `target.certSANs` under `kubeadm`, and compile again.", zh: "这些名称当初没有写入集群配置。旧证书仍在使用。请将其加入 `kubeadm` 下的 `target.certSANs`，并重新生成计划。"}
  - symptom: {en: "`expected the API server to serve the certificate on its disk`", zh: "`expected the API server to serve the certificate on its disk`（仍在使用旧证书）"}
    action: {en: "The API server has not reloaded the file. Stop its container with `crictl stop`; the kubelet starts it again. Then run this step again.", zh: "API server 没有重新加载该文件。请用 `crictl stop` 停止其容器，kubelet 会重新启动它。然后重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Using `kubeadm certs renew`. It copies the names of the old certificate, regardless of the configuration."
  zh: "使用 `kubeadm certs renew`。无论配置如何，它都会沿用旧证书中的名称。"
