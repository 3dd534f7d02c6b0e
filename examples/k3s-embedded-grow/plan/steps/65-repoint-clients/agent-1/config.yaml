# Made by replank 0.3.0 for step 65-repoint-clients/agent-1.
# Caused by /spec/target/virtualIp of the spec. Change the spec, not this file.
node-name: agent-1
node-ip: 10.30.0.21
token-file: /etc/rancher/k3s/join-token
server: https://10.30.0.100:6443
