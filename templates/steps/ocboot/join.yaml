# Adds a server by a run of ocboot, whose configuration lists all servers.
title: {en: "Add {{ here.name }} as a server with ocboot", zh: "用 ocboot 将 {{ here.name }} 作为 server 加入"}
why:
  en: "ocboot gets a list of every server that responds and of {{ here.name }}, and of no other machine: it waits until there are exactly {{ joined.count }} control planes. {{ primary.name }} is its primary and keeps its data. From its first start, {{ here.name }} is an etcd member and a candidate for the virtual IP."
  zh: "ocboot 会得到一份清单，恰好包含所有有响应的 server 与 {{ here.name }}：它会一直等到控制平面节点恰为 {{ joined.count }} 个。{{ primary.name }} 是它的 primary，保留已有数据。{{ here.name }} 自首次启动起就是 etcd 成员，也是虚拟 IP 的候选节点。"
risk:
  en: |
    ocboot changes more than the new server:

    - **Configuration.** On every server that stays, it rewrites the unit of k3s, its environment file, config.yaml and the keepalived pod. On {{ primary.name }}, it also rewrites the manifests by which k3s deploys Calico and Traefik, so that Calico restarts on every node. Manual changes to these files are lost; this step backs up each file first.
    - **k3s is not restarted.** The new unit takes effect at the next restart. On {{ primary.name }}, it contains `--cluster-init`, which k3s ignores as long as its data exists.
    - **Virtual IP and Cloudpods.** While ocboot runs, the virtual IP moves to {{ primary.name }}, and the OnecloudCluster and its operator are applied again.
    - **Firewall.** On every server, including those that stay, and on all at the same time, it deletes all iptables rules, makes the empty rule set permanent, and disables firewalld. The host's own firewall is gone. Pods and Services are unreachable for moments, until kube-proxy and Calico have written their rules again.
    - **Operating system.** It disables swap, also in /etc/fstab, and SELinux, and may lock /etc/resolv.conf. It may install another kernel and set huge pages on the kernel's command line: both take effect at the next reboot.

    What was there before is kept on each server, next to the backups.
  zh: |
    ocboot 改动的不只是新加入的 server：

    - **配置。** 它会在每台保留的 server 上重写 k3s 的 unit、环境文件、config.yaml 以及 keepalived 的 Pod；在 {{ primary.name }} 上还会重写 k3s 用于部署 Calico 与 Traefik 的清单，因此所有节点上的 Calico 都会重启。对这些文件的手工改动会丢失，因此本步骤先逐一备份。
    - **k3s 不会重启。** 新的 unit 在下次重启时才生效。{{ primary.name }} 的 unit 会带有 `--cluster-init`，只要数据仍在，k3s 就会忽略它。
    - **虚拟 IP 与 Cloudpods。** 运行期间虚拟 IP 会漂移到 {{ primary.name }}，OnecloudCluster 及其 operator 会被重新应用。
    - **防火墙。** 在每台 server 上（包括保留的，且同时进行），它会清空全部 iptables 规则，并把清空后的状态持久化，同时停用 firewalld：主机自身的防火墙随之失效。在 kube-proxy 与 Calico 重写规则之前，Pod 与 Service 会短暂不可达。
    - **操作系统。** 它会关闭 swap（包括 /etc/fstab 中的）与 SELinux，可能锁定 /etc/resolv.conf，还可能安装其他内核、在内核命令行设置大页（均在下次重启时生效）。

    原有内容与备份一起保存在每台 server 上。
