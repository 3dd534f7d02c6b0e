# The first step: the plan is unchanged, every machine responds, and the cluster is the one in the spec.
title: {en: "Check the plan, the machines and the cluster", zh: 检查计划、机器与集群}
why:
  en: "The plan is valid only for the cluster that the spec describes, in the state that it describes. This step checks that this is that cluster, before anything is changed."
  zh: "本计划只适用于 spec 所描述的集群及其当时的状态。做任何变更之前，先确认当前集群与之一致。"
preconditions:
  - note: {en: "The files of the plan are unchanged since it was compiled", zh: "计划自生成后未被改动"}
    on: workstation
    shell: |
      set -euo pipefail
      sha256sum --check --quiet SHA256SUMS
      echo 'the plan is whole'
    expect: the plan is whole
  - when: kubectl_is_of_today
    note: {en: "This release of kubectl supports the options that the plan uses", zh: "kubectl 的版本支持本计划使用的选项"}
    on: workstation
    shell: |
      set -euo pipefail
      version=$(kubectl version --client 2>/dev/null | grep -oE 'v[0-9]+\.[0-9]+\.[0-9]+' | sed -n 1p || true)
      wrong=
      case $version in
        '') wrong='does not say its release' ;;
        # `drain --delete-emptydir-data` and `patch --patch-file` came with v1.20.
        v1.[0-9].* | v1.1[0-9].*) wrong="is $version, which lacks options that the plan uses" ;;
        # What follows a missing field is not printed (kubernetes/kubernetes#104172; client-go, util/jsonpath/jsonpath.go).
        v1.22.0 | v1.22.1) wrong="is $version, which leaves out part of what it is asked for with \`-o jsonpath\`" ;;
      esac
      [ -z "$wrong" ] || { echo "kubectl here $wrong: install a later one, from dl.k8s.io or your distribution, whichever release the cluster runs" >&2; exit 1; }
      echo "kubectl is of $version"
    expect: kubectl is of v
    timeoutSeconds: 60
  - note: {en: "Every machine responds at its address ({{ at_once }} at a time)", zh: "每台机器都能通过其地址响应（每次 {{ at_once }} 台）"}
    on: workstation
    shell: |
      set -euo pipefail
      one() {
        name=$1 address=$2
        shift 2
        if "$@" "{{ shell.remote_ip() }} -o addr show to '$address' | grep -q ."; then echo "$name answers"; else echo "$name does not answer as $address" >&2; return 1; fi
        case "$*" in *' root@'*) ;; *) "$@" 'sudo -n true' || { echo "$name: sudo asks for a password" >&2; return 1; } ;; esac
      }
      export -f one
      list='steps/{{ step }}/machines'
      grep -v '^#' "$list" | xargs -P {{ at_once }} -L 1 bash -c 'one "$@"' one
      echo "all $(grep -vc '^#' "$list") machines answer"
    timeoutSeconds: 1800
    expect: all {{ count_of_machines }} machines answer
  - note: {en: "The nodes of the cluster are those in the spec, and all are Ready", zh: "集群节点与 spec 一致，且全部就绪（Ready）"}
    on: workstation
    shell: |
      set -euo pipefail
      export LC_ALL=C
      nodes=$({{ api.kubectl }} get nodes --no-headers | awk '{ print $1, $2 }' | sort)
      {% if failed_nodes %}
      nodes=$(awk '{% for name in failed_nodes %}{% if not loop.first %} && {% endif %}$1 != "{{ name }}"{% endfor %}' <<< "$nodes")
      {% endif %}
      diff <(printf '%s{% if count_of_nodes %}\n{% endif %}' "$nodes") <(grep -v '^#' 'steps/{{ step }}/nodes')
      echo 'the nodes are {{ count_of_nodes }}, all ready'
    expect: all ready
    timeoutSeconds: 60
    retryEverySeconds: 5
