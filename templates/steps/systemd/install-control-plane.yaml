# Installs the units of the control plane. Nothing starts, now or at the next boot.
title: {en: "Install the control plane on {{ here.name }} without starting it", zh: "在 {{ here.name }} 上安装控制平面（不启动）"}
why:
  en: "The units and addresses are installed now, so that the API is unavailable for only a few seconds when it moves. Nothing is started or enabled: if two API servers wrote at the same time, two sets of controllers would undo each other's work."
  zh: "现在先安装 unit 与地址，使 API 切换时只中断数秒。此时不启动、也不设为开机启动：若两个 API server 同时写入，就会有两套控制器互相撤销对方的操作。"
preconditions:
  - note: {en: "The programs are in place", zh: "程序齐备"}
    on: "{{ here.name }}"
    call: assert_programs {{ systemd.programs | map('quoted') | join(' ') }}
  - when: systemd.files
    note: {en: "The keys and other files that the flags refer to are in place", zh: "参数引用的密钥等文件齐备"}
    on: "{{ here.name }}"
    call: binaries_assert_readable {{ systemd.files | map('quoted') | join(' ') }}
  - note: {en: "No control plane runs here", zh: "本机没有运行控制平面"}
    on: "{{ here.name }}"
    call: units_assert_stopped {{ systemd.units | join(' ') }}
run:
  - ship: kube-apiserver.service
  - ship: kube-apiserver.env
  - ship: kube-controller-manager.service
  - ship: kube-controller-manager.env
  - ship: kube-scheduler.service
  - ship: kube-scheduler.env
  - when: systemd.proxy
    ship: kube-proxy.service
  - when: systemd.proxy
    ship: kube-proxy.env
  - when: systemd.flannel
    ship: flanneld.service
  - when: systemd.flannel
    ship: flanneld.env
  - note: {en: "Reload systemd", zh: "让 systemd 重新加载"}
    on: "{{ here.name }}"
    call: binaries_reload_units
verify:
  - note: {en: "The units are installed, none of them runs, and none starts at boot", zh: "unit 已安装，均未运行，也不会开机启动"}
    on: "{{ here.name }}"
    call: units_assert_dormant {{ systemd.units | join(' ') }}
rollback:
  - on: "{{ here.name }}"
    call: binaries_undo_install {{ systemd.units | join(' ') }}
trouble:
  - symptom: {en: "A unit already runs here (`expected … to be stopped`)", zh: "某个 unit 已在本机运行（`expected … to be stopped`）"}
    action: {en: "This plan has not started it. Stop it, and find the cause: two control planes must not run at the same time.", zh: "它不是本计划启动的。请停止它并查明原因：两套控制平面不可同时运行。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
unlike:
  en: "Setting up the new control plane with a script for new clusters. Such scripts write the flannel network into the first etcd endpoint, overwrite /etc/resolv.conf and the docker unit, and stop the firewall."
  zh: "用新建集群的脚本安装新的控制平面。这类脚本会向第一个 etcd 地址写入 flannel 网络、改写 /etc/resolv.conf 与 docker unit，并关闭防火墙。"
