# Part of the first step: the files that only a machine has that the plan resets.
checks:
  - note: {en: "Other machines have, or get, the files of those that are reset", zh: "将被重置的机器上的文件，其他机器已有或将会获得"}
    on: workstation
    call: configuration_check
    timeoutSeconds: 1800
