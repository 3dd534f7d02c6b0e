# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=new-control-plane
PLAN_CLUSTER=shop
PLAN_API_PORT=6443
PLAN_API_REFUSES_ANONYMOUS=''
PLAN_API_UNIT=''
PLAN_CERTIFICATES=/etc/kubernetes/pki
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='worker-1 worker-2 control-2'
PLAN_SSH_OPTIONS=''
PLAN_KUBECONFIG=''
PLAN_KUBE_CONTEXT=''
PLAN_KUBECTL_IS_OLD=''
PLAN_ETCD_BIN=/opt/replank/bin
PLAN_ETCD_DATA_DIR=/var/lib/etcd
PLAN_ETCD_USER=root
PLAN_ETCD_SCHEME=https
PLAN_ETCD_CLIENT_PORT=2379
PLAN_ETCD_PEER_PORT=2380
PLAN_ETCD_CA=/etc/kubernetes/pki/etcd/ca.crt
PLAN_ETCD_CLIENT_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt
PLAN_ETCD_CLIENT_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
PLAN_ETCD_CLIENT=etcd
PLAN_ETCD_MANIFEST=''
PLAN_ETCD_OWN_FLAGS='name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster '\
'initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file client-cert-auth peer-cert-file peer-key-file peer-trusted-ca-file '\
'peer-client-cert-auth config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation '\
'experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir'
PLAN_RECOVERY=recovery_pod
PLAN_VIP=''
PLAN_RECIPE_CONTROL_PLANE='pod:/etc/kubernetes/manifests adapted:/etc/systemd/system/kubelet.service.d keys:/etc/kubernetes/pki tree:/etc/kubernetes '\
'archived:/etc/containerd archived:/etc/crio archived:/etc/docker'
PLAN_RECIPE_WORKER='pod:/etc/kubernetes/manifests adapted:/etc/systemd/system/kubelet.service.d keys:/etc/kubernetes/pki tree:/etc/kubernetes '\
'archived:/etc/containerd archived:/etc/crio archived:/etc/docker'
PLAN_RECIPE_GENERATED='/etc/kubernetes/pki/ca.crt /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key /etc/kubernetes/pki/sa.pub '\
'/etc/kubernetes/pki/front-proxy-ca.crt /etc/kubernetes/pki/front-proxy-ca.key /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key '\
'/etc/kubernetes/pki/apiserver-kubelet-client.crt /etc/kubernetes/pki/apiserver-kubelet-client.key /etc/kubernetes/pki/front-proxy-client.crt '\
'/etc/kubernetes/pki/front-proxy-client.key /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/etcd/ca.key /etc/kubernetes/pki/etcd/server.crt '\
'/etc/kubernetes/pki/etcd/server.key /etc/kubernetes/pki/etcd/peer.crt /etc/kubernetes/pki/etcd/peer.key /etc/kubernetes/pki/etcd/healthcheck-client.crt '\
'/etc/kubernetes/pki/etcd/healthcheck-client.key /etc/kubernetes/pki/apiserver-etcd-client.crt /etc/kubernetes/pki/apiserver-etcd-client.key '\
'/etc/kubernetes/bootstrap-kubelet.conf /etc/kubernetes/super-admin.conf /etc/kubernetes/tmp /etc/kubernetes/replank '\
'/etc/kubernetes/manifests/.kubelet-keep /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/kube-apiserver.yaml '\
'/etc/kubernetes/manifests/kube-controller-manager.yaml /etc/kubernetes/manifests/kube-scheduler.yaml /etc/systemd/system/kubelet.service.d/10-kubeadm.conf'
PLAN_RECIPE_FACTS=kubelet
PLAN_KUBEADM_VERSION=v1.34.4
PLAN_KUBEADM_CLUSTER_NAME=kubernetes
PLAN_KUBEADM_ENDPOINT=https://10.40.0.11:6443
PLAN_KUBEADM_CRI_SOCKET=''
PLAN_KUBEADM_KNOWS_DOCKER=''
PLAN_KUBEADM_PKI=/etc/kubernetes/pki
PLAN_KUBEADM_NODE_FILES='ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key apiserver.crt apiserver.key apiserver-kubelet-client.crt '\
'apiserver-kubelet-client.key front-proxy-client.crt front-proxy-client.key'
PLAN_KUBEADM_PATCHES=''
PLAN_KUBEADM_IGNORED_ERRORS=''

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [control-1]='10.40.0.11 root@10.40.0.11 22'
  [control-2]='10.40.0.12 root@10.40.0.12 22'
  [worker-1]='10.40.0.21 root@10.40.0.21 22'
  [worker-2]='10.40.0.22 root@10.40.0.22 22'
)
