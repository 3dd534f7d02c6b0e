# Made by replank 0.3.0 for step 40-add-control-plane/server-3.
# Caused by /spec/target/controlPlane/2 of the spec. Change the spec, not this file.
node-name: server-3
node-ip: 10.30.0.13
token-file: /etc/rancher/k3s/join-token
server: https://10.30.0.11:6443
https-listen-port: 6443
tls-san:
- 10.30.0.100
