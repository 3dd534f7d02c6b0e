# Stops the old candidates, the holder last, and closes its connections before the address moves.
title: {en: "Hand over the virtual IP {{ virtual_ip.address }}", zh: "切换虚拟 IP {{ virtual_ip.address }}"}
why:
  en: "The old backups stop first, so that the address cannot move to one of them. {% if service %}On the holder, {% if virtual_ip.has_balancer %}{{ balancer.name }} is stopped at once, not gracefully, {% else %}the API server stops {% endif %}before keepalived does. Otherwise connections through the address stay open on a machine that can no longer send from it, and watches hang for up to 45 seconds.{% if virtual_ip.has_balancer %}{% if retiring %} The load balancers of {% for m in retiring %}{{ m.name }}{% if not loop.last %}, {% endif %}{% endfor %} get no traffic afterwards, and stay stopped.{% endif %}{% else %} The API server is started again at once, while keepalived stays stopped; it serves until its node is removed.{% endif %}{% else %}The API server of the holder keeps running. Its clients reconnect with their next request; an idle watch notices within 45 seconds.{% endif %}"
  zh: "先停止旧的备节点，避免虚拟 IP 漂移到它们上面。{% if service %}在持有者上，先{% if virtual_ip.has_balancer %}强制结束 {{ balancer.name }}（不做优雅退出），{% else %}停止 API server，{% endif %}再停止 keepalived：否则经该地址建立的连接会留在已无法用它发送数据的机器上，watch 会挂起最多 45 秒。{% if virtual_ip.has_balancer %}{% if retiring %}此后 {% for m in retiring %}{{ m.name }}{% if not loop.last %}、{% endif %}{% endfor %} 的负载均衡不再有流量，保持停止。{% endif %}{% else %}API server 随后立即重新启动（keepalived 保持停止），在节点被移除之前仍提供服务。{% endif %}{% else %}持有者上的 API server 继续运行。客户端在下一次请求时重连；空闲的 watch 会在 45 秒内察觉。{% endif %}"
risk:
  en: "{% if gap %}No machine holds the address for about {{ gap }} ms (predicted from the priority of the new top candidate), and the{% else %}If a candidate that stops holds the address, the{% endif %} API is not available through it from the moment the old {% if virtual_ip.has_balancer %}{{ balancer.name }}{% elif service %}API server{% else %}keepalived{% endif %} stops until the address has moved."
  zh: "{% if gap %}约有 {{ gap }} 毫秒没有机器持有该地址（由新的最高优先级推算）；{% else %}若虚拟 IP 当前在即将停止的候选节点上：{% endif %}从旧的{% if virtual_ip.has_balancer %} {{ balancer.name }} {% elif service %} API server {% else %} keepalived {% endif %}停止到虚拟 IP 完成漂移为止，无法通过该地址访问 API。"
