# Prepares a machine that ocboot will install as a server: the requirements of ocboot, and no older installation.
why:
  en: "ocboot will install it as a server, with k3s {{ k3s.version }}. Once ocboot runs, it changes every server. This step therefore checks beforehand for everything that would stop it in the middle."
  zh: "ocboot 将把它安装为 server，并安装 k3s {{ k3s.version }}。ocboot 一旦开始运行，就会改动所有 server，因此凡可能使它中途停止的问题，都提前检查。"
preconditions:
  - note: {en: "The cluster has no node with this name or address", zh: "集群中没有同名或同地址的节点"}
    on: workstation
    call: node_assert_unknown {{ here.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "No older Kubernetes is installed", zh: "没有旧的 Kubernetes 残留"}
    on: "{{ here.name }}"
    call: ocboot_assert_absent
    timeoutSeconds: 60
  - note: {en: "The network interface in the spec has its address", zh: "spec 中指定的网卡持有其地址"}
    on: "{{ here.name }}"
    call: ocboot_assert_interface {{ interface | quoted }}
    timeoutSeconds: 60
  - note: {en: "The machine that runs ocboot can connect to it without a password", zh: "运行 ocboot 的机器可以免密连接它"}
    on: "{{ site.on }}"
    call: ocboot_assert_logins {{ here.name }}
    timeoutSeconds: 60
  - note: {en: "ocboot {{ ocboot.release }} is unpacked, and installs {{ k3s.version }}", zh: "ocboot {{ ocboot.release }} 已解压，将安装 {{ k3s.version }}"}
    on: "{{ site.on }}"
    call: ocboot_assert_release {{ ocboot.directory | quoted }} {{ ocboot.token | quoted }}
    timeoutSeconds: 60
  - note: {en: "This ocboot keeps the routing between pods", zh: "该 ocboot 能保持 Pod 路由方式不变"}
    on: "{{ site.on }}"
    call: ocboot_assert_keeps_routes {{ ocboot.directory | quoted }}
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "The machine meets the requirements of ocboot", zh: "满足 ocboot 的要求"}
    on: "{{ here.name }}"
    call: ocboot_assert_requirements
    timeoutSeconds: 60
trouble:
  - symptom: {en: "`expected an ocboot that keeps the BGP mesh of Calico`", zh: "`expected an ocboot that keeps the BGP mesh of Calico`"}
    action: {en: "The ocboot releases from master-v3.11.12-0 to master-v4.0.2-5 disable the BGP mesh, on which the IPIP routes depend: pods on different machines could no longer reach each other. Change the file that the message names, in the directory where ocboot is unpacked, and start this step again.", zh: "master-v3.11.12-0 至 master-v4.0.2-5 的 ocboot 会关闭 BGP mesh，而 IPIP 的路由依赖它：不同机器上的 Pod 将无法互通。请在 ocboot 的解压目录中修改消息所指的文件，然后重做本步骤。"}
  - symptom: {en: "`expected no older Kubernetes installation`", zh: "`expected no older Kubernetes installation`：存在旧的安装"}
    action: {en: "ocboot would reuse the files of that installation. Uninstall it with its data, or use a machine that is newly installed.", zh: "ocboot 会在旧安装的基础上继续。请将其连同数据一起卸载，或换用新安装的机器。"}
unlike:
  en: "Running ocboot on a machine that has not been checked. If it stops in the middle, it has already changed the existing servers."
  zh: "对未经检查的机器直接运行 ocboot。它若中途停止，保留的 server 已被改动。"
