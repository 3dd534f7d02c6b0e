# Points machines that join at a control plane that runs.
title: {en: "Point joining machines at {{ to.name }}", zh: "让新加入的机器连接 {{ to.name }}"}
why:
  en: "`kubeadm join` reads two ConfigMaps: `cluster-info` says where the API is, and `kubeadm-config` says which control plane to use afterwards. Both may still name the control plane that has been removed; a machine that joins would then wait for an address that does not respond."
  zh: "`kubeadm join` 会读取两个 ConfigMap：`cluster-info` 说明 API 的地址，`kubeadm-config` 说明此后使用哪个控制平面节点。二者都可能仍指向已移除的节点，使新加入的机器一直等待无响应的地址。"
preconditions:
  - note: {en: "The API server of {{ to.name }} is available", zh: "{{ to.name }} 的 API server 可用"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server=https://{{ to.host }}:{{ api.port }} --request-timeout=20s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
  - note: {en: "`cluster-info` contains the CA certificate of the cluster", zh: "`cluster-info` 中的 CA 证书与集群一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ api.kubectl }} -n kube-public get configmap cluster-info -o jsonpath='{.data.kubeconfig}' | sed -n 's/^ *certificate-authority-data: *//p' | base64 -d)
      ours=$({{ api.kubectl }} -n kube-system get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')
      [ -n "$ours" ] || { echo 'no authority in kube-root-ca.crt' >&2; exit 1; }
      [ "$theirs" = "$ours" ] || { echo 'the certificate authority in cluster-info is not the one of the cluster' >&2; exit 1; }
      echo 'one certificate authority'
    expect: one certificate authority
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up both ConfigMaps, then change the address where it is that of another machine of this plan", zh: "先备份两个 ConfigMap，再修改其中的地址（仅当它属于本计划中的其他机器时才修改）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.bootstrap(api, machines, to) }}
      {{ installer.notes(migration) }}
      umask 077
      mkdir -p "$notes"
      change() {
        local found wanted
        found=$(text "$1" "$2" "$3")
        if ! names_another "$found" "$4"; then echo "$2 stays as it is"; return 0; fi
        [ -e "$notes/$5" ] || { printf '%s\n' "$found" > "$notes/$5.part"; mv "$notes/$5.part" "$notes/$5"; }
        wanted=$(repointed "$4" <<< "$found")
        put "$1" "$2" "$3" "$wanted"
        [ "$(text "$1" "$2" "$3")" = "$wanted" ] || { echo "$2 does not hold what was written" >&2; exit 1; }
        echo "$2 names {{ to.host }}:{{ api.port }}"
      }
      change kube-public cluster-info kubeconfig server '{{ step | replace('/', '.') }}.cluster-info'
      change kube-system kubeadm-config ClusterConfiguration controlPlaneEndpoint '{{ step | replace('/', '.') }}.kubeadm-config'
      echo 'both are as they must be'
    expect: both are as they must be
    timeoutSeconds: 180
verify:
  - note: {en: "Neither ConfigMap points to another machine of this plan", zh: "二者都不再指向本计划中的其他机器"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.bootstrap(api, machines, to) }}
      info=$(text kube-public cluster-info kubeconfig)
      config=$(text kube-system kubeadm-config ClusterConfiguration)
      if names_another "$info" server || names_another "$config" controlPlaneEndpoint; then echo 'one of them still names another machine' >&2; exit 1; fi
      theirs=$(sed -n 's/^ *certificate-authority-data: *//p' <<< "$info" | base64 -d)
      ours=$({{ api.kubectl }} -n kube-system get configmap kube-root-ca.crt -o jsonpath='{.data.ca\.crt}')
      [ "$theirs" = "$ours" ] || { echo 'the certificate authority in cluster-info is not the one of the cluster' >&2; exit 1; }
      grep -E '^ *server:' <<< "$info"
      echo 'machines that join are sent to one that is there'
    expect: are sent to one that is there
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the previous content", zh: "恢复原有内容"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.bootstrap(api, machines, to) }}
      {{ installer.notes(migration) }}
      put_back() {
        [ -e "$notes/$4" ] || return 0
        put "$1" "$2" "$3" "$(cat "$notes/$4")"
        rm -f "$notes/$4"
      }
      put_back kube-public cluster-info kubeconfig '{{ step | replace('/', '.') }}.cluster-info'
      put_back kube-system kubeadm-config ClusterConfiguration '{{ step | replace('/', '.') }}.kubeadm-config'
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "The CA certificate differs (`the certificate authority in cluster-info is not the one of the cluster`)", zh: "CA 证书不一致（`the certificate authority in cluster-info is not the one of the cluster`）"}
    action: {en: "Someone has replaced the CA, which this plan never does. Find out when and why before any machine joins.", zh: "有人更换了 CA，而本计划从不这样做。在任何机器加入之前，请先查明更换的时间与原因。"}
  - symptom: {en: "One of the ConfigMaps contains another address and was not changed (`… stays as it is`)", zh: "某个 ConfigMap 指向其他地址，未被修改（`… stays as it is`）"}
    action: {en: "The address belongs neither to {{ to.name }} nor to another machine of this plan: it is a load balancer or a name. That is correct as long as it points to a control plane that runs.", zh: "该地址既不属于 {{ to.name }}，也不属于本计划中的其他机器，而是负载均衡器或域名。只要它指向正在运行的控制平面节点即可。"}
pause: {en: "Yes.", zh: "可以。"}
unlike:
  en: "Changing these addresses also where they point to a load balancer. Machines that join then depend on a single control plane."
  zh: "即使其中是负载均衡器的地址也照样修改。新加入的机器会因此依赖单个控制平面节点。"
