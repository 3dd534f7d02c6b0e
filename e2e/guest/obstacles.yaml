# Objects that would keep the drain of worker-1 from ending, or break with control-1. scenarios/faults.py applies them.
apiVersion: v1
kind: Namespace
metadata: {name: obstacles}
---
apiVersion: v1
kind: Pod
metadata: {name: bare, namespace: obstacles}
spec:
  terminationGracePeriodSeconds: 0
  containers: [{name: bare, image: "lab.test/tools:1", command: [sleep, "100000"]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: admission, namespace: obstacles}
spec:
  selector: {matchLabels: {app: admission}}
  template:
    metadata: {labels: {app: admission}}
    spec:
      nodeSelector: {example.org/disk: fast}
      terminationGracePeriodSeconds: 0
      volumes: [{name: data, hostPath: {path: /srv}}]
      containers: [{name: admission, image: "lab.test/tools:1", command: [sleep, "100000"]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: admission, namespace: obstacles}
spec: {minAvailable: 1, selector: {matchExpressions: [{key: app, operator: In, values: [admission]}]}}
---
apiVersion: v1
kind: Service
metadata: {name: admission, namespace: obstacles}
spec: {selector: {app: admission}, ports: [{port: 443}]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: obstacle}
webhooks:
  - name: pods.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    namespaceSelector: {matchLabels: {admitted: "true"}}
    clientConfig: {service: {name: admission, namespace: obstacles}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: obstacle}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /srv}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [worker-1]}]}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: scraper, namespace: obstacles}
data: {targets: "https://10.40.0.11:6443/metrics"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: harmless, namespace: obstacles}
data: {targets: "10.40.0.110 my-worker-1"}
