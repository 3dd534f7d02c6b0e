# The words of the summary of changes, in the terminal, the review and the page. Each {} is replaced by a value, in order.
machine: {en: "{} ({})", zh: "{}（{}）"}
more: {en: "{} and {} more", zh: "{} 及另外 {} 台"}
comma: {en: ", ", zh: "、"}
semicolon: {en: "; ", zh: "；"}
temporary: {en: "temporary {}", zh: "临时：{}"}
reinstalled: {en: "reinstalled with {}", zh: "重装为 {}"}
address: {en: "address {} → {}", zh: "地址 {} → {}"}
predecessor: {en: "takes over the address of {}", zh: "接管 {} 的地址"}
runtime: {en: "container runtime {}", zh: "容器运行时 {}"}
restarted: {en: "restarted: {}", zh: "重启：{}"}
endpoint: {en: "API endpoint {} → {}", zh: "API 地址 {} → {}"}
datastore: {en: "datastore SQLite → embedded etcd (pods of kube-system restarted)", zh: "数据存储 SQLite → 内嵌 etcd（重启 kube-system 的 Pod）"}
addon: {en: "{} pods (restarted)", zh: "{} 的 Pod（重启）"}
volume: {en: "application {} ({} volume recreated)", zh: "应用 {}（重建 {} 个卷）"}
volumes: {en: "application {} ({} volumes recreated)", zh: "应用 {}（重建 {} 个卷）"}

# Roles, effects and components, by their names in plan.json.
controlPlane: {en: control plane, zh: 控制平面}
worker: {en: worker, zh: 工作节点}
etcd: {en: etcd, zh: etcd}
loadBalancer: {en: load balancer, zh: 负载均衡器}
virtualIp: {en: virtual IP, zh: 虚拟 IP}
failed: {en: failed, zh: 已故障}
leftoversRemoved: {en: older installation removed, zh: 清除旧的安装}
drained: {en: drained, zh: 驱逐 Pod}
wiped: {en: wiped, zh: 清除数据}
cleanedUp: {en: services removed, zh: 移除服务}
reconfigured: {en: reconfigured, zh: 更新配置}
mayRestart: {en: "reconfigured, services may restart", zh: 更新配置，服务可能重启}
k3s: {en: k3s, zh: k3s}
apiServer: {en: API server, zh: API server}
kubelet: {en: kubelet, zh: kubelet}
kubeProxy: {en: kube-proxy, zh: kube-proxy}
flannel: {en: flannel, zh: flannel}
calico: {en: Calico, zh: Calico}
dns: {en: DNS, zh: DNS}
other: {en: see the runbook, zh: 见操作手册}