preconditions:
  - each: staying
    note: {en: "{{ item.name }} is ready to take the address", zh: "{{ item.name }} 可以接管该地址"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ daemon.runs(virtual_ip.daemon) }}
      if grep -qs '^# Made by replank ' /etc/keepalived/check_apiserver.sh; then /etc/keepalived/check_apiserver.sh; fi
      {{ shell.api_responds(api, virtual_ip.own_url) }} > /dev/null
      {{ vrrp.no_fault(virtual_ip.daemon) }}
      echo 'ready to take the address'
    expect: ready to take the address
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Record which machine holds the address, for the rollback", zh: "记录当前持有者，供回滚使用"}
    on: workstation
    shell: |
      set -euo pipefail
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      {{ shell.holders(everyone, virtual_ip.address) }}
      file="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/virtual-ip-holder"
      # A second run must not forget who held it before the first. At an instant without a holder nothing is noted.
      [ -s "$file" ] || [ "$(wc -w <<< "$holders")" = 1 ] || { echo "expected one holder of the address, found:$holders" >&2; exit 1; }
      [ -s "$file" ] || printf '%s\n' "$holders" > "$file"
      echo "held by:$(cat "$file")"
    expect: "held by: [a-z0-9.-]+$"
    timeoutSeconds: 120
  - each: leaving
    note: {en: "{{ item.name }}: stop keepalived, unless the machine holds the address", zh: "{{ item.name }}：若未持有该地址，则停止 keepalived"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      if ip -o addr show to '{{ virtual_ip.address }}' | grep -q .; then
        echo 'holds the address: stops last'
      else
        {{ daemon.disabled(virtual_ip.daemon) | indent(2) }}
        echo 'stopped as a backup'
      fi
    expect: stops last|stopped as a backup
    timeoutSeconds: 60
  - each: leaving
    note: {en: "{{ item.name }}: if the machine holds the address, close its connections and release the address", zh: "{{ item.name }}：若持有该地址，则断开其连接并释放地址"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {% if virtual_ip.has_balancer %}
      if {{ daemon.runs(virtual_ip.daemon) }}; then
        {{ vrrp.connections_end_and_address_goes(virtual_ip, service) | indent(2) }}
      fi
      {{ daemon.stopped(virtual_ip.daemon, 'disable') }}
      {% if item.retires %}
      {{ balancing.ended(balancer) }}
      {% else %}
      {{ daemon.started(service, 'restart') }}
      {% endif %}
      {% elif not service %}
      {{ daemon.disabled(virtual_ip.daemon) }}
      {% else %}
      if {{ daemon.runs(virtual_ip.daemon) }}; then
        systemctl stop {{ service.name }}
        {{ daemon.disabled(virtual_ip.daemon) | indent(2) }}
      fi
      # Also where an earlier run was interrupted after the stop.
      systemctl start --no-block {{ service.name }}
      {% endif %}
      echo 'keepalived is stopped'
    expect: keepalived is stopped
    timeoutSeconds: 120
verify:
  - note: {en: "Exactly one machine holds the address, and it is a candidate that stays", zh: "该地址只由一台保留的候选节点持有"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.holders(everyone, virtual_ip.address) }}
      echo "held by:$holders"
    expect: "^held by: ({% for m in staying %}{{ m.name }}{% if not loop.last %}|{% endif %}{% endfor %})$"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server=https://{{ virtual_ip.host }}:{{ virtual_ip.api_port }}{% if virtual_ip.name %} --tls-server-name={{ virtual_ip.name }}{% endif %} --request-timeout=20s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 90
    retryEverySeconds: 5
  - each: leaving
    note: {en: "{% if item.retires and virtual_ip.has_balancer %}{{ item.name }} forwards no traffic any more{% else %}{{ item.name }} serves its own API again{% endif %}", zh: "{% if item.retires and virtual_ip.has_balancer %}{{ item.name }} 不再转发流量{% else %}{{ item.name }} 的 API 已恢复{% endif %}"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {% if item.retires and virtual_ip.has_balancer %}
      {{ balancing.is_gone(balancer) }}
      if {{ daemon.is_enabled(virtual_ip.daemon) }}; then exit 1; fi
      echo 'routes no requests, and is no candidate'
      {% else %}
      {{ daemon.runs(service) if service else 'systemctl is-active --quiet kubelet' }}
      if {{ daemon.is_enabled(virtual_ip.daemon) }}; then exit 1; fi
      echo 'serves, and is no candidate'
      {% endif %}
    expect: and is no candidate
    timeoutSeconds: 180
    retryEverySeconds: 5
rollback:
  - when: virtual_ip.has_balancer
    each: leaving
    note: {en: "{{ item.name }}: start {{ balancer.name }} before the address comes back", zh: "{{ item.name }}：在虚拟 IP 漂回之前启动 {{ balancer.name }}"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ balancing.listens_again(balancer) }}
  - note: {en: "If a candidate that this step stopped held the address before: release it on the candidates that stay, on the holder last", zh: "若虚拟 IP 原先在本步骤停止的候选节点上：由保留的候选节点逐台释放，当前持有者最后释放"}
    on: workstation
    shell: |
      set -euo pipefail
      noted="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/virtual-ip-holder"
      if [ ! -e "$noted" ]; then echo 'the step stopped before it noted who holds the address: nobody has to let go'; exit 0; fi
      before=$(tr -d ' ' < "$noted")
      leaving=' {% for m in leaving %}{{ m.name }} {% endfor %}'
      case $leaving in
        *" $before "*) ;;
        *) echo "the address was on $before, which stays"; exit 0 ;;
      esac
      # Nobody lets go for somebody who does not answer.
      while read -r name reach; do
        $reach true || { echo "$name does not answer" >&2; exit 1; }
      done <<'CANDIDATES'
      {% for m in leaving %}
      {{ m.name }} {{ m.ssh | replace('ssh ', 'ssh -n ') }}
      {% endfor %}
      CANDIDATES
      # As on the way there: connections end before the address goes. An old candidate that started first would take it from under them.
      while read -r name reach; do
        $reach bash -s <<'THERE' || { echo "$name did not let go, or does not answer" >&2; exit 1; }
      set -euo pipefail
      {{ shell.full_path() }}
      if ip -o addr show to '{{ virtual_ip.address }}' | grep -q .; then
      {% if virtual_ip.has_balancer %}
        {{ vrrp.connections_end_and_address_goes(virtual_ip, service) | indent(2) }}
      {% elif not service %}
        {{ daemon.stopped(virtual_ip.daemon) | indent(2) }}
      {% else %}
        systemctl stop {{ service.name }}
        {{ daemon.stopped(virtual_ip.daemon) | indent(2) }}
      {% endif %}
      else
        {{ daemon.stopped(virtual_ip.daemon) | indent(2) }}
      fi
      {% if service and not virtual_ip.has_balancer %}
      # Also where an earlier run was interrupted after the stop, and the address is held here no more.
      systemctl start --no-block {{ service.name }}
      {% endif %}
      THERE
      done <<'CANDIDATES'
      {% for m in staying | reverse %}
      {{ m.name }} {{ m.ssh }} {{ m.sudo }}
      {% endfor %}
      CANDIDATES
      echo 'those that stay have let go'
    expect: those that stay have let go|which stays|nobody has to let go
    timeoutSeconds: 120
  - note: {en: "Make the machine that held the address a candidate first: with `nopreempt`, the first one keeps it", zh: "先让原持有者重新成为候选节点：由于 `nopreempt`，先启动者会保留该地址"}
    on: workstation
    shell: |
      set -euo pipefail
      noted="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/virtual-ip-holder"
      before=
      if [ -e "$noted" ]; then before=$(tr -d ' ' < "$noted"); fi
      while read -r name reach; do
        if [ "$name" != "$before" ]; then continue; fi
        $reach bash -s <<'THERE' || { echo "$name is no candidate, or does not answer" >&2; exit 1; }
      set -euo pipefail
      {{ shell.full_path() }}
      {{ daemon.started(virtual_ip.daemon) }}
      # Three advertisements and the skew.
      for _ in $(seq 50); do
        if ip -o addr show to '{{ virtual_ip.address }}' | grep -q .; then break; fi
        sleep 0.2
      done
      THERE
      done <<'CANDIDATES'
      {% for m in leaving %}
      {{ m.name }} {{ m.ssh }} {{ m.sudo }}
      {% endfor %}
      CANDIDATES
      echo 'the holder comes first'
    expect: the holder comes first
    timeoutSeconds: 120
  - each: leaving
    note: {en: "{{ item.name }}: make it a candidate again", zh: "{{ item.name }}：重新成为候选节点"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ vrrp.old_candidate_again(virtual_ip, balancer) }}
    expect: ^active$
  - note: {en: "Start {% if virtual_ip.has_balancer %}{{ balancer.name }} and {% endif %}keepalived again on the candidates that stay", zh: "在保留的候选节点上重新启动 {% if virtual_ip.has_balancer %}{{ balancer.name }} 与 {% endif %}keepalived"}
    on: workstation
    shell: |
      set -euo pipefail
      while read -r name reach; do
        $reach bash -s <<'THERE' || { echo "$name is no candidate, or does not answer" >&2; exit 1; }
      set -euo pipefail
      {{ shell.full_path() }}
      {% if virtual_ip.has_balancer %}
      {{ daemon.started(service) }}
      {% endif %}
      {{ daemon.started(virtual_ip.daemon) }}
      THERE
      done <<'CANDIDATES'
      {% for m in staying %}
      {{ m.name }} {{ m.ssh }} {{ m.sudo }}
      {% endfor %}
      CANDIDATES
      # When the step is done again, somebody else may hold it.
      noted="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/virtual-ip-holder"
      if [ -e "$noted" ]; then {{ shell.brought_back('"$noted"') }}; fi
      echo 'all are candidates'
    expect: all are candidates
    timeoutSeconds: 120
