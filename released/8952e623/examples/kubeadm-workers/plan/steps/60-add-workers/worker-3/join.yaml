# Made by replank 0.2.0 for step 60-add-workers/worker-3.
# Caused by line 20, column 81 of the spec: /spec/target/workers/1. Change the spec, not this file.
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  file:
    kubeConfigPath: /etc/kubernetes/replank/discovery.conf
nodeRegistration:
  name: worker-3
  taints: []
