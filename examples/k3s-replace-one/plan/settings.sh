# Made by replank 0.3.0. Change the spec, not this file.
# The values that the functions in lib/ read. `yes` and the empty string are true and false.
# shellcheck shell=bash disable=SC2034,SC2088,SC2209

LIBRARY='functions.sh step.sh'

PLAN_MIGRATION=replace-node-3
PLAN_CLUSTER=edge
PLAN_API_PORT=6443
PLAN_API_REFUSES_ANONYMOUS=yes
PLAN_API_UNIT=k3s
PLAN_CERTIFICATES=/var/lib/rancher/k3s/server/tls
PLAN_ACCEPTED_FINDINGS=''
PLAN_FAILED_MACHINES=''
PLAN_RECORD_MACHINES='node-1 node-2 worker-1'
PLAN_SSH_OPTIONS=''
PLAN_KUBECONFIG=''
PLAN_KUBE_CONTEXT=''
PLAN_KUBECTL_IS_OLD=''
PLAN_ETCD_BIN=/usr/local/bin
PLAN_ETCD_DATA_DIR=/var/lib/etcd
PLAN_ETCD_USER=etcd
PLAN_ETCD_SCHEME=https
PLAN_ETCD_CLIENT_PORT=2379
PLAN_ETCD_PEER_PORT=2380
PLAN_ETCD_CA=/etc/etcd/pki/ca.crt
PLAN_ETCD_CERT=/etc/etcd/pki/member.crt
PLAN_ETCD_KEY=/etc/etcd/pki/member.key
PLAN_ETCD_CLIENT_CERT=/etc/etcd/pki/client.crt
PLAN_ETCD_CLIENT_KEY=/etc/etcd/pki/client.key
PLAN_ETCD_CLIENT=etcd
PLAN_ETCD_RUNNER=etcd_service
PLAN_ETCD_MANIFEST=''
PLAN_ETCD_OWN_FLAGS='name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster '\
'initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file client-cert-auth peer-cert-file peer-key-file peer-trusted-ca-file '\
'peer-client-cert-auth config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation '\
'experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir'
PLAN_RECOVERY=recovery_service
PLAN_VIP=192.168.40.10
PLAN_VIP_LOCAL_URL=https://127.0.0.1:6443
PLAN_KEEPALIVED_RUNNER=service
PLAN_KEEPALIVED_OLDEST=2.0.10
PLAN_KEEPALIVED_INTERFACE=eth0
PLAN_KEEPALIVED_INSTANCE=VI_1
PLAN_KEEPALIVED_ROUTER_ID=40
PLAN_KEEPALIVED_PASSWORD_FILE=/etc/keepalived/vrrp-password
PLAN_KEEPALIVED_PASSWORD_VARIABLE=''
PLAN_BALANCER=''
PLAN_BALANCER_RUNNER=service
PLAN_BALANCER_PORT=''
PLAN_BALANCER_SERVERS=''
PLAN_RECIPE_CONTROL_PLANE='optional:/var/lib/rancher/k3s/server/manifests shared:/etc/rancher/k3s/registries.yaml '\
'pod:/var/lib/rancher/k3s/agent/pod-manifests adapted:/var/lib/rancher/k3s/agent/etc adapted:/etc/systemd/system/k3s.service.d adapted:/etc/default/k3s '\
'adapted:/etc/sysconfig/k3s optional:/var/lib/rancher/credentialprovider tree:/etc/rancher'
PLAN_RECIPE_WORKER='shared:/etc/rancher/k3s/registries.yaml pod:/var/lib/rancher/k3s/agent/pod-manifests adapted:/var/lib/rancher/k3s/agent/etc '\
'adapted:/etc/systemd/system/k3s-agent.service.d adapted:/etc/default/k3s-agent adapted:/etc/sysconfig/k3s-agent '\
'optional:/var/lib/rancher/credentialprovider tree:/etc/rancher'
PLAN_RECIPE_GENERATED='/etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d /etc/rancher/k3s/install.env /etc/rancher/k3s/join-token '\
'/etc/rancher/k3s/k3s.yaml /etc/rancher/node /var/lib/rancher/k3s/agent/client-ca.crt /var/lib/rancher/k3s/agent/client-kubelet.crt '\
'/var/lib/rancher/k3s/agent/client-kubelet.key /var/lib/rancher/k3s/agent/etc/cni /var/lib/rancher/k3s/agent/etc/containerd/config.toml '\
'/var/lib/rancher/k3s/agent/etc/crictl.yaml /var/lib/rancher/k3s/agent/etc/flannel /var/lib/rancher/k3s/agent/etc/k3s-agent-load-balancer.json '\
'/var/lib/rancher/k3s/agent/etc/k3s-api-server-agent-load-balancer.json /var/lib/rancher/k3s/agent/etc/k3s-etcd-server-load-balancer.json '\
'/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/00-k3s-defaults.conf /var/lib/rancher/k3s/agent/etc/kubelet.conf.d/10-cli-config.conf '\
'/var/lib/rancher/k3s/agent/etc/kubelet.conf.d/20-cli-config-dir /var/lib/rancher/k3s/agent/etc/resolv.conf '\
'/var/lib/rancher/k3s/agent/k3scontroller.kubeconfig /var/lib/rancher/k3s/agent/kubelet.kubeconfig /var/lib/rancher/k3s/agent/kubeproxy.kubeconfig '\
'/var/lib/rancher/k3s/agent/server-ca.crt /var/lib/rancher/k3s/agent/serving-kubelet.crt /var/lib/rancher/k3s/agent/serving-kubelet.key '\
'/var/lib/rancher/k3s/server/cred /var/lib/rancher/k3s/server/manifests/ccm.yaml /var/lib/rancher/k3s/server/manifests/coredns.yaml '\
'/var/lib/rancher/k3s/server/manifests/local-storage.yaml /var/lib/rancher/k3s/server/manifests/metrics-server '\
'/var/lib/rancher/k3s/server/manifests/rolebindings.yaml /var/lib/rancher/k3s/server/manifests/runtimes.yaml '\
'/var/lib/rancher/k3s/server/manifests/traefik.yaml /var/lib/rancher/k3s/server/tls'
PLAN_RECIPE_FACTS=k3s
PLAN_K3S_DATA_DIR=/var/lib/rancher/k3s
PLAN_K3S_VERSION=v1.30.6+k3s1
PLAN_K3S_INSTALL_SCRIPT=/opt/k3s/vendor/install-k3s.sh
PLAN_K3S_TOKEN_FILE=/etc/rancher/k3s/join-token
PLAN_K3S_DOCKER=''
PLAN_K3S_COPIES_SECRETS=yes

# Address, ssh login and ssh port of each machine.
declare -A PLAN_MACHINES=(
  [node-1]='192.168.40.11 root@192.168.40.11 22'
  [node-2]='192.168.40.12 root@192.168.40.12 22'
  [node-3]='192.168.40.13 root@192.168.40.13 22'
  [node-4]='192.168.40.14 root@192.168.40.14 22'
  [worker-1]='192.168.40.21 root@192.168.40.21 22'
  [worker-2]='192.168.40.22 root@192.168.40.22 22'
)
