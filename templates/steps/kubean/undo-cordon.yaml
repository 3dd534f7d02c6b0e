# Included before an operation that runs `upgrade-cluster.yml`. When that playbook fails, it leaves a node cordoned, and at its next run it takes
# the cordon for a deliberate one (kubespray, `needs_cordoning` in roles/upgrade/pre-upgrade and post-upgrade).
run:
  - note: {en: "Record which control planes are schedulable; after a failed attempt, uncordon them", zh: "记录哪些控制面节点可调度；若上次尝试失败，则恢复这些节点的调度"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ installer.only_after_failure(kubean, operation) }}
      {{ installer.notes(migration) }}
      file="$notes/{{ operation.name }}.schedulable"
      if [ "$last" = 0 ]; then
        mkdir -p "$notes"
        nodes=$({{ api.kubectl }} get nodes --no-headers)
        awk 'index(" {{ operation.cordons | join(' ') }} ", " " $1 " ") && $2 !~ /SchedulingDisabled/ { print $1 }' <<< "$nodes" > "$file"
      elif [ -e "$file" ]; then
        while read -r name; do {{ api.kubectl }} uncordon "$name" </dev/null; done < "$file"
      fi
    timeoutSeconds: 120
    retryEverySeconds: 5
