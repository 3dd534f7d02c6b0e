# Deletes the copy of local volumes that an earlier step has left on a machine.
title: {en: "Delete the old copy of {{ name }} on {{ from.name }}", zh: "删除 {{ from.name }} 上 {{ name }} 的旧副本"}
why:
  en: "The PVCs {{ claims | join(', ') }} of the namespace {{ namespace }} use the copy on {{ to.name }}. The step deletes their directories on {{ from.name }}, and prints each path first. A mount point is emptied."
  zh: "命名空间 {{ namespace }} 的 PVC {{ claims | join('、') }} 已使用 {{ to.name }} 上的副本。本步骤删除它们在 {{ from.name }} 上的目录，删除前会打印各路径。挂载点只会被清空。"
preconditions:
  - note: {en: "Each PVC is Bound to the copy on {{ to.name }}", zh: "每个 PVC 均已绑定到 {{ to.name }} 上的副本"}
    on: workstation
    call: local_volume_assert_moved {{ from.name }} {{ to.name }} {{ volumes }}
    retryEverySeconds: 5
run:
  - note: {en: "Delete the old directories on {{ from.name }}", zh: "删除 {{ from.name }} 上的旧目录"}
    on: workstation
    call: local_volume_delete_old {{ from.name }} {{ to.name }} {{ volumes }}
    timeoutSeconds: 7200
verify:
  - note: {en: "The old directories are gone or empty", zh: "旧目录已不存在或为空"}
    on: "{{ from.name }}"
    call: local_data_assert_deleted {{ volumes }}
noWayBack:
  en: "The old copy of {{ namespace }}/{{ claims | join(', ') }} on {{ from.name }} is deleted. The only copy is then on {{ to.name }}."
  zh: "{{ from.name }} 上 {{ namespace }}/{{ claims | join('、') }} 的旧副本被删除，此后唯一的副本位于 {{ to.name }}。"
trouble:
  - symptom: {en: "The PVC was deleted or replaced since the move", zh: "迁移之后 PVC 已被删除或替换"}
    action: {en: "Nothing was deleted. On {{ from.name }}, the files `path` below /var/backups/replank/{{ migration }}/volumes have the old directories. Delete or move those of these PVCs, and run `bash run.sh done {{ step }}`.", zh: "未删除任何内容。{{ from.name }} 上 /var/backups/replank/{{ migration }}/volumes 下的 `path` 文件记录了旧目录。删除或移走这些 PVC 的目录后，执行 `bash run.sh done {{ step }}`。"}
pause: {en: "Yes.", zh: "可以暂停。"}
