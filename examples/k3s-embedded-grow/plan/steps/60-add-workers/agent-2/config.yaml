# Made by replank 0.3.0 for step 60-add-workers/agent-2.
# Caused by /spec/target/workers/1 of the spec. Change the spec, not this file.
node-name: agent-2
node-ip: 10.30.0.22
token-file: /etc/rancher/k3s/join-token
server: https://10.30.0.100:6443
