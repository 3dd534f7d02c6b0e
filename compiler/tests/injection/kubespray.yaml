# Every field of kubespray, for the injection tests. The inventory is that of examples/kubespray-first-master.
apiVersion: replank/v1
kind: Migration
metadata:
  name: add-worker
spec:
  cluster:
    name: production
    distribution:
      kubespray:
        checkout: ~/kubespray
        version: v2.31.0
        virtualEnv: ~/kubespray/.venv
        inventory: inventory/hosts.ini
        arguments: [--become, --vault-password-file, ~/.vault-password]
        kubernetes: v1.34.3
        etcdDeployment: kubeadm
        kubeletMaxPods: 200
        loadBalancer: {address: 10.40.0.5, port: 8443, replaces: "lb.example.org:6443"}
        kubeVip: true
        skipTags: [multus]
  ssh: {user: ops}
  machines:
    master-1: {address: 10.40.0.11}
    master-2: {address: 10.40.0.12}
    master-3: {address: 10.40.0.13}
    worker-3: {address: 10.40.0.14}
    worker-1: {address: 10.40.0.21}
    worker-2: {address: 10.40.0.22}
  source:
    controlPlane: [master-1, master-2, master-3]
    etcd: [master-1, master-2, master-3]
    workers: [worker-1, worker-2]
  target:
    controlPlane: [master-1, master-2, master-3]
    etcd: [master-1, master-2, master-3]
    workers: [worker-1, worker-2, worker-3]
