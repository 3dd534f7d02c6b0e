# ocboot, run on the workstation, adds a server; then the one that was its primary leaves.
apiVersion: replank/v1alpha1
kind: Migration
metadata:
  name: ocboot
spec:
  cluster:
    name: cloud
    distribution:
      k3s:
        version: v1.28.5+k3s1
        datastore: embedded
        token: {file: /etc/rancher/k3s/join-token}
        ocboot:
          release: master-v4.0.3-4
          stack: cmp
          onecloudVersion: v4.0.3
          database: {host: db.example.org, port: 3307, password: {env: DATABASE_PASSWORD}}
    virtualIp: {address: 10.127.190.10/24, interface: eth0, routerId: 25}
  machines:
    one: {address: 10.127.190.21}
    two: {address: 10.127.190.22}
    three: {address: 10.127.190.23}
    four: {address: 10.127.190.24, ssh: {user: ops}}
    worker: {address: 10.127.190.25}
  source:
    controlPlane: [one, two, three]
    workers: [worker]
    virtualIp: [one, two, three]
    joinAddress: virtualIp
  target:
    controlPlane: [two, three, four]
    workers: [worker]
    virtualIp: [two, three, four]
