# shellcheck shell=bash
# Checks and runs ocboot. DIRECTORY is where it is unpacked, on the workstation or on a server; the functions with that argument run there.

# ocboot_assert_release DIRECTORY TOKEN: ocboot is unpacked, and is the one that installed the cluster.
ocboot_assert_release() {
  [ -x "$1/ocboot.sh" ] || fail "the program $1/ocboot.sh" 'none'
  assert_files "$1/run.py"
  grep -qF "\"$PLAN_K3S_VERSION\"" "$1/lib/k3s.py" || fail "an ocboot that installs k3s $PLAN_K3S_VERSION" "another version in $1/lib/k3s.py"
  grep -qF "\"$2\"" "$1/lib/ocboot.py" || fail 'an ocboot that writes the known token into every unit' "another token in $1/lib/ocboot.py"
}

# ocboot_assert_logins NAMES: connects as ocboot will: from the machine and user that run it, to the address of each node, without a password.
ocboot_assert_logins() {
  local name address login port
  for name in ${1//,/ }; do
    read -r address login port <<< "${PLAN_MACHINES[$name]}"
    timeout 30 ssh -n -o BatchMode=yes -o ConnectTimeout=10 -p "$port" "${login%@*}@$address" true ||
      fail "an ssh login without a password on $name (${login%@*}@$address, port $port)" 'the error above'
  done
}

# ocboot_enable_ipip DIRECTORY: prints the value for that setting: `true` where Calico distributes the routes of pods by BGP (with IPIP, or without a
# tunnel), `false` where it uses VXLAN. ocboot does not change the IP pools, which show that, but rewrites the other settings of Calico from a template.
# Up to master-v3.11.11-3, the template is made for BGP; later ones disable the BGP mesh; from master-v4.0.3-0 and v4.0.3-20260527.0 on, it follows
# `enable_ipip`. Fails if this ocboot would change the routing.
ocboot_enable_ipip() {
  local pools ipip template=$1/onecloud/roles/primary-master-node/setup_k3s/templates/calico.yaml.j2
  pools=$(onecloud_kube get ippools.crd.projectcalico.org --no-headers -o custom-columns=CIDR:.spec.cidr,VXLAN:.spec.vxlanMode,DISABLED:.spec.disabled)
  ipip=$(awk 'NF == 0 || $1 ~ /:/ || $3 == "true" { next } { print ($2 == "Always" || $2 == "CrossSubnet") ? "false" : "true" }' <<< "$pools" | sort -u)
  [ "$ipip" = true ] || [ "$ipip" = false ] || fail 'IP pools that all use IPIP, or all use VXLAN' "${pools:-none}"
  if grep -q 'calico_backend: .* is defined' "$template"; then echo "$ipip"; return; fi
  if grep -q 'nodeToNodeMeshEnabled: false' "$template"; then
    [ "$ipip" = false ] || fail 'an ocboot that keeps the BGP mesh of Calico' 'one that disables it' "write nodeToNodeMeshEnabled: true everywhere in $template"
  else
    [ "$ipip" = true ] || fail 'an ocboot that keeps VXLAN' 'one that configures Calico for IPIP' 'use the release of the last upgrade of the cluster'
  fi
  echo "$ipip"
}

# ocboot_assert_keeps_routes DIRECTORY
ocboot_assert_keeps_routes() { local ipip; ipip=$(ocboot_enable_ipip "$1"); echo "routes of pods by BGP: $ipip"; }

# ocboot_assert_keeps_password DIRECTORY PASSWORD: ocboot writes the password into the OnecloudCluster without quotes up to master-v3.11.10-0, and
# later in double quotes, without escaping it. Without quotes, YAML reads some texts as a structure, a comment, a number or a boolean.
ocboot_assert_keeps_password() {
  local broken='["\\]' template=$1/onecloud/roles/primary-master-node/setup_cloud/templates/onecloud-manifests.yaml.j2
  case $2 in '' | *[[:cntrl:]]*) fail 'a database password of one line' 'an empty one, or control characters' ;; esac
  if ! grep -q ' password: "' "$template"; then
    broken='^[][{},#&*!|>%@`"'"'"']|^[-?:]( |$)|: |:$| #|^ | $|^[-+]?[0-9.][0-9_.:]*(e[-+]?[0-9]+)?$|^0[xo][0-9a-f_]+$|^(~|null|true|false|yes|no|on|off|y|n)$'
  fi
  if grep -qiE -e "$broken" <<< "$2"; then
    fail 'a database password that ocboot writes unchanged' "one that $template does not quote correctly" \
      'give the database user a password of letters and digits first, or change that line'
  fi
}

# ocboot_copy_configuration DIRECTORY: on the workstation, if ocboot runs there.
ocboot_copy_configuration() { install -m 0600 "steps/$PLAN_STEP/ocboot.yaml" "$1/replank.yaml"; }

# ocboot_send_password NAME DIRECTORY VARIABLE: on the workstation, from its environment.
ocboot_send_password() { onecloud_assert_password "$3"; install_text "$1" "$2/replank.password" "${!3}"; }

# ocboot_fill_configuration PASSWORD IPIP: a filter that replaces the two markers. In single quotes, YAML only needs each single quote doubled.
ocboot_fill_configuration() {
  local line quote="'"
  while IFS= read -r line; do
    case $line in
      *'db_password: REPLANK_DATABASE_PASSWORD') line=${line%REPLANK_*}$quote${1//$quote/$quote$quote}$quote ;;
      *'enable_ipip: REPLANK_ENABLE_IPIP') line=${line%REPLANK_*}$2 ;;
      *REPLANK_DATABASE_PASSWORD* | *REPLANK_ENABLE_IPIP*) fail 'each marker of replank.yaml after its key' 'one in another place' ;;
    esac
    printf '%s\n' "$line"
  done
}

