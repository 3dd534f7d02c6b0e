# Prepares a machine that will be a k3s node: the right release, its images, and no older installation.
why:
  en: "It will be a k3s node. The binary, the install script and the images must all be of release {{ k3s.version }}, and no older k3s may be left on the machine: with an old `server/db/etcd` on its disk, k3s ignores the configured datastore."
  zh: "它将成为 k3s 节点。程序、安装脚本与镜像必须同为 {{ k3s.version }} 版本，且不能残留旧的 k3s：若磁盘上留有旧的 `server/db/etcd`，k3s 会忽略所配置的数据存储。"
preconditions:
  - note: {en: "The cluster has no node with this name or address", zh: "集群中没有同名或同地址的节点"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.nodes_called(api.kubectl, here.name) }}
      same=$({{ api.kubectl }} get nodes --no-headers -o custom-columns=NAME:.metadata.name,IP:.status.addresses[*].address | awk -v own='{{ here.address }}' '{ n = split($2, list, ","); for (i = 1; i <= n; i++) if (list[i] == own) print $1 }')
      if [ -n "$same" ]; then echo "{{ here.address }} is a node of the cluster already, called $same" >&2; exit 1; fi
      echo "nodes called {{ here.name }}: $found"
      [ "$found" = 0 ]
    expect: "nodes called {{ here.name }}: 0"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The files to install are present", zh: "安装所需文件齐备"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for file in '{{ k3s.binary }}' '{{ k3s.install_script }}'{% for image in k3s.images %} '{{ image }}'{% endfor %}; do
        test -s "$file" || { echo "missing: $file" >&2; exit 1; }
      done
      bash -n '{{ k3s.install_script }}'
      routes=$(ip -6 route show default || true; ip -4 route show default)
      [ -n "$routes" ] || { echo 'k3s needs a default route' >&2; exit 1; }
      echo 'everything to install is there'
    expect: everything to install is there
  - when: k3s.docker
    note: {en: "Docker is running", zh: "Docker 正在运行"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      docker info --format '{% raw %}{{.ServerVersion}}{% endraw %}'
    expect: "[0-9]"
  - when: "!remove_leftovers"
    note: {en: "No older Kubernetes is installed", zh: "没有旧的 Kubernetes 残留"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      found=$(ls -d /etc/systemd/system/k3s*.service /usr/local/bin/k3s*-uninstall.sh /var/lib/rancher/k3s/server /etc/rancher/k3s/config.yaml.d/* /etc/kubernetes/manifests/* 2>/dev/null || true)
      if [ -n "$found" ]; then
        printf 'an older installation is here:\n%s\n' "$found" >&2
        echo '{% if is_anew %}a machine that was installed anew has none: was its disk really emptied?{% else %}if it may be removed with its data, declare "leftovers: remove" for {{ here.name }} in the spec and compile again{% endif %}' >&2
        exit 1
      fi
      if [ -e /etc/rancher/k3s/config.yaml ] && ! grep -q '^# Made by replank ' /etc/rancher/k3s/config.yaml; then
        echo '/etc/rancher/k3s/config.yaml exists already, and the plan writes its own: copy its settings into the spec, and remove the file' >&2
        exit 1
      fi
      echo 'nothing is in the way'
    expect: nothing is in the way
  - when: remove_leftovers
    note: {en: "Removing the older k3s affects no other service on the machine", zh: "移除旧的 k3s 不会影响该机器上的其他服务"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.nobody_else_is_hit(etcd) }}
    expect: k3s alone is hit
    timeoutSeconds: 60
run:
  - when: remove_leftovers
    note: {en: "Remove the older k3s and its containers; other containers stay", zh: "删除旧的 k3s 及其容器，其他容器不受影响"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      # Whatever was laid ready there was somebody's work.
      install -d -m 0700 /var/backups/replank/{{ migration }}
      kept=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.etc-rancher.tar.gz
      if [ -d /etc/rancher ] && [ ! -e "$kept" ]; then (umask 077; tar -C /etc/ -czf "$kept.part" rancher; mv "$kept.part" "$kept"); fi
      {{ shell.removed_with_data() }}
      # The older one may have run its containers with docker, whatever the new one does.
      if docker info > /dev/null 2>&1; then docker ps -aq --filter name=^k8s_ | xargs -r docker rm -f; fi
      rm -rf -- /etc/rancher/k3s
    timeoutSeconds: 900
  - note: {en: "Install the k3s binary", zh: "安装 k3s 程序"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      [ '{{ k3s.binary }}' -ef /usr/local/bin/k3s ] || install -D -m 0755 '{{ k3s.binary }}' /usr/local/bin/k3s
      install -d -m 0755 /etc/rancher/k3s
      /usr/local/bin/k3s --version
    expect: "{{ k3s.version | replace('.', '\\\\.') | replace('+', '\\\\+') }}"
  - note: {en: "The SELinux policy of k3s is installed on {{ here.name }}, if {{ like.name }} has it", zh: "若 {{ like.name }} 装有 k3s 的 SELinux 策略，{{ here.name }} 也已安装"}
    on: workstation
    shell: |
      set -euo pipefail
      policy=/usr/share/selinux/packages/k3s.pp
      theirs=$({{ like.ssh }} "ls $policy 2>/dev/null || true" </dev/null)
      ours=$({{ here.ssh }} "ls $policy 2>/dev/null || if [ \"\$(PATH=\$PATH:/usr/sbin:/sbin getenforce 2>/dev/null || echo Disabled)\" = Disabled ]; then echo 'SELinux is off'; fi" </dev/null)
      if [ -n "$theirs" ] && [ -z "$ours" ]; then
        echo 'missing: the package k3s-selinux, which {{ like.name }} has{% if remove_leftovers %}, and which goes with an older k3s{% endif %}; install it on {{ here.name }}, and run this step again' >&2
        exit 1
      fi
      echo 'SELinux is prepared as on {{ like.name }}'
    expect: SELinux is prepared
    timeoutSeconds: 60
  - when: k3s.images
    note: {en: "Load the images", zh: "导入镜像"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if k3s.docker %}
      # With docker the directory agent/images is not read: images must be in docker itself.
      {% for image in k3s.images %}
      docker load -i '{{ image }}'
      {% endfor %}
      {% else %}
      install -d -m 0755 /var/lib/rancher/k3s/agent/images
      {% for image in k3s.images %}
      install -m 0644 '{{ image }}' /var/lib/rancher/k3s/agent/images/
      {% endfor %}
      {% endif %}
    timeoutSeconds: 1800
  - when: registries
    note: {en: "Copy the registry configuration of {{ like.name }} without showing it: it may contain passwords", zh: "复制 {{ like.name }} 的镜像仓库配置（不显示内容，其中可能有密码）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ like.ssh }} "{{ like.sudo }}sh -c 'if [ -e {{ registries }} ]; then cat {{ registries }}; fi'" </dev/null |
        {{ here.ssh }} "{{ here.sudo }}sh -c 'umask 077; cat > /etc/rancher/k3s/registries.replank-new'"
  - when: registries
    note: {en: "Use it, unless this machine already has its own registry configuration", zh: "启用该配置；若该机器已有自己的镜像仓库配置，则保留原有的"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      new=/etc/rancher/k3s/registries.replank-new
      if [ -s {{ registries }} ] || [ ! -s "$new" ]; then rm -f "$new"; else install -d "$(dirname {{ registries }})"; mv -f "$new" {{ registries }}; fi
      if [ -s {{ registries }} ]; then
        for file in $(awk '$1 ~ /^"?(ca|cert|key)_file"?:$/ { gsub(/["\047]/, "", $2); print $2 }' {{ registries }}); do
          test -s "$file" || { echo "missing: $file, which {{ registries }} names; bring it from {{ like.name }}" >&2; exit 1; }
        done
      fi
      echo 'images come from where the others get them'
    expect: images come from
verify:
  - note: {en: "The cluster runs the same release", zh: "版本与集群一致"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get nodes --no-headers -o custom-columns=VERSION:.status.nodeInfo.kubeletVersion | sort -u
    expect: ^{{ k3s.version | replace('.', '\\.') | replace('+', '\\+') }}$
    timeoutSeconds: 60
    retryEverySeconds: 5
leaves:
  - "/usr/local/bin/k3s"
  - "/etc/rancher/k3s"
  - "{% if k3s.images and not k3s.docker %}/var/lib/rancher/k3s/agent/images{% endif %}"
trouble:
  - when: "!remove_leftovers"
    symptom: {en: "`an older installation is here`", zh: "`an older installation is here`：存在旧的安装"}
    action: {en: "{% if is_anew %}This machine should have been reinstalled with an empty disk. Check whether that was done; if not, reinstall it.{% else %}Make sure that nothing on {{ here.name }} is still needed. Then declare `leftovers: remove` for it and compile the plan again: the new plan removes the older installation of k3s, and nothing else.{% endif %}", zh: "{% if is_anew %}该机器本应清空磁盘后重装。请确认是否已经重装；若没有，请重装。{% else %}请先确认 {{ here.name }} 上的内容都不再需要。然后在 spec 中为该机器声明 `leftovers: remove`，并重新生成计划：届时计划只删除这份旧的 k3s 安装，不动其他内容。{% endif %}"}
unlike:
  en: "Running `docker stop $(docker ps -qa)`, which stops every container on the machine and not only those of k3s. Or copying the image archive into agent/images where k3s uses Docker: k3s does not read that directory then, and the images are missing."
  zh: "执行 `docker stop $(docker ps -qa)`：它会停掉机器上的所有容器，而不只是 k3s 的容器。或者在使用 Docker 时把镜像包复制到 agent/images：此时 k3s 不读取该目录，镜像仍然缺失。"
