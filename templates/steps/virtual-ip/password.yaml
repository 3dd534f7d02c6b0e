# Copies the VRRP password to a machine without printing it, and writes it into the file that keepalived.conf includes.
run:
  - note: {en: "Back up the previous configuration of keepalived, including its password", zh: "备份 keepalived 的原有配置及其密码"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      {{ vrrp.kept(migration, step) }}
  - when: virtual_ip.copies_password
    note: {en: "Copy the VRRP password from a current candidate, unless this machine has one", zh: "从现有候选节点复制 VRRP 密码（若本机尚无密码）"}
    on: workstation
    shell: |
      set -euo pipefail
      {{ virtual_ip.learned_from.ssh }} "{{ virtual_ip.learned_from.sudo }}sh -c 'test -s {{ virtual_ip.password_file }} && head -n 1 {{ virtual_ip.password_file }} || grep -h auth_pass /etc/keepalived/*.conf'" </dev/null |
        awk 'NF == 1 { print $1; exit } $1 == "auth_pass" { gsub(/"/, "", $2); print $2; exit }' |
        {{ here.ssh }} "{{ here.sudo }}sh -c 'mkdir -p {{ virtual_ip.password_directory }}; umask 077; if test -s {{ virtual_ip.password_file }}; then cat > /dev/null; else cat > {{ virtual_ip.password_file }}.replank-new && mv {{ virtual_ip.password_file }}.replank-new {{ virtual_ip.password_file }}; fi'"
  - when: virtual_ip.password_variable
    note: {en: "Copy the VRRP password from the environment of the workstation", zh: "从操作机的环境变量复制 VRRP 密码"}
    on: workstation
    shell: |
      set -euo pipefail
      : "${ {{- virtual_ip.password_variable -}} :?the VRRP password is expected in this variable}"
      printf '%s\n' "${{ virtual_ip.password_variable }}" |
        {{ here.ssh }} "{{ here.sudo }}sh -c 'mkdir -p {{ virtual_ip.password_directory }}; umask 077; cat > {{ virtual_ip.password_file }}.replank-new && mv {{ virtual_ip.password_file }}.replank-new {{ virtual_ip.password_file }}'"
  - note: {en: "Write the authentication block that keepalived.conf includes", zh: "写入 keepalived.conf 引用的认证块"}
    on: "{{ here.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(here) }}
      # keepalived uses the first eight characters and no more.
      password=$(head -n 1 '{{ virtual_ip.password_file }}' | cut -c 1-8)
      # Others than letters and digits end the value early in keepalived's reader.
      case $password in
        '' | *[!A-Za-z0-9]*) echo 'the password must be letters and digits' >&2; exit 1 ;;
      esac
      mkdir -p /etc/keepalived
      umask 077
      printf 'authentication {\n    auth_type PASS\n    auth_pass %s\n}\n' "$password" > /etc/keepalived/auth.conf.replank-new
      mv /etc/keepalived/auth.conf.replank-new /etc/keepalived/auth.conf
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "{{ virtual_ip.password_file }}"
  - "/etc/keepalived/auth.conf"
