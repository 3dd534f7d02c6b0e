#!/usr/bin/env bash
# Made by replank 0.2.0 for step 10-prepare/workstation.
# Caused by line 58, column 3 of the spec: /spec/target. Change the spec, not this file.
#
# The commands of this step, in order. `bash run.sh 10-prepare/workstation` carries them out, each on the machine that it names.
# A command succeeds when it exits with 0 and a line of its standard output matches `expect`, an extended regular expression. It has `within`
# seconds. With `every` it is repeated at that interval, until it succeeds or the time is over.
# shellcheck disable=SC2016,SC2317

migration=replace-control-1

commands() {
title 'Check the plan, the machines and the cluster'
reach control-1 root@10.40.0.11 22
reach control-2 root@10.40.0.12 22
reach control-3 root@10.40.0.13 22

precondition on=workstation expect='the plan is whole' within=120 \
  note='The files of the plan are unchanged since it was compiled' <<'COMMAND'
set -euo pipefail
sha256sum --check --quiet SHA256SUMS
echo 'the plan is whole'
COMMAND

precondition on=workstation expect='kubectl is of v' within=60 \
  note='This release of kubectl supports the options that the plan uses' <<'COMMAND'
set -euo pipefail
version=$(kubectl version --client 2>/dev/null | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p || true)
wrong=
case $version in
  '') wrong='does not say its release' ;;
  # `drain --delete-emptydir-data` and `patch --patch-file` came with v1.20.
  v1.[0-9].* | v1.1[0-9].*) wrong="is $version, which lacks options that the plan uses" ;;
  # What follows a missing field is not printed (kubernetes/kubernetes#104172; client-go, util/jsonpath/jsonpath.go).
  v1.22.0 | v1.22.1) wrong="is $version, which leaves out part of what it is asked for with \`-o jsonpath\`" ;;
esac
[ -z "$wrong" ] || { echo "kubectl here $wrong: install a later one, from dl.k8s.io or your distribution, whichever release the cluster runs" >&2; exit 1; }
echo "kubectl is of $version"
COMMAND

precondition on=workstation expect='all 5 machines answer' within=1800 \
  note='Every machine responds at its address (8 at a time)' <<'COMMAND'
set -euo pipefail
one() {
  name=$1 address=$2
  shift 2
  if "$@" "PATH=\$PATH:/usr/sbin:/sbin ip -o addr show to '$address' | grep -q ."; then echo "$name answers"; else echo "$name does not answer as $address" >&2; return 1; fi
  case "$*" in *' root@'*) ;; *) "$@" 'sudo -n true' || { echo "$name: sudo asks for a password" >&2; return 1; } ;; esac
}
export -f one
list='steps/10-prepare/workstation/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") machines answer"
COMMAND

precondition on=workstation expect='all ready' within=60 every=5 \
  note='The nodes of the cluster are those in the spec, and all are Ready' <<'COMMAND'
set -euo pipefail
export LC_ALL=C
nodes=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get nodes --no-headers | awk '{ print $1, $2 }' | sort)
diff <(printf '%s\n' "$nodes") <(grep -v '^#' 'steps/10-prepare/workstation/nodes')
echo 'the nodes are 4, all ready'
COMMAND

precondition on=workstation expect='the configuration is the one in the spec' within=60 every=5 \
  note='The cluster'\''s configuration is the one in the spec' <<'COMMAND'
set -euo pipefail
plain() { sed -e '/^#/d' -e "s/[\"']//g" -e 's/^ *//' -e '/^$/d'; }
own=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}{"\n"}')
diff <(plain < 'steps/10-prepare/workstation/cluster-configuration.yaml') <(plain <<< "$own") || { echo 'left: the spec, right: the cluster' >&2; exit 1; }
echo 'the configuration is the one in the spec'
COMMAND

precondition on=workstation expect='every node runs' within=60 every=5 \
  note='All nodes run v1.34.4' <<'COMMAND'
set -euo pipefail
others=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get nodes --no-headers -o custom-columns=NAME:.metadata.name,VERSION:.status.nodeInfo.kubeletVersion | awk '$2 != "v1.34.4"')
if [ -n "$others" ]; then printf 'these run another release:\n%s\n' "$others" >&2; exit 1; fi
echo 'every node runs v1.34.4'
COMMAND

precondition on=control-1 expect='runs as the spec says' within=60 \
  note='The control plane of control-1 runs with the flags of the spec, and no others' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.11' | grep -q . || { echo 'stop: this machine is not control-1 (10.40.0.11)' >&2; exit 1; }
