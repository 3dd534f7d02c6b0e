# Part of the first step. `curl … | sh` leaves no install script on a machine, and k3s contains no etcdctl. Servers get what later steps call from any
# machine that has it.
preconditions:
  - each: needed_files
    note: {en: "{{ item.path }} is on every server, or can be copied from another machine", zh: "每台 server 上都有 {{ item.path }}，或可从其他机器复制"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ k3s_files.find_source(item, servers, suppliers) }}
      [ -z "$lacking" ] || echo "{{ item.path }} will be copied from ${source%% *}"
    timeoutSeconds: 300
run:
  - each: needed_files
    note: {en: "Copy {{ item.path }} to the servers that lack it", zh: "将 {{ item.path }} 复制到缺少它的 server"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ k3s_files.find_source(item, servers, suppliers) }}
      while read -r name reach; do
        [ -n "$name" ] || continue
        {{ k3s_files.copy(item.path, '${source#* }', '$reach') | indent(2) }}
        echo "copied from ${source%% *} to $name"
      done <<< "$lacking"
    timeoutSeconds: 600
leaves:
  - "{% for file in needed_files %}{{ file.path }}\n{% endfor %}"
trouble:
  - symptom: {en: "`… is on no machine`", zh: "`… is on no machine`（没有任何机器上有该文件）"}
    action: {en: "Put the file on one of the machines that the message names; the plan copies it to the others. The install script is `install.sh` in the repository k3s-io/k3s, at the tag {{ k3s.version }}. etcdctl and etcdutl are in the release archives of etcd-io/etcd.", zh: "将该文件放到消息所列的任意一台机器上，计划会把它复制到其他机器。安装脚本即 k3s-io/k3s 仓库中标签 {{ k3s.version }} 下的 `install.sh`。etcdctl 与 etcdutl 位于 etcd-io/etcd 的发布包中。"}
