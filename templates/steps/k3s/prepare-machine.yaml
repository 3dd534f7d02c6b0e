# Prepares a machine that will be a k3s node: the right release, its images, and no older installation.
why:
  en: "It will be a k3s node. The binary, the install script and the images must all be of release {{ k3s.version }}, and no older k3s may be left on the machine: a server with an old `server/db/etcd` on its disk ignores the configured datastore."
  zh: "它将成为 k3s 节点。程序、安装脚本与镜像必须同为 {{ k3s.version }} 版本，且不能残留旧的 k3s：若磁盘上留有旧的 `server/db/etcd`，k3s 会忽略所配置的数据存储。"
preconditions:
  - note: {en: "The cluster has no node with this name or address", zh: "集群中没有同名或同地址的节点"}
    on: workstation
    call: node_assert_unknown {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The files to install are present{% if k3s.docker %}, and Docker runs{% endif %}", zh: "安装所需的文件齐全{% if k3s.docker %}，且 Docker 正在运行{% endif %}"}
    on: "{{ here.name }}"
    call: k3s_assert_media {{ k3s.binary }} {{ k3s.images | join(' ') }}
  - when: "!remove_leftovers"
    note: {en: "No older Kubernetes is installed", zh: "没有旧的 Kubernetes 残留"}
    on: "{{ here.name }}"
    call: k3s_assert_absent
  - when: remove_leftovers
    note: {en: "Removing the older k3s affects no other service on the machine", zh: "移除旧的 k3s 不会影响该机器上的其他服务"}
    on: "{{ here.name }}"
    call: k3s_assert_killall_is_safe
    timeoutSeconds: 60
  - when: protects_kernel
    note: {en: "The kernel has the settings that `protect-kernel-defaults` requires", zh: "内核参数符合 `protect-kernel-defaults` 的要求"}
    on: "{{ here.name }}"
    call: k3s_assert_kernel_defaults
  - when: own_files
    note: {en: "The files that its own settings name exist", zh: "其专属配置所引用的文件均已存在"}
    on: "{{ here.name }}"
    call: assert_files {{ own_files | join(' ') }}
  - when: flannel_interface
    note: {en: "It has the interface that `flannel-iface` names", zh: "具有 `flannel-iface` 指定的网络接口"}
    on: "{{ here.name }}"
    call: network_check_interface {{ flannel_interface | quoted }} flannel-iface
run:
  - when: remove_leftovers
    note: {en: "Remove the older k3s and its containers; other containers are kept", zh: "删除旧的 k3s 及其容器，其他容器不受影响"}
    on: "{{ here.name }}"
    call: k3s_remove_leftovers
    timeoutSeconds: 900
  - note: {en: "Install the k3s binary", zh: "安装 k3s 程序"}
    on: "{{ here.name }}"
    call: k3s_install_binary {{ k3s.binary }}
  - note: {en: "The SELinux policy of k3s is installed on {{ here.name }}, if its model has it", zh: "若其参照机器装有 k3s 的 SELinux 策略，{{ here.name }} 也已安装"}
    on: workstation
    call: k3s_assert_selinux_like {{ here.name }} {{ role }} {{ api.machine.name }}
    timeoutSeconds: 60
  - when: k3s.images
    note: {en: "Load the container images", zh: "导入镜像"}
    on: "{{ here.name }}"
    call: k3s_load_images {{ data_dir }} {{ k3s.images | join(' ') }}
    timeoutSeconds: 1800
verify:
  - note: {en: "The cluster runs the same k3s release", zh: "版本与集群一致"}
    on: workstation
    call: k3s_assert_cluster_version
    timeoutSeconds: 60
    retryEverySeconds: 5
leaves:
  - "/usr/local/bin/k3s"
  - "/etc/rancher/k3s"
  - "{% if k3s.images and not k3s.docker %}{{ data_dir }}/agent/images{% endif %}"
trouble:
  - when: "!remove_leftovers"
    symptom: {en: "`expected no older Kubernetes installation`", zh: "`expected no older Kubernetes installation`（机器上有旧的安装）"}
    action: {en: "{% if is_anew %}This machine should have been reinstalled with an empty disk. Check whether that was done; if not, reinstall it.{% else %}Make sure that nothing on {{ here.name }} is still needed. Then declare `leftovers: remove` for it and compile the plan again: the new plan removes the older installation of k3s, and nothing else.{% endif %}", zh: "{% if is_anew %}该机器本应清空磁盘后重装。请确认是否已经重装；若没有，请重装。{% else %}请先确认 {{ here.name }} 上的内容都不再需要。然后在 spec 中为该机器声明 `leftovers: remove`，并重新生成计划：届时计划只删除这份旧的 k3s 安装，不动其他内容。{% endif %}"}
unlike:
  en: "{% if k3s.docker %}Running `docker stop $(docker ps -qa)`, which stops every container on the machine and not only those of k3s. Or copying the image archive into agent/images where k3s uses Docker: k3s does not read that directory then, and the images are missing.{% else %}Installing k3s over an older installation. k3s then starts with the old data and certificates, and may not join this cluster.{% endif %}"
  zh: "{% if k3s.docker %}执行 `docker stop $(docker ps -qa)`：它会停掉机器上的所有容器，而不只是 k3s 的容器。或者在使用 Docker 时把镜像包复制到 agent/images：此时 k3s 不读取该目录，镜像仍然缺失。{% else %}在旧的安装之上直接安装 k3s。此时 k3s 会使用旧的数据与证书启动，可能无法加入本集群。{% endif %}"
