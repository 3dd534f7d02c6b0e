# Adds a server by a run of ocboot, whose configuration lists all servers.
title: {en: "Add {{ here.name }} as a server with ocboot", zh: "用 ocboot 将 {{ here.name }} 作为 server 加入"}
why:
  en: "ocboot gets a list of every server that responds and of {{ here.name }}, and of no other machine: it waits until there are exactly {{ joined.count }} control planes. {{ primary.name }} is its primary and keeps its data. From its first start, {{ here.name }} is an etcd member and a candidate for the virtual IP."
  zh: "ocboot 会得到一份清单，恰好包含所有有响应的 server 与 {{ here.name }}：它会一直等到控制平面节点恰为 {{ joined.count }} 个。{{ primary.name }} 是它的 primary，保留已有数据。{{ here.name }} 自首次启动起就是 etcd 成员，也是虚拟 IP 的候选节点。"
risk:
  en: |
    ocboot changes more than the new server:

    - **Configuration.** On every existing server, it rewrites the unit of k3s, its environment file, config.yaml and the keepalived pod. On {{ primary.name }}, it also rewrites the manifests by which k3s deploys Calico and Traefik, so that Calico restarts on every node. Manual changes to these files are lost; this step backs up each file first.
    - **k3s is not restarted.** The new unit takes effect at the next restart. On {{ primary.name }}, it contains `--cluster-init`, which k3s ignores as long as its data exists.
    - **Virtual IP and Cloudpods.** While ocboot runs, the virtual IP moves to {{ primary.name }}, and the OnecloudCluster and its operator are applied again.
    - **Firewall.** On every server, including the existing ones, and on all at the same time, it deletes all iptables rules, makes the empty rule set permanent, and disables firewalld. The host's own firewall is gone. Pods and Services are unreachable for moments, until kube-proxy and Calico have written their rules again.
    - **Operating system.** It disables swap, also in /etc/fstab, and SELinux, and may lock /etc/resolv.conf. It may install another kernel and set huge pages on the kernel's command line: both take effect at the next reboot.

    The previous files and settings are kept on each server, next to the backups.
  zh: |
    ocboot 改动的不只是新加入的 server：

    - **配置。** 它会在每台保留的 server 上重写 k3s 的 unit、环境文件、config.yaml 以及 keepalived 的 Pod；在 {{ primary.name }} 上还会重写 k3s 用于部署 Calico 与 Traefik 的清单，因此所有节点上的 Calico 都会重启。对这些文件的手工改动会丢失，因此本步骤先逐一备份。
    - **k3s 不会重启。** 新的 unit 在下次重启时才生效。{{ primary.name }} 的 unit 会带有 `--cluster-init`，只要数据仍在，k3s 就会忽略它。
    - **虚拟 IP 与 Cloudpods。** 运行期间虚拟 IP 会漂移到 {{ primary.name }}，OnecloudCluster 及其 operator 会被重新应用。
    - **防火墙。** 在每台 server 上（包括保留的，且同时进行），它会清空全部 iptables 规则，并把清空后的状态持久化，同时停用 firewalld：主机自身的防火墙随之失效。在 kube-proxy 与 Calico 重写规则之前，Pod 与 Service 会短暂不可达。
    - **操作系统。** 它会关闭 swap（包括 /etc/fstab 中的）与 SELinux，可能锁定 /etc/resolv.conf，还可能安装其他内核、在内核命令行设置大页（均在下次重启时生效）。

    原有内容与备份一起保存在每台 server 上。
