# Made by replank 0.3.0 for step 22-change-endpoint/cluster.
# Caused by /spec/source/controlPlane/0 of the spec. Change the spec, not this file.
apiVersion: kubeadm.k8s.io/v1beta4
controlPlaneEndpoint: 10.40.0.11:6443
etcd:
  local:
    dataDir: /var/lib/etcd
kind: ClusterConfiguration
kubernetesVersion: v1.34.4
networking:
  podSubnet: 10.244.0.0/16
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: 10.40.0.11
  bindPort: 6443
nodeRegistration:
  name: control-1
  taints:
  - key: node-role.kubernetes.io/control-plane
    effect: NoSchedule
# +argocd:skip-file-rendering
