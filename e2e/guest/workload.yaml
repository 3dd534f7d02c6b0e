# An application with a disruption budget, and the namespace in which the client writes.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: default}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      volumes: [{name: pages, emptyDir: {}}]
      containers:
        - name: web
          image: lab.test/tools:1
          command: [sh, -c, 'hostname > /pages/index.html; trap exit TERM; httpd -f -p 8080 -h /pages & wait']
          volumeMounts: [{name: pages, mountPath: /pages}]
          readinessProbe: {httpGet: {port: 8080}, periodSeconds: 3}
          lifecycle: {preStop: {exec: {command: [sleep, "3"]}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: default}
spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: default}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, targetPort: 8080, nodePort: 30080}]}
---
apiVersion: v1
kind: Namespace
metadata: {name: writes}
---
# etcd stores this value unencrypted: a file that contains it is a copy of the cluster's data.
apiVersion: v1
kind: Secret
metadata: {name: canary, namespace: default}
stringData: {value: canary-of-the-cluster-data}