flags() {
  pid=$(pgrep -o -f "^([^ ]*/)?$2( |\$)") || { echo "no $2 runs here" >&2; exit 1; }
  tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
    NR == 1 { next }
    /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }' | sed "s/^/$1.extraArgs: /"
}
running=$(flags apiServer kube-apiserver; flags controllerManager kube-controller-manager; flags scheduler 'kube-scheduler .*--kubeconfig=/etc/kubernetes/scheduler.conf')
# What each machine has for itself, and how much is logged (`-v`), is no difference.
running=$(sed -E '/^apiServer\.extraArgs: (advertise-address|etcd-(cafile|certfile|keyfile|servers)|secure-port)=/d; /^[A-Za-z]*\.extraArgs: [a-zA-Z]=/d' <<< "$running")
# What kubeadm gives by itself.
words() { tr ' ' '\n' <<< "$2" | sed "s/^/$1.extraArgs: /"; }
running=$(grep -vxF -f <(words apiServer 'allow-privileged=true authorization-mode=Node,RBAC enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true insecure-port=0 kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname requestheader-allowed-names=front-proxy-client requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group requestheader-username-headers=X-Remote-User client-ca-file=/etc/kubernetes/pki/ca.crt kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt proxy-client-key-file=/etc/kubernetes/pki/front-proxy-client.key requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt service-account-key-file=/etc/kubernetes/pki/sa.pub service-account-signing-key-file=/etc/kubernetes/pki/sa.key tls-cert-file=/etc/kubernetes/pki/apiserver.crt tls-private-key-file=/etc/kubernetes/pki/apiserver.key service-account-issuer=https://kubernetes.default.svc.cluster.local service-cluster-ip-range=10.96.0.0/12') <<< "$running" || true)
running=$(grep -vxF -f <(words controllerManager 'authentication-kubeconfig=/etc/kubernetes/controller-manager.conf authorization-kubeconfig=/etc/kubernetes/controller-manager.conf bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/controller-manager.conf leader-elect=true port=0 controllers=*,bootstrapsigner,tokencleaner use-service-account-credentials=true cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt cluster-signing-key-file=/etc/kubernetes/pki/ca.key cluster-signing-cert-file= cluster-signing-key-file= client-ca-file=/etc/kubernetes/pki/ca.crt requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt root-ca-file=/etc/kubernetes/pki/ca.crt service-account-private-key-file=/etc/kubernetes/pki/sa.key cluster-name=kubernetes') <<< "$running" || true)
running=$(grep -vxF -f <(words scheduler 'authentication-kubeconfig=/etc/kubernetes/scheduler.conf authorization-kubeconfig=/etc/kubernetes/scheduler.conf bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/scheduler.conf leader-elect=true port=0') <<< "$running" || true)
planned=''
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'the control plane of control-1' 'cluster.distribution.kubeadm.clusterConfiguration' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/kubernetes/manifests/kube-*.yaml | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.distribution.kubeadm.clusterConfiguration' 'the control plane of control-1' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'the control plane of control-1 runs as the spec says'
COMMAND

precondition on=control-2 expect='runs as the spec says' within=60 \
  note='The control plane of control-2 runs with the flags of the spec, and no others' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
flags() {
  pid=$(pgrep -o -f "^([^ ]*/)?$2( |\$)") || { echo "no $2 runs here" >&2; exit 1; }
  tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
    NR == 1 { next }
    /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }' | sed "s/^/$1.extraArgs: /"
}
running=$(flags apiServer kube-apiserver; flags controllerManager kube-controller-manager; flags scheduler 'kube-scheduler .*--kubeconfig=/etc/kubernetes/scheduler.conf')
# What each machine has for itself, and how much is logged (`-v`), is no difference.
running=$(sed -E '/^apiServer\.extraArgs: (advertise-address|etcd-(cafile|certfile|keyfile|servers)|secure-port)=/d; /^[A-Za-z]*\.extraArgs: [a-zA-Z]=/d' <<< "$running")
# What kubeadm gives by itself.
words() { tr ' ' '\n' <<< "$2" | sed "s/^/$1.extraArgs: /"; }
running=$(grep -vxF -f <(words apiServer 'allow-privileged=true authorization-mode=Node,RBAC enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true insecure-port=0 kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname requestheader-allowed-names=front-proxy-client requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group requestheader-username-headers=X-Remote-User client-ca-file=/etc/kubernetes/pki/ca.crt kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt proxy-client-key-file=/etc/kubernetes/pki/front-proxy-client.key requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt service-account-key-file=/etc/kubernetes/pki/sa.pub service-account-signing-key-file=/etc/kubernetes/pki/sa.key tls-cert-file=/etc/kubernetes/pki/apiserver.crt tls-private-key-file=/etc/kubernetes/pki/apiserver.key service-account-issuer=https://kubernetes.default.svc.cluster.local service-cluster-ip-range=10.96.0.0/12') <<< "$running" || true)
running=$(grep -vxF -f <(words controllerManager 'authentication-kubeconfig=/etc/kubernetes/controller-manager.conf authorization-kubeconfig=/etc/kubernetes/controller-manager.conf bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/controller-manager.conf leader-elect=true port=0 controllers=*,bootstrapsigner,tokencleaner use-service-account-credentials=true cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt cluster-signing-key-file=/etc/kubernetes/pki/ca.key cluster-signing-cert-file= cluster-signing-key-file= client-ca-file=/etc/kubernetes/pki/ca.crt requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt root-ca-file=/etc/kubernetes/pki/ca.crt service-account-private-key-file=/etc/kubernetes/pki/sa.key cluster-name=kubernetes') <<< "$running" || true)
running=$(grep -vxF -f <(words scheduler 'authentication-kubeconfig=/etc/kubernetes/scheduler.conf authorization-kubeconfig=/etc/kubernetes/scheduler.conf bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/scheduler.conf leader-elect=true port=0') <<< "$running" || true)
planned=''
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'the control plane of control-2' 'cluster.distribution.kubeadm.clusterConfiguration' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/kubernetes/manifests/kube-*.yaml | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.distribution.kubeadm.clusterConfiguration' 'the control plane of control-2' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'the control plane of control-2 runs as the spec says'
COMMAND