# ocboot_remove_passwords PRIMARY: in the directory of ocboot. It writes the password into its inventory (lib/ocboot.py), which is in that directory,
# or up to master-v3.11.8-1 in /tmp of its container, which belongs to root and stays after the run. It also writes it into a world-readable manifest
# on its primary (role setup_cloud).
ocboot_remove_passwords() {
  local buildah=(buildah)
  rm -f replank-with-password.yaml replank.password host_inventory.yml /tmp/host_inventory.yml
  [ "$(id -u)" = 0 ] || buildah=(sudo -n buildah)
  if command -v buildah > /dev/null && "${buildah[@]}" inspect buildah-ocboot > /dev/null 2>&1; then "${buildah[@]}" rm buildah-ocboot > /dev/null; fi
  (on_machine "$1" rm -f /tmp/onecloud-manifests.yaml) || echo "/tmp/onecloud-manifests.yaml on $1 may contain the database password: delete it" >&2
}

# ocboot_run DIRECTORY STACK PRIMARY PASSWORD_SOURCE: the password is on no command line, and on disk only during the run. ocboot cannot prompt.
ocboot_run() {
  local password ipip
  umask 077
  cd "$1" || fail "the directory $1" 'none'
  exec 9> replank.lock
  flock -n 9 || fail "no other run of ocboot in $1" 'a lock on replank.lock'
  OCBOOT_PRIMARY=$3
  trap 'ocboot_remove_passwords "$OCBOOT_PRIMARY"' EXIT
  trap 'exit 1' HUP INT TERM
  password=$(onecloud_password "$4")
  ocboot_assert_keeps_password "$1" "$password"
  ipip=$(ocboot_enable_ipip "$1")
  ocboot_fill_configuration "$password" "$ipip" < replank.yaml > replank-with-password.yaml
  timeout --kill-after=60 5400 ./ocboot.sh run.py "$2" replank-with-password.yaml < /dev/null 9>&- || fail 'ocboot to succeed' "exit status $?"
}

# ocboot_assert_no_password: on the primary.
ocboot_assert_no_password() {
  [ ! -e /tmp/onecloud-manifests.yaml ] || fail 'no copy of the database password' /tmp/onecloud-manifests.yaml 'delete that file'
}

# ocboot_assert_servers NAMES [JOINING]: on the workstation. The control planes are exactly these, and Ready; JOINING exists after an earlier attempt.
# ocboot waits until the number of nodes with the label, including dead ones, is that of the servers in its configuration.
ocboot_assert_servers() {
  local nodes found columns='NAME:.metadata.name,READY:.status.conditions[?(@.type=="Ready")].status'
  nodes=$(kube get nodes -l node-role.kubernetes.io/control-plane=true --no-headers -o "custom-columns=$columns" | awk -v name="${2:-}" '$1 != name')
  assert_same_lines 'the control plane nodes' "${1//,/$'\n'}" "$(awk '{ print $1 }' <<< "$nodes")"
  found=$(awk '$2 != "True" { print $1 }' <<< "$nodes")
  [ -z "$found" ] || fail 'all control plane nodes to be Ready' "$found not Ready"
}

# ocboot_assert_networks NAMES PODS SERVICES DOMAIN: on the workstation. At each start, k3s writes the options from its command line and its
# configuration to its Node object, as a list in JSON (k3s, pkg/nodeconfig). Options with their default value are not in it.
ocboot_assert_networks() {
  local name words setting option default expected found
  for name in ${1//,/ }; do
    words=$(kube get node "$name" -o jsonpath='{.metadata.annotations.k3s\.io/node-args}')
    [[ $words == '["server"'* ]] || fail "the options of a server in the annotation k3s.io/node-args of $name" 'none'
    words=${words%'"]'}
    words=${words//'","'/$'\n'}
    for setting in "cluster-cidr 10.42.0.0/16 $2" "service-cidr 10.43.0.0/16 $3" "cluster-domain cluster.local $4"; do
      read -r option default expected <<< "$setting"
      found=$(awk -v option="--$option" -v value="$default" 'last == option { value = $0 } { last = $0 } END { print value }' <<< "$words")
      [ "$found" = "$expected" ] || fail "$name to run with --$option $expected" "$found"
    done
  done
}

# ocboot_assert_labels NAMES [no-]controller,[no-]host: on the workstation. The services of Cloudpods select nodes by these two labels.
ocboot_assert_labels() {
  local name found labels='.metadata.labels.onecloud\.yunion\.io'
  for name in ${1//,/ }; do
    found=$(kube get node "$name" --no-headers -o "custom-columns=CONTROLLER:$labels/controller,HOST:$labels/host" |
      awk '{ print ($1 == "enable" ? "" : "no-") "controller," ($2 == "enable" ? "" : "no-") "host" }')
    [ "$found" = "$2" ] || fail "the labels $2 on $name" "$found" 'see asController and asHost in the spec'
  done
}

# ocboot_assert_node NAME LABELS: on the workstation. The new server has the release of the others, is an etcd member, and has the labels.
ocboot_assert_node() {
  local found
  found=$(kube get node "$1" -o jsonpath='{.status.nodeInfo.kubeletVersion}')
  [ "$found" = "$PLAN_K3S_VERSION" ] || fail "k3s $PLAN_K3S_VERSION on $1" "$found"
  k3s_assert_etcd_label "$1"
  ocboot_assert_labels "$1" "$2"
}

# ocboot_delete_node NAME: on the workstation, in the rollback. The next attempt records the state of the cluster again.
ocboot_delete_node() { rm -f "$(record_file idle)"; node_delete_with_password "$1"; }
