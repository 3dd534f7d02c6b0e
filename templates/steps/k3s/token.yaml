# Copies the join token to a machine without printing or logging it, and without putting it on a command line.
run:
  - when: "!k3s.token_variable"
    note: {en: "Copy the token of the running servers{% if service == 'k3s' %} and their secret settings; stop if this server has a different one{% else %}, unless the agent has one{% endif %}", zh: "复制运行中 server 的 token{% if service == 'k3s' %} 及其机密配置；若本机已有不同的 token 则停止{% else %}（agent 已有则保留）{% endif %}"}
    on: workstation
    call: k3s_copy_token {{ api.machine.name }} {{ here.name }} {{ service }}
  - when: k3s.token_variable
    note: {en: "Copy the token from the environment of the workstation{% if service == 'k3s' %}, and the secret settings of the running servers{% endif %}", zh: "从操作机的环境变量复制 token{% if service == 'k3s' %}，并复制运行中 server 的机密配置{% endif %}"}
    on: workstation
    call: k3s_send_token {{ k3s.token_variable }} {{ here.name }} {{ service }} {{ api.machine.name }}
leaves:
  - "{{ k3s.token_file }}"
  - "{% if service == 'k3s' %}/etc/rancher/k3s/config.yaml.d{% endif %}"
