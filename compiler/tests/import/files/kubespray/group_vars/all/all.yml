ansible_user: ops
ansible_become_password: !vault |
  $ANSIBLE_VAULT;1.1;AES256
  68756e74657232
kube_version: 1.33.4
kubelet_max_pods: 200
kube_config_dir: /etc/kubernetes
kube_cert_dir: "{{ kube_config_dir }}/ssl"
helm_enabled: yes
