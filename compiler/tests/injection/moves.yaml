# The fields of a virtual IP that moves, of another container runtime, of waves and of local volumes, for the injection tests.
apiVersion: replank/v1
kind: Migration
metadata: {name: other-network}
spec:
  cluster:
    name: harbour
    distribution:
      kubeadm:
        version: v1.34.4
        clusterConfiguration: {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, kubernetesVersion: v1.34.4, controlPlaneEndpoint: "10.20.0.100:6443"}
        target: {controlPlaneEndpoint: "10.21.0.100:6443"}
    virtualIp: {address: 10.20.0.100/24, interface: eth0, routerId: 51, target: {address: 10.21.0.100/24, interface: eth1, routerId: 52}}
  machines:
    old-1: {address: 10.20.0.11}
    new-1: {address: 10.21.0.11, criSocket: /run/crio/crio.sock}
    work-1: {address: 10.20.0.31}
    more-1: {address: 10.20.0.41, zone: rack-a}
    more-2: {address: 10.20.0.42, zone: rack-a}
    work-2: {address: 10.20.0.32, criSocket: {source: /run/cri-dockerd.sock, target: /run/crio/crio.sock}}
  source: {controlPlane: [old-1], virtualIp: [old-1], workers: [work-1, work-2]}
  target: {controlPlane: [new-1], virtualIp: [new-1], workers: [work-1, work-2, more-1, more-2]}
  policy: {maxSurge: 50%, maxUnavailable: 50%}
  localVolumes:
    db: {namespace: shop, claims: [data-db-0], on: work-1, to: more-1, workloads: [statefulset/db], size: 2Gi}
