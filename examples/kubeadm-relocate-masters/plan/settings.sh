# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=relocate-masters
PLAN_CLUSTER=test
PLAN_API_PORT=6443
PLAN_API_REFUSES_ANONYMOUS=''
PLAN_API_UNIT=''
PLAN_CERTIFICATES=/etc/kubernetes/pki
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='master-1 master-2 master-3'
PLAN_SSH_OPTIONS=''
PLAN_KUBECONFIG=''
PLAN_KUBE_CONTEXT=''
PLAN_KUBECTL_IS_OLD=''
PLAN_ETCD_BIN=/usr/local/bin
PLAN_ETCD_DATA_DIR=/var/lib/etcd
PLAN_ETCD_USER=etcd
PLAN_ETCD_SCHEME=http
PLAN_ETCD_CLIENT_PORT=2379
PLAN_ETCD_PEER_PORT=2380
PLAN_ETCD_CA=''
PLAN_ETCD_CERT=''
PLAN_ETCD_KEY=''
PLAN_ETCD_CLIENT_CERT=''
PLAN_ETCD_CLIENT_KEY=''
PLAN_ETCD_CLIENT=etcd
PLAN_ETCD_RUNNER=etcd_service
PLAN_ETCD_MANIFEST=''
PLAN_ETCD_OWN_FLAGS='name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster '\
'initial-cluster-state initial-cluster-token config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name '\
'enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger '\
'strict-reconfig-check wal-dir'
PLAN_RECOVERY=recovery_service
PLAN_VIP=10.200.20.241
PLAN_VIP_LOCAL_URL=https://127.0.0.1:443
PLAN_KEEPALIVED_RUNNER=service
PLAN_KEEPALIVED_OLDEST=2.0.10
PLAN_KEEPALIVED_INTERFACE=eth0
PLAN_KEEPALIVED_INSTANCE=VI_1
PLAN_KEEPALIVED_ROUTER_ID=241
PLAN_KEEPALIVED_PASSWORD_FILE=/etc/keepalived/vrrp-password
PLAN_KEEPALIVED_PASSWORD_VARIABLE=''
PLAN_BALANCER=nginx
PLAN_BALANCER_RUNNER=service
PLAN_BALANCER_PORT=443
PLAN_BALANCER_FILE=/etc/nginx/nginx.conf
PLAN_BALANCER_IS_WHOLE=yes
PLAN_BALANCER_SERVERS=''
PLAN_RECIPE_CONTROL_PLANE='pod:/etc/kubernetes/manifests adapted:/etc/systemd/system/kubelet.service.d keys:/etc/kubernetes/pki tree:/etc/kubernetes '\
'archived:/etc/containerd archived:/etc/crio archived:/etc/docker'
PLAN_RECIPE_WORKER='pod:/etc/kubernetes/manifests adapted:/etc/systemd/system/kubelet.service.d keys:/etc/kubernetes/pki tree:/etc/kubernetes '\
'archived:/etc/containerd archived:/etc/crio archived:/etc/docker'
PLAN_RECIPE_GENERATED='/etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub '\
'/etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key '\
'/etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt '\
'/etc/kubernetes/pki/front-proxy-client.key /etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/tmp '\
'/etc/kubernetes/replank /etc/kubernetes/manifests/.kubelet-keep /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml '\
'/etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml /etc/systemd/system/kubelet.service.d/10-kubeadm.conf'
PLAN_RECIPE_FACTS=kubelet
PLAN_KUBEADM_VERSION=v1.27.16
PLAN_KUBEADM_CRI_SOCKET=''
PLAN_KUBEADM_KNOWS_DOCKER=''
PLAN_KUBEADM_PKI=/etc/kubernetes/pki
PLAN_KUBEADM_CONTROL_PLANE_FILES='ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key apiserver.crt apiserver.key apiserver-kubelet-client.crt '\
'apiserver-kubelet-client.key front-proxy-client.crt front-proxy-client.key'
PLAN_KUBEADM_PATCHES=''

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [master-1]='10.200.20.101 root@10.200.20.101 22'
  [master-2]='10.200.20.102 root@10.200.20.102 22'
  [master-3]='10.200.20.103 root@10.200.20.103 22'
  [node-1]='10.200.20.21 root@10.200.20.21 22'
  [node-2]='10.200.20.22 root@10.200.20.22 22'
  [oldmaster-1]='10.200.20.11 root@10.200.20.11 22'
  [oldmaster-2]='10.200.20.12 root@10.200.20.12 22'
  [oldmaster-3]='10.200.20.13 root@10.200.20.13 22'
)
