# A worker is replaced, and its volume is made anew on the other one. Over IPv6, with a login that is not root and settings that are no plain words.
apiVersion: replank/v1alpha1
kind: Migration
metadata:
  name: volume-moves
spec:
  cluster:
    name: small
    distribution:
      k3s:
        version: v1.30.4+k3s1
        datastore: embedded
        token: {env: JOIN_TOKEN}
        serverConfig:
          secrets-encryption: true
          etcd-snapshot-schedule-cron: "0 */5 * * *"
        agentConfig:
          kubelet-arg: ["eviction-hard=memory.available<200Mi,nodefs.available<1Gi", "max-pods=200"]
  machines:
    server: {address: "fd00::1", ssh: {user: ops}}
    old: {address: "fd00::2", ssh: {user: ops}}
    new: {address: "fd00::3", ssh: {user: ops, port: 2222}}
  storage:
    - name: store
      namespace: data
      owner: {statefulSet: store}
      volumes: [{claim: disk-store-0, on: server}, {claim: disk-store-1, on: old}]
      needs: 1
      data: replicated
      healed: {shell: store-is-whole, expect: whole, timeoutSeconds: 10}
  source:
    controlPlane: [server]
    workers: [old]
  target:
    controlPlane: [server]
    workers: [new]
