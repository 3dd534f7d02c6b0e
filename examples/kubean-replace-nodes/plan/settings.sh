# Made by replank 0.2.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2209

LIBRARY='backup.sh core.sh kubeconfig.sh kubectl.sh node.sh ssh.sh step.sh workstation.sh'

PLAN_MIGRATION=new-racks
PLAN_CLUSTER=billing
PLAN_KUBECTL_IS_OLD=''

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
