# Made by replank 0.3.0 for step 69-roll-dns/dns.
# Caused by /spec/target of the spec. Change the spec, not this file.
apiVersion: v1
kind: ReplicationController
metadata:
  name: kube2sky-v10
  namespace: default
  labels:
    app: kube2sky
    version: v10
spec:
  replicas: 1
  selector:
    app: kube2sky
    version: v10
  template:
    metadata:
      labels:
        app: kube2sky
        version: v10
    spec:
      containers:
      - name: kube2sky
        image: pub.domeos.org/domeos/kube2sky:0.4
        command:
        - /kube2sky
        args:
        - --etcd-server=http://10.17.33.21:4012
        - --domain=domeos.local
        - --kube_master_url=http://10.17.33.20:8080
# +argocd:skip-file-rendering
