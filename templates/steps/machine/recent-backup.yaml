# Checks before a machine is reinstalled that there is a recent backup, in case the other machines fail meanwhile.
preconditions:
  - note: {en: "There is a backup from the last 24 hours", zh: "已有 24 小时内的备份"}
    on: workstation
    call: os_assert_recent_backup
