# Prepares a machine that will be the control plane: the programs and keys of the old one, and free ports.
why:
  en: "It gets exactly the programs and keys with which {{ old.name }} runs. Nothing is started there yet."
  zh: 它将使用与 {{ old.name }} 完全相同的程序和密钥。此时尚不启动任何服务。
preconditions:
  - note: {en: "No control plane runs here", zh: "本机没有运行控制平面"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% for c in systemd.components %}
      if systemctl is-active --quiet {{ c.unit }}; then echo '{{ c.unit }} runs here already' >&2; exit 1; fi
      {% endfor %}
      for port in {{ systemd.port }}{% for port in systemd.further_ports %} {{ port }}{% endfor %}; do
        taken=$(ss -ltnp "sport = :$port" | sed 1d)
        [ -z "$taken" ] || { echo "port $port is taken: $taken" >&2; exit 1; }
      done
      echo 'room for a control plane'
    expect: room for a control plane
  - each: systemd.components
    note: {en: "{{ item.unit }} of {{ old.name }} runs with the flags from the spec", zh: "{{ old.name }} 上 {{ item.unit }} 的运行参数与 spec 文件一致"}
    on: "{{ old.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(old) }}
      {{ binary.agrees(item, old) }}
      {{ binary.stand_where_known([item.unit]) }}
      echo 'the spec and {{ item.unit }} agree'
    expect: agree
  - note: {en: "No other service on {{ old.name }} requires the units that will be stopped there for good", zh: "{{ old.name }} 上没有其他服务依赖即将永久停止的 unit"}
    on: "{{ old.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(old) }}
      {{ binary.needed_by(systemd.components) }}
      for unit in {{ systemd.controller }} {{ systemd.scheduler }} {{ systemd.api }}; do
        needing=$(needed_by "$unit")
        if [ -n "$needing" ]; then echo "without $unit these would not start at the next boot; take the requirement out of their units first: ${needing//$'\n'/, }" >&2; exit 1; fi
      done
      echo 'no other unit requires it'
    expect: no other unit requires it
    timeoutSeconds: 60
  - note: {en: "It can reach etcd", zh: "可以连接 etcd"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% for m in etcd.voters.list %}
      curl --globoff --silent --fail --max-time 10 --output /dev/null {{ m.client_url }}/version || { echo 'cannot reach {{ m.name }}' >&2; exit 1; }
      {% endfor %}
      echo 'reaches etcd'
    expect: reaches etcd
    retryEverySeconds: 5
run:
  - note: {en: "Copy the programs and keys from {{ old.name }}", zh: "从 {{ old.name }} 复制程序与密钥"}
    on: workstation
    shell: |
      set -euo pipefail
      while read -r mode file; do
        theirs=$({{ old.ssh }} "{{ old.sudo }}sha256sum $file" </dev/null | cut -d ' ' -f 1)
        [ -n "$theirs" ] || { echo "{{ old.name }} has no $file" >&2; exit 1; }
        ours=$({{ here.ssh }} "{{ here.sudo }}sha256sum $file 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
        if [ "$theirs" = "$ours" ]; then continue; fi
        {{ old.ssh }} "{{ old.sudo }}cat $file" </dev/null | {{ here.ssh }} "{{ here.sudo }}sh -c 'umask 077; mkdir -p ${file%/*} && cat > $file.replank-new'"
        copied=$({{ here.ssh }} "{{ here.sudo }}sha256sum $file.replank-new" </dev/null | cut -d ' ' -f 1)
        [ "$theirs" = "$copied" ] || { echo "$file arrived broken" >&2; exit 1; }
        {{ here.ssh }} "{{ here.sudo }}sh -c 'chmod $mode $file.replank-new && mv -f $file.replank-new $file'" </dev/null
      done <<'FILES'
      {% for file in systemd.programs %}
      0755 {{ file }}
      {% endfor %}
      {% for file in systemd.files %}
      0600 {{ file }}
      {% endfor %}
      FILES
      echo 'the same programs and keys'
    timeoutSeconds: 900
    expect: the same programs
leaves:
  - "{{ systemd.programs | join('\n') }}"
  - "{{ systemd.files | join('\n') }}"