precondition on=control-3 expect='runs as the spec says' within=60 \
  note='The control plane of control-3 runs with the flags of the spec, and no others' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.13' | grep -q . || { echo 'stop: this machine is not control-3 (10.40.0.13)' >&2; exit 1; }
flags() {
  pid=$(pgrep -o -f "^([^ ]*/)?$2( |\$)") || { echo "no $2 runs here" >&2; exit 1; }
  tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
    NR == 1 { next }
    /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
    name != "" { print name "=" $0; name = "" }
    END { if (name != "") print name "=true" }' | sed "s/^/$1.extraArgs: /"
}
running=$(flags apiServer kube-apiserver; flags controllerManager kube-controller-manager; flags scheduler 'kube-scheduler .*--kubeconfig=/etc/kubernetes/scheduler.conf')
# What each machine has for itself, and how much is logged (`-v`), is no difference.
running=$(sed -E '/^apiServer\.extraArgs: (advertise-address|etcd-(cafile|certfile|keyfile|servers)|secure-port)=/d; /^[A-Za-z]*\.extraArgs: [a-zA-Z]=/d' <<< "$running")
# What kubeadm gives by itself.
words() { tr ' ' '\n' <<< "$2" | sed "s/^/$1.extraArgs: /"; }
running=$(grep -vxF -f <(words apiServer 'allow-privileged=true authorization-mode=Node,RBAC enable-admission-plugins=NodeRestriction enable-bootstrap-token-auth=true insecure-port=0 kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname requestheader-allowed-names=front-proxy-client requestheader-extra-headers-prefix=X-Remote-Extra- requestheader-group-headers=X-Remote-Group requestheader-username-headers=X-Remote-User client-ca-file=/etc/kubernetes/pki/ca.crt kubelet-client-certificate=/etc/kubernetes/pki/apiserver-kubelet-client.crt kubelet-client-key=/etc/kubernetes/pki/apiserver-kubelet-client.key proxy-client-cert-file=/etc/kubernetes/pki/front-proxy-client.crt proxy-client-key-file=/etc/kubernetes/pki/front-proxy-client.key requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt service-account-key-file=/etc/kubernetes/pki/sa.pub service-account-signing-key-file=/etc/kubernetes/pki/sa.key tls-cert-file=/etc/kubernetes/pki/apiserver.crt tls-private-key-file=/etc/kubernetes/pki/apiserver.key service-account-issuer=https://kubernetes.default.svc.cluster.local service-cluster-ip-range=10.96.0.0/12') <<< "$running" || true)
running=$(grep -vxF -f <(words controllerManager 'authentication-kubeconfig=/etc/kubernetes/controller-manager.conf authorization-kubeconfig=/etc/kubernetes/controller-manager.conf bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/controller-manager.conf leader-elect=true port=0 controllers=*,bootstrapsigner,tokencleaner use-service-account-credentials=true cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt cluster-signing-key-file=/etc/kubernetes/pki/ca.key cluster-signing-cert-file= cluster-signing-key-file= client-ca-file=/etc/kubernetes/pki/ca.crt requestheader-client-ca-file=/etc/kubernetes/pki/front-proxy-ca.crt root-ca-file=/etc/kubernetes/pki/ca.crt service-account-private-key-file=/etc/kubernetes/pki/sa.key cluster-name=kubernetes') <<< "$running" || true)
running=$(grep -vxF -f <(words scheduler 'authentication-kubeconfig=/etc/kubernetes/scheduler.conf authorization-kubeconfig=/etc/kubernetes/scheduler.conf bind-address=127.0.0.1 kubeconfig=/etc/kubernetes/scheduler.conf leader-elect=true port=0') <<< "$running" || true)
planned=''
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'the control plane of control-3' 'cluster.distribution.kubeadm.clusterConfiguration' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/kubernetes/manifests/kube-*.yaml | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'cluster.distribution.kubeadm.clusterConfiguration' 'the control plane of control-3' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'the control plane of control-3 runs as the spec says'
COMMAND

