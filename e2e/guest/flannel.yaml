# flannel with VXLAN. Its first container installs the CNI plugin and the configuration on every node.
apiVersion: v1
kind: ServiceAccount
metadata: {name: flannel, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: flannel}
rules: [{apiGroups: [""], resources: [nodes, nodes/status, pods], verbs: [get, list, watch, patch]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: flannel}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: flannel}
subjects: [{kind: ServiceAccount, name: flannel, namespace: kube-system}]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: flannel, namespace: kube-system}
data:
  net-conf.json: '{"Network": "10.244.0.0/16", "Backend": {"Type": "vxlan"}}'
  10-flannel.conflist: >
    {"cniVersion": "1.0.0", "name": "cbr0", "plugins": [
    {"type": "flannel", "delegate": {"isDefaultGateway": true, "hairpinMode": true}}, {"type": "portmap", "capabilities": {"portMappings": true}}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: flannel, namespace: kube-system}
spec:
  selector: {matchLabels: {app: flannel}}
  template:
    metadata: {labels: {app: flannel}}
    spec:
      hostNetwork: true
      serviceAccountName: flannel
      priorityClassName: system-node-critical
      tolerations: [{operator: Exists, effect: NoSchedule}]
      volumes:
        - {name: settings, configMap: {name: flannel}}
        - {name: programs, hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}}
        - {name: networks, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}
        - {name: state, hostPath: {path: /run/flannel, type: DirectoryOrCreate}}
      initContainers:
        - name: install
          image: lab.test/flannel:1
          command: [sh, -c, 'cp -f /flannel /programs/ && cp /settings/*.conflist /networks/']
          volumeMounts: [{name: settings, mountPath: /settings}, {name: programs, mountPath: /programs}, {name: networks, mountPath: /networks}]
      containers:
        - name: flannel
          image: lab.test/flannel:1
          command: [/flanneld, --kube-subnet-mgr, --ip-masq, --iface=$(NODE_ADDRESS)]
          securityContext: {capabilities: {add: [NET_ADMIN, NET_RAW]}}
          env:
            - {name: NODE_NAME, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
            - {name: NODE_ADDRESS, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
          volumeMounts: [{name: settings, mountPath: /etc/kube-flannel}, {name: state, mountPath: /run/flannel}]
