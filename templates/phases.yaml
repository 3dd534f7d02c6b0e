# The title of each phase. Short, because it stands above the columns of the timetable.
10-prepare: {en: Prepare, zh: 准备}
15-convert-datastore: {en: Convert the datastore, zh: 转换数据存储}
20-back-up: {en: Back up, zh: 备份}
22-change-endpoint: {en: Change endpoint, zh: 变更 API 地址}
25-recover-failed: {en: Failed machines, zh: 处理故障机器}
30-grow-etcd: {en: Grow etcd, zh: 扩容 etcd}
40-add-control-plane: {en: Add control planes, zh: 添加控制平面节点}
45-repoint-control-plane: {en: Repoint API servers, zh: 重新配置 API server}
47-start-load-balancers: {en: Load balancers, zh: 配置负载均衡}
50-move-virtual-ip: {en: Move virtual IP, zh: 切换虚拟 IP}
52-hand-over-control-plane: {en: Hand over the API, zh: 切换 API server}
55-remove-workers-first: {en: Remove workers, zh: 移除工作节点}
60-add-workers: {en: Add workers, zh: 添加工作节点}
61-recover-volumes: {en: Volumes, zh: 处理卷}
62-rebuild-workers: {en: Rebuild workers, zh: 重建工作节点}
65-repoint-clients: {en: Repoint clients, zh: 切换客户端}
66-start-controllers: {en: Start controllers, zh: 启动控制器}
67-repoint-network: {en: Repoint pod network, zh: 切换 Pod 网络}
68-rebuild-control-plane: {en: Rebuild control planes, zh: 重建控制平面节点}
69-roll-dns: {en: Update DNS, zh: 滚动更新 DNS}
70-remove-nodes: {en: Remove nodes, zh: 移除节点}
72-demote-control-planes: {en: Demote control planes, zh: 降级为工作节点}
75-swap-control-plane: {en: Swap control planes, zh: 替换控制平面节点}
80-swap-etcd: {en: Swap etcd members, zh: 替换 etcd 成员}
85-settle-control-plane: {en: Settle control planes, zh: 收敛控制平面配置}
87-settle-etcd: {en: Settle etcd, zh: 收敛 etcd 配置}
90-clean-up: {en: Clean up, zh: 清理}
