# Made by replank 0.3.0 for step 40-add-control-plane/master-3.
# Caused by /spec/target/controlPlane/2 of the spec. Change the spec, not this file.
apiServer:
  certSANs:
  - 10.200.20.241
  extraArgs:
    authorization-mode: Node,RBAC
  timeoutForControlPlane: 4m0s
apiVersion: kubeadm.k8s.io/v1beta3
certificatesDir: /etc/kubernetes/pki
clusterName: kubernetes
controlPlaneEndpoint: 10.200.20.241:443
controllerManager: {}
dns: {}
etcd:
  external:
    caFile: ''
    certFile: ''
    endpoints:
    - http://10.200.20.101:2379
    - http://10.200.20.102:2379
    - http://10.200.20.103:2379
    keyFile: ''
imageRepository: registry.k8s.io
kind: ClusterConfiguration
kubernetesVersion: v1.27.16
networking:
  dnsDomain: cluster.local
  podSubnet: 172.20.0.0/16
  serviceSubnet: 10.96.0.0/12
scheduler: {}
---
apiVersion: kubeadm.k8s.io/v1beta3
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 10.200.20.103
  bindPort: 6443
nodeRegistration:
  name: master-3
  taints:
  - key: node-role.kubernetes.io/control-plane
    effect: NoSchedule
# +argocd:skip-file-rendering
