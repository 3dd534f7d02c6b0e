# Backs up what a restore needs in addition to the datastore: the server token, the certificates and the configuration.
title: {en: Back up the token and the certificates of k3s, zh: 备份 k3s 的 token 与证书}
why:
  en: "The CA certificates and keys are stored in the datastore, encrypted with the server token. Without that token, no snapshot can be restored. The backup contains secrets: only root and you can read it."
  zh: "CA 证书与私钥保存在数据存储中，并用 server token 加密。没有该 token，任何快照都无法恢复。备份含有机密信息，仅 root 与你本人可读。"
preconditions:
  - each: staying
    note: {en: "{{ item.name }} runs with exactly the settings in the spec", zh: "{{ item.name }} 的运行参数与 spec 完全一致"}
    on: workstation
    call: k3s_assert_settings {{ item.name }} {{ service }}
    inAdvance: always
    timeoutSeconds: 60
  - each: leaving
    note: {en: "{{ item.name }}, which will be removed: the settings that other machines take over match the spec", zh: "{{ item.name }}（即将下线）：其中由其他机器沿用的参数与 spec 一致"}
    on: workstation
    call: k3s_assert_settings {{ item.name }} {{ service }} leaves
    inAdvance: always
    timeoutSeconds: 60
  - when: asks_agents
    note: {en: "{% if are_repointed %}The agents that get another join address later also match the spec{% else %}The remaining agents join at an address that remains valid{% endif %}", zh: "{% if are_repointed %}稍后更换加入地址的 agent 也与 spec 一致{% else %}保留的 agent 所用的加入地址迁移后仍然有效{% endif %}"}
    on: workstation
    call: k3s_assert_agent_settings{{ ' joins' if not are_repointed }}
    inAdvance: always
    timeoutSeconds: 1800
  - when: has_agent_models
    note: {en: "The agents that are replaced, join again, or are models of new ones match the spec", zh: "将被替换、重新加入或作为新机器参照的 agent 与 spec 一致"}
    on: workstation
    call: k3s_assert_model_settings
    inAdvance: always
    timeoutSeconds: 1800
  - when: balancer_url
    note: {en: "The API is available through the load balancer, and the certificate of the servers includes its address", zh: "可通过负载均衡访问 API，且 server 的证书包含其地址"}
    on: workstation
    call: api_assert_ready {{ balancer_url }}
    inAdvance: always
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The server token is where k3s keeps it", zh: "server token 位于 k3s 的默认位置"}
    on: "{{ here.name }}"
    call: assert_files {{ k3s.server_token }}
    inAdvance: always
run:
  - note: {en: "Copy the token, the certificates and the configuration to the workstation", zh: "将 token、证书与配置复制到操作机"}
    on: workstation
    call: k3s_back_up {{ here.name }}
    timeoutSeconds: 300
verify:
  - note: {en: "The backup contains the token", zh: "备份中包含 token"}
    on: workstation
    call: k3s_assert_backup {{ here.name }}
rollback:
  - note: {en: "Nothing in the cluster was changed; the backup is kept", zh: "集群未做任何变更；备份可以保留"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - when: balancer_url
    symptom: {en: "`x509: certificate is valid for …, not` the load balancer's address", zh: "`x509: certificate is valid for …, not` 负载均衡的地址"}
    action: {en: "The certificate of the servers does not include that address. Add the address as `tls-san` to /etc/rancher/k3s/config.yaml on each server, and restart k3s there, one server at a time. Then start this step again.", zh: "各 server 的证书不包含该地址。请在每台 server 的 /etc/rancher/k3s/config.yaml 中以 `tls-san` 加入该地址，并逐台重启 k3s，然后重做本步骤。"}
  - symptom: {en: "`not in the spec`: k3s runs with an option that the spec lacks", zh: "`not in the spec`：spec 缺少 k3s 正在使用的选项"}
    action: {en: "All servers must run with the same options, including those that join. Add the option to `serverConfig`, or to `machineConfig` if it belongs to one machine. Compile the plan again, and start with the new plan. Proxy settings and other environment variables belong in /etc/default/k3s, which the unit reads and the install script does not change. With an external datastore, k3s itself does not check any of this.", zh: "所有 server（包括新加入的）必须使用相同的选项。请把该选项加入 `serverConfig`；若只属于一台机器，则加入 `machineConfig`。然后重新生成计划，再按新计划执行。代理等环境变量应写入 /etc/default/k3s：unit 会读取它，安装脚本不会改动它。使用外部数据存储时，k3s 自身不做此类检查。"}
  - symptom: {en: "A file is missing (`expected the file …`, `expected … in the backup`)", zh: "缺少某个文件（`expected the file …`、`expected … in the backup`）"}
    action: {en: "k3s on {{ here.name }} does not keep its data in {{ k3s.data_dir }}. Set `data-dir` under `serverConfig`, and compile the plan again.", zh: "{{ here.name }} 上 k3s 的数据不在 {{ k3s.data_dir }}。请在 `serverConfig` 中设置 `data-dir`，并重新生成计划。"}
pause: {en: "Yes.", zh: "可以。"}
