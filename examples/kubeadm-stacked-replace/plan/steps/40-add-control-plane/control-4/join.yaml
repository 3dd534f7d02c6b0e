# Made by replank 0.3.0 for step 40-add-control-plane/control-4.
# Caused by /spec/target/controlPlane/2 of the spec. Change the spec, not this file.
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
caCertPath: /etc/kubernetes/pki/ca.crt
discovery:
  file:
    kubeConfigPath: /etc/kubernetes/replank/discovery.conf
nodeRegistration:
  name: control-4
  taints:
  - key: node-role.kubernetes.io/control-plane
    effect: NoSchedule
  kubeletExtraArgs:
  - name: node-ip
    value: 10.40.0.14
controlPlane:
  localAPIEndpoint:
    advertiseAddress: 10.40.0.14
    bindPort: 6443
# +argocd:skip-file-rendering
