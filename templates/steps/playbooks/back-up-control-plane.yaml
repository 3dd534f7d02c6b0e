# Copies what a restore needs besides the datastore: CA certificates and keys, the control plane's configuration, the settings of kubespray.
title: {en: "Back up the certificates and {% if kubean is defined %}the operator's objects{% else %}the inventory{% endif %}", zh: "备份证书与{% if kubean is defined %} operator 的对象{% else %}主机清单{% endif %}"}
why:
  en: "An etcd snapshot is of no use without the CA certificates and keys of the cluster and the key that encrypts its Secrets; both are stored on control planes only. {% if kubean is defined %}The operator's objects are{% else %}The inventory and its variables are{% endif %} backed up as well. The copies contain secrets; only you can read them."
  zh: "没有集群的 CA 证书与私钥以及加密 Secret 的密钥，etcd 快照无法用于恢复；二者只存在于控制平面节点上。{% if kubean is defined %}operator 的对象也{% else %}主机清单及其变量也{% endif %}一并备份。备份含有机密，仅你本人可读。"
preconditions:
  - note: {en: "The CA key is where kubespray stores it", zh: "CA 私钥位于 kubespray 的默认路径"}
    on: "{{ here.name }}"
    call: assert_files /etc/kubernetes/ssl/ca.key /etc/kubernetes/admin.conf{% if installation.etcd_is_host %} /etc/ssl/etcd/ssl/ca.pem{% endif %}
  - when: balancer_url
    note: {en: "The API is available through the load balancer, and the certificate of the API servers includes its address", zh: "可通过负载均衡访问 API，且 API server 的证书包含其地址"}
    on: workstation
    call: api_assert_ready {{ balancer_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Copy the control plane's files to the workstation", zh: "将控制平面节点的文件复制到操作机"}
    on: workstation
    call: kubespray_back_up_control_plane {{ here.name }} /etc/kubernetes{% if installation.etcd_is_host %} /etc/ssl/etcd /etc/etcd.env{% endif %}
    timeoutSeconds: 300
  - note: {en: "Back up {% if kubean is defined %}the operator's objects{% else %}the inventory{% endif %}", zh: "备份{% if kubean is defined %} operator 的各个对象{% else %}主机清单及其变量{% endif %}"}
    on: workstation
    call: "{{ runner }}_back_up_settings"
    timeoutSeconds: 120
verify:
  - note: {en: "Both copies contain what a restore needs", zh: "两份备份均包含恢复所需的内容"}
    on: workstation
    call: kubespray_assert_backups {{ here.name }}
rollback:
  - note: {en: "The cluster was not changed; the backups are kept", zh: "集群未做任何变更；备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "A file is missing (`expected the file …`)", zh: "缺少文件（`expected the file …`）"}
    action: {en: "This cluster was set up with other paths (`kube_config_dir`, `etcd_cert_dir`), and the plan relies on kubespray's defaults. Do not continue; nothing has been changed.", zh: "该集群使用了其他路径（`kube_config_dir`、`etcd_cert_dir`），而计划依赖 kubespray 的默认路径。请勿继续；尚未变更任何内容。"}
  - when: balancer_url
    symptom: {en: "`x509: certificate is valid for …, not` the load balancer's address", zh: "`x509: certificate is valid for …, not` 负载均衡的地址"}
    action: {en: "The address under `loadBalancer` of the spec is not the one that this cluster was set up with (`loadbalancer_apiserver` of kubespray). Correct the spec, and compile the plan again.", zh: "spec 中 `loadBalancer` 的地址与部署该集群时使用的地址（kubespray 的 `loadbalancer_apiserver`）不一致。请更正 spec，并重新生成计划。"}
pause: {en: "Yes.", zh: "可以。"}
