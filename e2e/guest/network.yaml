# The pod network of kubeadm clusters: on every node a bridge for its podCIDR, and a route to each other node.
apiVersion: v1
kind: ServiceAccount
metadata: {name: network, namespace: kube-system}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: network}
rules: [{apiGroups: [""], resources: [nodes], verbs: [list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: network}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: network}
subjects: [{kind: ServiceAccount, name: network, namespace: kube-system}]
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: network, namespace: kube-system}
spec:
  selector: {matchLabels: {app: network}}
  template:
    metadata: {labels: {app: network}}
    spec:
      hostNetwork: true
      serviceAccountName: network
      priorityClassName: system-node-critical
      tolerations: [{operator: Exists}]
      volumes: [{name: cni, hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}}]
      containers:
        - name: network
          image: lab.test/tools:1
          securityContext: {capabilities: {add: [NET_ADMIN]}}
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          volumeMounts: [{name: cni, mountPath: /cni}]
          command:
            - sh
            - -c
            - |
              trap exit TERM
              account=/var/run/secrets/kubernetes.io/serviceaccount
              while :; do
                curl -sS -m 5 --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" "https://$KUBERNETES_SERVICE_HOST/api/v1/nodes" |
                  jq -r '.items[] | select(.spec.podCIDR) | "\(.metadata.name) \(.spec.podCIDR) \(.status.addresses[0].address)"' |
                  while read -r name range address; do
                    if [ "$name" != "$NODE" ]; then ip route replace "$range" via "$address" $(ip -o route get "$address" | grep -o ' dev [^ ]*') onlink; continue; fi
                    grep -qs "$range" /cni/10-lab.conflist && continue
                    jq -n --arg range "$range" '{cniVersion: "1.0.0", name: "lab", plugins: [{type: "bridge", bridge: "cni0", isDefaultGateway: true,
                      hairpinMode: true, ipam: {type: "host-local", dataDir: "/run/cni-ipam", subnet: $range}}]}' > /cni/new && mv /cni/new /cni/10-lab.conflist
                  done
                sleep 5 & wait
              done
