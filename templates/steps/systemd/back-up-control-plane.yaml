# Backs up what a restore needs in addition to the data of etcd: units, the files that they read, keys, and the main objects of the cluster.
title: {en: Back up the units and files of the control plane, zh: 备份控制平面的 unit 与配置文件}
why:
  en: "The data of etcd can only be used together with the units, addresses and keys that belong to it. The backup may contain keys, so only root and you can read it."
  zh: "没有对应的 unit、地址与密钥，etcd 的数据无法使用。备份可能含有密钥，仅 root 与你本人可读。"
preconditions:
  - note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.ready }}
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Copy the units and the files that they read", zh: "复制 unit 及其读取的文件"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      {{ here.ssh }} "{{ here.sudo }}bash -s" > "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ here.name }}.tar.gz.part" <<'THERE'
      set -euo pipefail
      {{ shell.full_path() }}
      {
        for unit in{% for c in systemd.components %} {{ c.unit }}{% endfor %}; do
          # An optional file that is not there is none of this unit's.
          systemctl show -p FragmentPath -p DropInPaths -p EnvironmentFiles "$unit" | sed 's/^[A-Za-z]*=//' | tr ' ' '\n' | sed -n 's/^\///p' |
            while read -r file; do if [ -e "/$file" ]; then printf '%s\n' "$file"; fi; done
        done
        {% for file in systemd.files %}
        echo '{{ file[1:] }}'
        {% endfor %}
      } | tar -C / -czf - --files-from -
      THERE
      mv "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ here.name }}.tar.gz.part" "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ here.name }}.tar.gz"
    timeoutSeconds: 300
  - note: {en: "Save the nodes, Services, endpoints and replication controllers of the cluster", zh: "保存集群的 Node、Service、Endpoints 与 ReplicationController 对象"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      for kind in nodes services endpoints rc; do
        {{ api.kubectl }} get "$kind" --all-namespaces -o yaml > "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/$kind.yaml.part"
        mv "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/$kind.yaml.part" "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/$kind.yaml"
      done
    timeoutSeconds: 300
verify:
  - note: {en: "The copy can be read, and has the unit of the API server", zh: "副本可读，且包含 API server 的 unit"}
    on: workstation
    shell: |
      set -euo pipefail
      names=$(tar -tzf "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ here.name }}.tar.gz")
      grep -q '{{ systemd.api }}' <<< "$names"
      echo 'the copy is whole'
    expect: is whole
rollback:
  - on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "`tar` reports a missing file", zh: "`tar` 报告缺少文件"}
    action: {en: "A unit refers to a file that does not exist. Check the unit on {{ here.name }}; if `flags` in the spec refers to the file, correct it there.", zh: "某个 unit 引用了不存在的文件。请检查 {{ here.name }} 上的 unit；若 spec 文件的 `flags` 引用了该文件，请更正。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Writing down the DNS configuration, and backing up nothing else. Without its units, addresses and keys, the control plane cannot be restored."
  zh: "只记录 DNS 的配置，不备份其他内容。没有 unit、地址与密钥，就无法恢复控制平面。"
