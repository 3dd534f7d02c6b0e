apiVersion: v1
kind: Pod
metadata: {name: etcd}
spec:
  containers:
  - image: registry.k8s.io/etcd:3.5.16-0
    command:
    - etcd
    - --advertise-client-urls=http://10.3.0.31:12379
    - --data-dir=/data
    - --listen-metrics-urls=http://127.0.0.1:2381
    - --snapshot-count=10000
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, hostPath: {path: /mnt/etcd}}]
