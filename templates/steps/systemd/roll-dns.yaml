# Replaces kube2sky and SkyDNS by ones that use the new addresses, without interrupting the DNS.
title: {en: "Switch the cluster DNS to the new addresses by a rolling update", zh: "滚动更新集群 DNS，改用新地址"}
why:
  en: "kube2sky now watches {{ server_url }} and writes to one etcd member that stays; SkyDNS reads from {{ datastore }}. Each replication controller is replaced by one with a new name and version. The Service must not select a version, because it would have no endpoints between the old pods and the new ones."
  zh: "kube2sky 改为从 {{ server_url }} 获取（watch）Service 的变化，并写入一个保留的 etcd 成员；SkyDNS 从 {{ datastore }} 读取。每个 ReplicationController 都由名称与版本不同的新控制器替换。Service 的选择器不得包含 version，否则新旧 Pod 交替期间 Service 没有可用的 Endpoints。"
preconditions:
  - note: {en: "The old replication controllers exist, or this step was started before", zh: "旧的 ReplicationController 存在，或本步骤已开始过"}
    on: workstation
    shell: |
      set -euo pipefail
      controllers=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
      {% for part in dns.parts %}
      grep -qx -e '{{ part.old }}' -e '{{ part.new }}' <<< "$controllers" || { echo 'neither {{ part.old }} nor {{ part.new }} is there' >&2; exit 1; }
      {% endfor %}
      echo 'the controllers are there'
    expect: controllers are there
    timeoutSeconds: 120
    retryEverySeconds: 5
run:
  - note: {en: "Back up the replication controllers and the selector of the Service", zh: "备份 ReplicationController 与 Service 的选择器"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      keep() {
        file="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/$1.$2.yaml"
        if [ -e "$file" ]; then return 0; fi
        # What the API server itself adds would be refused when the object is made again.
        {{ api.kubectl }} --namespace {{ dns.namespace }} get "$1" "$2" -o yaml |
          sed -e '/^status:/,$d' -e '/^  resourceVersion:/d' -e '/^  uid:/d' -e '/^  creationTimestamp:/d' -e '/^  selfLink:/d' -e '/^  generation:/d' > "$file.part"
        grep -q '^  name: ' "$file.part"
        mv "$file.part" "$file"
      }
      controllers=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
      {% for part in dns.parts %}
      if grep -qx '{{ part.old }}' <<< "$controllers"; then keep rc {{ part.old }}; fi
      {% endfor %}
      # An old kubectl fails where jsonpath asks for a label that is not there.
      selected() {
        {{ api.kubectl }} --namespace {{ dns.namespace }} get svc {{ dns.service }} -o yaml |
          awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
      }
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/svc.{{ dns.service }}.version"
      if [ ! -e "$kept" ]; then
        selected > "$kept.part"
        mv "$kept.part" "$kept"
      fi
    timeoutSeconds: 240
  - note: {en: "Remove the version from the selector of the Service", zh: "从 Service 的选择器中去掉 version"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} --namespace {{ dns.namespace }} patch svc {{ dns.service }} -p '{"spec":{"selector":{"version":null}}}' > /dev/null
      # An old kubectl fails where jsonpath asks for a label that is not there.
      selected() {
        {{ api.kubectl }} --namespace {{ dns.namespace }} get svc {{ dns.service }} -o yaml |
          awk '/^  selector:/ { inside = 1; next } !/^    / { inside = 0 } inside && $1 == "version:" { gsub(/"/, "", $2); print $2 }'
      }
      version=$(selected)
      [ -z "$version" ] || { echo "it still selects $version" >&2; exit 1; }
      echo 'it selects no version'
    timeoutSeconds: 180
    expect: selects no version
  - each: dns.parts
    note: {en: "Replace {{ item.old }} by {{ item.new }}", zh: "将 {{ item.old }} 替换为 {{ item.new }}"}
    on: workstation
    shell: |
      set -euo pipefail
      controllers=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
      if ! grep -qx '{{ item.old }}' <<< "$controllers"; then echo '{{ item.old }} is replaced'; exit 0; fi
      {% if systemd.has_rolling_update %}
      # Without --foreground an interruption would end this shell alone, and the roll would go on beside its own repetition.
      {{ api.kubectl | replace('timeout 60', 'timeout --foreground 600') }} --namespace {{ dns.namespace }} rolling-update {{ item.old }} -f steps/{{ step }}/{{ item.file }} --update-period=10s
      {% else %}
      {{ api.kubectl }} --namespace {{ dns.namespace }} apply -f steps/{{ step }}/{{ item.file }}
      for _ in $(seq 60); do
        ready=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc {{ item.new }} -o jsonpath='{.status.readyReplicas}')
        if [ "${ready:-0}" = {{ item.replicas }} ]; then break; fi
        sleep 5
      done
      [ "${ready:-0}" = {{ item.replicas }} ] || { echo '{{ item.new }} is not ready within five minutes' >&2; exit 1; }
      {{ api.kubectl }} --namespace {{ dns.namespace }} scale rc {{ item.old }} --replicas=0
      {{ api.kubectl }} --namespace {{ dns.namespace }} delete rc {{ item.old }}
      {% endif %}
      echo '{{ item.old }} is replaced'
    timeoutSeconds: 900
    expect: is replaced
