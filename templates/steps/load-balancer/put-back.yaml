# Included when an API server is ready again after load-balancer/take-out.
run:
  - each: without_health_check
    note: {en: "Put {{ here.name }} back into nginx on {{ item.name }}", zh: "将 {{ here.name }} 重新加入 {{ item.name }} 的 nginx"}
    on: "{{ item.name }}"
    shell: |
      set -euo pipefail
      {{ shell.here(item) }}
      {{ balancer_program.mark_server(balancer, here, api.port, '') }}
      {{ balancing.reloaded(balancer) }}
    timeoutSeconds: 60
