# The members of etcd are static pods, and one of them moves to another node.
apiVersion: replank/v1alpha1
kind: Migration
metadata:
  name: static-pods
spec:
  cluster:
    name: small
    distribution:
      kubeadm:
        version: v1.27.16
        clusterConfiguration:
          apiVersion: kubeadm.k8s.io/v1beta3
          kind: ClusterConfiguration
          kubernetesVersion: v1.27.16
          controlPlaneEndpoint: 10.30.0.10:443
          etcd:
            external:
              caFile: ""
              certFile: ""
              keyFile: ""
              endpoints: ["http://10.30.0.1:2379", "http://10.30.0.2:2379", "http://10.30.0.3:2379"]
    etcd:
      runs: {staticPod: {image: "registry.k8s.io/etcd:3.5.9-0"}}
      tls: none
    loadBalancer:
      port: 443
    virtualIp:
      address: 10.30.0.10/24
      interface: eth0
      routerId: 30
      password: {file: /etc/keepalived/vrrp-password}
      sourcePriorities: {cp-1: 100}
  machines:
    cp-1: {address: 10.30.0.1}
    node-1: {address: 10.30.0.2}
    node-2: {address: 10.30.0.3}
    node-3: {address: 10.30.0.4}
  source:
    controlPlane: [cp-1]
    workers: [node-1, node-2, node-3]
    etcd: [cp-1, node-1, node-2]
    virtualIp: [cp-1]
  target:
    controlPlane: [cp-1]
    workers: [node-1, node-2, node-3]
    etcd: [cp-1, node-1, node-3]
    virtualIp: [cp-1]
  accept:
    - {risk: etcd-no-tolerance, at: 87-settle-etcd, reason: "each is down for seconds, one after the other"}
    - {risk: api-outage, at: 45-repoint-control-plane/cp-1, reason: "there is only one"}
