apiVersion: v1
kind: Pod
metadata:
  name: keepalived
  namespace: kube-system
spec:
  hostNetwork: true
  containers:
    - name: keepalived
      image: lab.test/keepalived:1
      securityContext:
        capabilities: {add: [NET_ADMIN, NET_BROADCAST, NET_RAW]}
      volumeMounts:
        - {name: configuration, mountPath: /usr/local/etc/keepalived/keepalived.conf}
  volumes:
    - name: configuration
      hostPath:
        path: /etc/keepalived/keepalived.conf
