# Recreates a volume that is bound to one machine on another machine, where it heals: the PVC is deleted, then the pod or Deployment that mounts it.
# Meanwhile only one node is schedulable.
title: {en: "Recreate PVC {{ claim }} of {{ application }} on {{ to.name }}", zh: "在 {{ to.name }} 上重建 {{ application }} 的 PVC {{ claim }}"}
why:
  en: "The volume is bound to {{ from.name }}, which {% if has_failed %}has failed: its pod would wait forever.{% else %}will be removed: its pod could not move with it.{% endif %} The step deletes the PVC and the {% if is_set %}pod, and the StatefulSet {{ owner.name }}{% else %}Deployment, and the operator {{ owner.operator }}{% endif %} creates both again. Meanwhile, {{ to.name }} is the only schedulable node, so that the new volume is created there.{% if data == 'replicated' %} The application then fills it from its other volumes.{% endif %}{% if is_asked_later %} Another of its volumes is still missing. The step that recreates the last missing volume therefore checks whether the data is complete.{% endif %}"
  zh: "该卷绑定在 {{ from.name }} 上，而它{% if has_failed %}已故障：对应的 Pod 会一直等待。{% else %}即将下线：对应的 Pod 无法随之迁移。{% endif %}本步骤先删除 PVC，再删除{% if is_set %} Pod，由 StatefulSet {{ owner.name }}{% else %} Deployment，由 operator {{ owner.operator }}{% endif %} 重新创建两者。期间只有 {{ to.name }} 可调度，因此新卷必定创建在该机器上。{% if data == 'replicated' %}随后应用从其余的卷自愈。{% endif %}{% if is_asked_later %}此时仍缺少其他卷，因此由重建最后一个缺失卷的步骤检查数据是否完整。{% endif %}"
risk:
  en: "{% if data == 'replicated' %}Until the volume has healed, {{ application }} has {{ others | length }} of {{ volumes }} volumes and needs {{ needs }}.{% elif data == 'disposable' %}The data on the volume is discarded: the new volume is empty.{% else %}The data on this volume exists nowhere else, and is lost.{% endif %} For a minute or two, {{ to.name }} is the only schedulable node."
  zh: "{% if data == 'replicated' %}在该卷自愈之前，{{ application }} 的 {{ volumes }} 个卷中只有 {{ others | length }} 个可用，至少需要 {{ needs }} 个。{% elif data == 'disposable' %}卷上的数据将被丢弃，新卷为空。{% else %}该卷的数据没有其他副本，将会丢失。{% endif %}期间约一两分钟，只有 {{ to.name }} 可调度。"
