# The scenario sets the version, and reads clusterConfiguration from the cluster.
apiVersion: replank/v1
kind: Migration
metadata: {name: grow, title: One control plane grows to three behind a new virtual IP}
spec:
  cluster:
    name: shop
    distribution:
      kubeadm:
        version: v1.31.4
        clusterConfiguration: {}
        target: {controlPlaneEndpoint: "10.40.0.100:8443"}
    loadBalancer: {program: haproxy, port: 8443}
    virtualIp: {address: 10.40.0.100/24, interface: eth0, routerId: 52, password: {file: /etc/keepalived/vrrp-password}}
  machines:
    control-1: {address: 10.40.0.11}
    control-2: {address: 10.40.0.12}
    control-3: {address: 10.40.0.13}
    worker-1: {address: 10.40.0.21}
  source:
    controlPlane: [control-1]
    workers: [worker-1]
  target:
    controlPlane: [control-1, control-2, control-3]
    virtualIp: [control-1, control-2, control-3]
    workers: [worker-1]
