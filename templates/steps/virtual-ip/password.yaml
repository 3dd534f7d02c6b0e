# Copies the VRRP password to a machine without printing it, and writes it into the file that keepalived.conf includes.
run:
  - note: {en: "Back up the previous configuration of keepalived, including its password", zh: "备份 keepalived 的原有配置及其密码"}
    on: "{{ here.name }}"
    call: keepalived_backup
  - when: virtual_ip.copies_password
    note: {en: "Copy the VRRP password from a current candidate, unless this machine has one", zh: "从现有候选节点复制 VRRP 密码（若本机尚无密码）"}
    on: workstation
    call: keepalived_copy_password {{ virtual_ip.learned_from.name }} {{ here.name }}
  - when: virtual_ip.password_variable
    note: {en: "Copy the VRRP password from the environment of the workstation", zh: "从操作机的环境变量复制 VRRP 密码"}
    on: workstation
    call: keepalived_send_password {{ here.name }}
  - note: {en: "Write the authentication block that keepalived.conf includes", zh: "写入 keepalived.conf 引用的认证块"}
    on: "{{ here.name }}"
    call: keepalived_write_authentication
leaves:
  - "/var/backups/replank/{{ migration }}"
  - "{{ virtual_ip.password_file }}"
  - "/etc/keepalived/auth.conf"
