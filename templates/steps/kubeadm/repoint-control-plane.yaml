# Gives the API server of a control plane that stays other etcd members, and a certificate that covers the endpoint of the API.
title: {en: "Point the API server of {{ here.name }} at the etcd members that stay", zh: "将 {{ here.name }} 的 API server 指向保留的 etcd 成员"}
why:
  en: "{{ here.name }} stays, and its API server must use the etcd members that stay. The API servers are restarted with their new lists one at a time; {% if api.machine.name == here.name %}there is no other, so the API is unavailable during the restart{% else %}the others serve meanwhile{% endif %}. This one gets {{ datastore }}. kubeadm writes its manifest again from the cluster's configuration. The first step of the plan has compared the two; a flag that someone has added to the manifest by hand since then is lost."
  zh: "{{ here.name }} 保留，其 API server 须使用保留的 etcd 成员。各 API server 逐台重启并换用新的成员列表；{% if api.machine.name == here.name %}没有其他 API server，其间 API 不可用{% else %}其间由其他控制平面节点提供服务{% endif %}。本机改为使用 {{ datastore }}。kubeadm 会按集群自身的配置重新生成静态 Pod 清单。计划的第一步已比较过两者；此后手工添加到清单中的参数会丢失。"
preconditions:
  - note: {en: "{% if api.machine.name == here.name %}The API is available{% else %}Another API server is available{% endif %}", zh: "{% if api.machine.name == here.name %}API 可用{% else %}另有 API server 可用{% endif %}"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It reaches the datastore", zh: "它可连接数据存储"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% for member in datastore_members %}
      timeout 5 bash -c ': </dev/tcp/{{ member.machine.address }}/{{ etcd.client_port }}'
      {% endfor %}
      test -s /etc/kubernetes/manifests/kube-apiserver.yaml
      echo 'the datastore is in reach'
    expect: the datastore is in reach
    timeoutSeconds: 60
run:
  - note: {en: "Back up the current manifest and certificate", zh: "备份当前的静态 Pod 清单与证书"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      umask 077
      mkdir -p /var/backups/replank/{{ migration }}
      archive=/var/backups/replank/{{ migration }}/{{ step | replace('/', '.') }}.tar.gz
      if [ ! -e "$archive" ]; then
        tar -C / -czf "$archive.part" etc/kubernetes/manifests/kube-apiserver.yaml {{ kubeadm.certificates[1:] }}/apiserver.crt {{ kubeadm.certificates[1:] }}/apiserver.key
        mv "$archive.part" "$archive"
      fi
      echo 'the current state is backed up'
    expect: the current state is backed up
  - ship: kubeadm.yaml
  - include: load-balancer/take-out
  - note: {en: "Issue a new certificate if the current one does not cover the endpoint of the API, and write the manifest again", zh: "若证书不包含 API 地址则签发新证书，并重新生成静态 Pod 清单"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      config={{ kubeadm.configuration }}
      {{ master.tell_runtime(kubeadm, '"$config"') }}
      # From v3.2 on openssl ends with 1 where the certificate does not cover the address (apps/x509.c).
      # There is none where an earlier attempt was broken off before it made the new one.
      names=
      if [ -e {{ kubeadm.certificates }}/apiserver.crt ]; then
        names=$(openssl x509 -in {{ kubeadm.certificates }}/apiserver.crt -noout {{ certificate_check }} {{ certificate_address }}) || [ -n "$names" ]
      fi
      case $names in
        *'does match certificate'*) ;;
        # kubeadm never overwrites a certificate, and `certs renew` keeps its names.
        *) rm -f {{ kubeadm.certificates }}/apiserver.crt {{ kubeadm.certificates }}/apiserver.key ;;
      esac
      kubeadm init phase certs apiserver --config "$config"
      {% if lets_go %}
      if ip -o addr show to '{{ certificate_address }}' | grep -q .; then
        touch /run/replank-let-go
        {{ daemon.stopped(keepalived) | indent(2) }}
      fi
      {% endif %}
      kubeadm init phase control-plane apiserver --config "$config"
      {{ master.restarted('kube-apiserver') }}
      # Until the kubelet has read the manifest, a server that is ready may be the old one.
      deadline=$((SECONDS + 120))
      flags() { for pid in $(pgrep -x kube-apiserver); do tr '\0' '\n' 2> /dev/null < "/proc/$pid/cmdline" || true; done; }
      until grep -qxF -- '--etcd-servers={{ datastore }}' <<< "$(flags)"; do
        [ "$SECONDS" -lt "$deadline" ] || { echo 'no API server with the new manifest has started within two minutes' >&2; exit 1; }
        sleep 2
      done
      {{ master.wait_ready(own_url, 300) }}
    timeoutSeconds: 540
    expect: the API server is ready
  - include: load-balancer/put-back
  - when: lets_go
    note: {en: "Make it a candidate for the virtual IP again, if it has released the address", zh: "若已释放虚拟 IP，则重新成为候选节点"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ vrrp.candidate_again(keepalived) }}
    expect: as before
