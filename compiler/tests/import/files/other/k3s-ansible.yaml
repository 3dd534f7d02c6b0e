k3s_cluster:
  children:
    server: {hosts: {"10.2.0.1[1:3]": }}
    agent: {hosts: {10.2.0.21: }}
  vars:
    ansible_user: debian
    ansible_ssh_common_args: -o ProxyJump=ops@bastion.example.org
    k3s_version: v1.31.4+k3s1
    token: hunter2
    api_endpoint: api.example.org
    extra_server_args: --disable traefik
    server_config_yaml: |
      flannel-backend: wireguard-native
