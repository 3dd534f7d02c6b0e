#!/usr/bin/env bash
# For each call in sweep.txt: a run that passes, then one for each distinct outside call in which that call fails. None of those may pass.
# Waits are cut to one attempt, without the subshell of wait_until. ONLY="PART PARTS" selects every PARTS-th call.
source "$(dirname "$0")/lab/world.sh"
plan kubeadm-stacked-replace; at 20-back-up/etcd
{ grep '^PLAN_K3S_' /checkout/examples/k3s-replace-one/plan/settings.sh
  grep -E '^PLAN_(KUBEAN_|RUNNER)' /checkout/examples/kubean-os-in-place/plan/settings.sh | grep -v '\\$'; } >> settings.sh
cat >> settings.sh << SETTINGS
PLAN_ETCD_BIN=/lab/bin PLAN_ETCD_RUNNER=etcd_service PLAN_ETCD_MANIFEST='' PLAN_ETCD_USER=root PLAN_K3S_VERSION=$PLAN_KUBEADM_VERSION PLAN_KUBEAN_CLUSTER=shop
PLAN_BALANCER_SERVERS='control-1=10.40.0.11 control-2=10.40.0.12 control-3=10.40.0.13'
PLAN_KUBEAN_NAMESPACE=shop PLAN_KUBEAN_HOSTS_CONF=hosts PLAN_KEEPALIVED_MANIFEST=/none PLAN_K3S_INSTALL_SCRIPT=/etc/hostname PLAN_MACHINES[off]='192.0.2.1 root@192.0.2.1 22'
SETTINGS
export STEP=10-prepare/workstation WITH='wait_until() { until "${@:3}"; do return 1; done; }'
for name in etcdctl etcd docker keepalived haproxy getenforce getsebool pgrep df nproc openssl findmnt; do ln -s /lab/mock "/lab/bin/$name"; done
/usr/sbin/ip route add local 10.40.0.0/24 dev lo
python3 -c 'import socket, time; s = [socket.create_server(("", p), backlog=4000) for p in (2379, 2380, 6443)]; time.sleep(9999)' &
one=/m/control-1 record=/root/replank-backups/$PLAN_MIGRATION
mkdir -p $one/var/lib/etcd/member/{wal,snap} $one/etc/{haproxy,keepalived,kubernetes/pki/etcd} /m/control-4/etc/keepalived "$record/kubean"
echo x | tee $one/var/lib/etcd/member/snap/db $one/etc/kubernetes/{manifests/etcd.yaml,pki/etcd/ca.key} /m/control-4/etc/keepalived/keepalived.conf \
  /m/control-[12]/etc/kubernetes/pki/ca.crt /m/control-{1,2}/etc/kubernetes/pki/{ca.key,sa.key,sa.pub,front-proxy-ca.{crt,key}} \
  "$record/etcd-latest.db" "$one/var/backups/replank/$PLAN_MIGRATION/etcd-latest.db" > /dev/null
