# Included before an API server restarts. nginx has no health check, and an API server accepts connections some seconds before it is ready: it then
# returns 403, and clients do not repeat such a request. HAProxy's health check takes the server out by itself.
run:
  - each: without_health_check
    note: {en: "Take {{ here.name }} out of nginx on {{ item.name }}", zh: "将 {{ here.name }} 从 {{ item.name }} 的 nginx 中摘除"}
    on: "{{ item.name }}"
    call: nginx_mark_server {{ here.name }} down
    timeoutSeconds: 60
