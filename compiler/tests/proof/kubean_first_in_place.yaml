apiVersion: replank/v1
kind: Migration
metadata: {name: first-in-place}
spec:
  cluster:
    name: shop
    distribution:
      kubean:
        version: v0.34.0
        image: ghcr.io/kubean-io/spray-job:v0.34.0
        kubernetes: v1.33.4
        etcdDeployment: kubeadm
        managementKubeconfig: /root/.kube/management.yaml
        operationsLimit: 50
  machines:
    master-1: {address: 10.8.0.11, os: {source: debian-12, target: debian-13}}
    master-2: {address: 10.8.0.12}
    master-3: {address: 10.8.0.13}
    worker-1: {address: 10.8.0.31}
  source:
    os: debian-12
    controlPlane: [master-1, master-2, master-3]
    etcd: [master-1, master-2, master-3]
    workers: [worker-1]
  target:
    os: debian-12
    controlPlane: [master-1, master-2, master-3]
    etcd: [master-1, master-2, master-3]
    workers: [worker-1]
  accept:
    - {risk: etcd-no-tolerance, at: 68-rebuild-control-plane/master-1, reason: There is no spare machine.}
