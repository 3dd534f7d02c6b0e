# Made by replank 0.3.0 for step 45-repoint-control-plane/node-1.
# Caused by /spec/target/controlPlane/0 of the spec. Change the spec, not this file.
node-name: node-1
node-ip: 192.168.40.11
token-file: /etc/rancher/k3s/join-token
datastore-endpoint: https://192.168.40.11:2379,https://192.168.40.12:2379,https://192.168.40.14:2379
datastore-cafile: /etc/etcd/pki/ca.crt
datastore-certfile: /etc/etcd/pki/client.crt
datastore-keyfile: /etc/etcd/pki/client.key
https-listen-port: 6443
tls-san:
- 192.168.40.10