preconditions:
  - note: {en: "The control planes of the cluster are exactly those that ocboot is configured with, and all are Ready", zh: "集群的控制平面节点与 ocboot 配置中的完全一致，且全部就绪（Ready）"}
    on: workstation
    call: ocboot_assert_servers {{ survivors | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: gone
    note: {en: "The Node object of the failed server {{ item }} is deleted", zh: "已故障的 server {{ item }} 的节点对象已删除"}
    on: workstation
    call: node_assert_absent {{ item }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All other etcd members are healthy voters, and no failed member is registered", zh: "其余 etcd 成员均为健康的投票成员，已注册的成员中没有已故障的"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_healthy {{ etcd.voters | names }} {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: listed
    note: {en: "{{ item.name }} meets the requirements of ocboot", zh: "{{ item.name }} 满足 ocboot 的要求"}
    on: "{{ item.name }}"
    call: ocboot_assert_requirements
    inAdvance: always
    timeoutSeconds: 60
  - each: survivors
    note: {en: "{{ item.name }} has the token that ocboot writes into every unit", zh: "{{ item.name }} 的 token 与 ocboot 写入每个 unit 的一致"}
    on: "{{ item.name }}"
    call: ocboot_assert_token {{ k3s.server_token }} {{ ocboot.token | quoted }}
    inAdvance: always
    timeoutSeconds: 60
  - note: {en: "The existing servers run with the networks that ocboot will configure", zh: "保留的 server 使用的网络配置与 ocboot 将写入的一致"}
    on: workstation
    call: ocboot_assert_networks {{ survivors | names }} {{ ocboot.pods }} {{ ocboot.services }} {{ ocboot.domain | quoted }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Their Node objects have the labels that ocboot will set", zh: "其节点标签与 ocboot 将设置的一致"}
    on: workstation
    call: ocboot_assert_labels {{ survivors | names }} {{ ocboot.labels }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - each: bridged
    note: {en: "{{ item.machine.name }} has its address on {{ item.interface }}, or on the bridge of that interface", zh: "{{ item.machine.name }} 的地址在 {{ item.interface }} 或该网卡所在的网桥上"}
    on: "{{ item.machine.name }}"
    call: ocboot_assert_host_network {{ item.interface | quoted }}
    timeoutSeconds: 60
  - note: {en: "The clocks of all machines agree", zh: "各机器时钟一致"}
    on: workstation
    call: assert_clock {{ listed | names }}
    timeoutSeconds: 120
  - note: {en: "ocboot {{ ocboot.release }} is unpacked, and installs {{ k3s.version }}", zh: "ocboot {{ ocboot.release }} 已解压，将安装 {{ k3s.version }}"}
    on: "{{ site.on }}"
    call: ocboot_assert_release {{ ocboot.directory | quoted }} {{ ocboot.token | quoted }}
    timeoutSeconds: 60
  - note: {en: "ocboot can connect to every server without a password", zh: "ocboot 可免密连接每台 server"}
    on: "{{ site.on }}"
    call: ocboot_assert_logins {{ listed | names }}
    timeoutSeconds: 300
  - note: {en: "The OnecloudCluster has the values that ocboot will apply", zh: "OnecloudCluster 的取值与 ocboot 将应用的一致"}
    on: "{{ site.on }}"
    call: >-
      onecloud_assert_spec version={{ ocboot.onecloud_version | quoted }} productVersion={{ ocboot.product_version }}
      imageRepository={{ ocboot.image_repository | quoted }} region={{ ocboot.region | quoted }} zone={{ ocboot.zone | quoted }}
      mysql.host={{ ocboot.database_host | quoted }} mysql.port={{ ocboot.database_port }} mysql.username={{ ocboot.database_user | quoted }}
      loadBalancerEndpoint={{ virtual_ip.address }}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - note: {en: "ocboot will neither enable nor disable a feature of Cloudpods", zh: "ocboot 不会开启或关闭 Cloudpods 的任何功能"}
    on: "{{ site.on }}"
    call: onecloud_assert_features {{ 'true' if ocboot.minio else 'false' }}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - note: {en: "The database is reachable{% if not brings_password %}, and its password is the one in use{% endif %}", zh: "数据库可达{% if not brings_password %}，且密码与现用的一致{% endif %}"}
    on: "{{ site.on }}"
    call: onecloud_assert_database {{ ocboot.database_host | quoted }} {{ ocboot.database_port }}{% if not brings_password %} {{ ocboot.password | quoted }}{% endif %}
    timeoutSeconds: 180
    retryEverySeconds: 5
  - note: {en: "Resource management is set as ocboot will set it, which depends on the operating system of {{ primary.name }}", zh: "资源管理开关与 ocboot 将设置的一致（取决于 {{ primary.name }} 的操作系统）"}
    on: "{{ primary.name }}"
    call: onecloud_assert_resource_management
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Take a snapshot of etcd", zh: "创建 etcd 快照"}
    on: "{{ etcd.witness.name }}"
    call: etcd_snapshot
    timeoutSeconds: 600
  - each: survivors
    note: {en: "{{ item.name }}: back up what ocboot overwrites{% if item.is_primary %}; the virtual IP moves here as well{% endif %}", zh: "{{ item.name }}：备份 ocboot 将覆盖的内容{% if item.is_primary %}；虚拟 IP 也会漂移到此处{% endif %}"}
    on: "{{ item.name }}"
    call: ocboot_back_up {{ virtual_ip.manifest }}{{ ' primary' if item.is_primary }}
    timeoutSeconds: 60
  - note: {en: "Back up the OnecloudCluster and the settings of Calico, readable by you only, and note which pods do not run", zh: "备份 OnecloudCluster 与 Calico 的设置（仅你可读），并记录未运行的 Pod"}
    on: workstation
    call: onecloud_back_up
    timeoutSeconds: 120
  - note: {en: "Allow k3s to start there, also after a rollback that was interrupted", zh: "允许该机器上的 k3s 启动（包括之前的回滚中断之后）"}
    on: "{{ here.name }}"
    call: k3s_allow_restart
    timeoutSeconds: 60
  - note: {en: "Delete the node-password Secret of an earlier node with this name", zh: "删除同名旧节点遗留的 node-password Secret"}
    on: workstation
    call: k3s_free_node_name {{ here.name }}
    timeoutSeconds: 60
  - when: site.is_machine
    note: {en: "Copy the configuration of ocboot, which contains no password", zh: "复制 ocboot 的配置（不含密码）"}
    on: workstation
    call: install_file ocboot.yaml {{ site.on }} {{ ocboot.directory | quoted }}/replank.yaml root:root 0600
    timeoutSeconds: 60
  - when: "!site.is_machine"
    note: {en: "Copy the configuration of ocboot, which contains no password", zh: "复制 ocboot 的配置（不含密码）"}
    on: workstation
    call: ocboot_copy_configuration {{ ocboot.directory | quoted }}
    timeoutSeconds: 60
  - when: brings_password
    note: {en: "Copy the password of the database from the environment of the workstation, if it is the one in use", zh: "从操作机的环境变量复制数据库密码（须与现用密码一致）"}
    on: workstation
    call: ocboot_send_password {{ site.on }} {{ ocboot.directory | quoted }} {{ ocboot.password | quoted }}
    timeoutSeconds: 60
  - note: {en: "Run ocboot, then delete every copy of the database password that the run has left", zh: "运行 ocboot，结束后删除运行中产生的所有数据库密码副本"}
    on: "{{ site.on }}"
    call: ocboot_run {{ ocboot.directory | quoted }} {{ ocboot.stack }} {{ primary.name }} {{ (ocboot.directory ~ '/replank.password' if brings_password else ocboot.password) | quoted }}
    timeoutSeconds: 5520
verify:
  - include: node/joined
  - note: {en: "Its own API server is ready", zh: "其自身的 API server 就绪"}
    on: workstation
    call: api_assert_ready {{ own_url }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "The cluster has exactly the {{ joined.count }} control planes, and all are Ready", zh: "集群恰有这 {{ joined.count }} 个控制平面节点，且全部就绪（Ready）"}
    on: workstation
    call: ocboot_assert_servers {{ listed | names }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "Its node runs {{ k3s.version }}, and has the labels of an etcd member and of Cloudpods", zh: "其节点运行 {{ k3s.version }}，且带有 etcd 成员与 Cloudpods 的标签"}
    on: workstation
    call: ocboot_assert_node {{ here.name }} {{ ocboot.labels }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "All etcd members, including the new one, are healthy voters and accept writes", zh: "所有 etcd 成员（含新成员）均为健康的投票成员，且可写入"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ joined | names }}
    timeoutSeconds: 600
    retryEverySeconds: 5
  - each: listed
    note: {en: "{{ item.name }} can reach the API at the address of its Service: the rules for Services are back", zh: "{{ item.name }} 可通过 Service 地址访问 API：Service 规则已恢复"}
    on: "{{ item.name }}"
    call: ocboot_assert_service_rules {{ ocboot.service_address }}
    timeoutSeconds: 300
    retryEverySeconds: 5
  - each: listed
    note: {en: "{{ item.name }} can reach the pods of the cluster DNS, also on other machines", zh: "{{ item.name }} 可访问集群 DNS 的 Pod（包括其他机器上的）"}
    on: "{{ item.name }}"
    call: ocboot_assert_pod_routes
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "No copy of the database password is left there", zh: "数据库密码未残留在该机器上"}
    on: "{{ primary.name }}"
    call: ocboot_assert_no_password
    timeoutSeconds: 60
  - each: candidates
    note: {en: "{{ item.machine.name }} is a candidate with priority {{ item.priority }}", zh: "{{ item.machine.name }} 为候选节点，优先级 {{ item.priority }}"}
    on: "{{ item.machine.name }}"
    call: ocboot_assert_keepalived {{ virtual_ip.manifest }} ROUTER_ID={{ virtual_ip.router_id }} PASSWORD={{ virtual_ip.word | quoted }} PRIORITY={{ item.priority }} STATE={{ item.state }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - each: listed
    note: {en: "The certificate of {{ item.name }} includes the virtual IP", zh: "{{ item.name }} 的证书包含虚拟 IP"}
    on: "{{ item.name }}"
    call: api_assert_certificate_covers {{ virtual_ip.address }} {{ api.port }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Only {{ primary.name }} holds the virtual IP", zh: "仅 {{ primary.name }} 持有虚拟 IP"}
    on: workstation
    call: vip_assert_holder {{ listed | names }} {{ primary.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The API responds at the virtual IP", zh: "通过虚拟 IP 可访问 API"}
    on: workstation
    call: api_assert_ready {{ virtual_ip.url }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The version of Cloudpods is unchanged, and every pod that ran before runs again", zh: "Cloudpods 版本不变，此前运行的 Pod 均已恢复运行"}
    on: workstation
    call: onecloud_assert_recovered version={{ ocboot.onecloud_version | quoted }} productVersion={{ ocboot.product_version }}
    timeoutSeconds: 1200
    retryEverySeconds: 10
rollback:
  - note: {en: "Prevent k3s from restarting there: without its member, it would join etcd again as a new one", zh: "禁止该机器上的 k3s 自动重启：成员移除后若再次启动，它会作为新成员重新加入"}
    on: "{{ here.name }}"
    call: k3s_prevent_restart
    timeoutSeconds: 60
  - note: {en: "Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it", zh: "先从 etcd 中移除该成员，再停止 k3s：若先停止，它仍计入法定人数，其余成员可能失去多数"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 300
  - note: {en: "Uninstall what ocboot installed", zh: "卸载 ocboot 安装的内容"}
    on: "{{ here.name }}"
    call: ocboot_uninstall {{ virtual_ip.manifest }}
    timeoutSeconds: 600
  - note: {en: "Remove its member again, if k3s joined once more before it stopped", zh: "若 k3s 在停止之前又重新加入，再次移除其成员"}
    on: "{{ etcd.witness.name }}"
    call: etcd_remove_member {{ here.name }} {{ etcd.voters | names }}
    timeoutSeconds: 300
  - note: {en: "Delete the Node object and its node-password Secret", zh: "删除节点及其 node-password Secret"}
    on: workstation
    call: ocboot_delete_node {{ here.name }}
    timeoutSeconds: 120
  - each: survivors
    note: {en: "{{ item.name }}: restore what ocboot has overwritten", zh: "{{ item.name }}：恢复被 ocboot 覆盖的内容"}
    on: "{{ item.name }}"
    call: ocboot_restore_files{{ ' primary' if item.is_primary }}
    timeoutSeconds: 120
  - each: survivors
    note: {en: "{{ item.name }}: restore the host's own firewall, swap, resolver and SELinux", zh: "{{ item.name }}：恢复主机自身的防火墙、swap、域名解析配置与 SELinux"}
    on: "{{ item.name }}"
    call: ocboot_restore_host
    timeoutSeconds: 120
  - note: {en: "etcd has the same members as before this step", zh: "etcd 成员与本步骤之前一致"}
    on: "{{ etcd.witness.name }}"
    call: etcd_assert_writable {{ etcd.voters | names }}
    timeoutSeconds: 120
    retryEverySeconds: 5
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
  - "{{ ocboot.directory }}/replank.yaml"
  - "{{ ocboot.directory }}/replank.lock"
  - "/var/lib/kubelet"
  - "/etc/rancher/node"
  - "/opt/k3s"
trouble:
  - symptom: {en: "`expected the control plane nodes as in the plan`, or ocboot waits for control planes until it fails", zh: "`expected the control plane nodes as in the plan`，或 ocboot 一直等待控制平面节点直至失败"}
    action: {en: "ocboot counts the nodes with the label `node-role.kubernetes.io/control-plane=true` and requires exactly {{ joined.count }}. It fails if the node of a failed server still exists, or if there is a server that is not in its configuration. Correct that, then run the step again from its preconditions.", zh: "它统计带有 `node-role.kubernetes.io/control-plane=true` 标签的节点，要求恰为 {{ joined.count }} 个。若残留已故障 server 的节点，或存在其配置中没有的 server，就会失败。修正后从前置检查重新执行。"}
  - symptom: {en: "ocboot failed, or its run was killed", zh: "ocboot 失败，或运行被强行中断"}
    action: {en: "Copies of the database password may be left in {{ ocboot.directory }}/host_inventory.yml and {{ ocboot.directory }}/replank-with-password.yaml, where ocboot runs, and in /tmp/onecloud-manifests.yaml on {{ primary.name }}. Run the step again, which deletes them at its end, or delete them by hand.", zh: "数据库密码的副本可能残留在以下文件中：运行 ocboot 的机器上的 {{ ocboot.directory }}/host_inventory.yml 与 {{ ocboot.directory }}/replank-with-password.yaml，以及 {{ primary.name }} 上的 /tmp/onecloud-manifests.yaml。请重做本步骤（结束时会删除它们），或手工删除。"}
  - symptom: {en: "Pods on different machines cannot reach each other", zh: "不同机器上的 Pod 无法互通"}
    action: {en: "Compare `calico-config` and `calico-node` in kube-system with ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.calico.yaml on the workstation, which shows them as they were before. k3s deploys them from /var/lib/rancher/k3s/server/manifests/calico.yaml on {{ primary.name }}; a change to that file takes effect within seconds.", zh: "请将 kube-system 中的 `calico-config` 与 `calico-node` 和操作机上的 ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.calico.yaml（变更前的内容）对照。k3s 依据 {{ primary.name }} 上的 /var/lib/rancher/k3s/server/manifests/calico.yaml 部署它们，修改该文件后数秒内生效。"}
  - symptom: {en: "A manual setting is missing on a server", zh: "某台 server 上的手工设置丢失"}
    action: {en: "The previous files are in /var/backups/replank/{{ migration }} on that server. If ocboot has no option for it, restore it by hand and restart k3s there, one server at a time.", zh: "它保存在该机器的 /var/backups/replank/{{ migration }} 中。若 ocboot 没有对应的选项，请手工恢复，并逐台重启 k3s。"}
  - symptom: {en: "`expected … to run with --…`, `expected the token that ocboot writes` or `expected the labels`", zh: "`expected … to run with --…`、`expected the token that ocboot writes` 或 `expected the labels`：网络、token 或标签与 ocboot 将写入的不一致"}
    action: {en: "Nothing has been changed yet. For networks and labels, write the values in use under `ocboot` in the spec, and compile the plan again. ocboot has no option for another token: remove `ocboot` from the spec, and servers join with the token of `distribution.k3s.token`.", zh: "尚未变更任何内容。网络与标签：请在 spec 的 `ocboot` 下填写现用的值，并重新生成计划。token：ocboot 没有设置其他 token 的选项，请从 spec 中去掉 `ocboot`，server 将使用 `distribution.k3s.token` 加入。"}
  - symptom: {en: "After the step, a server needs its own firewall rules, swap or kernel parameters again", zh: "步骤完成后需要恢复某台 server 自身的防火墙、swap 或内核参数"}
    action: {en: "They are in /var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.host on that server: `iptables`, `firewalld`, `swaps`, and the files below `files`. Restore by hand what you need, without the rules of pods and Services (KUBE-, cali), and make sure that the servers can reach each other at ports 2379, 2380, 6443 and 10250. Before the next reboot, compare etc/default/grub with the file in use, and reboot one server at a time.", zh: "它们保存在该机器的 /var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.host 中：`iptables`、`firewalld`、`swaps` 以及 `files` 下的文件。请手工恢复所需部分（不含 Pod 与 Service 的规则 KUBE-、cali），并保证 server 之间可访问 2379、2380、6443 与 10250 端口。下次重启前，请将 etc/default/grub 与现用文件对照，并逐台重启。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again from its preconditions. ocboot can run twice, and the backups from before its first run are not overwritten.", zh: "从前置检查重新执行：ocboot 可重复运行，首次运行前的备份不会被覆盖。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: networkInterrupted
unlike:
  en: "Listing only the new server under `master_nodes`: ocboot then skips it without an error. Other mistakes are to leave the database password in the configuration file of ocboot, and to set a version of Cloudpods without checking which one runs."
  zh: "`master_nodes` 下只写新 server：ocboot 会直接跳过它，也不报错。其他常见错误：把数据库密码留在 ocboot 的配置文件中；未核对正在运行的版本就填写 Cloudpods 版本。"
