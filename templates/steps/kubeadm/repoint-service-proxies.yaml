# Points kube-proxy on all nodes at the endpoint of the API.
title: {en: "Point kube-proxy at {{ join_url }}", zh: "将 kube-proxy 指向 {{ join_url }}"}
why:
  en: "kube-proxy reads its ConfigMap when it starts. The ConfigMap gets the address that remains valid after the migration, and kube-proxy is restarted node by node. Rules that are in place keep working meanwhile."
  zh: "kube-proxy 在启动时读取其 ConfigMap。将其中的地址改为迁移后仍然有效的地址，并逐节点重启 kube-proxy；其间已生效的规则保持不变。"
preconditions:
  - note: {en: "The API is available at the new address", zh: "新地址上的 API 可用"}
    on: workstation
    shell: |
      set -euo pipefail
      kubectl --server={{ join_url }} --request-timeout=20s get --raw=/readyz
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Back up the ConfigMap, then change only the address in it", zh: "先备份 ConfigMap，再修改其中的地址（其他内容不变）"}
    on: workstation
    shell: |
      set -euo pipefail
      found=$({{ api.kubectl }} -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
      if [ -z "$found" ]; then echo 'this cluster has no kube-proxy'; exit 0; fi
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/kube-proxy.json"
      # Without the version of the object: a patch that names an older one is refused.
      [ -e "$kept" ] || { {{ api.kubectl }} -n kube-system get configmap kube-proxy -o json | sed '/^ *"resourceVersion": /d' > "$kept.part" && mv "$kept.part" "$kept"; }
      file=$(mktemp)
      trap 'rm -f "$file"' EXIT
      {{ api.kubectl }} -n kube-system get configmap kube-proxy -o jsonpath='{.data.kubeconfig\.conf}' > "$file"
      cluster=$(kubectl config view --kubeconfig="$file" --minify -o jsonpath='{.clusters[0].name}')
      kubectl config set-cluster "$cluster" --server={{ join_url }} --kubeconfig="$file" > /dev/null
      {{ api.kubectl }} -n kube-system create configmap kube-proxy --dry-run=client -o json --from-file=kubeconfig.conf="$file" |
        {{ api.kubectl }} -n kube-system patch configmap kube-proxy --type merge --patch-file /dev/stdin
      echo 'the ConfigMap has the new address'
    timeoutSeconds: 120
    expect: has the new address|has no kube-proxy
  - note: {en: "Restart kube-proxy (rolling update)", zh: "滚动重启 kube-proxy"}
    on: workstation
    shell: |
      set -euo pipefail
      found=$({{ api.kubectl }} -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
      if [ -z "$found" ]; then echo 'this cluster has no kube-proxy'; exit 0; fi
      {{ api.kubectl }} -n kube-system rollout restart daemonset/kube-proxy
      {{ api.kubectl | replace('--request-timeout=20s', '--request-timeout=0') }} -n kube-system rollout status daemonset/kube-proxy --timeout=30m
    timeoutSeconds: 1860
    expect: successfully rolled out|has no kube-proxy
verify:
  - note: {en: "The ConfigMap has the new address", zh: "ConfigMap 已是新地址"}
    on: workstation
    shell: |
      set -euo pipefail
      found=$({{ api.kubectl }} -n kube-system get daemonset kube-proxy --ignore-not-found -o name)
      if [ -z "$found" ]; then echo 'this cluster has no kube-proxy'; exit 0; fi
      {{ api.kubectl }} -n kube-system get configmap kube-proxy -o jsonpath='{.data.kubeconfig\.conf}{"\n"}'
    expect: "server: {{ join_url | pattern }}$|has no kube-proxy"
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the ConfigMap, and restart kube-proxy", zh: "恢复 ConfigMap，并重启 kube-proxy"}
    on: workstation
    shell: |
      set -euo pipefail
      kept="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/kube-proxy.json"
      if [ ! -e "$kept" ]; then echo 'nothing to bring back'; exit 0; fi
      {{ api.kubectl }} -n kube-system patch configmap kube-proxy --type merge --patch-file "$kept"
      {{ api.kubectl }} -n kube-system rollout restart daemonset/kube-proxy
      {{ api.kubectl | replace('--request-timeout=20s', '--request-timeout=0') }} -n kube-system rollout status daemonset/kube-proxy --timeout=30m
      {{ shell.brought_back('"$kept"') }}
    timeoutSeconds: 1920
leaves:
  - "~/replank-backups/{{ migration }}"
trouble:
  - symptom: {en: "The rolling update does not finish", zh: "滚动更新无法结束"}
    action: {en: "A node that is not Ready blocks it. The kube-proxy pods that have restarted work. Continue when the others have restarted too, or run the rollback.", zh: "滚动更新被某个未就绪的节点阻挡。已重启的 kube-proxy 可正常工作；待其余节点完成后继续，或执行回滚。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run this step again.", zh: "重新执行本步骤即可。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
unlike:
  en: "Changing the ConfigMap without restarting kube-proxy. Each kube-proxy keeps using the old address until it happens to restart."
  zh: "修改 ConfigMap 后没有重启 kube-proxy。各实例会一直使用旧地址，直到碰巧重启。"
