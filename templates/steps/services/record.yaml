# Part of the first step: what responds at the virtual IPs and at the addresses of LoadBalancer Services.
checks:
  - note: {en: "The LoadBalancer Services respond to the workstation", zh: "各 LoadBalancer Service 可从操作机访问"}
    on: workstation
    call: services_check {{ surveyed }}
    timeoutSeconds: 600
run:
  - note: {en: "Record the ports that respond at virtual IPs and LoadBalancer addresses", zh: "记录虚拟 IP 与 LoadBalancer 地址上有响应的端口"}
    on: workstation
    call: services_record {{ surveyed }}
    timeoutSeconds: 600
    retryEverySeconds: 5
