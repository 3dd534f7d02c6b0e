# Updates kubeadm-config and cluster-info, from which machines join later, and the endpoints of monitoring.
title: {en: "Update kubeadm-config{% if monitoring %}, cluster-info and the monitoring endpoints{% else %} and cluster-info{% endif %}", zh: "更新 kubeadm-config{% if monitoring %}、cluster-info 与监控的 Endpoints{% else %} 与 cluster-info{% endif %}"}
why:
  en: "`kubeadm join` sets up machines from the ConfigMap `kubeadm-config`, and finds the API through `cluster-info`. Both still describe the cluster before the migration, and machines that join later would be set up for that cluster.{% if monitoring %} Monitoring finds the API servers through Endpoints objects, which are updated as well.{% endif %}"
  zh: "`kubeadm join` 依据 ConfigMap `kubeadm-config` 配置新机器，并通过 `cluster-info` 找到 API。二者描述的仍是迁移前的集群，今后加入的机器会按旧的内容配置。{% if monitoring %}监控系统通过 Endpoints 对象找到 API server，这些对象也一并更新。{% endif %}"
preconditions:
  - note: {en: "The API is available", zh: "API 可用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "It responds at {{ join_url }}, with a certificate for that address", zh: "可通过 {{ join_url }} 访问，且证书包含该地址"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      curl --globoff --silent --show-error --cacert {{ kubeadm.certificates }}/ca.crt --max-time 5 {{ join_url }}/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the current content", zh: "备份当前内容"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      # Without the version of the object: a patch that names an older one is refused.
      keep() {
        kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.$1.json"
        [ -e "$kept" ] || { {{ api.kubectl }} -n "$2" get "$3" "$4" -o json | sed '/^ *"resourceVersion": /d' > "$kept.part" && mv "$kept.part" "$kept"; }
      }
      keep kubeadm-config kube-system configmap kubeadm-config
      keep cluster-info kube-public configmap cluster-info
      {% for each in monitoring %}
      keep endpoints.{{ each.namespace }}.{{ each.name }} {{ each.namespace }} endpoints {{ each.name }}
      {% endfor %}
      echo 'the current state is backed up'
    expect: the current state is backed up
    timeoutSeconds: 120
  - ship: kubeadm.yaml
  - note: {en: "Upload the configuration with the current addresses", zh: "上传包含当前地址的配置"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ master.tell_runtime(kubeadm, kubeadm.configuration) }}
      kubeadm init phase upload-config kubeadm --config {{ kubeadm.configuration }}
      echo 'the configuration is uploaded'
    expect: the configuration is uploaded
    timeoutSeconds: 120
  - when: cluster_status
    note: {en: "Update the list of control planes, which this release keeps in the same ConfigMap", zh: "更新控制平面节点列表（此版本将其保存在同一个 ConfigMap 中）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ master.cluster_status(api.kubectl, step) }}
    expect: the list names the control planes of now
    timeoutSeconds: 60
  - note: {en: "Point cluster-info at the endpoint of the API", zh: "将 cluster-info 指向 API 地址"}
    on: workstation
    shell: |
      set -euo pipefail
      file=$(mktemp)
      trap 'rm -f "$file"' EXIT
      # kubeadm gives the cluster in it no name, and without a name `kubectl config set-cluster` sets nothing.
      {{ api.kubectl }} -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | sed -E 's#^( *server: ).*#\1{{ join_url }}#' > "$file"
      [ "$(grep -cE '^ *server: ' "$file")" = 1 ] || { echo 'cluster-info names more than one server, or none' >&2; exit 1; }
      {{ api.kubectl }} -n kube-public create configmap cluster-info --dry-run=client -o json --from-file=kubeconfig="$file" |
        {{ api.kubectl }} -n kube-public patch configmap cluster-info --type merge --patch-file /dev/stdin
      echo 'cluster-info points to {{ join_url }}'
    expect: cluster-info points to
    timeoutSeconds: 120
  - when: monitoring
    note: {en: "Point monitoring at the current API servers", zh: "将监控指向当前的 API server"}
    on: workstation
    shell: |
      set -euo pipefail
      {% for each in monitoring %}
      # Its labels and all of its ports stay.
      ports=$({{ api.kubectl }} -n {{ each.namespace }} get endpoints {{ each.name }} -o jsonpath='{.subsets[0].ports}')
      [ -n "$ports" ] || ports='{{ each.ports }}'
      {{ api.kubectl }} -n {{ each.namespace }} patch endpoints {{ each.name }} --type merge -p '{"subsets":[{"addresses":{{ each.addresses }},"ports":'"$ports"'}]}'
      {% endfor %}
      echo 'monitoring finds the API servers of now'
    expect: monitoring finds the API servers of now
    timeoutSeconds: 60
verify:
  - note: {en: "cluster-info names the endpoint of the API", zh: "cluster-info 指向 API 地址"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.kubectl }} -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | grep server:
    expect: "server: {{ join_url | pattern }}$"
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: lists_members
    note: {en: "kubeadm-config lists the etcd members of the target, and no others", zh: "kubeadm-config 中只列出 target 的 etcd 成员"}
    on: workstation
    shell: |
      set -euo pipefail
      own=$({{ api.kubectl }} -n kube-system get configmap kubeadm-config -o jsonpath='{.data.ClusterConfiguration}{"\n"}')
      listed=$(grep -oE 'https?://[^ "]+:{{ etcd.client_port }}' <<< "$own" | LC_ALL=C sort | tr '\n' ' ')
      wanted=$(printf '%s\n'{% for member in etcd.voters.list %} '{{ member.client_url }}'{% endfor %} | LC_ALL=C sort | tr '\n' ' ')
      [ "$listed" = "$wanted" ] || { echo "it lists $listed, and the members are $wanted" >&2; exit 1; }
      echo 'the configuration names the members of now'
    expect: the configuration names the members of now
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: monitoring
    note: {en: "Monitoring has the addresses of the current API servers", zh: "监控使用的是当前 API server 的地址"}
    on: workstation
    shell: |
      set -euo pipefail
      {% for each in monitoring %}
      {{ api.kubectl }} -n {{ each.namespace }} get endpoints {{ each.name }} -o jsonpath='{.subsets[*].addresses[*].ip}{"\n"}'
      {% endfor %}
    expect: "{% for m in servers %}{{ m.address }}{% if not loop.last %} {% endif %}{% endfor %}"
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous content", zh: "恢复原有内容"}
    on: workstation
    shell: |
      set -euo pipefail
      bring() {
        kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/{{ step | replace('/', '.') }}.$1.json"
        [ -e "$kept" ] || return 0
        {{ api.kubectl }} -n "$2" patch "$3" "$4" --type merge --patch-file "$kept"
        {{ shell.brought_back('"$kept"') }}
      }
      bring kubeadm-config kube-system configmap kubeadm-config
      bring cluster-info kube-public configmap cluster-info
      {% for each in monitoring %}
      bring endpoints.{{ each.namespace }}.{{ each.name }} {{ each.namespace }} endpoints {{ each.name }}
      {% endfor %}
      echo 'the cluster says what it said before'
    expect: what it said before
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
  - "{{ kubeadm.configuration }}"
trouble:
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again.", zh: "重新执行本步骤即可。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Leaving `kubeadm-config` and `cluster-info` as they were. The next `kubeadm join` then fails, because it uses addresses that are gone."
  zh: "没有更新 `kubeadm-config` 与 `cluster-info`。下一次 `kubeadm join` 会因使用已失效的地址而失败。"
