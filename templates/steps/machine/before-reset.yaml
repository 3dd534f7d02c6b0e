# The beginning of a step that takes a role away from a running machine.
preconditions:
  - when: stops_api_server
    note: {en: "No workload is configured with the address of this API server", zh: "没有工作负载直接配置了该 API server 的地址"}
    on: workstation
    call: references_assert_api_unused {{ here.name }}
    inAdvance: always
    timeoutSeconds: 120
run:
  - note: {en: "Archive the configuration of the machine on the workstation", zh: "将该机器的配置归档到操作机"}
    on: workstation
    call: configuration_save {{ reset | names }} {{ reset_role }}
    timeoutSeconds: 900
  - when: stops_node
    note: {en: "If kube-vip holds addresses there, move them to another node", zh: "若 kube-vip 在该机器上持有地址，将其移至其他节点"}
    on: workstation
    call: kube_vip_move {{ reset | names }} {{ api.machine.name }}
    timeoutSeconds: 300
leaves:
  - "~/replank-backups/{{ migration }}"
