# Copies local volumes to another node, and replaces their PersistentVolumes. The rollback is the same move in the other direction.
title:
  en: "Copy {{ name }}{% if size %} ({{ size }}){% endif %} from {{ from.name }} to {{ to.name }}"
  zh: "将 {{ name }}{% if size %}（{{ size }}）{% endif %}从 {{ from.name }} 复制到 {{ to.name }}"
why:
  en: "The data of {{ claims | join(', ') }} in the namespace {{ namespace }} is on the disk of {{ from.name }}. The step copies it through the workstation to the same path of {{ to.name }}, compares both copies, and replaces each PersistentVolume with one of the same name for {{ to.name }}. No PVC and no workload is edited. The old copy stays until a later step deletes it.{% if is_interim %} A later step moves the data on to {{ destination }}.{% endif %}"
  zh: "命名空间 {{ namespace }} 中 {{ claims | join('、') }} 的数据位于 {{ from.name }} 的磁盘上。本步骤经由工作站将其复制到 {{ to.name }} 的相同路径，比对两份副本，再用指向 {{ to.name }} 的同名 PersistentVolume 替换原对象。不修改 PVC 和工作负载。旧副本保留，由后续步骤删除。{% if is_interim %}之后还有一个步骤会把数据移到 {{ destination }}。{% endif %}"
risk:
  en: "{% if workloads %}The pods of {{ workloads | join(', ') }} that mount{% else %}All pods that mount{% endif %} {{ namespace }}/{{ claims | join(', ') }} stop, and start again on {{ to.name }}."
  zh: "{% if workloads %}{{ workloads | join('、') }} 中{% endif %}挂载 {{ namespace }}/{{ claims | join('、') }} 的 Pod 会停止，随后在 {{ to.name }} 上重新启动。"