preconditions:
  - note: {en: "The volume of the PVC is on the machine that the plan names", zh: "PVC 的卷所在机器与计划一致"}
    on: workstation
    shell: |
      set -euo pipefail
      if [ -e "{{ kept }}.volume" ]; then echo 'the step has begun before: it is gone on with'; exit 0; fi
      {{ volume.lies_on(api.kubectl) }}
      found=$({{ api.kubectl }} -n '{{ namespace }}' get pvc '{{ claim }}' -o jsonpath='{.status.phase}{" "}{.spec.volumeName}')
      read -r phase volume <<< "$found"
      [ "$phase" = Bound ] || { echo "the claim is $phase, not Bound" >&2; exit 1; }
      machines=$(lies_on "$volume")
      case " $machines " in
        *' {{ from.name }} '*) ;;
        *) echo "$volume lies on ${machines:-no machine in particular}, and the spec says {{ from.name }}" >&2; exit 1 ;;
      esac
      echo 'the step begins: the claim lies on {{ from.name }}'
    expect: the step (begins|has begun before)
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_set
    note: {en: "The StatefulSet has as many replicas as the spec declares", zh: "StatefulSet 的副本数与 spec 一致"}
    on: workstation
    shell: |
      set -euo pipefail
      replicas=$({{ api.kubectl }} -n '{{ namespace }}' get statefulset '{{ owner.name }}' -o jsonpath='{.spec.replicas}')
      [ "$replicas" = {{ volumes }} ] || { echo "the StatefulSet has $replicas pods, the spec declares the claims of {{ volumes }}" >&2; exit 1; }
      echo 'the spec declares every claim: {{ volumes }} pods'
    expect: the spec declares every claim
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_operated
    note: {en: "The operator that recreates the PVC and the Deployment is running", zh: "负责重建 PVC 与 Deployment 的 operator 正在运行"}
    on: workstation
    shell: |
      set -euo pipefail
      available=$({{ api.kubectl }} -n '{{ owner.operator_namespace }}' get deployment '{{ owner.operator }}' -o jsonpath='{.status.availableReplicas}')
      [ "${available:-0}" -ge 1 ] || { echo 'no pod of {{ owner.operator }} is available: no operator would recreate the Deployment' >&2; exit 1; }
      echo "the operator runs: $available"
    expect: the operator runs
    timeoutSeconds: 120
    retryEverySeconds: 10
  - note: {en: "The node that gets the volume is schedulable", zh: "接收该卷的节点可调度"}
    on: workstation
    shell: |
      set -euo pipefail
      found=$({{ api.kubectl }} get node '{{ to.name }}' -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}{" "}{.spec.unschedulable}{" "}{.spec.taints[*].effect}')
      case "$found " in
        *' true '* | *' NoSchedule '* | *' NoExecute '*) echo "{{ to.name }} takes no pods: $found" >&2; exit 1 ;;
        'True '*) echo '{{ to.name }} takes pods' ;;
        *) echo '{{ to.name }} is not ready' >&2; exit 1 ;;
      esac
    expect: "{{ to.name }} takes pods"
    timeoutSeconds: 120
    retryEverySeconds: 10
  - note: {en: "No other PVC binds the pod to another machine", zh: "其 Pod 没有其他 PVC 绑定在别的机器上"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ volume.lies_on(api.kubectl) }}
      beside=$({{ api.kubectl }} -n '{{ namespace }}' get pods -o jsonpath='{range .items[*]}{.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}' |
        awk -v claim='{{ claim }}' 'index(" " $0 " ", " " claim " ") { for (i = 1; i <= NF; i++) if ($i != claim && !seen[$i]++) print $i }')
      for other in $beside; do
        bound=$({{ api.kubectl }} -n '{{ namespace }}' get pvc "$other" --ignore-not-found -o jsonpath='{.spec.volumeName}')
        if [ -z "$bound" ]; then continue; fi
        machines=$(lies_on "$bound")
        case " $machines " in *' {{ to.name }} '*) continue ;; esac
        for machine in $machines; do
          # What is no node, such as a zone, keeps nobody off a machine.
          node=$({{ api.kubectl }} get node "$machine" --ignore-not-found -o name)
          if [ -n "$node" ] || [ "$machine" = '{{ from.name }}' ]; then
            echo "whoever mounts {{ claim }} mounts $other as well, whose volume lies on $machine: no pod could run on {{ to.name }}" >&2
            exit 1
          fi
        done
      done
      echo 'nothing else keeps the pod off {{ to.name }}'
    expect: nothing else keeps the pod off {{ to.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: others
    note: {en: "The other volumes are in use by pods that are Ready", zh: "其余的卷均由就绪的 Pod 使用"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ volume.mounting(api.kubectl, namespace) }}
      while read -r claim; do
        pods=$(mounting "$claim" < /dev/null)
        grep -q ' True$' <<< "$pods" || { echo "no ready pod mounts $claim" >&2; exit 1; }
      done <<'CLAIMS'
      {% for claim in others %}
      {{ claim }}
      {% endfor %}
      CLAIMS
      echo 'other volumes in use: {{ others | length }}'
    expect: "other volumes in use: {{ others | length }}"
    timeoutSeconds: 300
    retryEverySeconds: 10
  - {each: was_whole, note: {en: "The data of the application is complete before one of its volumes is deleted", zh: "删除其中一个卷之前，应用数据完整"}, on: workstation, shell: "if [ -e \"{{ kept }}.volume\" ]; then echo 'the step has begun before: it is healed at its end'; exit 0; fi\nset -euo pipefail\n# The workstation's own configuration may still name a machine that is gone.\nkubectl() { command {{ api.kubectl | replace(' --request-timeout=20s', '') }} \"$@\"; }\n{{ item.shell }}", expect: "{% if item.expect %}({{ item.expect }})|it is healed at its end{% endif %}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
run:
  - note: {en: "Back up the objects of the PVC and its volume{% if not has_failed %}, and retain the old volume: it is deleted after the new one has been verified{% endif %}", zh: "备份 PVC 与卷的对象{% if not has_failed %}，并保留旧卷：确认新卷可用之后才删除{% endif %}"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      mkdir -p "${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      # Without what the API server itself adds, which it would refuse when the object is made again.
      keep() { sed -e '/^status:/,$d' -e '/^  resourceVersion:/d' -e '/^  uid:/d' -e '/^  creationTimestamp:/d' > "{{ kept }}.$1.yaml"; }
      # A second run must not take the new volume for the old one.
      if [ ! -e "{{ kept }}.volume" ]; then
        old=$({{ api.kubectl }} -n '{{ namespace }}' get pvc '{{ claim }}' -o jsonpath='{.spec.volumeName}')
        [ -n "$old" ]
        {{ api.kubectl }} -n '{{ namespace }}' get pvc '{{ claim }}' -o yaml | keep claim
        {{ api.kubectl }} get pv "$old" -o yaml | keep object
        {% if not has_failed %}
        {{ api.kubectl }} get pv "$old" -o jsonpath='{.spec.persistentVolumeReclaimPolicy}' > "{{ kept }}.policy"
        {% endif %}
        printf '%s' "$old" > "{{ kept }}.volume.part"
        mv -f "{{ kept }}.volume.part" "{{ kept }}.volume"
      fi
      old=$(cat "{{ kept }}.volume")
      {% if not has_failed %}
      # Whoever provided it would delete its data together with the claim.
      bound=$({{ api.kubectl }} -n '{{ namespace }}' get pvc '{{ claim }}' --ignore-not-found -o jsonpath='{.spec.volumeName}')
      if [ "$bound" = "$old" ]; then {{ api.kubectl }} patch pv "$old" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'; fi
      {% endif %}
      echo "the old volume is $old"
    expect: the old volume is
    timeoutSeconds: 120
  - note: {en: "Delete the PVC, then {% if is_set %}its pod{% else %}the Deployment{% endif %}, while only {{ to.name }} is schedulable", zh: "在只有 {{ to.name }} 可调度时，先删除 PVC，再删除{% if is_set %} Pod{% else %} Deployment{% endif %}"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ volume.lies_on(api.kubectl) }}
      {{ volume.mounting(api.kubectl, namespace) }}
      begin_anew() {
        {% if is_set %}
        mounting '{{ claim }}' | while read -r pod _; do {{ api.kubectl }} -n '{{ namespace }}' delete pod "$pod" --wait=false --ignore-not-found < /dev/null; done
        {% else %}
        {{ api.kubectl }} -n '{{ namespace }}' delete deployment '{{ owner.name }}' --wait=false --ignore-not-found
        {% endif %}
      }
      old=$(cat "{{ kept }}.volume")
      takes_pods=$({{ api.kubectl }} get nodes --no-headers -o custom-columns=NAME:.metadata.name,CLOSED:.spec.unschedulable | awk '$2 != "true" && $1 != "{{ to.name }}" { print $1 }')
      # Noted before it is done, and as a whole: these nodes are opened again and no others. A second run forgets nobody.
      umask 077
      closed="{{ kept }}.cordoned"
      { if [ -e "$closed" ]; then cat "$closed"; fi; printf '%s\n' "$takes_pods"; } | awk 'NF && !seen[$0]++' > "$closed.part"
      mv -f "$closed.part" "$closed"
      # However this ends, the nodes take pods again.
      open_again() {
        ended=$? shut=0
        while read -r name; do {{ api.kubectl }} uncordon "$name" < /dev/null || shut=1; done < "$closed"
        if [ "$shut" = 0 ]; then rm -f "$closed"; else echo 'some nodes are still closed: the way back opens them' >&2; exit 1; fi
        exit "$ended"
      }
      trap open_again EXIT
      while read -r name; do {{ api.kubectl }} cordon "$name" < /dev/null; done < "$closed"
      asked=
      for turn in $(seq 120); do
        # Nothing is concluded from a question that is not answered: it is asked again.
        found=$({{ api.kubectl }} -n '{{ namespace }}' get pvc '{{ claim }}' --ignore-not-found -o jsonpath='{.metadata.name}{" "}{.spec.volumeName}') || { sleep 5; continue; }
        read -r name volume <<< "$found"
        if [ -z "$name" ]; then
          # Whoever was made while the old claim was still going has found none: it is made once more.
          if [ $((turn % 6)) = 0 ]; then begin_anew; fi
        elif [ "$volume" = "$old" ]; then
          # The claim first and without waiting: it goes when nobody mounts it any more.
          if [ -z "$asked" ]; then
            {{ api.kubectl }} -n '{{ namespace }}' delete pvc '{{ claim }}' --wait=false
            begin_anew
            asked=yes
          fi
        elif [ -n "$volume" ]; then
          machines=$(lies_on "$volume")
          case " $machines " in *' {{ to.name }} '*) ;; *) echo "the new volume $volume lies on ${machines:-no machine in particular}" >&2; exit 1 ;; esac
          pods=$(mounting '{{ claim }}')
          if grep -q ' {{ to.name }} ' <<< "$pods"; then echo 'the new volume lies on {{ to.name }}, and its pod with it'; exit 0; fi
        fi
        sleep 5
      done
      {{ api.kubectl }} -n '{{ namespace }}' get pvc,pods -o wide >&2 || true
      echo 'claim and pod were not there again within ten minutes' >&2
      exit 1
    timeoutSeconds: 1800
    expect: the new volume lies on {{ to.name }}
  - when: "!has_failed"
    note: {en: "Its pod is Ready on {{ to.name }}, before the old volume is deleted", zh: "删除旧卷之前，Pod 已在 {{ to.name }} 上就绪"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ volume.ready_on(api.kubectl, namespace, claim, to) }}
    expect: the pod is ready on {{ to.name }}
    timeoutSeconds: 900
    retryEverySeconds: 10
  - {each: proved, note: {en: "The data of the application is complete again, before the old volume is deleted", zh: "删除旧卷之前，应用数据已恢复完整"}, on: workstation, shell: "set -euo pipefail\n# The workstation's own configuration may still name a machine that is gone.\nkubectl() { command {{ api.kubectl | replace(' --request-timeout=20s', '') }} \"$@\"; }\n{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
  - note: {en: "Delete the old volume", zh: "删除旧卷"}
    on: workstation
    shell: |
      set -euo pipefail
      old=$(cat "{{ kept }}.volume")
      asked=
      {% if not has_failed %}
      held=yes
      {% endif %}
      for {{ '_' if has_failed else 'turn' }} in $(seq 36); do
        phase=$({{ api.kubectl }} get pv "$old" --ignore-not-found -o jsonpath='{.status.phase}') || phase=unknown
        case $phase in
          '') echo 'the old volume is gone'; exit 0 ;;
          Released | Failed)
            {% if has_failed %}
            # Whoever would empty it waits for a machine that is gone.
            if [ -z "$asked" ]; then {{ api.kubectl }} delete pv "$old" --wait=false; asked=yes; fi
            {% else %}
            if [ -n "$held" ]; then {{ api.kubectl }} patch pv "$old" -p '{"spec":{"persistentVolumeReclaimPolicy":"'"$(cat "{{ kept }}.policy")"'"}}'; held=; fi
            # Whoever provided it removes it in a minute, where that is its way; otherwise only its name in the cluster is left.
            if [ -z "$asked" ] && [ "$turn" -gt 12 ]; then {{ api.kubectl }} delete pv "$old" --wait=false; asked=yes; fi
            {% endif %}
            ;;
        esac
        sleep 5
      done
      {{ api.kubectl }} get pv "$old" >&2 || true
      echo 'the old volume is still there after three minutes' >&2
      exit 1
    timeoutSeconds: 900
    expect: the old volume is gone