precondition on=workstation expect='the endpoint is the one in the spec' within=60 every=5 \
  note='The cluster sends new nodes to https://api.shop.example:8443' <<'COMMAND'
set -euo pipefail
server=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | tr -d "\"'" | awk '$1 == "server:" { print $2 }')
[ "$server" = 'https://api.shop.example:8443' ] || { echo "cluster-info names ${server:-no server}, and the spec https://api.shop.example:8443" >&2; exit 1; }
echo 'the endpoint is the one in the spec'
COMMAND

precondition on=workstation expect='no client names' within=1800 \
  note='No kubeconfig of the workstation, of kube-proxy or of a node names a control plane that leaves' <<'COMMAND'
set -euo pipefail
uses() {
  while read -r name host; do
    if [ "$name" != "$1" ] && grep -qF -e "//$name:" -e "//$host:" <<< "$2"; then echo "$1 reaches the API at $name, which leaves" >&2; return 1; fi
  done <<'LEAVING'
control-1 10.40.0.11
LEAVING
}
one() {
  machine=$1 sudo='sudo -n '
  shift 2
  case "$*" in *' root@'*) sudo= ;; esac
  servers=$("$@" "${sudo}grep -hs server: /etc/kubernetes/kubelet.conf /etc/kubernetes/admin.conf /etc/kubernetes/controller-manager.conf /etc/kubernetes/scheduler.conf || true") && uses "$machine" "$servers"
}
export -f uses one
servers=$(kubectl config view --minify -o jsonpath='{.clusters[0].cluster.server}')
uses 'the workstation' "$servers"
servers=$(kubectl --server=https://10.40.0.12:6443 --request-timeout=20s -n kube-system get configmap kube-proxy --ignore-not-found -o jsonpath='{.data.kubeconfig\.conf}')
uses kube-proxy "$servers"
grep -v '^#' 'steps/10-prepare/workstation/machines' | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo 'no client names a control plane that leaves'
COMMAND

precondition on=control-1 expect='its data lies in' within=60 \
  note='etcd on control-1 runs with the data directory and the flags of the cluster'\''s configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.11' | grep -q . || { echo 'stop: this machine is not control-1 (10.40.0.11)' >&2; exit 1; }
test -s /etc/kubernetes/manifests/etcd.yaml || { echo 'kubeadm runs no etcd here' >&2; exit 1; }
test -s /etc/kubernetes/pki/etcd/ca.key || { echo 'missing: /etc/kubernetes/pki/etcd/ca.key, which signs the certificates of new members' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /var/lib/etcd here: set `etcd.local.dataDir`' >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
further() { awk -F = -v own=' name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file client-cert-auth peer-cert-file peer-key-file peer-trusted-ca-file peer-client-cert-auth config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir ' -v usual=' snapshot-count=10000 listen-metrics-urls=http://127.0.0.1:2381 listen-metrics-urls=http://[::1]:2381 experimental-watch-progress-notify-interval=5s watch-progress-notify-interval=5s feature-gates=InitialCorruptCheck=true ' '!index(own, " " $1 " ") && !index(usual, " " $0 " ")'; }
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }' | further)
planned=$(further <<< '')
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on control-1' 'clusterConfiguration.etcd.local.extraArgs' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/kubernetes/manifests/etcd.yaml | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'clusterConfiguration.etcd.local.extraArgs' 'etcd on control-1' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on control-1 runs as the spec says'
COMMAND

precondition on=control-2 expect='its data lies in' within=60 \
  note='etcd on control-2 runs with the data directory and the flags of the cluster'\''s configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
test -s /etc/kubernetes/manifests/etcd.yaml || { echo 'kubeadm runs no etcd here' >&2; exit 1; }
test -s /etc/kubernetes/pki/etcd/ca.key || { echo 'missing: /etc/kubernetes/pki/etcd/ca.key, which signs the certificates of new members' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /var/lib/etcd here: set `etcd.local.dataDir`' >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
further() { awk -F = -v own=' name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file client-cert-auth peer-cert-file peer-key-file peer-trusted-ca-file peer-client-cert-auth config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir ' -v usual=' snapshot-count=10000 listen-metrics-urls=http://127.0.0.1:2381 listen-metrics-urls=http://[::1]:2381 experimental-watch-progress-notify-interval=5s watch-progress-notify-interval=5s feature-gates=InitialCorruptCheck=true ' '!index(own, " " $1 " ") && !index(usual, " " $0 " ")'; }
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }' | further)
planned=$(further <<< '')
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on control-2' 'clusterConfiguration.etcd.local.extraArgs' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/kubernetes/manifests/etcd.yaml | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'clusterConfiguration.etcd.local.extraArgs' 'etcd on control-2' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on control-2 runs as the spec says'
COMMAND

precondition on=control-3 expect='its data lies in' within=60 \
  note='etcd on control-3 runs with the data directory and the flags of the cluster'\''s configuration' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.13' | grep -q . || { echo 'stop: this machine is not control-3 (10.40.0.13)' >&2; exit 1; }
test -s /etc/kubernetes/manifests/etcd.yaml || { echo 'kubeadm runs no etcd here' >&2; exit 1; }
test -s /etc/kubernetes/pki/etcd/ca.key || { echo 'missing: /etc/kubernetes/pki/etcd/ca.key, which signs the certificates of new members' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
known=
for open in "/proc/$pid/fd/"*; do
  path=$(readlink "$open" || true)
  case $path in */member/*) if [ "$open" -ef "/var/lib/etcd/member/${path##*/member/}" ]; then known=yes; fi ;; esac
done
[ -n "$known" ] || { echo 'etcd does not keep its data in /var/lib/etcd here: set `etcd.local.dataDir`' >&2; exit 1; }
echo 'its data lies in /var/lib/etcd'
further() { awk -F = -v own=' name data-dir listen-peer-urls listen-client-urls initial-advertise-peer-urls advertise-client-urls initial-cluster initial-cluster-state initial-cluster-token cert-file key-file trusted-ca-file client-cert-auth peer-cert-file peer-key-file peer-trusted-ca-file peer-client-cert-auth config-file debug discovery discovery-fallback discovery-proxy discovery-srv discovery-srv-name enable-log-rotation experimental-initial-corrupt-check log-level log-output log-outputs log-package-levels log-rotation-config-json logger strict-reconfig-check wal-dir ' -v usual=' snapshot-count=10000 listen-metrics-urls=http://127.0.0.1:2381 listen-metrics-urls=http://[::1]:2381 experimental-watch-progress-notify-interval=5s watch-progress-notify-interval=5s feature-gates=InitialCorruptCheck=true ' '!index(own, " " $1 " ") && !index(usual, " " $0 " ")'; }
running=$(tr '\0' '\n' < "/proc/$pid/cmdline" | awk '
  NR == 1 { next }
  /^--?[A-Za-z]/ { if (name != "") print name "=true"; name = $0; sub(/^--?/, "", name); if (name ~ /=/) { print name; name = "" } next }
  name != "" { print name "=" $0; name = "" }
  END { if (name != "") print name "=true" }' | further)
planned=$(further <<< '')
unknown=$(comm -23 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
missing=$(comm -13 <(sort -u <<< "$running") <(sort -u <<< "$planned") | sed '/^$/d')
if [ -n "$unknown" ]; then
  printf '%s runs with this, and the spec does not say so; write it under `%s`, or take it away here first:\n' 'etcd on control-3' 'clusterConfiguration.etcd.local.extraArgs' >&2
  while IFS= read -r setting; do
    printf '%s%s\n' "$setting" "$(grep -Hns -d skip '' -- /etc/kubernetes/manifests/etcd.yaml | setting=$setting awk -F : '
      function plain(text) { text = tolower(text); gsub(/_/, "-", text); return text }
      BEGIN { name = value = plain(ENVIRON["setting"]); sub(/=.*/, "", name); sub(/.* /, "", name); sub(/^[^=]*=/, "", value) }
      { line = plain($0); fits = 2 * (index(line, name) > 0) + 3 * (length(value) > 5 && index(line, value) > 0) }
      fits > best { best = fits; place = $1 " line " $2 }
      END { if (best) print " in " place }' || true)" >&2
  done <<< "$unknown"
fi
if [ -n "$missing" ]; then printf 'the spec says this under `%s`, and %s does not run with it:\n%s\n' 'clusterConfiguration.etcd.local.extraArgs' 'etcd on control-3' "$missing" >&2; fi
[ -z "$unknown$missing" ] || exit 1
echo 'etcd on control-3 runs as the spec says'
COMMAND

run on=workstation expect='replace-control-1: begun by' within=120 \
  note='Start the record of this run: backups, notes and confirmations from here on belong to this run only' <<'COMMAND'
set -euo pipefail
umask 077
record="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1"
plan="plan $(sha256sum < SHA256SUMS | cut -c 1-12)"
# A rollback must never bring back what another plan has kept, nor this one before the cluster was migrated otherwise.
kept=$(find "$record" -mindepth 1 -maxdepth 1 ! -name log ! -name 'steps-*' 2> /dev/null || true)
if [ -n "$kept" ] && { ! grep -qsx "$plan" "$record/run" || grep -qx 'ended' "$record/run"; }; then
  aside="$record.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"
  mv "$record" "$aside"
  mkdir "$record"
  # The log goes on; copies and confirmations do not.
  if [ -e "$aside/log" ]; then cp -p "$aside/log" "$record/log"; fi
  echo "what was kept before this run lies in $aside"
fi
mkdir -p "$record"
if [ ! -e "$record/run" ]; then
  printf '%s\n' 'cluster shop' "$plan" "begun by $(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ), run $RANDOM$RANDOM" > "$record/run.part"
  mv "$record/run.part" "$record/run"
fi
for other in "${REPLANK_RECORD:-$HOME/replank-backups}"/*/run; do
  if [ "$other" != "$record/run" ] && grep -qx 'cluster shop' "$other" && ! grep -qx 'ended' "$other"; then echo 'ended' >> "$other"; fi
done
echo "replace-control-1: $(tail -n 1 "$record/run"), $plan; now $(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ)" | tee -a "$record/log"
COMMAND

run on=workstation expect='all 5 machines are ready' within=1800 \
  note='Assign the backups on every machine to this run (8 at a time)' <<'COMMAND'
set -euo pipefail
record="${REPLANK_RECORD:-$HOME/replank-backups}/replace-control-1"
run=$(cat "$record/run")
there=$(cat <<'THERE'
set -euo pipefail
export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"
kept='/var/backups/replank/replace-control-1'
found=$(cat "$kept/run" 2>/dev/null || true)
if [ "$found" != "$run" ]; then
  case $found in
    "$run"*) echo "another migration has changed this machine since the run was begun: on the workstation, move $record aside, and run this step again" >&2; exit 1 ;;
    # Of an earlier run that is over.
    *ended) ;;
    *"$plan"*) grep -qxF -- "${found##*$'\n'}" <<< "$past" || { echo "this plan was begun elsewhere ($(tail -n 1 <<< "$found")): go on there, or bring $record from there" >&2; exit 1; } ;;
  esac
  if [ -e "$kept" ]; then mv "$kept" "$kept.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"; fi
  install -d -m 0700 "$kept"
  printf '%s\n' "$run" > "$kept/run.part"
  mv "$kept/run.part" "$kept/run"
fi
for other in /var/backups/replank/*/run; do
  if [ "$other" != "$kept/run" ] && ! grep -qx 'ended' "$other"; then echo 'ended' >> "$other"; fi
done
THERE
)
past=$(cat "$record".before-*/run 2>/dev/null || true)
there=$(printf 'run=%q\nplan=%q\npast=%q\nrecord=%q\n%s\n' "$run" "$(sed -n 2p <<< "$run")" "$past" "$record" "$there")
one() {
  name=$1
  shift 2
  sudo='sudo -n '
  case "$*" in *' root@'*) sudo= ;; esac
  if "$@" "${sudo}bash -s" <<< "$there"; then echo "$name keeps its copies under this run"; else echo "$name: see above" >&2; return 1; fi
}
export -f one
export there
list='steps/10-prepare/workstation/machines'
grep -v '^#' "$list" | xargs -P 8 -L 1 bash -c 'one "$@"' one
echo "all $(grep -vc '^#' "$list") machines are ready"
COMMAND

run on=control-1 expect='etcdctl version' within=120 \
  note='control-1: copy etcdctl out of the pod, unless it is in /opt/replank/bin' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.11' | grep -q . || { echo 'stop: this machine is not control-1 (10.40.0.11)' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
inside=/proc/$pid/root$(dirname "$(readlink "/proc/$pid/exe")")
for program in etcdctl etcdutl; do
  if [ -x "$inside/$program" ] && [ ! -x "/opt/replank/bin/$program" ]; then
    install -D -m 0755 "$inside/$program" "/opt/replank/bin/$program.replank-new"
    mv "/opt/replank/bin/$program.replank-new" "/opt/replank/bin/$program"
  fi
done
ETCDCTL_API=3 /opt/replank/bin/etcdctl version
COMMAND

run on=control-2 expect='etcdctl version' within=120 \
  note='control-2: copy etcdctl out of the pod, unless it is in /opt/replank/bin' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.12' | grep -q . || { echo 'stop: this machine is not control-2 (10.40.0.12)' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
inside=/proc/$pid/root$(dirname "$(readlink "/proc/$pid/exe")")
for program in etcdctl etcdutl; do
  if [ -x "$inside/$program" ] && [ ! -x "/opt/replank/bin/$program" ]; then
    install -D -m 0755 "$inside/$program" "/opt/replank/bin/$program.replank-new"
    mv "/opt/replank/bin/$program.replank-new" "/opt/replank/bin/$program"
  fi
done
ETCDCTL_API=3 /opt/replank/bin/etcdctl version
COMMAND

run on=control-3 expect='etcdctl version' within=120 \
  note='control-3: copy etcdctl out of the pod, unless it is in /opt/replank/bin' <<'COMMAND'
set -euo pipefail
ip -o addr show to '10.40.0.13' | grep -q . || { echo 'stop: this machine is not control-3 (10.40.0.13)' >&2; exit 1; }
pid=$(ss -ltnp 'sport = :2379' | sed -n 's/.*"etcd",pid=\([0-9]*\),.*/\1/p' | sed -n 1p)
test -n "$pid" || { echo 'no etcd listens on port 2379' >&2; exit 1; }
inside=/proc/$pid/root$(dirname "$(readlink "/proc/$pid/exe")")
for program in etcdctl etcdutl; do
  if [ -x "$inside/$program" ] && [ ! -x "/opt/replank/bin/$program" ]; then
    install -D -m 0755 "$inside/$program" "/opt/replank/bin/$program.replank-new"
    mv "/opt/replank/bin/$program.replank-new" "/opt/replank/bin/$program"
  fi
done
ETCDCTL_API=3 /opt/replank/bin/etcdctl version
COMMAND

verify on=workstation expect='^ok' within=60 every=5 \
  note='The API responds' <<'COMMAND'
set -euo pipefail
kubectl --server=https://10.40.0.12:6443 --request-timeout=20s get --raw=/readyz
COMMAND

rollback on=workstation within=120 \
  note='Nothing in the cluster was changed; the record may stay' <<'COMMAND'
set -euo pipefail
echo 'nothing to undo'
COMMAND

trouble '`Host key verification failed` or `Permission denied`' 'Connect once by hand and compare the host key with the one that the machine shows. Install your public key on the machine. The plan never enters passwords.'
trouble '`sha256sum` reports a file' 'The plan was changed after it was compiled. Do not follow it: compile the plan again and have it reviewed.'
trouble '`this plan was begun elsewhere`, or `another migration has changed this machine`' 'A rollback restores only what its own run has backed up. Do what the message says: the backups of a run belong together, on the workstation and on the machines.'
trouble 'The nodes are not those in the spec' 'The cluster does not match `source` in the spec. Correct the spec and compile the plan again.'
trouble 'A control plane runs with flags that the spec does not contain, or without flags that it contains (`… runs with this, and the spec does not say so …`)' 'Someone has edited its manifest in /etc/kubernetes/manifests, or `kubeadm` was run with `--patches`. kubeadm writes new manifests from the cluster'\''s own configuration: new control planes would run without these flags, for example without the encryption of Secrets. Add each flag to `extraArgs` in the cluster'\''s own configuration, and the files that it names to `extraVolumes`; upload the configuration with `kubeadm init phase upload-config kubeadm --config FILE`, copy it into the spec, and compile again. Copy the files themselves to every machine that becomes a control plane. If a flag is not needed, remove it from the manifest instead.'
trouble 'The configuration differs (`left: the spec, right: the cluster`)' 'Copy the cluster'\''s own configuration into `clusterConfiguration` in the spec and compile again. If the cluster'\''s own configuration is out of date because static pods were edited by hand, correct it first: `kubeadm init phase upload-config kubeadm --config`.'
trouble '`… reaches the API at …, which leaves`' 'Point that client at https://api.shop.example:8443, and restart it. To let the plan do that for all clients, write the endpoint as `target.controlPlaneEndpoint` under `kubeadm`; with an external etcd, write that control plane as `source.joinAddress` instead.'
trouble '`cluster-info names …`' 'New nodes would be sent there. Correct it with `kubectl -n kube-public edit configmap cluster-info`.'
trouble 'etcdctl is missing, or does not run' 'Put etcdctl and etcdutl of the running etcd release into /opt/replank/bin on every control plane, old and new. `cluster.etcd.binaryDirectory` names another directory.'
}

