# An operator in a namespace of its own, which other specs leave out, for the injection tests.
# The first of three servers died with its disk, and with one volume of each application.
apiVersion: replank/v1alpha1
kind: Migration
metadata:
  name: replace-dead-server
  title: Replace the first server, which died with its disk
spec:
  cluster:
    name: cloudpods
    distribution:
      k3s:
        version: v1.28.5+k3s1
        datastore: embedded
        token: {file: /etc/rancher/k3s/join-token}
    virtualIp:
      address: 192.168.0.66/24
      interface: eth0
      routerId: 66
      password: {file: /etc/keepalived/vrrp-password}
      sourcePriorities: {cloud-node: 100, cloud-node-2: 90, cloud-node-3: 80}
  machines:
    cloud-node: {address: 192.168.0.254, state: failed}
    cloud-node-2: {address: 192.168.0.244}
    cloud-node-3: {address: 192.168.0.243}
    cloud-replacement: {address: 192.168.0.239}
  storage:
    - name: minio
      namespace: onecloud-minio
      owner: {statefulSet: minio}
      volumes:
        - {claim: export-minio-0, on: cloud-node-2}
        - {claim: export-minio-1, on: cloud-node}
        - {claim: export-minio-2, on: cloud-node-3}
        - {claim: export-minio-3, on: cloud-node-3}
      needs: 3
      data: replicated
      healed:
        shell: kubectl -n onecloud-minio logs minio-1
        expect: Healing disk .* complete
        timeoutSeconds: 3600
        retryEverySeconds: 30
    - name: monitor-minio
      namespace: onecloud-monitoring
      owner: {statefulSet: monitor-minio}
      volumes:
        - {claim: export-monitor-minio-0, on: cloud-node-2}
        - {claim: export-monitor-minio-1, on: cloud-node}
        - {claim: export-monitor-minio-2, on: cloud-node-3}
        - {claim: export-monitor-minio-3, on: cloud-node-3}
      data: disposable
    - name: victoria-metrics
      namespace: onecloud
      owner: {deployment: {name: default-victoria-metrics, recreatedBy: {deployment: onecloud-operator, namespace: onecloud-system}}}
      volumes: [{claim: default-victoria-metrics, on: cloud-node}]
      data: disposable
  source:
    controlPlane: [cloud-node, cloud-node-2, cloud-node-3]
    virtualIp: [cloud-node, cloud-node-2, cloud-node-3]
    joinAddress: virtualIp
  target:
    controlPlane: [cloud-node-2, cloud-node-3, cloud-replacement]
    virtualIp: [cloud-node-2, cloud-node-3, cloud-replacement]