verify:
  - each: dns.parts
    note: {en: "{{ item.new }} runs with the new addresses", zh: "{{ item.new }} 已使用新地址运行"}
    on: workstation
    shell: |
      set -euo pipefail
      running=$({{ api.kubectl }} --namespace {{ dns.namespace }} get pods -l app={{ item.app }},version={{ dns.next }} -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
      args=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc {{ item.new }} -o jsonpath='{.spec.template.spec.containers[0].args}')
      case $args in *'{{ item.given }}'*) ;; *) echo "not the new addresses: $args" >&2; exit 1 ;; esac
      echo "{{ item.new }}: $running running"
      [ "$running" -ge {{ item.replicas }} ]
    expect: "{{ item.new }}: [0-9]+ running"
    timeoutSeconds: 300
    retryEverySeconds: 10
  - note: {en: "The DNS Service has endpoints", zh: "DNS Service 有可用的 Endpoints"}
    on: workstation
    shell: |
      set -euo pipefail
      addresses=$({{ api.kubectl }} --namespace {{ dns.namespace }} get endpoints {{ dns.service }} -o jsonpath='{.subsets[*].addresses[*].ip}')
      [ -n "$addresses" ]
      echo "the DNS answers at $addresses"
    expect: the DNS answers at
    timeoutSeconds: 180
    retryEverySeconds: 5
rollback:
  - each: dns.parts
    note: {en: "Restore {{ item.old }} from its backup", zh: "从备份恢复 {{ item.old }}"}
    on: workstation
    shell: |
      set -euo pipefail
      file="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/rc.{{ item.old }}.yaml"
      put_aside() { if [ -e "$file" ]; then {{ shell.brought_back('"$file"') }}; fi; }
      controllers=$({{ api.kubectl }} --namespace {{ dns.namespace }} get rc -o jsonpath='{range .items[*]}{.metadata.name}{"\n"}{end}')
      if ! grep -qx '{{ item.new }}' <<< "$controllers"; then put_aside; echo '{{ item.old }} is back'; exit 0; fi
      test -s "$file"
      if ! grep -qx '{{ item.old }}' <<< "$controllers"; then {{ api.kubectl }} --namespace {{ dns.namespace }} create -f "$file"; fi
      {{ api.kubectl }} --namespace {{ dns.namespace }} scale rc {{ item.old }} --replicas={{ item.replicas }}
      for _ in $(seq 60); do
        running=$({{ api.kubectl }} --namespace {{ dns.namespace }} get pods -l app={{ item.app }},version={{ dns.version }} -o jsonpath='{range .items[*]}{.status.phase}{"\n"}{end}' | grep -c '^Running$' || true)
        if [ "$running" -ge {{ item.replicas }} ]; then break; fi
        sleep 5
      done
      [ "$running" -ge {{ item.replicas }} ] || { echo '{{ item.old }} does not run within five minutes, and {{ item.new }} stays' >&2; exit 1; }
      {{ api.kubectl }} --namespace {{ dns.namespace }} scale rc {{ item.new }} --replicas=0
      {{ api.kubectl }} --namespace {{ dns.namespace }} delete rc {{ item.new }}
      put_aside
      echo '{{ item.old }} is back'
    timeoutSeconds: 900
    expect: is back
  - note: {en: "Restore the selector of the Service", zh: "恢复 Service 原来的选择器"}
    on: workstation
    shell: |
      set -euo pipefail
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/svc.{{ dns.service }}.version"
      if [ ! -s "$kept" ]; then echo 'it selects what it did: no version was taken out'; rm -f "$kept"; exit 0; fi
      version=$(cat "$kept")
      {{ api.kubectl }} --namespace {{ dns.namespace }} patch svc {{ dns.service }} -p '{"spec":{"selector":{"version":"'"$version"'"}}}' > /dev/null
      {{ shell.brought_back('"$kept"') }}
      echo "it selects $version"
    timeoutSeconds: 120
    expect: it selects
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "Names of Services do not resolve", zh: "Service 名称无法解析"}
    action: {en: "Run the rollback: the old replication controllers come back with the old addresses, which are etcd members until step `80-swap-etcd`. Then read the log of kube2sky.", zh: "执行回滚：旧的 ReplicationController 会以旧地址恢复，这些地址在步骤 `80-swap-etcd` 之前仍是 etcd 成员。随后查看 kube2sky 的日志。"}
  - symptom: {en: "`rolling-update` was interrupted", zh: "`rolling-update` 中断"}
    action: {en: "Run the same command again: it continues where it stopped.", zh: "重新执行同一命令即可：会从中断处继续。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Editing the selector by hand, and keeping no copy of the old replication controllers. If names do not resolve afterwards, there is nothing to restore."
  zh: "手工编辑选择器，且不保存旧的 ReplicationController。之后若名称无法解析，就没有可恢复的内容。"