# From here on all step.sh are alike. Without arguments, this file prints its commands for people to copy. `step.sh run.2` runs the second command
# of `run` on this machine. A batch takes the name of the machine as well: `step.sh run.2 worker-7`.

machines() {
  local row
  while read -r -a row; do
    if [ "${row[0]}" = "$machine" ]; then name=${row[0]} address=${row[1]} ssh=${row[2]}; fi
  done
  if [ -z "$name" ]; then echo "stop: this step is about one of several machines: add its name, not '$machine'" >&2; exit 64; fi
}

# Puts the words of the machine in the place of «…»; a text of a step with one machine has none.
fill() {
  filled=$1
  if [ -n "$name" ]; then
    filled=${filled//«name»/"$name"}
    filled=${filled//«address»/"$address"}
    filled=${filled//«ssh»/"$ssh"}
  fi
}

say() { local label=$1; shift; case $what in list) printf '%s' "$label"; printf '\t%s' "$@"; echo ;; esac; }
title() { fill "$1"; say title "$filled"; if [ "$what" = show ]; then printf '# %s\n' "$filled"; fi; }
asks() { fill "$1"; say asks "$filled"; }
trouble() { fill "$1"; local symptom=$filled; fill "$2"; say trouble "$symptom" "$filled"; }
reach() { fill "$1"; local who=$filled; fill "$2"; login[$who]="$filled $3"; }
precondition() { one preconditions "$@"; }
run() { one run "$@"; }
verify() { one verify "$@"; }
rollback() { one rollback "$@"; }

one() {
  local part=$1 text filled on='' expect='' within='' every='' note=''
  shift
  local "$@"
  count[$part]=$((${count[$part]:-0} + 1))
  local id=$part.${count[$part]}
  case $what in list | show | "$id") ;; *) return ;; esac
  fill "$on"; on=$filled
  fill "$note"; note=$filled
  fill "$expect"; expect=$filled
  if [ "$what" = list ]; then printf 'command\t%s\t%s\t%s\t%s\t%s\n' "$id" "$on" "${login[$on]:--}" "$within" "$note"; return; fi
  # Only what is wanted is read: bash takes its time, byte by byte.
  IFS= read -r -d '' text
  fill "${text%$'\n'}"; text=$filled
  case $what in
    show)
      printf '\n# %s on %s%s\n' "$id" "$on" "${note:+: $note}"
      printf '# must succeed within %s s%s%s\n' "$within" "${every:+; until then repeat it every $every s}" "${expect:+, and print a line that matches: $expect}"
      printf '(\n%s\n)\n' "$text"
      ;;
    *) here; exit ;;
  esac
}

