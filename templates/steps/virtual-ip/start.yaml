# Starts a new candidate as a backup.
title: {en: "Start keepalived on {{ here.name }} with priority {{ priority }}", zh: "在 {{ here.name }} 上以优先级 {{ priority }} 启动 keepalived"}
why:
  en: "{{ here.name }} already serves the API, and becomes a candidate. {% if others %}It starts in the state BACKUP and, because of `nopreempt`, does not take the address. If candidates are removed later, their priorities are lower, so that the address then moves directly to a remaining one.{% else %}It is the first candidate and takes the address.{% endif %}"
  zh: "{{ here.name }} 已提供 API 服务，现在成为候选节点。{% if others %}它以备节点身份启动，由于 `nopreempt` 不会抢占虚拟 IP；若之后有候选节点被移除，它们的优先级都更低，因此它们停止时虚拟 IP 会直接漂移到保留的候选节点。{% else %}它是第一个候选节点，将持有虚拟 IP。{% endif %}"
checks:
  - when: "!virtual_ip.daemon.pod"
    note: {en: "keepalived accepts the configuration of the plan, and SELinux allows its health check", zh: "keepalived 接受本计划的配置，且 SELinux 允许其健康检查"}
    on: workstation
    call: keepalived_check_step_file {{ here.name }}
preconditions:
  - when: "!others"
    note: {en: "No machine uses the address yet", zh: "该地址尚未被占用"}
    on: "{{ here.name }}"
    call: keepalived_assert_address_unused
    inAdvance: always
    timeoutSeconds: 30
  - note: {en: "The API responds on this machine", zh: "本机可访问 API"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ virtual_ip.own_url }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - include: virtual-ip/serves-all-ports
run:
  - note: {en: "Create /etc/keepalived, and back up the files that are already in it", zh: "创建目录，并备份其中已有的内容"}
    on: "{{ here.name }}"
    call: keepalived_backup
  - ship: check_apiserver.sh
  - ship: keepalived.conf
  - note: {en: "{{ 'Write' if virtual_ip.daemon.pod else 'Check' }} the configuration, then start keepalived", zh: "{{ '写入' if virtual_ip.daemon.pod else '校验' }}配置，然后启动 keepalived"}
    on: "{{ here.name }}"
    call: keepalived_start
    timeoutSeconds: 180
verify:
  - note: {en: "{% if others %}The virtual IP has not moved{% else %}This machine holds the virtual IP{% endif %}", zh: "{% if others %}虚拟 IP 仍在原处{% else %}它持有虚拟 IP{% endif %}"}
    on: workstation
    call: vip_assert_holder {{ everyone | names }} {{ (others or [here]) | names }}
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Stop keepalived, and restore its previous files", zh: "停止 keepalived，并恢复其原来的文件"}
    on: "{{ here.name }}"
    call: keepalived_undo_start
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "This machine holds the address although another candidate runs, or two machines hold it", zh: "有其他候选节点在运行，虚拟 IP 却到了本机，或两台机器同时持有"}
    action: {en: "Run the rollback at once. The candidates reject each other's advertisements: compare router id, password and advertisement interval.", zh: "请立即执行回滚。候选节点互不承认对方的通告：请比对 router id、密码与通告间隔。"}
  - symptom: {en: "keepalived enters FAULT", zh: "keepalived 进入 FAULT"}
    action: {en: "Its health check fails: run /etc/keepalived/check_apiserver.sh by hand, with `sh -x`. It requests {{ virtual_ip.own_url }}/readyz.", zh: "健康检查失败：用 `sh -x` 手工运行 /etc/keepalived/check_apiserver.sh。它请求的是 {{ virtual_ip.own_url }}/readyz。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Running keepalived without a health check, and writing the password into keepalived.conf. A machine whose API server has failed then keeps the address, and everyone who can read the file knows the password."
  zh: "不配置健康检查，并把密码写进 keepalived.conf。这样 API server 已故障的机器会一直占着虚拟 IP，能读取该文件的人也都知道密码。"
