# The workstation logs in as another user than root, and by names. The scenario sets the version.
apiVersion: replank/v1
kind: Migration
metadata: {name: remove-worker, title: Remove worker-2}
spec:
  cluster:
    name: shop
    distribution:
      kubeadm: {version: v1.34.3, controlPlaneEndpoint: "10.40.0.11:6443"}
  machines:
    control-1: {address: 10.40.0.11, ssh: {user: ops, address: control-1.mgmt.example}}
    worker-1: {address: 10.40.0.21, ssh: {user: ops, address: worker-1.mgmt.example}}
    worker-2: {address: 10.40.0.22, ssh: {user: ops, address: worker-2.mgmt.example}}
  source: {controlPlane: [control-1], workers: [worker-1, worker-2]}
  target: {controlPlane: [control-1], workers: [worker-1]}
