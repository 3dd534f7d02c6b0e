# Prepares a machine that will become an etcd member: the programs of the cluster's own version, and an empty data directory.
why:
  en: "It will be an etcd member, so it gets exactly the {% if etcd.pod %}etcdctl and image{% else %}programs{% endif %} that the cluster runs, and its data directory must be empty. With old data in that directory, etcd starts as a separate cluster with one member, and looks healthy."
  zh: "它将成为 etcd 成员，因此使用与现有集群完全相同的{% if etcd.pod %} etcdctl 与镜像{% else %}程序{% endif %}，且数据目录必须为空。若目录中有旧数据，etcd 会以单成员集群启动，看上去却一切正常。"
preconditions:
  - note: {en: "{{ here.name }} is not an etcd member", zh: "{{ here.name }} 不是 etcd 成员"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      members=$({{ etcd.ctl }} {{ etcd.endpoints_flag }}='{{ etcd.voters.endpoints }}' member list)
      case $members in
        *[\ =]'{{ joiner.peer_url }}'[\ ,]*) echo '{{ here.name }} is a member of this cluster: nothing may be put aside there' >&2; exit 1 ;;
      esac
      echo 'no member'
    expect: no member
    retryEverySeconds: 5
  - when: "!remove_leftovers"
    note: {en: "No etcd runs here, and the data directory is empty", zh: "本机没有运行 etcd，数据目录为空"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      if {{ runner.present(etcd) }}; then echo 'an etcd runs here already; declare "leftovers: remove" for {{ here.name }} if it is not needed any more' >&2; exit 1; fi
      for port in {{ etcd.client_port }} {{ etcd.peer_port }}; do
        taken=$(ss -ltnp "sport = :$port" | sed 1d)
        if [ -n "$taken" ]; then echo "port $port is taken: $taken" >&2; exit 1; fi
      done
      {% if not etcd.pod %}
      described=$(ls -d {{ etcd.file }} {/etc,/run,/usr/local/lib,/usr/lib,/lib}/systemd/system/etcd.service.d/*.conf 2>/dev/null || true)
      if [ -n "$described" ]; then printf 'an etcd that does not run is described here, and the new unit would replace it or be changed by it; declare "leftovers: remove" for {{ here.name }} if it is not needed any more:\n%s\n' "$described" >&2; exit 1; fi
      {% endif %}
      found=$(find '{{ etcd.data_dir }}' -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '*.before-replank' 2>/dev/null || true)
      if [ -n "$found" ]; then echo "old data lies in {{ etcd.data_dir }}: $found" >&2; exit 1; fi
      echo 'room for etcd'
    expect: room for etcd
  - when: "!etcd.pod"
    note: {en: "The etcd program that will be copied is the one that the cluster runs", zh: "将要复制的 etcd 程序正是集群正在运行的程序"}
    on: "{{ etcd.witness.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(etcd.witness) }}
      {{ runner.pid(etcd) }}
      running=$("/proc/$pid/exe" --version | sed -n 1p)
      program=$({ {{ etcd.bin }}/etcd --version 2>/dev/null || true; } | sed -n 1p)
      if [ "$running" != "$program" ]; then
        echo "$(readlink "/proc/$pid/exe") runs here ($running), and {{ etcd.bin }}/etcd is ${program:-not there}: set cluster.etcd.binaryDirectory in the spec, or restart a member that was upgraded" >&2
        exit 1
      fi
      echo "the cluster runs $program"
    expect: the cluster runs
  - when: "!etcd.pod"
    note: {en: "No other service on {{ here.name }} uses the program that will be replaced", zh: "{{ here.name }} 上没有其他服务在使用将被替换的程序"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ etcd.witness.ssh }} '{{ etcd.witness.sudo }}sha256sum {{ etcd.bin }}/etcd' </dev/null | cut -d ' ' -f 1)
      there=$(cat <<'THERE'
      {{ shell.full_path() }}
      program={{ etcd.bin }}/etcd
      if [ ! -e "$program" ] || [ "$(sha256sum "$program" | cut -d ' ' -f 1)" = "$theirs" ]; then exit 0; fi
      own=$(systemctl show -p MainPID etcd | cut -d = -f 2-)
      for exe in /proc/[0-9]*/exe; do
        id=$(cut -d / -f 3 <<< "$exe")
        if [ "$exe" -ef "$program" ] && [ "$id" != "$own" ]; then tr '\0' ' ' < "/proc/$id/cmdline" | cut -c 1-200; fi
      done
      grep -lsE "(^|[^A-Za-z0-9_./-])$program([^A-Za-z0-9_./-]|$)" {/etc,/usr/local/lib,/usr/lib,/lib}/systemd/system/*.service | grep -v '/etcd[.]service$'
      exit 0
      THERE
      )
      users=$({{ here.ssh }} '{{ here.sudo }}bash -s' <<< "theirs=$theirs"$'\n'"$there")
      if [ -n "$users" ]; then
        printf '{{ etcd.bin }}/etcd of {{ here.name }} would be replaced by another release, and these would start with it next time; give them a program of their own first:\n%s\n' "$users" >&2
        exit 1
      fi
      echo 'no other service runs it'
    expect: no other service runs it
  - when: etcd.pod
    note: {en: "The kubelet runs, and reads the directory for the manifest", zh: "kubelet 正在运行，且会读取静态 Pod 清单所在的目录"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      systemctl is-active --quiet kubelet || { echo 'the kubelet does not run' >&2; exit 1; }
      crictl info > /dev/null || { echo 'the container runtime does not answer to crictl' >&2; exit 1; }
      pid=$(systemctl show -p MainPID kubelet | cut -d = -f 2)
      flags=$({{ settings.of_process() }})
      configuration=$(sed -n 's/^config=//p' <<< "$flags")
      grep -qxE 'pod-manifest-path={{ etcd.pod.directory }}/?' <<< "$flags" ||
        grep -qxE 'staticPodPath: "?{{ etcd.pod.directory }}/?"?' "${configuration:-/var/lib/kubelet/config.yaml}" || { echo 'the kubelet of {{ here.name }} does not read {{ etcd.pod.directory }}' >&2; exit 1; }
      test -d {{ etcd.pod.directory }}
      echo 'the kubelet reads {{ etcd.pod.directory }}'
    expect: the kubelet reads
    timeoutSeconds: 60
  - when: etcd.tls
    note: {en: "The certificates are valid, and issued for this machine", zh: "证书有效，且签发给本机"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      for file in '{{ certificates.ca }}' '{{ certificates.certificate }}' '{{ certificates.key }}' '{{ certificates.client_certificate }}' '{{ certificates.client_key }}'; do
        test -s "$file" || { echo "missing: $file" >&2; exit 1; }
      done
      openssl verify -CAfile '{{ certificates.ca }}' '{{ certificates.certificate }}' '{{ certificates.client_certificate }}'
      openssl x509 -noout -checkend 2592000 -in '{{ certificates.certificate }}' || { echo '{{ certificates.certificate }} expires within 30 days: issue a new one' >&2; exit 1; }
      openssl x509 -noout -checkip '{{ here.address }}' -in '{{ certificates.certificate }}'
      purpose=$(openssl x509 -noout -purpose -in '{{ certificates.certificate }}')
      grep -q 'SSL client : Yes' <<< "$purpose" || { echo 'the member certificate is no client certificate: peers will refuse it' >&2; exit 1; }
      grep -q 'SSL server : Yes' <<< "$purpose" || { echo 'the member certificate is no server certificate' >&2; exit 1; }
    expect: does match certificate
  - when: etcd.tls
    note: {en: "The CA certificate is the one of the cluster", zh: "CA 证书与集群一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ etcd.witness.ssh }} '{{ etcd.witness.sudo }}sha256sum {{ etcd.tls.ca }}' </dev/null | cut -d ' ' -f 1)
      ours=$({{ here.ssh }} '{{ here.sudo }}sha256sum {{ certificates.ca }}' </dev/null | cut -d ' ' -f 1)
      [ -n "$ours" ]
      [ "$theirs" = "$ours" ]
      echo 'one certificate authority'
    expect: one certificate authority
run:
  - when: remove_leftovers
    note: {en: "Stop and disable an old etcd; its data is renamed, not deleted", zh: "停用旧的 etcd；数据只改名，不删除"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ runner.retire(etcd, migration, 'before-replank') }}
      {{ runner.data_is_unused(etcd) }}
      if [ -e '{{ etcd.data_dir }}/member' ]; then
        # It may be large, and stays on its own disk.
        mv -T '{{ etcd.data_dir }}/member' "{{ etcd.data_dir }}/member.$(date -u +%Y%m%dT%H%M%SZ).before-replank"
      fi
    timeout: "{% if etcd.pod %}240{% else %}120{% endif %}"
  - when: etcd.pod
    note: {en: "Pull the image", zh: "拉取镜像"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      crictl inspecti -q {{ etcd.pod.image }} > /dev/null 2>&1 || crictl pull {{ etcd.pod.image }}
      echo 'the image is here'
    timeoutSeconds: 900
    expect: the image is here
  - note: {en: "Copy the cluster's own {% if not etcd.pod %}etcd and {% endif %}etcdctl", zh: "复制集群正在使用的 {% if not etcd.pod %}etcd 与 {% endif %}etcdctl"}
    on: workstation
    shell: |
      set -euo pipefail
      {% if etcd.pod %}
      # shellcheck disable=SC2043
      {% endif %}
      for program in {% if not etcd.pod %}{{ etcd.bin }}/etcd {% endif %}{{ etcd.bin }}/etcdctl; do
        theirs=$({{ etcd.witness.ssh }} "{{ etcd.witness.sudo }}sha256sum $program" </dev/null | cut -d ' ' -f 1)
        ours=$({{ here.ssh }} "{{ here.sudo }}sha256sum $program 2>/dev/null || true" </dev/null | cut -d ' ' -f 1)
        if [ "$theirs" = "$ours" ]; then continue; fi
        {{ etcd.witness.ssh }} "{{ etcd.witness.sudo }}cat $program" </dev/null | {{ here.ssh }} "{{ here.sudo }}sh -c 'umask 022 && mkdir -p {{ etcd.bin }} && cat > $program.replank-new'"
        copied=$({{ here.ssh }} "{{ here.sudo }}sha256sum $program.replank-new" </dev/null | cut -d ' ' -f 1)
        [ "$theirs" = "$copied" ] || { echo "$program arrived broken" >&2; exit 1; }
        if [ -n "$ours" ]; then
          kept="/var/backups/replank/{{ migration }}/${program##*/}.before"
          {{ here.ssh }} "{{ here.sudo }}sh -c 'test -e $kept || { install -D -m 0755 $program $kept.part && mv $kept.part $kept; }'" </dev/null
        fi
        {{ here.ssh }} "{{ here.sudo }}sh -c 'chmod 0755 $program.replank-new && mv -f $program.replank-new $program'" </dev/null
      done
    timeoutSeconds: 300
  - when: etcd.has_own_user
    note: {en: "Create the user that runs etcd, and check that it can read the keys", zh: "创建运行 etcd 的用户，并确认它能读取密钥"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      id -u {{ etcd.user }} >/dev/null 2>&1 || useradd --system --no-create-home --shell /usr/sbin/nologin {{ etcd.user }}
      {% if etcd.tls %}
      for file in '{{ certificates.ca }}' '{{ certificates.certificate }}' '{{ certificates.key }}'; do
        runuser -u {{ etcd.user }} -- test -r "$file" || { echo "{{ etcd.user }} cannot read $file" >&2; exit 1; }
      done
      {% endif %}
verify:
  - when: remove_leftovers
    note: {en: "The ports of etcd are free", zh: "etcd 的端口空闲"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for port in {{ etcd.client_port }} {{ etcd.peer_port }}; do
        taken=$(ss -ltnp "sport = :$port" | sed 1d)
        if [ -n "$taken" ]; then echo "port $port is taken by what is no older etcd.service: $taken" >&2; exit 1; fi
      done
      echo 'room for etcd'
    expect: room for etcd
  - note: {en: "The version is the same as the cluster's", zh: "版本与集群一致"}
    on: workstation
    shell: |
      set -euo pipefail
      theirs=$({{ etcd.witness.ssh }} '{{ etcd.witness.sudo }}{{ etcd.bin }}/{% if etcd.pod %}etcdctl version{% else %}etcd --version{% endif %}' </dev/null | sed -n 1p)
      ours=$({{ here.ssh }} '{{ here.sudo }}{{ etcd.bin }}/{% if etcd.pod %}etcdctl version{% else %}etcd --version{% endif %}' </dev/null | sed -n 1p)
      [ "$theirs" = "$ours" ] || { echo "{{ etcd.witness.name }} has $theirs, {{ here.name }} has $ours" >&2; exit 1; }
      version=${ours##* }
      [ "$(printf '%s\n' {{ etcd.oldest }} "$version" | sort -V | sed -n 1p)" = {{ etcd.oldest }} ] || { echo "etcd $version is too old: {{ etcd.oldest }} is needed" >&2; exit 1; }
      echo "both {% if etcd.pod %}have etcdctl{% else %}run etcd{% endif %} $version"
    expect: both {% if etcd.pod %}have etcdctl{% else %}run etcd{% endif %}
    retryEverySeconds: 5
rollback:
  - note: {en: "Restore the programs that were replaced", zh: "恢复被替换的程序"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      for program in {{ etcd.bin }}/etcd {{ etcd.bin }}/etcdctl; do
        kept="/var/backups/replank/{{ migration }}/${program##*/}.before"
        if [ ! -e "$kept" ]; then continue; fi
        install -m 0755 "$kept" "$program.replank-new"
        mv -f "$program.replank-new" "$program"
        {{ shell.brought_back('"$kept"') }}
      done
      echo 'what was there before is there again'
    expect: is there again
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "{% if not etcd.pod %}{{ etcd.bin }}/etcd{% endif %}"
  - "{{ etcd.bin }}/etcdctl"
  - "{% if etcd.has_own_user %}/etc/passwd{% endif %}"
  - "{% if etcd.has_own_user %}/etc/group{% endif %}"
  - "{% if etcd.has_own_user %}/etc/shadow{% endif %}"
  - "{% if etcd.has_own_user %}/etc/gshadow{% endif %}"
