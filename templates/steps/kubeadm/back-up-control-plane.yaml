# Copies what a restore needs besides the datastore: CA certificates and keys, the service account key, manifests.
title: {en: Back up the certificates and manifests of the control planes, zh: "备份控制平面节点的证书与静态 Pod 清单"}
why:
  en: "An etcd snapshot alone does not restore the cluster: the CA certificates and keys and the key that signs service account tokens are needed as well. The copies contain secrets; only you and root can read them."
  zh: "仅有 etcd 快照无法恢复集群，还需要 CA 证书与私钥，以及签发 service account token 的密钥。备份含有机密，仅 root 与你本人可读。"
preconditions:
  - each: servers
    note: {en: "{{ item.name }} has all keys, and its CA certificate is valid for more than 30 days", zh: "{{ item.name }} 上密钥齐备，且 CA 证书的有效期在 30 天以上"}
    on: "{{ item.name }}"
    call: control_plane_assert_keys
    inAdvance: always
    timeoutSeconds: 60
  - note: {en: "All control planes have the same keys", zh: "各控制平面节点的密钥一致"}
    on: workstation
    call: control_plane_assert_same_keys {{ servers | names }}
    inAdvance: always
    timeoutSeconds: 300
run:
  - each: servers
    note: {en: "Back up /etc/kubernetes of {{ item.name }}", zh: "备份 {{ item.name }} 的 /etc/kubernetes"}
    on: workstation
    call: control_plane_back_up {{ item.name }}
    timeoutSeconds: 300
verify:
  - each: servers
    note: {en: "The backup of {{ item.name }} can be read", zh: "{{ item.name }} 的备份可以读取"}
    on: workstation
    call: control_plane_assert_backup {{ item.name }}
rollback:
  - note: {en: "The cluster was not changed; the backups are kept", zh: "集群未做任何变更；备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "A key is missing (`expected the file …`)", zh: "缺少密钥（`expected the file …`）"}
    action: {en: "The CA key is stored elsewhere. Copy it to every control plane for the duration of the migration: kubeadm signs the certificates of new control planes with it.", zh: "CA 私钥保存在别处。迁移期间请将其复制到每个控制平面节点：kubeadm 需要用它为新的控制平面节点签发证书。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Backing up only etcd. Without the CA keys and the service account key, the cluster cannot be restored from a snapshot."
  zh: "只备份 etcd。没有 CA 私钥与 service account 密钥，无法用快照恢复集群。"
