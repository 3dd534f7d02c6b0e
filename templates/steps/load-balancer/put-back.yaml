# Included when an API server is ready again after load-balancer/take-out.
run:
  - each: without_health_check
    note: {en: "Put {{ here.name }} back into nginx on {{ item.name }}", zh: "将 {{ here.name }} 重新加入 {{ item.name }} 的 nginx"}
    on: "{{ item.name }}"
    call: nginx_mark_server {{ here.name }}
    timeoutSeconds: 60
