# The fields of kubeadm's endpoint, for the injection tests.
apiVersion: replank/v1alpha1
kind: Migration
metadata: {name: new-endpoint}
spec:
  cluster:
    name: harbour
    distribution:
      kubeadm:
        version: v1.34.4
        clusterConfiguration: {apiVersion: kubeadm.k8s.io/v1beta4, kind: ClusterConfiguration, kubernetesVersion: v1.34.4}
        criSocket: /run/cri-dockerd.sock
        kubeletExtraArgs: {controlPlane: {cloud-provider: external}, workers: {cloud-provider: external}}
        patches: /etc/kubernetes/patches
        ignorePreflightErrors: [SystemVerification]
        kubeVip: {address: 10.20.0.100, manifest: /etc/kubernetes/manifests/kube-vip.yaml}
        target: {controlPlaneEndpoint: "api.example.org:6443", certSANs: [more.example.org]}
  machines:
    old-1: {address: 10.20.0.11}
    new-1: {address: 10.20.0.21, node: {labels: {disk: fast}, annotations: {owner: shop}, taints: ["dedicated=db:NoSchedule"]}}
    work-1: {address: 10.20.0.31}
    work-2: {address: {source: 10.20.0.32, target: 10.21.0.32, changed: false}}
  source: {controlPlane: [old-1], workers: [work-1, work-2]}
  target: {controlPlane: [new-1], workers: [work-1, work-2]}
  ssh: {user: ops, port: 2222, identityFile: /root/.ssh/shop, proxyJump: ops@bastion.example.org}
  kubeconfig: {file: /root/shop.yaml, context: shop}
  hooks:
    - {id: note, at: {after: prepare}, "on": workstation, title: Note the time, run: [{shell: date}]}
  acceptFindings: [{name: host-path/monitoring, reason: They only read logs.}]
