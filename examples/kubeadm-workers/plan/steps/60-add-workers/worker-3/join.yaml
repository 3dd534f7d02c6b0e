# Made by replank 0.3.0 for step 60-add-workers/worker-3.
# Caused by /spec/target/workers/1 of the spec. Change the spec, not this file.
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  file:
    kubeConfigPath: /etc/kubernetes/replank/discovery.conf
nodeRegistration:
  name: worker-3
  taints: []
  kubeletExtraArgs:
  - name: node-ip
    value: 10.40.0.23
# +argocd:skip-file-rendering