leaves:
  - "{{ daemon.leaves(virtual_ip.daemon) }}"
  - "{{ daemon.leaves(service) }}"
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "No machine holds the address", zh: "没有机器持有该地址"}
    action: {en: "The health check fails on every candidate. Run /etc/keepalived/check_apiserver.sh on {{ staying[0].name }} to see why. To get the address back meanwhile, run the rollback.", zh: "所有候选节点的健康检查均失败。请在 {{ staying[0].name }} 上运行 /etc/keepalived/check_apiserver.sh 查看原因；若需先恢复该地址，请执行回滚。"}
  - symptom: {en: "Two machines hold the address", zh: "两台机器同时持有该地址"}
    action: {en: "keepalived on an old holder was killed and could not release the address. Start it there and stop it again: it then removes the address.", zh: "旧持有者上的 keepalived 被强制杀死，未能释放该地址。请在该机器上启动 keepalived 再停止一次，地址即被清除。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run the step again: machines on which keepalived is already stopped are skipped.", zh: "重新执行即可：已停止 keepalived 的机器会被跳过。"}
pause: {en: "Yes, after the verification. Clients whose connections were not closed notice the change within 45 seconds.", zh: "可以，须在验证通过之后。连接未被断开的客户端会在 45 秒内察觉变化。"}
unlike:
  en: "Moving the address last, after its holders have been removed from the cluster, and never stopping keepalived on them. With `nopreempt`, the address then stays on a machine that is no longer in the cluster."
  zh: "等持有者已移出集群后才切换虚拟 IP，且不停止其上的 keepalived。由于 `nopreempt`，地址会停留在已不属于集群的机器上。"
