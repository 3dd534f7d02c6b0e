# Made by replank 0.1.0 for step 60-add-workers/agent-2.
# Caused by line 37, column 24 of the spec: /spec/target/workers/1. Change the spec, not this file.
node-name: agent-2
node-ip: 10.30.0.22
token-file: /etc/rancher/k3s/join-token
server: https://10.30.0.100:6443