preconditions:
  - note: {en: "The control planes of the cluster are exactly those that ocboot is configured with, and all are Ready", zh: "集群的控制平面节点与 ocboot 配置中的完全一致，且全部就绪（Ready）"}
    on: workstation
    shell: |
      set -euo pipefail
      # Every node with this label counts, a dead one as well: ocboot waits for the number of those that it is told of.
      nodes=$({{ api.kubectl }} get nodes -l node-role.kubernetes.io/control-plane=true --no-headers -o custom-columns=NAME:.metadata.name,READY:'.status.conditions[?(@.type=="Ready")].status')
      awk -v expected='{% for m in survivors %} {{ m.name }}{% endfor %}' -v newcomer='{{ here.name }}' '
        BEGIN { n = split(expected, list, " "); for (i in list) missing[list[i]] = 1 }
        $1 == newcomer { print "this step was begun before"; next }
        !($1 in missing) { bad = 1; print $1 " is a control plane, and ocboot would not be told of it: delete its node first"; next }
        $2 != "True" { bad = 1; print $1 " is not ready" }
        { delete missing[$1] }
        END { for (name in missing) { bad = 1; print name " is no control plane" } exit bad }' <<< "$nodes"
      {% for name in gone %}
      [ -z "$({{ api.kubectl }} get node '{{ name }}' --ignore-not-found -o name)" ] || { echo 'the node of {{ name }}, which has failed, is still there' >&2; exit 1; }
      {% endfor %}
      echo 'the servers are those that ocboot is told of'
    expect: the servers are those that ocboot is told of
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "All other etcd members are voters and respond, and no failed member is registered", zh: "其余 etcd 成员均为投票成员且响应正常，已注册的成员中没有已故障的"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ shell.settled_besides(etcd.voters, joiner) }}
      etcdctl endpoint health
    expect: "{{ etcd.voters.count }} other members, all voting and started"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - each: listed
    note: {en: "{{ item.name }} meets the requirements of ocboot", zh: "{{ item.name }} 满足 ocboot 的要求"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ cloud.fit() }}
      echo 'fit for ocboot'
    expect: fit for ocboot
    timeoutSeconds: 60
  - each: survivors
    note: {en: "{{ item.name }} has the token that ocboot writes into every unit", zh: "{{ item.name }} 的 token 与 ocboot 写入每个 unit 的一致"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      # Compared, and never shown. The whole form begins with K10 and a hash; what follows `server:` is the password.
      token=$(cat {{ k3s.server_token }})
      case $token in K10*:server:*) token=${token#*:server:} ;; esac
      [ "$token" = '{{ ocboot.token }}' ] || { echo 'the token of the cluster is another one: ocboot has a token of its own, and no key for it' >&2; exit 1; }
      echo 'the token is the one that ocboot writes'
    expect: the token is the one that ocboot writes
    timeoutSeconds: 60
  - note: {en: "The servers that stay run with the networks that ocboot will configure", zh: "保留的 server 使用的网络配置与 ocboot 将写入的一致"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ cloud.ran_with(api.kubectl) }}
      for name in{% for m in survivors %} {{ m.name }}{% endfor %}; do
        started_with
        while read -r option otherwise expected; do
          found=$(ran_with "$option" "$otherwise")
          [ "$found" = "$expected" ] || { echo "$name runs with --$option $found, the spec says $expected" >&2; exit 1; }
        done <<'OPTIONS'
      cluster-cidr 10.42.0.0/16 {{ ocboot.pods }}
      service-cidr 10.43.0.0/16 {{ ocboot.services }}
      cluster-domain cluster.local {{ ocboot.domain }}
      OPTIONS
      done
      echo 'the networks stay as they are'
    expect: the networks stay as they are
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Their nodes have the labels that ocboot will set", zh: "其节点标签与 ocboot 将设置的一致"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ cloud.labelled(api.kubectl) }}
      for name in{% for m in survivors %} {{ m.name }}{% endfor %}; do
        found=$(labelled "$name")
        [ "$found" = '{{ cloud.labels(ocboot) }}' ] || { echo "$name is $found by its labels, the spec says {{ cloud.labels(ocboot) }}: see asController and asHost" >&2; exit 1; }
      done
      echo 'the labels stay as they are'
    expect: the labels stay as they are
    timeoutSeconds: 120
    retryEverySeconds: 5
  - each: bridged
    note: {en: "{{ item.machine.name }} has its address on {{ item.interface }}, or on the bridge of that interface", zh: "{{ item.machine.name }} 的地址在 {{ item.interface }} 或该网卡所在的网桥上"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ cloud.holds(item.machine, item.interface) }}
      # What the host's service was set up with.
      if [ -e /etc/yunion/host.conf ]; then
        awk -v own='{{ item.interface }}/br0/{{ item.machine.address }}' '
          $1 == "-" { network = $2; gsub(/["\047]/, "", network); if (network == own || index(network, own "/") == 1) found = 1 }
          END { exit !found }' /etc/yunion/host.conf || { echo '/etc/yunion/host.conf has no network {{ item.interface }}/br0/{{ item.machine.address }}' >&2; exit 1; }
      fi
      echo 'the interface is right'
    expect: the interface is right
    timeoutSeconds: 60
  - note: {en: "The clocks of all machines agree", zh: "各机器时钟一致"}
    on: workstation
    shell: |
      set -euo pipefail
      while read -r name reach; do
        theirs=$($reach 'date +%s') || { echo "$name does not answer" >&2; exit 1; }
        skew=$(( theirs - $(date +%s) ))
        [ "${skew#-}" -le 2 ] || { echo "the clock of $name is off by $skew s" >&2; exit 1; }
      done <<'MACHINES'
      {% for m in listed %}
      {{ m.name }} {{ m.ssh | replace('ssh ', 'ssh -n ') }}
      {% endfor %}
      MACHINES
      echo 'the clocks agree'
    expect: the clocks agree
    timeoutSeconds: 120
  - note: {en: "ocboot {{ ocboot.release }} is unpacked, installs {{ k3s.version }}, and can reach every machine", zh: "ocboot {{ ocboot.release }} 已解压，将安装 {{ k3s.version }}，且可连接每台机器"}
    on: "{{ site.on }}"
    shell: |
      set -euo pipefail
      {% if site.machine %}
      {{ shell.here(site.machine) }}
      {% endif %}
      {{ cloud.unpacked(ocboot, k3s) }}
      {{ cloud.reaches(listed) }}
      echo 'ocboot is there, and reaches all'
    expect: ocboot is there, and reaches all
    timeoutSeconds: 300
  - note: {en: "The OnecloudCluster and its database match what ocboot will apply", zh: "OnecloudCluster 及其数据库与 ocboot 将应用的内容一致"}
    on: "{{ site.on }}"
    shell: |
      set -euo pipefail
      {{ cloud.cloud(site.kubectl) }}
      {{ cloud.same('version', ocboot.onecloud_version, 'its version') }}
      {{ cloud.same('productVersion', ocboot.product_version, 'its product') }}
      {{ cloud.same('imageRepository', ocboot.image_repository, 'its image repository') }}
      {{ cloud.same('mysql.host', ocboot.database_host, 'the host of its database') }}
      {{ cloud.same('mysql.port', ocboot.database_port, 'the port of its database') }}
      {{ cloud.same('mysql.username', ocboot.database_user, 'the user of its database') }}
      {{ cloud.same('region', ocboot.region, 'its region') }}
      {{ cloud.same('zone', ocboot.zone, 'its zone') }}
      {{ cloud.same('loadBalancerEndpoint', virtual_ip.address, 'the address of its API') }}
      [ "$(cloud '{.spec.onecloudServiceOperator.disable}')" = true ] || { echo 'its service operator is on, and ocboot would turn it off' >&2; exit 1; }
      edition=$(cloud '{.metadata.annotations.onecloud\.yunion\.io/edition}')
      [ "${edition:-ce}" = ce ] || { echo "its edition is $edition, and ocboot would mark it as ce" >&2; exit 1; }
      # What was applied last and is not applied again is taken away. The text holds the password.
      applied=$(cloud '{.metadata.annotations.kubectl\.kubernetes\.io/last-applied-configuration}')
      for field in clickhouse useHyperImage ipv6Cluster; do
        case $applied in *"\"$field\":"*) echo "ocboot would take $field away from it" >&2; exit 1 ;; esac
      done
      {% if ocboot.minio %}
      [ "$(cloud '{.spec.glance.switchToS3}')" = true ] || { echo 'its images are not in MinIO, and ocboot would have them there' >&2; exit 1; }
      {% endif %}
      minio=$(cloud '{.spec.minio.enable}')
      [ "${minio:-false}" = {{ 'true' if ocboot.minio else 'false' }} ] || { echo "minio.enable is ${minio:-false}, the spec says {{ 'true' if ocboot.minio else 'false' }}" >&2; exit 1; }
      {% if ocboot.password_variable %}
      {% if not site.machine %}
      password=${ {{- ocboot.password_variable -}} :?the password of the database is expected in this variable}
      {% endif %}
      {% else %}
      password=$(cat '{{ ocboot.password_file }}')
      {% endif %}
      {% if not (ocboot.password_variable and site.machine) %}
      # Compared, and never shown.
      [ "$(cloud '{.spec.mysql.password}')" = "$password" ] || { echo 'the password of the database is another one' >&2; exit 1; }
      {% endif %}
      timeout 5 bash -c ': </dev/tcp/{{ ocboot.database_host }}/{{ ocboot.database_port }}' || { echo 'the database at {{ ocboot.database_host }}:{{ ocboot.database_port }} is not reached' >&2; exit 1; }
      echo 'the OnecloudCluster stays as it is'
    expect: the OnecloudCluster stays as it is
    timeoutSeconds: 180
    retryEverySeconds: 5
  - note: {en: "Resource management is set as ocboot will set it, which depends on the operating system of {{ primary.name }}", zh: "资源管理开关与 ocboot 将设置的一致（取决于 {{ primary.name }} 的操作系统）"}
    on: "{{ primary.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(primary) }}
      {{ cloud.cloud('/usr/local/bin/k3s kubectl --request-timeout=20s') }}
      # On Kylin ocboot turns it off.
      expected=false
      if grep -qiE '^ID=.*kylin' /etc/os-release; then expected=true; fi
      found=$(cloud '{.spec.disableResourceManagement}')
      [ "${found:-false}" = "$expected" ] || { echo "disableResourceManagement is ${found:-false}, and ocboot would write $expected" >&2; exit 1; }
      echo 'it stays as it is'
    expect: it stays as it is
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - each: survivors
    note: {en: "{{ item.name }}: back up what ocboot overwrites{% if item.is_primary %}; the virtual IP moves here as well{% endif %}", zh: "{{ item.name }}：备份 ocboot 将覆盖的内容{% if item.is_primary %}；虚拟 IP 也会漂移到此处{% endif %}"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      install -d -m 0700 /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
      host=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.host
      # A second run must not keep what the first has overwritten.
      if [ -e "$archive" ]; then tar -tzf "$archive" > /dev/null; echo 'kept before'; exit 0; fi
      found=$(cd / && ls etc/systemd/system/k3s.service etc/systemd/system/k3s.service.env etc/rancher/k3s/config.yaml {{ virtual_ip.manifest | replace("/var", "var") }})
      {% if item.is_primary %}
      # They lie where a run of ocboot had its primary, and perhaps not here.
      found+=$'\n'$(cd / && ls var/lib/rancher/k3s/server/manifests/{calico,traefik-config,traefik-ds}.yaml 2> /dev/null || true)
      {% endif %}
      umask 077
      {{ cloud.keep_host() }}
      # shellcheck disable=SC2086
      tar -C / -czf "$archive.part" $found
      mv -f "$archive.part" "$archive"
      echo 'kept'
    expect: kept
    timeoutSeconds: 60
  - note: {en: "Back up the OnecloudCluster and the settings of Calico, readable by you only, and note which pods do not run", zh: "备份 OnecloudCluster 与 Calico 的设置（仅你可读），并记录未运行的 Pod"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}"
      if [ ! -e "$kept.idle" ]; then
        {{ api.kubectl }} -n onecloud get onecloudclusters.onecloud.yunion.io default -o yaml > "$kept.onecloudcluster.yaml"
        {{ api.kubectl }} -n kube-system get configmap/calico-config daemonset/calico-node -o yaml > "$kept.calico.yaml"
        {{ api.kubectl }} -n onecloud get pods --field-selector='status.phase!=Running,status.phase!=Succeeded' --no-headers -o name > "$kept.idle.part"
        mv -f "$kept.idle.part" "$kept.idle"
      fi
      echo "pods of onecloud that do not run: $(wc -l < "$kept.idle")"
      cat "$kept.idle"
    expect: pods of onecloud that do not run
    timeoutSeconds: 120
  - note: {en: "Allow k3s to start there, also after a rollback that was interrupted", zh: "允许该机器上的 k3s 启动（包括之前的回滚中断之后）"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      rm -f /run/systemd/system/{{ service }}.service.d/replank.conf
      systemctl daemon-reload
      echo 'nothing holds k3s back'
    expect: nothing holds k3s back
    timeoutSeconds: 60
  - note: {en: "Delete the node-password Secret of an earlier node with this name", zh: "删除同名旧节点遗留的 node-password Secret"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      if [ "$found" = 0 ]; then {{ api.kubectl }} -n kube-system delete secret '{{ here.name }}.node-password.k3s' --ignore-not-found; fi
      echo 'the name is free, or its own'
    expect: the name is free
    timeoutSeconds: 60
  - note: {en: "Copy the configuration of ocboot, which contains no password", zh: "复制 ocboot 的配置（不含密码）"}
    on: workstation
    shell: |
      set -euo pipefail
      {% if site.machine %}
      {{ site.machine.ssh }} "{{ site.machine.sudo }}sh -c 'umask 077; cat > {{ ocboot.directory }}/replank.yaml.part && mv -f {{ ocboot.directory }}/replank.yaml.part {{ ocboot.directory }}/replank.yaml'" < steps/{{ step }}/ocboot.yaml
      {% else %}
      install -m 0600 steps/{{ step }}/ocboot.yaml {{ ocboot.directory }}/replank.yaml
      {% endif %}
    timeoutSeconds: 60
  - when: brings_password
    note: {en: "Copy the password of the database from the environment of the workstation, if it is the one in use", zh: "从操作机的环境变量复制数据库密码（须与现用密码一致）"}
    on: workstation
    shell: |
      set -euo pipefail
      : "${ {{- ocboot.password_variable -}} :?the password of the database is expected in this variable}"
      {{ cloud.cloud(api.kubectl) }}
      # Compared, and never shown.
      [ "$(cloud '{.spec.mysql.password}')" = "${{ ocboot.password_variable }}" ] || { echo 'the password of the database is another one' >&2; exit 1; }
      printf '%s\n' "${{ ocboot.password_variable }}" |
        {{ site.machine.ssh }} "{{ site.machine.sudo }}sh -c 'umask 077; cat > {{ ocboot.directory }}/replank.password'"
    timeoutSeconds: 60
  - note: {en: "Run ocboot, then delete every copy of the database password that the run has left", zh: "运行 ocboot，结束后删除运行中产生的所有数据库密码副本"}
    on: "{{ site.on }}"
    shell: |
      set -euo pipefail
      {% if site.machine %}
      {{ shell.here(site.machine) }}
      {% endif %}
      umask 077
      cd {{ ocboot.directory }}
      exec 9> replank.lock
      flock -n 9 || { echo 'another run of ocboot is under way here' >&2; exit 1; }
      # ocboot writes the password into its inventory as well (lib/ocboot.py): beside itself, or up to master-v3.11.8-1 in /tmp of its container, which
      # belongs to root and stays after the run. And into what it applies on its primary (setup_cloud), where anybody may read it.
      as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi; }
      forget() {
        rm -f replank-with-password.yaml replank.password host_inventory.yml /tmp/host_inventory.yml
        if command -v buildah > /dev/null && as_root buildah inspect buildah-ocboot > /dev/null 2>&1; then as_root buildah rm buildah-ocboot > /dev/null; fi
        timeout 60 {{ primary.ssh }} '{{ primary.sudo }}rm -f /tmp/onecloud-manifests.yaml' < /dev/null ||
          echo 'the password of the database may lie in /tmp/onecloud-manifests.yaml on {{ primary.name }}: delete that file' >&2
      }
      trap forget EXIT
      trap 'exit 1' HUP INT TERM
      {% if not ocboot.password_variable %}
      password=$(cat '{{ ocboot.password_file }}')
      {% elif site.machine %}
      password=$(cat replank.password)
      {% else %}
      password=${ {{- ocboot.password_variable -}} :?the password of the database is expected in this variable}
      {% endif %}
      [ -n "$password" ] || { echo 'the password of the database is empty' >&2; exit 1; }
      case $password in *[[:cntrl:]]*) echo 'the password of the database is more than one line' >&2; exit 1 ;; esac
      {{ cloud.password_survives() }}
      {{ cloud.pod_routes(site.kubectl) }}
      # As YAML takes it, whatever it holds: in single quotes, each of its own doubled.
      single="'"
      quoted=$single${password//$single/$single$single}$single
      while IFS= read -r line; do
        case $line in
          *'db_password: {{ ocboot.marker }}') printf '%s%s\n' "${line%{{ ocboot.marker }}}" "$quoted" ;;
          *'enable_ipip: {{ ocboot.ipip_marker }}') printf '%s%s\n' "${line%{{ ocboot.ipip_marker }}}" "$ipip" ;;
          *) printf '%s\n' "$line" ;;
        esac
      done < replank.yaml > replank-with-password.yaml
      if grep -qF -e '{{ ocboot.marker }}' -e '{{ ocboot.ipip_marker }}' replank-with-password.yaml; then echo 'the password was not put in' >&2; exit 1; fi
      # Without a password on its command line, and never waiting for an answer.
      timeout --kill-after=60 5400 ./ocboot.sh run.py {{ ocboot.stack }} replank-with-password.yaml < /dev/null 9>&-
      echo 'ocboot has ended without an error'
    expect: ocboot has ended without an error
    timeoutSeconds: 5520
verify:
  - include: node/joined
  - note: {en: "Its API server is ready, and there are {{ joined.count }} control planes", zh: "其 API server 已就绪，且共有 {{ joined.count }} 个控制平面节点"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server={{ own_url }} --request-timeout=20s get --raw=/readyz
      count=$({{ api.kubectl }} get nodes -l node-role.kubernetes.io/control-plane=true --no-headers -o name | wc -l)
      [ "$count" = {{ joined.count }} ] || { echo "$count control planes, expected {{ joined.count }}" >&2; exit 1; }
      version=$({{ api.kubectl }} get node '{{ here.name }}' -o jsonpath='{.status.nodeInfo.kubeletVersion}')
      [ "$version" = '{{ k3s.version }}' ] || { echo "it runs $version" >&2; exit 1; }
      members=$({{ api.kubectl }} get nodes -l node-role.kubernetes.io/etcd=true --no-headers -o custom-columns=NAME:.metadata.name)
      grep -qx '{{ here.name }}' <<< "$members" || { echo 'its node is not marked as a member of etcd' >&2; exit 1; }
      {{ cloud.labelled(api.kubectl) }}
      found=$(labelled '{{ here.name }}')
      [ "$found" = '{{ cloud.labels(ocboot) }}' ] || { echo "it is $found by its labels, expected {{ cloud.labels(ocboot) }}" >&2; exit 1; }
    expect: ^ok
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "An existing member reports it as a voter of the same cluster", zh: "由原有成员确认它已是同一集群的投票成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ joined.endpoints }}' "$@"; }
      {{ shell.settled(joined) }}
      etcdctl endpoint health
      etcdctl endpoint status -w fields |
        awk -F' : ' '/^"ClusterID"/ { seen[$2] = 1 } END { for (id in seen) n++; if (n != 1) print n + 0, "clusters"; exit n != 1 }'
    expect: "{{ joined.count }} members, all voting and started"
    timeoutSeconds: 600
    retryEverySeconds: 5
  - each: listed
    note: {en: "{{ item.name }} can reach the API at the address of its Service: the rules for Services are back", zh: "{{ item.name }} 可通过 Service 地址访问 API：Service 规则已恢复"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      /usr/local/bin/k3s kubectl --server=https://{{ ocboot.service_address }}:443 --request-timeout=10s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 300
    retryEverySeconds: 5
  - each: listed
    note: {en: "{{ item.name }} can reach the pods of the cluster DNS, also on other machines", zh: "{{ item.name }} 可访问集群 DNS 的 Pod（包括其他机器上的）"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      pods=$(/usr/local/bin/k3s kubectl --request-timeout=20s -n kube-system get pods -l k8s-app=kube-dns --field-selector=status.phase=Running --no-headers -o custom-columns=IP:.status.podIP,NODE:.spec.nodeName)
      while read -r address node; do
        timeout 5 bash -c ": </dev/tcp/$address/53" || { echo "no answer from the pod at $address on $node" >&2; exit 1; }
      done <<< "$pods"
      echo 'pods are reached'
    expect: pods are reached
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "No copy of the database password is left there", zh: "数据库密码未残留在该机器上"}
    on: "{{ primary.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(primary) }}
      if [ -e /tmp/onecloud-manifests.yaml ]; then echo 'the password of the database lies in /tmp/onecloud-manifests.yaml: delete that file' >&2; exit 1; fi
      echo 'no copy is left'
    expect: no copy is left
    timeoutSeconds: 60
  - each: candidates
    note: {en: "{{ item.machine.name }} is a candidate with priority {{ item.priority }}", zh: "{{ item.machine.name }} 为候选节点，优先级 {{ item.priority }}"}
    on: "{{ item.machine.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ cloud.told(virtual_ip.manifest) }}
      {{ cloud.same_group(virtual_ip) }}
      [ "$(told KEEPALIVED_PRIORITY) $(told KEEPALIVED_STATE)" = '{{ item.priority }} {{ item.state }}' ] || { echo "it is $(told KEEPALIVED_STATE) with $(told KEEPALIVED_PRIORITY)" >&2; exit 1; }
      openssl s_client -connect {{ item.machine.host }}:{{ api.port }} </dev/null 2>/dev/null | openssl x509 -noout -checkip {{ virtual_ip.address }}
    expect: does match certificate
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Only {{ primary.name }} holds the virtual IP", zh: "仅 {{ primary.name }} 持有虚拟 IP"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.holders(listed, virtual_ip.address) }}
      echo "held by:$holders"
      kubectl --server={{ virtual_ip.url }} --request-timeout=20s get --raw=/readyz
    expect: "^held by: {{ primary.name }}$"
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "The version of Cloudpods is unchanged, and every pod that ran before runs again", zh: "Cloudpods 版本不变，此前运行的 Pod 均已恢复运行"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ cloud.cloud(api.kubectl) }}
      {{ cloud.same('version', ocboot.onecloud_version, 'its version') }}
      {{ cloud.same('productVersion', ocboot.product_version, 'its product') }}
      before="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.idle"
      test -e "$before" || { echo "no $before: it is not known which pods did not run before" >&2; exit 1; }
      waiting=$({{ api.kubectl }} -n onecloud get pods --field-selector='status.phase!=Running,status.phase!=Succeeded' --no-headers -o name)
      # By name: one that runs again must not hide another that has stopped.
      news=$(grep -vxF -f "$before" <<< "$waiting" | grep . || true)
      [ -z "$news" ] || { printf 'pods of onecloud that do not run, and did before:\n%s\n' "$news" >&2; exit 1; }
      echo "pods of onecloud that do not run: $(grep -c . <<< "$waiting" || true), before: $(wc -l < "$before")"
    expect: pods of onecloud that do not run
    timeoutSeconds: 1200
    retryEverySeconds: 10
rollback:
  - note: {en: "Prevent k3s from restarting there: without its member, it would join etcd again as a new one", zh: "禁止该机器上的 k3s 自动重启：成员移除后若再次启动，它会作为新成员重新加入"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if systemctl cat {{ service }} >/dev/null 2>&1; then
        install -d -m 0755 /run/systemd/system/{{ service }}.service.d
        printf '[Service]\nRestart=no\n' > /run/systemd/system/{{ service }}.service.d/replank.conf
        systemctl daemon-reload
        systemctl disable {{ service }}
      fi
      echo 'k3s starts no more by itself'
    expect: starts no more
    timeoutSeconds: 60
  - note: {en: "Remove its member from etcd before k3s stops: a stopped member still counts for quorum, and the others could lose it", zh: "先从 etcd 中移除该成员，再停止 k3s：若先停止，它仍计入法定人数，其余成员可能失去多数"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ store.member_removed(here.name, joiner.peer_url) }}
    expect: is no member
    timeoutSeconds: 300
  - note: {en: "Uninstall what ocboot installed", zh: "卸载 ocboot 安装的内容"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      rm -f {{ virtual_ip.manifest }}
      if systemctl cat k3s >/dev/null 2>&1; then systemctl disable --now k3s; fi
      if [ -x /usr/local/bin/k3s-uninstall.sh ]; then /usr/local/bin/k3s-uninstall.sh || echo 'k3s-uninstall.sh ended with an error' >&2; fi
      if systemctl is-active --quiet k3s; then echo 'k3s still runs' >&2; exit 1; fi
      {{ shell.disks_are_back() }}
      rm -rf -- /var/lib/rancher/k3s/server /run/systemd/system/{{ service }}.service.d/replank.conf
      systemctl daemon-reload
      echo 'k3s is gone'
    expect: k3s is gone
    timeoutSeconds: 600
  - note: {en: "Remove its member again, if k3s joined once more before it stopped", zh: "若 k3s 在停止之前又重新加入，再次移除其成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      etcdctl() { {{ etcd.ctl }} --endpoints='{{ etcd.voters.endpoints }}' "$@"; }
      {{ store.member_removed(here.name, joiner.peer_url) }}
    expect: is no member
    timeoutSeconds: 300
  - note: {en: "Delete the Node object and its node-password Secret", zh: "删除节点及其 node-password Secret"}
    on: workstation
    shell: |
      set -euo pipefail
      rm -f "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.idle"
      {{ node.forgotten(api, here.name) }}
    expect: no longer has
    timeoutSeconds: 120
  - each: survivors
    note: {en: "{{ item.name }}: restore what ocboot has overwritten", zh: "{{ item.name }}：恢复被 ocboot 覆盖的内容"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ shell.kept(migration, step) }}
      place=$(mktemp -d /var/lib/rancher/k3s/agent/replank-XXXXXX)
      trap 'rm -rf -- "$place"' EXIT
      tar -C "$place" -xzf "$archive"
      # Each file takes its place in one rename: the kubelet reads keepalived's at any moment.
      while read -r file; do
        case $file in
          # Nothing else may lie in its directory, not even for a moment.
          *pod-manifests*) mv -f "$place/$file" "/$file" ;;
          *) cp -p "$place/$file" "/$file.replank-new"; mv -f "/$file.replank-new" "/$file" ;;
        esac
      done <<< "$(tar -tzf "$archive")"
      {% if item.is_primary %}
      # What was not here is taken away again; k3s leaves what it has deployed by it.
      for file in var/lib/rancher/k3s/server/manifests/{calico,traefik-config,traefik-ds}.yaml; do
        if [ ! -e "$place/$file" ]; then rm -f "/$file"; fi
      done
      {% endif %}
      systemctl daemon-reload
      echo 'as it was'
    expect: as it was|nothing to bring back
    timeoutSeconds: 120
  - each: survivors
    note: {en: "{{ item.name }}: restore the host's own firewall, swap, resolver and SELinux", zh: "{{ item.name }}：恢复主机自身的防火墙、swap、域名解析配置与 SELinux"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item.machine) }}
      {{ shell.kept(migration, step) }}
      host=${archive%.tar.gz}.host
      chattr -i /etc/resolv.conf 2>/dev/null || true
      for file in etc/fstab etc/resolv.conf etc/sysconfig/iptables etc/selinux/config; do
        if [ ! -e "$host/files/$file" ] && [ ! -L "$host/files/$file" ]; then continue; fi
        cp -a "$host/files/$file" "/$file.replank-new"
        mv -fT "/$file.replank-new" "/$file"
      done
      if grep -q i "$host/attributes"; then chattr +i /etc/resolv.conf; fi
      if grep -qsx Enforcing "$host/selinux"; then setenforce 1 || echo 'SELinux is back from the next reboot on'; fi
      if grep -qx enabled "$host/firewalld"; then systemctl enable firewalld; fi
      if grep -qx active "$host/firewalld"; then systemctl start firewalld; fi
      # After firewalld, which clears what it finds.
      if [ -s "$host/iptables" ]; then
        {{ cloud.firewall_back() | indent(2) }}
      fi
      if [ -s "$host/swaps" ]; then
        systemctl list-unit-files --type=swap --state=masked --no-legend --no-pager | awk '{ print $1 }' |
          while read -r unit; do systemctl unmask -- "$unit"; done
        systemctl daemon-reload
        swapon -a
      fi
      {{ shell.brought_back('"$archive"') }}
      echo 'the host is as it was'
    expect: the host is as it was|nothing to bring back
    timeoutSeconds: 120
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "~/replank-backups/{{ migration }}"
  - "{{ ocboot.directory }}/replank.yaml"
  - "{{ ocboot.directory }}/replank.lock"
  - "/var/lib/kubelet"
  - "/etc/rancher/node"
  - "/opt/k3s"
