# Checks that the current candidates are configured as the hand-over expects.
title: {en: "Check the current holder of the virtual IP {{ virtual_ip.address }}", zh: "检查虚拟 IP {{ virtual_ip.address }} 当前的持有者"}
why:
  en: "If two groups of candidates reject each other's advertisements, both hold the address. Router id, password and advertisement interval must therefore be the same on old and new candidates. Every new priority must be higher than every old one; then the address moves only once, directly to the right machine. Anything else that keepalived does on these machines would be lost with its configuration."
  zh: "若两组候选节点互不承认对方的通告，就会同时持有该地址。因此新旧候选节点的 router id、密码与通告间隔必须一致。所有新优先级都必须高于旧优先级，这样虚拟 IP 只漂移一次，并直接到达目标机器。keepalived 若还承担其他用途，会随其配置一起丢失。"
preconditions:
  - each: candidates
    note: {en: "keepalived on {{ item.machine.name }} is configured as expected, and serves nothing else", zh: "{{ item.machine.name }} 上的 keepalived 配置符合预期，且不承担其他用途"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {% if virtual_ip.daemon.pod %}
      {{ daemon.is_as_expected(virtual_ip.daemon, item.machine) }}
      {{ daemon.sees(virtual_ip.daemon, '/etc/keepalived/check_apiserver.sh', '/etc/keepalived/check_apiserver.sh') }}
      in_pod sh -c 'command -v curl' > /dev/null || wrong 'its image has no curl'
      {% else %}
      if ! systemctl is-active --quiet keepalived; then
        if {{ vrrp.runs_anyhow() }}; then echo 'keepalived runs here, and not as keepalived.service: in a pod, or by hand' >&2; else echo 'keepalived does not run here' >&2; fi
        exit 1
      fi
      pid=$(systemctl show -p MainPID keepalived)
      pid=${pid#MainPID=}
      file=$({{ settings.of_process() }} | sed -nE 's/^(f|use-file)=//p')
      [ "${file:-/etc/keepalived/keepalived.conf}" = /etc/keepalived/keepalived.conf ] || { echo "keepalived reads $file, and the plan knows /etc/keepalived/keepalived.conf alone" >&2; exit 1; }
      {% endif %}
      {{ vrrp.settings(virtual_ip.address) }}
      value() { sed -n "s/^$1=//p" <<< "$found"; }
      running=$(grep -vE '^(priority|nopreempt)=' <<< "$found")
      planned='virtual_ipaddress={{ virtual_ip.address }}
      virtual_router_id={{ virtual_ip.router_id }}
      advert_int=1
      auth_type={% if virtual_ip.authenticates %}PASS{% else %}none{% endif %}'
      {% if item.is_reconfigured %}
      planned="$planned
      interface={{ virtual_ip.interface }}
      vrrp_instance={{ virtual_ip.instance }}"
      {% else %}
      # What it calls its instance, and the interface of its own address, may differ: it keeps both until it stops.
      running=$(grep -v '^vrrp_instance=' <<< "$running")
      interface=$(value interface)
      if ip -o addr show dev "$interface" to '{{ item.machine.address }}' | grep -q .; then running=$(grep -vxF "interface=$interface" <<< "$running"); fi
      {% endif %}
      {% if item.is_reconfigured or virtual_ip.daemon.pod %}
      {{ vrrp.is_new_enough(virtual_ip) }}
      {% endif %}
      {{ settings.agree('keepalived', 'virtualIp', '/etc/keepalived/*') }}
      {% if virtual_ip.copies_password %}
      if [ -s '{{ virtual_ip.password_file }}' ]; then
        own=$(with_includes /etc/keepalived/keepalived.conf | awk '$1 == "auth_pass" { gsub(/"/, "", $2); own = substr($2, 1, 8) } END { print own }')
        [ "$own" = "$(head -n 1 '{{ virtual_ip.password_file }}' | cut -c 1-8)" ] || { echo 'keepalived runs with another password than that in {{ virtual_ip.password_file }}, and two machines would hold the address' >&2; exit 1; }
      fi
      {% endif %}
      {% if lowers %}
      [ -n "$(value nopreempt)" ] || { echo 'nopreempt is missing: the address would move by itself when a priority is lowered' >&2; exit 1; }
      {% endif %}
      priority=$(value priority)
      {% if item.priority %}
      [ "${priority:-100}" = {{ item.priority }} ] || { echo "priority is ${priority:-100}, sourcePriorities says {{ item.priority }}" >&2; exit 1; }
      {% else %}
      [ "${priority:-100}" -lt {{ lowest }} ] || { echo "priority is $priority, at or above the lowest new one, {{ lowest }}: declare it under virtualIp.sourcePriorities and compile again" >&2; exit 1; }
      {% endif %}
      echo "as assumed, priority ${priority:-100}"
    expect: as assumed, priority
  - when: virtual_ip.is_certified
    each: candidates
    note: {en: "The certificate of {{ item.machine.name }} covers the virtual IP", zh: "{{ item.machine.name }} 的证书包含虚拟 IP"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      openssl s_client -connect {{ item.machine.host }}:{{ virtual_ip.api_port }} </dev/null 2>/dev/null | openssl x509 -noout {{ '-checkhost ' ~ virtual_ip.name if virtual_ip.name else '-checkip ' ~ virtual_ip.address }}
    expect: does match certificate
run:
  - note: {en: "Exactly one machine holds the address", zh: "恰有一台机器持有该地址"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.holders(machines, virtual_ip.address) }}
      echo "held by:$holders"
    expect: "held by: [a-z0-9.-]+$"
    timeoutSeconds: 60
verify:
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server=https://{{ virtual_ip.host }}:{{ virtual_ip.api_port }}{% if virtual_ip.name or not virtual_ip.is_certified %} --tls-server-name={{ virtual_ip.name if virtual_ip.is_certified else 'kubernetes' }}{% endif %} --request-timeout=20s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
trouble:
  - when: "!virtual_ip.daemon.pod"
    symptom: {en: "keepalived runs in a pod, or was started by hand", zh: "keepalived 以 Pod 运行，或由人工启动"}
    action: {en: "{% if kubeadm is defined %}For the static pod of kubeadm's guide, write `runs: {staticPod: {}}` under `virtualIp`, and compile again. Otherwise the{% else %}The{% endif %} plan works with keepalived.service. Change one candidate after the other, the holder of the address last: install keepalived on it and keep its /etc/keepalived as it is, stop the keepalived that runs, and run `systemctl enable --now keepalived`. Then check again.", zh: "{% if kubeadm is defined %}若是 kubeadm 指南中的静态 Pod，请在 `virtualIp` 下写入 `runs: {staticPod: {}}` 并重新生成计划。否则{% endif %}计划只操作 keepalived.service。请逐台处理候选节点，持有该地址的一台放在最后：在该机器上安装 keepalived，保留现有的 /etc/keepalived，停止正在运行的 keepalived，再执行 `systemctl enable --now keepalived`。然后重新检查。"}
  - when: virtual_ip.daemon.pod
    symptom: {en: "`the pod of keepalived …`", zh: "`the pod of keepalived …`"}
    action: {en: "{{ daemon.advice(virtual_ip.daemon, 'en') }}", zh: "{{ daemon.advice(virtual_ip.daemon, 'zh') }}"}
  - symptom: {en: "keepalived is too old", zh: "keepalived 版本过旧"}
    action: {en: "Upgrade its {{ 'image' if virtual_ip.daemon.pod else 'package' }}, on the backups first and on the holder last, so that the address moves only once.{% if not virtual_ip.daemon.pod %} Debian 10, Ubuntu 20.04 and Enterprise Linux 8 have a recent enough version.{% endif %} No change of the spec can replace the upgrade.", zh: "请升级其{{ '镜像' if virtual_ip.daemon.pod else '软件包' }}，先备节点、后持有者，这样地址只漂移一次。{% if not virtual_ip.daemon.pod %}Debian 10、Ubuntu 20.04 与 Enterprise Linux 8 自带的版本已满足要求。{% endif %}修改 spec 文件不能代替升级。"}
  - when: lowers
    symptom: {en: "`nopreempt is missing`", zh: "`nopreempt is missing`"}
    action: {en: "On each candidate, backups first, replace `state MASTER` in its vrrp_instance by `state BACKUP` and `nopreempt`, {% if virtual_ip.daemon.pod %}with an editor that writes the file in place, such as nano, {% endif %}and run `{{ 'pkill -HUP --oldest keepalived' if virtual_ip.daemon.pod else 'systemctl reload keepalived' }}`. The address stays where it is. Then check again.", zh: "请在每个候选节点上（先备节点）把其 vrrp_instance 中的 `state MASTER` 改为 `state BACKUP` 并加上 `nopreempt`{% if virtual_ip.daemon.pod %}（须使用原地写入文件的编辑器，如 nano）{% endif %}，再执行 `{{ 'pkill -HUP --oldest keepalived' if virtual_ip.daemon.pod else 'systemctl reload keepalived' }}`。地址不会漂移。然后重新检查。"}
  - symptom: {en: "keepalived does more than the spec says: another address, an instance, a virtual server, a script (`runs with this, and the spec does not say so`)", zh: "keepalived 带有 spec 文件中没有的内容：其他地址、实例、虚拟服务器或脚本（`runs with this, and the spec does not say so`）"}
    action: {en: "Nothing has been changed yet. The plan gives keepalived a configuration with only the address of the cluster, and stops it on machines that will not be candidates any more, so everything else must work without it. Move the rest to other machines{% if not virtual_ip.daemon.pod %}, or to a second keepalived on this machine with a unit and files of its own (`--use-file`, `--pid`, `--vrrp_pid`, `--checkers_pid`){% endif %}. Then reload this one, and check again.", zh: "尚未变更任何内容。计划会让 keepalived 的配置只保留集群地址，并在不再担任候选节点的机器上停止它，因此其余内容必须能脱离它继续工作。请把其余内容迁到其他机器{% if not virtual_ip.daemon.pod %}，或在本机改由第二个 keepalived 承担（使用独立的 unit 与文件：`--use-file`、`--pid`、`--vrrp_pid`、`--checkers_pid`）{% endif %}。随后重新加载当前的 keepalived，并重新检查。"}
  - symptom: {en: "An address, an interface, a router id or a priority differs from the spec (`the spec says this`, `sourcePriorities says`)", zh: "地址、网卡、router id 或优先级与 spec 文件不符（`the spec says this`、`sourcePriorities says`）"}
    action: {en: "Nothing has been changed yet. Correct `virtualIp` in the spec, and compile the plan again.", zh: "尚未变更任何内容。请更正 spec 文件中的 `virtualIp`，重新生成计划。"}
  - symptom: {en: "The certificate does not cover the virtual IP", zh: "证书不包含虚拟 IP"}
    action: {en: "Clients cannot use the address today either. Fix this before you begin with this plan{% if kubeadm is defined %}, on one control plane after the other: add the address under `apiServer.certSANs` in the cluster's own configuration, move apiserver.crt and apiserver.key out of its certificate directory, run `kubeadm init phase certs apiserver --config FILE`, and stop its kube-apiserver with `crictl stop`.{% else %}: add the address to `tls-san` on that server and restart it, one server at a time.{% endif %}", zh: "客户端现在也无法使用该地址。请在开始执行本计划之前解决：{% if kubeadm is defined %}逐台处理控制平面节点，在集群自身配置的 `apiServer.certSANs` 中加入该地址，将 apiserver.crt 与 apiserver.key 移出证书目录，执行 `kubeadm init phase certs apiserver --config FILE`，再用 `crictl stop` 停止其 kube-apiserver。{% else %}将该地址加入该 server 的 `tls-san` 并重启，每次只处理一台。{% endif %}"}
  - symptom: {en: "Two machines hold the address", zh: "两台机器同时持有该地址"}
    action: {en: "This problem already exists: compare virtual_router_id, password and advert_int on both machines, and solve it before you begin with this plan.", zh: "这是已经存在的故障：请比对两台机器的 virtual_router_id、密码与 advert_int，在开始执行本计划之前解决。"}
pause: {en: "Yes.", zh: "可以。"}
