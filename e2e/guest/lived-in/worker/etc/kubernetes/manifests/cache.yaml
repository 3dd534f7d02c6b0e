apiVersion: v1
kind: Pod
metadata: {name: cache, namespace: kube-system}
spec:
  hostNetwork: true
  containers:
    - name: cache
      image: lab.test/tools:1
      command: [sh, -c, 'trap exit TERM; httpd -f -p @ADDRESS@:8053 -h /etc & wait']
