# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=new-racks
PLAN_CLUSTER=billing
PLAN_API_PORT=6443
PLAN_API_UNIT=''
PLAN_CERTIFICATES=/etc/kubernetes/pki
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=worker-2
PLAN_RECORD_MACHINES='master-3 etcd-3 worker-3'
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
PLAN_ETCD_CA=/etc/ssl/etcd/ssl/ca.pem
PLAN_ETCD_CLIENT_CERT='/etc/ssl/etcd/ssl/admin-{machine}.pem'
PLAN_ETCD_CLIENT_KEY='/etc/ssl/etcd/ssl/admin-{machine}-key.pem'
PLAN_ETCD_CLIENT=etcd
PLAN_RECOVERY=recovery_service
PLAN_RECIPE_CONTROL_PLANE='archived:/etc/kubernetes/manifests archived:/etc/systemd/system/kubelet.service.d'
PLAN_RECIPE_WORKER='archived:/etc/kubernetes/manifests archived:/etc/systemd/system/kubelet.service.d'
PLAN_RECIPE_GENERATED='/etc/kubernetes/manifests/.kubelet-keep /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml '\
'/etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml /etc/kubernetes/manifests/haproxy.yml '\
'/etc/kubernetes/manifests/kube-vip.yml /etc/kubernetes/manifests/nginx-proxy.yml'
PLAN_RECIPE_FACTS=''
PLAN_RUNNER=kubean
PLAN_KUBEAN_KUBECONFIG=/root/.kube/management.yaml
PLAN_KUBEAN_NAMESPACE=kubean-system
PLAN_KUBEAN_CLUSTER=billing
PLAN_KUBEAN_HOSTS_CONF=billing-hosts-conf
PLAN_KUBEAN_VARS_CONF=billing-vars-conf

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [etcd-1]='10.8.0.21 root@10.8.0.21 22'
  [etcd-2]='10.8.0.22 root@10.8.0.22 22'
  [etcd-3]='10.8.0.23 root@10.8.0.23 22'
  [etcd-4]='10.8.0.24 root@10.8.0.24 22'
  [etcd-5]='10.8.0.25 root@10.8.0.25 22'
  [master-1]='10.8.0.11 root@10.8.0.11 22'
  [master-2]='10.8.0.12 root@10.8.0.12 22'
  [master-3]='10.8.0.13 root@10.8.0.13 22'
  [master-4]='10.8.0.14 root@10.8.0.14 22'
  [master-5]='10.8.0.15 root@10.8.0.15 22'
  [worker-1]='10.8.0.31 root@10.8.0.31 22'
  [worker-2]='10.8.0.32 root@10.8.0.32 22'
  [worker-3]='10.8.0.33 root@10.8.0.33 22'
  [worker-4]='10.8.0.34 root@10.8.0.34 22'
  [worker-5]='10.8.0.35 root@10.8.0.35 22'
)
