# Made by replank 0.3.0 for step 69-roll-dns/dns.
# Caused by /spec/target of the spec. Change the spec, not this file.
apiVersion: v1
kind: ReplicationController
metadata:
  name: skydns-v10
  namespace: default
  labels:
    app: skydns
    version: v10
spec:
  replicas: 1
  selector:
    app: skydns
    version: v10
  template:
    metadata:
      labels:
        app: skydns
        version: v10
    spec:
      containers:
      - name: skydns
        image: pub.domeos.org/domeos/skydns:1.5
        command:
        - /skydns
        args:
        - --machines=http://10.17.33.21:4012,http://10.17.33.22:4012,http://10.17.33.23:4012
        - --domain=domeos.local
        - --addr=0.0.0.0:53
        - --nameservers=10.2.166.105:53,10.1.34.101:53
        ports:
        - containerPort: 53
          name: dns-udp
          protocol: UDP
        - containerPort: 53
          name: dns-tcp
          protocol: TCP
# +argocd:skip-file-rendering
