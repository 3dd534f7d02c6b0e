# Checks before a machine is reinstalled that there is a recent backup, in case the other machines fail meanwhile.
preconditions:
  - note: {en: "There is a backup from the last 24 hours", zh: "已有 24 小时内的备份"}
    on: workstation
    shell: |
      set -euo pipefail
      file="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}/etcd-latest.db"
      test -s "$file" || { echo "no $file: back up first" >&2; exit 1; }
      [ -n "$(find "$file" -mmin -1440)" ] || { echo 'the snapshot of etcd is older than a day: run 20-back-up/etcd again' >&2; exit 1; }
      echo 'there is a backup'
    expect: there is a backup
