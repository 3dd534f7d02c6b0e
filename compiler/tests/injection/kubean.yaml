# Every field of kubean that other specs leave out, for the injection tests.
apiVersion: replank/v1alpha1
kind: Migration
metadata:
  name: new-ubuntu
spec:
  cluster:
    name: centos
    distribution:
      kubean:
        version: v0.12.2
        image: ghcr.io/kubean-io/spray-job:v0.12.2
        kubernetes: 1.27.5
        kubespray: v2.23.0
        etcdDeployment: kubeadm
        namespace: kubean-system
        resource: centos-cluster
        hostsConf: centos-hosts
        varsConf: centos-vars
        sshAuth: centos-key
        kubeletMaxPods: 110
        loadBalancer: {address: 10.6.0.100, port: 6443, replaces: "lb.example.org:6443"}
        managementKubeconfig: /root/.kube/management
        controlPlaneTakesPods: true
        variables: {kube_network_plugin: calico, container_manager: containerd}
        skipTags: [multus]
        offline:
          repository: http://10.6.0.5:9000
          imports:
            ubuntu-22.04:
              tool: dce5Installer
              osPackages: /home/airgap/os-pkgs-ubuntu2204-v0.16.0.tar.gz
              iso: /home/iso/ubuntu-22.04.4-live-server-amd64.iso
        hooks:
          - {around: add, moment: before, playbook: disable-firewalld.yml, scope: machine}
  machines:
    master-1: {address: 10.6.0.11}
    master-2: {address: 10.6.0.12}
    master-3: {address: 10.6.0.13}
    worker-1: {address: 10.6.0.21, pods: {movable: 30, capacity: 110}, os: {source: centos-7.9, target: ubuntu-22.04}}
    worker-2: {address: 10.6.0.22, os: ubuntu-22.04, reinstall: false}
    helper-1: {address: 10.6.0.31, os: ubuntu-22.04}
    helper-2: {address: 10.6.0.32, os: ubuntu-22.04}
    helper-3: {address: 10.6.0.33, os: ubuntu-22.04}
  source:
    os: centos-7.9
    controlPlane: [master-1, master-2, master-3]
    workers: [worker-1, worker-2]
    etcd: [master-1, master-2, master-3]
  target:
    os: ubuntu-22.04
    controlPlane: [master-1, master-2, master-3]
    workers: [worker-1, worker-2]
    etcd: [master-1, master-2, master-3]
  temporary: {controlPlane: [helper-1, helper-2], etcd: [helper-1, helper-2], workers: [helper-3]}
  policy:
    order: removeThenAdd
    minimumEtcdTolerance: 0
