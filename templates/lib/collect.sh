# shellcheck shell=bash
# What collect.sh may save; collect-cluster.sh and collect-machine.sh read it.
# The flags of Kubernetes, k3s and etcd are a known set, so those with a secret are hidden by name. A team may
# define any variable of Ansible, so a value in YAML is saved only if its key is known, or its form cannot be a secret.

# collect_hide_named_secrets: filters YAML, flags or messages by the names and forms of secrets. compiler/import/secrets.rs has the same names.
collect_hide_named_secrets() {
  awk '
    function hide(text, pattern,   done, head, value) {
      while (match(tolower(text), pattern)) {
        head = substr(text, 1, RSTART + RLENGTH - 1); text = substr(text, RSTART + RLENGTH); done = done head
        if (!match(text, /^("([^"\\]|\\.)*"|\047([^\047]|\047\047)*\047)/)) match(text, done ~ /[{][^}]*$/ ? "^[^,}]*" : "^.*")
        value = tolower(substr(text, 1, RLENGTH))
        if (head ~ /initial-cluster-token=$/ || value ~ /^["\047]?(true|false|yes|no)["\047]?( +#.*)?$/ || value ~ /^(""|\047\047)$/) continue
        if (value ~ /^["\047][{][{].*[}][}]["\047]$/ && value !~ /default[(]/) continue
        done = done (head ~ /:$/ ? " " : "") "<secret>"; text = substr(text, RLENGTH + 1); hidden = indent
      }
      return done text
    }
    BEGIN { names = "((password|passwd|secret|token)(_[a-z0-9_]*)?|pass|pwd|credentials|psk|_key|secret-key|access-key|_auth|vpn-auth)[\"\047]?" }
    { indent = match($0, /[^ -]/) }
    hidden && (!indent || indent > hidden) || /^ *#/ { next }
    /-----BEGIN .*PRIVATE KEY/, /-----END / { if (sub(/-----BEGIN .*/, "<secret>")) print; next }
    { hidden = 0; gsub(/:\/\/[^\/ ]*:[^\/ ]*@/, "://<secret>@") }
    { print hide($0, is_named ? "value: +" : names "(: +|:$|=)"); is_named = tolower($0) ~ "^ *(- )?name: .*" names "$" }'
}

# collect_known_keys value|tree: prints a pattern for the keys whose value, or whose whole content, has no secret (kubespray,
# roles/kubespray_defaults and inventory/sample; kubeadm's ClusterConfiguration).
collect_known_keys() {
  local programs='kube|kubelet|kubeadm|kubectl|etcd|calico|cilium|flannel|multus|metallb|containerd|container|docker|crio?|cni|runc|(core|nodelocal)?dns'
  local kinds='dir|path|file|name|domain|plugin|mode|manager|type|driver|tool|interface|iface|address(es)?|subnets?|cidr|servers|behavior|strategy|backend'
  if [ "$1" = tree ]; then
    echo '^(apiServer|controllerManager|scheduler|etcd|dns|networking|featureGates|node_labels|node_taints|eviction_hard.*|loadbalancer_apiserver|downloads|'\
'(kube_kubeadm_[a-z]*|kubelet_config)_extra_args|(apiserver|controller_manager|scheduler)_extra_volumes|containerd_(runc|additional)_runtimes?)$'
    return
  fi
  programs+='|nginx|haproxy|pod|local|image|cluster|resolvconf|upstream|loadbalancer|apiserver|supplementary|ntp|audit|bin|system|host|download|helm'
  kinds+='|errors|gates|plugins|reserved|arch|timezone|policy|method|keys|ranges?|registries|mirrors|scheduler|suites|provider|operation|cgroups|apparmor'
  echo "^(($programs)_(.*_)?($kinds)|.*_(version|image_repo|image_tag|download_url|repo|repo_base_url)|(https?_|no_|additional_no_)?proxy|.*_registry_host"\
'|(access_)?ip6?|ansible_(ssh_)?(host|port|user|private_key_file)|ansible_(connection|become_(user|method)|python_interpreter)|searchdomains|nameservers'\
'|name|user|host|prefix|server|capabilities|apiVersion|kind|clusterName|kubernetesVersion|controlPlaneEndpoint|certificatesDir|imageRepository'\
'|encryptionAlgorithm)$'
}

# collect_hide_unknown_values: filters YAML in block and flow style. Comments are dropped. Lines of `name=value` pass.
collect_hide_unknown_values() {
  value_keys=$(collect_known_keys value) tree_keys=$(collect_known_keys tree) awk '
    function is_harmless(text) {
      gsub(/^["\047]|["\047]$/, "", text); gsub(/lookup[(]\047env\047, *\047[A-Za-z_]*\047[)]/, "", text)
      if (length(text) < 4 || tolower(text) ~ /^(true|false|null|none|always|never)$/ || text ~ /^[{][{][^"\047{}]*[}][}]$/) return 1
      return text ~ /^[0-9][0-9]?[0-9]?[0-9]?[0-9]?(([.][0-9]+)*([:\/][0-9]+)?|[kKMGT]i?|%|([hms][0-9]*)+)$/ || length(text) < 9 && text ~ /^[0-9]+[hms]/
    }
    function is_known(text,   i, found) {
      for (i = 1; i <= keys; i++) if (key[i] == "extraEnvs" && key[keys] == "value") return 0; else if (key[i] ~ ENVIRON["tree_keys"]) found = 1
      return (found || key[keys] ~ ENVIRON["value_keys"]) && text !~ /:\/\/.*[?]/
    }
    function take(count) { token = substr(rest, 1, count); rest = substr(rest, count + 1); return token }
    function read_key(column) {
      if (!flow) while (keys && indent[keys] >= column) keys--; else keys = outer[flow]
      key[++keys] = token; gsub(/["\047]|[ ]+$/, "", key[keys]); indent[keys] = column; owner = column; line = line token; line = line take(1)
    }
    function read_value(   is_block, is_open) {
      is_block = token ~ /^[|>]/; is_open = token ~ /^["\047]/ && token !~ /.["\047] *$/
      is_shown = is_known(token) || !is_block && !is_open && is_harmless(token)
      line = line (is_shown ? token : "<secret>")
      if (!flow) { continued = owner; shows_more = is_known(token) }
    }
    { sub(/\r$/, ""); column = match($0, /[^ ]/) }
    continued && (!column || column > continued) {
      if (shows_more) print; else if (is_shown && column) { print substr($0, 1, column - 1) "<secret>"; is_shown = 0 }
      next
    }
    { continued = 0; line = ""; rest = $0 }
    /^ *#/ { next }
    /^[A-Za-z0-9._-]+=/ || /^(---|[.][.][.]) *$/ { print; next }
    !flow && /^ *-( |$)/ { while (keys && indent[keys] > column) keys-- }
    {
      while (rest != "" && rest !~ /^ +#/) {
        column = length($0) - length(rest) + 1
        if (!flow && rest ~ /^-( |$)/) { owner = column; line = line take(1) }
        else if (match(rest, /^([ \t]+|[&*!][A-Za-z_-]*( |$))/) || flow && match(rest, /^,/)) line = line take(RLENGTH)
        else if (rest ~ /^[[{]/) { outer[++flow] = keys; line = line take(1) }
        else if (flow && rest ~ /^[]}]/) { keys = outer[flow--]; line = line take(1) }
        else {
          if (match(rest, /^("([^"\\]|\\.)*"|\047([^\047]|\047\047)*\047)/)) take(RLENGTH)
          else take(rest !~ /^["\047]/ && match(rest, flow ? "[],}]|:( |$)| #" : ":( |$)| #") && RSTART > 1 ? RSTART - 1 : length(rest))
          if (rest ~ /^:/ && (flow || line !~ /: +$/)) read_key(column); else { if (!flow && rest ~ /^:/) { token = token rest; rest = "" } read_value() }
        }
      }
      print line
    }'
}

# collect_hide_secrets: filters YAML, or lines of `name=value`.
collect_hide_secrets() { collect_hide_unknown_values | collect_hide_named_secrets; }
