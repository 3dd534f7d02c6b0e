# Included by the check of the current candidates.
run:
  - note: {en: "Exactly one machine holds the address", zh: "恰有一台机器持有该地址"}
    on: workstation
    call: vip_assert_holder {{ machines | names }}
    timeoutSeconds: 60
trouble:
  - symptom: {en: "Two machines hold the address", zh: "两台机器同时持有该地址"}
    action: {en: "This problem already exists: compare virtual_router_id, password and advert_int on both machines, and solve it before you begin with this plan.", zh: "这是已经存在的故障：请比对两台机器的 virtual_router_id、密码与 advert_int，在开始执行本计划之前解决。"}
