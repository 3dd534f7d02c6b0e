# Changes the kubeconfig of the workstation before the API server that it names is removed.
title: {en: "Point the kubeconfig of the workstation at {{ join_url }}", zh: "将操作机的 kubeconfig 指向 {{ join_url }}"}
why:
  en: "{% if leaving and (comes_back or until) %}{{ leaving.name }} will be removed from the cluster{% if comes_back %} and join again later{% endif %}. The kubeconfig of the workstation points to {{ join_url }} {% if until %}until step `{{ until }}`{% else %}from here on{% endif %}. Change every other kubeconfig that names {{ leaving.name }} as well: those of colleagues, pipelines and monitoring.{% elif stood_in %}From here on, the kubeconfig of the workstation points to {{ join_url }}, as it does when the migration is finished. Other kubeconfigs that were pointed at {{ stood_in.name }} meanwhile keep working, because it stays a control plane.{% else %}From here on, the kubeconfig of the workstation points to {{ join_url }}, which stays valid after the migration. Change every other kubeconfig that names a machine that will no longer be a control plane: those of colleagues, pipelines and monitoring.{% endif %}"
  zh: "{% if leaving and (comes_back or until) %}{{ leaving.name }} 即将移出集群{% if comes_back %}，之后会重新加入{% endif %}。{% if until %}在步骤 `{{ until }}` 之前，{% else %}此后，{% endif %}操作机的 kubeconfig 指向 {{ join_url }}。其他指向 {{ leaving.name }} 的 kubeconfig（同事、流水线、监控）也请一并修改。{% elif stood_in %}此后操作机的 kubeconfig 指向迁移完成后使用的 {{ join_url }}。期间改为指向 {{ stood_in.name }} 的其他 kubeconfig 仍然可用，因为它继续作为控制平面节点。{% else %}此后操作机的 kubeconfig 指向 {{ join_url }}，该地址在迁移后仍然有效。若其他 kubeconfig（同事、流水线、监控）指向迁移后不再是控制平面节点的机器，也请一并修改。{% endif %}"
preconditions:
  - note: {en: "The API is available at the new address", zh: "可通过新地址访问 API"}
    on: workstation
    call: api_assert_ready {{ join_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the kubeconfig, and change the server address in it", zh: "备份 kubeconfig，并修改其中的 server 地址"}
    on: workstation
    call: |-
      {% if may_stay %}kubeconfig_unless_valid {{ api.machine.name }} {% endif %}kubeconfig_repoint {{ join_url }}
verify:
  - note: {en: "The kubeconfig has the new address, and the API responds through it", zh: "kubeconfig 已是新地址，且可通过它访问 API"}
    on: workstation
    call: |-
      {% if may_stay %}kubeconfig_unless_valid {{ api.machine.name }} {% endif %}kubeconfig_assert_works {{ join_url }}
    timeoutSeconds: 90
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous server address", zh: "恢复原有的 server 地址"}
    on: workstation
    call: kubeconfig_restore
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - when: has_certificates
    symptom: {en: "`x509: certificate is valid for …, not …`", zh: "`x509: certificate is valid for …, not …`"}
    action: {en: "The certificate of the API server that responds there does not include this address. Stop, and look at the step that added the address.", zh: "在该地址响应的 API server 的证书不包含该地址。请停止，并检查添加该地址的步骤。"}
pause: {en: "Yes.", zh: "可以。"}
