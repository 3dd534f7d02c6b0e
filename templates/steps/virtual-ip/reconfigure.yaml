# Gives a running candidate the plan's configuration, by a reload.
title: {en: "Set the priority of keepalived on {{ here.name }} to {{ priority }}", zh: "将 {{ here.name }} 上 keepalived 的优先级改为 {{ priority }}"}
why:
  en: "{{ here.name }} is a candidate already. A reload gives it the plan's configuration, with a health check and priority {{ priority }}. Because of `nopreempt`, the address stays where it is."
  zh: "{{ here.name }} 已是候选节点。通过 reload 换用计划中的配置（含健康检查，优先级 {{ priority }}）；由于 `nopreempt`，虚拟 IP 不会漂移。"
risk:
  en: "If a reload adds a health check, keepalived 2.0 releases the address for about two seconds, and {{ here.name }} takes it back (seen with 2.0.20; 2.2.7 keeps it). The API is not available at {{ virtual_ip.address }} meanwhile."
  zh: "若 reload 新增了健康检查，keepalived 2.0 会释放该地址约两秒，随后由 {{ here.name }} 重新取得（2.0.20 实测如此；2.2.7 不会释放）。期间无法通过 {{ virtual_ip.address }} 访问 API。"
checks:
  - when: "!virtual_ip.daemon.pod"
    note: {en: "keepalived accepts the configuration of the plan, and SELinux allows its health check", zh: "keepalived 接受本计划的配置，且 SELinux 允许其健康检查"}
    on: workstation
    call: keepalived_check_step_file {{ here.name }}
preconditions:
  - note: {en: "keepalived runs", zh: "keepalived 正在运行"}
    on: "{{ here.name }}"
    call: keepalived_assert_runs
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API responds on this machine", zh: "本机上的 API 有响应"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ virtual_ip.own_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the previous configuration", zh: "备份原有配置"}
    on: "{{ here.name }}"
    call: keepalived_backup
  - ship: check_apiserver.sh
  - ship: keepalived.conf
  - note: {en: "Check the configuration, then reload keepalived", zh: "校验配置，然后重新加载 keepalived"}
    on: "{{ here.name }}"
    call: keepalived_apply
    timeoutSeconds: 180
verify:
  - note: {en: "Exactly one machine holds the address", zh: "恰有一台机器持有该地址"}
    on: workstation
    call: vip_assert_holder {{ everyone | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous configuration, and reload keepalived", zh: "恢复原来的配置，并重新加载 keepalived"}
    on: "{{ here.name }}"
    call: keepalived_restore
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The address moved, or two machines hold it", zh: "虚拟 IP 发生漂移，或两台机器同时持有"}
    action: {en: "If it moved once, and one candidate holds it whose API server responds, continue. If two machines hold it, run the rollback at once.", zh: "若只漂移了一次，且由一个 API server 正常响应的候选节点持有，可以继续；若两台机器同时持有，请立即执行回滚。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: apiInterrupted
