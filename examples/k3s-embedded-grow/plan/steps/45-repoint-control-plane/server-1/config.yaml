# Made by replank 0.3.0 for step 45-repoint-control-plane/server-1.
# Caused by /spec/target/controlPlane/0 of the spec. Change the spec, not this file.
node-name: server-1
node-ip: 10.30.0.11
token-file: /etc/rancher/k3s/join-token
server: https://10.30.0.12:6443
https-listen-port: 6443
tls-san:
- 10.30.0.100
