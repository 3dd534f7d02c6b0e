# Included before a machine becomes a candidate.
run:
  - when: others
    note: {en: "It serves every port that the holder serves at the virtual IP", zh: "持有者在虚拟 IP 上提供的每个端口，本机均可提供"}
    on: workstation
    call: services_assert_candidate {{ others | names }} {{ here.name }} {{ virtual_ip.address }}
    timeoutSeconds: 120