verify:
  - note: {en: "Its API server uses the etcd members of this step, and no others", zh: "其 API server 仅使用本步骤列出的 etcd 成员"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      pid=$(pgrep -x kube-apiserver | sed -n 1p)
      tr '\0' '\n' < "/proc/$pid/cmdline" | grep -xF -- '--etcd-servers={{ datastore }}'
    expect: etcd-servers
    timeoutSeconds: 120
    retryEverySeconds: 5
  - note: {en: "Its certificate covers the endpoint of the API", zh: "证书包含 API 地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      openssl s_client -connect {{ here.host }}:{{ api.port }} </dev/null 2>/dev/null | openssl x509 -noout {{ certificate_check }} {{ certificate_address }}
    expect: does match certificate
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "The `kubernetes` Service lists it again", zh: "`kubernetes` Service 已重新包含该 API server"}
    on: workstation
    shell: |
      set -euo pipefail
      published=$({{ api.kubectl }} get endpoints kubernetes -n default -o jsonpath='{.subsets[*].addresses[*].ip}' 2>/dev/null)
      grep -qwF '{{ here.address }}' <<< "$published" || { echo "the endpoints are $published, without {{ here.address }}" >&2; exit 1; }
    timeoutSeconds: 120
    retryEverySeconds: 2
rollback:
  - include: load-balancer/take-out
  - note: {en: "Restore the previous manifest and certificate", zh: "恢复原有的静态 Pod 清单与证书"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ shell.kept(migration, step) }}
      {% if lets_go %}
      if ip -o addr show to '{{ certificate_address }}' | grep -q .; then
        touch /run/replank-let-go
        {{ daemon.stopped(keepalived) | indent(2) }}
      fi
      {% endif %}
      tar -C / -xzpf "$archive"
      {{ master.runtimes(kubeadm) }}
      {{ master.restarted('kube-apiserver') }}
      sleep 5
      rm -f {{ kubeadm.configuration }}
      rmdir /etc/kubernetes/replank 2> /dev/null || true
      (
        {{ master.wait_ready(own_url, 300) | indent(2) }}
      )
      {{ shell.brought_back('"$archive"') }}
    timeoutSeconds: 420
    expect: is ready|nothing to bring back
  - include: load-balancer/put-back
  - when: lets_go
    note: {en: "Make it a candidate for the virtual IP again, if it has released the address", zh: "若已释放虚拟 IP，则重新成为候选节点"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ vrrp.candidate_again(keepalived) }}
    expect: as before
leaves:
  - "{% if lets_go %}{{ daemon.leaves(keepalived) }}{% endif %}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "The API server does not become ready", zh: "API server 未就绪"}
    action: {en: "Run the rollback, which takes seconds; {% if api.machine.name == here.name %}the API is unavailable until then{% else %}the other API servers serve meanwhile{% endif %}. Then read `crictl logs` of the container that exited.", zh: "执行回滚（只需数秒，{% if api.machine.name == here.name %}没有其他 API server，其间 API 不可用{% else %}其间由其他控制平面节点提供服务{% endif %}），再用 `crictl logs` 查看已退出容器的日志。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again from its preconditions.", zh: "从前置检查开始重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: "{% if kubeadm.kube_vip %}apiInterrupted{% endif %}"
