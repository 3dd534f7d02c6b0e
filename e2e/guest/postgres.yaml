# PostgreSQL with two claims, for its data and its write-ahead log. Without the data, it would start empty, as the usual image does.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: postgres, namespace: default}
spec:
  serviceName: postgres
  selector: {matchLabels: {app: postgres}}
  template:
    metadata: {labels: {app: postgres}}
    spec:
      securityContext: {runAsUser: 65534, runAsGroup: 65534}
      containers:
        - name: postgres
          image: lab.test/postgres:1
          env: [{name: PGDATA, value: /data/db}]
          command:
            - sh
            - -ec
            - |
              if [ ! -e $PGDATA/PG_VERSION ]; then initdb -U postgres -X /wal/log --data-checksums; echo 'host all all all trust' >> $PGDATA/pg_hba.conf; fi
              exec postgres -c listen_addresses='*' -c shared_buffers=16MB
          # A fast shutdown.
          lifecycle: {preStop: {exec: {command: [kill, -INT, "1"]}}}
          readinessProbe: {tcpSocket: {port: 5432}, periodSeconds: 1}
          volumeMounts: [{name: data, mountPath: /data}, {name: wal, mountPath: /wal}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    - metadata: {name: wal}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: postgres, namespace: default}
spec: {type: NodePort, selector: {app: postgres}, ports: [{port: 5432, nodePort: 30432}]}
