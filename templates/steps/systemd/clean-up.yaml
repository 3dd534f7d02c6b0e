# Deletes the disabled units of the old control plane, which has no role any more.
title: {en: "Clean up {{ here.name }}", zh: "清理 {{ here.name }}"}
why:
  en: "{{ here.name }} has no role any more. Its units were disabled at the hand-over, and their files moved to the backups of this plan. Now these files are deleted, so that they cannot be restored by mistake. A unit that other services on this machine require is kept.{% if systemd.files %} The files that its flags refer to are kept as well, keys among them: {{ systemd.files | join(', ') }}. Delete them when no other program on the machine reads them.{% endif %}"
  zh: "{{ here.name }} 已不再承担任何角色。它的 unit 在切换时已停用，文件移到了本计划的备份中。现在删除这些文件，以免被误恢复；仍被本机其他服务依赖的 unit 保留。{% if systemd.files %}其参数引用的文件（包括密钥）也保留：{{ systemd.files | join('、') }}。确认本机没有其他程序读取后再删除。{% endif %}"
preconditions:
  - note: {en: "No component of the control plane runs here", zh: "本机没有运行控制平面组件"}
    on: "{{ here.name }}"
    call: units_assert_stopped {{ systemd.api }} {{ systemd.controller }} {{ systemd.scheduler }}
run:
  - note: {en: "Delete the disabled units", zh: "删除已停用的 unit"}
    on: "{{ here.name }}"
    call: units_delete_retired {{ retired_by }} {{ systemd.units | join(' ') }}
    timeoutSeconds: 240
  - note: {en: "List the units and files that are kept on the machine", zh: "列出本机保留的内容"}
    on: "{{ here.name }}"
    call: binaries_report_leftovers {{ (systemd.flannel or '') | quoted }} {{ systemd.files | map('quoted') | join(' ') }}