/bin/sleep 9999 3< $one/var/lib/etcd/member/snap/db & echo "LISTEN users:((\"etcd\",pid=$!,fd=3))" > $one/run/port-2379
echo 'LISTEN 0 0 0.0.0.0:8443 *' > $one/run/port-8443
unit control-1 etcd 'etcd --initial-cluster-state existing'; echo $! > $one/run/active/etcd; unit control-1 keepalived keepalived; unit control-1 haproxy haproxy
unit control-2 k3s '/usr/local/bin/k3s server'; unit control-2 k3s-backup /bin/true; rm /m/control-2/run/*/k3s-backup
echo 'Requires=k3s.service' >> /m/control-2/etc/systemd/system/k3s-backup.service
mkdir -p /m/control-2/var/lib/rancher/k3s/server/db; echo x > /m/control-2/var/lib/rancher/k3s/server/db/state.db; ln -s /lab/mock /m/control-2/usr/local/bin/k3s
cp "$(find steps -name haproxy.cfg | head -n 1)" "$one$PLAN_BALANCER_FILE"; echo "$PLAN_VIP" >> $one/etc/addresses; echo off > "$record/off.is-off"
: > "$record/health-before-the-first-removal"; : > "$record/kubean/pending-pods"; echo 'shop StatefulSet db <none> 1' > /tmp/workloads
meta() { printf '"kind":"%s","metadata":{"name":"%s","namespace":"%s"%s}' "$1" "$3" "$2" "${4:-}"; }
add "{$(meta Endpoints default kubernetes)"',"subsets":[{"addresses":[{"ip":"10.40.0.11"}]}]}'
add "{$(meta StatefulSet shop db)"',"spec":{"replicas":1},"status":{"readyReplicas":1}}'
add "{$(meta Deployment shop op)"',"spec":{"template":{"spec":{"containers":[{"image":"kubean-operator:v1"}]}}},"status":{"availableReplicas":1}}'
add "{$(meta DaemonSet kube-system kube-proxy)"',"spec":{},"status":{}}'
add "{$(meta ConfigMap kube-system kube-proxy)"',"data":{"kubeconfig.conf":"server: https://api","etcd_endpoints":"a"}}'
add "{$(meta ConfigMap shop hosts)"',"data":{"hosts.yml":"all: {}"}}'
add "{$(meta PersistentVolumeClaim shop data)"',"spec":{"volumeName":"pv"},"status":{"phase":"Bound"}}'
add '{"kind":"PersistentVolume","metadata":{"name":"pv"},"spec":{"nodeAffinity":{"required":{"nodeSelectorTerms":[{"matchExpressions":[{"values":["control-3"]}]}]}}}}'
add "{$(meta Pod shop db-0 ',"ownerReferences":[{"kind":"StatefulSet","name":"db"}]')"',"spec":{"nodeName":"control-3","volumes":[{"persistentVolumeClaim":{"claimName":"data"}}]},
  "status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}'
add "{$(meta Pod kube-system api ',"labels":{"component":"kube-apiserver"}')"',"spec":{"nodeName":"control-2","containers":[{"command":["--etcd-servers=https://10.40.0.11:2379"]}]},"status":{}}'
edit '(.[] | select(.kind == "Node") | .metadata.labels["node-role.kubernetes.io/etcd"]) = "true"'
edit --rawfile text "steps/$STEP/cluster-configuration.yaml" '(.[] | select(.metadata.name == "kubeadm-config") | .data.ClusterConfiguration) = $text'
cat > /lab/hooks << 'HOOKS'
key="$host: ${call:0:150}"
if [ "$program" = ssh ]; then key="ssh ${*: -2:1} $(grep -cF " ${*: -2:1} " /lab/calls)"; fi
if [ "$call" != "ip -o addr show to $(head -n 1 /etc/addresses 2> /dev/null)" ]; then echo "$key" >> /lab/keys; fi
case $(< /lab/fault) in "fails $key") echo 'an error' >&2; case $program in ssh) exit 255 ;; ping | pgrep) exit 2 ;; esac; exit 1 ;; "empty $key") exit 0 ;; esac
case $call in
  etcdctl*--peers*'member list') echo 'a1: name=control-1 peerURLs=https://10.40.0.11:2380 clientURLs=https://10.40.0.11:2379' ;;
  etcdctl*'member list') echo 'a1, started, control-1, https://10.40.0.11:2380, https://10.40.0.11:2379, false' ;;
  etcdctl*fields) printf '"ClusterID" : 7\n"Revision" : 9\n"Version" : "3.6.4"\n' ;;
  etcdctl*hashkv*) echo 'https://10.40.0.11:2379, 77' ;;
  etcdctl*help | etcdctl*snapshot*) echo 'snapshot status TOTAL KEYS' ;;
  'etcd --version') echo 'etcd Version: 3.6.4' ;; 'keepalived --version') echo v2.2.8 ;; 'haproxy -v') echo 'HAProxy version 2.8.1' ;; 'k3s --version') cat /lab/version ;;
  curl*/health) echo true; exit ;; getenforce*) echo Enforcing ;; getsebool*) echo "$1 --> on" ;; pgrep*) exit 1 ;; nproc*) echo 4 ;; findmnt*) echo / ;;
  df*) printf 'head\n/ 1 1 99999999\n' ;; openssl*-check[ih]*) if [ -n "$(cat)" ]; then echo 'does match certificate'; fi ;; openssl*) echo certificate ;;
esac
HOOKS
sed -i '1s/.*/key="$host: ${call##*--key=}" key=${key\/\/tmp.??????????\/FILE} key=${key:0:150}/' /lab/hooks
try() {
  : > /lab/calls; : > /lab/keys; echo "$1" > /lab/fault; cp /tmp/workloads "$record/${STEP/\//.}.workloads"
  eval "timeout 60 bash /lab/call.sh $line" > /lab/out 2>&1 < /dev/null
}
read -r part parts <<< "${ONLY:-0 1}"
grep -v '^#' /checkout/compiler/tests/faults/sweep.txt | awk -v part="$part" -v parts="$parts" 'NR % parts == part' > /tmp/checks
injected=0 open=0
while read -r line; do
  read -r on name _ <<< "$line"
  try none || { echo "$name does not pass without a fault: $(head -n 2 /lab/out)"; open=$((open + 1)); continue; }
  mapfile -t keys < <(awk '!seen[$0]++' /lab/keys)
  for key in "${keys[@]}"; do
    if [[ $on != workstation && $key == ssh* ]]; then continue; fi
    for mode in fails empty; do
      # Every cluster has nodes, and every etcd has members. A node need not be one of Longhorn.
      if [[ $mode == empty && ( $key != *' get nodes'* && $key != *'member list' || $key == *' -l '* || $key == *longhorn* ) ]]; then continue; fi
      injected=$((injected + 1))
      if try "$mode $key"; then echo "$name passes although this $mode: $key"; open=$((open + 1)); fi
    done
  done
done < /tmp/checks
: > /lab/out
[ "$open" = 0 ] || wrong "$open of $injected"
right "$(wc -l < /tmp/checks) checks, $injected failed calls, none passed"
