# Made by replank 0.2.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2209

LIBRARY='backup.sh core.sh etcd.sh host.sh kubeconfig.sh kubectl.sh node.sh os.sh ssh.sh step.sh workstation.sh'

PLAN_MIGRATION=centos-to-ubuntu
PLAN_CLUSTER=centos
PLAN_KUBECTL_IS_OLD=''
PLAN_ETCD_BIN=/usr/local/bin
PLAN_ETCD_SCHEME=https
PLAN_ETCD_CLIENT_PORT=2379
PLAN_ETCD_PEER_PORT=2380
PLAN_ETCD_CA=/etc/kubernetes/ssl/etcd/ca.crt
PLAN_ETCD_CLIENT_CERT=/etc/kubernetes/ssl/etcd/server.crt
PLAN_ETCD_CLIENT_KEY=/etc/kubernetes/ssl/etcd/server.key
PLAN_ETCD_CLIENT=etcd

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [centos-master1]='10.6.1.11 root@10.6.1.11 22'
  [centos-master2]='10.6.1.12 root@10.6.1.12 22'
  [centos-master3]='10.6.1.13 root@10.6.1.13 22'
  [centos-worker1]='10.6.1.21 root@10.6.1.21 22'
  [centos-worker2]='10.6.1.22 root@10.6.1.22 22'
)
