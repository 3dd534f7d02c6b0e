# Checks a machine that joins later. Nothing on it is changed.
title: {en: "Check {{ here.name }}", zh: "检查 {{ here.name }}"}
why:
  en: "{{ here.name }} will join the cluster. This step looks for everything that would make kubespray fail halfway. When the machine joins, its host name becomes {{ here.name }}, and firewalld, ufw and swap are switched off."
  zh: "{{ here.name }} 将加入集群。凡可能使 kubespray 中途失败的问题，都在此时提前检查。加入时其主机名会改为 {{ here.name }}，并关闭 firewalld、ufw 与 swap。"
preconditions:
  - note: {en: "It is the machine of the plan", zh: "确认是计划中的机器"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      echo 'this is {{ here.name }}'
    expect: this is {{ here.name }}
run:
  - note: {en: "Record the settings that kubespray will change when it joins; nothing is changed now", zh: "记录加入时 kubespray 会修改的设置；此时不作变更"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      umask 077
      mkdir -p /var/backups/replank/{{ migration }}
      note=/var/backups/replank/{{ migration }}/before-kubespray
      if [ ! -e "$note" ]; then
        { echo "host name $(hostname)"; for service in firewalld ufw; do echo "$service $(systemctl is-enabled "$service" 2>/dev/null || true)"; done; } > "$note.part"
        mv "$note.part" "$note"
      fi
      cat "$note"
    expect: ^host name
verify:
  - note: {en: "The cluster has no node with its name or address", zh: "集群中没有与它同名或同地址的节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      [ "$found" = 0 ] || { echo 'a node of this name is there; one that is not ready counts as well' >&2; exit 1; }
      same=$({{ api.kubectl }} get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='{{ here.address }}' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
      [ -z "$same" ] || { echo "{{ here.address }} is a node already, called $same" >&2; exit 1; }
      echo 'nobody knows it'
    expect: nobody knows it
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: os
    note: {en: "It runs {{ os.name }}", zh: "操作系统为 {{ os.name }}"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.is_system(os) }}
      . /etc/os-release
      is_system "${ID:-}" "${VERSION_ID:-}" || { echo "this is ${PRETTY_NAME:-another system}, and the spec says {{ os.name }}" >&2; exit 1; }
      echo 'it runs {{ os.name }}'
    expect: it runs
  - note: {en: "It has what kubespray needs, and no leftovers of another cluster", zh: "具备 kubespray 所需条件，且没有其他集群的残留"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ installer.programs() }}
      {{ installer.no_remains() }}
      {% if gets_proxy %}
      if systemctl is-active --quiet nginx; then echo 'an nginx runs here as a service, and kubespray writes its own /etc/nginx/nginx.conf' >&2; exit 1; fi
      {% endif %}
      echo 'nothing is in the way'
    expect: nothing is in the way
  - note: {en: "Its clock agrees with the workstation's clock", zh: "时钟与操作机一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ here.ssh }} 'date +%s' </dev/null)
      skew=$(( theirs - $(date +%s) ))
      echo "clock skew: ${skew#-} s"
      [ "${skew#-}" -le 2 ]
    expect: "clock skew: [012] s"
    timeoutSeconds: 30
rollback:
  - note: {en: "Nothing was changed", zh: "未做任何变更"}
    on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
leaves:
  - "/var/backups/replank/{{ migration }}"
trouble:
  - when: gets_proxy
    symptom: {en: "nginx runs there as a service (`an nginx runs here as a service`)", zh: "该机器上有以服务方式运行的 nginx（`an nginx runs here as a service`）"}
    action: {en: "kubespray installs a proxy on each worker, and its configuration replaces /etc/nginx/nginx.conf. Move that nginx to another machine.", zh: "kubespray 会在每个工作节点上安装代理，其配置会取代 /etc/nginx/nginx.conf。请先将该 nginx 迁移到其他机器。"}
  - symptom: {en: "Leftovers of another cluster are on it (`an older cluster has left this here`)", zh: "存在其他集群的残留（`an older cluster has left this here`）"}
    action: {en: "If etcd finds old data, it starts as a cluster of its own; a kubelet with an old configuration connects to the old cluster. Reinstall the machine, or delete what the message lists, and run this step again.", zh: "etcd 发现旧数据时会自成一个集群，带有旧配置的 kubelet 会连接旧集群。请重装该机器，或删除提示中列出的内容，再重新执行本步骤。"}
  - symptom: {en: "It runs another operating system than the spec says", zh: "操作系统与 spec 不符"}
    action: {en: "The package source is chosen by operating system. Correct the spec and compile again, or install the operating system that the spec names.", zh: "软件源按操作系统选择。请更正 spec 并重新生成计划，或安装 spec 中指定的操作系统。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
