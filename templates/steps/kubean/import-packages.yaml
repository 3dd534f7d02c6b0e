# Imports the packages of an operating system into the repository of machines without internet access.
title: {en: "Import the packages of {{ os.name }} into {{ kubean.repository }}", zh: "将 {{ os.name }} 的软件包导入 {{ kubean.repository }}"}
why:
  en: "Machines without internet access install packages from {{ kubean.repository }}. If an operation finds no packages there, it fails, and by then the machine has already left the cluster."
  zh: "离线机器从 {{ kubean.repository }} 安装软件包。若执行操作时才发现缺少软件包，操作会失败，而机器此时已经离开集群。"
preconditions:
  - note: {en: "The files to import and the import program exist", zh: "待导入的文件与导入程序齐备"}
    on: workstation
    call: packages_assert_can_import {{ kubean.repository | quoted }}{% if import %} {{ import.tool }} {{ import.os_packages | quoted }} {{ import.iso | quoted }}{% endif %}
    timeoutSeconds: 300
    retryEverySeconds: 5
run:
  - note: {en: "{% if import %}Import the packages, unless they are there already{% else %}The packages are there already: the spec has no import for them{% endif %}", zh: "{% if import %}导入软件包（已存在则跳过）{% else %}软件包已存在：spec 中没有对应的导入配置{% endif %}"}
    on: workstation
    call: |-
      {% if import %}packages_import {{ kubean.repository | quoted }} {{ import.tool }} {{ import.os_packages | quoted }} {{ import.iso | quoted }}{% else %}packages_assert_served{% endif %}{% for urls in probe_urls %} {{ urls | join(' ') | quoted }}{% endfor %}
    timeoutSeconds: 7200
verify:
  - note: {en: "Every package index can be downloaded", zh: "所有软件包索引均可获取"}
    on: workstation
    call: packages_assert_served{% for urls in probe_urls %} {{ urls | join(' ') | quoted }}{% endfor %}
    timeoutSeconds: 180
rollback:
  - note: {en: "No running component was changed; the packages are kept", zh: "未改动任何运行中的组件；软件包可以保留"}
    on: workstation
    call: nothing_to_undo
trouble:
  - symptom: {en: "An index cannot be downloaded after the import (`not served: …`)", zh: "导入后仍无法获取某个索引（`not served: …`）"}
    action: {en: "The archive is for another release of the operating system or another processor architecture, or it is older than April 2024 and stores Ubuntu's packages under another path. Use an archive that fits the operator's release. The machines would use these package sources:{% for line in lines %} `{{ line }}`{% endfor %}.", zh: "压缩包对应其他操作系统版本或处理器架构，或早于 2024 年 4 月（当时 Ubuntu 软件包的路径不同）。请换用与 operator 版本匹配的压缩包。机器将使用的软件源为：{% for line in lines %}{% if not loop.first %}、{% endif %}`{{ line }}`{% endfor %}。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
unlike:
  en: "Providing packages for workers only. A control plane without internet access then cannot install anything, and its operation fails."
  zh: "只为工作节点提供软件包。离线的控制平面节点将无法安装任何软件，操作随之失败。"
