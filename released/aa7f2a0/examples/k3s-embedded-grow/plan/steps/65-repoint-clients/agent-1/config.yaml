# Made by replank 0.1.0 for step 65-repoint-clients/agent-1.
# Caused by line 38, column 5 of the spec: /spec/target/virtualIp. Change the spec, not this file.
node-name: agent-1
node-ip: 10.30.0.21
token-file: /etc/rancher/k3s/join-token
server: https://10.30.0.100:6443
