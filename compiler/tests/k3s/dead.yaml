apiVersion: replank/v1alpha1
kind: Migration
metadata:
  name: replace-dead-server
  title: Replace the first server, which died with its disk
spec:
  cluster:
    name: cloudpods
    distribution:
      k3s:
        version: v1.28.5+k3s1
        datastore: embedded
        token: {file: /etc/rancher/k3s/join-token}
    virtualIp:
      address: 192.168.0.66/24
      interface: eth0
      routerId: 66
      password: {file: /etc/keepalived/vrrp-password}
      sourcePriorities: {cloud-node: 100, cloud-node-2: 90, cloud-node-3: 80}
  machines:
    cloud-node: {address: 192.168.0.254, state: failed}
    cloud-node-2: {address: 192.168.0.244}
    cloud-node-3: {address: 192.168.0.243}
    cloud-replacement: {address: 192.168.0.239}
  source:
    controlPlane: [cloud-node, cloud-node-2, cloud-node-3]
    virtualIp: [cloud-node, cloud-node-2, cloud-node-3]
    joinAddress: virtualIp
  target:
    controlPlane: [cloud-node-2, cloud-node-3, cloud-replacement]
    virtualIp: [cloud-node-2, cloud-node-3, cloud-replacement]
