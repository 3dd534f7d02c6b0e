primary_master_node:
  hostname: 10.2.0.11
  user: ops
  db_host: db.example.org
  db_password: hunter2
  onecloud_version: v3.11.9
  product_version: Edge
  controlplane_host: 10.2.0.100
  high_availability: true
  host_networks: eth0/br0/10.2.0.11
master_nodes:
  hosts:
  - {host: 10.2.0.12, user: ops}
  - {host: s-3.mgmt.example, node_ip: 10.2.0.13, user: ops}
worker_nodes:
  hosts:
  - {hostname: 10.2.0.21, user: ops}