# Runs `text` on this machine until it succeeds or its time is over. What it prints is passed on as it comes, from files: a service that it leaves
# behind may keep its output open.
here() {
  local files child='' guard='' relay status reason
  files=$(mktemp -d) || exit 1
  trap 'kill $guard 2> /dev/null; rm -rf "$files"' EXIT
  trap 'trap "" TERM; kill $child 2> /dev/null; wait $child 2> /dev/null; echo "ended, because the connection or run.sh has ended" >&2; exit 143' TERM HUP INT
  if [ "$on" != workstation ] && [ -w /run ] && type -P flock > /dev/null; then
    exec 9> "/run/replank.$migration.lock"
    flock -w 10 9 || { echo 'stop: a command of a plan still runs on this machine, from a try whose connection was lost: wait until it has ended' >&2; exit 75; }
  fi
  # The end of the input means that nobody waits for this command any more.
  if [ -n "$attached" ]; then
    { while read -r || [ "$?" -gt 128 ]; do :; done <&5; kill "$$"; } > /dev/null 2>&1 9>&- &
    guard=$!
  fi
  # A login by ssh or sudo may lack what the shell of root has.
  if [ "$on" != workstation ]; then export PATH="$PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/sbin"; fi
  SECONDS=0
  while :; do
    : > "$files/out"
    : > "$files/err"
    exec 3< "$files/out" 4< "$files/err"
    timeout -k 10 "$((within > SECONDS ? within - SECONDS : 1))" bash -c "$text" > "$files/out" 2> "$files/err" < /dev/null 3<&- 4<&- 5<&- 9>&- &
    child=$!
    while sleep 0.5 > /dev/null 2>&1 && kill -0 "$child" 2> /dev/null; do
      cat <&3
      cat <&4 >&2
    done 5<&- 9>&- &
    relay=$!
    wait "$child"
    status=$?
    { kill -KILL "$relay"; wait "$relay"; } 2> /dev/null
    child=''
    if [ -s "$files/out" ]; then cat <&3; fi
    if [ -s "$files/err" ]; then cat <&4 >&2; fi
    if [ "$status" -eq 0 ]; then
      if [ -z "$expect" ] || grep -Eq -- "$expect" "$files/out"; then exit 0; fi
      reason="no line of its output matches: $expect"
      status=1
    elif [ "$status" -eq 124 ] || [ "$status" -eq 137 ]; then
      reason="it did not end within $within s"
    else
      reason="it exited with $status"
    fi
    if [ -z "$every" ] || [ "$((SECONDS + every))" -ge "$within" ]; then break; fi
    sleep "$every" > /dev/null 2>&1 9>&- &
    child=$!
    wait "$child"
  done
  echo "failed: $reason" >&2
  exit "$status"
}

main() {
  set -uo pipefail
  # bash ends every `read` after TMOUT seconds, and hardened systems export it.
  unset TMOUT 2> /dev/null
  local -A count=() login=()
  local name='' address='' ssh='' filled='' attached='' what machine
  if [ "${1:-}" = attached ]; then attached=yes; shift; exec 5<&0; fi
  what=${1:-show} machine=${2:-}
  # An unknown word, such as --dry-run, could be meant to prevent the command.
  if [ "$#" -gt 2 ] || [[ $machine == -* ]]; then echo "stop: expected a command and at most the name of a machine, found: $*" >&2; exit 64; fi
  commands
  case $what in
    list | show) ;;
    *) echo "stop: this step has no command $what" >&2; exit 64 ;;
  esac
}

# The last line: a file that arrived in part does nothing.
main "$@"; exit
