# Included by the clean-up of a machine. Its backups hold keys and snapshots of the cluster, which must not leave with the machine.
run:
  - note: {en: "Move the backups of all plans to the workstation, and delete the snapshots of etcd among them", zh: "将所有计划在本机留下的备份移至工作机，并删除其中的 etcd 快照"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ shell.unless_it_is_the_workstation(here, migration) }}
      umask 077
      mkdir -p "$record"
      archive="$record/{{ step | replace('/', '.') }}.backups.tar.gz"
      if [ ! -e "$archive" ]; then
        {{ here.ssh }} "{{ here.sudo }}sh -c 'mkdir -p /var/backups/replank && tar -C /var/backups -czf - --exclude=*.db --exclude=*.db.part replank'" </dev/null > "$archive.part"
        tar -tzf "$archive.part" > /dev/null
        mv -f "$archive.part" "$archive"
      fi
      {{ here.ssh }} '{{ here.sudo }}rm -rf -- /var/backups/replank' </dev/null
      echo "the backups of {{ here.name }} are in $archive"
    timeoutSeconds: 900
