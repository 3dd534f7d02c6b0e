# The last part of a step that adds a control plane, or of the rollback of one that demotes it.
why:
  en: "{% if gets_kube_vip %}kube-vip starts last, because it needs the API server of its own machine. The address stays where it is.{% else %}kube-vip stops first. If it holds {{ kubeadm.kube_vip.address }}, another control plane takes the address before that, and an idle watch reconnects within 45 seconds.{% endif %}"
  zh: "{% if gets_kube_vip %}kube-vip 最后启动，因为它依赖本机的 API server。地址不会漂移。{% else %}在此之前先停止 kube-vip。若它持有 {{ kubeadm.kube_vip.address }}，会先由其他控制平面节点接管该地址，空闲的 watch 会在 45 秒内察觉。{% endif %}"
run:
  - when: gets_kube_vip
    note: {en: "Start kube-vip with the manifest of {{ api.machine.name }}", zh: "使用 {{ api.machine.name }} 的清单启动 kube-vip"}
    on: workstation
    call: kube_vip_start {{ api.machine.name }} {{ here.name }}
verify:
  - when: gets_kube_vip
    note: {en: "kube-vip runs", zh: "kube-vip 正在运行"}
    on: "{{ here.name }}"
    call: kube_vip_assert_runs
    timeoutSeconds: 300
    retryEverySeconds: 5
  - note: {en: "Exactly one control plane holds the address of kube-vip, and the API responds there", zh: "恰有一个控制平面节点持有 kube-vip 的地址，且可通过该地址访问 API"}
    on: workstation
    call: kube_vip_assert_serves {{ candidates | names }} https://{{ kubeadm.kube_vip.host }}:{{ api.port }}
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - when: is_demoted
    note: {en: "Start kube-vip with the manifest of {{ api.machine.name }}", zh: "使用 {{ api.machine.name }} 的清单启动 kube-vip"}
    on: workstation
    call: kube_vip_start {{ api.machine.name }} {{ here.name }}
