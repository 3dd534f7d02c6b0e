# Made by replank 0.3.0 for step 10-prepare/workstation.
# Caused by /spec/target of the spec. Change the spec, not this file.
apiVersion: kubeadm.k8s.io/v1beta4
etcd:
  local:
    dataDir: /var/lib/etcd
kind: ClusterConfiguration
kubernetesVersion: v1.34.4
networking:
  podSubnet: 10.244.0.0/16
# +argocd:skip-file-rendering
