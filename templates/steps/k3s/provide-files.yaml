# Part of the first step. `curl … | sh` leaves no install script on a machine, and k3s contains no etcdctl. Servers get what later steps call from any
# machine that has it.
preconditions:
  - each: needed_files
    note: {en: "{{ item.path }} is on every server, or can be copied from another machine", zh: "每台 server 上都有 {{ item.path }}，或可从其他机器复制"}
    on: workstation
    call: k3s_provide_file check {{ item.path }} {{ 'optional' if item.is_optional else 'program' if item.is_program else 'script' }} {{ servers | names }} {{ suppliers | names }}
    timeoutSeconds: 300
run:
  - each: needed_files
    note: {en: "Copy {{ item.path }} to the servers that lack it", zh: "将 {{ item.path }} 复制到缺少它的 server"}
    on: workstation
    call: k3s_provide_file copy {{ item.path }} {{ 'optional' if item.is_optional else 'program' if item.is_program else 'script' }} {{ servers | names }} {{ suppliers | names }}
    timeoutSeconds: 600
leaves:
  - "{% for file in needed_files %}{{ file.path }}\n{% endfor %}"
trouble:
  - symptom: {en: "`expected … on one of …, found it on none`", zh: "`expected … on one of …, found it on none`（没有机器具有该文件）"}
    action: {en: "Put the file on one of the machines that the message names; the plan copies it to the others. The install script is `install.sh` in the repository k3s-io/k3s, at the tag {{ k3s.version }}. etcdctl and etcdutl are in the release archives of etcd-io/etcd.", zh: "将该文件放到消息所列的任意一台机器上，计划会把它复制到其他机器。安装脚本即 k3s-io/k3s 仓库中标签 {{ k3s.version }} 下的 `install.sh`。etcdctl 与 etcdutl 位于 etcd-io/etcd 的发布包中。"}
