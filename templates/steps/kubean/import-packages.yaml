# Imports the packages of an operating system into the repository of machines without internet access.
title: {en: "Import the packages of {{ os.name }} into {{ kubean.repository }}", zh: "将 {{ os.name }} 的软件包导入 {{ kubean.repository }}"}
why:
  en: "Machines without internet access install packages from {{ kubean.repository }}. If an operation finds no packages there, it fails, and by then the machine has already left the cluster."
  zh: "离线机器从 {{ kubean.repository }} 安装软件包。若执行操作时才发现缺少软件包，操作会失败，而机器此时已经离开集群。"
preconditions:
  - note: {en: "The files to import and the import program are there", zh: "待导入的文件与导入程序齐备"}
    on: workstation
    shell: |
      set -euo pipefail
      curl --globoff -fsS -o /dev/null --max-time 20 '{{ kubean.repository }}/minio/health/live' || echo '{{ kubean.repository }} does not answer as MinIO does: whether it serves packages is seen at the end' >&2
      command -v curl
      {% if import %}
      for file in '{{ import.os_packages }}' '{{ import.iso }}'; do
        test -s "$file" || { echo "missing: $file" >&2; exit 1; }
      done
      {% if import.tool == 'dce5Installer' %}
      command -v dce5-installer
      {% else %}
      for program in import_ospkgs.sh import_iso.sh; do
        test -r '{{ import.directory }}'/"$program" || { echo "missing: {{ import.directory }}/$program" >&2; exit 1; }
      done
      command -v mc
      : "${MINIO_USER:?the user of the object store is expected in this variable}" "${MINIO_PASS:?the password of the object store is expected in this variable}"
      [ "$(id -u)" = 0 ] || sudo -n true
      # The archive of archives is often taken for the one inside.
      inside=$(tar -tf '{{ import.os_packages }}' | awk '/(^|\/)resources\// { found++ } END { print found + 0 }')
      [ "$inside" -gt 0 ] || { echo '{{ import.os_packages }} has no folder resources: give the archive inside it, os-pkgs-amd64.tar.gz or os-pkgs-arm64.tar.gz' >&2; exit 1; }
      {% endif %}
      {% endif %}
      echo 'everything to import is there'
    expect: everything to import is there
    timeoutSeconds: 300
    retryEverySeconds: 5
run:
  - note: {en: "Import the packages, unless they are there already", zh: "导入软件包（已存在则跳过）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.served(probe_urls) }}
      if served; then echo 'the packages are there'; exit 0; fi
      {% if import %}
      {% if import.tool == 'dce5Installer' %}
      dce5-installer import-artifact --os-pkgs-path='{{ import.os_packages }}' --iso-path='{{ import.iso }}'
      {% else %}
      # The scripts unpack where they are started, and mount the medium.
      place=$(mktemp -d)
      trap 'rm -rf -- "$place"' EXIT
      cd "$place"
      bash '{{ import.directory }}/import_ospkgs.sh' '{{ kubean.repository }}' '{{ import.os_packages }}'
      if [ "$(id -u)" = 0 ]; then
        bash '{{ import.directory }}/import_iso.sh' '{{ kubean.repository }}' '{{ import.iso }}'
      else
        sudo -n --preserve-env=MINIO_USER,MINIO_PASS bash '{{ import.directory }}/import_iso.sh' '{{ kubean.repository }}' '{{ import.iso }}'
      fi
      {% endif %}
      echo 'the packages are imported'
      {% else %}
      echo 'the spec says nowhere what brings them in' >&2
      exit 1
      {% endif %}
    timeoutSeconds: 7200
    expect: the packages are
verify:
  - note: {en: "Every package index can be downloaded", zh: "所有软件包索引均可获取"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.served(probe_urls) }}
      served
      echo 'every index is served'
    expect: every index is served
    timeoutSeconds: 180
rollback:
  - note: {en: "No running component was changed; the packages may stay", zh: "未改动任何运行中的组件；软件包可以保留"}
    on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
trouble:
  - symptom: {en: "An index cannot be downloaded after the import (`not served: …`)", zh: "导入后仍无法获取某个索引（`not served: …`）"}
    action: {en: "The archive is for another release of the operating system or another processor architecture, or it is older than April 2024 and stores Ubuntu's packages under another path. Use an archive that fits the operator's release. The machines would use these package sources:{% for line in lines %} `{{ line }}`{% endfor %}.", zh: "压缩包对应其他操作系统版本或处理器架构，或早于 2024 年 4 月（当时 Ubuntu 软件包的路径不同）。请换用与 operator 版本匹配的压缩包。机器将使用的软件源为：{% for line in lines %}{% if not loop.first %}、{% endif %}`{{ line }}`{% endfor %}。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
unlike:
  en: "Providing packages for workers only. A control plane without internet access then cannot install anything, and its operation fails."
  zh: "只为工作节点提供软件包。离线的控制平面节点将无法安装任何软件，操作随之失败。"
