apiVersion: v1
kind: Pod
metadata: {name: kube-vip}
spec:
  containers:
  - image: ghcr.io/kube-vip/kube-vip:v0.8.9
    env:
    - {name: cp_enable, value: "true"}
    - {name: bgp_peerpass, value: hunter2}
    - {name: address, value: 10.1.0.100}