trouble:
  - symptom: {en: "ocboot waits for control planes until it fails", zh: "ocboot 一直等待控制平面节点直至失败"}
    action: {en: "It counts the nodes with the label `node-role.kubernetes.io/control-plane=true` and requires exactly {{ joined.count }}. It fails if the node of a failed server still exists, or if there is a server that is not in its configuration. Correct that, then run the step again from its preconditions.", zh: "它统计带有 `node-role.kubernetes.io/control-plane=true` 标签的节点，要求恰为 {{ joined.count }} 个。若残留已故障 server 的节点，或存在其配置中没有的 server，就会失败。修正后从前置检查重新执行。"}
  - symptom: {en: "ocboot failed, or its run was killed", zh: "ocboot 失败，或运行被强行中断"}
    action: {en: "Copies of the database password may be left in {{ ocboot.directory }}/host_inventory.yml and {{ ocboot.directory }}/replank-with-password.yaml, where ocboot runs, and in /tmp/onecloud-manifests.yaml on {{ primary.name }}. Run the step again, which deletes them at its end, or delete them by hand.", zh: "数据库密码的副本可能残留在以下文件中：运行 ocboot 的机器上的 {{ ocboot.directory }}/host_inventory.yml 与 {{ ocboot.directory }}/replank-with-password.yaml，以及 {{ primary.name }} 上的 /tmp/onecloud-manifests.yaml。请重做本步骤（结束时会删除它们），或手工删除。"}
  - symptom: {en: "Pods on different machines cannot reach each other", zh: "不同机器上的 Pod 无法互通"}
    action: {en: "Compare `calico-config` and `calico-node` in kube-system with ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.calico.yaml on the workstation, which shows them as they were before. k3s deploys them from /var/lib/rancher/k3s/server/manifests/calico.yaml on {{ primary.name }}; a change to that file takes effect within seconds.", zh: "请将 kube-system 中的 `calico-config` 与 `calico-node` 和操作机上的 ~/replank-backups/{{ migration }}/{{ step | replace('/', '.') }}.calico.yaml（变更前的内容）对照。k3s 依据 {{ primary.name }} 上的 /var/lib/rancher/k3s/server/manifests/calico.yaml 部署它们，修改该文件后数秒内生效。"}
  - symptom: {en: "A manual setting is missing on a server", zh: "某台 server 上的手工设置丢失"}
    action: {en: "It is in /var/backups/replank/{{ migration }} on that server. If ocboot has no option for it, restore it by hand and restart k3s there, one server at a time.", zh: "它保存在该机器的 /var/backups/replank/{{ migration }} 中。若 ocboot 没有对应的选项，请手工恢复，并逐台重启 k3s。"}
  - symptom: {en: "The networks, the token or the labels differ from what ocboot will write", zh: "网络、token 或标签与 ocboot 将写入的不一致"}
    action: {en: "Nothing has been changed yet. For networks and labels, write the values in use under `ocboot` in the spec, and compile the plan again. ocboot has no option for another token: remove `ocboot` from the spec, and servers join with the token of `distribution.k3s.token`.", zh: "尚未变更任何内容。网络与标签：请在 spec 的 `ocboot` 下填写现用的值，并重新生成计划。token：ocboot 没有设置其他 token 的选项，请从 spec 中去掉 `ocboot`，server 将使用 `distribution.k3s.token` 加入。"}
  - symptom: {en: "After the step, a server needs its own firewall rules, swap or kernel parameters again", zh: "步骤完成后需要恢复某台 server 自身的防火墙、swap 或内核参数"}
    action: {en: "They are in /var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.host on that server: `iptables`, `firewalld`, `swaps`, and the files below `files`. Restore by hand what you need, without the rules of pods and Services (KUBE-, cali), and make sure that the servers can reach each other at ports 2379, 2380, 6443 and 10250. Before the next reboot, compare etc/default/grub with the file in use, and reboot one server at a time.", zh: "它们保存在该机器的 /var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.host 中：`iptables`、`firewalld`、`swaps` 以及 `files` 下的文件。请手工恢复所需部分（不含 Pod 与 Service 的规则 KUBE-、cali），并保证 server 之间可访问 2379、2380、6443 与 10250 端口。下次重启前，请将 etc/default/grub 与现用文件对照，并逐台重启。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again from its preconditions. ocboot can run twice, and the backups from before its first run are not overwritten.", zh: "从前置检查重新执行：ocboot 可重复运行，首次运行前的备份不会被覆盖。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: networkInterrupted
unlike:
  en: "Listing only the new server under `master_nodes`: ocboot then skips it without an error. Other mistakes are to leave the database password in the configuration file of ocboot, and to set a version of Cloudpods without checking which one runs."
  zh: "`master_nodes` 下只写新 server：ocboot 会直接跳过它，也不报错。其他常见错误：把数据库密码留在 ocboot 的配置文件中；未核对正在运行的版本就填写 Cloudpods 版本。"