run:
  - note: {en: "Start the record of this run: backups, notes and confirmations from here on belong to this run only", zh: "开始本次执行的记录：此后的备份、记录与确认仅对本次执行有效"}
    on: workstation
    shell: |
      set -euo pipefail
      umask 077
      record="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      plan="plan $(sha256sum < SHA256SUMS | cut -c 1-12)"
      # A rollback must never bring back what another plan has kept, nor this one before the cluster was migrated otherwise.
      kept=$(find "$record" -mindepth 1 -maxdepth 1 ! -name log ! -name 'steps-*' 2> /dev/null || true)
      if [ -n "$kept" ] && { ! grep -qsx "$plan" "$record/run" || grep -qx 'ended' "$record/run"; }; then
        aside="$record.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"
        mv "$record" "$aside"
        mkdir "$record"
        # The log goes on; copies and confirmations do not.
        if [ -e "$aside/log" ]; then cp -p "$aside/log" "$record/log"; fi
        echo "what was kept before this run lies in $aside"
      fi
      mkdir -p "$record"
      if [ ! -e "$record/run" ]; then
        printf '%s\n' 'cluster {{ cluster }}' "$plan" "begun by $(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ), run $RANDOM$RANDOM" > "$record/run.part"
        mv "$record/run.part" "$record/run"
      fi
      for other in "${REPLANK_RECORD:-$HOME/replank-backups}"/*/run; do
        if [ "$other" != "$record/run" ] && grep -qx 'cluster {{ cluster }}' "$other" && ! grep -qx 'ended' "$other"; then echo 'ended' >> "$other"; fi
      done
      echo "{{ migration }}: $(tail -n 1 "$record/run"), $plan; now $(id -un) on $(hostname) at $(date -u +%Y-%m-%dT%H:%M:%SZ)" | tee -a "$record/log"
    expect: "{{ migration }}: begun by"
  - note: {en: "Assign the backups on every machine to this run ({{ at_once }} at a time)", zh: "将每台机器上的备份归入本次执行（每次 {{ at_once }} 台）"}
    on: workstation
    shell: |
      set -euo pipefail
      record="${REPLANK_RECORD:-$HOME/replank-backups}/{{ migration }}"
      run=$(cat "$record/run")
      there=$(cat <<'THERE'
      set -euo pipefail
      {{ shell.full_path() }}
      kept='/var/backups/replank/{{ migration }}'
      found=$(cat "$kept/run" 2>/dev/null || true)
      if [ "$found" != "$run" ]; then
        case $found in
          "$run"*) echo "another migration has changed this machine since the run was begun: on the workstation, move $record aside, and run this step again" >&2; exit 1 ;;
          # Of an earlier run that is over.
          *ended) ;;
          *"$plan"*) grep -qxF -- "${found##*$'\n'}" <<< "$past" || { echo "this plan was begun elsewhere ($(tail -n 1 <<< "$found")): go on there, or bring $record from there" >&2; exit 1; } ;;
        esac
        if [ -e "$kept" ]; then mv "$kept" "$kept.before-$(date -u +%Y%m%dT%H%M%SZ)-$RANDOM"; fi
        install -d -m 0700 "$kept"
        printf '%s\n' "$run" > "$kept/run.part"
        mv "$kept/run.part" "$kept/run"
      fi
      for other in /var/backups/replank/*/run; do
        if [ "$other" != "$kept/run" ] && ! grep -qx 'ended' "$other"; then echo 'ended' >> "$other"; fi
      done
      THERE
      )
      past=$(cat "$record".before-*/run 2>/dev/null || true)
      there=$(printf 'run=%q\nplan=%q\npast=%q\nrecord=%q\n%s\n' "$run" "$(sed -n 2p <<< "$run")" "$past" "$record" "$there")
      one() {
        name=$1
        shift 2
        sudo='sudo -n '
        case "$*" in *' root@'*) sudo= ;; esac
        if "$@" "${sudo}bash -s" <<< "$there"; then echo "$name keeps its copies under this run"; else echo "$name: see above" >&2; return 1; fi
      }
      export -f one
      export there
      list='steps/{{ step }}/machines'
      grep -v '^#' "$list" | xargs -P {{ at_once }} -L 1 bash -c 'one "$@"' one
      echo "all $(grep -vc '^#' "$list") machines are ready"
    timeoutSeconds: 1800
    expect: all {{ count_of_machines }} machines are ready
verify:
  - note: {en: "The API responds", zh: "API 正常响应"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ api.ready }}
    expect: ^ok
    timeoutSeconds: 60
    retryEverySeconds: 5
rollback:
  - note: {en: "Nothing in the cluster was changed; the record may stay", zh: "集群未做任何变更；执行记录可以保留"}
    on: workstation
    shell: |
      set -euo pipefail
      echo 'nothing to undo'
leaves:
  - "~/replank-backups"
  - "/var/backups/replank"
trouble:
  - symptom: {en: "`Host key verification failed` or `Permission denied`", zh: "`Host key verification failed` 或 `Permission denied`"}
    action: {en: "Connect once by hand and compare the host key with the one that the machine shows. Install your public key on the machine. The plan never enters passwords.", zh: "先手工连接一次，与机器上显示的主机密钥核对，并部署你的公钥。计划不会输入任何密码。"}
  - symptom: {en: "`sha256sum` reports a file", zh: "`sha256sum` 报告某个文件不符"}
    action: {en: "The plan was changed after it was compiled. Do not follow it: compile the plan again and have it reviewed.", zh: "计划在生成之后被改动。请勿执行：重新生成计划，并再次评审。"}
  - symptom: {en: "`this plan was begun elsewhere`, or `another migration has changed this machine`", zh: "提示 `this plan was begun elsewhere` 或 `another migration has changed this machine`"}
    action: {en: "A rollback restores only what its own run has backed up. Do what the message says: the backups of a run belong together, on the workstation and on the machines.", zh: "回滚只会恢复本次执行所备份的内容。请按提示操作：同一次执行的备份在操作机与各机器上必须成套。"}
  - symptom: {en: "The nodes are not those in the spec", zh: "节点与 spec 不一致"}
    action: {en: "The cluster does not match `source` in the spec. Correct the spec and compile the plan again.", zh: "集群与 spec 中的 `source` 不符。请更正 spec，并重新生成计划。"}
pause: {en: "Yes, for as long as you like.", zh: "可以，时间不限。"}
