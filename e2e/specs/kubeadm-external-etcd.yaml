# The scenario sets the version, and reads clusterConfiguration from the cluster.
apiVersion: replank/v1
kind: Migration
metadata: {name: replace-control-1, title: Replace control-1 and its etcd member by control-4}
spec:
  cluster:
    name: shop
    distribution:
      kubeadm: {version: v1.31.4, clusterConfiguration: {}}
    etcd:
      tls:
        ca: /etc/etcd/pki/ca.crt
        certificate: /etc/etcd/pki/member.crt
        key: /etc/etcd/pki/member.key
        clientCertificate: /etc/etcd/pki/member.crt
        clientKey: /etc/etcd/pki/member.key
    loadBalancer: {port: 8443}
    virtualIp:
      address: 10.40.0.100/24
      interface: eth0
      routerId: 51
      password: {file: /etc/keepalived/vrrp-password}
  machines:
    control-1: {address: 10.40.0.11}
    control-2: {address: 10.40.0.12}
    control-3: {address: 10.40.0.13}
    control-4: {address: 10.40.0.14}
    worker-1: {address: 10.40.0.21}
  source:
    controlPlane: [control-1, control-2, control-3]
    etcd: [control-1, control-2, control-3]
    virtualIp: [control-1, control-2, control-3]
    workers: [worker-1]
  target:
    controlPlane: [control-2, control-3, control-4]
    etcd: [control-2, control-3, control-4]
    virtualIp: [control-2, control-3, control-4]
    workers: [worker-1]
