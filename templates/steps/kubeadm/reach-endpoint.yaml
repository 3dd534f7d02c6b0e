# Checks early that a machine which joins gets through a load balancer that the plan does not manage.
preconditions:
  - note: {en: "The machine reaches the API at {{ kubeadm.endpoint }}", zh: "可通过 {{ kubeadm.endpoint }} 访问 API"}
    on: "{{ here.name }}"
    call: api_assert_responds {{ kubeadm.endpoint }}
    timeoutSeconds: 30
    retryEverySeconds: 5
trouble:
  - symptom: {en: "It does not reach {{ kubeadm.endpoint }}", zh: "无法访问 {{ kubeadm.endpoint }}"}
    action: {en: "Give {{ here.name }} what today's workers have: the name in DNS or /etc/hosts, access through the firewall and the load balancer, or their local proxy.", zh: "请让 {{ here.name }} 具备现有工作节点的条件：DNS 或 /etc/hosts 中的域名、防火墙与负载均衡的放行，或本机代理。"}
