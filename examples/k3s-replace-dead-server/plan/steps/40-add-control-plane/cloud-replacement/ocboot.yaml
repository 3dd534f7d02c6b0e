# Made by replank 0.3.0 for step 40-add-control-plane/cloud-replacement.
# Caused by /spec/target/controlPlane/2 of the spec. Change the spec, not this file.
primary_master_node:
  hostname: 192.168.0.244
  user: root
  port: "22"
  node_ip: 192.168.0.244
  host_networks: eth0/br0/192.168.0.244
  use_local: false
  onecloud_version: v3.11.9
  product_version: Edge
  db_host: 192.168.0.252
  db_user: root
  db_password: REPLANK_DATABASE_PASSWORD
  db_port: "3306"
  image_repository: registry.cn-beijing.aliyuncs.com/yunionio
  controlplane_host: 192.168.0.66
  controlplane_port: "6443"
  as_host: true
  as_host_on_vm: true
  high_availability: true
  use_ee: false
  enable_minio: true
  enable_ipip: REPLANK_ENABLE_IPIP
  pod_network_cidr: 10.40.0.0/16
  service_cidr: 10.96.0.0/12
  service_dns_domain: cluster.local
  region: region0
  zone: zone0
master_nodes:
  controlplane_host: 192.168.0.66
  controlplane_port: "6443"
  as_controller: true
  as_host: true
  as_host_on_vm: true
  high_availability: true
  hosts:
  - hostname: 192.168.0.243
    user: root
    port: "22"
    node_ip: 192.168.0.243
    host_networks: eth0/br0/192.168.0.243
  - hostname: 192.168.0.239
    user: root
    port: "22"
    node_ip: 192.168.0.239
    host_networks: eth0/br0/192.168.0.239
