# Checks a machine that will be a candidate for the virtual IP: keepalived, the interface, the password.
why:
  en: "It will be a candidate for the virtual IP {{ virtual_ip.address }}. {% if virtual_ip.is_edited %}It gets the configuration of a current one later.{% else %}It needs {% if virtual_ip.daemon.pod %}the manifest and the image of keepalived{% else %}keepalived {{ virtual_ip.oldest }} or later{% endif %}, the interface {{ virtual_ip.interface }}, {% if virtual_ip.copies_password %}and the VRRP password, which is copied from a current candidate without being shown{% else %}and the VRRP password, if there is one{% endif %}.{% endif %}"
  zh: "它将成为虚拟 IP {{ virtual_ip.address }} 的候选节点：需要 keepalived {% if virtual_ip.daemon.pod %}的清单与镜像{% else %}{{ virtual_ip.oldest }} 或更新版本{% endif %}、网卡 {{ virtual_ip.interface }}，以及 VRRP 密码（{% if virtual_ip.copies_password %}自动从现有候选节点复制，不显示内容{% else %}若有{% endif %}）。{% if virtual_ip.is_edited %}稍后它会获得现有候选节点的配置。{% else %}{% endif %}"
checks:
  - when: holders
    note: {en: "It serves, or gets, every port that the holder serves at the virtual IP", zh: "持有者在虚拟 IP 上提供的每个端口，本机均已提供或将会提供"}
    on: workstation
    call: services_assert_candidate {{ holders | names }} {{ here.name }} {{ virtual_ip.address }} {{ brought_ports }}
    timeoutSeconds: 120
preconditions:
  - note: {en: "keepalived is {% if not virtual_ip.daemon.pod %}installed, recent enough and {% endif %}not in use", zh: "keepalived {% if not virtual_ip.daemon.pod %}已安装、版本满足要求且{% endif %}未被占用"}
    on: "{{ here.name }}"
    call: |-
      {{ 'pod_assert_absent keepalived' if virtual_ip.daemon.pod else 'keepalived_assert_unused' }}
  - when: "!virtual_ip.is_edited"
    note: {en: "Its address is on the interface {{ virtual_ip.interface }}, and curl is installed", zh: "其地址位于网卡 {{ virtual_ip.interface }}，且已安装 curl"}
    on: "{{ here.name }}"
    call: keepalived_assert_interface
  - when: virtual_ip.is_edited
    note: {en: "The machine is in the network of the virtual IP", zh: "该机器位于虚拟 IP 所在的网络"}
    on: "{{ here.name }}"
    call: network_assert_direct_route {{ virtual_ip.address }}
  - when: virtual_ip.brings_own_password
    note: {en: "The password file is in place: up to 8 letters and digits, the same on every candidate", zh: "密码文件已就位：至多 8 位字母与数字，所有候选机器相同"}
    on: "{{ here.name }}"
    call: assert_files {{ virtual_ip.password_file }}
  - when: advertiser
    note: {en: "VRRP advertisements of the other candidates arrive", zh: "可以收到其他候选机器的 VRRP 通告"}
    on: workstation
    call: keepalived_assert_vrrp {{ advertiser.name }} {{ here.name }}
run:
  - when: virtual_ip.daemon.pod
    note: {en: "Copy the manifest of keepalived from {{ virtual_ip.daemon.pod.copied_from.name }} without starting the pod, and pull its image", zh: "从 {{ virtual_ip.daemon.pod.copied_from.name }} 复制 keepalived 的清单（暂不启动 Pod），并拉取其镜像"}
    on: workstation
    call: pod_copy keepalived {{ virtual_ip.daemon.pod.copied_from.name }} {{ here.name }}
    timeoutSeconds: 900
leaves:
  - "{% if virtual_ip.daemon.pod %}/var/backups/replank/{{ migration }}{% endif %}"
rollback:
  - note: {en: "Restore the previous configuration of keepalived", zh: "恢复 keepalived 原有的配置"}
    on: "{{ here.name }}"
    call: keepalived_restore_files
