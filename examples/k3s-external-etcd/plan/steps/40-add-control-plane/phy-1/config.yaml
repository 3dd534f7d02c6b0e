# Made by replank 0.3.0 for step 40-add-control-plane/phy-1.
# Caused by /spec/target/controlPlane/0 of the spec. Change the spec, not this file.
node-name: phy-1
node-ip: 10.20.0.21
token-file: /etc/rancher/k3s/join-token
docker: true
datastore-endpoint: http://10.20.0.21:2379,http://10.20.0.22:2379
https-listen-port: 10443
disable:
- servicelb
- traefik
- local-storage
tls-san:
- 10.20.0.100
