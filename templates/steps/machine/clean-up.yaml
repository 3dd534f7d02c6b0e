# What is cleaned up on every machine that leaves: the files of the plan, its lines in /etc/hosts, and the configuration of keepalived on a candidate.
run:
  - note: {en: "Remove the files that the plan and the old roles left", zh: "清除计划与旧角色留下的文件"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if virtual_ip_address %}
      # Whose keepalived this is, its configuration says: it has the cluster's address, or serves somebody else. It is kept, and then deleted.
      conf=/etc/keepalived/keepalived.conf
      if grep -rqswF '{{ virtual_ip_address }}' /etc/keepalived; then
        if systemctl is-active --quiet keepalived; then echo 'keepalived still runs here' >&2; exit 1; fi
        if {{ vrrp.runs_anyhow() }}; then
          echo 'another keepalived runs here, and may read the files in /etc/keepalived: they stay'
        else
          {{ vrrp.kept(migration, step) | indent(4) }}
          rm -f "$conf" /etc/keepalived/auth.conf /etc/keepalived/check_apiserver.sh
        fi
      fi
      {% if password_file %}
      if ! { {{ vrrp.runs_anyhow() }}; }; then rm -f -- '{{ password_file }}'; fi
      {% endif %}
      {% endif %}
      awk '/^# replank {{ cluster }}: begin$/ { skip = 1 } !skip { print } /^# replank {{ cluster }}: end$/ { skip = 0 }' /etc/hosts > /etc/hosts.replank-new
      cat /etc/hosts.replank-new > /etc/hosts
      rm -f /etc/hosts.replank-new
  - include: machine/move-backups
verify:
  - note: {en: "The ports of the cluster are free", zh: "集群使用的端口均已不再监听"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for port in {{ ports | join(' ') }}; do
        if ss -ltn "sport = :$port" | sed 1d | grep -q .; then echo "something still listens on port $port" >&2; exit 1; fi
      done
      if systemctl is-enabled --quiet etcd 2>/dev/null; then echo 'etcd is still enabled' >&2; exit 1; fi
      echo 'nothing of the cluster is left'
    expect: nothing of the cluster is left
noWayBack:
  en: "What is deleted here is gone. {{ here.name }} can join again only as a new machine."
  zh: "此处删除的内容无法恢复。{{ here.name }} 只能作为新机器重新加入。"
trouble:
  - symptom: {en: "{{ here.name }} does not respond", zh: "{{ here.name }} 没有响应"}
    action: {en: "Make sure that it is off and stays off. Wipe its disk before it is used again.", zh: "确认它已关机且不会自行启动。再次使用之前，必须清空其磁盘。"}
pause: {en: "Yes.", zh: "可以。"}
