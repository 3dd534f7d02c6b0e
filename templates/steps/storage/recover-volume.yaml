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
    call: volume_assert_claim_on {{ namespace }} {{ claim }} {{ from.name }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_set
    note: {en: "The StatefulSet has as many replicas as the spec declares", zh: "StatefulSet 的副本数与 spec 一致"}
    on: workstation
    call: volume_assert_replicas {{ namespace }} {{ owner.name }} {{ volumes }}
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: is_operated
    note: {en: "The operator that recreates the PVC and the Deployment is running", zh: "负责重建 PVC 与 Deployment 的 operator 正在运行"}
    on: workstation
    call: volume_assert_operator {{ owner.operator_namespace }} {{ owner.operator }}
    timeoutSeconds: 120
    retryEverySeconds: 10
  - note: {en: "The node that gets the volume is schedulable", zh: "接收该卷的节点可调度"}
    on: workstation
    call: volume_assert_schedulable {{ to.name }}
    timeoutSeconds: 120
    retryEverySeconds: 10
  - note: {en: "No other PVC binds the pod to another machine", zh: "其 Pod 没有其他 PVC 绑定在别的机器上"}
    on: workstation
    call: volume_assert_movable {{ namespace }} {{ claim }} {{ from.name }} {{ to.name }}
    timeoutSeconds: 120
    retryEverySeconds: 5
  - when: others
    note: {en: "The other volumes are in use by pods that are Ready", zh: "其余的卷均由就绪的 Pod 使用"}
    on: workstation
    call: volume_assert_in_use {{ namespace }} {{ others | join(' ') }}
    timeoutSeconds: 300
    retryEverySeconds: 10
  - {each: was_whole, note: {en: "The data of the application is complete before one of its volumes is deleted", zh: "删除其中一个卷之前，应用数据完整"}, on: workstation, shell: "if [ -e \"{{ kept }}.volume\" ]; then echo 'this step continues an earlier attempt, and checks the data at its end'; exit 0; fi\nset -euo pipefail\n# The kubeconfig of the workstation may contain the address of a removed machine.\nkubectl() { command {{ api.kubectl | replace(' --request-timeout=20s', '') }} \"$@\"; }\n{{ item.shell }}", expect: "{% if item.expect %}({{ item.expect }})|checks the data at its end{% endif %}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
run:
  - note: {en: "Back up the objects of the PVC and its volume{% if not has_failed %}, and retain the old volume: it is deleted after the new one has been verified{% endif %}", zh: "备份 PVC 与卷的对象{% if not has_failed %}，并保留旧卷：确认新卷可用之后才删除{% endif %}"}
    on: workstation
    call: volume_back_up {{ namespace }} {{ claim }}{{ ' retain' if not has_failed }}
    timeoutSeconds: 120
  - note: {en: "Delete the PVC, then {% if is_set %}its pod{% else %}the Deployment{% endif %}, while only {{ to.name }} is schedulable", zh: "在只有 {{ to.name }} 可调度时，先删除 PVC，再删除{% if is_set %} Pod{% else %} Deployment{% endif %}"}
    on: workstation
    call: volume_recreate {{ namespace }} {{ claim }} {{ to.name }}{% if is_operated %} {{ owner.name }}{% endif %}
    timeoutSeconds: 1800
  - when: "!has_failed"
    note: {en: "Its pod is Ready on {{ to.name }}, before the old volume is deleted", zh: "删除旧卷之前，Pod 已在 {{ to.name }} 上就绪"}
    on: workstation
    call: volume_assert_pod_ready {{ namespace }} {{ claim }} {{ to.name }}
    timeoutSeconds: 900
    retryEverySeconds: 10
  - {each: proved, note: {en: "The data of the application is complete again, before the old volume is deleted", zh: "删除旧卷之前，应用数据已恢复完整"}, on: workstation, shell: "set -euo pipefail\n# The kubeconfig of the workstation may contain the address of a removed machine.\nkubectl() { command {{ api.kubectl | replace(' --request-timeout=20s', '') }} \"$@\"; }\n{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
  - note: {en: "Delete the old volume", zh: "删除旧卷"}
    on: workstation
    call: volume_delete_old{{ ' retain' if not has_failed }}
    timeoutSeconds: 900
verify:
  - note: {en: "Its pod is Ready on {{ to.name }}", zh: "Pod 已在 {{ to.name }} 上就绪"}
    on: workstation
    call: volume_assert_pod_ready {{ namespace }} {{ claim }} {{ to.name }}
    timeoutSeconds: 900
    retryEverySeconds: 10
  - {each: healed, note: {en: "The data of the application is complete again", zh: "应用数据已恢复完整"}, on: workstation, shell: "set -euo pipefail\n# The kubeconfig of the workstation may contain the address of a removed machine.\nkubectl() { command {{ api.kubectl | replace(' --request-timeout=20s', '') }} \"$@\"; }\n{{ item.shell }}", expect: "{{ item.expect or '' }}", timeout: "{{ item.timeout }}", retry: "{{ item.retry or '' }}"}
  - note: {en: "Every node that this step cordoned is schedulable again", zh: "本步骤设为禁止调度的节点均已恢复为可调度"}
    on: workstation
    call: volume_assert_uncordoned
rollback:
  - note: {en: "Uncordon the nodes that this step cordoned, and no others", zh: "仅将本步骤设为禁止调度的节点恢复为可调度"}
    on: workstation
    call: node_uncordon
    timeoutSeconds: 600
  - note: {en: "If nothing was deleted, reset the step as if it had not begun", zh: "若尚未删除任何对象，则将本步骤恢复为未开始"}
    on: workstation
    call: volume_reset {{ namespace }} {{ claim }}{{ ' retain' if not has_failed }}
    timeoutSeconds: 120
leaves:
  - "~/replank-backups/{{ migration }}"
noWayBack:
  en: "{% if has_failed %}Once the PVC is deleted, the data on the old volume is gone{% else %}The old volume is kept until the new one has been verified; then it is deleted, and the data on it is gone{% endif %}{% if data == 'replicated' %}; the application still has the data on its other volumes{% elif data == 'disposable' %}, as the spec permits{% else %} permanently{% endif %}. The rollback only uncordons the nodes; the step must then be repeated.{% if not has_failed %} While the old volume exists, it can be restored by hand: see above, under what to do when the step fails.{% endif %}"
  zh: "{% if has_failed %}PVC 一旦删除，旧卷上的数据就会丢失{% else %}旧卷会保留到新卷确认可用为止，随后删除，卷上的数据也随之丢失{% endif %}{% if data == 'replicated' %}，但应用的其余卷上仍有这些数据{% elif data == 'disposable' %}，spec 允许如此{% else %}，且无法找回{% endif %}。回滚只会将节点恢复为可调度，之后须重做本步骤。{% if not has_failed %}只要旧卷还在，就可以手工恢复：方法见上文的失败处理。{% endif %}"
trouble:
  - symptom: {en: "`expected no other PVC that keeps the pod …`", zh: "`expected no other PVC that keeps the pod …`：其 Pod 的另一个 PVC 位于别的机器上"}
    action: {en: "Nothing was deleted. A pod cannot run on two machines, so its PVCs cannot be moved one by one. Move the application with its own tools, and remove it from `storage` in the spec.", zh: "尚未删除任何对象。一个 Pod 不能同时运行在两台机器上，因此无法逐个重建它的 PVC。请用应用自身的方式迁移，并将其从 spec 的 `storage` 中移除。"}
  - symptom: {en: "`expected the volume … on {{ to.name }}` or `expected a new PVC`: the new volume is on another machine, or the pod stays Pending", zh: "`expected the volume … on {{ to.name }}` 或 `expected a new PVC`：新卷创建在其他机器上，或 Pod 一直 Pending"}
    action: {en: "`kubectl describe pod` shows the reason. A storage class that binds immediately (`volumeBindingMode: Immediate`) chooses a machine before the pod is scheduled. A node selector or an anti-affinity rule may keep the pod off {{ to.name }}. A class without a provisioner needs a volume that is created there by hand. Correct that, and run the step again.", zh: "`kubectl describe pod` 会给出原因。立即绑定（`volumeBindingMode: Immediate`）的存储类在 Pod 调度之前就选定了机器；节点选择器或反亲和性可能使 Pod 无法调度到 {{ to.name }}；没有 provisioner 的存储类需要事先在该机器上手工创建卷。处理后重做本步骤。"}
  - symptom: {en: "`expected the old volume … to be gone`", zh: "`expected the old volume … to be gone`：旧卷仍然存在"}
    action: {en: "A finalizer blocks the deletion: `kubectl get pv -o yaml` shows which. Its driver must release the volume; you may have to remove the machine from the driver first. A helper pod that waits for {{ from.name }} may be deleted.", zh: "有 finalizer 阻止删除，可用 `kubectl get pv -o yaml` 查看。需由存储驱动释放该卷，或告知驱动该机器已不存在。等待 {{ from.name }} 的辅助 Pod 可以删除。"}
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
