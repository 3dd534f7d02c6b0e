# A worker that becomes a member of etcd with the same operation, where etcd is a service of its own.
apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: new-racks, title: Replace a member of etcd by a worker}
spec:
  cluster:
    name: billing
    distribution:
      kubean:
        version: v0.34.0
        image: ghcr.io/kubean-io/spray-job:v0.34.0
        kubernetes: v1.33.8
        etcdDeployment: host
        managementKubeconfig: /root/.kube/management.yaml
        operationsLimit: 50
        variables:
          # The injection tests write into the first variable, so the plan must not depend on it.
          containerd_registries_mirrors: [{prefix: quay.io, mirrors: [{host: "http://10.0.0.5:5000"}]}]
          container_manager: containerd
  machines:
    a: {address: 192.0.2.11}
    b: {address: 192.0.2.12}
    c: {address: 192.0.2.13}
    e1: {address: 192.0.2.14}
    e2: {address: 192.0.2.15}
    e3: {address: 192.0.2.16}
    w: {address: 192.0.2.17}
    x: {address: 192.0.2.18}
  source: {os: rocky-9, controlPlane: [a, b, c], workers: [w], etcd: [e1, e2, e3]}
  target: {os: rocky-9, controlPlane: [a, b, c], workers: [w, x], etcd: [e1, e2, x]}
  accept:
    - {risk: etcd-no-tolerance, at: 30-grow-etcd/x, reason: agreed}
    - {risk: etcd-restart, at: 30-grow-etcd/x, reason: agreed}
