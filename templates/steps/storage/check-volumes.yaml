# Part of the first step of a plan that copies local volumes.
checks:
  - note: {en: "The local volumes can be copied, their pods can follow, and their new nodes have room", zh: "本地卷可以复制，Pod 可以随之迁移，且目标节点空间足够"}
    on: workstation
    call: local_volume_check
    timeoutSeconds: 3600
