# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=relocate-master
PLAN_CLUSTER=domeos
PLAN_API_PORT=8080
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='l-33-39 l-33-40 l-33-41'
PLAN_SSH_OPTIONS=''
PLAN_KUBECONFIG=''
PLAN_KUBE_CONTEXT=''
PLAN_KUBECTL_IS_OLD=yes
PLAN_ETCD_BIN=/usr/sbin/domeos/etcd/current
PLAN_ETCD_DATA_DIR=/var/lib/etcd
PLAN_ETCD_USER=root
PLAN_ETCD_SCHEME=http
PLAN_ETCD_CLIENT_PORT=4012
PLAN_ETCD_PEER_PORT=4010
PLAN_ETCD_CLIENT=etcd2
PLAN_ETCD_RUNNER=etcd_service
PLAN_ETCD_MANIFEST=''
PLAN_ETCD_OWN_FLAGS='name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster '\
'initial-cluster-state initial-cluster-token config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name '\
'enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger '\
'strict-reconfig-check wal-dir'

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [etcd-new-1]='10.17.33.21 root@10.17.33.21 22'
  [etcd-new-2]='10.17.33.22 root@10.17.33.22 22'
  [etcd-new-3]='10.17.33.23 root@10.17.33.23 22'
  [etcd-old-1]='10.17.33.31 root@10.17.33.31 22'
  [etcd-old-2]='10.17.33.32 root@10.17.33.32 22'
  [etcd-old-3]='10.17.33.33 root@10.17.33.33 22'
  [l-33-39]='10.17.33.39 root@10.17.33.39 22'
  [l-33-40]='10.17.33.40 root@10.17.33.40 22'
  [l-33-41]='10.17.33.41 root@10.17.33.41 22'
  [master-new]='10.17.33.20 root@10.17.33.20 22'
  [master-old]='10.17.33.30 root@10.17.33.30 22'
)
