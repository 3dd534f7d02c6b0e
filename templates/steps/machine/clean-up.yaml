# What is cleaned up on every machine that leaves: the files of the plan, its lines in /etc/hosts, and the configuration of keepalived on a candidate.
run:
  - when: virtual_ip_address
    note: {en: "Delete the keepalived configuration of the cluster, if it has one", zh: "删除本集群的 keepalived 配置（如有）"}
    on: "{{ here.name }}"
    call: keepalived_clean_up{{ ' keep-password' if is_candidate_again }}
  - note: {en: "Remove the names of the cluster from /etc/hosts", zh: "从 /etc/hosts 中删除集群的名称"}
    on: "{{ here.name }}"
    call: hosts_write_block
  - include: machine/move-backups
verify:
  - note: {en: "The ports of the cluster are free", zh: "集群使用的端口均已不再监听"}
    on: "{{ here.name }}"
    call: assert_no_cluster_services {{ ports | join(' ') }}
noWayBack:
  en: "The configuration, keys and data of the cluster on {{ here.name }} are deleted. {{ here.name }} can join again only as a new machine."
  zh: "{{ here.name }} 上集群的配置、密钥与数据将被删除。{{ here.name }} 只能作为新机器重新加入。"
trouble:
  - symptom: {en: "{{ here.name }} does not respond", zh: "{{ here.name }} 没有响应"}
    action: {en: "Make sure that it is off and stays off. Wipe its disk before it is used again.", zh: "确认它已关机且不会自行启动。再次使用之前，必须清空其磁盘。"}
pause: {en: "Yes.", zh: "可以。"}
