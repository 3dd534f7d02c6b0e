# Copies the join token to a machine without printing or logging it, and without putting it on a command line.
run:
  - note: {en: "{% if service == 'k3s' %}Copy the token{{ ' from the environment of the workstation' if k3s.token_variable }}, and the secret settings of the running servers; stop if this server has a different one{% elif is_joining %}Give it a token of the kind that its model has; a bootstrap token is valid for one hour{% else %}Write the token that the agent has to its file{% endif %}", zh: "{% if service == 'k3s' %}复制 token 及运行中 server 的机密配置；若本机已有不同的 token 则停止{% elif is_joining %}提供与其参照机器同类的 token；bootstrap token 的有效期为一小时{% else %}将该 agent 现有的 token 写入其文件{% endif %}"}
    on: workstation
    call: |-
      {{ 'k3s_give_server_token' if service == 'k3s' else 'k3s_give_agent_token' if is_joining else 'k3s_keep_agent_token' }} {{ api.machine.name }} {{ here.name }} {{ k3s.token_variable or '' }}
leaves:
  - "{{ k3s.token_file }}"
  - "{% if service == 'k3s' %}/etc/rancher/k3s/config.yaml.d{% endif %}"
