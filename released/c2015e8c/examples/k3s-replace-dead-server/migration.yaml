# yaml-language-server: $schema=../../schemas/migration.v1alpha1.json
#
# The first server of a Cloudpods cluster died with its disk. Two servers are left, each a member of etcd; a new machine takes the place of
# the third. ocboot installs servers here: it is told of the two that stay and of the new one, and of nobody else.
apiVersion: replank/v1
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
        ocboot:
          release: master-v3.11.10-0
          directory: /opt/ocboot-master-v3.11.10-0
          runsOn: cloud-node-2
          stack: virt
          # What runs, and not what ocboot is of: ocboot would upgrade or downgrade to what is written here.
          onecloudVersion: v3.11.9
          database:
            host: 192.168.0.252
            password: {file: /root/.cloudpods-database-password}
          enableMinio: true
          hostNetworks: {cloud-node-2: eth0, cloud-node-3: eth0, cloud-replacement: eth0}
    virtualIp:
      address: 192.168.0.66/24
      interface: eth0
      # ocboot's own: the digits 192168066, modulo 255.
      routerId: 66

  machines:
    cloud-node: {address: 192.168.0.254, state: failed}
    cloud-node-2: {address: 192.168.0.244}
    cloud-node-3: {address: 192.168.0.243}
    cloud-replacement: {address: 192.168.0.239}

  # Volumes that lie on one machine each (local-path). What lay on the dead one is healed from the others, or was never worth keeping.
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
        shell: kubectl -n onecloud-minio logs minio-1 --since=1h | grep -A99 'Healing disk'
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
      owner: {deployment: {name: default-victoria-metrics, recreatedBy: {deployment: onecloud-operator}}}
      volumes: [{claim: default-victoria-metrics, on: cloud-node}]
      data: disposable

  source:
    controlPlane: [cloud-node, cloud-node-2, cloud-node-3]
    virtualIp: [cloud-node, cloud-node-2, cloud-node-3]
    joinAddress: virtualIp

  target:
    controlPlane: [cloud-node-2, cloud-node-3, cloud-replacement]
    virtualIp: [cloud-node-2, cloud-node-3, cloud-replacement]
