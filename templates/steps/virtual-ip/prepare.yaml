# Checks a machine that will be a candidate for the virtual IP: keepalived, the interface, the password.
why:
  en: "It will be a candidate for the virtual IP {{ virtual_ip.address }}. It needs {% if virtual_ip.daemon.pod %}the manifest and the image of keepalived{% else %}keepalived {{ virtual_ip.oldest }} or later{% endif %}, the interface {{ virtual_ip.interface }}, {% if virtual_ip.copies_password %}and the VRRP password, which is copied from a current candidate without being shown{% else %}and the VRRP password, if there is one{% endif %}."
  zh: "它将成为虚拟 IP {{ virtual_ip.address }} 的候选节点：需要 keepalived {% if virtual_ip.daemon.pod %}的清单与镜像{% else %}{{ virtual_ip.oldest }} 或更新版本{% endif %}、网卡 {{ virtual_ip.interface }}，以及 VRRP 密码（{% if virtual_ip.copies_password %}自动从现有候选节点复制，不显示内容{% else %}若有{% endif %}）。"
preconditions:
  - note: {en: "keepalived is {% if not virtual_ip.daemon.pod %}installed, recent enough and {% endif %}not in use, and the interface exists", zh: "keepalived {% if not virtual_ip.daemon.pod %}已安装、版本满足要求且{% endif %}未被使用；网卡存在"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {% if virtual_ip.daemon.pod %}
      {{ daemon.is_absent(virtual_ip.daemon) }}
      {% else %}
      {{ vrrp.is_new_enough(virtual_ip) }}
      conf=/etc/keepalived/keepalived.conf
      # What a package brings and nobody uses is no obstacle, nor what this run has written.
      if [ -s "$conf" ] && ! { {{ shell.made_in_this_run(migration, '.*', '"$conf"') }}; }; then
        if {{ vrrp.runs_anyhow() }}; then echo 'another keepalived runs here; stop it, or give this role to another machine' >&2; exit 1; fi
        if systemctl is-enabled --quiet keepalived; then echo "keepalived starts with this machine and reads $conf, which is not the plan's: disable it if nobody needs it, or give this role to another machine" >&2; exit 1; fi
      fi
      {% endif %}
      ip -o addr show dev '{{ virtual_ip.interface }}' to '{{ here.address }}' | grep -q . || { echo '{{ here.address }} is not on {{ virtual_ip.interface }}' >&2; exit 1; }
      command -v curl >/dev/null || { echo 'curl is needed by the health check' >&2; exit 1; }
      echo "keepalived {{ 'can run' if virtual_ip.daemon.pod else '$version' }} on {{ virtual_ip.interface }}"
    expect: keepalived .* on {{ virtual_ip.interface }}
  - when: virtual_ip.brings_own_password
    note: {en: "The password file is in place", zh: "密码文件已就位"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      test -s '{{ virtual_ip.password_file }}' || { echo 'put the password of the new address into {{ virtual_ip.password_file }}: up to 8 letters and digits, the same on every candidate' >&2; exit 1; }
      echo 'the password is there'
    expect: the password is there
run:
  - when: virtual_ip.daemon.pod
    note: {en: "Copy the manifest of keepalived from {{ virtual_ip.daemon.pod.copied_from.name }} without starting the pod, and pull its image", zh: "从 {{ virtual_ip.daemon.pod.copied_from.name }} 复制 keepalived 的清单（暂不启动 Pod），并拉取其镜像"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ daemon.brought(virtual_ip.daemon, here, kubeadm) }}
    timeoutSeconds: 900
leaves:
  - "{% if virtual_ip.daemon.pod %}/var/backups/replank/{{ migration }}{% endif %}"
rollback:
  - note: {en: "Restore the previous configuration of keepalived", zh: "恢复 keepalived 原有的配置"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ vrrp.copy(migration, step) }}
      if [ ! -e "$archive" ]; then echo 'nothing to bring back here: the step wrote nothing for keepalived'; exit 0; fi
      tar -C / -xzf "$archive"
      {{ shell.brought_back('"$archive"') }}
      echo 'the files of keepalived are as before'
    expect: as before|nothing to bring back
