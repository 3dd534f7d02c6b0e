# Made by replank 0.2.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='backup.sh core.sh cri.sh deletion.sh files.sh findings.sh home.sh host.sh identity.sh kubeadm-cluster.sh kubeadm-recipe.sh kubeadm.sh kubectl.sh '\
'link.sh network.sh node.sh process.sh query.sh record.sh references.sh shared-record.sh ssh.sh step.sh workload-health.sh workloads.sh workstation.sh'

PLAN_MIGRATION=new-worker
PLAN_CLUSTER=shop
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
PLAN_KUBEADM_VERSION=v1.33.5
PLAN_KUBEADM_CLUSTER_NAME=kubernetes
PLAN_KUBEADM_ENDPOINT=https://api.shop.example:6443
PLAN_KUBEADM_CRI_SOCKET=''
PLAN_KUBEADM_KNOWS_DOCKER=''
PLAN_KUBEADM_PKI=/etc/kubernetes/pki
PLAN_KUBEADM_NODE_FILES='ca.crt ca.key sa.key sa.pub front-proxy-ca.crt front-proxy-ca.key apiserver.crt apiserver.key apiserver-kubelet-client.crt '\
'apiserver-kubelet-client.key front-proxy-client.crt front-proxy-client.key'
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
