apiVersion: v1
kind: Pod
metadata:
  name: haproxy
  namespace: kube-system
spec:
  hostNetwork: true
  containers:
    - name: haproxy
      image: lab.test/haproxy:1
      volumeMounts:
        - {name: configuration, mountPath: /usr/local/etc/haproxy, readOnly: true}
  volumes:
    - name: configuration
      hostPath:
        path: /etc/haproxy
