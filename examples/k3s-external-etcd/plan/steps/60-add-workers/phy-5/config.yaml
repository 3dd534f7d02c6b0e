# Made by replank 0.3.0 for step 60-add-workers/phy-5.
# Caused by /spec/target/workers/1 of the spec. Change the spec, not this file.
node-name: phy-5
node-ip: 10.20.0.25
token-file: /etc/rancher/k3s/join-token
docker: true
server: https://10.20.0.100:10443
