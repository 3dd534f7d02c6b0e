# Checks a machine that joins later. Nothing on it is changed.
title: {en: "Check {{ here.name }}", zh: "检查 {{ here.name }}"}
why:
  en: "{{ here.name }} will join the cluster. This step looks for everything that would make kubespray fail halfway. When the machine joins, its host name becomes {{ here.name }}, and {% if kubean is defined %}firewalld, ufw and swap are{% else %}swap is{% endif %} switched off."
  zh: "{{ here.name }} 将加入集群。凡可能使 kubespray 中途失败的问题，都在此时提前检查。加入时其主机名会改为 {{ here.name }}，并关闭 {% if kubean is defined %}firewalld、ufw 与 {% endif %}swap。"
preconditions:
  - note: {en: "The machine has the address from the spec", zh: "确认是计划中的机器"}
    on: "{{ here.name }}"
    call: assert_host {{ here.name }}
run:
  - note: {en: "Record the settings that kubespray will change when it joins; nothing is changed now", zh: "记录加入时 kubespray 会修改的设置；此时不作变更"}
    on: "{{ here.name }}"
    call: kubespray_save_host_settings
verify:
  - note: {en: "The cluster has no node with its name or address", zh: "集群中没有与它同名或同地址的节点"}
    on: workstation
    call: node_assert_unknown {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: os
    note: {en: "The machine runs {{ os.name }}", zh: "操作系统为 {{ os.name }}"}
    on: "{{ here.name }}"
    call: kubespray_assert_system is {{ os.id }} {{ os.version }}
  - note: {en: "The machine has Python, and enough disk space", zh: "装有 Python，且磁盘空间充足"}
    on: "{{ here.name }}"
    call: kubespray_assert_requirements
  - note: {en: "The machine has no leftovers of another cluster", zh: "没有其他集群的残留"}
    on: "{{ here.name }}"
    call: kubespray_assert_no_cluster
  - when: gets_proxy
    note: {en: "The machine runs no nginx service", zh: "没有以服务方式运行的 nginx"}
    on: "{{ here.name }}"
    call: kubespray_assert_no_nginx
  - note: {en: "The clocks of {{ here.name }} and the workstation differ by at most 2 s", zh: "时钟与操作机一致"}
    on: workstation
    call: assert_clock {{ here.name }}
    timeoutSeconds: 30
rollback:
  - note: {en: "Nothing was changed", zh: "未做任何变更"}
    on: workstation
    call: nothing_to_undo
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - when: gets_proxy
    symptom: {en: "nginx runs there as a service (`expected no nginx service`)", zh: "该机器上有以服务方式运行的 nginx（`expected no nginx service`）"}
    action: {en: "kubespray installs a proxy on each worker, and its configuration replaces /etc/nginx/nginx.conf. Move that nginx to another machine.", zh: "kubespray 会在每个工作节点上安装代理，其配置会取代 /etc/nginx/nginx.conf。请先将该 nginx 迁移到其他机器。"}
  - symptom: {en: "Leftovers of another cluster are on it (`expected no files of an older cluster`)", zh: "存在其他集群的残留（`expected no files of an older cluster`）"}
    action: {en: "If etcd finds old data, it starts as a cluster of its own; a kubelet with an old configuration connects to the old cluster. Reinstall the machine, or delete what the message lists, and run this step again.", zh: "etcd 发现旧数据时会自成一个集群，带有旧配置的 kubelet 会连接旧集群。请重装该机器，或删除提示中列出的内容，再重新执行本步骤。"}
  - symptom: {en: "Its operating system is not that of the spec", zh: "操作系统与 spec 不符"}
    action: {en: "{% if kubean is defined %}The package source is chosen by operating system. {% endif %}Correct the spec and compile again, or install the operating system that the spec names.", zh: "{% if kubean is defined %}软件源按操作系统选择。{% endif %}请更正 spec 并重新生成计划，或安装 spec 中指定的操作系统。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