preconditions:
  - note: {en: "The volumes can be copied, their pods can follow, and {{ to.name }} has room", zh: "卷可以复制，Pod 可以随之迁移，且 {{ to.name }} 空间足够"}
    on: workstation
    call: local_volume_assert_movable {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 1800
run:
  - note: {en: "No workload and no replicated storage is worse than before the first removal", zh: "工作负载和多副本存储的状况均不差于首次移除之前"}
    on: workstation
    call: workloads_wait_no_worse
    timeoutSeconds: 1900
    retryEverySeconds: 5
  - note: {en: "Save the PersistentVolumes", zh: "保存 PersistentVolume 对象"}
    on: workstation
    call: local_volume_save {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 300
  - note: {en: "Copy the data while the pods run", zh: "在 Pod 运行期间复制数据"}
    on: workstation
    call: local_volume_copy_live {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 86400
  - note: {en: "Cordon {{ from.name }}, and evict the pods that mount the volumes", zh: "封锁 {{ from.name }}，并驱逐挂载这些卷的 Pod"}
    on: workstation
    call: local_volume_stop_pods {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 1900
  - note: {en: "Copy the rest, and compare both copies by checksum", zh: "复制剩余数据，并按校验和比对两份副本"}
    on: workstation
    call: local_volume_copy_final {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 86400
  - note: {en: "Replace the PersistentVolumes with ones for {{ to.name }}", zh: "将 PersistentVolume 替换为指向 {{ to.name }} 的对象"}
    on: workstation
    call: local_volume_switch {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 1800
  - note: {en: "Undo the cordon, and wait until the pods are Ready on {{ to.name }}", zh: "解除封锁，并等待 Pod 在 {{ to.name }} 上就绪"}
    on: workstation
    call: local_volume_start_pods {{ from.name }} {{ to.name }} {{ volumes }}{{ ' interim' if is_interim }}
    timeoutSeconds: 2400
verify:
  - note: {en: "Each PVC is Bound to the copy on {{ to.name }}", zh: "每个 PVC 均已绑定到 {{ to.name }} 上的副本"}
    on: workstation
    call: local_volume_assert_moved {{ from.name }} {{ to.name }} {{ volumes }}
    retryEverySeconds: 5
rollback:
  - note: {en: "Save the PersistentVolumes, unless the record has them", zh: "若记录中没有 PersistentVolume 对象，则保存"}
    on: workstation
    call: local_volume_save {{ to.name }} {{ from.name }} {{ volumes }}
    timeoutSeconds: 300
  - note: {en: "If a volume is on {{ to.name }}, copy its data back while the pods run", zh: "若卷已在 {{ to.name }} 上，则在 Pod 运行期间将数据复制回去"}
    on: workstation
    call: local_volume_copy_live {{ to.name }} {{ from.name }} {{ volumes }}
    timeoutSeconds: 86400
  - note: {en: "Evict the pods that mount it there", zh: "驱逐在该节点挂载它的 Pod"}
    on: workstation
    call: local_volume_stop_pods {{ to.name }} {{ from.name }} {{ volumes }}
    timeoutSeconds: 1900
  - note: {en: "Copy the rest, and compare both copies by checksum", zh: "复制剩余数据，并按校验和比对两份副本"}
    on: workstation
    call: local_volume_copy_final {{ to.name }} {{ from.name }} {{ volumes }}
    timeoutSeconds: 86400
  - note: {en: "Replace the PersistentVolumes with ones for {{ from.name }}", zh: "将 PersistentVolume 替换为指向 {{ from.name }} 的对象"}
    on: workstation
    call: local_volume_switch {{ to.name }} {{ from.name }} {{ volumes }}
    timeoutSeconds: 1800
  - note: {en: "Undo the cordons, and wait until the pods are Ready on {{ from.name }}", zh: "解除封锁，并等待 Pod 在 {{ from.name }} 上就绪"}
    on: workstation
    call: local_volume_start_pods {{ to.name }} {{ from.name }} {{ volumes }}{{ ' interim' if was_interim }}
    timeoutSeconds: 2400
  - note: {en: "Delete a copy on {{ to.name }} that is incomplete", zh: "删除 {{ to.name }} 上不完整的副本"}
    on: workstation
    call: local_volume_discard {{ to.name }} {{ from.name }} {{ volumes }}
    timeoutSeconds: 3600
leaves:
  - "~/replank-backups/{{ migration }}"
  - "/var/backups/replank/{{ migration }}"
trouble:
  - symptom: {en: "`No space left on device`, or the step was interrupted", zh: "出现 `No space left on device`，或步骤被中断"}
    action: {en: "The data on {{ from.name }} is unchanged, and the pods may be stopped. Run the step again: it never copies a volume that points to {{ to.name }}. Or run the rollback, which starts the pods on {{ from.name }}.", zh: "{{ from.name }} 上的数据未被改动，但 Pod 可能已停止。请重新执行本步骤：已指向 {{ to.name }} 的卷不会再被复制。也可以回滚，Pod 会在 {{ from.name }} 上重新启动。"}
  - symptom: {en: "`expected an equal copy`", zh: "出现 `expected an equal copy`"}
    action: {en: "A program outside of these pods writes to the directory, or the file system of {{ to.name }} cannot store an attribute. Fix that and run the step again, or run the rollback.", zh: "有这些 Pod 之外的程序在写入该目录，或 {{ to.name }} 的文件系统无法保存某项属性。排除原因后重新执行本步骤，或回滚。"}
  - symptom: {en: "The pods do not become Ready on {{ to.name }}", zh: "Pod 未能在 {{ to.name }} 上就绪"}
    action: {en: "`kubectl -n {{ namespace }} describe pod` shows the cause. The rollback moves the data back, with all writes since the move.", zh: "`kubectl -n {{ namespace }} describe pod` 会显示原因。回滚会把数据连同迁移之后的所有写入一起移回。"}
  - symptom: {en: "{{ to.name }} fails after a volume was replaced", zh: "卷替换之后 {{ to.name }} 发生故障"}
    action: {en: "The old copy on {{ from.name }} lacks the writes since then. To use it anyway, switch {{ to.name }} off, force-delete the pods, delete the PersistentVolume and remove its finalizers, delete this step's files `*.compared` in the record, and run the rollback.", zh: "{{ from.name }} 上的旧副本缺少此后的写入。若仍要使用它：关闭 {{ to.name }}，强制删除 Pod，删除 PersistentVolume 并移除其 finalizers，删除记录中本步骤的 `*.compared` 文件（如有），然后回滚。"}
  - symptom: {en: "{{ from.name }} fails while a PVC is Lost", zh: "PVC 处于 Lost 状态时 {{ from.name }} 发生故障"}
    action: {en: "The copy on {{ to.name }} was compared. Delete this step's files `*.compared` in the record, and run the step again.", zh: "{{ to.name }} 上的副本已比对完成。删除记录中本步骤的 `*.compared` 文件，然后重新执行本步骤。"}
pause: {en: "Yes, after the verification.", zh: "验证通过后可以暂停。"}
disruptions: applicationUnavailable