verify:
  - note: {en: "Its pod is Ready on {{ to.name }}", zh: "Pod 已在 {{ to.name }} 上就绪"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ volume.ready_on(api.kubectl, namespace, claim, to) }}
    expect: the pod is ready on {{ to.name }}
    timeoutSeconds: 900
    retryEverySeconds: 10
  - {each: healed, note: {en: "The data of the application is complete again", zh: "应用数据已恢复完整"}, on: workstation, shell: "set -euo pipefail\n# The workstation's own configuration may still name a machine that is gone.\nkubectl() { command {{ api.kubectl | replace(' --request-timeout=20s', '') }} \"$@\"; }\n{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
  - note: {en: "Every node that this step cordoned is schedulable again", zh: "本步骤设为禁止调度的节点均已恢复为可调度"}
    on: workstation
    shell: |
      set -euo pipefail
      if [ -e "{{ kept }}.cordoned" ]; then echo 'still closed:' >&2; cat "{{ kept }}.cordoned" >&2; exit 1; fi
      echo 'no node is left closed'
    expect: no node is left closed
rollback:
  - note: {en: "Uncordon the nodes that this step cordoned, and no others", zh: "仅将本步骤设为禁止调度的节点恢复为可调度"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ node.reopen(api.kubectl, migration, step) }}
    expect: take pods as before this step
    timeoutSeconds: 600
  - note: {en: "If nothing was deleted, reset the step as if it had not begun", zh: "若尚未删除任何对象，则将本步骤恢复为未开始"}
    on: workstation
    shell: |
      set -euo pipefail
      if [ -e "{{ kept }}.volume" ]; then
        found=$({{ api.kubectl }} -n '{{ namespace }}' get pvc '{{ claim }}' --ignore-not-found -o jsonpath='{.spec.volumeName}{" "}{.metadata.deletionTimestamp}')
        if [ "$found" = "$(cat "{{ kept }}.volume") " ]; then
          {% if not has_failed %}
          {{ api.kubectl }} patch pv "$(cat "{{ kept }}.volume")" -p '{"spec":{"persistentVolumeReclaimPolicy":"'"$(cat "{{ kept }}.policy")"'"}}'
          {% endif %}
          rm -f "{{ kept }}.volume"
        fi
      fi
      if [ -e "{{ kept }}.volume" ]; then echo 'the claim was deleted: do the step again{% if not has_failed %}, or bring the old volume back by hand while it is there{% endif %}'; else echo 'the claim is as before this step'; fi
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
noWayBack:
  en: "{% if has_failed %}Once the PVC is deleted, the data on the old volume is gone{% else %}The old volume is kept until the new one has been verified; then it is deleted, and the data on it is gone{% endif %}{% if data == 'replicated' %}; the application still has the data on its other volumes{% elif data == 'disposable' %}, as the spec permits{% else %} for good{% endif %}. The rollback only uncordons the nodes; the step must then be repeated.{% if not has_failed %} While the old volume exists, it can be restored by hand: see above, under what to do when the step fails.{% endif %}"
  zh: "{% if has_failed %}PVC 一旦删除，旧卷上的数据就会丢失{% else %}旧卷会保留到新卷确认可用为止，随后删除，卷上的数据也随之丢失{% endif %}{% if data == 'replicated' %}，但应用的其余卷上仍有这些数据{% elif data == 'disposable' %}，spec 允许如此{% else %}，且无法找回{% endif %}。回滚只会将节点恢复为可调度，之后须重做本步骤。{% if not has_failed %}只要旧卷还在，就可以手工恢复：方法见上文的失败处理。{% endif %}"
