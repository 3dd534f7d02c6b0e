# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=centos-to-rocky
PLAN_CLUSTER=lab
PLAN_API_PORT=6443
PLAN_API_UNIT=''
PLAN_CERTIFICATES=/etc/kubernetes/pki
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='node1 node2 node3'
PLAN_SSH_OPTIONS=''
PLAN_KUBECONFIG=''
PLAN_KUBE_CONTEXT=''
PLAN_KUBECTL_IS_OLD=''
PLAN_ETCD_BIN=/usr/local/bin
PLAN_ETCD_DATA_DIR=/var/lib/etcd
PLAN_ETCD_USER=root
PLAN_ETCD_SCHEME=https
PLAN_ETCD_CLIENT_PORT=2379
PLAN_ETCD_PEER_PORT=2380
PLAN_ETCD_CA=/etc/kubernetes/ssl/etcd/ca.crt
PLAN_ETCD_CLIENT_CERT=/etc/kubernetes/ssl/etcd/server.crt
PLAN_ETCD_CLIENT_KEY=/etc/kubernetes/ssl/etcd/server.key
PLAN_ETCD_CLIENT=etcd
PLAN_ETCD_MANIFEST=''
PLAN_RECOVERY=recovery_pod
PLAN_RECIPE_CONTROL_PLANE='archived:/etc/kubernetes/manifests archived:/etc/systemd/system/kubelet.service.d'
PLAN_RECIPE_WORKER='archived:/etc/kubernetes/manifests archived:/etc/systemd/system/kubelet.service.d'
PLAN_RECIPE_GENERATED='/etc/kubernetes/manifests/.kubelet-keep /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml '\
'/etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/manifests/haproxy.yml '\
'/etc/kubernetes/manifests/kube-vip.yml /etc/kubernetes/manifests/nginx-proxy.yml'
PLAN_RECIPE_FACTS=''
PLAN_RUNNER=kubespray
PLAN_KUBESPRAY_CHECKOUT=/opt/kubespray
PLAN_KUBESPRAY_RELEASE=v2.24.3
PLAN_KUBESPRAY_VIRTUAL_ENV=''
PLAN_INVENTORY=inventory/hosts.yaml
PLAN_INVENTORY_DIGEST=b6b4d20564d9b21bf60dba82a7fcd068daee9dc8315c471d85d6af347d84ae0a
PLAN_INVENTORY_ARGUMENTS=''

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [node1]='10.50.0.11 root@10.50.0.11 22'
  [node2]='10.50.0.12 root@10.50.0.12 22'
  [node3]='10.50.0.13 root@10.50.0.13 22'
  [node4]='10.50.0.14 root@10.50.0.14 22'
)
