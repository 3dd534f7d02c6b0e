# The last precondition of a step without rollback (render/words.rs).
preconditions:
  - note: {en: "Every port that responded at the start, at a virtual IP or a LoadBalancer address, still does", zh: "开始时在虚拟 IP 或 LoadBalancer 地址上有响应的端口仍有响应"}
    on: workstation
    call: services_assert_respond
    timeoutSeconds: 600
trouble:
  - symptom: {en: "`expected a TCP connection to …, as at the start of the run`", zh: "`expected a TCP connection to …, as at the start of the run`（开始时有响应的端口不再响应）"}
    action: {en: "This step has changed nothing yet. A Service or a port at the virtual IP has stopped responding: see its pods, and the servers in your load balancer. Repair it, or roll the previous step back. If it may stay down, write the name of the finding into the file that the message names.", zh: "本步骤尚未做任何更改。某个 Service 或虚拟 IP 上的端口已不再响应：请检查其 Pod 以及负载均衡器中的后端。修复它，或回滚上一步。若允许其不可用，请将该问题的名称写入消息所指的文件。"}