trouble:
  - symptom: {en: "Another PVC of its pod is on another machine", zh: "其 Pod 的另一个 PVC 位于别的机器上"}
    action: {en: "Nothing was deleted. A pod cannot run on two machines, so its PVCs cannot be moved one by one. Move the application by its own means, and remove it from `storage` in the spec.", zh: "尚未删除任何对象。一个 Pod 不能同时运行在两台机器上，因此无法逐个重建它的 PVC。请用应用自身的方式迁移，并将其从 spec 的 `storage` 中移除。"}
  - symptom: {en: "The new volume is on another machine, or the pod stays Pending", zh: "新卷创建在其他机器上，或 Pod 一直 Pending"}
    action: {en: "`kubectl describe pod` shows the reason. A storage class that binds immediately (`volumeBindingMode: Immediate`) chooses a machine before the pod is scheduled. A node selector or an anti-affinity rule may keep the pod off {{ to.name }}. A class without a provisioner needs a volume that is created there by hand. Correct that, and run the step again.", zh: "`kubectl describe pod` 会给出原因。立即绑定（`volumeBindingMode: Immediate`）的存储类在 Pod 调度之前就选定了机器；节点选择器或反亲和性可能使 Pod 无法调度到 {{ to.name }}；没有 provisioner 的存储类需要事先在该机器上手工创建卷。处理后重做本步骤。"}
  - symptom: {en: "The old volume still exists", zh: "旧卷仍然存在"}
    action: {en: "A finalizer blocks the deletion: `kubectl get pv -o yaml` shows which. Its driver must release the volume, or be informed that the machine is gone. A helper pod that waits for {{ from.name }} may be deleted.", zh: "有 finalizer 阻止删除，可用 `kubectl get pv -o yaml` 查看。需由存储驱动释放该卷，或告知驱动该机器已不存在。等待 {{ from.name }} 的辅助 Pod 可以删除。"}
  - when: "!has_failed"
    symptom: {en: "The new volume does not work, and the old one is to be restored", zh: "新卷不可用，需要恢复旧卷"}
    action: {en: "It exists until the command `Delete the old volume` has run: `kubectl get pv` shows it as Released. Stop the pods that mount the PVC ({% if is_set %}`kubectl -n {{ namespace }} scale statefulset {{ owner.name }} --replicas=0`{% else %}first the operator: `kubectl -n {{ owner.operator_namespace }} scale deployment {{ owner.operator }} --replicas=0`, then `kubectl -n {{ namespace }} scale deployment {{ owner.name }} --replicas=0`{% endif %}) and delete the new PVC {{ claim }}. Release the old volume, whose name is in `{{ kept }}.volume`, with `kubectl patch pv NAME -p '{\"spec\":{\"claimRef\":null}}'`. Create the old PVC again with `kubectl create -f {{ kept }}.claim.yaml`, and scale the workload back to its former number of replicas. Then run the rollback.", zh: "在执行“删除旧卷”命令之前，旧卷仍然存在，`kubectl get pv` 中显示为 Released。先停止挂载该 PVC 的 Pod（{% if is_set %}`kubectl -n {{ namespace }} scale statefulset {{ owner.name }} --replicas=0`{% else %}先停 operator：`kubectl -n {{ owner.operator_namespace }} scale deployment {{ owner.operator }} --replicas=0`，再执行 `kubectl -n {{ namespace }} scale deployment {{ owner.name }} --replicas=0`{% endif %}），并删除新的 PVC {{ claim }}。旧卷名称记录在 `{{ kept }}.volume` 中：用 `kubectl patch pv NAME -p '{\"spec\":{\"claimRef\":null}}'` 释放它，用 `kubectl create -f {{ kept }}.claim.yaml` 重新创建原 PVC，再恢复原有的副本数。最后执行回滚。"}
  - when: healed
    symptom: {en: "The volume does not heal in time", zh: "未能在时限内自愈"}
    action: {en: "Do not continue: the next volume must not be deleted before this one is complete. Repeat the check for as long as it takes; the log of the application shows the progress.", zh: "不要继续：当前卷自愈完成之前，不得删除下一个卷。可以反复执行该检查，进度见应用自身的日志。"}
  - symptom: {en: "The step was interrupted", zh: "步骤中途中断"}
    action: {en: "Run it again from its preconditions: it continues where it stopped, and uncordons the nodes that it has cordoned. To leave the step for now, run the rollback, which uncordons them as well.", zh: "从前置检查开始重做：它会从中断处继续，并将本步骤设为禁止调度的节点恢复为可调度。若暂时搁置，请执行回滚，同样会恢复这些节点。"}
pause: {en: "Yes, after the verification.", zh: "可以，须在验证通过之后。"}
disruptions: "{% if data != 'replicated' %}dataDiscarded{% endif %}"
unlike:
  en: "Deleting the PVC and waiting for it, which never ends while its pod exists. Or continuing as soon as the new pod runs: that does not mean that the volume has healed."
  zh: "删除 PVC 后一直等待它消失：只要 Pod 还在，就永远等不到。或者一见新 Pod 运行就继续：这并不表示该卷已经自愈。"
