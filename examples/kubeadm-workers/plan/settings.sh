# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=new-worker
PLAN_CLUSTER=shop
PLAN_API_PORT=6443
PLAN_API_REFUSES_ANONYMOUS=''
PLAN_CERTIFICATES=/etc/kubernetes/pki
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='control-1 control-2 control-3'
PLAN_SSH_OPTIONS=''
PLAN_KUBECONFIG=''
PLAN_KUBE_CONTEXT=''
PLAN_KUBECTL_IS_OLD=''
PLAN_ETCD_PEER_PORT=2380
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
PLAN_KUBEADM_VERSION=v1.33.5
PLAN_KUBEADM_CLUSTER_NAME=kubernetes
PLAN_KUBEADM_ENDPOINT=https://api.shop.example:6443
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
  [control-3]='10.40.0.13 root@10.40.0.13 22'
  [worker-1]='10.40.0.21 root@10.40.0.21 22'
  [worker-2]='10.40.0.22 root@10.40.0.22 22'
  [worker-3]='10.40.0.23 root@10.40.0.23 22'
)
