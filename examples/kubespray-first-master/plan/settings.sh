# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=replace-master-1
PLAN_CLUSTER=production
PLAN_API_PORT=6443
PLAN_API_UNIT=''
PLAN_CERTIFICATES=/etc/kubernetes/pki
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='master-2 master-3 worker-1'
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
PLAN_RUNNER=kubespray
PLAN_KUBESPRAY_CHECKOUT='~/kubespray'
PLAN_KUBESPRAY_RELEASE=v2.31.0
PLAN_KUBESPRAY_VIRTUAL_ENV='~/kubespray/.venv'
PLAN_INVENTORY=inventory/hosts.ini
PLAN_INVENTORY_DIGEST=f64708aa988f26f49859f552c58005c8a4ad1c51f7b850aac095a5fe74833acb
PLAN_INVENTORY_ARGUMENTS='--vault-password-file '\''~/.vault-password'\'''

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [master-1]='10.40.0.11 ops@10.40.0.11 22'
  [master-2]='10.40.0.12 ops@10.40.0.12 22'
  [master-3]='10.40.0.13 ops@10.40.0.13 22'
  [master-4]='10.40.0.14 ops@10.40.0.14 22'
  [worker-1]='10.40.0.21 ops@10.40.0.21 22'
  [worker-2]='10.40.0.22 ops@10.40.0.22 22'
)
