# The last precondition of a step without rollback (render/words.rs).
preconditions:
  - note: {en: "Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does", zh: "开始时在虚拟 IP 或 LoadBalancer 地址上有响应的端口仍有响应"}
    on: workstation
    call: services_assert_respond
    timeoutSeconds: 600
