# Points kube-proxy on all nodes at the API endpoint.
title: {en: "Point kube-proxy at {{ join_url }}", zh: "将 kube-proxy 指向 {{ join_url }}"}
why:
  en: "kube-proxy reads its ConfigMap when it starts. The ConfigMap gets the address that remains valid after the migration, and kube-proxy is restarted node by node. Rules that are in place keep working meanwhile."
  zh: "kube-proxy 在启动时读取其 ConfigMap。将其中的地址改为迁移后仍然有效的地址，并逐节点重启 kube-proxy；其间已生效的规则保持不变。"
preconditions:
  - note: {en: "The API is available at the new address", zh: "新地址上的 API 可用"}
    on: workstation
    call: api_assert_ready {{ join_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the ConfigMap, then change only the address in it", zh: "先备份 ConfigMap，再修改其中的地址（其他内容不变）"}
    on: workstation
    call: kube_proxy_set_server {{ join_url }}
    timeoutSeconds: 120
  - note: {en: "Restart kube-proxy (rolling update)", zh: "滚动重启 kube-proxy"}
    on: workstation
    call: kube_proxy_restart
    timeoutSeconds: 1860
verify:
  - note: {en: "The ConfigMap has the new address", zh: "ConfigMap 已是新地址"}
    on: workstation
    call: kube_proxy_assert_server {{ join_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the ConfigMap, and restart kube-proxy", zh: "恢复 ConfigMap，并重启 kube-proxy"}
    on: workstation
    call: kube_proxy_restore
    timeoutSeconds: 1920
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "The rolling update does not finish", zh: "滚动更新无法结束"}
    action: {en: "A node that is not Ready blocks it. The kube-proxy pods that have restarted work. Continue when the others have restarted too, or run the rollback.", zh: "滚动更新被某个未就绪的节点阻挡。已重启的 kube-proxy 可正常工作；待其余节点完成后继续，或执行回滚。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again.", zh: "重新执行本步骤即可。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Changing the ConfigMap without restarting kube-proxy. Each kube-proxy keeps using the old address until it happens to restart."
  zh: "修改 ConfigMap 后没有重启 kube-proxy。各实例会一直使用旧地址，直到碰巧重启。"
