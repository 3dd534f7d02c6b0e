# Prepares a machine that will be the control plane: the programs and keys of the old one, and free ports.
why:
  en: "It gets exactly the programs and keys with which {{ old.name }} runs. Nothing is started there yet."
  zh: 它将使用与 {{ old.name }} 完全相同的程序和密钥。此时尚不启动任何服务。
preconditions:
  - note: {en: "No control plane runs here", zh: "本机没有运行控制平面"}
    on: "{{ here.name }}"
    call: units_assert_stopped {{ systemd.units | join(' ') }}
  - note: {en: "The ports of the control plane are free", zh: "控制平面的端口未被占用"}
    on: "{{ here.name }}"
    call: assert_ports_free {{ systemd.port }} {{ systemd.further_ports | join(' ') }}
  - each: systemd.components
    note: {en: "{{ item.unit }} of {{ old.name }} runs with the flags from the spec", zh: "{{ old.name }} 上 {{ item.unit }} 的运行参数与 spec 文件一致"}
    on: "{{ old.name }}"
    call: binaries_assert_flags {{ item.unit }} moves {{ item.address_flag }} {{ item.flags | map('quoted') | join(' ') }}
  - note: {en: "The unit files on {{ old.name }} can be moved to the backups later", zh: "{{ old.name }} 上的 unit 文件之后可以移入备份"}
    on: "{{ old.name }}"
    call: units_assert_movable {{ systemd.units | join(' ') }}
  - note: {en: "No other service on {{ old.name }} requires the units that will be stopped there permanently", zh: "{{ old.name }} 上没有其他服务依赖即将永久停止的 unit"}
    on: "{{ old.name }}"
    call: units_assert_not_required {{ systemd.units | join(',') }} {{ systemd.controller }} {{ systemd.scheduler }} {{ systemd.api }}
    timeoutSeconds: 60
  - note: {en: "The machine can reach etcd", zh: "可以连接 etcd"}
    on: "{{ here.name }}"
    call: binaries_assert_reach_etcd {{ etcd.voters | names }}
    retryEverySeconds: 5
run:
  - note: {en: "Copy the programs from {{ old.name }}", zh: "从 {{ old.name }} 复制程序"}
    on: workstation
    call: binaries_copy {{ old.name }} {{ here.name }} 0755 {{ systemd.programs | map('quoted') | join(' ') }}
    timeoutSeconds: 900
  - when: systemd.files
    note: {en: "Copy the keys and other files that the flags refer to", zh: "复制参数引用的密钥等文件"}
    on: workstation
    call: binaries_copy {{ old.name }} {{ here.name }} 0600 {{ systemd.files | map('quoted') | join(' ') }}
    timeoutSeconds: 300
leaves:
  - "{{ systemd.programs | join('\n') }}"
  - "{{ systemd.files | join('\n') }}"
