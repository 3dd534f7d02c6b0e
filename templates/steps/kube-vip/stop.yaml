# The first part of a step that ends a control plane, or of the rollback of one that adds it.
run:
  - when: "!gets_kube_vip"
    each: candidates
    note: {en: "kube-vip runs on {{ item.name }}", zh: "{{ item.name }} 上的 kube-vip 正在运行"}
    on: "{{ item.name }}"
    call: kube_vip_assert_runs
    timeoutSeconds: 60
    retryEverySeconds: 5
  - when: "!gets_kube_vip"
    note: {en: "Stop kube-vip while its API server still runs, so that another control plane takes the address", zh: "趁其 API server 仍在运行时停止 kube-vip，由其他控制平面节点接管地址"}
    on: "{{ here.name }}"
    call: kube_vip_stop
    timeoutSeconds: 180
  - when: "!gets_kube_vip"
    note: {en: "Exactly one control plane holds the address of kube-vip, and the API responds there", zh: "恰有一个控制平面节点持有 kube-vip 的地址，且可通过该地址访问 API"}
    on: workstation
    call: kube_vip_assert_serves {{ candidates | names }} https://{{ kubeadm.kube_vip.host }}:{{ api.port }}
    timeoutSeconds: 120
    retryEverySeconds: 5
rollback:
  - when: gets_kube_vip
    note: {en: "Stop kube-vip while its API server still runs, so that another control plane takes the address", zh: "趁其 API server 仍在运行时停止 kube-vip，由其他控制平面节点接管地址"}
    on: "{{ here.name }}"
    call: kube_vip_stop
    timeoutSeconds: 180
disruptions: "{% if not gets_kube_vip %}apiInterrupted{% endif %}"
