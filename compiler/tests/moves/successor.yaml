# control-1 has the priority that control-2 gets, and runs until its successor joins.
apiVersion: replank/v1
kind: Migration
metadata: {name: successor, title: control-4 takes over the address of control-1}
spec:
  cluster:
    name: shop
    distribution:
      kubeadm:
        version: v1.34.4
        clusterConfiguration:
          apiVersion: kubeadm.k8s.io/v1beta4
          kind: ClusterConfiguration
          kubernetesVersion: v1.34.4
          controlPlaneEndpoint: "10.40.0.100:8443"
          etcd: {local: {dataDir: /var/lib/etcd}}
    virtualIp:
      address: 10.40.0.100/24
      interface: eth0
      routerId: 51
      sourcePriorities: {control-1: 250, control-2: 200, control-3: 150}
    loadBalancer: {program: haproxy, port: 8443}
  machines:
    control-1: {address: 10.40.0.11}
    control-2: {address: 10.40.0.12}
    control-3: {address: 10.40.0.13}
    control-4: {address: 10.40.0.11}
    worker-1: {address: 10.40.0.21}
  source: {controlPlane: [control-1, control-2, control-3], workers: [worker-1], virtualIp: [control-1, control-2, control-3]}
  target: {controlPlane: [control-2, control-3, control-4], workers: [worker-1], virtualIp: [control-2, control-3, control-4]}
  accept:
    - {risk: etcd-no-tolerance, at: 68-rebuild-control-plane, reason: There is no spare machine.}
