apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: behind}
spec:
  cluster:
    name: edge
    distribution:
      k3s:
        version: v1.31.4+k3s1
        datastore: embedded
        token: {file: /etc/rancher/k3s/join-token}
        machineConfig:
          server-1: {node-label: [rack=one], resolv-conf: /etc/resolv-1.conf}
          server-4: {node-label: [rack=four]}
          agent-1: {flannel-iface: eth1}
        loadBalancer: {address: lb.example.org, port: 8443}
  machines:
    server-1: {address: 10.30.0.11}
    server-2: {address: 10.30.0.12}
    server-3: {address: 10.30.0.13}
    server-4: {address: 10.30.0.14}
    agent-1: {address: 10.30.0.21, ssh: {address: agent-1.example.org}}
  source: {controlPlane: [server-1, server-2, server-3], workers: [agent-1], joinAddress: server-3}
  target: {controlPlane: [server-1, server-2, server-4], workers: [agent-1]}
  schedule:
    changeWindow: {begins: Saturday night, duration: 6h}
    estimates: {prepare: 2m}
